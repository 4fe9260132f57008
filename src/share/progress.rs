//! Lets a long export share the page with its user. The export works in short steps, and reports after each. The browser
//! then paints and takes input, and the export ends if the user has cancelled it.

use std::rc::Rc;

use js_sys::Function;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use crate::browser::{files, start_script};

/// Shows the finished share of an export, from 0 to 1, and returns whether the export is still wanted.
#[derive(Clone)]
pub struct Progress(Rc<dyn Fn(f64) -> bool>);

impl Progress {
    pub fn new(show: impl Fn(f64) -> bool + 'static) -> Progress {
        Progress(Rc::new(show))
    }

    /// For pictures that a host page has asked for.
    pub fn unseen() -> Progress {
        Progress::new(|_| true)
    }

    /// `OnProgress` in `www/lecture-export.js` is the same as a JavaScript function.
    pub fn of_script(show: Function) -> Progress {
        Progress::new(move |done| show.call1(&JsValue::NULL, &done.into()).is_ok_and(|it| it.is_truthy()))
    }

    pub fn for_script(self) -> JsValue {
        Closure::<dyn Fn(f64) -> bool>::new(move |done| (self.0)(done)).into_js_value()
    }

    /// The progress of the work between these two shares.
    pub fn part(&self, from: f64, to: f64) -> Progress {
        let whole = self.clone();
        Progress::new(move |done| (whole.0)(from + done * (to - from)))
    }

    /// The progress of one of `count` equal parts.
    pub fn nth_part(&self, nth: usize, count: usize) -> Progress {
        self.part(nth as f64 / count as f64, (nth + 1) as f64 / count as f64)
    }

    /// Fails if the export is no longer wanted. Work that waits for a worker needs no more than this.
    pub fn show(&self, done: f64) -> Result<(), JsValue> {
        if (self.0)(done) { Ok(()) } else { Err("the export was cancelled".into()) }
    }

    /// Ends a step. Awaiting a promise would not do, because it may settle within the same task.
    pub async fn reach(&self, done: f64) -> Result<(), JsValue> {
        JsFuture::from(start_script::next_task()).await?;
        self.show(done)
    }

    /// Makes one step of each item.
    pub async fn each<T, R>(
        &self,
        items: &[T],
        work: impl Fn(usize, &T) -> Result<R, JsValue>,
    ) -> Result<Vec<R>, JsValue> {
        let mut results = Vec::new();
        for (nth, item) in items.iter().enumerate() {
            self.reach(nth as f64 / items.len() as f64).await?;
            results.push(work(nth, item)?);
        }
        self.reach(1.0).await?;
        Ok(results)
    }

    /// Saves the export's file, unless "Cancel" was pressed during the last step.
    pub async fn download(&self, name: &str, file: &Blob) -> Result<(), JsValue> {
        self.reach(1.0).await?;
        files::download(name, file)
    }
}
