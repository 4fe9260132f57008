//! Fits an episode's list to its place. A style sheet cannot do that, because it does not know which lines wrap.

use leptos::web_sys::{Element, HtmlElement};

/// Marks a line for which the window has no room. It is still read aloud.
const CROWDED_OUT: &str = "data-crowded-out";

/// Hides lines until the others fit, in the order of their positions in `dispensable`. A list that is still too long
/// scrolls to the line that the selector `current` finds.
pub fn fit_lines(list: &HtmlElement, current: &str, dispensable: &[usize]) {
    let children = list.children();
    let lines: Vec<Element> = (0..children.length()).filter_map(|nth| children.item(nth)).collect();
    // These calls fail only for an invalid name.
    let _ = list.remove_attribute("style");
    for line in &lines {
        let _ = line.remove_attribute(CROWDED_OUT);
    }

    let Ok(Some(current)) = list.query_selector(current) else { return };
    let overflows = || list.scroll_height() > list.client_height() + 1;
    for line in dispensable.iter().filter_map(|nth| lines.get(*nth)) {
        if *line != current && overflows() {
            let _ = line.set_attribute(CROWDED_OUT, "");
        }
    }
    if overflows() {
        show_whole_lines(list, &lines, &current);
    }
}

/// Shortens the list to the current line and those around it that fit whole, and scrolls to them.
fn show_whole_lines(list: &HtmlElement, lines: &[Element], current: &Element) {
    let place = list.get_bounding_client_rect();
    let room = place.height() + 1.0;
    let current = current.get_bounding_client_rect();
    let boxes: Vec<_> =
        lines.iter().map(Element::get_bounding_client_rect).filter(|it| it.height() > 1.0).collect();

    // If the current line alone is too high, its beginning matters more than the end of its reasons.
    let tops = boxes.iter().map(|line| line.top()).filter(|top| current.bottom() - top <= room);
    let top = tops.fold(current.top(), f64::min);
    let bottoms = boxes.iter().map(|line| line.bottom()).filter(|bottom| bottom - top <= room);
    let bottom = bottoms.fold(current.bottom(), f64::max);

    let scroll_top = list.scroll_top() + (top - place.top()).round() as i32;
    let _ = list.style().set_property("max-height", &format!("{}px", bottom - top));
    list.set_scroll_top(scroll_top);
}
