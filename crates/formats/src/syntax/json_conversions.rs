//! `From` and serde implementations for `Json`. Numbers pass through serde as bytes to preserve their digits.

use super::parser::{Json, Member, Value};
use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

impl Json {
    pub fn list<T: Into<Json>>(items: impl IntoIterator<Item = T>) -> Json {
        Value::List(items.into_iter().map(Into::into).collect()).into()
    }
}

impl Member {
    pub fn new(name: impl Into<String>, json: impl Into<Json>) -> Member {
        Member { name: name.into(), line: 0, json: json.into() }
    }
}

impl Default for Json {
    fn default() -> Json {
        Value::Null.into()
    }
}

/// Wraps a value that was built in code. It has no source text, so its line is 0.
impl From<Value> for Json {
    fn from(value: Value) -> Json {
        Json { line: 0, value }
    }
}

impl From<bool> for Json {
    fn from(flag: bool) -> Json {
        Value::Bool(flag).into()
    }
}

impl From<u64> for Json {
    fn from(number: u64) -> Json {
        Value::Number(number.to_string()).into()
    }
}

impl From<String> for Json {
    fn from(text: String) -> Json {
        Value::String(text).into()
    }
}

impl From<&str> for Json {
    fn from(text: &str) -> Json {
        text.to_owned().into()
    }
}

impl From<Vec<Member>> for Json {
    fn from(members: Vec<Member>) -> Json {
        Value::Map(members).into()
    }
}

impl FromIterator<Member> for Json {
    fn from_iter<I: IntoIterator<Item = Member>>(members: I) -> Json {
        Value::Map(members.into_iter().collect()).into()
    }
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.value {
            Value::Null => serializer.serialize_unit(),
            Value::Bool(flag) => serializer.serialize_bool(*flag),
            Value::Number(digits) => serializer.serialize_bytes(digits.as_bytes()),
            Value::String(text) => serializer.serialize_str(text),
            Value::List(items) => serializer.collect_seq(items),
            Value::Map(members) => serializer.collect_map(members.iter().map(|member| (&member.name, &member.json))),
        }
    }
}

/// A parsed value with its source line numbers, as (line of its key, line of the value, value). `JsonDeserializer`
/// supplies these three items for any tuple struct.
#[derive(Deserialize)]
struct ValueWithLines(u32, u32, Value);

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Json, D::Error> {
        ValueWithLines::deserialize(deserializer).map(|ValueWithLines(_, line, value)| Json { line, value })
    }
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(ValueVisitor)
    }
}

struct ValueVisitor;

impl<'de> Visitor<'de> for ValueVisitor {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Value, E> {
        Ok(Value::Bool(flag))
    }

    fn visit_bytes<E>(self, digits: &[u8]) -> Result<Value, E> {
        Ok(Value::Number(String::from_utf8_lossy(digits).into_owned()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(Value::String(text.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let mut members = Vec::new();
        while let Some((name, ValueWithLines(key_line, line, value))) = map.next_entry()? {
            members.push(Member { name, line: key_line, json: Json { line, value } });
        }
        Ok(Value::Map(members))
    }
}
