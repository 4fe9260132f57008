//! Exports an on-screen picture as a standalone SVG, or as a PNG at twice the resolution. The live SVG
//! depends on the page's style sheets, so the export inlines the computed styles as attributes. The
//! share dialog, the timeline and the shareable cards use this.

mod pixels;
mod styles;

use std::collections::BTreeMap;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Element, XmlSerializer};

use super::page_config::attribute;
use model::escape::Escaped;
pub use pixels::{Canvas, PNG_SCALE, png};
use scene::export::captioned::Captioned;
use scene::graphics::geometry::Point;
use scene::graphics::qr;
use scene::graphics::shape::translate;
use styles::Styles;

/// Elements that exist only for the pointer or for the words beside the picture, and are omitted from exports.
const OMITTED: &str = ".reach, .target, .canvas, .line-number, .everywhere";

const UNDRAWN: &str = "the picture cannot be drawn";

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
    Series::new(theme).export(markup)
}

/// Does the same for the pictures of an animation. Most layers are as in the picture before, and keep its styles.
pub struct Series<'a> {
    theme: Option<&'a str>,
    /// The exported layers of the previous picture, by their markup.
    layers: BTreeMap<String, Element>,
}

impl<'a> Series<'a> {
    pub fn new(theme: Option<&'a str>) -> Series<'a> {
        Series { theme, layers: BTreeMap::new() }
    }

    pub fn export(&mut self, markup: &str) -> Result<String, JsValue> {
        let holder = document().create_element("div")?;
        holder.set_class_name("exported");
        // Changing the page's own theme would restyle all of it, twice for each picture.
        if let Some(theme) = self.theme.filter(|theme| attribute("data-theme").as_deref() != Some(theme)) {
            holder.set_attribute("data-theme", theme)?;
        }
        holder.set_inner_html(markup);
        let svg = holder.first_element_child().ok_or(UNDRAWN)?;
        let name = svg.get_attribute("aria-label").unwrap_or_default();
        prepare(&svg);
        let layers = Vec::from_iter(matches(&svg, ".layers > g").into_iter().map(|it| (it.outer_html(), it)));
        let (known, new): (Vec<_>, Vec<_>) =
            layers.into_iter().partition(|(markup, _)| self.layers.contains_key(markup));

        document().body().ok_or(UNDRAWN)?.append_child(&holder)?;
        let styles = Styles::read(&svg, &Vec::from_iter(known.iter().map(|(_, layer)| layer)));
        let ground =
            window().get_computed_style(&holder)?.ok_or(UNDRAWN)?.get_property_value("background-color")?;
        holder.remove();
        styles.write();

        let mut previous = std::mem::replace(&mut self.layers, BTreeMap::from_iter(new));
        for (markup, layer) in known {
            let exported = previous.remove(&markup).ok_or(UNDRAWN)?;
            layer.replace_with_with_node_1(&exported)?;
            self.layers.insert(markup, exported);
        }

        let picture = XmlSerializer::new()?.serialize_to_string(&svg)?;
        let (width, height) = view_box(&svg).ok_or(UNDRAWN)?;
        let size = format!(r#"width="{width}" height="{height}""#);
        let root = format!(r#"xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" {size}"#);
        let name = format!(r#"role="img" aria-label="{}""#, Escaped(&name));
        Ok(format!(r#"<svg {root} {name}><rect {size} fill="{ground}"/>{picture}</svg>"#))
    }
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
    prepare(&copy);
    // In a new element, each animation would be at its beginning.
    copy.set_attribute("data-at-rest", "").ok()?;
    live.parent_element()?.append_child(&copy).ok()?;
    let styles = Styles::read(&copy, &[]);
    copy.remove();
    styles.write();
    XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()
}

/// Removes what only makes sense on the page. The calls fail only for an invalid name.
fn prepare(svg: &Element) {
    matches(svg, OMITTED).iter().for_each(Element::remove);
    // An exported timeline does not scroll and has no episode beside it, so it shows all its captions and its own heads,
    // and only a selection fades events.
    for caption in matches(svg, ".timeline-texts .cut") {
        let _ = caption.class_list().remove_1("cut");
    }
    for event in matches(svg, "svg:not(:has(.chosen)) :is(.step, .message).dim") {
        let _ = event.class_list().remove_1("dim");
    }
    // Pictures in the static page have a `display` attribute that hides them unless a style sheet
    // overrides it.
    let _ = svg.remove_attribute("display");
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
    for group in matches(live, ":scope svg > *") {
        let (layer, copy) = (group.parent_element()?, deep_copy(&group)?);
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

fn matches(below: &Element, selector: &str) -> Vec<Element> {
    let found = below.query_selector_all(selector).expect("the selector is valid");
    (0..found.length()).filter_map(|nth| found.item(nth)).map(JsCast::unchecked_into).collect()
}
