//! Shows the standard name of a rule or an invariant, with a link to its section in the paper.

use leptos::prelude::*;

use crate::store::Store;
use model::promise::PromiseId;
use scene::text::concepts::Concept;
use scene::text::explanation::Source;
use scene::text::promises::{kind, verdict};

#[component]
pub fn ConceptLabel(store: Store, concept: Concept) -> impl IntoView {
    view! { <span class="concept"><b>{store.text(&concept.key())}</b>{section_link(store, concept)}</span> }
}

/// Says whether a violation concerns safety, liveness or only latency, and names the property.
#[component]
pub fn VerdictTag(store: Store, promise: PromiseId) -> impl IntoView {
    let verdict = verdict(promise);
    view! {
        <span class=format!("concept verdict-tag of-{}", kind(promise).id())>
            <b>{store.fill(&verdict.key, &verdict.args)}</b>
            {section_link(store, Concept::of_promise(promise))}
        </span>
    }
}

fn section_link(store: Store, concept: Concept) -> Option<impl IntoView> {
    concept.source(&store.words()).map(source_link)
}

pub fn source_link(Source { label, url }: Source) -> impl IntoView {
    view! { " "<a href=url target="_blank" rel="noopener">{label}</a> }
}
