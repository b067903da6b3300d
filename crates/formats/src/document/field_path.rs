//! Gets and sets values in a document by field path, such as `script[3].at`.

use super::aliases;
use crate::syntax::parser::{Json, Member, Value};
use conclave_text::t;

/// A field path is malformed or doesn't fit the document.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum PathError {
    #[error("{}", t!("error-path-invalid", path))]
    EmptySegment { path: String },
    #[error("{}", t!("error-path-unclosed", path))]
    UnclosedBracket { path: String },
    #[error("{}", t!("error-path-index-invalid", index, path))]
    InvalidIndex { path: String, index: String },
    #[error("{}", t!("error-path-trailing", path))]
    TrailingText { path: String },
    #[error("{}", t!("error-path-not-object", name, path, found))]
    NotAnObject { path: String, name: String, found: &'static str },
    #[error("{}", t!("error-path-not-list", path))]
    NotAList { path: String },
    #[error("{}", t!("error-path-index-range", path, count))]
    IndexOutOfRange { path: String, count: usize },
}

/// Sets the value at `path`, creating missing object fields along the way.
///
/// # Errors
/// The path is malformed or doesn't fit the document.
pub fn set(json: &mut Json, path: &str, value: &Json) -> Result<(), PathError> {
    let mut current = json;
    for segment in parse_path(path)? {
        let line = value.line;
        current = match segment {
            Segment::Name(name) => {
                if let Value::Null = current.value {
                    current.value = Value::Map(Vec::new());
                }
                let found = current.type_name();
                let Value::Map(members) = &mut current.value else {
                    return Err(PathError::NotAnObject { path: path.into(), name: name.into(), found });
                };
                let index = aliases::position(members, name).unwrap_or_else(|| {
                    members.push(Member { name: name.into(), line, json: Json { line, value: Value::Null } });
                    members.len() - 1
                });
                &mut members[index].json
            }
            Segment::Index(index) => match &mut current.value {
                Value::List(items) => {
                    let count = items.len();
                    items.get_mut(index).ok_or_else(|| PathError::IndexOutOfRange { path: path.into(), count })?
                }
                _ => return Err(PathError::NotAList { path: path.into() }),
            },
        };
    }
    *current = value.clone();
    Ok(())
}

/// The value at `path`, if there is one.
pub fn find<'a>(json: &'a Json, path: &str) -> Option<&'a Json> {
    let mut current = json;
    for segment in parse_path(path).ok()? {
        current = match (segment, &current.value) {
            (Segment::Name(name), _) => &aliases::member(current, name)?.json,
            (Segment::Index(index), Value::List(items)) => items.get(index)?,
            _ => return None,
        };
    }
    Some(current)
}

enum Segment<'a> {
    Name(&'a str),
    Index(usize),
}

fn parse_path(path: &str) -> Result<Vec<Segment<'_>>, PathError> {
    let mut segments = Vec::new();
    for component in path.split('.') {
        let (name, mut rest) = component.split_at(component.find('[').unwrap_or(component.len()));
        if !name.is_empty() {
            segments.push(Segment::Name(name));
        } else if rest.is_empty() {
            return Err(PathError::EmptySegment { path: path.into() });
        }
        while let Some(inside) = rest.strip_prefix('[') {
            let (digits, after) =
                inside.split_once(']').ok_or_else(|| PathError::UnclosedBracket { path: path.into() })?;
            let index =
                digits.parse().map_err(|_| PathError::InvalidIndex { path: path.into(), index: digits.into() })?;
            segments.push(Segment::Index(index));
            rest = after;
        }
        if !rest.is_empty() {
            return Err(PathError::TrailingText { path: path.into() });
        }
    }
    Ok(segments)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::parser::parse;

    #[test]
    fn set_replaces_values_and_creates_missing_fields() {
        let mut json = parse(r#"{"script":[{"at":"1s"},{"at":"2s"}]}"#).expect("json");
        let value = parse("\"3s\"").expect("json");
        for path in ["script[1].at", "settings.heartbeat", "nodes"] {
            set(&mut json, path, &value).expect(path);
            assert_eq!(find(&json, path).map(|found| &found.value), Some(&value.value), "{path}");
        }
        assert_eq!(find(&json, "script[0].at").map(|found| &found.value), Some(&Value::String("1s".into())));
    }

    #[test]
    fn invalid_paths_are_rejected_with_a_reason() {
        let value = parse("1").expect("json");
        for (path, expected) in [
            ("script[7].at", "out of range for a list of length 1"),
            ("nodes.x", "the parent field is a number"),
            ("nodes[0]", "is not a list"),
            ("a..b", "is not a valid field path"),
            ("script[x]", "is not a number"),
            ("script[0", "is missing a closing ]"),
        ] {
            let mut json = parse(r#"{"nodes":5,"script":[{}]}"#).expect("json");
            let message = set(&mut json, path, &value).expect_err(path).to_string();
            assert!(message.contains(expected), "{path}: {message}");
        }
    }
}
