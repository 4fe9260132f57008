//! The twelve tasks of the editor ("Write it yourself"), one for each decision function. Each task
//! starts with plausible but wrong code and offers snippets to fix it. This module also converts between
//! function bodies and a source file. The tasks' texts are in `words/*/write.toml`.

use model::decisions::Decision;
use model::lesson::LessonId;
use model::promise::PromiseId;

pub struct Task {
    pub decision: Decision,
    /// The promise that the starter code breaks.
    pub breaks: PromiseId,
    /// A seed with which the hunt finds a short counterexample.
    pub seed: u32,
    /// The lesson that teaches this task's pattern.
    pub lesson: LessonId,
    /// The fixed code before and after the replaceable snippet.
    around: [&'static str; 2],
    /// The snippets to choose from. The starter code uses the first. An empty snippet stands for a
    /// missing line.
    pub pieces: &'static [&'static str],
    /// The index of the correct snippet.
    right: usize,
}

impl Task {
    /// The first task about the pattern of a lesson.
    pub fn about(lesson: LessonId) -> Option<&'static Task> {
        TASKS.iter().find(|task| task.lesson == lesson)
    }

    pub fn of(decision: Decision) -> &'static Task {
        TASKS.iter().find(|task| task.decision == decision).expect("each decision has a task")
    }

    /// The function body with the given snippet inserted.
    pub fn with(&self, piece: &str) -> String {
        let [before, after] = self.around;
        [before, piece, after].concat()
    }

    pub fn begins(&self) -> String {
        self.with(self.pieces[0])
    }

    pub fn answer(&self) -> String {
        self.with(self.pieces[self.right])
    }

    /// The snippet in a body, and its byte offset. `None` if the body is not the task's code with one of
    /// its snippets.
    pub fn piece<'a>(&self, body: &'a str) -> Option<(&'a str, usize)> {
        let [before, after] = self.around;
        let piece = body.strip_prefix(before)?.strip_suffix(after)?;
        self.pieces.contains(&piece).then_some((piece, before.len()))
    }

    pub fn name(&self) -> &'static str {
        self.decision.signature().name
    }

    /// The key of a text that replaces the general one for a broken promise, where that would mislead.
    pub fn specific_verdict(&self, broken: PromiseId) -> Option<&'static str> {
        // The checker only sees an order without an outcome. Here the order is not late but dropped.
        let is_dropped = self.decision == Decision::AlreadyDone && broken == PromiseId::WaitsLonger;
        is_dropped.then_some("write.order-dropped")
    }

    /// The source of the whole function, with the given body.
    pub fn function(&self, body: &str) -> String {
        [&self.head(), body, "\n}"].concat()
    }

    /// The signature line, including the opening brace and the newline.
    pub fn head(&self) -> String {
        [&self.decision.signature().head(), " {\n"].concat()
    }
}

fn without_indent(body: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines = || body.lines().filter(|line| !line.trim().is_empty());
    let least = lines().map(indent).min().unwrap_or(0);
    body.lines().map(|line| line.get(least..).unwrap_or_default()).collect::<Vec<_>>().join("\n")
}

/// Formats functions as a source file, with indented bodies. `bodies` is the inverse.
pub fn file(functions: &[(&Task, String)]) -> String {
    let function = |(task, body): &(&Task, String)| {
        let lines =
            body.lines().map(|line| if line.is_empty() { String::new() } else { format!("    {line}") });
        task.function(&lines.collect::<Vec<_>>().join("\n")) + "\n"
    };
    functions.iter().map(function).collect::<Vec<_>>().join("\n")
}

/// Extracts the body of each decision function from a saved or shared source file.
pub fn bodies(text: &str) -> Vec<(Decision, String)> {
    let body = |decision: Decision| {
        let begins = |name: &str| text.split_once(&format!("fn {name}"));
        let (_, after) = begins(decision.signature().name)?;
        let (head, after) = after.split_once('{')?;
        let mut depth = 1;
        let end = after.find(|letter| {
            depth += i32::from(letter == '{') - i32::from(letter == '}');
            depth == 0
        })?;
        let body = without_indent(after[..end].trim_matches('\n').trim_end());
        Some((decision, with_our_names(&body, head, decision)))
    };
    Decision::ALL.into_iter().filter_map(body).collect()
}

/// Renames the parameters in a body to their standard names. A file may use any names, but the editor
/// always shows the standard signature.
fn with_our_names(body: &str, head: &str, decision: Decision) -> String {
    let theirs = head.trim().trim_start_matches('(').split([',', ')']);
    let theirs = theirs.map(|name| name.split(':').next().unwrap_or_default().trim());
    let names: Vec<(&str, &str)> =
        theirs.zip(decision.signature().parameters).map(|(theirs, ours)| (theirs, ours.0)).collect();
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let (mut renamed, mut rest) = (String::new(), body);
    while let Some(letter) = rest.chars().next() {
        let is_inside = renamed.ends_with(['.', '"']) || renamed.ends_with(is_letter);
        let length = match rest.find(|letter| !is_letter(letter)) {
            Some(0) => letter.len_utf8(),
            length => length.unwrap_or(rest.len()),
        };
        let (word, after) = rest.split_at(length);
        let ours = names.iter().find(|name| name.0 == word && !is_inside).map(|name| name.1);
        renamed.push_str(ours.unwrap_or(word));
        rest = after;
    }
    renamed
}

/// All tasks in order of difficulty, from changing one operator to the boss level.
pub static TASKS: [Task; 12] = [
    Task {
        decision: Decision::IsMajority,
        breaks: PromiseId::DoneIsKept,
        seed: 50,
        lesson: LessonId::MajorityQuorum,
        around: ["count ", " servers / 2"],
        pieces: &[">=", ">", "==", "<"],
        right: 1,
    },
    Task {
        decision: Decision::Confirmed,
        breaks: PromiseId::DoneIsKept,
        seed: 1,
        lesson: LessonId::WriteAheadLog,
        around: ["log.", ""],
        pieces: &["last_index", "last_index - 1", "synced_index"],
        right: 2,
    },
    Task {
        decision: Decision::OnRequest,
        breaks: PromiseId::DoneIsKept,
        seed: 53,
        lesson: LessonId::UpdateQueue,
        around: ["if queue.waiting < queue.limit {\n  ", "\n} else {\n  \"busy\"\n}"],
        pieces: &["\"done\"", "\"wait\"", "\"busy\""],
        right: 1,
    },
    Task {
        decision: Decision::AlreadyDone,
        breaks: PromiseId::AtMostOnce,
        seed: 48,
        lesson: LessonId::IdempotentReceiver,
        around: ["", ""],
        pieces: &[
            "request.number == client.last",
            "request.number <= client.last",
            "client.done.contains(request.number)",
        ],
        right: 2,
    },
    Task {
        decision: Decision::MayBuy,
        breaks: PromiseId::MoneyAndGoods,
        seed: 12,
        lesson: LessonId::SingleServer,
        around: ["", " && shop.stock > 0"],
        pieces: &["customer.money > 0", "customer.money >= price", "price > 0"],
        right: 1,
    },
    Task {
        decision: Decision::ElectionTimeout,
        breaks: PromiseId::ServesAgain,
        seed: 7,
        lesson: LessonId::Heartbeat,
        around: ["", ""],
        pieces: &["shortest", "random", "shortest + random"],
        right: 2,
    },
    Task {
        decision: Decision::OnMessage,
        breaks: PromiseId::ServesAgain,
        seed: 1,
        lesson: LessonId::GenerationClock,
        around: ["if message.term > me.term { return \"join\"; }\n", "\"obey\""],
        pieces: &[
            "",
            "if message.term == me.term { return \"refuse\"; }\n",
            "if message.term < me.term { return \"refuse\"; }\n",
            "if message.term < me.term { return \"join\"; }\n",
        ],
        right: 2,
    },
    Task {
        decision: Decision::GrantsVote,
        breaks: PromiseId::DoneIsKept,
        seed: 1,
        lesson: LessonId::LeaderAndFollowers,
        around: [
            "if me.voted_for != 0 {\n  return me.voted_for == candidate.id;\n}\n",
            "candidate.last_index >= me.last_index",
        ],
        pieces: &[
            "",
            "if candidate.last_term > me.last_term {\n  return true;\n}\n",
            "if candidate.last_term < me.last_term {\n  return false;\n}\n",
            "if candidate.last_term != me.last_term {\n  return candidate.last_term > me.last_term;\n}\n",
        ],
        right: 3,
    },
    Task {
        decision: Decision::Fits,
        breaks: PromiseId::SameAccounts,
        seed: 44,
        lesson: LessonId::LeaderAndFollowers,
        around: ["", ""],
        pieces: &[
            "me.last_index >= previous.index",
            "me.last_index == previous.index",
            "me.term_there == previous.term",
        ],
        right: 2,
    },
    Task {
        decision: Decision::FollowerCommit,
        breaks: PromiseId::SameAccounts,
        seed: 1,
        lesson: LessonId::HighWaterMark,
        around: ["min(leader_commit, ", ")"],
        pieces: &["me.last_index", "leader_commit", "me.same_upto"],
        right: 2,
    },
    Task {
        decision: Decision::Committed,
        breaks: PromiseId::DoneIsKept,
        seed: 1,
        lesson: LessonId::MajorityQuorum,
        around: ["let sorted = copies.sorted();\nsorted[", "]"],
        pieces: &["copies.len() / 2", "copies.len() / 2 + 1", "(copies.len() - 1) / 2"],
        right: 2,
    },
    Task {
        decision: Decision::MayCommit,
        breaks: PromiseId::DoneIsKept,
        seed: 1,
        lesson: LessonId::Boss,
        around: ["", ""],
        pieces: &["true", "entry.term <= me.term", "entry.term == me.term"],
        right: 2,
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use model::decisions::SIGNATURES;
    use model::rules::{Rule, WRITTEN};

    #[test]
    fn the_functions_in_a_file_are_those_that_were_saved() {
        let saved: Vec<(&Task, String)> = TASKS.iter().map(|task| (task, task.answer())).collect();
        let bodies = bodies(&file(&saved));
        assert_eq!(bodies.len(), TASKS.len());
        for (decision, body) in bodies {
            assert_eq!(body, Task::of(decision).answer());
        }
    }

    #[test]
    fn parameters_with_other_names_get_ours() {
        let text = "fn is_majority(servers, n: number) {\n  let m = servers;\n  m > n / 2\n}
fn on_request(busy) { if busy.waiting < busy.limit { \"wait\" } else { \"busy\" } }";
        let bodies: Vec<String> = bodies(text).into_iter().map(|(_, body)| body).collect();
        assert_eq!(bodies[0], "let m = count;\nm > servers / 2");
        assert_eq!(bodies[1].trim(), "if queue.waiting < queue.limit { \"wait\" } else { \"busy\" }");
    }

    #[test]
    fn every_decision_has_a_task_whose_pieces_can_be_read() {
        assert_eq!(TASKS.len(), SIGNATURES.len());
        for (task, piece) in TASKS.iter().flat_map(|task| task.pieces.iter().map(move |piece| (task, piece)))
        {
            let body = task.with(piece);
            assert_eq!(task.piece(&body).map(|(piece, _)| piece), Some(*piece));
            Rule::read_from(WRITTEN, &task.function(&body)).unwrap_or_else(|why| panic!("{body}\n{why}"));
        }
    }
}
