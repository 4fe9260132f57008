//! Share strings: runs as text, for links and files.
//!
//! The start of a run and its commands determine everything else, so a share string needs nothing
//! more. It consists of `v4` and, in base64url, the run in postcard's format and a checksum.
//! Old links must open in every later release. So new commands go to the end of [`Command`], and a
//! change to [`Link`] needs a new version beside this one. `v1` is still read, too.
//!
//! People pass runs on through programs that change them: a mail program breaks the line, a PDF
//! encodes the address, a chat takes the full stop for a part of the link. So there is one reader
//! for every text that may hold a run, and it takes the run out of whatever surrounds it.
//!
//! Links come from strangers. Reading one never panics. If this release does not know a rule, an
//! option or a command in it, it refuses the whole string. Impossible commands are allowed: the run
//! skips them.

mod first_version;

use std::fmt;

use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use crc::{CRC_16_IBM_SDLC, Crc};
use model::command::{Command, Timed};
use model::host::address::AT_MS_MAX;
use model::lesson::LessonId;
use model::rules::{Rule, WRITTEN};
use model::time::{Span, Time};
use model::wire::{Part, Start};
use percent_encoding::percent_decode;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use written::Mistake;

use crate::sim::{ENGINE, Options};

/// The maximum length of a share string in a link.
pub const CHARACTERS_MAX: usize = 2_048;

/// The latest moment in a link: one simulated hour. Opening a link simulates everything up to its
/// moment, which must not take too long.
pub const TIME_MAX: Time = Time::from_ms(AT_MS_MAX as i64);

const VERSION: &str = "v4";

/// A run may be followed by more letters, whose bits are then left over at its end.
const LETTERS: GeneralPurpose = GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

const CHECK: Crc<u16> = Crc::<u16>::new(&CRC_16_IBM_SDLC);

/// At most this many places in a text are tried, so that any file is refused at once. Few texts hold
/// `v4` by chance.
const PLACES_MAX: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    /// The version of the simulation. In another version the run may play differently.
    pub engine: u32,
    pub start: Start,
}

impl Shared {
    /// Whether the run goes as it went when it was saved.
    pub fn plays_alike(&self) -> bool {
        let Start { lesson, rules, commands, .. } = &self.start;
        let changes_members = matches!(lesson, Some(LessonId::NewMachines | LessonId::Raft2015))
            || commands.iter().any(|timed| {
                matches!(
                    timed.command,
                    Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. }
                )
            });
        let has_machines = matches!(lesson, Some(LessonId::SingleServer | LessonId::StatelessWebServers));
        let has_code = rules.iter().any(|rule| matches!(rule, Rule::Written(_)));
        // The last engine version that changed this kind of run.
        let since = if changes_members {
            15
        } else if has_machines || has_code {
            14
        } else {
            13
        };
        (since..=ENGINE).contains(&self.engine)
    }
}

/// The content of a share string. Each command comes with the milliseconds since the one before,
/// which take fewer bytes than its time.
#[derive(Serialize, Deserialize)]
struct Link {
    engine: u32,
    lesson: Option<String>,
    part: Part,
    seed: u32,
    servers: Option<u8>,
    rules: Vec<(String, String)>,
    options: Vec<(String, u32)>,
    commands: Vec<(u32, Command)>,
    at: Time,
}

/// Writes a run for a link. `None` if it is too long for one. Any run can be saved as a file.
pub fn encode(shared: &Shared) -> Option<String> {
    let text = save(shared);
    (text.len() <= CHARACTERS_MAX && last_moment(&shared.start) <= TIME_MAX).then_some(text)
}

/// Reads the run in a link, which is shorter than one in a file may be.
pub fn decode(text: &str) -> Result<Shared, Unreadable> {
    let (shared, length) = find(text)?;
    if length > CHARACTERS_MAX {
        return Err(Unreadable::TooLong);
    }
    if last_moment(&shared.start) > TIME_MAX { Err(Unreadable::TooLate) } else { Ok(shared) }
}

/// Reads the run in a file.
pub fn open(text: &str) -> Result<Shared, Unreadable> {
    find(text).map(|(shared, _)| shared)
}

fn last_moment(start: &Start) -> Time {
    start.commands.last().map_or(start.at, |timed| timed.at.max(start.at))
}

/// Writes a run for a file. The format is the same as in a link, without the limits.
pub fn save(Shared { engine, start }: &Shared) -> String {
    let mut before = Time::ZERO;
    let commands = start.commands.iter().map(|timed| {
        let ms = timed.at.since(before).ms() as u32;
        before = timed.at;
        (ms, timed.command.clone())
    });
    let link = Link {
        engine: *engine,
        lesson: start.lesson.map(|id| id.to_string()),
        part: start.part,
        seed: start.seed,
        servers: start.servers,
        rules: start.rules.iter().map(|rule| (rule.pattern().into(), rule.value().into())).collect(),
        options: start.options.clone(),
        commands: commands.collect(),
        at: start.at,
    };
    let mut bytes = postcard::to_allocvec(&link).expect("plain values of known length");
    let check = CHECK.checksum(&bytes);
    bytes.extend(check.to_le_bytes());
    format!("{VERSION}{}", LETTERS.encode(&bytes))
}

/// Finds the run in a text. Returns it with the length of its share string.
///
/// It drops all characters that cannot belong to a share string, wherever they stand. The rest may
/// have letters before the run and after it, because a run knows its own length, and its checksum
/// follows.
fn find(text: &str) -> Result<(Shared, usize), Unreadable> {
    let letters = letters(text);
    let marks =
        letters.windows(2).enumerate().filter(|(_, mark)| mark[0] == b'v' && mark[1].is_ascii_digit());
    let mut reason = Unreadable::NoShare;
    for (place, mark) in marks.take(PLACES_MAX) {
        let body = &letters[place + mark.len()..];
        let read = match mark {
            b"v4" => read(body, parse),
            b"v1" => read(body, first_version::read),
            _ => Err(Unreadable::OtherVersion),
        };
        match read {
            Ok((shared, length)) => return Ok((shared, mark.len() + length)),
            Err(other) => reason = reason.max(other),
        }
    }
    Err(reason)
}

/// The letters of a text that share strings consist of.
fn letters(text: &str) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    // Each program on the way may have encoded the address once more.
    for _ in 0..3 {
        bytes = percent_decode(&bytes).collect();
    }
    bytes.retain(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte));
    bytes
}

/// Takes a run from the start of some bytes, and returns it with the bytes after it.
type Parse = fn(&[u8]) -> Option<(Link, &[u8])>;

fn parse(bytes: &[u8]) -> Option<(Link, &[u8])> {
    postcard::take_from_bytes(bytes).ok()
}

/// Reads the run with which these letters begin. Returns it with the number of its letters.
fn read(letters: &[u8], parse: Parse) -> Result<(Shared, usize), Unreadable> {
    // No text in base64 has one letter more than a multiple of four.
    let usable = letters.len() - usize::from(letters.len() % 4 == 1);
    let bytes = LETTERS.decode(&letters[..usable]).expect("all of them are letters of the alphabet");
    let Some((link, rest)) = parse(&bytes) else {
        let whole = bytes.split_last_chunk().is_some_and(|(run, check)| is_checked(run, check));
        return Err(if whole { Unreadable::Unknown } else { Unreadable::Damaged });
    };
    let length = bytes.len() - rest.len();
    if !rest.first_chunk().is_some_and(|check| is_checked(&bytes[..length], check)) {
        return Err(Unreadable::Damaged);
    }
    let shared = link.shared()?;
    Ok((shared, ((length + CHECK_BYTES) * 4).div_ceil(3)))
}

const CHECK_BYTES: usize = 2;

fn is_checked(run: &[u8], check: &[u8; CHECK_BYTES]) -> bool {
    CHECK.checksum(run) == u16::from_le_bytes(*check)
}

impl Link {
    /// An error if this release does not know everything in it.
    fn shared(self) -> Result<Shared, Unreadable> {
        let Link { engine, lesson, part, seed, servers, rules, options, commands, at } = self;
        let lesson = lesson.map(|name| name.parse()).transpose().map_err(|_| Unreadable::Unknown)?;
        // Since then, this incident has had another world, and another story.
        let is_old = engine <= 10 && lesson == Some(LessonId::Cloudflare2020);
        let part = if is_old { Part::FirstRelease } else { part };
        let rules = rules.iter().map(|(pattern, value)| match pattern.as_str() {
            WRITTEN => Rule::read_written(value).map_err(Unreadable::Mistake),
            _ => Rule::named(pattern, value).map_err(|_| Unreadable::Unknown),
        });
        let rules = rules.collect::<Result<_, _>>()?;
        let options_exist = options.iter().all(|(name, value)| Options::default().set(name, *value).is_ok());
        let servers_fit = servers.is_none_or(|servers| (1..=9).contains(&servers));
        if !options_exist || !servers_fit || at < Time::ZERO {
            return Err(Unreadable::Unknown);
        }
        let mut now = Time::ZERO;
        let commands = commands.into_iter().map(|(ms, command)| {
            now += Span::from_ms(u64::from(ms));
            Timed { at: now, command }
        });
        let commands = commands.collect();
        Ok(Shared { engine, start: Start { lesson, part, seed, servers, rules, options, commands, at } })
    }
}

/// Why a text cannot be opened. If several places in it look like a run, the last reason of these
/// says the most.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Unreadable {
    /// It holds no share string.
    NoShare,
    /// Another release wrote it.
    OtherVersion,
    /// A link may have at most [`CHARACTERS_MAX`] characters.
    TooLong,
    /// The checksum does not match.
    Damaged,
    /// The checksum matches, but this release does not know everything in the run.
    Unknown,
    /// The run is longer than [`TIME_MAX`].
    TooLate,
    /// A visitor has written decisions for it, and they have a mistake.
    #[strum(serialize = "unknown")]
    Mistake(Mistake),
}

impl Unreadable {
    /// The end of the key of its text.
    pub const fn name(&self) -> &'static str {
        self.into_str()
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Unreadable::NoShare => {
                "there is no run in it: a shared run begins with v4, and a script with `world`"
            }
            Unreadable::OtherVersion => "another version of the playground made this shared run",
            Unreadable::TooLong => "this link is too long: it may have at most 2,048 characters",
            Unreadable::Damaged => "this shared run is incomplete or changed: copy all of it again",
            Unreadable::Unknown => "this shared run contains something that this version does not know",
            Unreadable::TooLate => "this link is longer than one simulated hour",
            Unreadable::Mistake(why) => return write!(f, "the code in this shared run has a mistake: {why}"),
        })
    }
}
