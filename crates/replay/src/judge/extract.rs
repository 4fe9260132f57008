//! Extracts function definitions from a submitted file, which may be plain text, an email, HTML or a
//! Word document's XML. Everything around the functions is ignored.

use model::decisions::SIGNATURES;

/// Returns each function separately, padded with whitespace so that error positions match the original
/// text.
pub fn functions(text: &str) -> Vec<String> {
    // `</` never occurs in a function, so it indicates markup.
    let text = if text.contains("</") { without_tags(text) } else { text.replace("\r\n", "\n") };
    let (mut functions, mut end) = (Vec::new(), 0);
    while let Some(begin) = next_function(&text, end) {
        end = begin + length(&text[begin..]);
        functions.push(blank(&text[..begin]) + &text[begin..end]);
    }
    functions
}

fn next_function(text: &str, from: usize) -> Option<usize> {
    let mut offsets = text[from..].char_indices().map(|(at, _)| from + at);
    offsets.find(|at| begins_function(text, *at))
}

fn begins_function(text: &str, at: usize) -> bool {
    let is_part = |character: char| character.is_alphanumeric() || character == '_';
    let named = |head: &str| {
        let (name, parameters) = text[at..].strip_prefix(head)?.trim_start().split_once('(')?;
        let name = name.trim_end();
        // Prose also contains the word "function", so keywords other than `fn` count only before a
        // decision's name.
        let is_known = head == "fn " || SIGNATURES.iter().any(|signature| signature.name == name);
        (is_known && !name.is_empty() && name.chars().all(is_part)).then_some(parameters)
    };
    !text[..at].ends_with(is_part) && ["fn ", "function ", "def "].into_iter().find_map(named).is_some()
}

/// Returns the length up to the matching closing brace or, if there is none, up to the next function.
fn length(function: &str) -> usize {
    let mut depth = 0;
    for (at, character) in function.char_indices() {
        match character {
            '{' => depth += 1,
            '}' if depth <= 1 => return at + 1,
            '}' => depth -= 1,
            _ => {}
        }
    }
    next_function(function, 1).unwrap_or(function.len())
}

/// Returns whitespace that ends at the same line and column as `text`.
fn blank(text: &str) -> String {
    let last = text.rsplit('\n').next().unwrap_or_default();
    "\n".repeat(text.matches('\n').count()) + &" ".repeat(last.chars().count())
}

/// Converts HTML from webmail, or XML from Word, to plain text.
fn without_tags(page: &str) -> String {
    let mut parts = page.split('<');
    let mut text = parts.next().unwrap_or_default().to_string();
    let mut is_shown = true;
    for part in parts {
        let (tag, after) = part.split_once('>').unwrap_or((part, ""));
        let name =
            tag.split([' ', '\n', '/']).find(|name| !name.is_empty()).unwrap_or_default().to_lowercase();
        if ["style", "script"].contains(&name.as_str()) {
            is_shown = tag.starts_with('/');
        }
        if ["br", "p", "div", "li", "w:p", "w:br"].contains(&name.as_str()) {
            text.push('\n');
        }
        if is_shown {
            text += after;
        }
    }
    let entities =
        [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "), ("&amp;", "&")];
    entities.iter().fold(text, |text, (entity, character)| text.replace(entity, character))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_around_functions_is_ignored() {
        let code = "fn fits(previous, me) { if me.last_index < 3 { true } else { false } }";
        for text in [
            code.to_string(),
            format!("Dear professor,\r\nmy function (the best) is:\r\n\r\n{code}\r\n\r\nMin-jun"),
            format!("```rust\npub {code}\n```"),
            format!(
                "<html><style>p {{ margin: 0 }}</style><p>Hello,</p><div>{}<br></div></html>",
                code.replace('<', "&lt;").replace(' ', "&nbsp;")
            ),
        ] {
            let functions = functions(&text);
            assert_eq!(
                functions.iter().map(|function| function.trim()).collect::<Vec<_>>(),
                [code],
                "{text}"
            );
        }
        assert!(functions("The function f(x) = x grows. See the definition (3).").is_empty());
    }

    #[test]
    fn each_function_keeps_its_position() {
        let text = "Hello,\n  my answer: fn fits(previous, me) { tru\nfn committed(copies) { 1 }";
        let [first, second] = &functions(text)[..] else { panic!("two functions") };
        assert_eq!(first, "\n             fn fits(previous, me) { tru\n");
        assert_eq!(second, "\n\nfn committed(copies) { 1 }");
    }
}
