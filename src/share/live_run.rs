//! The tab "Live run" of the share dialog, which hands out the run on the screen, from this moment or from its beginning.

use leptos::prelude::*;
use web_sys::HtmlInputElement;

use super::destinations::Destinations;
use super::dialog::PresentLink;
use super::form::{Form, Work};
use super::progress::Progress;
use super::{picture, timeline};
use crate::browser::page_config::{attribute, is_framed};
use crate::browser::{files, image_export, site, start_script};
use crate::store::Store;
use model::decisions::Decision;
use model::wire::ExportedRun;
use model::words::plain;
use player::host::embed_code::{EmbedCode, EmbedTarget};
use player::host::offer::{Choices, Destination, Export, Offer};
use player::host::url_params::{Opening, Page, StageView};
use player::{Action, Source};
use scene::rulebook::note::note;
use scene::text::explanation::{RuleLine, rule_line};
use scene::text::labels::{self, args};

const STAGE_PICTURE: &str = ".picture .cluster";

/// The URL parameters that a run keeps when it starts from its beginning.
const KEPT_PARAMETERS: [&str; 5] = ["paper", "servers", "seed", "rule", "option"];

#[component]
pub fn LiveRun(store: Store, shared: ExportedRun, choices: RwSignal<Choices>) -> impl IntoView {
    let destination = Memo::new(move |_| choices.read().destination.unwrap_or(Destination::Link));
    let fits_link = shared.share.is_some();
    // A class should see a story from its beginning, even if the lecturer has just tried its buttons.
    let has_story = matches!(store.page(), Page::Home | Page::Lesson(_));
    let (code_at_moment, link_at_moment) = (RwSignal::new(fits_link && !has_story), RwSignal::new(true));
    let switch = move || match destination.get() {
        Destination::Code => Some(code_at_moment),
        Destination::Link if site::link(None).is_some() => Some(link_at_moment),
        _ => None,
    };
    let at_moment = Memo::new(move |_| switch().is_none_or(|switch| switch.get()));
    let left_out = (!shared.left_out.is_empty()).then(|| {
        let names = args([("names", plain(names(&shared.left_out).join(", ")))]);
        view! { <p class="warning" role="alert">{store.fill("share.left-out", &names)}</p> }
    });
    let run = shared.clone();
    let offer = Memo::new(move |_| {
        let is_code = destination.get() == Destination::Code;
        let share = store.player.read_value().share_string(&run, is_code, at_moment.get());
        Offer {
            title: document().title(),
            query: query(store, share.map(|share| run.query(&share)), is_code),
            is_too_long: !fits_link,
            resumes: store.page() == Page::Sandbox,
            ..Offer::default()
        }
    });
    let form = Form::new(store.words, offer.into(), choices, move |form, what, progress| {
        export(store, &shared, form, what, progress)
    });
    let moment = image_export::captioned(STAGE_PICTURE, Vec::new(), None).map(|(svg, _)| svg);
    let has_timeline = store.timeline.read_untracked().is_some();
    let files = [
        moment.is_some().then_some([Export::Png, Export::Svg]),
        Some([Export::Run, Export::Script]),
        has_timeline.then_some([Export::Mermaid, Export::Shiviz]),
    ];
    let files = files.into_iter().flatten().flatten().collect();
    view! {
        <div class="what">
            <div class="preview"><Preview store form destination at_moment moment/></div>
            {left_out}
            <div class="preview-bar">
                <label class="tick" hidden=move || !fits_link || switch().is_none()>
                    <input
                        type="checkbox"
                        prop:checked=at_moment
                        on:change:target=move |event| _ = switch().map(|switch| switch.set(event.target().checked()))
                    />
                    {store.text("share.at-moment")}
                </label>
                <OpenRun store destination/>
                <Show when=move || fits_link || !at_moment.get()><PresentLink form/></Show>
            </div>
        </div>
        <div class="destinations"><Destinations form files/></div>
    }
}

/// `run` has the parameters with the share string. Without them, the page prepares the run.
fn query(store: Store, run: Option<String>, is_embedded: bool) -> String {
    let mut pairs = if run.is_none() { set_up_parameters(store, is_embedded) } else { Vec::new() };
    let tasks = &store.settings.read_value().tasks;
    if store.page() == Page::Write && !tasks.is_empty() {
        pairs.push(format!("task={}", names(tasks).join(",")));
    }
    let view = store.view.get_untracked();
    if view != StageView::default() && (is_embedded || untrack(|| store.shows_raft())) {
        pairs.push(format!("view={}", view.name()));
    }
    if is_embedded && store.page() == Page::Home {
        pairs.push("autoplay=1".into());
    }
    pairs.extend(run);
    pairs.join("&")
}

fn names(functions: &[Decision]) -> Vec<&'static str> {
    Vec::from_iter(functions.iter().map(|decision| decision.signature().name))
}

fn set_up_parameters(store: Store, is_embedded: bool) -> Vec<String> {
    if let Some(changed) = store.player.read_value().set_up_parameters() {
        return changed;
    }

    let search = start_script::search();
    let is_kept = |pair: &&str| pair.split_once('=').is_some_and(|(name, _)| KEPT_PARAMETERS.contains(&name));
    let mut pairs: Vec<_> =
        search.trim_start_matches('?').split('&').filter(is_kept).map(str::to_string).collect();
    // An embedded sandbox would otherwise begin as an empty cluster.
    let opening = store.settings.read_value().opening;
    let needs_purchase = opening == Opening::AfterPurchase || (is_embedded && opening != Opening::Paper);
    if store.page() == Page::Sandbox && needs_purchase {
        pairs.push("purchase=1".into());
    }
    pairs
}

/// `moment` is the picture on the stage, as an SVG document.
#[component]
fn Preview(
    store: Store,
    form: Form,
    destination: Memo<Destination>,
    at_moment: Memo<bool>,
    moment: Option<String>,
) -> impl IntoView {
    // Previews within a frame could nest without end, and the single file forbids frames.
    let can_frame = !is_framed() && attribute("data-path").is_none();
    let image = move |svg: Option<String>| {
        let url = svg.map(|svg| format!("data:image/svg+xml,{}", js_sys::encode_uri_component(&svg)));
        url.map(|url| view! { <img src=url alt=store.text("share.preview")/> }).into_any()
    };
    // The code for a deck might play, and take the keyboard.
    let url = move || {
        let code = form.offer.read().embed_code(site::own_url(None), form.choices.get());
        EmbedCode { autoplays: false, ..code }.url(EmbedTarget::Html)
    };
    // Each URL gets a new frame, because changing `src` would add an entry to the browser's history.
    let frame =
        move |url: String| view! { <iframe title=store.text("share.preview") src=url inert></iframe> };
    move || match destination.get() {
        Destination::Code if can_frame => {
            view! { <For each=move || [url()] key=Clone::clone children=frame/> }.into_any()
        }
        Destination::Code | Destination::Link if at_moment.get() => image(moment.clone()),
        Destination::Code | Destination::Link => {
            view! { <div inner_html=start_script::still_picture()></div> }.into_any()
        }
        _ => image(picture::captioned(form, STAGE_PICTURE, picture_caption(store)).map(|(svg, _)| svg)),
    }
}

/// The input exists at every destination, so that a script can give it a file as soon as the dialog is open.
#[component]
fn OpenRun(store: Store, destination: Memo<Destination>) -> impl IntoView {
    let open = move |input: HtmlInputElement| {
        files::read_first(input.files(), move |file| {
            store.shared.set(None);
            store.dispatch(Action::Open(Source::File { file, has_limits: true }));
        });
    };
    view! {
        <label class="btn" hidden=move || destination.get() != Destination::File>
            {store.text("share.open-run")}
            <input class="unseen" type="file" accept=".txt,text/plain" on:change:target=move |event| open(event.target())/>
        </label>
    }
}

fn export(store: Store, shared: &ExportedRun, form: Form, export: Export, progress: Progress) -> Work {
    let name = file_name(store);
    let save = |text| {
        files::download(&format!("{name}.{}.txt", export.into_str()), &files::text_blob(text, "text/plain")?)
    };
    let saved = match export {
        Export::Run => save(&shared.file),
        Export::Script => save(&shared.script),
        Export::Mermaid | Export::Shiviz => timeline::save(store, export, |key| form.report(key)),
        _ => {
            return picture::export(
                export,
                picture::captioned(form, STAGE_PICTURE, picture_caption(store)),
                &name,
                progress,
            );
        }
    };
    Box::pin(async { saved })
}

/// For example `heartbeat-3000ms`.
fn file_name(store: Store) -> String {
    let page = store.settings.read_value().lesson.map_or("playground", |lesson| lesson.name());
    let at = store.frame.read_untracked().at;
    format!("{page}-{}ms", at.ms())
}

/// The caption of the exported image: the page title and the simulated time, after the Raft view's rule line.
fn picture_caption(store: Store) -> Vec<String> {
    let frame = store.frame.read_untracked();
    let words = store.words();
    let note = note(&frame, &words).map(|note| note.text);
    let time = labels::time_short(frame.at, &words);
    // The outlines in a picture of the Raft view refer to the rule line.
    let explanation = if store.shows_raft.get_untracked() { rule_line(&frame, &words) } else { None };
    let explanation = explanation.iter().flat_map(RuleLine::plain_lines);
    explanation.chain([document().title(), time]).chain(note).collect()
}
