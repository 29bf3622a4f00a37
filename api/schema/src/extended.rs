//! Released structs whose JSON has gained fields. A new field in the struct itself would break programs that build it.

/// Declares a public struct, and two private ones with further optional fields: its JSON form, which is read and described,
/// and a borrowed view of that form, which is written.
///
/// The caller implements `Serialize` with the generated `View::of`, which leaves the further fields empty, and
/// `TryFrom<Json> for Public` with `Json::released`, which drops them.
macro_rules! extended {
    (
        $(#[doc = $doc:literal])*
        pub struct $Public:ident {
            $($(#[doc = $field_doc:literal])* $(#[serde($($serde:tt)*)])? pub $field:ident: $Type:ty,)*
        }
        $(#[$attribute:meta])*
        struct $Json:ident = $name:literal { $($(#[doc = $more_doc:literal])* $more:ident: Option<$More:ty>,)* }
        struct $View:ident;
    ) => {
        $(#[doc = $doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Deserialize)]
        #[serde(try_from = $name)]
        pub struct $Public { $($(#[doc = $field_doc])* pub $field: $Type,)* }

        $(#[doc = $doc])*
        #[syndic_api_schema_derive::json]
        $(#[$attribute])*
        struct $Json {
            $($(#[doc = $field_doc])* $(#[serde($($serde)*)])? $field: $Type,)*
            $($(#[doc = $more_doc])* $more: Option<$More>,)*
        }

        impl $Json {
            fn released(self) -> $Public {
                $Public { $($field: self.$field,)* }
            }
        }

        #[syndic_api_schema_derive::json(view)]
        struct $View<'a> {
            $($(#[serde($($serde)*)])? $field: &'a $Type,)*
            $($more: Option<&'a $More>,)*
        }

        impl<'a> $View<'a> {
            const fn of(public: &'a $Public) -> Self {
                Self { $($field: &public.$field,)* $($more: None,)* }
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl utoipa::PartialSchema for $Public {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                <$Json as utoipa::PartialSchema>::schema()
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl utoipa::ToSchema for $Public {
            fn schemas(parts: &mut Vec<(String, utoipa::openapi::RefOr<utoipa::openapi::Schema>)>) {
                <$Json as utoipa::ToSchema>::schemas(parts);
            }
        }
    };
}
pub(crate) use extended;

/// The conversions of an [`extended`] struct with a list whose items have a method `needs_newer_client`. In JSON the list
/// leaves those items out, and a further field then has all. A second one does the same for the method after `if`.
macro_rules! with_whole_list {
    ($Public:ident, $Json:ident, $View:ident, $list:ident, $whole:ident $(, $newest:ident if $is_newest:ident)?) => {
        impl serde::Serialize for $Public {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                let view = $View::of(self);
                if !self.$list.iter().any(|item| item.needs_newer_client()) {
                    return serde::Serialize::serialize(&view, serializer);
                }
                let released: Vec<_> = self.$list.iter().filter(|item| !item.needs_newer_client()).cloned().collect();
                let view = $View { $list: &released, $whole: Some(&self.$list), ..view };
                $(if self.$list.iter().any(|item| item.$is_newest()) {
                    let older: Vec<_> = self.$list.iter().filter(|item| !item.$is_newest()).cloned().collect();
                    let view = $View { $whole: Some(&older), $newest: Some(&self.$list), ..view };
                    return serde::Serialize::serialize(&view, serializer);
                })?
                serde::Serialize::serialize(&view, serializer)
            }
        }

        impl From<$Json> for $Public {
            fn from(mut json: $Json) -> Self {
                json.$list = json.$whole.take().unwrap_or(json.$list);
                $(json.$list = json.$newest.take().unwrap_or(json.$list);)?
                json.released()
            }
        }
    };
}
pub(crate) use with_whole_list;
