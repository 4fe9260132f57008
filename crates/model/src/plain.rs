//! Dynamically typed, named fields. Host page messages and script lines are both parsed into `Fields`,
//! so that one function, `Command::read`, can convert either into a command.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use crate::ids::{ClientId, ServerId};
use crate::shop::Item;

#[derive(Clone, Debug, PartialEq)]
pub enum Plain {
    Text(String),
    Number(i64),
    Fraction(f64),
    Flag(bool),
    List(Vec<Plain>),
    /// `null` or an object. No field accepts these, so they are treated as missing.
    Other,
}

/// The fields of an action or a message, by name.
#[derive(Clone, Debug, Default)]
pub struct Fields(pub BTreeMap<String, Plain>);

impl Fields {
    /// Reads a field as the type `T`.
    ///
    /// # Errors
    /// A message for the author of the script or host page.
    pub fn get<T: Field>(&self, name: &str) -> Result<T, String> {
        match self.0.get(name) {
            None | Some(Plain::Other) => T::absent().ok_or_else(|| format!("`{name}` is missing")),
            Some(value) => T::read(value),
        }
    }
}

/// A type that can be converted to and from a field value.
pub trait Field: Sized {
    fn read(value: &Plain) -> Result<Self, String>;

    fn write(&self) -> Option<Plain>;

    /// The value to use if the field is omitted, or `None` if the field is required.
    fn absent() -> Option<Self> {
        None
    }
}

impl<T: Field> Field for Option<T> {
    fn read(value: &Plain) -> Result<Option<T>, String> {
        T::read(value).map(Some)
    }

    fn write(&self) -> Option<Plain> {
        self.as_ref().and_then(T::write)
    }

    fn absent() -> Option<Option<T>> {
        Some(None)
    }
}

impl<T: Field> Field for Vec<T> {
    fn read(value: &Plain) -> Result<Vec<T>, String> {
        match value {
            Plain::List(values) => values.iter().map(T::read).collect(),
            other => Err(format!("{other} is no list")),
        }
    }

    fn write(&self) -> Option<Plain> {
        Some(Plain::List(self.iter().filter_map(T::write).collect()))
    }
}

impl Field for bool {
    fn read(value: &Plain) -> Result<bool, String> {
        match value {
            Plain::Flag(flag) => Ok(*flag),
            other => Err(format!("{other} is neither true nor false")),
        }
    }

    fn write(&self) -> Option<Plain> {
        Some(Plain::Flag(*self))
    }

    fn absent() -> Option<bool> {
        Some(false)
    }
}

impl Field for f64 {
    fn read(value: &Plain) -> Result<f64, String> {
        match value {
            Plain::Number(number) => Ok(*number as f64),
            Plain::Fraction(number) => Ok(*number),
            other => Err(format!("{other} is no number")),
        }
    }

    fn write(&self) -> Option<Plain> {
        Some(Plain::Fraction(*self))
    }
}

macro_rules! whole_numbers {
    ($($type:ty),*) => {$(
        impl Field for $type {
            fn read(value: &Plain) -> Result<$type, String> {
                let number = if let Plain::Number(number) = value { (*number).try_into().ok() } else { None };
                number.ok_or_else(|| format!("{value} is no whole number from 0 to {}", <$type>::MAX))
            }

            fn write(&self) -> Option<Plain> {
                i64::try_from(*self).ok().map(Plain::Number)
            }
        }
    )*};
}

whole_numbers!(u8, u32, u64);

/// Implements `Field` for types that are represented by their name, using `FromStr` and `Display`.
macro_rules! texts {
    ($($type:ty),*) => {$(
        impl Field for $type {
            fn read(value: &Plain) -> Result<$type, String> {
                match value {
                    Plain::Text(text) => Ok(text.parse::<$type>()?),
                    other => Err(format!("{other} is no text")),
                }
            }

            fn write(&self) -> Option<Plain> {
                Some(Plain::Text(self.to_string()))
            }
        }
    )*};
}

texts!(ServerId, ClientId, Item);

impl Field for String {
    fn read(value: &Plain) -> Result<String, String> {
        match value {
            Plain::Text(text) => Ok(text.clone()),
            other => Err(format!("{other} is no text")),
        }
    }

    fn write(&self) -> Option<Plain> {
        Some(Plain::Text(self.clone()))
    }
}

impl fmt::Display for Plain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Plain::Text(text) => write!(f, "{text:?}"),
            Plain::Number(number) => number.fmt(f),
            Plain::Fraction(_) => f.write_str("a fraction"),
            Plain::Flag(flag) => flag.fmt(f),
            Plain::List(_) => f.write_str("a list"),
            Plain::Other => f.write_str("an object"),
        }
    }
}

impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Fields, D::Error> {
        BTreeMap::deserialize(deserializer).map(Fields)
    }
}

impl<'de> Deserialize<'de> for Plain {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Plain, D::Error> {
        deserializer.deserialize_any(AnyValue)
    }
}

struct AnyValue;

impl<'de> Visitor<'de> for AnyValue {
    type Value = Plain;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_str<E>(self, text: &str) -> Result<Plain, E> {
        Ok(Plain::Text(text.to_string()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Plain, E> {
        Ok(if number == number as i64 as f64 {
            Plain::Number(number as i64)
        } else {
            Plain::Fraction(number)
        })
    }

    fn visit_u64<E>(self, number: u64) -> Result<Plain, E> {
        Ok(Plain::Number(i64::try_from(number).unwrap_or(i64::MAX)))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Plain, E> {
        Ok(Plain::Number(number))
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Plain, E> {
        Ok(Plain::Flag(flag))
    }

    fn visit_unit<E>(self) -> Result<Plain, E> {
        Ok(Plain::Other)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut values: A) -> Result<Plain, A::Error> {
        let mut list = Vec::new();
        while let Some(value) = values.next_element()? {
            list.push(value);
        }
        Ok(Plain::List(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Plain, A::Error> {
        while entries.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
        Ok(Plain::Other)
    }
}
