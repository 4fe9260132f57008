//! Judges each sentence of a report by what really happened, and by the lines that it cites. A kind of sentence
//! that it does not know counts as false.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::Role;
use model::frame::recording::{LeaderChange, LocalizedText, SourceLine};
use model::words::Arg;

use super::truth::{Cluster, Logs, clock_of, seconds, won_term};
use crate::Recording;
use crate::analysis::Run;
use crate::tests::reports::english;

/// Some logs give whole seconds, the polls lag, and Vault becomes active a little after its win.
const TOLERANCE_S: f64 = 2.0;

/// A report rounds a length down by less than this, or by as much in minutes.
const ROUNDING: f64 = 0.101;

/// A server goes on naming a lost leader for up to an election timeout.
const TIMEOUT_S: f64 = 13.0;

/// A process starts its Raft within this time.
const STARTUP_S: f64 = 9.0;

/// The picture keeps a role for this long after its last line.
const GRACE_S: f64 = 2.0;

const NEWER_TERM: [&str; 3] = ["higher term", "newer term", "new term"];

struct Judge<'a> {
    cluster: &'a Cluster,
    logs: &'a Logs,
    /// The true server behind each letter.
    letters: BTreeMap<String, &'a str>,
}

pub(super) fn argument(text: &LocalizedText, name: &str) -> Option<String> {
    let (Arg::Plain(value) | Arg::Word(value)) = text.args.get(name)?;
    Some(value.clone())
}

fn kind(text: &LocalizedText) -> &str {
    text.text.trim_start_matches("recording.")
}

/// Whether a text gives this length in seconds, which is known to within `blur`.
fn is_length(text: &LocalizedText, length: f64, blur: f64) -> bool {
    argument(text, "amount").is_some_and(|amount| {
        let unit = if argument(text, "unit").unwrap().ends_with("minutes") { 60.0 } else { 1.0 };
        let shortfall = length - unit * amount.parse::<f64>().unwrap();
        (-blur..unit * ROUNDING + blur).contains(&shortfall)
    })
}

pub(super) fn letters<'a>(
    cluster: &'a Cluster,
    recording: &Recording,
    run: &Run,
) -> BTreeMap<String, &'a str> {
    let server = |member: u8| cluster.servers.get(&recording.log.names[usize::from(member)]);
    let shown = run.shown_servers.members();
    shown.map(|(id, member)| (id.to_string(), server(member).map_or("nobody", String::as_str))).collect()
}

/// `logs` are the files of the recording.
pub(super) fn false_statements(cluster: &Cluster, logs: &Logs, recording: &Recording) -> Vec<String> {
    let run = recording.run();
    let judge = Judge { cluster, logs, letters: letters(cluster, recording, run) };
    if !judge.has_right_servers(recording) {
        return recording.run_remarks().iter().map(|remarks| english(&remarks[0])).collect();
    }

    let mut found: Vec<String> = recording.findings()[0].iter().map(|it| english(&it.message)).collect();
    for change in &recording.leader_changes()[0] {
        if !judge.is_true(change)
            || change.detail.as_ref().is_some_and(|it| !judge.is_true_detail(it, change))
        {
            let detail = change.detail.as_ref().map(english).unwrap_or_default();
            found.push(format!("{} {detail} {:?}", english(&change.message), judge.letters));
        }
    }
    found.extend(judge.false_crown(recording));
    found
}

impl Judge<'_> {
    /// Whether each server has one letter, which also gets all of its lines.
    fn has_right_servers(&self, recording: &Recording) -> bool {
        let run = recording.run();
        let distinct: BTreeSet<&str> = self.letters.values().copied().collect();
        let mut written = run.events.iter().filter(|event| !event.is_inferred);
        recording.runs.len() == 1
            && distinct.len() == self.letters.len()
            && !distinct.contains("nobody")
            && written.all(|event| {
                let server = self.letters[&run.shown_servers.name(event.server)];
                recording.log.files[usize::from(event.position.0)] == format!("{server}.log")
            })
    }

    /// The server that an argument names, by its letter or as the files do.
    fn server(&self, text: &LocalizedText, name: &str) -> Option<&str> {
        let name = argument(text, name)?;
        Some(self.letters.get(&name).copied().unwrap_or_else(|| &self.cluster.servers[&name]))
    }

    fn line(&self, cited: &SourceLine) -> &str {
        self.logs[cited.file.trim_end_matches(".log")].lines().nth(cited.number as usize - 1).unwrap()
    }

    fn time(&self, cited: &SourceLine) -> f64 {
        clock_of(self.line(cited)).map_or(f64::NAN, seconds)
    }

    fn is_true(&self, change: &LeaderChange) -> bool {
        let (cluster, message) = (self.cluster, &change.message);
        let cited = change.proof.last().unwrap();
        let at = self.time(cited);
        if argument(message, "clock").map(|clock| seconds(&clock)) != Some(at.floor()) {
            return false;
        }
        if kind(message).starts_with("starts.") {
            return self.are_true_starts(change);
        }

        let server = self.server(message, "server").unwrap();
        let leader = self.server(message, "leader");
        let term = argument(message, "term").map(|term| term.parse::<u64>().unwrap());
        let has_won = |server: &str, term: u64| cluster.winners.get(&term).is_some_and(|it| it == server);
        if cited.file != format!("{server}.log")
            || term.is_some_and(|it| !has_won(leader.unwrap_or(server), it))
        {
            return false;
        }

        // A server that was frozen reports what it knew before.
        let known_at = cluster.last_awake(server, at - TOLERANCE_S);
        let has_just_led = cluster.has_led(server, known_at - TOLERANCE_S..at + TOLERANCE_S);
        let has_followed =
            leader.is_some_and(|it| cluster.has_led(it, known_at - TIMEOUT_S..at + TOLERANCE_S));
        let answers = |test: fn(&str) -> bool| {
            cluster
                .during(at - TOLERANCE_S..at + TOLERANCE_S)
                .any(|it| it.server == server && test(&it.answer))
        };
        let does_not_lead = answers(|answer| answer != "leads");
        let steps_down = has_just_led && does_not_lead;
        // The polls miss a short election, but not its result.
        let is_leaderless = answers(|answer| answer == "alone" || answer == "down")
            || self.has_win(None, at)
            || !cluster.during(at..at + 0.1).any(|it| it.answer == "leads");
        let was_told = |names: &[&str]| cluster.has_action(names, server, at - TOLERANCE_S..at + TOLERANCE_S);
        match kind(message) {
            "leader-change.wins" | "leader-change.wins-term" => self.has_win(Some(server), at),
            "leader-change.takes-over-term" => {
                let before = self.server(message, "before").unwrap();
                self.has_win(Some(server), at)
                    && cluster.leaders(at + TOLERANCE_S).ends_with(&[before, server])
            }
            "leader-change.leads" | "leader-change.leads-term" => has_just_led,
            "leader-change.names" | "leader-change.names-term" => has_followed,
            "loss.steps-down" => steps_down,
            "loss.steps-down-no-majority" => steps_down && !was_told(&["transfer", "term"]),
            "loss.steps-down-newer-term" => {
                let is_now =
                    |line: &&str| clock_of(line).is_some_and(|it| (seconds(it) - at).abs() <= TOLERANCE_S);
                let mut lines = self.logs[server].lines().filter(is_now);
                steps_down && lines.any(|line| NEWER_TERM.iter().any(|phrase| line.contains(phrase)))
            }
            "loss.steps-down-hands-over" => steps_down && was_told(&["transfer", "term"]),
            "loss.steps-down-stops" | "loss.steps-down-sealed" => steps_down && was_told(&["term"]),
            "loss.stops" | "loss.sealed" => was_told(&["term"]),
            "loss.no-longer-leads" => cluster.has_led(server, 0.0..at + TOLERANCE_S) && does_not_lead,
            "loss.loses-leader" => has_followed && is_leaderless,
            "loss.drops-leader" => {
                let mut around = cluster.during(at - TOLERANCE_S..at + TOLERANCE_S);
                let is_gone = around.any(|it| Some(&*it.server) == leader && it.answer != "leads");
                leader.is_some_and(|it| cluster.has_led(it, 0.0..at)) && (is_gone || is_leaderless)
            }
            "loss.no-leader" | "loss.campaigns" => is_leaderless,
            _ => false,
        }
    }

    /// Whether this server, or any, has begun to lead at about this time.
    fn has_win(&self, server: Option<&str>, at: f64) -> bool {
        let mut tenures = self.cluster.periods.iter().filter(|it| it.is_tenure());
        tenures.any(|it| {
            server.is_none_or(|server| it.server == server) && (it.time.start - at).abs() <= TOLERANCE_S
        })
    }

    fn are_true_starts(&self, change: &LeaderChange) -> bool {
        let message = &change.message;
        let others = argument(message, "others").unwrap_or_default();
        let mut named: BTreeSet<&str> =
            others.split_terminator(", ").map(|letter| self.letters[letter]).collect();
        named.extend(self.server(message, "server"));
        let first = argument(message, "clock").unwrap();
        let last = argument(message, "until").unwrap_or_else(|| first.clone());

        let is_start = |cited: &SourceLine| {
            let (server, at) = (cited.file.trim_end_matches(".log"), self.time(cited));
            // The first starts are not among the actions.
            let is_first = at < self.cluster.periods[0].time.start + STARTUP_S;
            let is_later = self.cluster.has_action(&["start"], server, at - STARTUP_S..at + 1.0);
            (is_first || is_later) && (seconds(&first)..seconds(&last) + 1.0).contains(&at)
        };
        ["starts.one", "starts.together", "starts.between"].contains(&kind(message))
            && named == change.proof.iter().map(|cited| cited.file.trim_end_matches(".log")).collect()
            && change.proof.iter().all(is_start)
    }

    fn is_true_detail(&self, detail: &LocalizedText, change: &LeaderChange) -> bool {
        let (other, own) = (&change.proof[0], change.proof.last().unwrap());
        let (since, until) = (self.time(own), self.time(other));
        if kind(detail) == "starts.silence" {
            return self.is_true_silence(detail, since);
        }
        let is_by_subject = self.server(detail, "server").is_some_and(|it| other.file == format!("{it}.log"));
        if kind(detail).starts_with("before.") {
            return is_by_subject
                && (until <= since + 1.0 || until.is_nan())
                && self.restates(detail, self.line(other));
        }

        // A line with whole seconds is no earlier than the more exact line before it.
        let has_whole_seconds = |cited| clock_of(self.line(cited)).is_some_and(|it| !it.contains('.'));
        let blur = if has_whole_seconds(own) || has_whole_seconds(other) { 1.0 } else { 0.002 };
        let is_exact = is_length(detail, until - since, blur);
        let wins = self.logs.values().flat_map(|log| log.lines()).filter(|line| won_term(line).is_some());
        let is_next = !wins.filter_map(clock_of).any(|it| (since + 0.1..until - 0.1).contains(&seconds(it)));
        let between = since + TOLERANCE_S / 2.0..until - TOLERANCE_S / 4.0;
        match kind(detail) {
            "gap.outage" => {
                let is_led = !between.is_empty() && self.cluster.during(between).any(|it| it.is_tenure());
                is_exact && self.has_win(None, until) && !is_led
            }
            "gap.win" => is_exact && is_next && self.has_win(None, until),
            "gap.win-in-term" => {
                let winner = self.cluster.winners.get(&argument(detail, "term").unwrap().parse().unwrap());
                is_exact && is_next && winner.is_some_and(|it| self.has_win(Some(it), until))
            }
            "gap.leader" => is_exact && is_next,
            "gap.named" => {
                let line = self.line(other);
                is_exact
                    && is_by_subject
                    && (line.contains("leader") || line.contains("PRIMARY") || line.contains("higher term"))
            }
            "gap.again" => {
                let mut around = self.cluster.during(until - TOLERANCE_S..until + TOLERANCE_S);
                let is_alone = around.any(|it| other.file.starts_with(&it.server) && it.answer != "follows");
                is_exact
                    && is_by_subject
                    && (is_alone || self.has_win(None, until) || self.line(other).contains("lection"))
            }
            "gap.unended" => true,
            _ => false,
        }
    }

    /// Whether a line has the time at which it begins, and the next line in any file ends it, before the start.
    fn is_true_silence(&self, detail: &LocalizedText, start: f64) -> bool {
        // The time in Vault's banner is that of its build.
        let lines = self.logs.values().flat_map(|log| log.lines()).filter(|line| !line.contains(", built "));
        let mut times: Vec<f64> = lines.filter_map(clock_of).map(seconds).collect();
        times.sort_by(f64::total_cmp);
        let since = seconds(&argument(detail, "since").unwrap());
        times.array_windows().any(|[before, after]| {
            before.floor() == since && *after <= start + 1.0 && is_length(detail, after - before, 0.002)
        })
    }

    /// Whether a line says what a sentence about a symptom does.
    fn restates(&self, detail: &LocalizedText, line: &str) -> bool {
        let phrases: &[&str] = match kind(detail).trim_start_matches("before.") {
            "hands-over" | "hands-over-with" => &["transfer", "Handing off", "stepping down from active"],
            "is-asked" | "is-asked-with" => &["MsgTimeoutNow", "step up request"],
            "stops" => &["signal", "shutdown triggered"],
            "sealed" => &["marked as sealed"],
            "no-majority" => &["quorum", "majority"],
            "newer-term" => &NEWER_TERM,
            "slow-disk-for" => &["sync"],
            "slow-request-for" => &["took too long"],
            "late-heartbeat-for" => &["heartbeat on time"],
            "loses-peer-with" => &["lost", "inactive", "failed to contact"],
            "loses-leader-with" => &["lost leader", "changed leader"],
            "silence" | "silence-with" | "silence-for" => {
                &["new election", "heartbeat timeout", "seen no PRIMARY"]
            }
            _ => &[],
        };
        let is_named =
            |other: &str| self.cluster.servers.iter().any(|(name, it)| it == other && line.contains(name));
        phrases.iter().any(|phrase| line.contains(phrase))
            && self.server(detail, "other").is_none_or(is_named)
            && self.server(detail, "other") != self.server(detail, "server")
    }

    /// The first second at which the picture shows a leader that is none.
    fn false_crown(&self, recording: &Recording) -> Option<String> {
        let run = recording.run();
        let start = run.start_of_clock(&recording.log)?;
        for second in 0..=run.end().ms() / 1_000 {
            let time = model::time::Time::from_ms(1_000 * second);
            let clock = start.after(time, 3);
            let at = seconds(&clock);
            for (id, member) in run.shown_servers.members() {
                let server = self.letters[&id.to_string()];
                let is_crowned = run.known(member, run.upto(time)).is_some_and(|it| it.role == Role::Leader);
                // A frozen leader keeps its role.
                let latest = self
                    .cluster
                    .actions
                    .iter()
                    .rfind(|it| it.server == server && it.at < at - GRACE_S - TOLERANCE_S);
                let since = latest.filter(|it| it.name == "freeze").map_or(at - GRACE_S, |freeze| freeze.at);
                if is_crowned && !self.cluster.has_led(server, since - TOLERANCE_S..at + TOLERANCE_S) {
                    return Some(format!("The picture shows {server} as the leader at {clock}."));
                }
            }
        }
        None
    }
}
