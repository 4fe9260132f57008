//! The editor of "Write it yourself": its tabs, its storage and its late replies.

use std::collections::BTreeSet;

use driver::Driver;
use grading::{Class, File};
use model::decisions::Decision::{self, Confirmed, GrantsVote, IsMajority, MayCommit};
use model::wire::ToWorker;
use player::editor::{Address, Edit, HuntNews, Input, Notice, Outcome, Storage, Workspace};
use scene::editor::tasks::Task;

use crate::support::editor_tab::{Disk, Tab, file_with};
use crate::support::screen::ONE_OF_FIVE;

const HOMEWORK: [Decision; 2] = [IsMajority, GrantsVote];
const SOLVED: &str = "count > servers / 2";

fn own_body(disk: &Disk, decision: Decision) -> Option<String> {
    player::editor::saved_body(disk, decision)
}

#[test]
fn a_tab_that_has_heard_nothing_hands_in_the_newest_code_of_every_task() {
    let disk = Disk::default();
    let (mut old, mut new) = (Tab::open(&disk, &HOMEWORK), Tab::open(&disk, &HOMEWORK));
    new.solve(SOLVED);
    new.input(Input::NextTask);
    new.type_text("true");

    old.input(Input::Download);
    assert_eq!(old.download, Some(file_with(&[(IsMajority, SOLVED), (GrantsVote, "true")])));
    assert_eq!(old.notice, Some(Notice::Submitted { passed: 1, of: 2 }));
    assert_eq!(old.editor.body(), SOLVED);
}

#[test]
fn a_key_in_an_outdated_tab_does_not_replace_the_stored_code() {
    let disk = Disk::default();
    let (mut old, mut new) = (Tab::open(&disk, &HOMEWORK), Tab::open(&disk, &HOMEWORK));
    new.type_text(SOLVED);
    let with_space = old.editor.body() + " ";
    old.type_text(&with_space);
    assert_eq!(own_body(&disk, IsMajority).as_deref(), Some(SOLVED));
    assert_eq!(old.notice, Some(Notice::ChangedElsewhere));

    old.input(Input::Edit(Edit::Undo));
    assert_eq!(old.editor.body(), with_space);
}

#[test]
fn a_hunt_passes_only_the_code_that_it_has_tested() {
    let disk = Disk::default();
    let (mut testing, mut other) = (Tab::open(&disk, &HOMEWORK), Tab::open(&disk, &HOMEWORK));
    testing.type_text(SOLVED);
    testing.input(Input::RunTests);
    testing.settle();
    other.input(Input::StorageChanged);
    other.type_text("true");

    testing.end_hunt(HuntNews::Passed(9));
    testing.settle();
    assert_eq!(testing.editor.outcome(), &Outcome::Running);
    assert!(!testing.editor.has_passed(Task::of(IsMajority)));
}

#[test]
fn a_late_reply_says_nothing_about_newer_code() {
    let mut tab = Tab::open(&Disk::default(), &HOMEWORK);
    tab.input(Input::Edit(Edit::Replace("count >".into())));
    tab.type_text(SOLVED);
    tab.deliver(0);
    assert_eq!(tab.editor.code_error(), None);

    tab.input(Input::Edit(Edit::Replace("count >".into())));
    tab.settle();
    assert!(tab.editor.code_error().is_some());
}

#[test]
fn a_counterexample_opens_once_and_only_in_its_own_task() {
    let mut tab = Tab::open(&Disk::default(), &[]);
    for _ in 0..3 {
        assert!(!tab.editor.offers_answer());
        tab.input(Input::RunTests);
        tab.settle();
        tab.end_hunt(HuntNews::Found(ONE_OF_FIVE.clone()));
        tab.input(Input::OpenFound);
        tab.settle();
    }
    assert!(tab.editor.offers_answer());

    tab.input(Input::RunTests);
    tab.settle();
    tab.end_hunt(HuntNews::Found(ONE_OF_FIVE.clone()));
    tab.input(Input::ChooseTask(Confirmed));
    tab.settle();
    assert!(!tab.editor.has_counterexample());
}

#[test]
fn the_completion_card_and_the_long_hunt_end_when_another_tab_changes_the_code() {
    let disk = Disk::default();
    let (mut done, mut other) = (Tab::open(&disk, &[IsMajority]), Tab::open(&disk, &[]));
    done.solve(SOLVED);
    done.input(Input::NextTask);
    done.settle();
    assert_eq!(done.editor.outcome(), &Outcome::AllPassed);
    let long_hunt = done.long_hunt.expect("all functions are tested together");

    other.input(Input::StorageChanged);
    other.type_text("true");
    done.input(Input::LongHuntFound(long_hunt, ONE_OF_FIVE.clone()));
    done.settle();
    assert_eq!((done.editor.outcome(), done.long_hunt), (&Outcome::Running, None));
    assert!(!done.editor.has_counterexample());
}

#[test]
fn each_link_and_file_keeps_its_own_edits() {
    let disk = Disk::default();
    let link = file_with(&[(IsMajority, "count > 1")]);
    let mut tab = Tab::open_link(&disk, &HOMEWORK, &link);
    tab.type_text("count > 10");
    tab.open_file(&[(IsMajority, "count > 2")]);
    tab.type_text("count > 20");
    tab.reload();
    assert_eq!(tab.editor.body(), "count > 20");

    let mut again = Tab::open_link(&disk, &HOMEWORK, &link);
    assert_eq!((again.editor.body(), &again.notice), ("count > 10".into(), &Some(Notice::OpenedWithEdits)));
    again.input(Input::Edit(Edit::Undo));
    assert_eq!(again.editor.body(), "count > 1");
    assert_eq!(own_body(&disk, IsMajority), None);
}

#[test]
fn other_code_lists_each_opened_code_that_was_edited_and_opens_it_at_its_task() {
    let mut disk = Disk::default();
    let mut first = Tab::open(&disk, &[]);
    first.open_file(&[(IsMajority, "count > 2")]);
    assert_eq!(Tab::open(&disk, &[]).editor.other_code(), []);
    first.type_text(SOLVED);
    first.open_file(&[(Confirmed, "0")]);
    first.type_text("1");
    disk.set("playground.write.opened", "051b61358c3b9487");

    let mut next = Tab::open(&disk, &[]);
    let mut bodies = Vec::new();
    for code in next.editor.other_code().to_vec() {
        next.input(Input::OpenOtherCode(code.id));
        bodies.push(next.editor.body());
    }
    assert_eq!(bodies, ["1", SOLVED]);
    assert_eq!(disk.get("playground.write.opened"), None);
    next.input(Input::Adopt);
    assert_eq!(next.notice, Some(Notice::Adopted));
}

#[test]
fn a_button_replaces_own_code_only_after_its_copy_is_stored() {
    let presses: [fn(&mut Tab); 3] = [
        |tab| tab.input(Input::Edit(Edit::ShowAnswer)),
        |tab| tab.input(Input::Edit(Edit::ResetToStarter)),
        |tab| {
            tab.open_file(&[(IsMajority, "count > 2")]);
            tab.input(Input::Adopt);
        },
    ];
    for press in presses {
        let disk = Disk::default();
        let mut tab = Tab::open(&disk, &[]);
        tab.type_text("mine");
        disk.is_nearly_full.set(true);
        press(&mut tab);
        assert_eq!(tab.notice, Some(Notice::StorageRefused));
        assert_eq!(own_body(&disk, IsMajority).as_deref(), Some("mine"));

        disk.is_nearly_full.set(false);
        tab.input(Input::StorageChanged);
        assert_eq!(own_body(&disk, IsMajority), Some(tab.editor.body()));
        assert_ne!(tab.editor.body(), "mine");
        assert_eq!(Tab::other_bodies(&disk, IsMajority), ["mine"]);
    }
}

#[test]
fn adopting_leaves_a_passed_answer_alone_unless_its_task_is_on_the_screen() {
    for (on_screen, expected) in [(Confirmed, SOLVED), (IsMajority, "count > 2")] {
        let disk = Disk::default();
        Tab::open(&disk, &[]).solve(SOLVED);
        let mut tab = Tab::open_link(&disk, &[], &file_with(&[(IsMajority, "count > 2"), (Confirmed, "0")]));
        tab.input(Input::ChooseTask(on_screen));
        tab.input(Input::Adopt);
        assert_eq!([IsMajority, Confirmed].map(|task| own_body(&disk, task).unwrap()), [expected, "0"]);
    }
}

#[test]
fn adopting_replaces_only_what_the_page_shows_and_can_be_undone() {
    let disk = Disk::default();
    let mut all = Tab::open(&disk, &[]);
    for task in [IsMajority, Confirmed, GrantsVote] {
        all.input(Input::ChooseTask(task));
        all.type_text("mine");
    }

    let mut tab = Tab::open(&disk, &HOMEWORK);
    let skipped = Task::of(GrantsVote).starter_code();
    tab.open_file(&[(IsMajority, "count > 2"), (Confirmed, "0"), (GrantsVote, &skipped)]);
    tab.solve(SOLVED);
    tab.input(Input::Adopt);
    assert_eq!(tab.notice, Some(Notice::Replaced));
    let stored = [IsMajority, Confirmed, GrantsVote].map(|task| own_body(&disk, task).unwrap_or_default());
    assert_eq!(stored, [SOLVED, "mine", "mine"]);
    assert!(tab.editor.has_passed(Task::of(IsMajority)));

    tab.input(Input::Edit(Edit::Undo));
    assert_eq!(own_body(&disk, IsMajority).as_deref(), Some("mine"));
}

#[test]
fn a_link_to_the_own_code_stays_the_own_code_after_an_edit_and_a_reload() {
    let disk = Disk::default();
    Tab::open(&disk, &[]).type_text(SOLVED);
    let mut tab = Tab::open_link(&disk, &[], &file_with(&[(IsMajority, SOLVED)]));
    tab.type_text("count > 2");
    tab.reload();
    assert_eq!((tab.editor.workspace(), tab.editor.body()), (Workspace::Own, "count > 2".into()));
}

#[test]
fn an_address_from_another_browser_says_that_its_code_is_missing() {
    let mut there = Tab::open(&Disk::default(), &[]);
    there.open_file(&[(Confirmed, "0")]);
    let mut here = Tab::open(&Disk::default(), &[]);
    here.input(Input::Navigate(Address::parse(&there.setup.address.to_string())));
    assert_eq!((here.editor.workspace(), here.notice), (Workspace::Own, Some(Notice::OpenedIsMissing)));
}

#[test]
fn a_refused_edit_is_told_and_handed_in_and_stored_once_there_is_room() {
    let disk = Disk::default();
    disk.is_full.set(true);
    let mut tab = Tab::open(&disk, &[IsMajority]);
    tab.open_file(&[(IsMajority, "count > 2")]);
    assert!(!tab.editor.has_unsaved_edits());
    tab.type_text(SOLVED);
    assert_eq!(tab.notice, Some(Notice::StorageRefused));
    tab.input(Input::Download);
    assert_eq!(tab.download, Some(file_with(&[(IsMajority, SOLVED)])));
    assert!(tab.editor.has_unsaved_edits());

    disk.is_full.set(false);
    tab.input(Input::StorageChanged);
    tab.reload();
    assert_eq!(tab.editor.body(), SOLVED);
}

/// The keys contain a hash, so a change to it would hide the edits that users have stored.
#[test]
fn the_key_of_opened_code_never_changes() {
    let disk = Disk::default();
    Tab::open(&disk, &[]).open_file(&[(IsMajority, SOLVED)]);
    assert_eq!(disk.keys(), ["playground.write.opened.051b61358c3b9487.is_majority"]);
}

#[test]
fn a_homework_link_has_the_same_functions_for_the_grader_as_the_file() {
    let homework = [IsMajority, GrantsVote, MayCommit];
    let graded = |text: &str| {
        let class = Class::read(vec![File::from_bytes(b"class/kim.txt", text.as_bytes())]).unwrap();
        BTreeSet::from_iter(class.sources().into_iter().map(str::to_string))
    };
    let mut tab = Tab::open(&Disk::default(), &homework);
    let submissions = |tab: &Tab| {
        let shared = Driver::new().receive(tab.editor.share_request()).into_shared();
        let link = format!("https://example.org/en/write/?s={}", shared.share.unwrap());
        assert_eq!(graded(&link), graded(&tab.editor.program()));
        (graded(&link).len(), shared.left_out)
    };
    for decision in homework {
        tab.input(Input::ChooseTask(decision));
        assert_eq!(submissions(&tab), (3, Vec::new()));
        tab.solve(&format!("// Mine.\n{}", tab.editor.body()));
    }
    assert_eq!(submissions(&tab), (3, Vec::new()));

    let ToWorker::ShareWithCode(functions) = tab.editor.share_request() else { panic!("it is homework") };
    let code = String::from_iter(functions.into_iter().map(|(_, code)| code));
    assert_eq!(Tab::open_link(&Disk::default(), &homework, &code).editor.task().decision, MayCommit);

    tab.type_text("count >");
    assert_eq!(submissions(&tab), (2, vec![MayCommit]));
}
