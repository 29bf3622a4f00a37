//! `sdk/schema.json`: every type that a transaction, a proof or a genesis can contain, under names that are unique.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use syndic_types::genesis::Genesis;
use syndic_types::proof::Proof;
use syndic_types::schema::{Body, Definition, Field, Schema, Shape};
use syndic_types::state::StateValue;
use syndic_types::transaction::SignedTransaction;
use syndic_types::with_families;

macro_rules! added {
    ($released:tt [$($Added:ident $added:ident),*]) => {
        &[$((stringify!($Added), stringify!($added))),*]
    };
}
const ADDED_FAMILIES: &[(&str, &str)] = with_families!(added);

const ROOTS: &[Shape] =
    &[SignedTransaction::SHAPE, Proof::SHAPE, StateValue::SHAPE, Genesis::SHAPE, syndic_types::block::Block::SHAPE];

/// The types of an added family begin with its name, so a new family never renames an existing type.
fn unique_name(definition: &Definition) -> String {
    let module = definition.module.strip_prefix("syndic_types::families::").and_then(|rest| rest.split("::").next());
    match ADDED_FAMILIES.iter().find(|(_, name)| Some(*name) == module) {
        Some((family, _)) if !definition.name.starts_with(family) => format!("{family}{}", definition.name),
        _ if (module, definition.name) == (Some("governance"), "Change") => "GovernanceChange".to_owned(),
        _ => definition.name.to_owned(),
    }
}

/// A doc comment on one line, without Rust's links.
fn prose(doc: &str) -> String {
    let line = doc.split_whitespace().collect::<Vec<_>>().join(" ");
    line.replace("[`crate::families::", "`").replace("[`", "`").replace("`]", "`")
}

fn snake_case(name: &str) -> String {
    let letters = name.chars().enumerate().flat_map(|(place, letter)| {
        (place > 0 && letter.is_uppercase()).then_some('_').into_iter().chain(letter.to_lowercase())
    });
    letters.collect()
}

/// The name of one of several unnamed fields.
fn name_after_type(shape: &Shape) -> String {
    match shape {
        Shape::Named(definition) => match definition().name {
            "AccountId" => "account".to_owned(),
            name => snake_case(name),
        },
        Shape::Option(item) => name_after_type(item),
        Shape::Institution => "institution".to_owned(),
        Shape::Asset => "asset".to_owned(),
        Shape::List(..) => "items".to_owned(),
        Shape::Text(_) => "text".to_owned(),
        _ => "value".to_owned(),
    }
}

#[derive(Default)]
struct Types(BTreeMap<String, (&'static str, Value)>);

impl Types {
    fn shape(&mut self, shape: &Shape) -> Value {
        match *shape {
            Shape::Bool => json!({"kind": "bool"}),
            Shape::Unsigned(bits) => json!({"kind": format!("u{bits}")}),
            Shape::Signed16 => json!({"kind": "i16"}),
            Shape::Fixed(size) => json!({"kind": "fixed", "size": size}),
            Shape::Bytes(size) => json!({"kind": "bytes", "size": size}),
            Shape::Text(size) => json!({"kind": "text", "size": size}),
            Shape::List(size, item) => json!({"kind": "list", "size": size, "items": [self.shape(item)]}),
            Shape::Option(item) => json!({"kind": "option", "items": [self.shape(item)]}),
            Shape::Tuple(items) => {
                json!({"kind": "tuple", "items": items.iter().map(|item| self.shape(item)).collect::<Vec<_>>()})
            }
            Shape::Version(size) => json!({"kind": "version", "size": size}),
            Shape::Institution => json!({"kind": "institution"}),
            Shape::Asset => json!({"kind": "asset"}),
            Shape::AccountNumber => json!({"kind": "account_number"}),
            Shape::Named(definition) => json!({"kind": "named", "name": self.define(definition())}),
        }
    }

    fn fields(&mut self, fields: &[Field]) -> Vec<Value> {
        let mut names: Vec<String> = Vec::new();
        for (place, field) in (1..).zip(fields) {
            let name = match field.name {
                "" if fields.len() == 1 => "value".to_owned(),
                "" => name_after_type(&field.shape),
                name => name.to_owned(),
            };
            names.push(if names.contains(&name) { format!("{name}{place}") } else { name });
        }
        let field = |(name, field): (String, &Field)| json!({"name": name, "doc": prose(field.doc), "type": self.shape(&field.shape)});
        names.into_iter().zip(fields).map(field).collect()
    }

    fn define(&mut self, definition: &'static Definition) -> String {
        let name = unique_name(definition);
        if let Some((module, _)) = self.0.get(&name) {
            assert_eq!(*module, definition.module, "two types would be called {name} in the SDKs: rename the new one");
            return name;
        }
        self.0.insert(name.clone(), (definition.module, Value::Null));
        let mut value = match definition.body {
            Body::Alias(fields) => json!({"kind": "alias", "fields": self.fields(fields)}),
            Body::Struct(fields) => json!({"kind": "struct", "fields": self.fields(fields)}),
            Body::Enum(variants) => {
                let variants = variants.iter().map(|each| {
                    json!({"name": each.name, "doc": prose(each.doc), "tag": each.tag, "fields": self.fields(each.fields)})
                });
                json!({"kind": "enum", "variants": variants.collect::<Vec<_>>()})
            }
        };
        value["doc"] = prose(definition.doc).into();
        self.0.insert(name.clone(), (definition.module, value));
        name
    }
}

#[test]
fn the_schema_file_is_current() {
    let mut types = Types::default();
    for root in ROOTS {
        types.shape(root);
    }
    let lines: Vec<String> = types.0.iter().map(|(name, (_, value))| format!("\"{name}\":{value}")).collect();
    super::check_recorded("schema.json", &format!("{{\"version\":1,\"types\":{{\n{}\n}}}}\n", lines.join(",\n")));
}
