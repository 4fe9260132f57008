//! A minimal HTML builder for the generated pages. `Html` holds markup that is already escaped, so plain
//! text cannot reach a page unescaped by accident.

use std::fmt::{self, Display};

use model::escape::Escaped;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Html(String);

impl Html {
    pub fn text(text: &str) -> Html {
        Html(escaped(text))
    }

    /// Wraps trusted markup, such as rendered SVG, without escaping it.
    pub fn raw(markup: String) -> Html {
        Html(markup)
    }

    pub fn concat(parts: impl IntoIterator<Item = Html>) -> Html {
        Html(parts.into_iter().map(|part| part.0).collect())
    }

    pub fn element(name: &str, attributes: &[(&str, &str)], content: Html) -> Html {
        Html(format!("<{name}{}>{content}</{name}>", Attributes(attributes)))
    }

    /// An element without content or end tag, such as `meta`.
    pub fn void(name: &str, attributes: &[(&str, &str)]) -> Html {
        Html(format!("<{name}{}>\n", Attributes(attributes)))
    }

    /// A `<script>` element with JSON data. Every `<` is escaped, so that the data cannot close the
    /// element.
    pub fn json_script(id: &str, json: &str) -> Html {
        let safe = json.replace('<', "\\u003c");
        Html(format!("<script type=\"application/json\" id=\"{}\">{safe}</script>", escaped(id)))
    }
}

impl Display for Html {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

struct Attributes<'a>(&'a [(&'a str, &'a str)]);

impl Display for Attributes<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| write!(f, " {name}=\"{}\"", escaped(value)))
    }
}

/// Escapes text for use inside an element or a double-quoted attribute.
pub fn escaped(text: &str) -> String {
    Escaped(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_in_text_is_escaped() {
        let text = "</script><img src=\"x\">";
        assert_eq!(Html::text(text).to_string(), "&lt;/script&gt;&lt;img src=&quot;x&quot;&gt;");
        assert!(!Html::json_script("words", text).to_string().contains("<img"));
    }
}
