//! Generates two sections of the home page: the list of lessons with their thumbnails, and the
//! principles that the lessons teach.

use anyhow::Result;
use model::lesson::LessonId;
use model::words::Words;

use scene::editor::tasks::Task;
use simulation::lesson::Lesson;

use crate::html::Html;
use crate::thumbnails;

/// Each principle's text key, the lesson whose pattern applies it, and the promise that it keeps.
const PRINCIPLES: [(&str, LessonId, &str); 8] = [
    ("durability", LessonId::WriteAheadLog, "done-is-kept"),
    ("one-source", LessonId::LeaderAndFollowers, "same-order"),
    ("detection", LessonId::Heartbeat, "serves-again"),
    ("versions", LessonId::GenerationClock, "one-leader-per-generation"),
    ("majority", LessonId::MajorityQuorum, "committed-stays"),
    ("explicit", LessonId::HighWaterMark, "latest-is-latest"),
    ("asynchronous", LessonId::UpdateQueue, "money-and-goods"),
    ("idempotence", LessonId::IdempotentReceiver, "at-most-once"),
];

/// The ordered list of lessons, under a heading with a link to the "Look inside" panels.
pub fn path(words: &Words, home: &str) -> Result<Html> {
    let path = LessonList { words, home };
    let stations =
        LessonId::ALL.iter().map(|lesson| path.lesson_item(*lesson)).collect::<Result<Vec<Html>>>()?;
    let panels_link = Html::element("a", &[("href", "#panels")], path.text_of("table.inside"));
    Ok(Html::concat([
        Html::element("header", &[], Html::concat([path.heading("path.heading"), panels_link])),
        Html::element("ol", &[], Html::concat(stations)),
    ]))
}

pub fn principles(words: &Words, home: &str) -> Html {
    let path = LessonList { words, home };
    let principles = PRINCIPLES.iter().map(|(key, lesson, promise)| path.principle(key, *lesson, promise));
    let list = Html::element("ul", &[("class", "principles")], Html::concat(principles));
    Html::concat([path.heading("path.principles"), list])
}

struct LessonList<'a> {
    words: &'a Words,
    /// The relative URL of the home page in this language.
    home: &'a str,
}

impl LessonList<'_> {
    fn text_of(&self, key: &str) -> Html {
        Html::text(self.words.text(key))
    }

    fn heading(&self, key: &str) -> Html {
        Html::element("h2", &[], self.text_of(key))
    }

    /// One item of the lesson list. In the browser, the app marks completed lessons and the next one.
    fn lesson_item(&self, lesson: LessonId) -> Result<Html> {
        let url = format!("{}{lesson}/", self.home);
        let label = Html::element("span", &[], self.text_of(&format!("path.{lesson}")));
        let play = Html::element("b", &[("class", "gold")], self.text_of("path.play"));
        let decision = Task::for_lesson(lesson).map_or("", Task::name);
        let user_code = Html::element("code", &[("data-own", decision), ("hidden", "")], Html::default());
        let link = Html::element(
            "a",
            &[("href", &url)],
            Html::concat([thumbnails::picture(lesson)?, label, play, user_code]),
        );
        let endings: Vec<&str> = Lesson::of(lesson).game.endings.iter().map(|ending| ending.name).collect();
        let endings = endings.join(" ");
        let found = [("class", "unseen"), ("data-found", lesson.name()), ("data-endings", &endings)];
        let found = Html::element("span", &found, Html::default());
        let attributes: &[(&str, &str)] = if lesson.number() == 1 { &[("class", "now")] } else { &[] };
        Ok(Html::element("li", attributes, Html::concat([link, found])))
    }

    fn principle(&self, key: &str, lesson: LessonId, promise: &str) -> Html {
        let name = Html::element("strong", &[], self.text_of(&format!("path.principle.{key}")));
        let why =
            Html::element("span", &[("class", "line")], self.text_of(&format!("path.principle.{key}-why")));
        let kept = Html::concat([self.pattern(lesson), Html::text(" · "), self.promise(promise)]);
        Html::element("li", &[], Html::concat([name, why, Html::element("span", &[("class", "kept")], kept)]))
    }

    fn pattern(&self, lesson: LessonId) -> Html {
        let url = format!("{}{lesson}/", self.home);
        Html::element("a", &[("href", &url)], self.text_of(&format!("pattern.{lesson}")))
    }

    fn promise(&self, name: &str) -> Html {
        self.text_of(&format!("promise.{name}"))
    }
}
