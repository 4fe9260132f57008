//! Helpers for using the real decision signatures in tests and benchmarks.

pub(crate) use model::decisions::SIGNATURES;

pub(crate) fn nth(name: &str) -> usize {
    SIGNATURES.iter().position(|signature| signature.name == name).expect(name)
}

/// Wraps a body in the header and braces of the named function.
pub(crate) fn wrap_body(name: &str, body: &str) -> String {
    format!("{} {{ {body} }}", SIGNATURES[nth(name)].header())
}
