//! Resolves unquoted scalars with the YAML 1.2 core schema, in which `on`, `off`, `yes` and `no` are strings.

use super::parser::Value;

pub fn resolve_scalar(scalar: &str) -> Value {
    let scalar = scalar.trim();
    match scalar {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "true" | "True" | "TRUE" => Value::Bool(true),
        "false" | "False" | "FALSE" => Value::Bool(false),
        _ => normalize_number(scalar).map_or_else(|| Value::String(scalar.to_owned()), Value::Number),
    }
}

/// Converts a YAML number to JSON syntax. `None` if the scalar isn't a number.
fn normalize_number(scalar: &str) -> Option<String> {
    for (prefix, base) in [("0x", 16), ("0o", 8)] {
        if let Some(digits) = scalar.strip_prefix(prefix) {
            return u64::from_str_radix(digits, base).ok().filter(|_| !digits.starts_with('+')).map(|n| n.to_string());
        }
    }
    let (sign, rest) = match scalar.strip_prefix('-') {
        Some(rest) => ("-", rest),
        None => ("", scalar.strip_prefix('+').unwrap_or(scalar)),
    };
    let are_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let (decimal, exponent) = rest.split_once(['e', 'E']).map_or((rest, None), |(number, e)| (number, Some(e)));
    let (integer, fraction) = decimal.split_once('.').unwrap_or((decimal, ""));
    let exponent_digits = exponent.map(|exponent| exponent.strip_prefix(['-', '+']).unwrap_or(exponent));
    let has_bad_exponent = exponent_digits.is_some_and(|digits| digits.is_empty() || !are_digits(digits));
    if !are_digits(integer) || !are_digits(fraction) || integer.len() + fraction.len() == 0 || has_bad_exponent {
        return None;
    }
    let integer = match integer.trim_start_matches('0') {
        "" => "0",
        integer => integer,
    };
    let fraction = if fraction.is_empty() { String::new() } else { format!(".{fraction}") };
    let exponent = exponent.map(|exponent| format!("e{exponent}")).unwrap_or_default();
    Some(format!("{sign}{integer}{fraction}{exponent}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn yaml_numbers_are_normalized_to_json_syntax() {
        for (scalar, number) in [
            ("5", "5"),
            ("-0", "-0"),
            ("+12", "12"),
            ("007", "7"),
            ("0x1F", "31"),
            ("0o17", "15"),
            (".5", "0.5"),
            ("5.", "5"),
            ("1.10", "1.10"),
            ("1E3", "1e3"),
            ("18446744073709551615", "18446744073709551615"),
        ] {
            assert_eq!(resolve_scalar(scalar), Value::Number(number.into()), "{scalar}");
        }
        for scalar in
            ["on", "off", "yes", "no", "1s", "1_000", "12:30", "0x", "0x+1", ".", "-", "1e", ".inf", "2024-01-01"]
        {
            assert_eq!(resolve_scalar(scalar), Value::String(scalar.into()), "{scalar}");
        }
    }
}
