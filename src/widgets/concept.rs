//! Shows the standard name of a rule or an invariant, with a link to its section in the paper.

use leptos::prelude::*;

use crate::store::Store;
use model::clause::Clause;
use scene::text::concepts::Concept;
use scene::text::explanation::Source;
use scene::text::promises::{kind, violation};

#[component]
pub fn ConceptLabel(store: Store, concept: Concept) -> impl IntoView {
    view! { <span class="concept"><b>{store.text(&concept.key())}</b>{section_link(store, concept)}</span> }
}

/// Says whether a violation concerns safety, liveness or only latency, and names the property.
#[component]
pub fn VerdictTag(store: Store, clause: Clause) -> impl IntoView {
    let text = violation(clause, &store.words());
    view! {
        <span class=format!("concept verdict-tag of-{}", kind(text.property).id())>
            <b>{text.classification}</b>
            {section_link(store, Concept::of_promise(text.property))}
        </span>
    }
}

fn section_link(store: Store, concept: Concept) -> Option<impl IntoView> {
    concept.source(&store.words()).map(source_link)
}

pub fn source_link(Source { label, url }: Source) -> impl IntoView {
    view! { " "<a href=url target="_blank" rel="noopener">{label}</a> }
}
