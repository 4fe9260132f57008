//! Turns the computed styles of a picture into attributes. Writing between two reads would make the browser compute all
//! styles again, so all are read first.

use leptos::prelude::*;
use web_sys::Element;

/// Inherited properties. They are written only where an element differs from its parent.
const INHERITED: [&str; 14] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "visibility",
    "paint-order",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "text-anchor",
    "dominant-baseline",
];

/// This many of those matter for an element that contains no text.
const INHERITED_BY_SHAPES: usize = 8;

/// Properties that are not inherited, each with the default that need not be written.
const NOT_INHERITED: [(&str, &str); 3] = [("opacity", "1"), ("transform", "none"), ("display", "inline")];

/// Each element of a picture, with the attributes that it must get.
pub(super) struct Styles(Vec<(Element, Vec<(&'static str, String)>)>);

impl Styles {
    /// Only elements in the document have computed styles. The `skipped` ones stay as they are, with their descendants.
    pub(super) fn read(svg: &Element, skipped: &[&Element]) -> Styles {
        let mut styles = Styles(Vec::new());
        styles.read_element(svg, &[], skipped);
        styles
    }

    fn read_element(&mut self, element: &Element, of_parent: &[String], skipped: &[&Element]) {
        let Ok(Some(style)) = window().get_computed_style(element) else { return };
        let value = |name: &str| to_rgb(style.get_property_value(name).unwrap_or_default());
        let count = if element.has_child_nodes() { INHERITED.len() } else { INHERITED_BY_SHAPES };
        let inherited: Vec<String> = INHERITED[..count].iter().map(|name| value(name)).collect();
        let mut attributes = Vec::new();
        for (nth, own) in inherited.iter().enumerate().filter(|(nth, own)| of_parent.get(*nth) != Some(own)) {
            attributes.push((INHERITED[nth], own.clone()));
        }
        for (name, default_value) in NOT_INHERITED {
            let value = value(name);
            let is_default = value == default_value || (name == "display" && value != "none");
            if !is_default {
                attributes.push((name, value));
            }
        }
        self.0.push((element.clone(), attributes));
        for child in std::iter::successors(element.first_element_child(), Element::next_element_sibling) {
            if !skipped.contains(&&child) {
                self.read_element(&child, &inherited, skipped);
            }
        }
    }

    pub(super) fn write(self) {
        for (element, attributes) in self.0 {
            strip_page_attributes(&element);
            for (name, value) in attributes {
                element.set_attribute(name, &value).expect("the name is valid");
            }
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
