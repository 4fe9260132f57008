//! The promises panel of "Look inside". It lists the invariants that the simulation checks, each with
//! its current verdict and, if it is broken, the time of the violation.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::concept::ConceptLabel;
use crate::widgets::frame_memo;
use model::frame::{Promise, Verdict};
use model::promise::PromiseId;
use model::words::plain;
use scene::text::concepts::Concept;
use scene::text::labels;
use scene::text::promises::{group_key, not_checked_text, shown};

#[component]
pub fn Promises(store: Store) -> impl IntoView {
    let names = frame_memo(store, |frame| shown(frame).map(|promise| promise.name).collect::<Vec<_>>());
    let group = move |names: &[PromiseId]| {
        let title = store.text(&group_key(names[0]));
        let rows: Vec<_> = names.iter().map(|&name| view! { <PromiseRow store name/> }.into_any()).collect();
        view! {
            <tbody>
                <tr><th scope="rowgroup" colspan="2">{title}</th></tr>
                {rows}
            </tbody>
        }
        .into_any()
    };
    let groups = move || {
        let names = names.get();
        names.chunk_by(|one, next| group_key(*one) == group_key(*next)).map(group).collect::<Vec<_>>()
    };
    view! {
        <section class="panel promises">
            <table>
                <caption>{store.text("table.promises")}</caption>
                <thead>
                    <tr>
                        <th scope="col">{store.text("table.promise")}</th>
                        <th scope="col">{store.text("table.verdict")}</th>
                    </tr>
                </thead>
                {groups}
            </table>
        </section>
    }
}

#[component]
fn PromiseRow(store: Store, name: PromiseId) -> impl IntoView {
    let text = store.text(&format!("promise.{name}"));
    let promise =
        frame_memo(store, move |frame| frame.promises.iter().find(|promise| promise.name == name).cloned());
    let promise = move || promise.get();
    // A promise that is not being checked gets no tick.
    let shown =
        move || promise().map(|it| if it.not_checked.is_some() { Verdict::NotVisible } else { it.verdict });
    let class = move || shown().map_or("", verdict_name);
    view! {
        <tr>
            <th scope="row"><ConceptLabel store concept=Concept::of_promise(name)/><p>{text}</p></th>
            <td class=class>
                <svg class="entry-sign" viewBox="-8 -8 16 16" aria-hidden="true">
                    <path class="edge" d=move || shown().map(icon_path)></path>
                </svg>
                <span prop:textContent=move || promise().map(|promise| verdict(store, &promise))></span>
            </td>
        </tr>
    }
}

fn verdict_name(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Kept => "kept",
        Verdict::Waiting => "waiting",
        Verdict::Broken => "broken",
        Verdict::NotVisible => "not-visible",
    }
}

/// Path data for a tick, three dots or a cross.
fn icon_path(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Kept => "M-5 0 L-1.5 4 L5.5 -4.5",
        Verdict::Waiting => "M-5 0 V0.1 M0 0 V0.1 M5 0 V0.1",
        Verdict::Broken => "M-4 -4 L4 4 M4 -4 L-4 4",
        Verdict::NotVisible => "",
    }
}

fn verdict(store: Store, promise: &Promise) -> String {
    if let Some(why) = promise.not_checked {
        return not_checked_text(why, &store.words());
    }
    match promise.broken_at.filter(|_| promise.verdict == Verdict::Broken) {
        Some(at) => {
            let time = labels::time(at, &store.words());
            store.fill("verdict.broken-at", &labels::args([("time", plain(time))]))
        }
        None => store.text(&format!("verdict.{}", verdict_name(promise.verdict))),
    }
}
