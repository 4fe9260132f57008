//! Generates the prepared slides of the lecturers' page. Each is a script in `crates/site-generator/slides/`,
//! which the sandbox shows in the Raft view.

use anyhow::{Context, Result, anyhow, ensure};
use driver::script::Script;
use driver::slide;
use maud::{Markup, PreEscaped, html};
use model::frame::{EventKind, Frame, Stride};
use model::host::embed_code::{EmbedCode, EmbedTarget};
use model::host::panels::Panels;
use model::host::presses::Presses;
use model::host::url_params::DeckSlide;
use model::time::Time;
use model::wire::Start;
use model::words::{Words, plain};
use scene::raft_view;
use scene::text::labels::args;

use super::lecturers::program_select;

/// The name and the script of each slide, and the kind of step that its card shows, in the order of a
/// lecture.
const SCRIPTS: [(&str, &str, EventKind); 7] = [
    ("election", include_str!("../../slides/election.txt"), EventKind::RefusesVote),
    ("split-vote", include_str!("../../slides/split-vote.txt"), EventKind::RefusesVote),
    ("replication", include_str!("../../slides/replication.txt"), EventKind::Commits),
    ("log-repair", include_str!("../../slides/log-repair.txt"), EventKind::Truncates),
    ("figure-8", include_str!("../../slides/figure-8.txt"), EventKind::Truncates),
    ("retry", include_str!("../../slides/retry.txt"), EventKind::AnswersFromCache),
    ("snapshot", include_str!("../../slides/snapshot.txt"), EventKind::SendsSnapshot),
];

/// The comment in a script at which the slide opens. The slide ends where the script ends.
const BEGINNING: &str = "# The slide begins here.";

/// The comment in a script whose slide shows only the steps of the Story view.
const SKIPS_DETAILS: &str = "# The slide skips the details.";

/// The comment in a script that names the panels of its slide.
const PANELS: &str = "# Panels: ";

/// The run of a script, which opens at [`BEGINNING`], and the time at which the script ends.
pub(super) fn slide_run(script: &str) -> Result<(Start, Time)> {
    // Only the solver's comments and error messages would need words.
    let solve = |logs: &str| solver::script::of_text(logs, &Words::default());
    let run = |text: &str| {
        Script::read_solving(text, &solve).map(|script| script.run()).map_err(|why| anyhow!("{why}"))
    };
    let (prelude, _) =
        script.split_once(BEGINNING).with_context(|| format!("the script lacks `{BEGINNING}`"))?;
    let whole = run(script)?;
    let end = whole.at;
    Ok((Start { at: run(prelude)?.at, ..whole }, end))
}

struct StepSlide {
    name: &'static str,
    share: String,
    presses: Presses,
    panels: Panels,
    /// The first picture, and the one after each step.
    frames: Vec<Frame>,
}

impl StepSlide {
    fn play(name: &'static str, script: &str) -> Result<StepSlide> {
        let (start, end) = slide_run(script).with_context(|| format!("the slide {name}"))?;
        let stride = if script.contains(SKIPS_DETAILS) { Stride::Story } else { Stride::Raft };
        let panels = script.lines().find_map(|line| Panels::parse(line.strip_prefix(PANELS)?));
        let frames: Vec<Frame> =
            slide::pictures(&start, stride).take_while(|frame| frame.at <= end).collect();
        ensure!(frames.len() > 1, "nothing happens on the slide {name}");
        let share = slide::share(start);
        Ok(StepSlide {
            name,
            share: share.with_context(|| format!("{name} is too long for a link"))?,
            // One press for each step, and one for the point.
            presses: Presses { count: frames.len() as u16, stride, topic: Some(name.to_string()) },
            panels: panels.with_context(|| format!("{name} lacks `{PANELS}`"))?,
            frames,
        })
    }

    fn embed_code(&self, page: &str) -> EmbedCode {
        EmbedCode::of_slide(
            page.to_string(),
            "TITLE".to_string(),
            &self.presses,
            self.panels,
            self.share.clone(),
        )
    }

    fn deck_item(&self) -> String {
        DeckSlide::Run { presses: self.presses.clone(), panels: self.panels, share: self.share.clone() }
            .to_string()
    }

    fn url(&self) -> String {
        self.embed_code("../sandbox/").url(EmbedTarget::Address)
    }

    /// The picture of the first step of this kind, as a link to the slide.
    fn picture_link(&self, key_step: EventKind, words: &Words) -> Result<Markup> {
        let is_key_step = |frame: &&Frame| frame.lines.last().is_some_and(|line| line.kind == key_step);
        let frame = self.frames[1..].iter().find(is_key_step);
        let frame = frame.with_context(|| format!("the slide {} has no step `{key_step}`", self.name))?;
        let picture = PreEscaped(raft_view::still(frame, None, self.panels, words));
        Ok(html! { a.key-step href=(self.url()) tabindex="-1" aria-hidden="true" { (picture) } })
    }

    fn card(&self, key_step: EventKind, words: &Words) -> Result<Markup> {
        let text = |key: &str| words.text(&format!("step-by-step.{key}"));
        let name = self.name;
        Ok(html! {
            li id=(name) {
                h2 { a href=(self.url()) { (words.text(&format!("topic.{name}.title"))) } }
                (self.picture_link(key_step, words)?)
                p.about {
                    (words.fill("step-by-step.steps", &args([("count", plain(self.presses.count))])))
                    " · " (text(&format!("{name}.section")))
                    span { (text(&format!("{name}.about"))) }
                }
                a.pictures-link.live href={ (self.url()) "&pictures=1" } { (text("pictures")) }
                label.live {
                    input type="checkbox" value=(self.deck_item());
                    (words.text("lecturers.choose"))
                }
                button.copy.live type="button" data-copied=(words.text("share.copied")) { (text("copy")) }
            }
        })
    }
}

/// The code of any prepared slide, with placeholders that `lecturers.js` fills in.
fn template() -> Result<EmbedCode> {
    let (name, script, _) = SCRIPTS[0];
    let mut code = StepSlide::play(name, script)?.embed_code("PAGE");
    let own = code
        .parameters
        .iter_mut()
        .filter(|(name, _)| name == "panels" || Presses::PARAMETERS.contains(&name.as_str()));
    own.for_each(|(_, value)| *value = "VALUE".to_string());
    Ok(EmbedCode { share: Some("VALUE".to_string()), ..code })
}

/// A card for each slide. Also returns the slides as items of the parameter `deck`.
pub fn slide_list(words: &Words) -> Result<(Markup, Vec<String>)> {
    let (mut cards, mut items) = (Vec::new(), Vec::new());
    for (name, script, key_step) in SCRIPTS {
        let slide = StepSlide::play(name, script)?;
        cards.push(slide.card(key_step, words)?);
        items.push(slide.deck_item());
    }
    let code = template()?;
    let list = html! {
        p { (words.text("step-by-step.goal")) }
        // Each card has its own link for programs that show only pictures.
        (program_select("step-by-step.code-for", &code, words, |target| target != EmbedTarget::Office))
        ul.shelf.steps { @for card in cards { (card) } }
    };
    Ok((list, items))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::frame::{Role, Server, Verdict};
    use model::words::toml_loader;

    fn frames(name: &str) -> Vec<Frame> {
        let (name, script, _) = SCRIPTS.into_iter().find(|(known, ..)| *known == name).unwrap();
        StepSlide::play(name, script).unwrap().frames
    }

    /// Asserts that the steps contain these kinds of lines in this order, and end with the last of them.
    fn assert_steps(frames: &[Frame], expected: &[EventKind]) {
        let kinds: Vec<EventKind> =
            frames[1..].iter().map(|frame| frame.lines.last().unwrap().kind).collect();
        let mut rest = kinds.iter();
        assert!(expected.iter().all(|kind| rest.any(|found| found == kind)), "{kinds:?}");
        assert_eq!(kinds.last(), expected.last());
    }

    fn terms(server: &Server) -> Vec<u64> {
        server.log.iter().map(|entry| entry.term).collect()
    }

    #[test]
    fn every_slide_is_short_and_keeps_every_promise() {
        for (name, ..) in SCRIPTS {
            let frames = frames(name);
            assert!(frames.len() <= 30, "{name} has {} pictures", frames.len());
            let last = frames.last().unwrap();
            assert_eq!(last.rules.non_default(), scene::rulebook::note::PAPER, "{name}");
            assert!(last.promises.iter().all(|promise| promise.verdict != Verdict::Broken), "{name}");
        }
    }

    fn sentences(name: &str) -> Vec<String> {
        let words = toml_loader::load(&toml_loader::folder()).unwrap().remove(0).words;
        let line = |frame| scene::text::explanation::rule_line(frame, &words).unwrap();
        frames(name)[1..].iter().map(|frame| line(frame).plain_lines().join(" | ")).collect()
    }

    #[test]
    fn every_press_has_a_reason_and_each_slide_says_its_key_sentence() {
        for (name, ..) in SCRIPTS {
            let sentences = sentences(name);
            println!("{name}: {sentences:#?}");
            assert!(sentences.iter().all(|sentence| sentence.contains('|')), "{name}: {sentences:#?}");
        }
        for (name, key) in [("split-vote", "The vote is split"), ("figure-8", "A does not commit entry 4")] {
            assert!(sentences(name).iter().any(|sentence| sentence.starts_with(key)), "{name}");
        }
        assert_eq!(sentences("retry").len(), 6);
    }

    #[test]
    fn the_picture_of_the_election_has_at_most_45_texts() {
        let words = toml_loader::load(&toml_loader::folder()).unwrap().remove(0).words;
        let StepSlide { frames, panels, .. } = StepSlide::play("election", SCRIPTS[0].1).unwrap();
        let viewport =
            raft_view::Viewport { width: 1_216.0, height: 490.0, is_slide: true, panels, has_card: false };
        let focus = raft_view::Focus { is_explained: true, ..Default::default() };
        let count = |frame: &Frame| {
            let scene = raft_view::draw(frame, &raft_view::RaftLayout::new(frame, viewport), focus, &words);
            scene::export::svg::svg(&scene, &words).matches("<text").count()
        };
        let counts: Vec<usize> = frames.iter().map(count).collect();
        assert!(counts.iter().all(|count| *count <= 45), "{counts:?}");
    }

    #[test]
    fn the_election_has_a_refusal_and_a_winner() {
        use EventKind::{Campaigns, Leads, RefusesVote, Votes};
        assert_steps(&frames("election"), &[Campaigns, RefusesVote, Votes, Votes, Leads]);
    }

    #[test]
    fn the_split_vote_has_two_candidates_with_two_votes_each() {
        let frames = frames("split-vote");
        let has_two = |server: &&Server| server.role == Role::Candidate && server.votes.len() == 2;
        assert!(frames.iter().any(|frame| frame.servers.iter().filter(has_two).count() == 2));
        let servers = frames.iter().flat_map(|frame| &frame.servers);
        let led: Vec<u64> =
            servers.filter(|server| server.role == Role::Leader).map(|server| server.term).collect();
        assert_eq!(led, [3], "nobody wins term 2");
    }

    #[test]
    fn replication_goes_from_the_request_to_the_reply() {
        use EventKind::{Appends, Buy, Commits, Learns, LearnsCommitIndex};
        assert_steps(&frames("replication"), &[Buy, Appends, Appends, Commits, LearnsCommitIndex, Learns]);
    }

    #[test]
    fn log_repair_opens_with_figure_7_and_makes_its_logs_equal() {
        let frames = frames("log-repair");
        let logs = |frame: &Frame| frame.servers.iter().map(terms).collect::<std::collections::BTreeSet<_>>();
        let digits = |server| terms(server).iter().map(u64::to_string).collect::<String>();
        let figure_7 =
            ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];
        assert_eq!(frames[0].servers.iter().map(digits).collect::<Vec<_>>(), figure_7);
        assert_eq!(logs(frames.last().unwrap()), [vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]].into());
    }

    #[test]
    fn figure_8_replaces_an_entry_that_a_majority_had() {
        let frames = frames("figure-8");
        let has_it = |server: &&Server| server.durable_index >= 4 && terms(server)[3] == 1;
        let copies: Vec<usize> =
            frames.iter().map(|frame| frame.servers.iter().filter(has_it).count()).collect();
        assert_eq!((copies[0], copies.iter().max(), copies.last()), (2, Some(&3), Some(&1)));
        assert!(frames.iter().flat_map(|frame| &frame.servers).all(|server| server.commit_index < 4));
    }

    #[test]
    fn the_next_leader_answers_the_retry_from_its_cache() {
        use EventKind::{AnswersFromCache, Crash, Leads, Lost, TriesAgain};
        assert_steps(&frames("retry"), &[Lost, Crash, Leads, TriesAgain, AnswersFromCache]);
    }

    #[test]
    fn a_follower_gets_a_snapshot_and_then_entries() {
        use EventKind::{Appends, InstallsSnapshot, RefusesAppend, SendsSnapshot};
        assert_steps(&frames("snapshot"), &[RefusesAppend, SendsSnapshot, InstallsSnapshot, Appends]);
    }
}
