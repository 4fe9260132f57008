//! The development web server. It answers only with the files in the site's folder.

use std::fs::File;
use std::path::{Component, Path, PathBuf};
use std::thread;

use anyhow::{Result, anyhow};
use percent_encoding::percent_decode_str;
use tiny_http::{Header, Response, ResponseBox, Server};

/// Takes the port at once, so that nobody waits for a build that cannot be served.
pub fn bind(port: u16) -> Result<Server> {
    Server::http(("127.0.0.1", port))
        .map_err(|error| anyhow!("port {port}: {error}; --port can name another one"))
}

/// Serves the folder in the background.
pub fn serve(server: Server, folder: PathBuf) {
    thread::spawn(move || {
        for request in server.incoming_requests() {
            let response = respond(&folder, request.url());
            // A tab that reads slowly must not hold up the others, and one that has closed needs no answer.
            thread::spawn(move || drop(request.respond(response)));
        }
    });
}

fn respond(folder: &Path, url: &str) -> ResponseBox {
    let (path, query) = url.split_at(url.find('?').unwrap_or(url.len()));
    let found = match file_in(folder, path) {
        // Relative links need the slash.
        Some(file) if file.is_dir() && !path.ends_with('/') => {
            return Response::empty(302).with_header(header("Location", &format!("{path}/{query}"))).boxed();
        }
        Some(file) if file.is_dir() => file_response(&file.join("index.html")),
        Some(file) => file_response(&file),
        None => None,
    };
    found.unwrap_or_else(|| {
        file_response(&folder.join("404.html")).unwrap_or(Response::empty(404).boxed()).with_status_code(404)
    })
}

/// `None` unless the path consists of plain names. `..`, a root or a drive would lead out of the folder.
fn file_in(folder: &Path, path: &str) -> Option<PathBuf> {
    let path = percent_decode_str(path.strip_prefix('/')?).decode_utf8().ok()?;
    let is_plain = Path::new(&*path).components().all(|part| matches!(part, Component::Normal(_)));
    is_plain.then(|| folder.join(&*path))
}

fn file_response(file: &Path) -> Option<ResponseBox> {
    let kind = mime_guess::from_path(file).first_or_text_plain();
    let charset = if kind.type_() == "text" { "; charset=utf-8" } else { "" };
    let response = Response::from_file(File::open(file).ok()?);
    Some(response.with_header(header("Content-Type", &format!("{kind}{charset}"))).boxed())
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("the server takes only requests in ASCII")
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;

    use super::*;
    use crate::files::scratch_folder;

    #[test]
    fn it_serves_the_site_with_any_query_and_nothing_beside_it() {
        let root = scratch_folder("served", &[("site/en/index.html", "home"), ("secret.txt", "secret")]);
        let server = bind(0).unwrap();
        let address = server.server_addr().to_string();
        serve(server, root.join("site"));
        let get = |url: &str| {
            let mut stream = TcpStream::connect(&address).unwrap();
            let mut response = String::new();
            write!(stream, "GET {url} HTTP/1.0\r\n\r\n").unwrap();
            stream.read_to_string(&mut response).unwrap();
            response
        };
        assert!(get("/en/?ask=Who%20wins?&right=2").ends_with("home"));
        assert!(get("/en?embed=1").contains("Location: /en/?embed=1"));
        let absolute = root.join("secret.txt").display().to_string();
        let encoded: String = absolute.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let mut paths = vec!["../secret.txt", "en/../../secret.txt", "%2e%2e/secret.txt", "..%2Fsecret.txt"];
        paths.extend(["..%5Csecret.txt", &encoded]);
        // A request cannot hold a space or a Korean user name as it is.
        paths.extend(absolute.bytes().all(|byte| byte.is_ascii_graphic()).then_some(absolute.as_str()));
        for path in paths {
            assert!(get(&format!("/{path}")).starts_with("HTTP/1.0 404"), "{path}");
        }
    }
}
