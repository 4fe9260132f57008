//! Generates the home page's list of lessons, with their thumbnails.

use anyhow::Result;
use model::lesson::LessonId;
use model::words::Words;

use driver::lesson::Lesson;
use scene::editor::tasks::Task;

use crate::html::Html;
use crate::thumbnails;

/// The ordered list of lessons, under a heading with a link to the "Look inside" panels.
pub fn path(words: &Words, home: &str) -> Result<Html> {
    let path = LessonList { words, home };
    let stations =
        LessonId::ALL.iter().map(|lesson| path.lesson_item(*lesson)).collect::<Result<Vec<Html>>>()?;
    let heading = Html::element("h2", &[], path.text_of("path.heading"));
    let subtitle = Html::element("p", &[], path.text_of("path.subtitle"));
    let panels_link = Html::element("a", &[("href", "#panels")], path.text_of("table.inside"));
    Ok(Html::concat([
        Html::element("header", &[], Html::concat([heading, panels_link, subtitle])),
        Html::element("ol", &[], Html::concat(stations)),
    ]))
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

    /// One item of the lesson list. In the browser, the app marks completed lessons and the next one.
    fn lesson_item(&self, lesson: LessonId) -> Result<Html> {
        let url = format!("{}{lesson}/", self.home);
        let label =
            Html::concat([self.title(lesson), Html::text(" "), self.text_of(&format!("path.{lesson}"))]);
        let label = Html::element("span", &[], label);
        let play = Html::element("b", &[("class", "gold")], self.text_of("path.play"));
        let decision = Task::for_lesson(lesson).map_or("", Task::name);
        let user_code = Html::element("code", &[("data-own", decision), ("hidden", "")], Html::default());
        let link = Html::element(
            "a",
            &[("href", &url)],
            Html::concat([thumbnails::picture(lesson)?, label, play, user_code]),
        );
        let endings: Vec<&str> = Lesson::of(lesson).endings().map(|ending| ending.name).collect();
        let endings = endings.join(" ");
        let found = [("class", "unseen"), ("data-found", lesson.name()), ("data-endings", &endings)];
        let found = Html::element("span", &found, Html::default());
        let attributes: &[(&str, &str)] = if lesson.number() == 1 { &[("class", "now")] } else { &[] };
        Ok(Html::element("li", attributes, Html::concat([link, found])))
    }

    /// The lesson's number and the name of its pattern, with Raft's name for it set apart. The boss level
    /// and the bonus level have no number.
    fn title(&self, lesson: LessonId) -> Html {
        let pattern = self.words.text(&format!("pattern.{lesson}")).to_string();
        let (name, alias) = pattern.split_at(pattern.find('(').unwrap_or(pattern.len()));
        let is_numbered = lesson.number() < LessonId::Boss.number();
        let number = if is_numbered { lesson.number().to_string() } else { String::new() };
        let small = |text: &str| match text {
            "" => Html::default(),
            _ => Html::element("small", &[], Html::text(text)),
        };
        let name = Html::text(&format!(" {} ", name.trim_end()));
        Html::element("strong", &[], Html::concat([small(&number), name, small(alias)]))
    }
}
