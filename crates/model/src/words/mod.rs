//! The texts of one language, and the template syntax that they use. Arguments are written in braces,
//! such as `{server} voted for {candidate}`.
//!
//! The form of a Korean particle depends on the last sound of the preceding word. A template therefore
//! names the particle after the argument, in the form that follows a consonant: `{item:을}` becomes 검을 or
//! 방패를.
//!
//! Plurals list one form for each category that the language distinguishes, using the category names
//! from Unicode CLDR: `{count} {count|one=server|other=servers}`.

#[cfg(not(target_arch = "wasm32"))]
pub mod toml_loader;

use intl_pluralrules::{PluralCategory, PluralRuleType, PluralRules};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use unic_langid::LanguageIdentifier;

use crate::ids::ClientId;

/// The key of the language's own code, such as `en`.
pub const CODE: &str = "code";

/// Every text of one language, by key. Texts are plain and never parsed as HTML.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Words {
    texts: BTreeMap<String, String>,
    #[serde(skip)]
    on_missing: Option<MissingText>,
}

/// Called with a key that has no text. Returns the text to use instead.
pub type MissingText = fn(&str) -> &'static str;

/// An argument of a template.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Arg {
    /// Shown as it is, such as a number.
    Plain(String),
    /// The key of another text to insert, such as `item.legendary-sword`.
    Word(String),
}

/// The arguments of a template, by name.
pub type Args = BTreeMap<String, Arg>;

impl Words {
    pub fn new(texts: BTreeMap<String, String>) -> Words {
        Words { texts, on_missing: None }
    }

    /// Sets the handler for missing texts. The page logs an error, and tests panic.
    pub fn on_missing(self, handler: MissingText) -> Words {
        Words { on_missing: Some(handler), ..self }
    }

    pub fn extend(&mut self, texts: BTreeMap<String, String>) {
        self.texts.extend(texts);
    }

    /// Sorted by key.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.texts.iter().map(|(key, text)| (key.as_str(), text.as_str()))
    }

    /// Applies the overrides for recordings of real servers, which have no shop and whose state is only
    /// partly known. For example, `recording.instead.inspect.log` replaces `inspect.log`.
    pub fn with_recording_overrides(mut self) -> Words {
        let overrides: Vec<(String, String)> = self
            .iter()
            .filter_map(|(key, text)| {
                Some((key.strip_prefix("recording.instead.")?.to_string(), text.to_string()))
            })
            .collect();
        self.texts.extend(overrides);
        self
    }

    /// The raw template of an optional text.
    pub fn get(&self, key: &str) -> Option<&str> {
        self.texts.get(key).map(String::as_str)
    }

    /// The raw template of a required text. If it is missing, the result is empty, so that users never
    /// see a key. See also [`Words::on_missing`].
    pub fn text(&self, key: &str) -> &str {
        self.get(key).unwrap_or_else(|| self.on_missing.map_or("", |handler| handler(key)))
    }

    /// The text with its placeholders replaced by the arguments.
    pub fn fill(&self, key: &str, args: &Args) -> String {
        let mut filled = String::new();
        let mut rest = self.text(key);
        while let Some(open) = rest.find('{') {
            let Some(length) = rest[open..].find('}') else { break };
            filled.push_str(&rest[..open]);
            self.push_argument(&mut filled, &rest[open + 1..open + length], args);
            rest = &rest[open + length + 1..];
        }
        filled.push_str(rest);
        filled
    }

    /// The display name of the customer who uses this client.
    pub fn customer(&self, client: ClientId) -> String {
        self.name(&client.owner().name())
    }

    /// The display name of an owner such as `Cheolsu`, `customer-3` or `shop`. Customers after the
    /// second have a number instead of a name.
    pub fn name(&self, owner: &str) -> String {
        match owner.strip_prefix("customer-") {
            Some(number) => self.text("name.customer").replace("{number}", number),
            None => self.text(&format!("name.{owner}")).to_string(),
        }
    }

    /// Appends the expansion of one placeholder: `name`, `name:particle`, or the plural
    /// `name|one=…|other=…`.
    fn push_argument(&self, filled: &mut String, placeholder: &str, args: &Args) {
        if let Some((name, forms)) = placeholder.split_once('|') {
            return filled.push_str(self.form(args.get(name), forms));
        }
        let (name, particle) = placeholder.split_once(':').unwrap_or((placeholder, ""));
        match args.get(name) {
            Some(Arg::Plain(text)) => filled.push_str(text),
            Some(Arg::Word(key)) => match key.strip_prefix("name.") {
                Some(owner) => filled.push_str(&self.name(owner)),
                None => filled.push_str(self.text(key)),
            },
            None => filled.push_str(placeholder),
        }
        if !particle.is_empty() {
            filled.push_str(particle_after(filled, particle));
        }
    }
}

impl Words {
    /// Selects the plural form for a number. A missing number counts as `other`, and a missing category
    /// falls back to the last form.
    fn form<'a>(&self, number: Option<&Arg>, forms: &'a str) -> &'a str {
        let case = match number {
            Some(Arg::Plain(number)) => self.plural_case(&number.replace(',', "")),
            _ => "other",
        };
        let mut forms = forms.split('|').filter_map(|form| form.split_once('='));
        let fits = forms.clone().find(|(name, _)| *name == case);
        fits.or_else(|| forms.next_back()).map_or("", |(_, form)| form)
    }

    fn plural_case(&self, number: &str) -> &'static str {
        let rules = self.text(CODE).parse::<LanguageIdentifier>().ok();
        let rules = rules.and_then(|code| PluralRules::create(code, PluralRuleType::CARDINAL).ok());
        match rules.and_then(|rules| rules.select(number).ok()) {
            Some(PluralCategory::ZERO) => "zero",
            Some(PluralCategory::ONE) => "one",
            Some(PluralCategory::TWO) => "two",
            Some(PluralCategory::FEW) => "few",
            Some(PluralCategory::MANY) => "many",
            Some(PluralCategory::OTHER) | None => "other",
        }
    }
}

/// A handler for [`Words::on_missing`] that makes a test or a build fail.
pub fn panic_on_missing(key: &str) -> &'static str {
    panic!("there is no text for the key `{key}` in locales/")
}

pub fn plain(value: impl ToString) -> Arg {
    Arg::Plain(value.to_string())
}

pub fn word(key: impl Into<String>) -> Arg {
    Arg::Word(key.into())
}

/// The names of the arguments that a template shows. They must be the same in every language.
pub fn placeholders(template: &str) -> BTreeSet<String> {
    template
        .split('{')
        .skip(1)
        .filter_map(|part| part.split_once('}'))
        // Not every language has plural forms.
        .filter(|(name, _)| !name.contains('|'))
        .map(|(name, _)| name.split(':').next().unwrap_or(name).to_string())
        .collect()
}

/// The last sound of a word, which decides the form of the particle after it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    Vowel,
    Rieul,
    Consonant,
}

/// The form of `particle` that fits the end of `text`.
pub fn particle_after<'a>(text: &str, particle: &'a str) -> &'a str {
    let is_read_out = |c: &char| c.is_ascii_alphanumeric() || HANGUL.contains(c);
    let ending = text.chars().rev().find(is_read_out).map_or(Ending::Vowel, ending_of);
    match (particle, ending) {
        ("으로", Ending::Vowel | Ending::Rieul) => "로",
        (_, Ending::Consonant | Ending::Rieul) => particle,
        ("을", _) => "를",
        ("이", _) => "가",
        ("은", _) => "는",
        ("과", _) => "와",
        ("이라", _) => "라",
        _ => particle,
    }
}

const HANGUL: std::ops::RangeInclusive<char> = '가'..='힣';

/// Classifies the final sound of a character. For a Hangul syllable that is its final consonant, if any.
/// Digits and Latin letters are classified by their Korean pronunciation.
fn ending_of(last: char) -> Ending {
    match last {
        syllable if HANGUL.contains(&syllable) => match (syllable as u32 - *HANGUL.start() as u32) % 28 {
            0 => Ending::Vowel,
            8 => Ending::Rieul,
            _ => Ending::Consonant,
        },
        '1' | '7' | '8' | 'l' | 'L' | 'r' | 'R' => Ending::Rieul,
        '0' | '3' | '6' | 'm' | 'M' | 'n' | 'N' => Ending::Consonant,
        _ => Ending::Vowel,
    }
}

/// Formats a number as `90,000`, with a real minus sign if it is negative.
pub fn grouped(number: i64) -> String {
    let digits = number.unsigned_abs().to_string();
    let mut grouped = String::from(if number < 0 { "−" } else { "" });
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filled(template: &str, value: &str) -> String {
        let words = Words::new([("key".to_string(), template.to_string())].into());
        words.fill("key", &[("x".to_string(), plain(value))].into())
    }

    #[test]
    fn particles_fit_the_last_sound() {
        for (template, value, expected) in [
            ("{x:을} 샀다", "전설의 검", "전설의 검을 샀다"),
            ("{x:을} 샀다", "마법의 방패", "마법의 방패를 샀다"),
            ("{x:이} 리더", "A", "A가 리더"),
            ("{x:이} 리더", "N", "N이 리더"),
            ("{x:은}", "서버 B", "서버 B는"),
            ("{x:과}", "철수", "철수와"),
            ("{x:으로}", "1", "1로"),
            ("{x:으로}", "3", "3으로"),
            ("{x:으로}", "서울", "서울로"),
            ("{x:을}", "(검)", "(검)을"),
        ] {
            assert_eq!(filled(template, value), expected);
        }
    }

    #[test]
    fn a_word_has_the_form_that_fits_the_number() {
        let polish = "{x} {x|one=serwer|few=serwery|many=serwerów|other=serwera}";
        for (code, template, value, expected) in [
            ("en", "{x} {x|one=run|other=runs}", "1", "1 run"),
            ("en", "{x} {x|one=run|other=runs}", "4,000", "4,000 runs"),
            ("pl", polish, "1", "1 serwer"),
            ("pl", polish, "3", "3 serwery"),
            ("pl", polish, "12", "12 serwerów"),
            ("pl", polish, "1.5", "1.5 serwera"),
            ("ko", "{x}대{x|other=}", "1", "1대"),
        ] {
            let texts = [(CODE, code), ("key", template)];
            let words = Words::new(texts.map(|(key, text)| (key.to_string(), text.to_string())).into());
            assert_eq!(words.fill("key", &[("x".to_string(), plain(value))].into()), expected);
        }
    }

    #[test]
    fn customers_without_a_name_have_a_number() {
        let texts = [("name.customer", "손님 {number}"), ("name.shop", "상점"), ("asks", "{who:이} 묻는다")];
        let words = Words::new(texts.map(|(key, text)| (key.to_string(), text.to_string())).into());
        for (owner, asks) in
            [("shop", "상점이 묻는다"), ("customer-3", "손님 3이 묻는다"), ("customer-4", "손님 4가 묻는다")]
        {
            let who = Args::from([("who".to_string(), word(format!("name.{owner}")))]);
            assert_eq!(words.fill("asks", &who), asks);
        }
    }

    #[test]
    fn a_missing_text_is_empty_unless_a_handler_replaces_it() {
        assert_eq!(Words::default().text("no.such.key"), "");
        let words = Words::default().on_missing(|_| "?");
        assert_eq!((words.text("no.such.key"), words.get("no.such.key")), ("?", None));
    }

    #[test]
    fn unknown_placeholders_are_shown_as_they_are() {
        assert_eq!(filled("{y} and {x", "1"), "y and {x");
    }

    #[test]
    fn placeholders_are_sorted_and_have_no_particle() {
        assert_eq!(
            placeholders("{b:을} {a} {b} {n|one=is|other=are}"),
            BTreeSet::from(["a".to_string(), "b".to_string()])
        );
    }

    #[test]
    fn digits_come_in_groups_of_three() {
        for (number, expected) in [
            (0, "0"),
            (999, "999"),
            (5_000, "5,000"),
            (90_000, "90,000"),
            (1_234_567, "1,234,567"),
            (-10_000, "−10,000"),
        ] {
            assert_eq!(grouped(number), expected);
        }
    }
}
