//! Released structs whose JSON has gained fields. A new field in the struct itself would break programs that build it.

/// Declares a public struct, and a private one with further optional fields, which is its JSON form.
///
/// The caller implements `From<Public> for Json` and `TryFrom<Json> for Public` with the generated `Json::of`, which
/// leaves the further fields empty, and `Json::released`, which drops them.
macro_rules! extended {
    (
        $(#[doc = $doc:literal])*
        pub struct $Public:ident { $($(#[doc = $field_doc:literal])* pub $field:ident: $Type:ty,)* }
        $(#[$attribute:meta])*
        struct $Json:ident = $name:literal { $($(#[doc = $more_doc:literal])* $more:ident: $More:ty,)* }
    ) => {
        $(#[doc = $doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(try_from = $name, into = $name)]
        pub struct $Public { $($(#[doc = $field_doc])* pub $field: $Type,)* }

        $(#[doc = $doc])*
        #[syndic_api_schema_derive::json]
        $(#[$attribute])*
        struct $Json { $($(#[doc = $field_doc])* $field: $Type,)* $($(#[doc = $more_doc])* $more: $More,)* }

        impl $Json {
            fn of(public: $Public) -> Self {
                Self { $($field: public.$field,)* $($more: None,)* }
            }

            fn released(self) -> $Public {
                $Public { $($field: self.$field,)* }
            }
        }

        impl utoipa::PartialSchema for $Public {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                <$Json as utoipa::PartialSchema>::schema()
            }
        }

        impl utoipa::ToSchema for $Public {
            fn schemas(parts: &mut Vec<(String, utoipa::openapi::RefOr<utoipa::openapi::Schema>)>) {
                <$Json as utoipa::ToSchema>::schemas(parts);
            }
        }
    };
}
pub(crate) use extended;
