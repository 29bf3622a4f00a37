//! Generates the OpenAPI description from the handlers and their types.

use super::openapi::Problems;
use crate::access::policy::{Right, Rule, Visitors};
use serde_json::{Value, json};
use std::borrow::Cow;
use std::collections::BTreeMap;
use syndic_api_schema::problem::PROBLEM_MEDIA_TYPE;
use utoipa::openapi::content::ContentBuilder;
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, SchemaFormat, SchemaType, Type};
use utoipa::openapi::{Ref, RefOr, Response, ResponseBuilder, Schema};
use utoipa::{IntoResponses, OpenApi, PartialSchema, ToSchema};

/// The whole description: what the handlers declare, and the typed forms of instructions.
pub fn document() -> serde_json::Value {
    let mut document = serde_json::json!(super::Description::openapi());
    if let Some(schemas) = document.pointer_mut("/components/schemas").and_then(serde_json::Value::as_object_mut) {
        schemas.extend(syndic_api_schema::instruction::instruction_schemas());
    }
    describe_access(&mut document);
    document
}

/// Adds to each operation what its rule says, and the header that any request may carry.
fn describe_access(document: &mut Value) {
    let schemes = json!({
        "token": {"type": "http", "scheme": "bearer", "description": "An API token, or a JWT of the node's OIDC provider."},
        "signedRead": {
            "type": "apiKey", "in": "header", "name": "Authorization",
            "description": "At the public listener: `Syndic-Signature` with a signature by a key of the account.",
        },
    });
    if let Some(components) = document.get_mut("components").and_then(Value::as_object_mut) {
        components.insert("securitySchemes".to_owned(), schemes);
    }
    for (method, path, need, Rule(right, _, visitors)) in super::ROUTED {
        let operation =
            document.get_mut("paths").and_then(|paths| paths.get_mut(path)?.get_mut(method)?.as_object_mut());
        let Some(operation) = operation else { continue };
        // The empty requirement is for loopback and for client certificates.
        let (public, security) = match visitors {
            Visitors::Private => ("no", json!([{}, {"token": []}])),
            Visitors::Signed => ("signed", json!([{}, {"token": []}, {"signedRead": []}])),
            Visitors::Public => ("yes", json!([{}, {"token": []}])),
        };
        operation.insert("security".to_owned(), security);
        operation.insert("x-roles".to_owned(), json!(right.role_names()));
        operation.insert("x-public".to_owned(), json!(public));
        operation.insert("x-needs".to_owned(), json!(format!("{need:?}").to_lowercase()));
        if *right == Right::Read
            && let Some(parameters) = operation.entry("parameters").or_insert(json!([])).as_array_mut()
        {
            let description = "Wait up to 10 seconds until the node has executed this block; otherwise return 503.";
            let schema = json!({"type": "string", "pattern": "^[0-9]+$"});
            parameters.push(
                json!({"name": "Syndic-Min-Height", "in": "header", "description": description, "schema": schema}),
            );
        }
    }
}

const PROBLEMS: &[(u16, &str)] = &[
    (400, "`malformed`: the request is invalid."),
    (401, "`not-allowed`: the credential is missing, invalid, expired or revoked."),
    (403, "`not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin."),
    (404, "`not-found`: the resource does not exist."),
    (405, "`malformed`: the path does not support this method."),
    (408, "`malformed`: the body did not arrive in time."),
    (409, "`duplicate`: the transaction was already executed."),
    (410, "`expired`: the transaction was not executed and never will be."),
    (413, "`malformed`: the body is too large."),
    (415, "`malformed`: the media type is not supported."),
    (421, "`malformed`: the request needs indexes that this node has switched off; use another node."),
    (422, "`refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued."),
    (429, "`try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later."),
    (500, "`failed`: an internal error occurred."),
    (503, "`not-ready` or `try-later`: the node is not ready, or has too many connections."),
    (504, "`failed`: the request timed out."),
];

impl IntoResponses for Problems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        let problem = |description: &str| {
            let content = ContentBuilder::new().schema(Some(Ref::from_schema_name("Problem"))).build();
            ResponseBuilder::new().description(description).content(PROBLEM_MEDIA_TYPE, content).build()
        };
        PROBLEMS.iter().map(|(status, description)| (status.to_string(), problem(description).into())).collect()
    }
}

macro_rules! opaque {
    ($($(#[doc = $doc:literal])+ $name:ident as $format:expr;)*) => {
        $(
            $(#[doc = $doc])+
            pub(crate) struct $name;

            impl PartialSchema for $name {
                fn schema() -> RefOr<Schema> {
                    let text = ObjectBuilder::new().schema_type(SchemaType::Type(Type::String));
                    text.format($format).description(Some(concat!($($doc),+).trim())).into()
                }
            }

            impl ToSchema for $name {
                fn name() -> Cow<'static, str> {
                    Cow::Borrowed(stringify!($name))
                }
            }
        )*
    };
}

opaque! {
    /// The encoded signed transaction.
    EncodedTransaction as Some(SchemaFormat::KnownFormat(KnownFormat::Binary));
    /// Encoded signed transactions, each prefixed with its length as a 4-byte little-endian integer.
    EncodedTransactions as Some(SchemaFormat::KnownFormat(KnownFormat::Binary));
    /// A text document.
    Text as None;
}
