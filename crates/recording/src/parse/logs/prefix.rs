//! Finds the host, pod or container that tools write before each line when they combine the logs of several
//! servers.

use super::offset;
use crate::parse::timestamp;

const NAME_BYTES_MAX: usize = 128;

/// Words that a program itself writes before or after its time.
const LEVELS: [&str; 10] =
    ["trace", "debug", "info", "notice", "warn", "warning", "err", "error", "fatal", "raft"];

pub(super) const WEEKDAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/// Returns an empty string if the line has no such prefix.
pub(super) fn of(line: &str) -> &str {
    let line = line.trim_start();
    // `kubectl logs --prefix` writes `[pod/etcd-0/etcd] `, and Docker Compose `etcd1  | `.
    if let Some((name, _)) = line.split_once("] ").filter(|(name, _)| name.starts_with("[pod/")) {
        return &name[1..];
    }
    if let Some(name) = line.split_once('|').map(|(name, _)| name.trim_end()).filter(|name| is_name(name)) {
        return name;
    }
    let line = without_weekday(line);
    let words: Vec<&str> = line.split_whitespace().take(8).collect();
    let rest = |nth: usize| &line[offset(line, words[nth])..];
    let begins_log =
        |nth: &usize| words[*nth].starts_with('{') || timestamp::begins(rest(*nth).trim_start_matches('['));
    match (0..words.len()).find(begins_log) {
        // After its own time, syslog writes the host and the program: `node-1 etcd[812]:` or `node-1 etcd:`.
        Some(0) if !words[0].starts_with('{') => {
            let after_time = words.iter().position(|word| word.contains(':')).map_or(0, |time| time + 1);
            match words[after_time..] {
                [host, program, ..] if is_name(host) && program.ends_with(':') => host,
                [zone, host, program, ..] if is_zone(zone) && is_name(host) && program.ends_with(':') => host,
                _ => "",
            }
        }
        // A host name, or stern's pod and container.
        Some(count @ 1..=3) if words[..count].iter().all(|word| is_name(word.trim_end_matches(':'))) => {
            line[..line.len() - rest(count).len()].trim_end().trim_end_matches(':')
        }
        _ => words
            .windows(2)
            .find(|pair| pair[1].ends_with("]:") && pair[1].contains('['))
            .map_or("", |pair| pair[0]),
    }
}

/// The program that syslog names after the host, as in `node-1 etcd[812]:`, or else an empty string.
pub(super) fn program<'a>(line: &'a str, host: &str) -> &'a str {
    let tag = line.split_whitespace().take(8).skip(1).skip_while(|word| *word != host).nth(1);
    tag.and_then(|tag| tag.strip_suffix(':')?.split('[').next()).unwrap_or_default()
}

/// `journalctl -o short-full` and `date` write the weekday before the date.
fn without_weekday(line: &str) -> &str {
    match line.split_once(' ') {
        Some((day, rest)) if WEEKDAYS.contains(&day) && timestamp::begins(rest) => rest,
        _ => line,
    }
}

/// Whether a word is a time zone, such as `UTC` or `+09`.
pub(super) fn is_zone(word: &str) -> bool {
    let is_offset = word.strip_prefix(['+', '-']).is_some_and(|hours| hours.parse::<u16>().is_ok());
    let is_level = LEVELS.iter().any(|level| level.eq_ignore_ascii_case(word));
    is_offset
        || ((3..=5).contains(&word.len()) && word.bytes().all(|it| it.is_ascii_uppercase()) && !is_level)
}

pub(super) fn is_name(word: &str) -> bool {
    let is_allowed = |character: char| character.is_alphanumeric() || "-_./".contains(character);
    let is_address = word.parse::<std::net::Ipv4Addr>().is_ok();
    (2..NAME_BYTES_MAX).contains(&word.len())
        && word.chars().all(is_allowed)
        && (is_address || word.contains(char::is_alphabetic))
        && !LEVELS.iter().any(|level| level.eq_ignore_ascii_case(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_names_that_tools_add_are_prefixes() {
        let text = "2026-03-01T10:00:00.000Z [INFO]  raft: entering follower state";
        for (before, expected) in [
            ("", ""),
            ("[pod/vault-0/vault] ", "pod/vault-0/vault"),
            ("vault1  | ", "vault1"),
            ("vault-0 vault ", "vault-0 vault"),
            ("prod vault-0 vault ", "prod vault-0 vault"),
            ("node-1: ", "node-1"),
            ("10.0.0.1 ", "10.0.0.1"),
            ("Mar  1 10:00:00 node-1 nomad: ", "node-1"),
            ("2026-03-01T10:00:00+0000 node-1 nomad[812]: ", "node-1"),
            ("Sun 2026-03-01 10:00:00 UTC node-1 nomad[812]: ", "node-1"),
            ("Sun 2026-03-01 10:00:00 +09 node-1 nomad: ", "node-1"),
            ("Sun ", ""),
            ("2026-03-01T10:00:00.1Z stderr F ", ""),
            ("1772359200100\t", ""),
            ("INFO ", ""),
            ("level=info ", ""),
        ] {
            assert_eq!(of(&format!("{before}{text}")), expected, "{before}");
        }
        assert_eq!(of("vault-0 vault {\"@level\":\"info\"}"), "vault-0 vault");
        for line in [
            "2026/03/01 10:00:00 INFO raft: a",
            "2026-03-01 10:00:00.1 W | wal: a",
            "raft2026/03/01 10:00:00 INFO: a",
        ] {
            assert_eq!(of(line), "", "{line}");
        }
    }
}
