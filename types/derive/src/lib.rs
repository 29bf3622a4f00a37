//! `#[derive(Schema)]`, with which the types of `syndic-types` describe their encoding.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Attribute, Data, DeriveInput, Fields, Meta, parse_macro_input};

/// Describes a type as the derived codec encodes it: fields and variants in the order of the source.
#[proc_macro_derive(Schema)]
pub fn derive_schema(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    let body = match &input.data {
        Data::Struct(data) => {
            let fields = fields(&data.fields);
            if matches!(&data.fields, Fields::Unnamed(unnamed) if unnamed.unnamed.len() == 1) {
                quote!(crate::schema::Body::Alias(#fields))
            } else {
                quote!(crate::schema::Body::Struct(#fields))
            }
        }
        Data::Enum(data) => {
            let variants = (0u32..).zip(&data.variants).map(|(tag, variant)| {
                let (name, doc, fields) = (variant.ident.to_string(), doc(&variant.attrs), fields(&variant.fields));
                quote!(crate::schema::Variant { name: #name, doc: #doc, tag: #tag, fields: #fields })
            });
            quote!(crate::schema::Body::Enum(&[#(#variants),*]))
        }
        Data::Union(_) => quote!(compile_error!("a union has no encoding")),
    };
    let (ident, name, doc) = (&input.ident, input.ident.to_string(), doc(&input.attrs));
    let implementation = quote! {
        impl crate::schema::Schema for #ident {
            const SHAPE: crate::schema::Shape = crate::schema::Shape::Named(|| {
                const DEFINITION: crate::schema::Definition =
                    crate::schema::Definition { module: module_path!(), name: #name, doc: #doc, body: #body };
                &DEFINITION
            });
        }
    };
    implementation.into()
}

fn fields(fields: &Fields) -> TokenStream {
    let fields = fields.iter().map(|field| {
        let name = field.ident.as_ref().map(ToString::to_string).unwrap_or_default();
        let (doc, ty) = (doc(&field.attrs), &field.ty);
        quote!(crate::schema::Field { name: #name, doc: #doc, shape: <#ty as crate::schema::Schema>::SHAPE })
    });
    quote!(&[#(#fields),*])
}

/// The doc comment, as an expression that joins its lines.
fn doc(attributes: &[Attribute]) -> TokenStream {
    let lines = attributes.iter().filter_map(|attribute| match &attribute.meta {
        Meta::NameValue(pair) if pair.path.is_ident("doc") => Some(&pair.value),
        _ => None,
    });
    quote!(concat!(#(#lines, "\n"),*))
}
