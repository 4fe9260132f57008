//! The names of the keys that control playback.

/// Normalizes a key name. With a Korean input method active, the C key may report "ㅊ", "Process" or
/// "Unidentified", so fall back to the physical key code.
pub fn normalize_key(key: String, code: &str) -> String {
    match code.strip_prefix("Key") {
        Some(letter) if key.len() != 1 => letter.to_ascii_lowercase(),
        _ => key,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_work_while_an_input_method_is_on() {
        for key in ["c", "ㅊ", "Process", "Unidentified"] {
            assert_eq!(normalize_key(key.to_string(), "KeyC"), "c");
        }
        assert_eq!(normalize_key("z".to_string(), "KeyW"), "z", "a French keyboard has its Z there");
        assert_eq!(normalize_key("ArrowLeft".to_string(), "ArrowLeft"), "ArrowLeft");
    }
}
