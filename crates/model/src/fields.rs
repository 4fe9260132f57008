//! Dynamically typed, named fields. Host page messages and script lines are both parsed into `Fields`,
//! so that one function, `Command::read`, can convert either into a command.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use crate::ids::{ClientId, ServerId};
use crate::shop::Item;

#[derive(Clone, Debug, PartialEq)]
pub enum FieldValue {
    Text(String),
    Number(i64),
    Fraction(f64),
    Flag(bool),
    List(Vec<FieldValue>),
    /// `null` or an object. No field accepts these, so they are treated as missing.
    Other,
}

/// The fields of an action or a message, by name.
#[derive(Clone, Debug, Default)]
pub struct Fields(pub BTreeMap<String, FieldValue>);

/// Why fields cannot be read, with a message for the author of the script or host page.
#[derive(Debug, PartialEq, Eq)]
pub enum FieldError {
    /// No server or client has this name.
    UnknownName(String),
    Invalid(String),
}

impl From<String> for FieldError {
    fn from(message: String) -> FieldError {
        FieldError::Invalid(message)
    }
}

impl From<FieldError> for String {
    fn from((FieldError::UnknownName(message) | FieldError::Invalid(message)): FieldError) -> String {
        message
    }
}

impl Fields {
    /// Reads a field as the type `T`.
    pub fn get<T: Field>(&self, name: &str) -> Result<T, FieldError> {
        match self.0.get(name) {
            None | Some(FieldValue::Other) => {
                T::absent().ok_or_else(|| format!("`{name}` is missing").into())
            }
            Some(value) => T::read(value),
        }
    }
}

/// A type that can be converted to and from a field value.
pub trait Field: Sized {
    fn read(value: &FieldValue) -> Result<Self, FieldError>;

    fn write(&self) -> Option<FieldValue>;

    /// The value to use if the field is omitted, or `None` if the field is required.
    fn absent() -> Option<Self> {
        None
    }
}

impl<T: Field> Field for Option<T> {
    fn read(value: &FieldValue) -> Result<Option<T>, FieldError> {
        T::read(value).map(Some)
    }

    fn write(&self) -> Option<FieldValue> {
        self.as_ref().and_then(T::write)
    }

    fn absent() -> Option<Option<T>> {
        Some(None)
    }
}

impl<T: Field> Field for Vec<T> {
    fn read(value: &FieldValue) -> Result<Vec<T>, FieldError> {
        match value {
            FieldValue::List(values) => values.iter().map(T::read).collect(),
            other => Err(format!("{other} is no list").into()),
        }
    }

    fn write(&self) -> Option<FieldValue> {
        Some(FieldValue::List(self.iter().filter_map(T::write).collect()))
    }
}

impl Field for bool {
    fn read(value: &FieldValue) -> Result<bool, FieldError> {
        match value {
            FieldValue::Flag(flag) => Ok(*flag),
            other => Err(format!("{other} is neither true nor false").into()),
        }
    }

    fn write(&self) -> Option<FieldValue> {
        Some(FieldValue::Flag(*self))
    }

    fn absent() -> Option<bool> {
        Some(false)
    }
}

impl Field for f64 {
    fn read(value: &FieldValue) -> Result<f64, FieldError> {
        match value {
            FieldValue::Number(number) => Ok(*number as f64),
            FieldValue::Fraction(number) => Ok(*number),
            other => Err(format!("{other} is no number").into()),
        }
    }

    fn write(&self) -> Option<FieldValue> {
        Some(FieldValue::Fraction(*self))
    }
}

macro_rules! whole_numbers {
    ($($type:ty),*) => {$(
        impl Field for $type {
            fn read(value: &FieldValue) -> Result<$type, FieldError> {
                let number = if let FieldValue::Number(number) = value { (*number).try_into().ok() } else { None };
                number.ok_or_else(|| format!("{value} is no whole number from 0 to {}", <$type>::MAX).into())
            }

            fn write(&self) -> Option<FieldValue> {
                i64::try_from(*self).ok().map(FieldValue::Number)
            }
        }
    )*};
}

whole_numbers!(u8, u32, u64);

/// Implements `Field` for types that are represented by their name, using `FromStr` and `Display`.
macro_rules! texts {
    ($($type:ty => $error:ident),*) => {$(
        impl Field for $type {
            fn read(value: &FieldValue) -> Result<$type, FieldError> {
                match value {
                    FieldValue::Text(text) => text.parse().map_err(FieldError::$error),
                    other => Err(format!("{other} is no text").into()),
                }
            }

            fn write(&self) -> Option<FieldValue> {
                Some(FieldValue::Text(self.to_string()))
            }
        }
    )*};
}

texts!(ServerId => UnknownName, ClientId => UnknownName, Item => Invalid);

impl Field for String {
    fn read(value: &FieldValue) -> Result<String, FieldError> {
        match value {
            FieldValue::Text(text) => Ok(text.clone()),
            other => Err(format!("{other} is no text").into()),
        }
    }

    fn write(&self) -> Option<FieldValue> {
        Some(FieldValue::Text(self.clone()))
    }
}

impl fmt::Display for FieldValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FieldValue::Text(text) => write!(f, "{text:?}"),
            FieldValue::Number(number) => number.fmt(f),
            FieldValue::Fraction(_) => f.write_str("a fraction"),
            FieldValue::Flag(flag) => flag.fmt(f),
            FieldValue::List(_) => f.write_str("a list"),
            FieldValue::Other => f.write_str("an object"),
        }
    }
}

impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Fields, D::Error> {
        BTreeMap::deserialize(deserializer).map(Fields)
    }
}

impl<'de> Deserialize<'de> for FieldValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<FieldValue, D::Error> {
        deserializer.deserialize_any(AnyValue)
    }
}

struct AnyValue;

impl<'de> Visitor<'de> for AnyValue {
    type Value = FieldValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_str<E>(self, text: &str) -> Result<FieldValue, E> {
        Ok(FieldValue::Text(text.to_string()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<FieldValue, E> {
        Ok(if number == number as i64 as f64 {
            FieldValue::Number(number as i64)
        } else {
            FieldValue::Fraction(number)
        })
    }

    fn visit_u64<E>(self, number: u64) -> Result<FieldValue, E> {
        Ok(FieldValue::Number(i64::try_from(number).unwrap_or(i64::MAX)))
    }

    fn visit_i64<E>(self, number: i64) -> Result<FieldValue, E> {
        Ok(FieldValue::Number(number))
    }

    fn visit_bool<E>(self, flag: bool) -> Result<FieldValue, E> {
        Ok(FieldValue::Flag(flag))
    }

    fn visit_unit<E>(self) -> Result<FieldValue, E> {
        Ok(FieldValue::Other)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut values: A) -> Result<FieldValue, A::Error> {
        let mut list = Vec::new();
        while let Some(value) = values.next_element()? {
            list.push(value);
        }
        Ok(FieldValue::List(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<FieldValue, A::Error> {
        while entries.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
        Ok(FieldValue::Other)
    }
}
