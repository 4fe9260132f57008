//! Uses the editor at random in two tabs: with edits, late replies, links, files, reloads and a storage that fills up.
//! No tab hears of the other's writes unless the test says so.

use std::collections::{BTreeMap, BTreeSet};

use model::decisions::Decision::{self, Confirmed, IsMajority};
use player::editor::{Edit, HuntNews, Input, Notice, Workspace, saved_body};
use scene::editor::tasks::Task;
use search::Rng;
use tests::sample_size;

use crate::support::editor_tab::{Disk, Tab, file_with};
use crate::support::screen::ONE_OF_FIVE;

const HOMEWORK: [Decision; 2] = [IsMajority, Confirmed];

const FILES: [&[(Decision, &str)]; 3] =
    [&[(IsMajority, "count > 1")], &[(Confirmed, "0")], &[(IsMajority, "count > 2"), (Confirmed, "1")]];

struct Browser {
    rng: Rng,
    disk: Disk,
    tabs: [Tab; 2],
    /// The newest body of each task, as the test has typed or opened it.
    newest: BTreeMap<(Workspace, Decision), String>,
    /// The functions that a hunt has passed.
    passed: BTreeSet<String>,
    edits: u32,
}

impl Browser {
    fn newest(&self, workspace: Workspace, task: Decision) -> String {
        self.newest.get(&(workspace, task)).cloned().unwrap_or_else(|| Task::of(task).starter_code())
    }

    /// A body that has not occurred before. Some do not compile.
    fn new_body(&mut self, task: Decision) -> String {
        self.edits += 1;
        let code = if self.rng.below(5) == 0 { "(".into() } else { Task::of(task).solution() };
        format!("{code} // {}", self.edits)
    }

    fn edit(&mut self, tab: usize) {
        let editor = &self.tabs[tab].editor;
        let (workspace, task) = (editor.workspace(), editor.task().decision);
        if editor.outcome().hides_code() {
            return;
        }
        let is_outdated = editor.body() != self.newest(workspace, task);
        let body = self.new_body(task);
        let edit =
            if self.rng.below(3) == 0 { Edit::Replace(body.clone()) } else { Edit::Type(body.clone()) };
        self.tabs[tab].notice = None;
        self.tabs[tab].input(Input::Edit(edit));

        if is_outdated {
            assert_eq!(self.tabs[tab].notice, Some(Notice::ChangedElsewhere));
            if self.rng.below(2) == 0 {
                return;
            }
            self.tabs[tab].input(Input::Edit(Edit::Undo));
        }
        self.newest.insert((workspace, task), body);
    }

    fn undo_and_redo(&mut self, tab: usize) {
        let tab = &mut self.tabs[tab];
        tab.input(Input::StorageChanged);
        if tab.editor.can_undo() {
            tab.input(Input::Edit(Edit::Undo));
            tab.input(Input::Edit(Edit::Redo));
        }
    }

    /// The storage refuses an edit, and has room again before the user goes on.
    fn edit_while_full(&mut self, tab: usize) {
        self.tabs[tab].input(Input::StorageChanged);
        let edits = self.edits;
        self.disk.is_full.set(true);
        self.edit(tab);
        if self.edits > edits {
            assert_eq!(self.tabs[tab].notice, Some(Notice::StorageRefused));
            assert!(self.tabs[tab].editor.has_unsaved_edits());
        }
        self.check(tab);
        self.disk.is_full.set(false);
    }

    fn import(&mut self, tab: usize) {
        let file = self.rng.pick(&FILES);
        if self.rng.below(2) == 0 {
            self.tabs[tab] = Tab::open_link(&self.disk, &HOMEWORK, &file_with(file));
        } else {
            self.tabs[tab].open_file(file);
        }
        let workspace = self.tabs[tab].editor.workspace();
        for (task, body) in file {
            self.newest.entry((workspace, *task)).or_insert_with(|| body.to_string());
        }
    }

    fn adopt(&mut self, tab: usize) {
        self.tabs[tab].input(Input::StorageChanged);
        let editor = &self.tabs[tab].editor;
        let (workspace, on_screen) = (editor.workspace(), editor.task().decision);
        let own = Tab::open(&self.disk, &HOMEWORK).editor;
        let adopted =
            HOMEWORK.into_iter().filter(|task| *task == on_screen || !own.has_passed(Task::of(*task)));
        let bodies = adopted.map(|task| (task, self.newest(workspace, task)));
        let bodies = Vec::from_iter(bodies.filter(|(task, body)| *body != Task::of(*task).starter_code()));
        self.replace_own_code(tab, Input::Adopt, bodies);
    }

    fn reset(&mut self, tab: usize) {
        self.tabs[tab].input(Input::OpenOwnCode);
        let task = self.tabs[tab].editor.task();
        self.replace_own_code(
            tab,
            Input::Edit(Edit::ResetToStarter),
            vec![(task.decision, task.starter_code())],
        );
    }

    /// Each own body that the press replaces is then under "Other code".
    fn replace_own_code(&mut self, tab: usize, press: Input, bodies: Vec<(Decision, String)>) {
        let before = HOMEWORK.map(|task| (task, self.newest(Workspace::Own, task)));
        self.newest.extend(bodies.into_iter().map(|(task, body)| ((Workspace::Own, task), body)));
        self.tabs[tab].input(press);

        let is_replaced = |(task, body): &(Decision, String)| {
            *body != self.newest(Workspace::Own, *task) && *body != Task::of(*task).starter_code()
        };
        if before.iter().any(is_replaced) {
            let mut fresh = Tab::open(&self.disk, &HOMEWORK);
            let copy = fresh.editor.other_code()[0].id;
            fresh.input(Input::OpenOtherCode(copy));
            for (task, body) in before {
                assert_eq!(fresh.editor.body_of(Task::of(task)), body);
                self.newest.insert((Workspace::Opened(copy), task), body);
            }
        }
    }

    fn switch_workspace(&mut self, tab: usize) {
        let others = Vec::from_iter(self.tabs[tab].editor.other_code().iter().map(|code| code.id));
        let is_own = self.tabs[tab].editor.workspace() == Workspace::Own;
        let input = if is_own && !others.is_empty() {
            Input::OpenOtherCode(self.rng.pick(&others))
        } else {
            Input::OpenOwnCode
        };
        self.tabs[tab].input(input);
    }

    fn end_hunt(&mut self, tab: usize) {
        let Some((_, code)) = self.tabs[tab].hunt.clone() else { return };
        if self.rng.below(3) == 0 {
            return self.tabs[tab].end_hunt(HuntNews::Found(ONE_OF_FIVE.clone()));
        }
        self.passed.insert(code);
        self.tabs[tab].end_hunt(HuntNews::Passed(9));
    }

    fn reload(&mut self, tab: usize) {
        let workspace = self.tabs[tab].editor.workspace();
        let has_link = self.tabs[tab].setup.link.is_some();
        self.tabs[tab].reload();
        // The other tab may have changed the own code that a link had, which makes it opened code.
        if has_link && workspace == Workspace::Own {
            self.tabs[tab] = Tab::open(&self.disk, &HOMEWORK);
        }
        assert_eq!(self.tabs[tab].editor.workspace(), workspace);
    }

    fn act(&mut self, tab: usize) {
        let late = self.tabs[tab].late.len() as u64;
        match self.rng.below(25) {
            0..=4 => self.edit(tab),
            5 => self.edit_while_full(tab),
            6 => self.undo_and_redo(tab),
            7 => self.import(tab),
            8 => self.adopt(tab),
            9 => self.switch_workspace(tab),
            10 => self.tabs[tab].input(Input::ChooseTask(self.rng.pick(&HOMEWORK))),
            11 => self.tabs[tab].input(Input::NextTask),
            12 => self.reload(tab),
            13..=15 => self.tabs[tab].input(Input::RunTests),
            16..=18 => self.end_hunt(tab),
            19 => self.reset(tab),
            _ if late > 0 => self.tabs[tab].deliver(self.rng.below(late) as usize),
            _ => self.tabs[tab].input(Input::StopHunt),
        }
    }

    /// The tab hands in the newest edit of each task, and calls only tested code passed.
    fn check(&mut self, tab: usize) {
        self.tabs[tab].input(Input::Download);
        let Tab { editor, download, .. } = &self.tabs[tab];
        let [first, second] = HOMEWORK.map(|task| self.newest(editor.workspace(), task));
        assert_eq!(*download, Some(file_with(&[(IsMajority, &first), (Confirmed, &second)])));
        for task in HOMEWORK.map(Task::of) {
            assert!(!editor.has_passed(task) || self.passed.contains(&task.function(&editor.body_of(task))));
        }
    }

    /// Once everything has arrived, the servers run the code on the screen, and any error belongs to it.
    fn check_at_rest(&mut self, tab: usize) {
        let tab = &mut self.tabs[tab];
        tab.input(Input::StorageChanged);
        tab.settle();
        if !tab.editor.outcome().hides_code() {
            assert_eq!(tab.running, tab.editor.code());
            assert_eq!(tab.editor.code_error().is_some(), tab.editor.body().starts_with('('));
        }
    }
}

fn use_editor(seed: u32) {
    let disk = Disk::default();
    let tabs = [Tab::open(&disk, &HOMEWORK), Tab::open(&disk, &HOMEWORK)];
    let (newest, passed) = Default::default();
    let mut browser = Browser { rng: Rng::new(seed, 0), disk, tabs, newest, passed, edits: 0 };
    for _ in 0..30 {
        let tab = browser.rng.below(2) as usize;
        for _ in 0..=browser.rng.below(6) {
            browser.act(tab);
            browser.check(tab);
        }
        if browser.rng.below(4) == 0 {
            browser.check_at_rest(tab);
        }
        for task in HOMEWORK {
            let stored = saved_body(&browser.disk, task).unwrap_or_else(|| Task::of(task).starter_code());
            assert_eq!(stored, browser.newest(Workspace::Own, task));
        }
    }
}

#[test]
fn the_newest_edit_of_each_task_is_never_lost() {
    for seed in 0..sample_size(40, 2_000) {
        println!("seed {seed}");
        use_editor(seed);
    }
}
