//! Writes a history as a script (`docs/scripts.md`), which real servers play under the rules of the paper.
//! Nothing is injected: time-outs choose the leaders, and partitions decide who gets which entries.

use model::words::Words;

use crate::input::Ambiguity;
use crate::sentences::Sentences;
use crate::{Log, Picture, Round, Term, Verdict, common, joined, letter};

/// The timers are so long that only `time-out` starts an election.
const WORLD: &str = "seed=1 customers=1 latency-ms=10 sync-ms=5 heartbeat-ms=50 election-ms=60000 \
    pre-vote=off check-quorum=off";

/// The simulation's default.
const ENTRIES_PER_APPEND: usize = 16;

/// The script for the logs in a text.
///
/// # Errors
/// The mistake in the text, or why the logs have no history.
pub fn of_text(text: &str, words: &Words) -> Result<String, String> {
    let picture = &Picture::read_with(text, Ambiguity::ReadAsLogs)
        .map_err(|mistake| mistake.text_with("solver.row", words))?;
    match picture.verdict() {
        Verdict::Possible(rounds) => Ok(write(picture, &rounds, words)),
        verdict => Err(Sentences { picture, words }.verdict(&verdict).lines().join(" ")),
    }
}

/// The script calls the servers A, B, C and so on. It ends with an `expect` for each log.
pub fn write(picture: &Picture, rounds: &[Round], words: &Words) -> String {
    let count = picture.servers.len();
    let mut writer = Writer {
        text: format!("world servers={count} {WORLD}\n(pass ms=10)\n"),
        logs: vec![Log::new(); count],
        present: (0..count).collect(),
        linked: (0..count).collect(),
    };
    let lettered = Picture { leader: picture.leader, ..Picture::of(&writer.logs) };
    let mut term = 0;
    for (nth, round) in rounds.iter().enumerate() {
        let sentence = Sentences { picture: &lettered, words }.round(round);
        writer.text += &format!("\n# {}\n", sentence.join(": "));
        let stays = picture.sitting_leader() == Some((round.leader, round.term));
        writer.elect(round, term, round.appended == 0 && !stays);
        writer.replicate(round);
        if stays {
            writer.present.retain(|server| *server != round.leader);
        }
        writer.end_term(round, stays, nth + 1 == rounds.len());
        term = round.term;
    }
    if rounds.is_empty() {
        writer.hand_over();
    }
    // A leader that stays in office has appended its no-op.
    if let Some((leader, term)) = picture.sitting_leader()
        && !writer.logs[leader].contains(&term)
    {
        writer.logs[leader].push(term);
    }
    for (server, log) in writer.logs.clone().iter().enumerate() {
        writer.text += &format!("expect {}\n", has_log(server, log));
    }
    for server in (0..count).filter(|server| picture.servers[*server].is_down) {
        writer.act("crash", server);
    }
    writer.text
}

fn has_log(server: usize, log: &[Term]) -> String {
    let value = if log.is_empty() { "last=0".to_string() } else { format!("log={}", joined(log, ".")) };
    format!("{} {value}", letter(server))
}

struct Writer {
    text: String,
    logs: Vec<Log>,
    /// All servers but a named leader whose term is over. It must not hear of later ones.
    present: Vec<usize>,
    /// The servers on the leader's side of the network.
    linked: Vec<usize>,
}

impl Writer {
    /// Writes a line whose events are not printed.
    fn line(&mut self, line: &str) {
        self.text += &format!("({line})\n");
    }

    fn act(&mut self, action: &str, server: usize) {
        self.line(&format!("{action} server={}", letter(server)));
    }

    /// Waits for the messages in flight and for the disks.
    fn settle(&mut self) {
        self.line("pass ms=20");
    }

    fn link(&mut self, servers: impl IntoIterator<Item = usize>) {
        let mut servers: Vec<usize> = servers.into_iter().collect();
        servers.sort_unstable();
        match &servers {
            same if *same == self.linked => {}
            all if all.len() == self.logs.len() => self.line("heal-all"),
            some => {
                let rest = self.present.iter().copied().filter(|server| !some.contains(server));
                let (side, rest) = (
                    String::from_iter(some.iter().copied().map(letter)),
                    String::from_iter(rest.map(letter)),
                );
                self.line(format!("partition groups={side}/{rest}").trim_end_matches('/'));
            }
        }
        self.linked = servers;
    }

    /// Everybody hears the election, and so learns the term. A silent leader's no-op never reaches its disk.
    fn elect(&mut self, Round { term, leader, .. }: &Round, before: Term, is_silent: bool) {
        for _ in before + 1..*term {
            self.link([*leader]);
            self.act("time-out", *leader);
            self.settle();
        }
        self.link(self.present.clone());
        self.act("time-out", *leader);
        if is_silent {
            self.line("pass ms=10");
            self.act("slow-disk", *leader);
        }
        self.line(&format!("until {} role=leader", letter(*leader)));
    }

    /// The leader's no-op is its first entry. A follower stays linked until it has all that it gets.
    fn replicate(&mut self, Round { leader, reached, logs, .. }: &Round) {
        let (base, had) = (self.logs[*leader].len(), std::mem::replace(&mut self.logs, logs.clone()));
        for length in base + 1..=logs[*leader].len() {
            self.link(
                reached.iter().copied().filter(|server| logs[*server].len() >= length).chain([*leader]),
            );
            if length > base + 1 {
                self.act("append-empty", *leader);
            }
            self.wait_for(reached.iter().copied().filter(|server| logs[*server].len() == length));
        }
        // Some get only older entries. The first append that fits must carry exactly those.
        for server in reached.iter().copied().filter(|server| logs[*server].len() <= base) {
            self.link([*leader]);
            self.settle();
            let count = logs[server].len() - common(&had[server], &logs[server]);
            self.line(&format!("option name=entries-per-append value={count}"));
            self.link([*leader, server]);
            self.wait_for([server]);
            self.link([*leader]);
            self.line(&format!("option name=entries-per-append value={ENTRIES_PER_APPEND}"));
        }
        if logs[*leader].len() == base {
            self.link([*leader]);
        }
        self.settle();
    }

    fn wait_for(&mut self, servers: impl IntoIterator<Item = usize>) {
        for server in servers {
            self.line(&format!("until {}", has_log(server, &self.logs[server])));
        }
    }

    /// `recap` marks the moment at which the logs are those of the round.
    fn end_term(&mut self, round: &Round, stays: bool, is_last: bool) {
        let recaps_in_office = !is_last && (stays || round.appended > 0);
        if recaps_in_office {
            self.recap();
        }
        if !stays {
            self.act("crash", round.leader);
            self.settle();
            if round.appended == 0 {
                self.act("speed-up-disk", round.leader);
            }
            self.act("restart", round.leader);
        }
        if is_last {
            self.hand_over();
            self.text += "recap\n";
        } else if !recaps_in_office {
            self.recap();
        }
    }

    /// A link opens after all events of an instant, so nothing else may happen in that of a recap.
    fn recap(&mut self) {
        self.text += "recap\n";
        self.line("pass ms=2");
    }

    /// Leaves a working network and ordinary timers to whoever plays on.
    fn hand_over(&mut self) {
        self.line("pace heartbeat_ms=100 election_ms=1000");
        self.link(0..self.logs.len());
    }
}
