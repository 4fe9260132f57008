//! Generates the glossary. Each entry has a definition, its section in the paper, and a link to a moment of a run
//! that shows it.

mod moments;

use anyhow::Result;
use model::words::Words;
use scene::text::concepts::Concept;

use crate::html::Html;

/// The text key and the first concept of each topic. A topic ends where the next one begins in [`Concept::ALL`].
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

pub fn entries(words: &Words) -> Result<Html> {
    let title = |topic: &str| Html::text(words.text(&format!("glossary.topic.{topic}")));
    let links = TOPICS.map(|(topic, _)| {
        Html::element("a", &[("href", &format!("../glossary/#topic-{topic}"))], title(topic))
    });
    let attributes = [("class", "topics"), ("aria-label", words.text("glossary.topics"))];
    let mut parts = vec![Html::element("nav", &attributes, Html::concat(links))];
    let groups = Concept::ALL.chunk_by(|_, next| TOPICS.iter().all(|(_, first)| first != next));
    for ((topic, _), concepts) in TOPICS.into_iter().zip(groups) {
        let entries = concepts.iter().map(|concept| entry(*concept, words)).collect::<Result<Vec<_>>>()?;
        parts.push(Html::element("h2", &[("id", &format!("topic-{topic}"))], title(topic)));
        parts.push(Html::element("dl", &[("class", "glossary")], Html::concat(entries)));
    }
    Ok(Html::concat(parts))
}

fn entry(concept: Concept, words: &Words) -> Result<Html> {
    let moment = moments::link(concept)?;
    let text = words.text(if moment.is_violation { "glossary.show-violation" } else { "glossary.show" });
    let link = [("class", "moment"), ("href", &moment.url), ("aria-describedby", concept.id())];
    let definition = Html::text(words.text(&format!("glossary.definition.{}", concept.id())));
    let definition = Html::concat([definition, Html::text(" "), Html::element("a", &link, Html::text(text))]);
    let content = [
        Html::element("dt", &[("id", concept.id())], label(concept, words)),
        Html::element("dd", &[], definition),
    ];
    Ok(Html::element("div", &[], Html::concat(content)))
}

/// The standard name and the linked section, as the app's `ConceptLabel` renders them.
pub fn label(concept: Concept, words: &Words) -> Html {
    let link = concept.source(words).map(|source| {
        Html::concat([
            Html::text(" "),
            Html::element("a", &[("href", &source.url)], Html::text(&source.label)),
        ])
    });
    let name = Html::element("b", &[], Html::text(&concept.name(words)));
    Html::element("span", &[("class", "concept")], Html::concat([name, link.unwrap_or_default()]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::words::toml_loader;

    #[test]
    fn every_concept_has_a_name_a_definition_and_an_entry() {
        for language in toml_loader::load(&toml_loader::folder()).unwrap() {
            let ids = |prefix: &'static str| {
                language.words.iter().filter_map(|(key, _)| key.strip_prefix(prefix)).collect::<Vec<_>>()
            };
            let mut expected: Vec<&str> = Concept::ALL.iter().map(|concept| concept.id()).collect();
            expected.sort_unstable();
            assert_eq!(ids("concept."), expected);
            assert_eq!(ids("glossary.definition."), expected);
            let page = entries(&language.words).unwrap().to_string();
            assert_eq!(page.matches("<dt ").count(), expected.len());
        }
    }
}
