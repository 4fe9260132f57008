//! Renders the `Shape` trees from the `scene` crate as SVG elements. Each update is compared with the
//! previous shapes, and only the differences are written to the DOM.

use leptos::prelude::*;
use leptos::web_sys::{Element, Node};

use scene::graphics::shape::{Content, Shape};

const SVG: &str = "http://www.w3.org/2000/svg";

#[component]
pub fn ShapeGroup(
    class: &'static str,
    /// The content of the group.
    #[prop(into)]
    shapes: Signal<Vec<Shape>>,
) -> impl IntoView {
    let group = NodeRef::<leptos::svg::G>::new();
    Effect::new(move |shown: Option<Vec<Shape>>| {
        let mut shown = shown.unwrap_or_default();
        if let Some(group) = group.get() {
            // When Leptos rebuilds a view, it hands on the old element with the old shapes in it.
            if shown.is_empty() && group.has_child_nodes() {
                group.set_text_content(None);
            }
            repaint(&group, &mut shown, shapes.get());
        }
        shown
    });
    view! { <g class=class node_ref=group></g> }
}

/// A small picture that never changes. Hidden from screen readers, because the text beside it says
/// the same.
#[component]
pub fn StaticPicture(
    /// The width and height of the view box.
    size: (u32, u32),
    shapes: Vec<Shape>,
) -> impl IntoView {
    let (width, height) = size;
    view! {
        <svg class="drawn" width=width height=height viewBox=format!("0 0 {width} {height}") aria-hidden="true">
            <ShapeGroup class="drawing" shapes=Signal::stored(shapes)/>
        </svg>
    }
}

/// Creates an SVG element, or returns `None` if that fails.
fn element(tag: &str) -> Option<Element> {
    document().create_element_ns(Some(SVG), tag).ok()
}

/// Updates the children of `parent` from `shown` to `shapes`.
pub fn repaint(parent: &Element, shown: &mut Vec<Shape>, shapes: Vec<Shape>) {
    patch_children(parent, shown, &shapes);
    *shown = shapes;
}

/// Updates the children of `parent` from `old` to `new`.
fn patch_children(parent: &Element, old: &[Shape], new: &[Shape]) {
    // A call into the DOM costs more than a comparison, so only the children that differ are looked up.
    let child = |nth: usize| parent.children().item(nth as u32);
    for (nth, shape) in new.iter().enumerate() {
        match old.get(nth).map(|before| (before, (before != shape).then(|| child(nth)).flatten())) {
            Some((_, None)) => {}
            Some((before, Some(child))) if before.tag == shape.tag => patch_element(&child, before, shape),
            Some((_, child)) => replace_or_append(parent, child.as_ref(), shape),
            None => replace_or_append(parent, None, shape),
        }
    }
    (new.len()..old.len()).rev().filter_map(child).for_each(|child| child.remove());
}

/// Replaces `child` with a new element, or appends the element if there is no child.
fn replace_or_append(parent: &Element, child: Option<&Element>, shape: &Shape) {
    let Some(created) = element(shape.tag) else { return };
    patch_element(&created, &Shape::new(shape.tag), shape);
    // Both calls fail only if `child` is not in `parent`, but it was taken from there.
    let _ = match child {
        Some(child) => parent.replace_child(&created, child).map(drop),
        None => parent.append_child(&created).map(drop),
    };
}

fn patch_element(element: &Element, old: &Shape, new: &Shape) {
    for (name, value) in new.attributes.iter().filter(|attribute| !old.attributes.contains(attribute)) {
        let _ = element.set_attribute(name, value);
    }
    for (name, _) in &old.attributes {
        if !new.attributes.iter().any(|(kept, _)| kept == name) {
            let _ = element.remove_attribute(name);
        }
    }
    match (&old.content, &new.content) {
        (old, new) if old == new => {}
        (Content::Shapes(old), Content::Shapes(new)) => patch_children(element, old, new),
        (Content::Text(_), Content::Text(text)) => change_text(element, text),
        (_, Content::Text(text)) => Node::set_text_content(element, Some(text)),
        (Content::Text(_), Content::Shapes(new)) => {
            Node::set_text_content(element, None);
            patch_children(element, &[], new);
        }
    }
}

/// For an element that holds only text. Replacing its text node, as `textContent` does, would make the browser match every
/// `:has()` rule of the page again.
pub fn change_text(element: &Element, text: &str) {
    match element.first_child() {
        Some(node) => node.set_node_value(Some(text)),
        None => element.set_text_content(Some(text)),
    }
}
