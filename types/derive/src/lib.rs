//! `#[derive(Schema)]`, with which the types of `syndic-types` describe their encoding.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Fields, Meta, Variant, parse_macro_input};

/// Describes a type as the derived codec encodes it: fields and variants in the order of the source.
///
/// It also implements `NamesParties`, from the fields. A type with `#[parties(by_hand)]` has its own implementation.
#[proc_macro_derive(Schema, attributes(parties))]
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
    let parties = parties(&input);
    let implementation = quote! {
        #parties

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

fn parties(input: &DeriveInput) -> TokenStream {
    if input.attrs.iter().any(|attribute| attribute.path().is_ident("parties")) {
        return TokenStream::new();
    }
    let arm = |path: TokenStream, fields: &Fields| {
        let (members, names) = (fields.members(), (0..fields.len()).map(|place| format_ident!("field_{place}")));
        let names: Vec<_> = names.collect();
        quote!(#path { #(#members: ref #names),* } => { #(crate::parties::NamesParties::each_party(#names, each);)* })
    };
    let arms = match &input.data {
        Data::Struct(data) => vec![arm(quote!(Self), &data.fields)],
        Data::Enum(data) => {
            data.variants.iter().map(|Variant { ident, fields, .. }| arm(quote!(Self::#ident), fields)).collect()
        }
        Data::Union(_) => Vec::new(),
    };
    let ident = &input.ident;
    quote! {
        impl crate::parties::NamesParties for #ident {
            #[allow(unused_variables)]
            fn each_party(&self, each: &mut dyn FnMut(crate::ids::Actor)) {
                match *self { #(#arms)* }
            }
        }
    }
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
