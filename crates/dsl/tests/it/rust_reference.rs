//! The functions in `right.txt` and `decisions.toml`, compiled as Rust. `decisions.rs` uses them as the
//! reference for the interpreter's results.

#![allow(unused_variables, clippy::redundant_closure_call, clippy::let_and_return)]

use std::cmp::{max, min};
use std::ops::Index;

use dsl::Argument;

/// An iterator over the arguments of a call.
pub(crate) struct Arguments<'a>(std::slice::Iter<'a, Argument<'a>>);

impl<'a> Arguments<'a> {
    pub(crate) fn new(slots: &'a [Argument<'a>]) -> Arguments<'a> {
        Arguments(slots.iter())
    }

    fn number(&mut self) -> i64 {
        let Some(Argument::Number(number)) = self.0.next() else { panic!("a number") };
        *number
    }

    fn list(&mut self) -> List {
        let Some(Argument::List(items)) = self.0.next() else { panic!("a list") };
        List(items.to_vec())
    }
}

/// A list with the same methods as lists in the language.
struct List(Vec<i64>);

impl List {
    fn len(&self) -> usize {
        self.0.len()
    }

    fn contains(&self, item: i64) -> bool {
        self.0.contains(&item)
    }

    fn sorted(&self) -> List {
        let mut items = self.0.clone();
        items.sort_unstable();
        List(items)
    }
}

impl Index<usize> for List {
    type Output = i64;

    fn index(&self, nth: usize) -> &i64 {
        &self.0[nth]
    }
}

macro_rules! take {
    ($given:ident, number) => {
        $given.number()
    };
    ($given:ident, list) => {
        $given.list()
    };
    ($given:ident, { $($field:ident: $kind:ident),* }) => {{
        #[allow(dead_code, non_camel_case_types)]
        struct Record<$($field),*> { $($field: $field),* }
        Record { $($field: take!($given, $kind)),* }
    }};
}

/// A function's body as text, and its compiled version, which formats its result in the language's
/// syntax.
pub(crate) type Twin = (&'static str, fn(Arguments) -> String);

macro_rules! twin {
    (($($parameter:ident: $shape:tt),*) $body:block) => {
        (stringify!($body), |mut given| {
            $(let $parameter = take!(given, $shape);)*
            format!("{:?}", (|| $body)())
        })
    };
}

macro_rules! twins {
    ($($name:ident $parameters:tt { $($body:block)* })*) => {
        pub(crate) fn twins(name: &str) -> Vec<Twin> {
            match name {
                $(stringify!($name) => vec![$(twin!($parameters $body)),*],)*
                _ => panic!("{name} has no twins"),
            }
        }
    };
}

twins! {
    is_majority(count: number, servers: number) {
        { count > servers / 2 }
        { count >= servers / 2 }
        { count >= (servers + 1) / 2 }
        { count > (servers - 1) / 2 }
        { count == servers / 2 + 1 }
        { count > 2 }
        { count >= min(3, servers / 2 + 1) }
        { count > servers / 2 + 1 }
    }
    confirmed(log: { last_index: number, synced_index: number }) {
        { log.synced_index }
        { log.last_index }
        { log.synced_index + 1 }
        { max(log.last_index, log.synced_index) }
    }
    on_request(queue: { waiting: number, limit: number }) {
        { if queue.waiting < queue.limit { "wait" } else { "busy" } }
        { if queue.waiting < queue.limit { "done" } else { "busy" } }
        { "wait" }
        { if queue.waiting > queue.limit { "wait" } else { "busy" } }
        { "busy" }
        { if queue.waiting <= queue.limit { "wait" } else { "busy" } }
        { if queue.waiting < queue.limit { "wait" } else { "done" } }
    }
    already_done(request: { number: number }, client: { done: list, last: number }) {
        { client.done.contains(request.number) }
        { false }
        { request.number == client.last }
        { request.number <= client.last }
        { request.number < client.last }
    }
    may_buy(customer: { money: number }, price: number, shop: { stock: number }) {
        { customer.money >= price && shop.stock > 0 }
        { customer.money > 0 && shop.stock > 0 }
        { customer.money >= price }
        { customer.money > price && shop.stock > 0 }
        { customer.money >= price || shop.stock > 0 }
        { shop.stock > 0 }
        { customer.money >= price && shop.stock >= 0 }
    }
    election_timeout(shortest: number, random: number) {
        { shortest + random }
        { shortest }
        { shortest / 6 + random / 10 }
        { shortest + random / 100 }
        { random }
        { 150 + random % 150 }
    }
    on_message(message: { term: number }, me: { term: number }) {
        {
            if message.term > me.term { return "join"; }
            if message.term < me.term { return "refuse"; }
            "obey"
        }
        { "obey" }
        { if message.term > me.term { "join" } else { "obey" } }
        { if message.term >= me.term { "join" } else { "refuse" } }
        { if message.term == me.term { "obey" } else { "refuse" } }
        { if message.term >= me.term { "obey" } else { "refuse" } }
        { if message.term < me.term { "join" } else { "obey" } }
        { if message.term == me.term + 1 { "join" } else if message.term == me.term { "obey" } else { "refuse" } }
    }
    grants_vote(candidate: { id: number, last_term: number, last_index: number }, me: { voted_for: number, last_term: number, last_index: number }) {
        {
            if me.voted_for != 0 && me.voted_for != candidate.id { return false; }
            if candidate.last_term != me.last_term { return candidate.last_term > me.last_term; }
            candidate.last_index >= me.last_index
        }
        { true }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && candidate.last_index >= me.last_index }
        { candidate.last_term > me.last_term || candidate.last_term == me.last_term && candidate.last_index >= me.last_index }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && (candidate.last_term > me.last_term || candidate.last_term == me.last_term && candidate.last_index > me.last_index) }
        { me.voted_for == 0 && (candidate.last_term > me.last_term || candidate.last_term == me.last_term && candidate.last_index >= me.last_index) }
        { me.voted_for == 0 || me.voted_for == candidate.id }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && candidate.last_term >= me.last_term && candidate.last_index >= me.last_index }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && candidate.last_term >= me.last_term }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && (candidate.last_term > me.last_term || candidate.last_index >= me.last_index) }
        { (me.voted_for == 0 || me.voted_for == candidate.id) && candidate.last_term > me.last_term || candidate.last_term == me.last_term && candidate.last_index >= me.last_index }
    }
    fits(previous: { index: number, term: number }, me: { last_index: number, term_there: number }) {
        { me.term_there == previous.term }
        { true }
        { me.last_index >= previous.index }
        { me.last_index == previous.index }
        { me.term_there == previous.term || me.term_there == -1 }
    }
    follower_commit(leader_commit: number, me: { last_index: number, same_upto: number, commit_index: number }) {
        { min(leader_commit, me.same_upto) }
        { leader_commit }
        { min(leader_commit, me.last_index) }
        { me.same_upto }
        { max(leader_commit, me.same_upto) }
        { min(leader_commit, me.same_upto - 1) }
    }
    committed(copies: list) {
        {
            let sorted = copies.sorted();
            sorted[(copies.len() - 1) / 2]
        }
        { let sorted = copies.sorted(); sorted[copies.len() - 1] }
        { copies.sorted()[0] }
        { copies.sorted()[copies.len() / 2] }
        { copies[(copies.len() - 1) / 2] }
        { let sorted = copies.sorted(); (sorted[0] + sorted[copies.len() - 1]) / 2 }
    }
    may_commit(entry: { index: number, term: number }, me: { term: number }) {
        { entry.term == me.term }
        { true }
        { entry.term >= me.term - 1 }
        { entry.term <= me.term }
    }
}
