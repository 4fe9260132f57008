//! The connection to the solver's worker, which `www/launch.js` loads on first use.

use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[derive(Serialize)]
struct Request {
    history: String,
}

#[derive(Deserialize)]
struct Response {
    script: Option<String>,
    mistake: Option<String>,
}

/// The script that leads to these logs, or the reason why there is none.
pub async fn history(logs: String) -> Result<String, String> {
    let request = serde_wasm_bindgen::to_value(&Request { history: logs }).expect("a string can be sent");
    let response = JsFuture::from(solve(request)).await.expect("the promise is never rejected");
    let Response { script, mistake } =
        serde_wasm_bindgen::from_value(response).expect("the solver is from the same build");
    script.ok_or(mistake.unwrap_or_default())
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = loader)]
    fn solve(request: JsValue) -> js_sys::Promise;
}
