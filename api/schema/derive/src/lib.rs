//! `#[json]`, with which `syndic-api-schema` declares its types. Internal: it is no part of Syndic's public interface.

use quote::quote;
use syn::{Data, DeriveInput, Field, Type, parse_macro_input, parse_quote};

/// Makes a struct or an enum a type of the API.
///
/// - `#[json]` derives `Debug`, `Clone`, `PartialEq`, `Eq`, `Serialize`, `Deserialize` and `ToSchema`.
/// - `#[json(query)]` declares the parameters of a query: it derives `IntoParams` instead of `ToSchema`, and refuses
///   unknown parameters.
/// - `#[json(view)]` declares a struct of references, which is only written: it derives `Serialize` alone.
///
/// A field of type `Option` may be absent, and is never written or described as `null`. A field with a `serde` attribute of
/// its own is left as it is.
#[doc(hidden)]
#[proc_macro_attribute]
pub fn json(arguments: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let mut item = parse_macro_input!(item as DeriveInput);
    let described = quote!(any(test, feature = "openapi"));
    let common = quote! {
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[cfg_attr(not(#described), derive(syndic_api_schema_derive::Undescribed))]
    };
    let (derived, describe_field) = match arguments.to_string().as_str() {
        "" => (quote!(#common #[cfg_attr(#described, derive(utoipa::ToSchema))]), Some(quote!(schema))),
        "query" => (
            quote!(#common
                #[cfg_attr(#described, derive(utoipa::IntoParams), into_params(parameter_in = Query))]
                #[serde(deny_unknown_fields)]),
            Some(quote!(param)),
        ),
        "view" => (quote!(#[derive(serde::Serialize)]), None),
        _ => return quote!(compile_error!("expected #[json], #[json(query)] or #[json(view)]");).into(),
    };
    let fields: Vec<&mut Field> = match &mut item.data {
        Data::Struct(data) => data.fields.iter_mut().collect(),
        Data::Enum(data) => data.variants.iter_mut().flat_map(|variant| &mut variant.fields).collect(),
        Data::Union(_) => Vec::new(),
    };
    for field in fields {
        if is_option(&field.ty) && !field.attrs.iter().any(|attribute| attribute.path().is_ident("serde")) {
            field.attrs.push(parse_quote!(#[serde(default, skip_serializing_if = "Option::is_none")]));
            if let Some(describe_field) = &describe_field {
                field.attrs.push(parse_quote!(#[#describe_field(nullable = false)]));
            }
        }
    }
    quote!(#derived #item).into()
}

/// Accepts and ignores utoipa's attributes, in a build without the feature `openapi`.
#[doc(hidden)]
#[proc_macro_derive(Undescribed, attributes(schema, param))]
pub fn undescribed(_: proc_macro::TokenStream) -> proc_macro::TokenStream {
    proc_macro::TokenStream::new()
}

fn is_option(ty: &Type) -> bool {
    match ty {
        // A type that has passed through a declarative macro.
        Type::Group(group) => is_option(&group.elem),
        Type::Reference(reference) => is_option(&reference.elem),
        Type::Path(path) => path.path.segments.last().is_some_and(|segment| segment.ident == "Option"),
        _ => false,
    }
}
