//! Maps server names to indexes during parsing. Afterwards it sorts the servers by name and renumbers
//! the events, so that the order does not depend on which server appears first.

use model::frame::recording::LocalizedText;

use crate::event::{Event, Member, Members};
use crate::text::localized;

#[derive(Default)]
pub(crate) struct Names {
    names: Vec<String>,
    /// The servers that wrote a line, sent or received a message, or are listed as voters.
    seen: Members,
}

impl Names {
    /// Returns the index for a name, and registers the server if it is new.
    ///
    /// # Errors
    ///
    /// Fails if there are too many servers.
    pub(crate) fn member(&mut self, name: &str) -> Result<Member, LocalizedText> {
        let member = self.number(name)?;
        self.seen.add(member);
        Ok(member)
    }

    /// Returns the index of a server that is already registered.
    pub(crate) fn find(&self, name: &str) -> Option<Member> {
        self.names.iter().position(|known| known == name).map(|number| number as Member)
    }

    /// Resolves the value of a vote field. Returns `None` for values that mean "no vote".
    pub(crate) fn candidate(&mut self, name: &str) -> Result<Option<Member>, LocalizedText> {
        // Rust implementations often print an `Option`.
        let name = name.strip_circumfix("Some(", ')').unwrap_or(name);
        let is_nobody = matches!(name.to_ascii_lowercase().as_str(), "" | "-1" | "none" | "null" | "nil");
        if is_nobody { Ok(None) } else { self.number(name).map(Some) }
    }

    fn number(&mut self, name: &str) -> Result<Member, LocalizedText> {
        let known = self.names.iter().position(|known| known == name);
        let number = known.unwrap_or_else(|| {
            self.names.push(name.to_string());
            self.names.len() - 1
        });
        match number {
            0..Members::MAX => Ok(number as Member),
            _ => Err(localized("refused.too-many", &[("most", Members::MAX.to_string())])),
        }
    }

    /// Sorts the servers by name, numerically if possible, and renumbers `events`. Returns the sorted
    /// names.
    pub(crate) fn sort<'e>(self, events: impl Iterator<Item = &'e mut Event>) -> Vec<String> {
        // Most implementations write 0 for "no vote", but some have a server 0.
        let exists = |member: &usize| self.names[*member] != "0" || self.seen.has(*member as Member);
        let mut order: Vec<usize> = (0..self.names.len()).filter(exists).collect();
        order.sort_by_key(|member| {
            let name = &self.names[*member];
            (name.parse::<u64>().unwrap_or(u64::MAX), name)
        });
        let position = |old: Member| order.iter().position(|member| *member == usize::from(old));
        let positions: Vec<Option<Member>> = (0..self.names.len())
            .map(|old| position(old as Member).map(|position| position as Member))
            .collect();
        let new = |old: Member| positions[usize::from(old)].expect("a server that was seen exists");
        for event in events {
            event.server = new(event.server);
            event.vote = event.vote.and_then(|vote| positions[usize::from(vote)]);
            event.leader = event.leader.map(new);
            event.hint = event.hint.and_then(|hint| hint.with_server(hint.server().copied().map(new)));
            let voters = (0..positions.len() as Member).filter(|old| event.voters.has(*old));
            event.voters = voters.map(new).collect();
            if let Some(message) = &mut event.message {
                (message.from, message.to) = (new(message.from), new(message.to));
            }
            if let Some(symptom) = &mut event.symptom {
                symptom.other = symptom.other.map(new);
            }
        }
        // A line break in a name would forge a line of the report.
        order.iter().map(|member| self.names[*member].replace(char::is_control, "\u{fffd}")).collect()
    }
}
