//! Generates exercises. A seed appears in links, so it must give the same exercise in every release.

use crate::future::{self, Fate, Future};
use crate::{Flaw, Log, Mistake, Picture, Term, Verdict, rank};

const SERVERS: usize = 5;
const LENGTH_MAX: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    Winners,
    Safe,
    Occur,
}

impl Question {
    pub const ALL: [Question; 3] = [Question::Winners, Question::Safe, Question::Occur];

    /// The value of the URL parameter `question`.
    pub const fn name(self) -> &'static str {
        match self {
            Question::Winners => "winners",
            Question::Safe => "safe",
            Question::Occur => "occur",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub question: Question,
    pub picture: Picture,
}

impl Exercise {
    /// Without a question, the seed chooses one. Two of three exercises have the trap of their question.
    pub fn new(seed: u32, question: Option<Question>) -> Exercise {
        let question = question.unwrap_or(Question::ALL[seed as usize % 3]);
        let mut rng = Rng(seed.into());
        let (wants_trap, may_be_impossible) = (rng.below(3) > 0, question == Question::Occur);
        let wants_impossible = may_be_impossible && rng.below(2) == 0;
        loop {
            let logs = random_logs(&mut rng, wants_impossible);
            let mut distinct = logs.clone();
            distinct.sort();
            distinct.dedup();
            let exercise = Exercise { question, picture: Picture::of(&logs) };
            if distinct.len() < 4 || logs.iter().any(Log::is_empty) || wants_trap && !exercise.has_trap() {
                continue;
            }
            // Teachers disagree about leaders that left no entry, so no exercise depends on one.
            match exercise.picture.verdict() {
                Verdict::Possible(rounds) if !wants_impossible && rounds.iter().all(|it| it.appended > 0) => {
                    return exercise;
                }
                Verdict::Impossible(_) if wants_impossible => return exercise,
                _ => {}
            }
        }
    }

    /// A question about a lecturer's own logs.
    ///
    /// # Errors
    /// If the solver has no answer to it.
    pub fn about(picture: Picture, question: Question) -> Result<Exercise, Mistake> {
        let name = match (question, picture.verdict()) {
            (_, Verdict::NotFound { .. }) => "ask-undecided",
            (Question::Occur, _) => return Ok(Exercise { question, picture }),
            (_, Verdict::Impossible(_) | Verdict::NotElected(_)) => "ask-impossible",
            _ if picture.servers.iter().any(|server| server.log.is_none()) => "ask-unknown",
            _ => return Ok(Exercise { question, picture }),
        };
        Err(Mistake { line: None, name, value: String::new() })
    }

    /// A longest log that loses, an entry on a majority that is not safe, or logs that only a count of votes
    /// decides.
    pub fn has_trap(&self) -> bool {
        let (picture, logs) = (&self.picture, || self.picture.known_logs().map(|(_, log)| log));
        match self.question {
            Question::Winners => {
                let longest = logs().map(Log::len).max();
                let winners = self.answer();
                picture
                    .known_logs()
                    .any(|(server, log)| Some(log.len()) == longest && !winners.contains(&server))
            }
            Question::Safe => Future::of(picture, &[]).into_iter().flat_map(|future| future.fates).any(
                |((index, term), fate)| {
                    fate != Fate::Safe
                        && logs().filter(|log| log.get(index - 1) == Some(&term)).count()
                            >= picture.majority()
                },
            ),
            Question::Occur => matches!(crate::flaw::find(picture), None | Some(Flaw::MissingVotes { .. })),
        }
    }

    /// The right choices: the servers that can win, the last safe index, or 0 for possible and 1 for
    /// impossible.
    pub fn answer(&self) -> Vec<usize> {
        let picture = &self.picture;
        match self.question {
            Question::Winners => {
                let voters = future::voters(picture).unwrap_or_default();
                (0..voters.len()).filter(|server| voters[*server].len() >= picture.majority()).collect()
            }
            Question::Safe => Vec::from_iter(Future::of(picture, &[]).map(|future| future.safe_index())),
            Question::Occur => vec![usize::from(!matches!(picture.verdict(), Verdict::Possible(_)))],
        }
    }
}

/// The logs after a few terms. With `cheats`, any server may lead, and a follower may take an entry without
/// those before it.
fn random_logs(rng: &mut Rng, cheats: bool) -> Vec<Log> {
    let mut logs = vec![Log::new(); SERVERS];
    for term in 1..=3 + rng.below(3) as Term {
        let can_lead =
            |log: &Log| cheats || logs.iter().filter(|voter| rank(voter) <= rank(log)).count() > SERVERS / 2;
        let able: Vec<usize> = (0..SERVERS).filter(|server| can_lead(&logs[*server])).collect();
        let leader = able[rng.below(able.len())];
        let length = LENGTH_MAX.min(logs[leader].len() + 1 + rng.below(3));
        logs[leader].resize(length, term);
        for server in 0..SERVERS {
            let sent = logs[leader][..length.saturating_sub(rng.below(3)).max(1)].to_vec();
            if (term == 1 || rng.below(3) == 0) && !logs[server].starts_with(&sent) {
                logs[server] = sent;
            } else if cheats && logs[server].len() + 1 == length && rng.below(4) == 0 {
                logs[server].push(term);
            }
        }
    }
    logs
}

/// A linear congruential generator with Knuth's constants.
struct Rng(u64);

impl Rng {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        // Neighbouring seeds give related high bits, unless these are mixed once more.
        ((self.0 ^ self.0 >> 29).wrapping_mul(6_364_136_223_846_793_005) >> 33) as usize % limit
    }
}
