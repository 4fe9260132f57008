//! Generates the glossary. Each entry has a definition, its section in the paper, and usually a link to
//! something that teaches it.

mod targets;

use anyhow::Result;
use maud::{Html, html};
use model::words::Words;
use scene::text::concepts::Concept;

use targets::Target;

/// The text key and the first concept of each topic. A topic ends where the next one begins in
/// [`Concept::ALL`].
const TOPICS: [(&str, Concept); 8] = [
    ("basics", Concept::Consensus),
    ("elections", Concept::Election),
    ("replication", Concept::Log),
    ("failures", Concept::FailureModel),
    ("clients", Concept::Client),
    ("correctness", Concept::Safety),
    ("figure-3", Concept::ElectionSafety),
    ("performance", Concept::Latency),
];

pub(super) fn entries(words: &Words) -> Result<Html> {
    let title = |topic: &str| words.text(&format!("glossary.topic.{topic}"));
    let groups = Concept::ALL.chunk_by(|_, next| TOPICS.iter().all(|(_, first)| first != next));
    Ok(html! {
        nav.topics aria-label=(words.text("glossary.topics")) {
            @for (topic, _) in TOPICS { a href={ "../glossary/#topic-" (topic) } { (title(topic)) } }
        }
        @for ((topic, _), concepts) in TOPICS.into_iter().zip(groups) {
            h2 id={ "topic-" (topic) } { (title(topic)) }
            dl.glossary { @for concept in concepts { (entry(*concept, words)?) } }
        }
    })
}

fn entry(concept: Concept, words: &Words) -> Result<Html> {
    Ok(html! {
        div {
            dt id=(concept.id()) { (label(concept, words)) }
            dd {
                (words.text(&format!("glossary.definition.{}", concept.id()))) " "
                @if let Some(target) = Target::of(concept) {
                    a.taught-in href=(target.url()?) aria-describedby=(concept.id()) { (target.name(words)) }
                }
            }
        }
    })
}

/// The standard name and the linked section, as the app's `ConceptLabel` renders them.
pub(super) fn label(concept: Concept, words: &Words) -> Html {
    html! {
        span.concept {
            b { (concept.name(words)) }
            @if let Some(source) = concept.source(words) { " " a href=(source.url) { (source.label) } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::words::toml_loader;

    #[test]
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    fn every_concept_has_a_name_a_definition_and_an_entry() {
        for language in toml_loader::load(&toml_loader::folder()).unwrap() {
            let ids = |prefix: &'static str| {
                language.words.iter().filter_map(|(key, _)| key.strip_prefix(prefix)).collect::<Vec<_>>()
            };
            let mut expected: Vec<&str> = Concept::ALL.iter().map(|concept| concept.id()).collect();
            expected.sort_unstable();
            assert_eq!(ids("concept."), expected);
            assert_eq!(ids("glossary.definition."), expected);
            let page = entries(&language.words).unwrap().into_string();
            assert_eq!(page.matches("<dt ").count(), expected.len());
        }
    }
}
