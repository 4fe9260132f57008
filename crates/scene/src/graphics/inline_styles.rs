//! Converts CSS classes to SVG presentation attributes, with the colours of the light theme. Exported
//! timelines, slides and link previews need this, because they are shown without the page's style
//! sheets.

use std::collections::BTreeMap;

use super::shape::{Content, Shape};

/// The style sheet that defines the page's colours and other design tokens.
const TOKENS: &str = include_str!("../../../../www/css/tokens.css");

/// A copy of the relevant rules of the pictures' style sheets, as pairs of classes and declarations. The first class
/// must be on the shape itself, and the others may be on an ancestor. Later rules override earlier ones.
const STYLE_RULES: &[(&str, &str)] = &[
    ("cluster", "fill: var(--ink); font-family: var(--font); text-anchor: middle"),
    ("band", "fill: none; stroke: var(--gen)"),
    ("band pale", "opacity: 0.3"),
    ("band down", "stroke: var(--edge); stroke-dasharray: 6 6"),
    ("band plain", "stroke: var(--line)"),
    ("ground", "fill: var(--page)"),
    ("idle", "fill: var(--soft)"),
    ("cut-off-lane", "fill: var(--harm); fill-opacity: 0.12"),
    ("outage", "fill: var(--harm); fill-opacity: 0.12"),
    ("ruler", "fill: none; stroke: var(--edge); stroke-width: 1.5"),
    ("way", "fill: none; stroke: var(--ink); stroke-width: 2"),
    ("way asking", "stroke: var(--edge); stroke-width: 1.6"),
    ("way violation", "stroke: var(--harm); stroke-width: 3"),
    ("says", "fill: var(--harm); font-size: 16px; font-weight: 800"),
    ("end", "fill: var(--ink)"),
    ("end asking", "fill: var(--edge)"),
    ("end lost", "fill: none; stroke: var(--harm); stroke-width: 3"),
    ("dot", "fill: var(--page); stroke: var(--ink); stroke-width: 2"),
    ("ballot", "fill: var(--page); stroke: var(--gen); stroke-width: 2.5"),
    ("mark step", "fill: none; stroke: var(--ink); stroke-width: 2.2"),
    ("cross", "fill: none; stroke: var(--harm); stroke-width: 5; stroke-linecap: round"),
    ("crown", "fill: var(--gold); stroke: var(--hair); stroke-width: 2; stroke-linejoin: round"),
    ("paper", "fill: var(--gen); fill-opacity: 0.2; stroke: var(--gen); stroke-width: 2"),
    ("paper committed", "fill: var(--gen); fill-opacity: 1"),
    ("paper hit", "fill: var(--ink); fill-opacity: 1"),
    ("saved", "fill: var(--on-ink)"),
    ("letter leader", "fill: var(--on-gen)"),
    ("caption leader", "fill: var(--on-gen)"),
    ("letter down", "fill: var(--quiet)"),
    ("caption down", "fill: var(--quiet)"),
    ("seal", "fill: none; stroke: var(--on-gen); stroke-width: 1.8; stroke-linecap: round"),
    ("goods", "stroke-linecap: round; stroke-linejoin: round"),
    ("blade", "fill: var(--steel); stroke: var(--ink); stroke-width: 2.2"),
    ("blade tile", "fill: none"),
    ("grip", "fill: none; stroke: var(--ink); stroke-width: 3.8"),
    ("label", "font-size: 14px; font-weight: 700"),
    ("label dim", "fill: var(--quiet); font-weight: 400"),
    ("pill", "fill: var(--page); stroke: var(--ink); stroke-width: 2"),
    ("pill lease", "fill: var(--gold)"),
    ("pill beyond-bound", "stroke: var(--harm); stroke-width: 3"),
    ("dial", "fill: none; stroke: var(--ink); stroke-width: 1.8; stroke-linecap: round"),
    ("caption operations", "font-size: 16px"),
    ("from-left", "text-anchor: start"),
    ("tick operations", "fill: none; stroke: var(--ink); stroke-width: 5; stroke-linecap: round"),
    ("halo", "stroke: var(--page); stroke-width: 5; stroke-linejoin: round"),
    // On a white background, this opacity gives the same tint as on the page.
    ("body", "fill: var(--gen); fill-opacity: 0.2; stroke: var(--ink); stroke-width: var(--stroke)"),
    ("body leader", "fill: var(--gen); fill-opacity: 1"),
    ("body down", "fill: var(--soft); fill-opacity: 1; stroke: var(--edge); stroke-dasharray: 7 5"),
    ("head leader", "transform: scale(1.28)"),
    ("head down", "transform: rotate(-9deg)"),
    (
        "island",
        "fill: none; stroke: var(--harm); stroke-width: 4; stroke-dasharray: 3 9; stroke-linecap: round",
    ),
    ("dead", "fill: none; stroke: var(--quiet); stroke-width: 3; stroke-linecap: round"),
    ("plate", "fill: var(--page); stroke: var(--gen); stroke-width: 1.5"),
    ("older-dot", "fill: var(--quiet)"),
    ("older", "fill: var(--page); stroke: var(--edge); stroke-width: 1.5"),
    ("floor", "stroke-linejoin: round"),
    ("floor world", "fill: var(--page); stroke: var(--page)"),
    ("floor dark", "fill: var(--dark-floor); stroke: var(--dark-floor)"),
    ("empty", "fill: none; stroke: var(--edge); stroke-width: 2; stroke-dasharray: 5 4"),
    ("bold", "font-weight: 700"),
    ("starts", "text-anchor: start"),
    ("faint", "fill: var(--quiet)"),
    ("alarm", "fill: var(--harm)"),
    ("cited", "fill: none; stroke: var(--ink); stroke-width: 2.5"),
    ("flawed", "fill: none; stroke: var(--harm); stroke-width: 2.5"),
    ("frame majority", "fill: var(--page); stroke: var(--ink); stroke-width: 2"),
    ("socket", "fill: var(--page); stroke: var(--edge); stroke-width: 1.5; stroke-dasharray: 3 3"),
    ("socket full", "fill: var(--gen); stroke: var(--page); stroke-dasharray: none"),
    (
        "page-of-books",
        "fill: var(--page); stroke: var(--gen-line); stroke-width: 2.2; stroke-linejoin: round",
    ),
    ("heart", "fill: var(--gen); stroke: var(--gen-line); stroke-width: 1.2; stroke-linejoin: round"),
    ("tail", "fill: var(--gen); opacity: 0.3"),
    ("token", "fill: var(--page); stroke: var(--gen-line); stroke-width: 2.6"),
    ("disc-of-sign", "fill: var(--harm); stroke: var(--page); stroke-width: 1.5"),
    ("bar-of-sign", "fill: none; stroke: var(--on-harm); stroke-width: 4; stroke-linecap: round"),
    ("pointer", "fill: none; stroke: var(--ink); stroke-width: 1.5; stroke-linecap: round"),
    ("cut-line", "fill: none; stroke: var(--harm); stroke-width: 4; stroke-linecap: round"),
    ("message-card", "fill: var(--gen); stroke: var(--ink); stroke-width: 2"),
    ("contradicted", "fill: none; stroke: var(--harm); stroke-width: 4"),
    (
        "empty-slot",
        "fill: none; stroke: var(--edge); stroke-width: 1.5; stroke-dasharray: 1 5; stroke-linecap: round",
    ),
    ("bubble", "fill: var(--ink)"),
    ("on-ink", "fill: var(--on-ink)"),
    ("on-gen", "fill: var(--on-gen)"),
    ("owner", "fill: var(--page); stroke: var(--ink); stroke-width: 1.8"),
    ("owner down", "fill: var(--soft); stroke: var(--edge); stroke-dasharray: 5 3"),
    ("proviso", "fill: var(--harm); stroke: var(--page); stroke-width: 1"),
    ("fence", "fill: var(--soft); stroke: var(--ink); stroke-width: 2; stroke-linejoin: round"),
    ("fence-tag", "fill: var(--ink)"),
    ("on-fence", "fill: var(--on-ink)"),
    ("doomed", "fill: none; stroke: var(--harm); stroke-width: 1.8; stroke-linecap: round"),
    ("white", "fill: var(--white); stroke: var(--hair); stroke-width: 2"),
    ("pupil", "fill: var(--hair)"),
    ("shirt", "fill: var(--soft); stroke: var(--ink); stroke-width: 2.8"),
    ("shirt world", "fill: var(--page)"),
    ("collar", "fill: none; stroke: var(--ink); stroke-width: 2.6"),
    ("skin", "fill: var(--skin); stroke: var(--ink); stroke-width: 2.8"),
    ("hair", "fill: var(--hair); stroke: var(--ink); stroke-width: 1.5"),
    ("line", "fill: none; stroke: var(--hair); stroke-width: 3.2; stroke-linecap: round"),
];

/// Replaces the classes of a shape and its descendants with presentation attributes.
pub fn inline(shape: &Shape) -> Shape {
    inline_within(shape, "")
}

/// `ancestor_classes` holds the classes of the shape's ancestors.
fn inline_within(shape: &Shape, ancestor_classes: &str) -> Shape {
    let classes = format!("{} {ancestor_classes}", class(shape));
    let kept = shape.attributes.iter().filter(|(name, _)| !["class", "data-step"].contains(name)).cloned();
    let declarations = declarations(class(shape), &classes)
        .into_iter()
        .map(|(name, value)| (name, resolve_variable(value, &classes)));
    let inside = match &shape.content {
        Content::Shapes(shapes) => {
            // Drop shapes that the page's CSS makes invisible: pointer targets, and the crown of a
            // server that is not the leader.
            let has_crown = !classes.contains("server") || classes.contains("leader");
            let drawn = shapes.iter().filter(|shape| match class(shape) {
                "target" => false,
                "crown" => has_crown,
                _ => true,
            });
            Content::Shapes(drawn.map(|shape| inline_within(shape, &classes)).collect())
        }
        text => text.clone(),
    };
    Shape { tag: shape.tag, attributes: kept.chain(declarations).collect(), content: inside }
}

fn class(shape: &Shape) -> &str {
    shape.attributes.iter().find(|(name, _)| *name == "class").map_or("", |(_, class)| class)
}

/// The declarations that apply to a shape. `own` holds its own classes, and `classes` also those of its
/// ancestors.
fn declarations(own: &str, classes: &str) -> BTreeMap<&'static str, &'static str> {
    let has = |classes: &str, class| classes.split(' ').any(|one| one == class);
    let matching = STYLE_RULES.iter().filter(|(wanted, _)| {
        let first = wanted.split(' ').next().unwrap_or_default();
        has(own, first) && wanted.split(' ').all(|class| has(classes, class))
    });
    matching
        .flat_map(|(_, declarations)| declarations.split("; "))
        .filter_map(|css| css.split_once(": "))
        .collect()
}

/// Resolves a CSS variable for the light theme, such as `var(--ink)` to `#12161d`. Other values are
/// returned unchanged.
fn resolve_variable(value: &str, classes: &str) -> String {
    let Some(token) = value.strip_circumfix("var(", ')') else {
        return value.to_string();
    };
    let term = classes.split(' ').find(|class| class.starts_with("gen-")).unwrap_or("gen-0");
    if token == "--on-gen" {
        // As in `stage.css`, two of the terms' colours are dark.
        return light(if ["gen-1", "gen-7"].contains(&term) { "--on-dark" } else { "--on-light" });
    }
    // A customer's message has no term.
    let term_token = if term == "gen-none" { "--ink".to_string() } else { format!("--{term}") };
    match token {
        "--gen" => light(&term_token),
        "--gen-line" => mixed(&light(&term_token), &light("--ink")),
        _ => light(token),
    }
}

/// Three parts of a colour and one of another, as in `--gen-line`. Both have the form `#rrggbb`.
fn mixed(colour: &str, other: &str) -> String {
    let channel = |colour: &str, at: usize| u16::from_str_radix(&colour[at..at + 2], 16).unwrap_or_default();
    let [red, green, blue] = [1, 3, 5].map(|at| (3 * channel(colour, at) + channel(other, at)) / 4);
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// The light theme's value of a token such as `--ink`.
pub fn light(token: &str) -> String {
    light_and_dark(token)[0].to_string()
}

pub(crate) fn light_and_dark(token: &str) -> [&'static str; 2] {
    let (_, rest) = TOKENS.split_once(&format!(" {token}: ")).expect("tokens.css has every token");
    let value = rest.split(';').next().unwrap_or_default();
    let pair = value.strip_prefix("light-dark(").and_then(|pair| pair.split_once(','));
    pair.map_or([value; 2], |(light, dark)| [light, dark.trim_matches([' ', ')'])])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `tests/it/exported_styles.rs` checks the other direction, with real pictures.
    #[test]
    fn style_rules_match_the_style_sheets() {
        let stage = include_str!("../../../../www/css/stage.css");
        let lessons = include_str!("../../../../www/css/lesson-pictures.css");
        let history = include_str!("../../../../www/css/timeline.css");
        let exercises = include_str!("../../../../www/css/exercises.css");
        let comparison = include_str!("../../../../www/css/comparison.css");
        let rules = || {
            [stage, lessons, history, exercises, comparison]
                .into_iter()
                .flat_map(|sheet| sheet.split('}'))
                .filter_map(|rule| rule.rsplit_once('{'))
        };
        for (classes, declarations) in STYLE_RULES {
            for declaration in
                declarations.split("; ").filter(|declaration| !declaration.starts_with("fill-opacity"))
            {
                let is_declared = rules().any(|(selectors, css)| {
                    classes.split(' ').all(|class| selectors.contains(&format!(".{class}")))
                        && css.split(';').any(|css| css.trim() == declaration)
                });
                assert!(is_declared, "the style sheets no longer say \"{declaration}\" of {classes}");
            }
        }
    }
}
