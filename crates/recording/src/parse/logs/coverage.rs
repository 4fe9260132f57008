//! Finds out what each server's log can show. The absence of a line means something only if the log level
//! and `grep` would have let that line through.
//!
//! A log may have gone through any filter that all of its lines pass. It *covers* a change if the product's
//! line about it passes all of those filters.

use std::collections::{BTreeMap, BTreeSet};

use super::hashicorp::Program;
use super::selection::{Line, truncate};
use super::{Kind, Name, prefix};
use crate::event::Hint;
use crate::parse::timestamp;

/// The changes of a server for which its log would have a line.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Coverage {
    /// No filter was recognized.
    pub is_unfiltered: bool,
    pub wins: bool,
    pub step_downs: bool,
    /// As a candidate, it becomes a follower.
    pub lost_campaigns: bool,
    /// It finds a leader after it had none.
    pub found_leaders: bool,
    /// It goes straight from one leader to the next.
    pub changed_leaders: bool,
    /// The size of the largest configuration that the log lists.
    pub voters: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Filter {
    /// The log level WARN, or a search for warnings and errors.
    Warnings,
    /// `grep -i` for any of these words.
    Words(&'static [&'static str]),
}

const FILTERS: [Filter; 9] = [
    Filter::Warnings,
    Filter::Words(&["leader"]),
    Filter::Words(&["elect"]),
    Filter::Words(&["term"]),
    Filter::Words(&["vote"]),
    Filter::Words(&["candidate"]),
    Filter::Words(&["primary"]),
    Filter::Words(&["elect", "term"]),
    Filter::Words(&["leader", "elect", "term"]),
];

const HIGH_LEVELS: [&str; 9] =
    ["warn", "err", "fatal", "panic", " w ", " e ", " c ", r#""s":"w""#, r#""s":"e""#];
const LOW_LEVELS: [&str; 5] = ["info", "debug", "trace", " i ", r#""s":"i""#];

impl Filter {
    /// The line must be in lower case.
    fn passes(self, line: &str) -> bool {
        let words = match self {
            Filter::Warnings => &HIGH_LEVELS[..],
            Filter::Words(words) => words,
        };
        words.iter().any(|word| line.contains(word))
    }
}

/// For each change, the words of the lines that a product writes about it. All have the level INFO.
struct Messages {
    win: &'static [&'static str],
    step_down: &'static [&'static str],
    lost_campaign: &'static [&'static str],
    found_leader: &'static [&'static str],
    changed_leader: &'static [&'static str],
}

const ETCD: Messages = Messages {
    win: &["became leader at term", "elected leader at term"],
    step_down: &["became follower at term", "lost leader at term"],
    lost_campaign: &["became follower at term"],
    found_leader: &["elected leader at term"],
    changed_leader: &["changed leader at term"],
};

const TIKV: Messages = Messages {
    win: &["became leader at term"],
    step_down: &["became follower at term"],
    found_leader: &[],
    changed_leader: &[],
    ..ETCD
};

const KAFKA: Messages = Messages {
    win: &["leader from candidatestate votestates electiontimeoutms"],
    step_down: &["resignedstate voters electiontimeoutms from leader"],
    lost_campaign: &["followerstate leader voters from candidatestate electiontimeoutms"],
    found_leader: &["followerstate leader voters from unattached electiontimeoutms"],
    changed_leader: &["followerstate leader voters"],
};

const HASHICORP: Messages = Messages {
    win: &["election won term", "entering leader state"],
    step_down: &["entering follower state leader-address"],
    lost_campaign: &["entering follower state leader-address"],
    found_leader: &[],
    changed_leader: &[],
};

const CONSUL: Messages =
    Messages { found_leader: &["new leader elected"], changed_leader: &["new leader elected"], ..HASHICORP };

const MONGODB: Messages = Messages {
    win: &["election succeeded, assuming primary role term"],
    step_down: &["state transition secondary primary"],
    lost_campaign: &[],
    found_leader: &["member is in new state primary"],
    changed_leader: &["member is in new state primary"],
};

/// The signs of a filter in the lines of one prefix in one file.
struct Evidence {
    /// The filters that no line contradicts.
    filters: Vec<Filter>,
    has_warning: bool,
    lines: usize,
}

impl Evidence {
    fn add(&mut self, line: &str) {
        // Most lines of a filtered log change nothing, so they are not parsed again.
        let lower_case = line.to_lowercase();
        if self.filters.iter().all(|filter| self.allows(*filter) && filter.passes(&lower_case)) {
            return;
        }

        // A banner or the header of a table has no time, and may have been added after the filter.
        let parsed = super::read(line).map(|(_, parsed)| parsed);
        let is_timed = timestamp::find(line).is_some();
        if !is_timed && parsed.is_none() {
            return;
        }

        let has_role = parsed.is_some_and(|it| it.role.is_some() && it.hint != Some(Hint::StepsDown));
        let is_below_warning = has_role || LOW_LEVELS.iter().any(|level| lower_case.contains(level));
        self.lines += 1;
        self.has_warning |= Filter::Warnings.passes(&lower_case);
        self.filters.retain(|filter| match filter {
            // A line without a level, such as one of systemd, is written at any level.
            Filter::Warnings => filter.passes(&lower_case) || !is_below_warning,
            Filter::Words(_) => filter.passes(&lower_case),
        });
    }

    fn allows(&self, filter: Filter) -> bool {
        let has_sign = match filter {
            Filter::Warnings => self.has_warning,
            // Any single line about an election has some of the words.
            Filter::Words(_) => self.lines > 1,
        };
        has_sign && self.filters.contains(&filter)
    }
}

/// Reads a file until each of the prefixes is known to be unfiltered.
fn examine<'a>(text: &str, prefixes: BTreeSet<&'a str>) -> BTreeMap<&'a str, Evidence> {
    let mut undecided = prefixes.len();
    let unread = |prefix| (prefix, Evidence { filters: FILTERS.to_vec(), has_warning: false, lines: 0 });
    let mut all: BTreeMap<&str, Evidence> = prefixes.into_iter().map(unread).collect();
    for line in text.lines().map(truncate) {
        if undecided == 0 {
            break;
        }
        if let Some(evidence) = all.get_mut(prefix::of(line))
            && !evidence.filters.is_empty()
        {
            evidence.add(line);
            undecided -= usize::from(evidence.filters.is_empty());
        }
    }
    all
}

/// The known properties of one server's log, which may consist of several files.
struct ServerLog {
    filters: Vec<Filter>,
    is_consul: bool,
    voters: usize,
}

impl ServerLog {
    fn coverage(&self, log: Kind) -> Coverage {
        let messages = match log {
            Kind::Etcd | Kind::CockroachDb => ETCD,
            Kind::TiKv => TIKV,
            Kind::Kafka => KAFKA,
            Kind::Hashicorp if self.is_consul => CONSUL,
            Kind::Hashicorp => HASHICORP,
            Kind::MongoDb => MONGODB,
        };
        Coverage {
            is_unfiltered: self.filters.is_empty(),
            wins: self.keeps_any(messages.win),
            step_downs: self.keeps_any(messages.step_down),
            lost_campaigns: self.keeps_any(messages.lost_campaign),
            found_leaders: self.keeps_any(messages.found_leader),
            changed_leaders: self.keeps_any(messages.changed_leader),
            voters: self.voters,
        }
    }

    fn keeps_any(&self, lines: &[&str]) -> bool {
        let keeps_one = |filter: &Filter| lines.iter().any(|line| filter.passes(line));
        !lines.is_empty() && self.filters.iter().all(keeps_one)
    }
}

/// The coverage of each writer's log.
pub(super) fn of_writers<'a>(texts: &[&str], lines: &[Line<'a>], log: Kind) -> BTreeMap<Name<'a>, Coverage> {
    let mut prefixes = vec![BTreeSet::new(); texts.len()];
    for Line { source, .. } in lines {
        prefixes[usize::from(source.file)].insert(source.prefix);
    }
    let of_files: Vec<_> =
        texts.iter().zip(prefixes).map(|(text, prefixes)| examine(text, prefixes)).collect();

    let mut logs = BTreeMap::new();
    for Line { source, writer, parsed, .. } in lines {
        let Some(writer) = writer else { continue };
        let unread = || ServerLog { filters: FILTERS.to_vec(), is_consul: false, voters: 0 };
        let own = logs.entry(writer).or_insert_with(unread);
        let evidence = &of_files[usize::from(source.file)][source.prefix];
        own.filters.retain(|filter| evidence.allows(*filter));
        own.is_consul |= parsed.program == Some(Program::Consul);
        own.voters = own.voters.max(BTreeSet::from_iter(&parsed.voters).len());
    }
    logs.into_iter().map(|(writer, own)| (writer.clone(), own.coverage(log))).collect()
}
