//! Exports an on-screen picture as a standalone SVG, or as a PNG at twice the resolution. The live SVG
//! depends on the page's style sheets, so the export inlines the computed styles as attributes. The
//! share dialog, the timeline and the shareable cards use this.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement, ImageData, XmlSerializer,
};

use super::page_config::attribute;
use model::escape::Escaped;
use scene::export::captioned::Captioned;
use scene::graphics::geometry::Point;
use scene::graphics::qr;
use scene::graphics::shape::translate;

/// Inherited properties. They are written only where an element differs from its parent.
const INHERITED: [&str; 14] = [
    "paint-order",
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "text-anchor",
    "dominant-baseline",
    "visibility",
];

/// Properties that are not inherited, each with the default that need not be written.
const NOT_INHERITED: [(&str, &str); 3] = [("opacity", "1"), ("transform", "none"), ("display", "inline")];

/// Elements that exist only for the pointer or for the words beside the picture, and are omitted from exports.
const OMITTED: &str = ".reach, .target, .canvas, .line-number, .everywhere";

const UNDRAWN: &str = "the picture cannot be drawn";

/// Pixels of the PNG per unit of the picture.
pub const PNG_SCALE: f64 = 2.0;

/// Builds an SVG document from the first displayed picture that matches `selector`, with a caption, the
/// link and a QR code. Returns it with its size, or `None` if no such picture is displayed.
pub fn captioned(selector: &str, caption: Vec<String>, link: Option<&str>) -> Option<(String, (f64, f64))> {
    let all = document().query_selector_all(selector).ok()?;
    let live = (0..all.length())
        .filter_map(|nth| all.item(nth)?.dyn_into::<Element>().ok())
        .find(|svg| svg.get_bounding_client_rect().width() > 0.0)?;
    let picture = standalone(&live)?;
    let code = link.and_then(qr::code);
    // A preview may have another theme than its page.
    let ground = live.closest(".preview, body").ok()??;
    let page = window().get_computed_style(&ground).ok()??;
    let style = |name: &str| page.get_property_value(name).unwrap_or_default();
    let (ground, ink, font) = (style("background-color"), style("color"), style("font-family"));
    let captioned = Captioned {
        picture: &picture,
        size: view_box(&live)?,
        caption,
        link,
        code: code.as_ref(),
        background: &ground,
        text_colour: &ink,
        font: &font,
    };
    Some((captioned.svg(), captioned.extent()))
}

/// Exports an SVG element without a caption, and returns it with its size.
pub fn export_svg(svg: &Element) -> Option<(String, (f64, f64))> {
    Some((standalone(svg)?, view_box(svg)?))
}

/// Exports the markup of an `<svg>` element that is not on screen, on its theme's background colour. It keeps its
/// accessible name. The theme is `light`, `dark` or the page's own.
pub fn export_markup(markup: &str, theme: Option<&str>) -> Result<String, JsValue> {
    let holder = document().create_element("div")?;
    holder.set_class_name("exported");
    // Changing the page's own theme would restyle all of it, twice for each picture.
    if let Some(theme) = theme.filter(|theme| attribute("data-theme").as_deref() != Some(theme)) {
        holder.set_attribute("data-theme", theme)?;
    }
    holder.set_inner_html(markup);
    let svg = holder.first_element_child().ok_or(UNDRAWN)?;
    document().body().ok_or(UNDRAWN)?.append_child(&holder)?;
    let exported = export_svg(&svg);
    let ground =
        window().get_computed_style(&holder)?.ok_or(UNDRAWN)?.get_property_value("background-color")?;
    holder.remove();
    let (picture, (width, height)) = exported.ok_or(UNDRAWN)?;
    let size = format!(r#"width="{width}" height="{height}""#);
    let root = format!(r#"xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" {size}"#);
    let name = svg.get_attribute("aria-label").unwrap_or_default();
    let name = format!(r#"role="img" aria-label="{}""#, Escaped(&name));
    Ok(format!(r#"<svg {root} {name}><rect {size} fill="{ground}"/>{picture}</svg>"#))
}

fn view_box(svg: &Element) -> Option<(f64, f64)> {
    // The layers of the live picture have the same view box.
    let numbers =
        svg.get_attribute("viewBox").or_else(|| svg.first_element_child()?.get_attribute("viewBox"))?;
    let mut numbers = numbers.split(' ').skip(2).map(js_sys::parse_float);
    Some((numbers.next()?, numbers.next()?))
}

/// Serializes a picture with its styles inlined. Only elements in the document have computed styles, so
/// a copy is inserted, read, and removed again before the browser paints.
fn standalone(live: &Element) -> Option<String> {
    let copy = if live.tag_name() == "svg" { deep_copy(live)? } else { merged_layers(live)? };
    for_each_match(&copy, OMITTED, |element| element.remove());
    // An exported timeline does not scroll and has no episode beside it, so it shows all its captions and its own heads,
    // and only a selection fades events.
    for_each_match(&copy, ".timeline-texts .cut", |element| _ = element.class_list().remove_1("cut"));
    for_each_match(&copy, "svg:not(:has(.chosen)) :is(.step, .message).dim", |element| {
        _ = element.class_list().remove_1("dim")
    });
    // Pictures in the static page have a `display` attribute that hides them unless a style sheet
    // overrides it.
    copy.remove_attribute("display").ok()?;
    live.parent_element()?.append_child(&copy).ok()?;
    // Writing between two reads would make the browser compute all styles again.
    let mut styles = Vec::new();
    read_styles(&copy, &[], &mut styles);
    copy.remove();
    for Style { element, name, value } in styles {
        element.set_attribute(name, &value).ok()?;
    }
    for_each_match(&copy, "*", |element| strip_page_attributes(&element));
    strip_page_attributes(&copy);
    XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()
}

fn deep_copy(element: &Element) -> Option<Element> {
    Some(element.clone_node_with_deep(true).ok()?.unchecked_into())
}

/// Copies the layers of the live picture (`src/stage/picture.rs`) into one `<svg>`, with the messages where they are.
fn merged_layers(live: &Element) -> Option<Element> {
    let merged: Element = live.first_element_child()?.clone_node().ok()?.unchecked_into();
    merged.set_attribute("class", &live.class_name()).ok()?;
    let area = live.query_selector(".sprites").ok()??.get_bounding_client_rect();
    let units_per_pixel = view_box(live)?.0 / area.width();
    let groups = live.query_selector_all(":scope svg > *").ok()?;
    for group in (0..groups.length()).filter_map(|nth| groups.item(nth)) {
        let (layer, copy) = (group.parent_element()?, deep_copy(group.unchecked_ref())?);
        if layer.matches(".sprites > svg").ok()? {
            let place = layer.get_bounding_client_rect();
            let offset = Point::new(
                units_per_pixel * (place.x() - area.x()),
                units_per_pixel * (place.y() - area.y()),
            );
            copy.set_attribute("transform", &translate(offset)).ok()?;
        }
        merged.append_child(&copy).ok()?;
    }
    Some(merged)
}

fn for_each_match(below: &Element, selector: &str, act: impl Fn(Element)) {
    let Ok(found) = below.query_selector_all(selector) else { return };
    // The list is static, so removing elements does not change it.
    (0..found.length()).filter_map(|nth| found.item(nth)).for_each(|node| act(node.unchecked_into()));
}

/// A computed style that must become an attribute.
struct Style {
    element: Element,
    name: &'static str,
    value: String,
}

/// Collects the styles of an element and its descendants.
fn read_styles(element: &Element, parent_values: &[String], styles: &mut Vec<Style>) {
    let Ok(Some(style)) = window().get_computed_style(element) else { return };
    let value = |name: &str| to_rgb(style.get_property_value(name).unwrap_or_default());
    let inherited: Vec<String> = INHERITED.iter().map(|name| value(name)).collect();
    for (nth, name) in INHERITED.iter().enumerate() {
        if parent_values.get(nth) != Some(&inherited[nth]) {
            styles.push(Style { element: element.clone(), name, value: inherited[nth].clone() });
        }
    }
    for (name, default_value) in NOT_INHERITED {
        let value = value(name);
        let is_default = value == default_value || (name == "display" && value != "none");
        if !is_default {
            styles.push(Style { element: element.clone(), name, value });
        }
    }
    for nth in 0..element.children().length() {
        if let Some(child) = element.children().item(nth) {
            read_styles(&child, &inherited, styles);
        }
    }
}

/// Converts a color to `rgb()` notation. `color-mix()` computes to `color(srgb 0.8 0.89 0.94)`, which
/// drawing programs render as black.
fn to_rgb(value: String) -> String {
    let Some(channels) = value.strip_prefix("color(srgb ") else { return value };
    let channels = channels.split(' ').take(3).map(|share| 255.0 * js_sys::parse_float(share));
    let channels: Vec<String> = channels.map(|channel| (channel.round() as u8).to_string()).collect();
    format!("rgb({})", channels.join(", "))
}

/// Removes classes, IDs, ARIA attributes and the like, which have no meaning outside the page.
fn strip_page_attributes(element: &Element) {
    for name in element.get_attribute_names().iter().filter_map(|name| name.as_string()) {
        let is_page_only = ["class", "role", "tabindex", "id", "focusable", "style"].contains(&name.as_str());
        if is_page_only || name.starts_with("aria-") || name.starts_with("data-") {
            let _ = element.remove_attribute(&name);
        }
    }
}

/// Renders an SVG document as a PNG.
pub async fn png(svg: &str, size: (f64, f64)) -> Result<Blob, JsValue> {
    let (canvas, _) = paint(svg, size, PNG_SCALE).await?;
    let made = js_sys::Promise::new(&mut |resolve, reject| {
        let done = Closure::once_into_js(move |blob: JsValue| {
            let _ = if blob.is_null() { reject.call0(&blob) } else { resolve.call1(&JsValue::NULL, &blob) };
        });
        canvas.to_blob(done.unchecked_ref()).expect("the callback is a function");
    });
    JsFuture::from(made).await?.dyn_into()
}

/// Renders an SVG document with `scale` pixels for each unit.
pub async fn rasterize(svg: &str, size: (f64, f64), scale: f64) -> Result<ImageData, JsValue> {
    let (canvas, context) = paint(svg, size, scale).await?;
    let image = context.get_image_data(0.0, 0.0, canvas.width().into(), canvas.height().into());
    // Free the pixels now. A lecture would otherwise hold many canvases until the next garbage collection.
    canvas.set_width(0);
    image
}

async fn paint(
    svg: &str,
    (width, height): (f64, f64),
    scale: f64,
) -> Result<(HtmlCanvasElement, CanvasRenderingContext2d), JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(svg)));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width((width * scale) as u32);
    canvas.set_height((height * scale) as u32);
    let context = canvas.get_context("2d")?.ok_or("there is no canvas")?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(
        &image,
        0.0,
        0.0,
        width * scale,
        height * scale,
    )?;
    Ok((canvas, context))
}
