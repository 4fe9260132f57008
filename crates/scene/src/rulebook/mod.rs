//! The model of the rulebook, which states the protocol in sentences with editable words. Each editable
//! position is a slot, and each choice for a slot selects a rule or a simulation option. `RulebookState`
//! holds the user's choices and converts them to text, a URL query or the start of a run.

pub mod changes;
pub mod finding;
pub mod home_rule;
pub mod invitation;
pub mod note;
pub mod saboteur;
mod slots;

use model::decisions::Decision;
use model::rules::{Rule, Rules, WRITTEN};
use model::sort::SortFew;
use model::wire::Start;
use model::words::{Args, Words, particle_after, plain};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::editor::tasks::{Task, bodies, source_file};
use crate::text::concepts::Concept;
use crate::text::labels::args;
pub use slots::{Change, Choice, SLOTS, Slot, decision, named_bugs};

/// User code as it appears within a sentence: the body if it is a single line, otherwise the function's
/// name.
pub fn inline_code(decision: Decision, body: &str) -> String {
    match body.contains('\n') {
        true => format!("{}(…)", decision.signature().name),
        false => body.to_string(),
    }
}

/// The concepts that each sentence of the rulebook states.
pub const CONCEPTS: [&[Concept]; 13] = [
    &[Concept::Majority, Concept::Durable],
    &[Concept::WriteAheadLog],
    &[Concept::Leader, Concept::ConsistencyCheck],
    &[Concept::Election, Concept::PreVote],
    &[Concept::Vote, Concept::ElectionRestriction],
    &[Concept::Term, Concept::CheckQuorum],
    &[Concept::Committed, Concept::CommitRule],
    &[Concept::HighWaterMark],
    &[Concept::UpdateQueue, Concept::Batching],
    &[Concept::ReadIndex, Concept::Lease],
    &[Concept::ReplyCache, Concept::Session],
    &[Concept::MembershipChange],
    &[Concept::FailureModel, Concept::ClockDrift],
];

/// The number of sentences in the rulebook.
pub const SENTENCES: usize = CONCEPTS.len();

/// Many servers refuse a URL of more than 8,190 characters.
const QUERY_MAX: usize = 7_000;

/// The rules and simulation options that the user has chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RulebookState {
    pub rules: Rules,
    /// The options that differ from their defaults.
    pub environment: Vec<(String, u32)>,
}

impl RulebookState {
    /// The book for the start of a run. Options that no slot offers are dropped.
    pub fn of(start: &Start) -> RulebookState {
        let mut book = RulebookState::default();
        book.rules.extend(start.rules.iter().copied());
        let mut environment = start.options.clone();
        environment.extend(start.servers.map(|servers| ("servers".to_string(), servers.into())));
        let is_set = |choice: &&Choice| match choice.change {
            Change::Environment(option, value) => environment.contains(&(option.to_string(), value)),
            Change::Rule(_) => false,
        };
        for slot in &SLOTS {
            slot.choices
                .iter()
                .find(is_set)
                .into_iter()
                .for_each(|choice| book.replace_choice(slot, choice.name));
        }
        book
    }

    /// Whether the user has changed neither a rule nor a condition.
    pub fn is_default(&self) -> bool {
        *self == RulebookState::default()
    }

    /// The start of a run that this book describes.
    pub fn start(&self, seed: u32) -> Start {
        let (servers, options): (Vec<_>, Vec<_>) =
            self.environment.iter().cloned().partition(|(name, _)| name == "servers");
        let servers = servers.first().map(|(_, count)| *count as u8);
        Start { seed, servers, rules: self.rules.non_default(), options, ..Start::default() }
    }

    /// All non-default choices as a URL query string.
    pub fn query(&self) -> String {
        let rules = self.rules.non_default().into_iter().map(|rule| match rule {
            Rule::Written(_) => {
                format!("rule={WRITTEN}:{}", utf8_percent_encode(rule.value(), NON_ALPHANUMERIC))
            }
            _ => format!("rule={rule}"),
        });
        let environment = self.environment.iter().map(|(name, value)| match name.as_str() {
            "servers" => format!("servers={value}"),
            _ => format!("option={name}:{value}"),
        });
        rules.chain(environment).collect::<Vec<_>>().join("&")
    }

    /// The same for the page's own URL. It leaves out code that is too long for a reload. The editor still has that code.
    pub fn query_for_address(&self) -> String {
        let query = self.query();
        if query.len() <= QUERY_MAX {
            return query;
        }
        let mut without_code = self.clone();
        without_code.rules.set(Rule::Written(None));
        without_code.query()
    }

    fn is_active(&self, choice: &Choice) -> bool {
        match choice.change {
            Change::Rule(rule) => self.rules.has(rule),
            Change::Environment(option, value) => self.environment.contains(&(option.to_string(), value)),
        }
    }

    /// The sentences that `rule` changes, with the wording that they have in this book.
    fn sentences_with(&self, rule: Rule, words: &Words) -> Vec<String> {
        let changed = RulebookState { rules: rule.into(), ..RulebookState::default() };
        let is_changed = |segment: &Segment| match segment {
            Segment::Slot { slot, .. } => changed.chosen(&SLOTS[*slot]) != SLOTS[*slot].choices[0],
            Segment::Text(_) => false,
        };
        let sentences = self.single_sentences(words).filter(|segments| segments.iter().any(is_changed));
        sentences.map(|sentence| self.plain_text(sentence, words)).collect()
    }

    /// The current choice of a slot.
    pub fn chosen(&self, slot: &Slot) -> Choice {
        let changed = slot.choices[1..].iter().find(|choice| self.is_active(choice));
        *changed.unwrap_or(&slot.choices[0])
    }

    /// The text of the user's code, if code replaces this slot's choice.
    pub fn user_code(&self, slot: &Slot) -> Option<String> {
        let decision = decision(slot)?;
        let functions = bodies(self.rules.written?.text());
        functions
            .into_iter()
            .find(|function| function.0 == decision)
            .map(|(_, body)| inline_code(decision, &body))
    }

    /// Sets the user's code for a decision. `None` removes the code, so that the slot's choice applies
    /// again.
    pub fn set_user_code(&mut self, decision: Decision, body: Option<&str>) {
        let mut functions = self.rules.written.map(|code| bodies(code.text())).unwrap_or_default();
        functions.retain(|(other, _)| *other != decision);
        functions.extend(body.map(|body| (decision, body.to_string())));
        functions.sort_few_by_key(|(decision, _)| *decision);
        let functions: Vec<_> =
            functions.into_iter().map(|(decision, body)| (Task::of(decision), body)).collect();
        self.rules.set(if functions.is_empty() {
            Rule::Written(None)
        } else {
            Rule::written(&source_file(&functions))
        });
    }

    /// Selects a choice by name, and undoes the slot's previous choice or user code.
    pub fn choose(&mut self, slot: &Slot, name: &str) {
        if let Some(decision) = decision(slot).filter(|_| self.user_code(slot).is_some()) {
            self.set_user_code(decision, None);
        }
        self.replace_choice(slot, name);
    }

    /// Leaves user code alone, so that every page can read its URL without loading the lexer.
    fn replace_choice(&mut self, slot: &Slot, name: &str) {
        for choice in slot.choices.iter().filter(|choice| self.is_active(choice)).collect::<Vec<_>>() {
            match choice.change {
                Change::Rule(rule) => self.rules.set(rule.right()),
                Change::Environment(option, _) => self.environment.retain(|(name, _)| name != option),
            }
        }
        match slot.choices[1..].iter().find(|choice| choice.name == name).map(|choice| choice.change) {
            Some(Change::Rule(rule)) => self.rules.set(rule),
            Some(Change::Environment(option, value)) => self.environment.push((option.to_string(), value)),
            None => {}
        }
    }

    pub fn servers(&self) -> u32 {
        self.environment.iter().find(|(name, _)| name == "servers").map_or(5, |(_, value)| *value)
    }

    /// The template arguments that depend on the cluster size.
    fn numbers(&self) -> Args {
        let (all, majority) = (self.servers(), self.servers() / 2 + 1);
        args([("all", plain(all)), ("majority", plain(majority)), ("spare", plain(all - majority))])
    }

    /// The localized text of a choice.
    pub fn word(&self, slot: &Slot, choice: Choice, words: &Words) -> String {
        // A lone server has its own wording, because "1 of 1" would be meaningless.
        if slot.name == "copies" && self.servers() == 1 {
            return words.text("word.copies.alone").to_string();
        }
        words.fill(&format!("word.{}.{}", slot.name, choice.name), &self.numbers())
    }

    /// The text that a slot currently shows: the user's code, or else the current choice.
    pub fn slot_text(&self, slot: &Slot, words: &Words) -> String {
        self.user_code(slot).unwrap_or_else(|| self.word(slot, self.chosen(slot), words))
    }

    /// The form of a Korean particle that agrees with the slot's current text.
    pub fn particle(&self, slot: usize, particle: &str, words: &Words) -> String {
        particle_after(&self.slot_text(&SLOTS[slot], words), particle).to_string()
    }

    /// Splits a sentence into fixed text and slots. Sentences are numbered from 1.
    pub fn sentence(&self, number: usize, words: &Words) -> Vec<Segment> {
        self.segments(&words.text(&format!("rule.{number}")).replace('\n', " "))
    }

    /// The whole book. Under one number, a text may have several sentences, each on a line of its own.
    fn single_sentences(&self, words: &Words) -> impl Iterator<Item = Vec<Segment>> {
        let lines = (1..=SENTENCES).flat_map(|number| words.text(&format!("rule.{number}")).lines());
        lines.map(|line| self.segments(line))
    }

    fn segments(&self, template: &str) -> Vec<Segment> {
        let numbers = self.numbers();
        let mut segments = Vec::new();
        for (nth, part) in template.split(['{', '}']).enumerate() {
            let (name, particle) = part.split_once(':').unwrap_or((part, ""));
            let found = SLOTS.iter().position(|slot| slot.name == name).filter(|_| nth % 2 == 1);
            match found {
                Some(slot) => {
                    segments.push(Segment::Slot {
                        slot,
                        particle: particle.to_string(),
                        tail: String::new(),
                    });
                }
                None if nth % 2 == 1 => segments.push(Segment::Text(match numbers.get(name) {
                    Some(model::words::Arg::Plain(text)) => text.clone(),
                    _ => part.to_string(),
                })),
                None => {
                    let mut text = part;
                    if let Some(Segment::Slot { tail, .. }) = segments.last_mut() {
                        let (first, others) = part.split_at(part.find(' ').unwrap_or(part.len()));
                        (*tail, text) = (first.to_string(), others);
                    }
                    segments.push(Segment::Text(text.to_string()));
                }
            }
        }
        segments.retain(|segment| !matches!(segment, Segment::Text(text) if text.is_empty()));
        segments
    }

    /// A sentence as plain text, with the slots' choices. Reading user code here would put the lexer into every page.
    pub fn sentence_text(&self, number: usize, words: &Words) -> String {
        self.plain_text(self.sentence(number, words), words)
    }

    fn plain_text(&self, segments: Vec<Segment>, words: &Words) -> String {
        let text = |segment| match segment {
            Segment::Text(text) => text,
            Segment::Slot { slot, particle, tail } => {
                let word = self.word(&SLOTS[slot], self.chosen(&SLOTS[slot]), words);
                [&word, particle_after(&word, &particle), &tail].concat()
            }
        };
        segments.into_iter().map(text).collect()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    Text(String),
    Slot {
        /// The index of the slot in [`SLOTS`].
        slot: usize,
        /// The Korean particle that follows the slot, or an empty string.
        particle: String,
        /// Punctuation after the word.
        tail: String,
    },
}

/// User code has no sentence of its own, so the names of its functions stand for it. `None` for other rules.
fn name_of_code(rule: Rule, function_names: &str) -> Option<String> {
    matches!(rule, Rule::Written(Some(_))).then(|| function_names.to_string())
}

/// The book for a run with these wrong rules. `servers` is 0 in lessons 1 and 2, which have no cluster,
/// and the default size is then used.
fn book_of(wrong: &[Rule], servers: usize) -> RulebookState {
    let environment = (servers > 0).then(|| ("servers".to_string(), servers as u32));
    RulebookState { environment: environment.into_iter().collect(), rules: wrong.iter().copied().collect() }
}

/// The rulebook sentences that state these wrong rules. A rule without a sentence contributes its
/// description, and user code its function names.
pub fn wrong_sentences(wrong: &[Rule], servers: usize, function_names: &str, words: &Words) -> String {
    harmful_sentences(wrong, servers, function_names, false, words)
}

/// The same for a run. A rule on majorities changes both elections and commits, and only the first gives a term
/// two leaders.
fn harmful_sentences(
    wrong: &[Rule],
    servers: usize,
    function_names: &str,
    has_two_winners: bool,
    words: &Words,
) -> String {
    let book = book_of(wrong, servers);
    let mut sentences: Vec<String> = Vec::new();
    for rule in wrong {
        let bug = || words.text(&format!("bug.{}.what", rule.value())).to_string();
        let sentence = name_of_code(*rule, function_names)
            .or_else(|| {
                let mut changed = book.sentences_with(*rule, words).into_iter();
                if matches!(rule, Rule::Quorum(_)) && !has_two_winners {
                    changed.next_back()
                } else {
                    changed.next()
                }
            })
            .unwrap_or_else(bug);
        // One sentence may contain two of the rules.
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    sentences.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;
    use model::rules::{CheckQuorum, Dedupe, LogRule, Quorum, TermRule};

    /// All wrong rules except the one for web servers, which does not apply to a cluster.
    fn wrong_rules() -> impl Iterator<Item = Rule> {
        Rule::all_wrong().filter(|rule| !matches!(rule, Rule::WebState(_)))
    }

    #[test]
    fn every_wrong_rule_is_a_choice_or_a_named_bug() {
        let changes = SLOTS.iter().flat_map(|slot| &slot.choices[1..]).map(|choice| choice.change);
        for rule in wrong_rules() {
            let is_word = changes.clone().any(|change| change == Change::Rule(rule));
            assert!(is_word != named_bugs().contains(&rule), "{rule}");
        }
    }

    #[test]
    fn every_word_has_its_texts_in_both_languages() {
        for lang in ["en", "ko"] {
            let words = tests::words(lang);
            let has = |key: String| assert!(words.get(&key).is_some(), "{lang}: {key}");
            for slot in &SLOTS {
                slot.choices.iter().for_each(|choice| has(format!("word.{}.{}", slot.name, choice.name)));
                for choice in slot.choices.iter().filter(|choice| choice.is_mistake()) {
                    let Change::Rule(rule) = choice.change else { continue };
                    has(format!("effect.{}.{}", rule.pattern(), rule.value()));
                }
            }
            for bug in named_bugs() {
                ["name", "what"].into_iter().for_each(|part| has(format!("bug.{}.{part}", bug.value())));
            }
            let book = RulebookState::default();
            let used: Vec<Segment> =
                (1..=SENTENCES).flat_map(|number| book.sentence(number, &words)).collect();
            for (slot, definition) in SLOTS.iter().enumerate() {
                let is_here =
                    |segment: &&Segment| matches!(segment, Segment::Slot { slot: one, .. } if *one == slot);
                assert_eq!(used.iter().filter(is_here).count(), 1, "{lang}: {}", definition.name);
            }
        }
    }

    #[test]
    fn choosing_undoes_the_previous_choice_of_the_slot() {
        let mut book = RulebookState::default();
        let slot = |name: &str| SLOTS.iter().find(|slot| slot.name == name).expect("a place");
        book.choose(slot("reply"), "off");
        book.choose(slot("reply"), "replay-anonymous");
        assert_eq!(book.rules.non_default(), [Rule::LogRule(LogRule::ReplayAnonymous)]);
        assert_eq!(book.chosen(slot("record")).name, "ahead", "other places with this pattern stay right");
        book.choose(slot("reply"), "replicated");
        book.choose(slot("servers"), "4");
        assert_eq!((book.rules.non_default(), book.servers()), (vec![], 4));
        book.choose(slot("servers"), "5");
        assert_eq!(book, RulebookState::default());
    }

    #[test]
    fn user_code_fills_a_slot_until_a_choice_replaces_it() {
        let words = tests::words("en");
        let [copies, vote] =
            ["copies", "vote"].map(|name| SLOTS.iter().find(|slot| slot.name == name).expect("a place"));
        let mut book = RulebookState::default();
        book.set_user_code(Decision::GrantsVote, Some("if true {\n    return true;\n}\nfalse"));
        book.set_user_code(Decision::Committed, Some("copies.sorted()[0]"));
        let current = |book: &RulebookState| [copies, vote].map(|slot| book.slot_text(slot, &words));
        assert_eq!(current(&book), ["copies.sorted()[0]", "grants_vote(…)"]);
        let query = book.query();
        let (_, code) = query.split_once("rule=").expect("one rule");
        assert!(!code.contains(['&', ' ', '+', '#']), "{code}");
        let code = percent_encoding::percent_decode_str(code).decode_utf8().expect("text");
        let start = Start { rules: vec![code.parse().expect("a rule")], ..Start::default() };
        assert_eq!(current(&RulebookState::of(&start)), current(&book));
        book.choose(copies, "one");
        assert_eq!(current(&book), ["1 of 5", "grants_vote(…)"]);
        book.choose(vote, vote.choices[0].name);
        assert_eq!(book.rules.non_default(), [Rule::Quorum(Quorum::One)]);
    }

    #[test]
    fn long_code_stays_out_of_the_address() {
        let mut book = RulebookState { rules: Rule::Dedupe(Dedupe::Off).into(), ..RulebookState::default() };
        book.set_user_code(Decision::GrantsVote, Some("true"));
        assert_eq!(book.query_for_address(), book.query());
        book.set_user_code(Decision::GrantsVote, Some(&format!("// {}\ntrue", "표".repeat(1_000))));
        assert_eq!(book.query_for_address(), "rule=dedupe:off");
    }

    #[test]
    fn a_wrong_rule_is_described_by_its_sentence() {
        let words = tests::words("ko");
        let describe = |rules: &[Rule]| wrong_sentences(rules, 5, "is_majority, may_buy", &words);
        assert_eq!(describe(&[Rule::Dedupe(Dedupe::Off)]), "재시도하면 새 검을 받는다.");
        for rule in wrong_rules() {
            assert!(describe(&[rule]).contains(' '), "{rule}");
        }
        let (old, cut_off) = (Rule::TermRule(TermRule::Ignored), Rule::CheckQuorum(CheckQuorum::Off));
        assert_eq!(describe(&[old, cut_off]), describe(&[cut_off, old]), "one sentence contains both");
        for servers in 2..=9 {
            let describe = wrong_sentences(&[Rule::Quorum(Quorum::One)], servers, "", &words);
            assert!(describe.contains(&format!(" {servers}대 중 1대가 ")), "{describe}");
        }
        let alone = wrong_sentences(&[Rule::LogRule(LogRule::AckBeforeSync)], 1, "", &words);
        assert!(alone.contains(" 하나뿐인 서버가 "), "{alone}");
        let code = [Rule::written("fn is_majority(count, servers) { true }")];
        assert_eq!(describe(&code), "is_majority, may_buy");
    }
}
