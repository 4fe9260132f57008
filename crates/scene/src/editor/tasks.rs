//! The twelve tasks of the editor ("Write it yourself"), one for each decision function. Each task
//! starts with plausible but wrong code and offers snippets to fix it. This module also converts between
//! function bodies and a source file. The tasks' texts are in `locales/*/write.toml`.

use model::clause::Clause;
use model::decisions::{Decision, SIGNATURES, find_definitions, without_integer_ceil};
use model::lesson::LessonId;
use model::promise::PromiseId;

pub struct Task {
    pub decision: Decision,
    /// How the starter code fails.
    pub breaks: Clause,
    /// A seed with which the hunt finds a short counterexample.
    pub seed: u32,
    /// The lesson that teaches this task's pattern.
    pub lesson: LessonId,
    /// The fixed code before and after the replaceable snippet.
    surrounding_code: [&'static str; 2],
    /// The snippets to choose from. The starter code uses the first. An empty snippet stands for a
    /// missing line.
    pub snippets: &'static [&'static str],
    /// The index of the correct snippet.
    correct_index: usize,
}

impl Task {
    /// The first task about the pattern of a lesson.
    pub fn for_lesson(lesson: LessonId) -> Option<&'static Task> {
        TASKS.iter().find(|task| task.lesson == lesson)
    }

    pub fn of(decision: Decision) -> &'static Task {
        TASKS.iter().find(|task| task.decision == decision).expect("each decision has a task")
    }

    /// The function body with the given snippet inserted.
    pub fn body_with(&self, snippet: &str) -> String {
        let [before, after] = self.surrounding_code;
        [before, snippet, after].concat()
    }

    pub fn starter_code(&self) -> String {
        self.body_with(self.snippets[0])
    }

    pub fn solution(&self) -> String {
        self.body_with(self.snippets[self.correct_index])
    }

    /// The snippet in a body, and its byte offset. `None` if the body is not the task's code with one of
    /// its snippets.
    pub fn snippet<'a>(&self, body: &'a str) -> Option<(&'a str, usize)> {
        let [before, after] = self.surrounding_code;
        let snippet = body.strip_circumfix(before, after)?;
        self.snippets.contains(&snippet).then_some((snippet, before.len()))
    }

    pub fn name(&self) -> &'static str {
        self.decision.signature().name
    }

    /// The source of the whole function, with the given body.
    pub fn function(&self, body: &str) -> String {
        [&self.head(), body, "\n}"].concat()
    }

    /// The body, if the text is this task's whole function and nothing else.
    pub fn body_of(&self, text: &str) -> Option<String> {
        let [definition] = &find_definitions(text, &SIGNATURES)[..] else { return None };
        let around = (text[..definition.range.start].trim(), text[definition.body.end..].trim());
        let (decision, body) = bodies_of_file(text).pop()?;
        (decision == self.decision && around == ("", "}")).then_some(body)
    }

    /// The signature line, including the opening brace and the newline.
    pub fn head(&self) -> String {
        [&self.decision.signature().header(), " {\n"].concat()
    }
}

fn without_indent(body: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines = || body.lines().filter(|line| !line.trim().is_empty());
    let least = lines().map(indent).min().unwrap_or(0);
    body.lines().map(|line| line.get(least..).unwrap_or_default()).collect::<Vec<_>>().join("\n")
}

/// Formats functions as a source file, with indented bodies. `bodies` is the inverse.
pub fn source_file(functions: &[(&Task, String)]) -> String {
    let function = |(task, body): &(&Task, String)| {
        let lines =
            body.lines().map(|line| if line.is_empty() { String::new() } else { format!("    {line}") });
        task.function(&lines.collect::<Vec<_>>().join("\n")) + "\n"
    };
    functions.iter().map(function).collect::<Vec<_>>().join("\n")
}

/// Extracts the body of each decision function from a saved or shared source file. A file may rename the
/// parameters, but the editor always shows the standard signature, so the bodies use the standard names.
pub fn bodies(text: &str) -> Vec<(Decision, String)> {
    let definitions = find_definitions(text, &SIGNATURES);
    let body = |decision: Decision| {
        let definition = definitions.iter().find(|found| found.signature == Some(decision as usize))?;
        let body =
            definition.standard_body(text, decision.signature()).replace("\r\n", "\n").replace('\r', "\n");
        Some((decision, without_indent(body.trim_matches('\n').trim_end())))
    };
    Decision::ALL.into_iter().filter_map(body).collect()
}

/// The decision function with which a source file begins.
pub fn first_function(text: &str) -> Option<Decision> {
    find_definitions(text, &SIGNATURES).iter().find_map(|found| found.signature).map(|nth| Decision::ALL[nth])
}

/// Like [`bodies`], for a file that the user opens or pastes, which may be written in another language.
pub fn bodies_of_file(text: &str) -> Vec<(Decision, String)> {
    bodies(&without_integer_ceil(text, &SIGNATURES))
}

/// All tasks in order of difficulty, from changing one operator to the boss level.
pub static TASKS: [Task; 12] = [
    Task {
        decision: Decision::IsMajority,
        breaks: Clause::PurchaseLost,
        seed: 16,
        lesson: LessonId::MajorityQuorum,
        surrounding_code: ["count ", " servers / 2"],
        snippets: &[">=", ">", "==", "<"],
        correct_index: 1,
    },
    Task {
        decision: Decision::Confirmed,
        breaks: Clause::PurchaseLost,
        seed: 1,
        lesson: LessonId::WriteAheadLog,
        surrounding_code: ["log.", ""],
        snippets: &["last_index", "last_index - 1", "synced_index"],
        correct_index: 2,
    },
    Task {
        decision: Decision::OnRequest,
        breaks: Clause::PurchaseLost,
        seed: 1,
        lesson: LessonId::UpdateQueue,
        surrounding_code: ["if queue.waiting < queue.limit {\n  ", "\n} else {\n  \"busy\"\n}"],
        snippets: &["\"done\"", "\"wait\"", "\"busy\""],
        correct_index: 1,
    },
    Task {
        decision: Decision::AlreadyDone,
        breaks: Clause::AppliedTwice,
        seed: 1,
        lesson: LessonId::IdempotentReceiver,
        surrounding_code: ["", ""],
        snippets: &[
            "request.number == client.last",
            "request.number <= client.last",
            "client.done.contains(request.number)",
        ],
        correct_index: 2,
    },
    Task {
        decision: Decision::MayBuy,
        breaks: Clause::Overdrawn,
        seed: 1,
        lesson: LessonId::SingleServer,
        surrounding_code: ["", " && shop.stock > 0"],
        snippets: &["customer.money > 0", "customer.money >= price", "price > 0"],
        correct_index: 1,
    },
    Task {
        decision: Decision::ElectionTimeout,
        breaks: Clause::NothingCommitted,
        seed: 2,
        lesson: LessonId::Heartbeat,
        surrounding_code: ["", ""],
        snippets: &["shortest", "random", "shortest + random"],
        correct_index: 2,
    },
    Task {
        decision: Decision::OnMessage,
        breaks: Clause::NothingCommitted,
        seed: 3,
        lesson: LessonId::GenerationClock,
        surrounding_code: ["if message.term > me.term { return \"join\"; }\n", "\"obey\""],
        snippets: &[
            "",
            "if message.term == me.term { return \"refuse\"; }\n",
            "if message.term < me.term { return \"refuse\"; }\n",
            "if message.term < me.term { return \"join\"; }\n",
        ],
        correct_index: 2,
    },
    Task {
        decision: Decision::GrantsVote,
        breaks: Clause::PurchaseLost,
        seed: 1,
        lesson: LessonId::LeaderAndFollowers,
        surrounding_code: [
            "if me.voted_for != 0 {\n  return me.voted_for == candidate.id;\n}\n",
            "candidate.last_index >= me.last_index",
        ],
        snippets: &[
            "",
            "if candidate.last_term > me.last_term {\n  return true;\n}\n",
            "if candidate.last_term < me.last_term {\n  return false;\n}\n",
            "if candidate.last_term != me.last_term {\n  return candidate.last_term > me.last_term;\n}\n",
        ],
        correct_index: 3,
    },
    Task {
        decision: Decision::Fits,
        breaks: Clause::Whole(PromiseId::SameAccounts),
        seed: 4,
        lesson: LessonId::LeaderAndFollowers,
        surrounding_code: ["", ""],
        snippets: &[
            "me.last_index >= previous.index",
            "me.last_index == previous.index",
            "me.term_there == previous.term",
        ],
        correct_index: 2,
    },
    Task {
        decision: Decision::FollowerCommit,
        breaks: Clause::Whole(PromiseId::SameAccounts),
        seed: 4,
        lesson: LessonId::HighWaterMark,
        surrounding_code: ["min(leader_commit, ", ")"],
        snippets: &["me.last_index", "leader_commit", "me.same_upto"],
        correct_index: 2,
    },
    Task {
        decision: Decision::Committed,
        breaks: Clause::PurchaseLost,
        seed: 1,
        lesson: LessonId::MajorityQuorum,
        surrounding_code: ["let sorted = copies.sorted();\nsorted[", "]"],
        snippets: &["copies.len() / 2", "copies.len() / 2 + 1", "(copies.len() - 1) / 2"],
        correct_index: 2,
    },
    Task {
        decision: Decision::MayCommit,
        breaks: Clause::PurchaseLost,
        seed: 1,
        lesson: LessonId::Boss,
        surrounding_code: ["", ""],
        snippets: &["true", "entry.term <= me.term", "entry.term == me.term"],
        correct_index: 2,
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use model::rules::{Rule, WRITTEN};

    #[test]
    fn function_bodies_round_trip_through_a_file() {
        let saved: Vec<(&Task, String)> = TASKS.iter().map(|task| (task, task.solution())).collect();
        let bodies = bodies(&source_file(&saved));
        assert_eq!(bodies.len(), TASKS.len());
        for (decision, body) in bodies {
            assert_eq!(body, Task::of(decision).solution());
        }
    }

    #[test]
    fn only_the_whole_function_of_the_task_is_reduced_to_its_body() {
        let task = Task::of(Decision::IsMajority);
        let whole = "fn is_majority(k, n) {\n    k > n / 2\n}\n";
        assert_eq!(task.body_of(whole).as_deref(), Some("count > servers / 2"));
        assert_eq!(Task::of(Decision::Confirmed).body_of(whole), None);
        for text in ["count > 1", "fn is_majority(k, n) { if k > n { true }", &format!("// Mine.\n{whole}")] {
            assert_eq!(task.body_of(text), None, "{text}");
        }
    }

    #[test]
    fn parameters_get_their_standard_names() {
        let text = "fn is_majority(k, n: number) {\n  let m = k;\n  m > n / 2\n}
fn on_request(busy) { if busy.waiting < busy.limit { \"wait\" } else { \"busy\" } }";
        let bodies: Vec<String> = bodies(text).into_iter().map(|(_, body)| body).collect();
        assert_eq!(bodies[0], "let m = count;\nm > servers / 2");
        assert_eq!(bodies[1].trim(), "if queue.waiting < queue.limit { \"wait\" } else { \"busy\" }");
    }

    #[test]
    fn comments_and_longer_names_are_not_functions() {
        let text = "// fn confirmed(log) { 0 }\nfn confirmed_old(log) { 1 }\nfn confirmed(l) {\n  // l }\n  let log = 2;\n  l.last_index - log\n}";
        let body = "// l }\nlet log_2 = 2;\nlog.last_index - log_2";
        assert_eq!(bodies(text), [(Decision::Confirmed, body.to_string())]);
    }

    #[test]
    fn every_decision_has_a_task_whose_snippets_compile() {
        assert_eq!(TASKS.len(), SIGNATURES.len());
        for (task, snippet) in
            TASKS.iter().flat_map(|task| task.snippets.iter().map(move |snippet| (task, snippet)))
        {
            let body = task.body_with(snippet);
            assert_eq!(task.snippet(&body).map(|(snippet, _)| snippet), Some(*snippet));
            Rule::read_from(WRITTEN, &task.function(&body)).unwrap_or_else(|why| panic!("{body}\n{why}"));
        }
    }
}
