//! The routes of the site: which pages exist, and the URL of each in every language.

use lessons::Lesson;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{self, Commit, CommitIndexRule, Dedupe, LogCheck, LogRule, Quorum, Rule, TermRule, Votes};
use player::host::url_params::Page;
use scene::rulebook::home_rule::{WRONG_CHOICES, WrongChoice};

/// The pages that every language has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageKind {
    Home,
    Sandbox,
    Rulebook,
    /// The home page with a wrong choice in its rule, as opened from a shared link.
    WrongRule(&'static WrongChoice),
    /// A lesson or an incident.
    Lesson(LessonId),
    /// The list of real-world incidents and common implementation bugs.
    Incidents,
    /// The page of one common implementation bug.
    Bug(&'static Bug),
    /// Slides and questions for a lecture, and how to embed and cite the site.
    Lecturers,
    /// The shell that presents the slides of `deck`.
    Lecture,
    /// Sets homework and grades it.
    Homework,
    /// "Could these logs occur?"
    Exercises,
    /// "How Raft works".
    Article,
    Glossary,
    /// "How do we know?": the checks that the simulation has passed.
    Evidence,
    /// Plays back trace files and logs from the user's own servers.
    YourRaft,
    /// The editor, where the user writes the servers' decision functions.
    Editor,
}

impl PageKind {
    /// All kinds of pages, with the lessons in order.
    pub(crate) fn all() -> impl Iterator<Item = PageKind> {
        let lessons = Lesson::ALL.iter().chain(Lesson::INCIDENTS).map(|lesson| PageKind::Lesson(lesson.id));
        let first = [
            PageKind::Home,
            PageKind::Rulebook,
            PageKind::Editor,
            PageKind::Incidents,
            PageKind::YourRaft,
            PageKind::Sandbox,
        ];
        let texts = [
            PageKind::Article,
            PageKind::Lecturers,
            PageKind::Lecture,
            PageKind::Homework,
            PageKind::Exercises,
            PageKind::Glossary,
            PageKind::Evidence,
        ];
        let others = BUGS.iter().map(PageKind::Bug).chain(WRONG_CHOICES.iter().map(PageKind::WrongRule));
        first.into_iter().chain(lessons).chain(others).chain(texts)
    }

    /// The page as the app knows it. `None` if it has no stage.
    pub(crate) fn in_app(self) -> Option<Page> {
        match self {
            PageKind::Home | PageKind::WrongRule(_) => Some(Page::Home),
            PageKind::Sandbox => Some(Page::Sandbox),
            PageKind::Rulebook => Some(Page::Rulebook),
            PageKind::Lesson(id) => Some(Page::Lesson(id)),
            PageKind::YourRaft => Some(Page::Recording),
            PageKind::Editor => Some(Page::Write),
            _ => None,
        }
    }

    /// The prefix of the page's text keys in `locales/`. Except for the home page, it is also the URL path
    /// segment.
    pub(crate) fn name(self) -> &'static str {
        match self {
            PageKind::Home => "home",
            PageKind::Sandbox => "sandbox",
            PageKind::Rulebook => "rulebook",
            PageKind::Lesson(lesson) => lesson.name(),
            PageKind::Incidents => "happened",
            PageKind::Bug(bug) => bug.id,
            PageKind::WrongRule(word) => word.id,
            PageKind::Lecturers => "lecturers",
            PageKind::Lecture => "lecture",
            PageKind::Homework => "homework",
            PageKind::Exercises => "exercises",
            PageKind::Article => "how-raft-works",
            PageKind::Glossary => "glossary",
            PageKind::Evidence => "evidence",
            PageKind::YourRaft => "your-raft",
            PageKind::Editor => "write",
        }
    }

    pub(crate) fn has_simulation(self) -> bool {
        self.in_app().is_some()
    }

    /// The path relative to the language's folder.
    pub(crate) fn path(self) -> String {
        match self {
            PageKind::Home => String::new(),
            _ => format!("{}/", self.name()),
        }
    }

    pub(crate) fn lesson(self) -> Option<LessonId> {
        match self {
            PageKind::Lesson(lesson) => Some(lesson),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Route {
    pub lang: &'static str,
    pub kind: PageKind,
}

impl Route {
    /// The path relative to the site's root, with a trailing slash.
    pub(crate) fn path(self) -> String {
        format!("{}/{}", self.lang, self.kind.path())
    }

    pub(crate) fn root(self) -> String {
        "../".repeat(self.path().matches('/').count())
    }
}

/// A common implementation bug. Its page is named after the symptom, because that is what people search
/// for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Bug {
    /// The URL path segment of the bug's page, and the prefix of its text keys.
    pub id: &'static str,
    /// The wrong rule that injects this bug into the simulated servers.
    pub rule: Rule,
    /// A seed with which the rulebook's hunt finds a run that shows the symptom.
    pub seed: u32,
    pub breaks: PromiseId,
}

pub(crate) const fn bug(id: &'static str, rule: Rule, seed: u32, breaks: PromiseId) -> Bug {
    Bug { id, rule, seed, breaks }
}

pub(crate) const BUGS: &[Bug] = &[
    bug("two-leaders-in-one-term", Rule::Votes(Votes::Many), 1, PromiseId::OneLeaderPerTerm),
    bug("expected-one-leader-got-none", Rule::Bug(rules::Bug::AdoptsTermLate), 6, PromiseId::ServesAgain),
    bug("elections-never-end", Rule::Bug(rules::Bug::FixedElectionTimeout), 2, PromiseId::ServesAgain),
    bug("nothing-commits-while-one-server-is-down", Rule::Quorum(Quorum::All), 1, PromiseId::ServesAgain),
    bug(
        "old-leader-keeps-leading-after-a-partition",
        Rule::TermRule(TermRule::Ignored),
        1,
        PromiseId::DoneIsKept,
    ),
    bug("new-leader-is-missing-committed-entries", Rule::LogCheck(LogCheck::Off), 1, PromiseId::DoneIsKept),
    bug(
        "committed-entries-disappear-from-a-follower",
        Rule::Bug(rules::Bug::AlwaysTruncates),
        1,
        PromiseId::ServersKeepCommitted,
    ),
    bug(
        "committed-entries-disappear-after-a-restart",
        Rule::LogRule(LogRule::AckBeforeSync),
        2,
        PromiseId::DoneIsKept,
    ),
    bug(
        "servers-apply-different-commands-at-one-index",
        Rule::CommitIndexRule(CommitIndexRule::Blind),
        2,
        PromiseId::SameAccounts,
    ),
    bug(
        "entry-commits-without-a-majority",
        Rule::Bug(rules::Bug::AckCoversEverything),
        1,
        PromiseId::DoneIsKept,
    ),
    bug("committed-entry-is-overwritten-figure-8", Rule::Commit(Commit::IndexOnly), 1, PromiseId::DoneIsKept),
    bug("duplicate-command-applied-twice", Rule::Dedupe(Dedupe::AtPropose), 1, PromiseId::AtMostOnce),
    bug(
        "follower-never-catches-up-after-installsnapshot",
        Rule::Bug(rules::Bug::SnapshotForgetsTerm),
        3,
        PromiseId::ServesAgain,
    ),
    bug(
        "no-new-leader-while-one-server-keeps-campaigning",
        Rule::Bug(rules::Bug::RefusalResetsTimer),
        1,
        PromiseId::WaitsLonger,
    ),
    bug(
        "told-success-but-the-data-is-gone",
        Rule::Bug(rules::Bug::SaysDoneOnStepDown),
        1,
        PromiseId::DoneIsKept,
    ),
];
