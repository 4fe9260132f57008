//! The card of the selected server. `scene::raft_view::variables` supplies its contents.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::focus::focus_server;
use crate::widgets::{Icon, frame_memo};
use model::ids::ServerId;
use scene::graphics::label::FONT;
use scene::raft_view::RaftLayout;
use scene::raft_view::variables::{Value, Variables, variables};

#[component]
pub fn VariablesCard(
    store: Store,
    selected: RwSignal<Option<ServerId>>,
    layout: Memo<RaftLayout>,
) -> impl IntoView {
    let card = frame_memo(store, move |frame| {
        store.words.with_value(|words| variables(frame, selected.get()?, words))
    });
    let is_open = Memo::new(move |_| card.with(|card| matches!(card, Some(Some(_)))));
    // A server that has left the cluster takes its card with it.
    Effect::new(move |_| {
        if !is_open.get() {
            selected.set(None);
        }
    });
    let close = move |_| {
        selected.get_untracked().into_iter().for_each(focus_server);
        selected.set(None);
    };
    let length = move |of: fn(&RaftLayout) -> f64| {
        move || layout.with(|layout| format!("{:.3}cqw", 100.0 * of(layout) / layout.stage.width))
    };
    let is_wide = move || layout.with(|layout| layout.card.width > layout.card.height);
    view! {
        <Show when=move || is_open.get()>
            <div class="card-layer">
                <section
                    class="server-card"
                    class:wide=is_wide
                    style:width=length(|layout| layout.card.width)
                    style:font-size=length(|_| FONT)
                    style=("--height", length(|layout| layout.card.height))
                    tabindex="0"
                    aria-label=store.text("raft.variables")
                >
                    <button type="button" class="press" aria-label=store.text("raft.close-variables") on:click=close>
                        <Icon name="close"/>
                    </button>
                    {move || card.get().flatten().map(|card| contents(store, card))}
                </section>
            </div>
        </Show>
    }
}

fn contents(store: Store, Variables { title, progress, values, replies }: Variables) -> impl IntoView {
    let value = |value: Value| view! { <b class:cited=value.is_marked>{value.text}</b> };
    let row = move |(follower, [next, matched]): (ServerId, [Value; 2])| {
        view! { <tr><th scope="row">{follower.to_string()}</th><td>{value(next)}</td><td>{value(matched)}</td></tr> }
    };
    let table = (!progress.is_empty()).then(|| {
        view! {
            <table translate="no">
                <tr><td></td><th scope="col">"nextIndex"</th><th scope="col">"matchIndex"</th></tr>
                {progress.into_iter().map(row).collect_view()}
            </table>
        }
    });
    let variable =
        move |(name, it): (String, Value)| view! { <div><dt>{name}</dt><dd>{value(it)}</dd></div> };
    let replies = (!replies.is_empty()).then(|| {
        view! { <p><span>{store.text("raft.reply-cache")}</span>" "{replies.join(", ")}</p> }
    });
    view! {
        <h2>{title}</h2>
        {table}
        <dl translate="no">{values.into_iter().map(variable).collect_view()}</dl>
        {replies}
    }
}
