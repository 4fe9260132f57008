//! Finds parameters whose names or types say that they are in the wrong order. Parameters are passed by
//! position, so such code would not do what it says. See `lint.rs`.

use crate::diagnostic::{Diagnostic, Lint};
use crate::head::Parameter;
use crate::lexer::Token;
use crate::signature::{ParameterType, Signature};
use crate::suggest::{is_same, position};

/// Words that do not tell parameters apart, as in `num_peers` or `node_count`.
const FILLERS: [&str; 7] = ["n", "num", "number", "of", "count", "cnt", "ms"];

pub(crate) fn lint(parameters: &[Parameter], signature: &Signature) -> Lint {
    let standard: Vec<&str> = signature.parameters.iter().map(|(name, _)| *name).collect();
    let (one, other) = swapped_pair(parameters, signature)?;
    let diagnostic = Diagnostic::new("written.swapped", parameters[one].range.to(parameters[other].range));
    Some(diagnostic.with("name", standard[one]).with("names", &standard.join(", ")))
}

/// Puts the parameters in the order of the signature, if it is certain that they are not.
pub(crate) fn restore<'a>(mut parameters: Vec<Parameter<'a>>, signature: &Signature) -> Vec<Parameter<'a>> {
    // One name is too little for two numbers: in `(a, count)`, the second may count the servers.
    let is_certain = |nth: usize, parameters: &[Parameter]| {
        is_record(nth, signature) || place(parameters[nth].name, signature).is_some()
    };
    if parameters.len() == signature.parameters.len() {
        // Each swap puts one parameter in its place.
        for _ in 1..parameters.len() {
            match swapped_pair(&parameters, signature) {
                Some((one, other)) if is_certain(one, &parameters) && is_certain(other, &parameters) => {
                    parameters.swap(one, other);
                }
                _ => break,
            }
        }
    }
    parameters
}

fn is_record(nth: usize, signature: &Signature) -> bool {
    matches!(signature.parameters[nth].1, ParameterType::Record(_))
}

fn swapped_pair(parameters: &[Parameter], signature: &Signature) -> Option<(usize, usize)> {
    let meant = |parameter: &Parameter| {
        place(parameter.name, signature)
            .or_else(|| place(parameter.kind?, signature).filter(|nth| is_record(*nth, signature)))
    };
    parameters.iter().enumerate().find_map(|(nth, parameter)| {
        // In `(votes, count)`, the first name is in its place, so the second counts the servers.
        let other = meant(parameter).filter(|other| meant(&parameters[*other]) != Some(*other))?;
        Some((nth.min(other), nth.max(other)))
    })
}

/// The index of the parameter that a name stands for. All words of a longer name must agree, because
/// `total_nodes` is clear but `total_votes` is not.
fn place(name: Token, signature: &Signature) -> Option<usize> {
    let place_of = |word: &str| {
        signature.parameters.iter().position(|(standard, _)| {
            let lists = signature.other_names.iter().filter(|(name, _)| name == standard);
            let mut names = lists.flat_map(|(_, others)| others.split(' ')).chain([*standard]);
            names.any(|name| is_same(name, word))
        })
    };
    place_of(name.text).or_else(|| {
        let mut places = words(name.text).filter(|word| position(word, &FILLERS).is_none()).map(place_of);
        let first = places.next()?;
        first.filter(|_| places.all(|other| other == first))
    })
}

/// Splits a name in snake case or camel case.
fn words(name: &str) -> impl Iterator<Item = &str> {
    let is_same_word = |last: &u8, next: &u8| !(last.is_ascii_lowercase() && next.is_ascii_uppercase());
    let parts = name.split('_').flat_map(move |part| part.as_bytes().chunk_by(is_same_word));
    parts.filter_map(|word| str::from_utf8(word).ok())
}
