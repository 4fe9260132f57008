//! Function signatures: names, parameter types and return types. The caller of this crate supplies them,
//! so user code needs no type annotations.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Signature {
    pub name: &'static str,
    /// Parameters are matched by position, so a program may rename them.
    pub parameters: &'static [(&'static str, ParameterType)],
    pub answer: Type,
}

impl Signature {
    /// The line before the body, such as `fn is_majority(count, servers)`.
    pub fn header(&self) -> String {
        ["fn ", self.name, &self.parameter_list()].concat()
    }

    pub(crate) fn parameter_list(&self) -> String {
        let names: Vec<&str> = self.parameters.iter().map(|(name, _)| *name).collect();
        ["(", &names.join(", "), ")"].concat()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterType {
    Value(Type),
    /// The fields, by name.
    Record(&'static [(&'static str, Type)]),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Number,
    /// `true` or `false`.
    Flag,
    /// A list of numbers. Allowed for parameters, but not as a return type.
    List,
    /// One of these words, such as `"join"`. Allowed as a return type, but not for parameters.
    Word(&'static [&'static str]),
}
