//! Generates the field list, getter and setter of a `Settings` type from one row per setting.

/// Implements `FIELDS`, `value` and `set` inside an `impl Settings` block. Each row is `[key, "id"] field: kind;`.
///
/// - The key is part of the link format, so never change or reuse one. Rows are listed in display order.
/// - The kind is `Bool`, `Probability`, `Duration(low..=high)`, `Range(low..=high)`, `Count(low..=high)` or
///   `Choice(ids, variants)`, with the IDs and the variants in the same order.
/// - `, min_nonzero = duration` after the kind sets `Field::min_nonzero`.
/// - A setting that is not a plain field names two methods instead: `getter / setter`.
/// - A first line `switches: field;` exposes the disabled rules under `DISABLED_RULES_KEY`.
#[macro_export]
#[doc(hidden)]
macro_rules! settings_table {
    (
        $(switches: $switches:ident;)?
        $(
            [$key:expr, $id:literal] $field:ident $(/ $setter:ident)?: $kind:ident $(($($argument:expr),+))?
            $(, min_nonzero = $min_nonzero:expr)?;
        )*
    ) => {
        const FIELDS: &'static [$crate::sim::Field] = $crate::sim::Field::with_unique_keys(const { &[$($crate::sim::Field {
            key: $key,
            id: $id,
            kind: $crate::settings_table!(@kind $kind $($($argument),+)?),
            min_nonzero: 0 $(+ $min_nonzero)?,
        }),*] });

        fn value(&self, key: u8) -> $crate::sim::Value {
            $(if key == $crate::sim::DISABLED_RULES_KEY {
                return $crate::sim::Value::Count(self.$switches.bits());
            })?
            $(if key == $key {
                let field = $crate::settings_table!(@read self, $field $($setter)?);
                return $crate::settings_table!(@wrap field, $kind $($($argument),+)?);
            })*
            $crate::sim::Value::UNSET
        }

        fn set(&mut self, key: u8, value: $crate::sim::Value) {
            $(if let ($crate::sim::DISABLED_RULES_KEY, $crate::sim::Value::Count(bits)) = (key, value) {
                self.$switches.set_bits(bits);
            })?
            $(if key == $key && let Some(new) = $crate::settings_table!(@unwrap value, $kind $($($argument),+)?) {
                $crate::settings_table!(@write self, new, $field $($setter)?);
            })*
        }
    };

    (@kind Choice $ids:expr, $variants:expr) => {{
        assert!($ids.len() == $variants.len(), "every choice needs one ID and one variant");
        $crate::sim::FieldKind::Choice($ids)
    }};
    (@kind $kind:ident $bounds:expr) => { $crate::sim::FieldKind::$kind { low: *$bounds.start(), high: *$bounds.end() } };
    (@kind $kind:ident) => { $crate::sim::FieldKind::$kind };

    (@read $self:ident, $getter:ident $setter:ident) => { $self.$getter() };
    (@read $self:ident, $field:ident) => { $self.$field };
    (@write $self:ident, $new:ident, $getter:ident $setter:ident) => { $self.$setter($new) };
    (@write $self:ident, $new:ident, $field:ident) => { $self.$field = $new };

    (@wrap $field:ident, Range $bounds:expr) => { $crate::sim::Value::Range($field.0, $field.1) };
    (@wrap $field:ident, Count $bounds:expr) => { $crate::sim::Value::Count($field.into()) };
    (@wrap $field:ident, Choice $ids:expr, $variants:expr) => {
        $crate::sim::Value::Choice($variants.iter().take_while(|&&variant| variant != $field).count() as u8)
    };
    (@wrap $field:ident, $kind:ident $($bounds:expr)?) => { $crate::sim::Value::$kind($field) };

    (@unwrap $value:ident, Range $bounds:expr) => {
        if let $crate::sim::Value::Range(low, high) = $value { Some((low, high)) } else { None }
    };
    (@unwrap $value:ident, Count $bounds:expr) => {
        if let $crate::sim::Value::Count(count) = $value { Some(count as _) } else { None }
    };
    (@unwrap $value:ident, Choice $ids:expr, $variants:expr) => {
        if let $crate::sim::Value::Choice(index) = $value { $variants.get(usize::from(index)).copied() } else { None }
    };
    (@unwrap $value:ident, $kind:ident $($bounds:expr)?) => {
        if let $crate::sim::Value::$kind(inner) = $value { Some(inner) } else { None }
    };
}
