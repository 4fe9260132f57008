//! Connects the editor to a storage that tabs share, and holds back its timers and replies until a test delivers them.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use driver::Driver;
use model::decisions::Decision;
use model::wire::{FromWorker, ToWorker};
use player::TextFile;
use player::editor::{
    Address, Edit, Editor, Effect, Findings, HuntNews, Input, Notice, OtherCode, Setup, Storage, Ticket,
};
use scene::editor::tasks::{Task, source_file};

/// A browser's `localStorage`. Its clones share their contents.
#[derive(Clone, Default)]
pub struct Disk {
    items: Rc<RefCell<BTreeMap<String, String>>>,
    pub is_full: Rc<Cell<bool>>,
    /// It has room for the keys that exist, but not for another.
    pub is_nearly_full: Rc<Cell<bool>>,
    clock: Rc<Cell<u64>>,
}

impl Storage for Disk {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&mut self, key: &str, value: &str) -> bool {
        let has_room = !self.is_full.get() && (!self.is_nearly_full.get() || self.get(key).is_some());
        if has_room {
            self.items.borrow_mut().insert(key.into(), value.into());
        }
        has_room
    }

    fn remove(&mut self, key: &str) {
        self.items.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.items.borrow().keys().cloned().collect()
    }

    fn now_ms(&self) -> u64 {
        self.clock.replace(self.clock.get() + 1)
    }
}

pub fn file_with(bodies: &[(Decision, &str)]) -> String {
    source_file(&Vec::from_iter(bodies.iter().map(|(task, body)| (Task::of(*task), body.to_string()))))
}

pub struct Tab {
    pub editor: Editor,
    disk: Disk,
    /// The settings in the tab's current URL.
    pub setup: Setup,
    /// The timers and replies that have not arrived yet.
    pub late: Vec<Input>,
    /// The hunt that began last, with its code. It stays when it is canceled, because its result may be on its way.
    pub hunt: Option<(Ticket, String)>,
    pub long_hunt: Option<Ticket>,
    /// The code that the servers were given last.
    pub running: String,
    pub notice: Option<Notice>,
    pub download: Option<String>,
}

impl Tab {
    fn new(disk: &Disk, setup: Setup) -> Tab {
        let mut tab = Tab {
            editor: Editor::new(setup.clone(), disk),
            disk: disk.clone(),
            setup,
            late: Vec::new(),
            hunt: None,
            long_hunt: None,
            running: String::new(),
            notice: None,
            download: None,
        };
        tab.input(Input::Start);
        tab.settle();
        tab
    }

    pub fn open(disk: &Disk, homework: &[Decision]) -> Tab {
        Tab::new(disk, Setup { homework: homework.into(), ..Setup::default() })
    }

    pub fn open_link(disk: &Disk, homework: &[Decision], code: &str) -> Tab {
        Tab::new(disk, Setup { homework: homework.into(), link: Some(code.into()), ..Setup::default() })
    }

    /// The switch to the other language does the same.
    pub fn reload(&mut self) {
        *self = Tab::new(&self.disk, self.setup.clone());
    }

    pub fn input(&mut self, input: Input) {
        for effect in self.editor.handle(input, &mut self.disk) {
            match effect {
                Effect::RunCode { ticket, code, .. } => {
                    self.late.push(compile(ticket, &code));
                    self.running = code;
                }
                Effect::SetTimer(ticket, _) => self.late.push(Input::Timer(ticket)),
                Effect::Hunt(ticket, start) => self.hunt = Some((ticket, start.rules[0].value().into())),
                Effect::LongHunt(ticket, _) => self.long_hunt = Some(ticket),
                Effect::CancelLongHunt => self.long_hunt = None,
                Effect::SetAddress(address) => self.setup.address = Address::parse(&address.to_string()),
                Effect::DropLink => self.setup.link = None,
                Effect::Download(code) => self.download = Some(code),
                Effect::Notify(notice) => self.notice = Some(notice),
                Effect::Dispatch(_) | Effect::CancelHunt => {}
            }
        }
    }

    pub fn deliver(&mut self, index: usize) {
        let input = self.late.remove(index);
        self.input(input);
    }

    pub fn settle(&mut self) {
        while !self.late.is_empty() {
            self.deliver(0);
        }
    }

    pub fn type_text(&mut self, text: &str) {
        self.input(Input::Edit(Edit::Type(text.into())));
    }

    pub fn open_file(&mut self, bodies: &[(Decision, &str)]) {
        self.input(Input::OpenFile(TextFile { name: "my-raft.txt".into(), text: Some(file_with(bodies)) }));
    }

    /// This task's body in each workspace under "Other code", as a new tab finds them.
    pub fn other_bodies(disk: &Disk, task: Decision) -> Vec<String> {
        let mut tab = Tab::open(disk, &[]);
        let open = |code: OtherCode| {
            tab.input(Input::OpenOtherCode(code.id));
            tab.editor.body_of(Task::of(task))
        };
        Tab::open(disk, &[]).editor.other_code().iter().cloned().map(open).collect()
    }

    pub fn end_hunt(&mut self, news: HuntNews) {
        let (ticket, _) = self.hunt.take().expect("a hunt has begun");
        self.input(Input::Hunt(ticket, news));
    }

    /// Types a body, and lets it pass a hunt.
    pub fn solve(&mut self, body: &str) {
        self.type_text(body);
        self.input(Input::RunTests);
        self.settle();
        self.end_hunt(HuntNews::Passed(9));
    }
}

/// The simulation's reply for a run that has not begun.
fn compile(ticket: Ticket, code: &str) -> Input {
    let reply = match Driver::new().receive(ToWorker::RunUserCode { code: code.into(), counterexample: None })
    {
        FromWorker::CodeError(code_error) => Err(code_error),
        _ => Ok(Findings::default()),
    };
    Input::Reply(ticket, Box::new(reply))
}
