//! The web worker that grades homework on the homework page. `www/grading.js` starts one per processor
//! core, and sends them requests of the form `[name, value]`. Each response is JSON.
//!
//! | request | response |
//! |---|---|
//! | `read`, the names of the tasks, and an array of `[path, Blob]`, or `[path]` for a folder | `{sources}` to judge, or `{refusal}` |
//! | `judge`, a source | its verdict |
//! | `table`, the verdicts as JSON, in the order of the sources | `{table, csv, summary}` |

use std::io::{self, BufReader, Read, Seek, SeekFrom};

use grading::{Class, File, Table, Verdict};
use js_sys::{Array, ArrayBuffer, Uint8Array};
use model::decisions::Decision;
use model::words::{Words, plain};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

/// Empty, because `www/boot.js` calls [`start`] instead.
fn main() {}

/// `words` holds the page's translations as JSON.
#[wasm_bindgen]
pub fn start(port: MessagePort, words: &str) {
    let mut grader = Grader { words: serde_json::from_str(words).unwrap_or_default(), class: None };
    let responses = port.clone();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let request = Array::from(&event.data());
        let response = grader.respond(&request.get(0).as_string().unwrap_or_default(), &request.get(1));
        responses.post_message(&response.to_string().into()).expect("a string can be sent");
    });
    port.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
}

struct Grader {
    words: Words,
    class: Option<Class>,
}

impl Grader {
    fn respond(&mut self, request: &str, value: &JsValue) -> Value {
        let text = value.as_string().unwrap_or_default();
        match request {
            "read" => {
                let [tasks, files] = [0, 1].map(|nth| Array::from(&Array::from(value).get(nth)));
                let tasks: Vec<_> =
                    tasks.iter().filter_map(|name| Decision::named(&name.as_string()?)).collect();
                self.read(&tasks, &files)
            }
            "judge" => json!(grading::judge(&text)),
            "table" => {
                self.table(serde_json::from_str(&text).expect("the page returns the verdicts unchanged"))
            }
            _ => panic!("unknown request: {request}"),
        }
    }

    fn read(&mut self, tasks: &[Decision], files: &Array) -> Value {
        match Class::read(files.iter().map(|entry| file(&Array::from(&entry))).collect()) {
            Err(problem) => json!({ "refusal": problem.describe(&self.words) }),
            Ok(class) if class.student_count() == 0 => {
                json!({ "refusal": self.words.text("grading.no-submissions") })
            }
            Ok(class) => json!({ "sources": self.class.insert(class.with_tasks(tasks)).sources() }),
        }
    }

    fn table(&self, verdicts: Vec<Verdict>) -> Value {
        let class = self.class.as_ref().expect("the page has sent the files to this worker");
        let table = Table::new(class, &class.sources().into_iter().zip(verdicts).collect(), &self.words);
        let fill = |key, name: &str, value| self.words.fill(key, &[(name.to_string(), value)].into());
        let mut summary = fill("grading.done", "count", plain(table.rows.len()));
        for (key, names) in
            [("grading.unassigned", class.unassigned()), ("grading.unanswered", class.unanswered())]
        {
            if !names.is_empty() {
                summary = summary + " " + &fill(key, "names", plain(names.join(", ")));
            }
        }
        json!({ "csv": table.csv_file(), "table": table, "summary": summary })
    }
}

fn file(entry: &Array) -> File {
    let path = entry.get(0).as_string().unwrap_or_default();
    if entry.get(1).is_undefined() {
        return File::folder(path.as_bytes());
    }
    let blob: Blob = entry.get(1).unchecked_into();
    File::new(path.as_bytes(), blob.size() as u64, move || {
        Ok(Box::new(BufReader::with_capacity(BUFFER_BYTES, BlobReader { blob: blob.clone(), position: 0 })))
    })
}

/// Each read is a round trip to the browser's main process, so read in large pieces.
const BUFFER_BYTES: usize = 1 << 16;

#[wasm_bindgen]
extern "C" {
    #[derive(Clone)]
    type Blob;
    #[wasm_bindgen(method, getter)]
    fn size(this: &Blob) -> f64;
    #[wasm_bindgen(method)]
    fn slice(this: &Blob, start: f64, end: f64) -> Blob;

    type FileReaderSync;
    #[wasm_bindgen(constructor)]
    fn new() -> FileReaderSync;
    #[wasm_bindgen(method, catch, js_name = readAsArrayBuffer)]
    fn read_as_array_buffer(this: &FileReaderSync, blob: &Blob) -> Result<ArrayBuffer, js_sys::Error>;
}

/// Reads parts of a file on demand, so that a zip file of several gigabytes needs little memory.
struct BlobReader {
    blob: Blob,
    position: u64,
}

impl Read for BlobReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let part = self.blob.slice(self.position as f64, self.position as f64 + buffer.len() as f64);
        let bytes = FileReaderSync::new().read_as_array_buffer(&part);
        let bytes =
            Uint8Array::new(&bytes.map_err(|error| io::Error::other(String::from(error.message())))?.into());
        let length = bytes.length() as usize;
        bytes.copy_to(&mut buffer[..length]);
        self.position += length as u64;
        Ok(length)
    }
}

impl Seek for BlobReader {
    fn seek(&mut self, target: SeekFrom) -> io::Result<u64> {
        let position = match target {
            SeekFrom::Start(position) => Some(position),
            SeekFrom::End(offset) => (self.blob.size() as u64).checked_add_signed(offset),
            SeekFrom::Current(offset) => self.position.checked_add_signed(offset),
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}
