//! Keeps the JSON on a page small: records become arrays, and empty fields are left out.

use serde::Serialize;
use serde_json::{Map, Value};

/// The fields of a JSON object.
pub type Fields = Map<String, Value>;

/// Serializes a struct with all its fields.
pub(crate) fn to_fields(object: &impl Serialize) -> Fields {
    match serde_json::to_value(object) {
        Ok(Value::Object(fields)) => fields,
        _ => unreachable!("a struct is an object"),
    }
}

/// Serializes a struct without the fields that are `None` or empty lists.
pub fn to_non_empty_fields(object: &impl Serialize) -> Fields {
    let mut fields = to_fields(object);
    fields.retain(|_, value| !value.is_null() && !value.as_array().is_some_and(Vec::is_empty));
    fields
}

/// Defines a struct that is an array in JSON, and a tuple with labels in `web/shared/api.d.ts`. The
/// derives of serde and ts-rs do that only for fields without names.
///
/// The fields under `optional` become `Option`s, and the array ends before the first `None`. A type
/// that does not implement `TS` is followed by `as` and its declaration.
macro_rules! json_array {
    (
        $(#[doc = $doc:literal])+
        struct $name:ident $(<$lifetime:lifetime>)? {
            $($(#[$field_doc:meta])* $field:ident: $type:ty $(as $ts:literal)?,)+
        }
        $(optional {
            $($(#[$extra_doc:meta])* $extra:ident: $extra_type:ty $(as $extra_ts:literal)?,)+
        })?
    ) => {
        $(#[doc = $doc])+
        pub struct $name $(<$lifetime>)? {
            $($(#[$field_doc])* pub(crate) $field: $type,)+
            $($($(#[$extra_doc])* pub(crate) $extra: Option<$extra_type>,)+)?
        }

        impl $(<$lifetime>)? serde::Serialize for $name $(<$lifetime>)? {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                use serde::ser::SerializeSeq;

                let mut array = serializer.serialize_seq(None)?;
                $(array.serialize_element(&self.$field)?;)+
                $($(match &self.$extra {
                    Some(value) => array.serialize_element(value)?,
                    None => return array.end(),
                })+)?
                array.end()
            }
        }

        impl $(<$lifetime>)? ts_rs::TS for $name $(<$lifetime>)? {
            type WithoutGenerics = Self;
            type OptionInnerType = Self;

            fn docs() -> Option<String> {
                Some(concat!("/**\n", $(" *", $doc, "\n",)+ " */\n").to_string())
            }

            fn name(_: &ts_rs::Config) -> String {
                stringify!($name).to_string()
            }

            fn inline(config: &ts_rs::Config) -> String {
                let elements = [
                    $((stringify!($field), ":", json_array!(@name config, $type $(, $ts)?)),)+
                    $($((
                        stringify!($extra),
                        "?:",
                        json_array!(@name config, $extra_type $(, $extra_ts)?),
                    ),)+)?
                ];
                let elements = elements.map(|(label, colon, ts)| format!("{label}{colon} {ts}"));
                format!("[{}]", elements.join(", "))
            }

            fn decl(config: &ts_rs::Config) -> String {
                format!("type {} = {};", stringify!($name), Self::inline(config))
            }

            fn visit_dependencies(visitor: &mut impl ts_rs::TypeVisitor)
            where
                Self: 'static,
            {
                $(json_array!(@visit visitor, $type $(, $ts)?);)+
                $($(json_array!(@visit visitor, $extra_type $(, $extra_ts)?);)+)?
            }

            // Only types with a path get a declaration.
            fn output_path() -> Option<std::path::PathBuf> {
                Some(stringify!($name).into())
            }
        }
    };

    (@name $config:ident, $type:ty, $ts:literal) => { $ts.to_string() };
    (@name $config:ident, $type:ty) => { <$type as ts_rs::TS>::name($config) };

    (@visit $visitor:ident, $type:ty, $ts:literal) => {};
    (@visit $visitor:ident, $type:ty) => {
        $visitor.visit::<$type>();
        <$type as ts_rs::TS>::visit_generics($visitor);
    };
}
pub(super) use json_array;

#[cfg(test)]
mod tests {
    use ts_rs::{Config, TS};

    json_array! {
        /// An example.
        struct Example {
            name: Option<u8>,
        }
        optional {
            more: bool as "true",
        }
    }

    #[test]
    fn only_optional_fields_are_left_out() {
        let json = |more| serde_json::to_string(&Example { name: None, more }).expect("it is JSON");
        assert_eq!(json(None), "[null]");
        assert_eq!(json(Some(true)), "[null,true]");
        assert_eq!(
            Example::decl(&Config::new()),
            "type Example = [name: number | null, more?: true];"
        );
    }
}
