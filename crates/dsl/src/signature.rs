//! Function signatures: names, parameter types and return types. The caller of this crate supplies them,
//! so user code needs no type annotations.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Signature {
    pub name: &'static str,
    /// Parameters are matched by position, so a program may rename them.
    pub parameters: &'static [(&'static str, ParameterType)],
    pub answer: Type,
    /// For some parameters, other names that users give them, separated by spaces. They reveal
    /// parameters that are written in the wrong order.
    pub other_names: &'static [(&'static str, &'static str)],
    /// The fields that can lack a value, and the number that each holds then.
    pub absent: &'static [(&'static str, i64)],
}

impl Signature {
    /// The line before the body, such as `fn is_majority(count, servers)`.
    pub fn header(&self) -> String {
        ["fn ", self.name, &self.parameter_list()].concat()
    }

    /// The name and type of each argument of a call. A record has one argument per field.
    pub(crate) fn arguments(&self) -> impl Iterator<Item = (&'static str, Type)> {
        self.parameters.iter().flat_map(|(name, shape)| match shape {
            ParameterType::Value(kind) => vec![(*name, *kind)],
            ParameterType::Record(fields) => fields.to_vec(),
        })
    }

    /// The element of `absent` that is a field of this function.
    pub(crate) fn absent_field(&self) -> Option<(&'static str, i64)> {
        self.absent.iter().copied().find(|(name, _)| self.arguments().any(|(field, _)| field == *name))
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
