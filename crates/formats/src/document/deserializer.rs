//! A serde `Deserializer` for the `Json` tree that records errors with their line and field path.

use super::did_you_mean::unknown_name_message;
use super::error::Located;
use super::fields::report_unknown_fields;
use super::from_json::{DeserializeError, DeserializeState};
use crate::syntax::parser::{Json, Member, Value};
use conclave_text::t;
use serde::de::value::BorrowedStrDeserializer;
use serde::de::{DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Visitor};
use serde::forward_to_deserialize_any;

type Result<T> = std::result::Result<T, DeserializeError>;
/// The field names of a struct or the variant names of an enum.
type Names = &'static [&'static str];

/// A field with this name is deserialized from the enclosing object, like `#[serde(flatten)]`.
const FLATTEN_FIELD: &str = "*";

struct JsonDeserializer<'de, 'n, 'p> {
    input: &'n Located<'de>,
    /// The source line of the field name that this value belongs to.
    key_line: u32,
    state: &'n mut DeserializeState<'de, 'p>,
}

/// Deserializes `input` with serde's `seed`. `key_line` is the source line of the value's field name. On failure,
/// records the error and marks the value to be skipped when the document is retried.
pub fn deserialize_value<'de, S: DeserializeSeed<'de>>(
    seed: S,
    input: &Located<'de>,
    key_line: u32,
    state: &mut DeserializeState<'de, '_>,
) -> Result<S::Value> {
    seed.deserialize(JsonDeserializer { input, key_line, state: &mut *state })
        .map_err(|error| state.report_and_skip(input, error))
}

/// Helpers for reading lists and objects.
impl<'de, 'n, 'p> JsonDeserializer<'de, 'n, 'p> {
    fn list_access(self) -> Result<ListAccess<'de, 'n, 'p>> {
        match &self.input.json.value {
            Value::List(items) => Ok(ListAccess { items: items.iter().enumerate(), parent: self }),
            _ => Err(t!("error-expected-list-found", found = self.input.json.type_name()).into()),
        }
    }

    /// Starts reading this value as an object, and reports unknown fields unless they are allowed. `known` lists the
    /// fields of the target struct, or is `None` for a map.
    fn object_access(self, known: Option<Names>) -> Result<ObjectAccess<'de, 'n, 'p>> {
        let Value::Map(members) = &self.input.json.value else {
            return Err(t!("error-expected-object-found", found = self.input.json.type_name()).into());
        };
        if let (Some(known), Some(hint)) = (known, self.state.hint) {
            let is_root = std::ptr::eq(self.input.json, self.state.root);
            let hint = |name: &str| hint(name).filter(|_| is_root);
            report_unknown_fields(self.input, members, known, &hint, self.state.errors);
        }
        let flatten_pending = known.is_some_and(|known| known.contains(&FLATTEN_FIELD));
        let is_struct = known.is_some();
        Ok(ObjectAccess { members: members.iter(), current: None, flatten_pending, is_struct, parent: self })
    }
}

impl<'de> Deserializer<'de> for JsonDeserializer<'de, '_, '_> {
    type Error = DeserializeError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        match &self.input.json.value {
            Value::Null => visitor.visit_unit(),
            Value::Bool(flag) => visitor.visit_bool(*flag),
            // Numbers are passed as bytes to preserve their exact digits.
            Value::Number(digits) => visitor.visit_borrowed_bytes(digits.as_bytes()),
            Value::String(text) => visitor.visit_borrowed_str(text),
            Value::List(_) => self.deserialize_seq(visitor),
            Value::Map(_) => self.deserialize_map(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_bool(self.input.json.as_bool()?)
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_u64(self.input.json.as_integer(0, u64::MAX)?)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_borrowed_str(self.input.json.as_str()?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        self.deserialize_str(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_seq(self.list_access()?)
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value> {
        match &self.input.json.value {
            Value::List(items) if items.len() != length => Err(t!("error-expected-pair").to_owned().into()),
            _ => self.deserialize_seq(visitor),
        }
    }

    /// Gives the visitor a value with its source line numbers, as the sequence (key's line, value's line, value). Only
    /// the `Json` type requests a tuple struct, which is how it learns its position in the file.
    fn deserialize_tuple_struct<V: Visitor<'de>>(self, _: &str, _: usize, visitor: V) -> Result<V::Value> {
        let lines = [self.key_line, self.input.json.line].into_iter();
        visitor.visit_seq(LinesAndValue { lines, value: Some(self) })
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_map(self.object_access(None)?)
    }

    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, fields: Names, visitor: V) -> Result<V::Value> {
        visitor.visit_map(self.object_access(Some(fields))?)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, name: &str, variants: Names, visitor: V) -> Result<V::Value> {
        let text = self.input.json.as_str()?;
        if !variants.contains(&text) {
            return Err(unknown_name_message(&name.to_lowercase(), text, variants.iter().copied()).into());
        }
        visitor.visit_enum(BorrowedStrDeserializer::new(text))
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_unit()
    }

    forward_to_deserialize_any! {
        i8 i16 i32 i64 i128 u8 u16 u32 u128 f32 f64 char bytes byte_buf unit unit_struct identifier
    }
}

struct ListAccess<'de, 'n, 'p> {
    items: std::iter::Enumerate<std::slice::Iter<'de, Json>>,
    parent: JsonDeserializer<'de, 'n, 'p>,
}

impl<'de> ListAccess<'de, '_, '_> {
    /// The next list item that hasn't already failed, and its line. Not inlined, so that all element types share one
    /// copy.
    fn next_item(&mut self) -> Option<(Located<'de>, u32)> {
        let state = &*self.parent.state;
        let (index, json) = self.items.find(|(_, json)| !state.is_skipped(json))?;
        Some((self.parent.input.item(index, json), json.line))
    }
}

impl<'de> SeqAccess<'de> for ListAccess<'de, '_, '_> {
    type Error = DeserializeError;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        self.next_item().map(|(input, line)| deserialize_value(seed, &input, line, self.parent.state)).transpose()
    }
}

struct ObjectAccess<'de, 'n, 'p> {
    members: std::slice::Iter<'de, Member>,
    current: Option<&'de Member>,
    /// Whether the struct's flattened field (`FLATTEN_FIELD`) has yet to be passed to the visitor.
    flatten_pending: bool,
    /// Whether the target is a struct rather than a map. In a struct, a null field such as a bare `settings:` counts as
    /// absent.
    is_struct: bool,
    parent: JsonDeserializer<'de, 'n, 'p>,
}

impl<'de> ObjectAccess<'de, '_, '_> {
    fn next_key(&mut self) -> Option<&'de str> {
        let (state, is_struct) = (&*self.parent.state, self.is_struct);
        let is_present = |json: &Json| !(state.is_skipped(json) || is_struct && json.value == Value::Null);
        self.current = self.members.find(|member| is_present(&member.json));
        match self.current {
            Some(member) => Some(&member.name),
            None => std::mem::take(&mut self.flatten_pending).then_some(FLATTEN_FIELD),
        }
    }

    /// The value of the current field and the line of its name.
    fn current_value(&self) -> (Located<'de>, u32) {
        match self.current {
            Some(member) => (self.parent.input.member(member), member.line),
            None => (self.parent.input.clone(), self.parent.key_line),
        }
    }
}

impl<'de> MapAccess<'de> for ObjectAccess<'de, '_, '_> {
    type Error = DeserializeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        self.next_key().map(|name| seed.deserialize(BorrowedStrDeserializer::new(name))).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value> {
        let (input, line) = self.current_value();
        deserialize_value(seed, &input, line, self.parent.state)
    }
}

/// A serde sequence that gives a `Json` value its source lines: the key's line, the value's line, the value.
struct LinesAndValue<'de, 'n, 'p> {
    lines: std::array::IntoIter<u32, 2>,
    value: Option<JsonDeserializer<'de, 'n, 'p>>,
}

impl<'de> SeqAccess<'de> for LinesAndValue<'de, '_, '_> {
    type Error = DeserializeError;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        match self.lines.next() {
            Some(line) => seed.deserialize(line.into_deserializer()).map(Some),
            None => self.value.take().map(|value| seed.deserialize(value)).transpose(),
        }
    }
}

/// A deserializer that captures the field names of a struct and then fails.
pub struct FieldNameProbe<'n>(pub &'n mut Names);

impl<'de> Deserializer<'de> for FieldNameProbe<'_> {
    type Error = DeserializeError;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value> {
        Err(DeserializeError::default())
    }

    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, fields: Names, _: V) -> Result<V::Value> {
        *self.0 = fields;
        Err(DeserializeError::default())
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
}
