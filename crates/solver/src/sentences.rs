//! The answers in words. The texts are in `locales/en/solver.toml`.

use std::cmp::Reverse;

use model::words::{Words, plain};

use crate::future::{self, Fate, Future};
use crate::{Flaw, Picture, Round, Term, Verdict, joined, letter};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VerdictText {
    /// Such as "Possible."
    pub word: String,
    pub detail: String,
    /// Each term of the history, and what happened in it.
    pub rounds: Vec<[String; 2]>,
    /// An assumption on which the verdict depends.
    pub warning: Option<String>,
}

impl VerdictText {
    pub fn lines(&self) -> Vec<String> {
        let rounds = self.rounds.iter().map(|round| round.join(": "));
        [format!("{} {}", self.word, self.detail)]
            .into_iter()
            .chain(self.warning.clone())
            .chain(rounds)
            .collect()
    }
}

pub struct Sentences<'a> {
    pub picture: &'a Picture,
    pub words: &'a Words,
}

impl Sentences<'_> {
    pub fn fill(&self, key: &str, values: &[(&str, &dyn ToString)]) -> String {
        let values =
            values.iter().map(|(name, value)| (name.to_string(), plain(value.to_string()))).collect();
        self.words.fill(key, &values)
    }

    pub(crate) fn say(&self, name: &str, values: &[(&str, &dyn ToString)]) -> String {
        self.fill(&format!("solver.{name}"), values)
    }

    pub(crate) fn name(&self, server: usize) -> &String {
        &self.picture.servers[server].name
    }

    pub fn names(&self, servers: &[usize]) -> String {
        servers.iter().map(|server| self.name(*server).as_str()).collect::<Vec<_>>().join(", ")
    }

    pub fn log(&self, server: usize) -> &[Term] {
        self.picture.servers[server].log.as_deref().unwrap_or_default()
    }

    pub fn verdict(&self, verdict: &Verdict) -> VerdictText {
        let text =
            |key, detail| VerdictText { word: self.say(key, &[]), detail, rounds: Vec::new(), warning: None };
        match verdict {
            Verdict::Possible(rounds) if rounds.is_empty() => {
                text("possible", self.say("nothing-happened", &[]))
            }
            Verdict::Possible(rounds) => VerdictText {
                rounds: rounds.iter().map(|round| self.round(round)).collect(),
                warning: self.silent_leaders(rounds),
                ..text("possible", self.say("one-way", &[]))
            },
            Verdict::Impossible(flaw) => text("impossible", self.flaw(flaw)),
            Verdict::NotElected(flaw) => self.not_elected(flaw),
            Verdict::NotFound { up_to, gave_up } => VerdictText {
                word: self.say("not-found", &[("term", up_to)]),
                detail: self.say(if *gave_up { "gave-up" } else { "no-proof" }, &[]),
                ..VerdictText::default()
            },
        }
    }

    /// All answers as plain text, with an empty line between the questions.
    pub fn answers(&self, verdict: &Verdict) -> String {
        let section = |heading: &String, lines: &[String]| {
            lines.iter().fold(format!("{heading}\n"), |text, line| format!("{text}  {line}\n"))
        };
        let lines = self.verdict(verdict).lines();
        let future =
            if let Verdict::Possible(history) = verdict { Future::of(self.picture, history) } else { None };
        let answers = future.iter().flat_map(|future| {
            let reasons = self.proviso(future).into_iter().chain(self.reasons(future)).collect();
            let fates = self.fates(future).map(|(question, lines)| (question, [lines, reasons].concat()));
            self.winners().into_iter().chain(fates)
        });
        answers.fold(section(&lines[0], &lines[1..]), |text, (heading, lines)| {
            text + "\n" + &section(&heading, &lines)
        })
    }

    /// The term, and what happened in it.
    pub(crate) fn round(
        &self,
        Round { term, leader, voters, appended, reached, logs }: &Round,
    ) -> [String; 2] {
        let key = if *appended == 0 { "round-without-entry" } else { "round" };
        let votes = match voters.len() {
            all if all == logs.len() => self.say("all-votes", &[("count", &all)]),
            _ => self.say("votes-of", &[("voters", &self.names(voters))]),
        };
        let election =
            self.say(key, &[("leader", self.name(*leader)), ("votes", &votes), ("count", appended)]);
        let mut reached = reached.clone();
        reached.sort_by_key(|server| Reverse(logs[*server].len()));
        let copies = reached.chunk_by(|one, other| logs[*one] == logs[*other]).map(|alike| {
            let key = if logs[alike[0]] == logs[*leader] { "copies-all" } else { "copies-some" };
            self.say(key, &[("servers", &self.names(alike)), ("index", &logs[alike[0]].len())])
        });
        [
            self.say("term", &[("term", term)]),
            std::iter::once(election).chain(copies).collect::<Vec<_>>().join(" "),
        ]
    }

    /// A teacher's key may assume that every leader has left an entry.
    fn silent_leaders(&self, rounds: &[Round]) -> Option<String> {
        let is_silent =
            |round: &&Round| round.appended == 0 && self.picture.leader != Some((round.leader, round.term));
        rounds.iter().find(is_silent).map(|round| self.say("silent-leader", &[("term", &round.term)]))
    }

    fn not_elected(&self, flaw: &Flaw) -> VerdictText {
        let Flaw::MissingVotes { term, holder, base, rivals } = flaw else {
            unreachable!("only votes can be missing")
        };
        let servers = self.names(&Vec::from_iter(rivals.iter().map(|(server, _)| *server)));
        let log = bracketed(&self.log(*holder)[..*base]);
        VerdictText {
            word: self.say("not-elected", &[("term", term)]),
            detail: self
                .say("would-refuse", &[("servers", &servers), ("leader", self.name(*holder)), ("log", &log)]),
            ..VerdictText::default()
        }
    }

    fn flaw(&self, flaw: &Flaw) -> String {
        match *flaw {
            Flaw::Gap { server, index } => {
                self.say("flaw.gap", &[("server", self.name(server)), ("index", &index)])
            }
            Flaw::FallingTerm { server, index } => {
                let (from, to) = (&self.log(server)[index - 2], &self.log(server)[index - 1]);
                self.say(
                    "flaw.falling-term",
                    &[("server", self.name(server)), ("index", &index), ("from", from), ("to", to)],
                )
            }
            Flaw::Mismatch { servers, shared, differing } => {
                let (names, term) = (&self.names(&servers), &self.log(servers[0])[shared - 1]);
                self.say(
                    "flaw.mismatch",
                    &[("servers", names), ("shared", &shared), ("term", term), ("differing", &differing)],
                )
            }
            Flaw::TwoBeginnings { term, entries: [(one, first), (other, second)] } => {
                let (one, other) = (self.name(one), self.name(other));
                self.say(
                    "flaw.two-beginnings",
                    &[
                        ("term", &term),
                        ("one", one),
                        ("first", &first),
                        ("other", other),
                        ("second", &second),
                    ],
                )
            }
            Flaw::NotTheLeaders { server, index } => {
                let (leader, term) = self.picture.leader.unwrap_or_default();
                let key = if server == leader { "flaw.leader-is-behind" } else { "flaw.leader-lacks" };
                self.say(
                    key,
                    &[
                        ("leader", self.name(leader)),
                        ("term", &term),
                        ("server", self.name(server)),
                        ("index", &index),
                    ],
                )
            }
            Flaw::MissingVotes { term, holder, base, ref rivals } => {
                let shown = |(server, length): &(usize, usize)| bracketed(&self.log(*server)[..*length]);
                let (base, logs) =
                    (shown(&(holder, base)), rivals.iter().map(shown).collect::<Vec<_>>().join(", "));
                let (left, needed) = (self.picture.servers.len() - rivals.len(), self.picture.majority());
                self.say(
                    "flaw.missing-votes",
                    &[
                        ("term", &term),
                        ("base", &base),
                        ("logs", &logs),
                        ("count", &rivals.len()),
                        ("left", &left),
                        ("needed", &needed),
                    ],
                )
            }
        }
    }

    /// The question who can win, and a line for each server. `None` if a log is unknown.
    pub fn winners(&self) -> Option<(String, Vec<String>)> {
        let needed = self.picture.majority();
        let line = |(server, voters): (usize, Vec<usize>)| {
            let key = match voters.len() {
                0 => "is-down",
                votes if votes < needed => "cannot-win",
                _ if future::wins_by_appending(self.picture).is_some_and(|(leader, _)| leader == server) => {
                    "can-win-by-appending"
                }
                _ => "can-win",
            };
            self.say(key, &[("server", self.name(server)), ("voters", &self.names(&voters))])
        };
        let question = self.say("who-wins", &[("needed", &needed), ("servers", &self.picture.servers.len())]);
        Some((question, future::voters(self.picture)?.into_iter().enumerate().map(line).collect()))
    }

    /// The question which entries are safe, and a line for each fate. `None` if all logs are empty.
    pub fn fates(&self, Future { fates, provisional, .. }: &Future) -> Option<(String, Vec<String>)> {
        let line = |(fate, is_provisional, key): (Fate, bool, &str)| {
            let mut entries: Vec<(Term, usize)> = fates
                .iter()
                .filter(|(entry, its)| **its == fate && provisional.contains(entry) == is_provisional)
                .map(|((index, term), _)| (*term, *index))
                .collect();
            entries.sort_unstable();
            let span = |span: &[(Term, usize)]| {
                let ((term, first), (_, last)) = (span[0], span[span.len() - 1]);
                let indexes = if first == last { first.to_string() } else { format!("{first}–{last}") };
                self.say("entries", &[("indexes", &indexes), ("term", &term)])
            };
            let spans: Vec<String> = entries.chunk_by(|one, next| one.0 == next.0).map(span).collect();
            (!spans.is_empty()).then(|| self.say(key, &[("entries", &spans.join(", "))]))
        };
        let all = [
            (Fate::Safe, false, "safe"),
            (Fate::Safe, true, "safe-provided"),
            (Fate::MayBeLost, false, "may-be-lost"),
            (Fate::Lost, true, "lost-provided"),
            (Fate::Lost, false, "lost"),
        ];
        (!fates.is_empty())
            .then(|| (self.say("what-is-safe", &[]), all.into_iter().filter_map(line).collect()))
    }

    /// A row of the picture, for those who cannot see it.
    pub fn server(&self, server: usize) -> String {
        let key = match self.picture.servers[server].log.as_deref() {
            None => "server.unknown",
            Some([]) => "server.empty",
            Some(_) => "server.log",
        };
        self.say(key, &[("server", self.name(server)), ("log", &bracketed(self.log(server)))])
    }

    /// Where the run of a history differs from the picture.
    pub fn remarks(&self, rounds: &[Round]) -> Vec<String> {
        let servers = &self.picture.servers;
        let sits_idle = |round: &&Round| {
            round.appended == 0 && self.picture.sitting_leader() == Some((round.leader, round.term))
        };
        let no_op = rounds
            .iter()
            .find(sits_idle)
            .map(|round| self.say("no-op", &[("leader", self.name(round.leader)), ("term", &round.term)]));
        let is_renamed =
            servers.iter().enumerate().any(|(nth, server)| !server.name.eq_ignore_ascii_case(&letter(nth)));
        let letters = is_renamed.then(|| self.say("letters", &[("last", &letter(servers.len() - 1))]));
        [no_op, letters].into_iter().flatten().collect()
    }
}

fn bracketed(log: &[Term]) -> String {
    format!("[{}]", joined(log, " "))
}
