//! Parses the messages that a host page posts to the embedded playground. Any page may send them, so
//! they are untrusted: an invalid message gets an error reply and changes nothing.

use super::url_params::{SPEEDS, Theme};
use model::command::{Command, Refusal};
use model::fields::{FieldError, FieldValue, Fields};
use model::lesson::LessonId;
use model::time::{AT_MS_MAX, Time};

/// The maximum size of a message, as JSON.
pub(crate) const BYTES_MAX: usize = 8 * 1024;

/// The maximum nesting depth. The deepest valid message is a partition: an object with a list of lists.
const DEPTH_MAX: usize = 3;

const REF_CHARS_MAX: usize = 32;

/// The signals that reveal.js posts to the iframes on a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideSignal {
    Start,
    Stop,
}

impl SlideSignal {
    pub fn of(text: &str) -> Option<SlideSignal> {
        match text {
            "slide:start" => Some(SlideSignal::Start),
            "slide:stop" => Some(SlideSignal::Stop),
            _ => None,
        }
    }
}

/// A command from the host page. The reply is a `state` or an `error` message.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    Play,
    Pause,
    /// Goes to the next line of the event list.
    Step,
    /// Goes to the previous line of the event list.
    Back,
    /// Starts the run again from its beginning, without its actions.
    Reset,
    /// Changes nothing; only requests the state.
    State,
    /// Goes to the state after everything due at `at`.
    Seek {
        at: Time,
        /// Lifts the limits on events and lines.
        force: bool,
    },
    /// Sets the simulated seconds per second, one of [`SPEEDS`].
    Speed {
        value: f64,
    },
    Theme {
        value: Theme,
    },
    /// Loads a lesson or a shared run into the same iframe. A share string already includes its lesson.
    Load {
        lesson: Option<LessonId>,
        share: Option<String>,
    },
    Act(Command),
    /// Shows this press of a slide or a question, counted from 0.
    Press(u32),
    /// Asks for a picture of each press.
    Pictures,
}

impl Request {
    /// Whether it changes the run, or moves to another time in it.
    pub fn moves_run(&self) -> bool {
        use Request::*;
        match self {
            Step | Back | Reset | Seek { .. } | Load { .. } | Act(_) | Press(_) => true,
            Play | Pause | State | Speed { .. } | Theme { .. } | Pictures => false,
        }
    }
}

/// Why a message was refused, for the `error` message that answers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    pub code: Refusal,
    /// A sentence for the author of the host page.
    pub text: String,
}

/// Checks the size and nesting depth of a message before it is parsed.
pub fn check_limits(json: &str) -> Result<(), Rejection> {
    if json.len() > BYTES_MAX {
        return Err(bad(format!("a message has at most {BYTES_MAX} bytes")));
    }
    if !json.starts_with('{') || depth(json) > DEPTH_MAX {
        return Err(bad("a message is a flat object".to_string()));
    }
    Ok(())
}

/// Whether the message is for the playground. Other scripts of the host page may post messages too.
pub fn is_ours(message: &Fields) -> bool {
    message.0.get("playground") == Some(&FieldValue::Number(1))
}

/// The `ref` to echo in the reply. A `ref` that is not a short string is ignored.
pub fn reference(message: &Fields) -> Option<String> {
    message.get::<String>("ref").ok().filter(|found| found.chars().count() <= REF_CHARS_MAX)
}

pub fn parse(message: &Fields) -> Result<Request, Rejection> {
    request(message).map_err(rejection)
}

fn request(message: &Fields) -> Result<Request, FieldError> {
    let text = |name| message.get::<String>(name);
    Ok(match text("cmd")?.as_str() {
        "play" => Request::Play,
        "pause" => Request::Pause,
        "step" => Request::Step,
        "back" => Request::Back,
        "reset" => Request::Reset,
        "state" => Request::State,
        "seek" => match message.get::<u32>("at")? {
            ms if ms <= AT_MS_MAX => Request::Seek {
                at: Time::from_ms(ms.into()),
                force: message.get::<Option<bool>>("force")?.unwrap_or(false),
            },
            _ => return Err(format!("a run has at most {AT_MS_MAX} ms").into()),
        },
        "speed" => match message.get::<f64>("value")? {
            value if SPEEDS.contains(&value) => Request::Speed { value },
            _ => return Err(format!("the speeds are {SPEEDS:?}").into()),
        },
        "theme" => match Theme::of(&text("value")?) {
            Some(value) => Request::Theme { value },
            None => return Err(format!("the themes are {:?}", Theme::ALL.map(Theme::name)).into()),
        },
        "load" => match (message.get::<Option<String>>("lesson")?, message.get("share")?) {
            (None, None) => return Err("load what? a lesson or a share".to_string().into()),
            (lesson, share) => Request::Load { lesson: lesson.map(|name| name.parse()).transpose()?, share },
        },
        "press" => Request::Press(message.get("press")?),
        "pictures" => Request::Pictures,
        "act" => Request::Act(Command::read(&text("action")?, message)?),
        other => return Err(format!("there is no command {other:?}").into()),
    })
}

/// Converts a parse error into a rejection. Unknown servers and clients get a separate error code.
fn rejection(error: FieldError) -> Rejection {
    let (code, text) = match error {
        FieldError::UnknownName(text) => (Refusal::NoSuchServer, text),
        FieldError::Invalid(text) => (Refusal::BadMessage, text),
    };
    Rejection { code, text: text.chars().take(200).collect() }
}

pub fn bad(text: String) -> Rejection {
    Rejection { code: Refusal::BadMessage, text }
}

/// The nesting depth of a JSON text. Brackets inside strings do not count.
fn depth(json: &str) -> usize {
    let (mut now, mut deepest, mut quoted, mut escaped) = (0_usize, 0, false, false);
    for byte in json.bytes() {
        match byte {
            _ if escaped => escaped = false,
            b'\\' if quoted => escaped = true,
            b'"' => quoted = !quoted,
            b'{' | b'[' if !quoted => now += 1,
            b'}' | b']' if !quoted => now = now.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(now);
    }
    deepest
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn fields(message: Value) -> Fields {
        serde_json::from_value(message).expect("an object")
    }

    fn parsed(message: Value) -> Result<Request, Refusal> {
        parse(&fields(message)).map_err(|bad| bad.code)
    }

    fn command(fields: &str) -> Value {
        serde_json::from_str(&format!(r#"{{"playground":1,"cmd":{fields},"ref":"r"}}"#)).unwrap()
    }

    #[test]
    fn every_command_is_understood() {
        for (fields, expected) in [
            (r#""play""#, Request::Play),
            (r#""pause""#, Request::Pause),
            (r#""step""#, Request::Step),
            (r#""back""#, Request::Back),
            (r#""reset""#, Request::Reset),
            (r#""state""#, Request::State),
            (r#""seek","at":1500"#, Request::Seek { at: Time::from_ms(1500), force: false }),
            (r#""seek","at":0,"force":true"#, Request::Seek { at: Time::ZERO, force: true }),
            (r#""speed","value":0.25"#, Request::Speed { value: 0.25 }),
            (r#""press","press":3"#, Request::Press(3)),
            (r#""speed","value":4"#, Request::Speed { value: 4.0 }),
            (r#""theme","value":"projector""#, Request::Theme { value: Theme::Projector }),
            (
                r#""load","lesson":"heartbeat""#,
                Request::Load { lesson: Some(LessonId::Heartbeat), share: None },
            ),
            (r#""load","share":"v2AB""#, Request::Load { lesson: None, share: Some("v2AB".to_string()) }),
            (r#""act","action":"crash-leader""#, Request::Act(Command::CrashLeader)),
        ] {
            assert_eq!(parsed(command(fields)), Ok(expected), "{fields}");
        }
    }

    #[test]
    fn every_lesson_can_be_loaded_by_its_name() {
        let load = |name: &str| match parsed(command(&format!(r#""load","lesson":"{name}""#))) {
            Ok(Request::Load { lesson, .. }) => lesson,
            other => panic!("{name}: {other:?}"),
        };
        for lesson in LessonId::ALL.iter().chain(LessonId::INCIDENTS) {
            assert_eq!(load(lesson.name()), Some(*lesson));
        }
    }

    #[test]
    fn action_fields_are_at_the_top_level_of_the_message() {
        let partition = r#""act","action":"partition","groups":[["A","B"],["C"]],"customers":"A""#;
        let Ok(Request::Act(Command::Partition { groups, customers })) = parsed(command(partition)) else {
            panic!("a partition was not understood");
        };
        assert_eq!((groups.len(), groups[0].len()), (2, 2));
        assert_eq!(customers.map(|server| server.letter()), Some('A'));
        let buy = r#""act","action":"buy","client":"client-124","item":"magic-shield""#;
        assert!(matches!(
            parsed(command(buy)),
            Ok(Request::Act(Command::Buy { count: None, server: None, .. }))
        ));
    }

    #[test]
    fn a_bad_message_gets_an_error_code() {
        for fields in [
            r#""dance""#,
            r#"7"#,
            r#""load""#,
            r#""load","lesson":"juggling""#,
            r#""load","share":7"#,
            r#""act""#,
            r#""act","action":"crash""#,
            r#""act","action":"crash","server":7"#,
            r#""act","action":"buy","client":"client-123","item":"moon""#,
            r#""act","action":"partition","groups":"all""#,
            r#""seek""#,
            r#""seek","at":"noon""#,
            r#""seek","at":-1"#,
            r#""seek","at":1.5"#,
            r#""seek","at":1e300"#,
            r#""seek","at":3600001"#,
            r#""speed","value":3"#,
            r#""speed","value":"fast""#,
            r#""theme","value":"pink""#,
        ] {
            assert_eq!(parsed(command(fields)), Err(Refusal::BadMessage), "{fields}");
        }
        for fields in
            [r#""act","action":"crash","server":"Z""#, r#""act","action":"retry","client":"client-9""#]
        {
            assert_eq!(parsed(command(fields)), Err(Refusal::NoSuchServer), "{fields}");
        }
    }

    #[test]
    fn the_ref_is_found_even_in_a_bad_message() {
        assert_eq!(
            reference(&fields(json!({"playground": 1, "cmd": "dance", "ref": "r-1"}))),
            Some("r-1".to_string())
        );
        for message in [json!({"cmd": "play"}), json!({"ref": 7}), json!({"ref": "x".repeat(33)})] {
            assert_eq!(reference(&fields(message.clone())), None, "{message}");
        }
    }

    #[test]
    fn messages_of_other_scripts_are_ignored() {
        assert!(is_ours(&fields(json!({"playground": 1}))));
        for message in [json!({}), json!({"playground": 2}), json!({"playground": "1"})] {
            assert!(!is_ours(&fields(message.clone())), "{message}");
        }
    }

    #[test]
    fn long_and_deep_messages_are_refused() {
        assert_eq!(check_limits(r#"{"groups":[["A"],["B"]],"ref":"[[[[\"[[[["}"#), Ok(()));
        assert!(check_limits(&"[".repeat(BYTES_MAX)).is_err());
        assert!(check_limits(r#"{"a":[[[1]]]}"#).is_err());
        assert!(check_limits("[1]").is_err(), "serde would take a list for the fields of a struct");
        assert!(check_limits(&format!(r#"{{"ref":"{}"}}"#, "x".repeat(BYTES_MAX))).is_err());
    }

    #[test]
    fn a_deck_sends_two_signals() {
        assert_eq!(SlideSignal::of("slide:start"), Some(SlideSignal::Start));
        assert_eq!(SlideSignal::of("slide:stop"), Some(SlideSignal::Stop));
        assert_eq!(SlideSignal::of("slide:"), None);
    }
}
