//! Helpers for using the real decision signatures in tests and benchmarks.

pub use model::decisions::SIGNATURES;

pub fn nth(name: &str) -> usize {
    SIGNATURES.iter().position(|signature| signature.name == name).expect(name)
}

/// Wraps a body in the header and braces of the named function.
pub fn wrap_body(name: &str, body: &str) -> String {
    format!("{} {{ {body} }}", SIGNATURES[nth(name)].header())
}
