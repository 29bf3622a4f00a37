//! Prints the OpenAPI description that `docs/reference/openapi.json` must contain.

fn main() {
    println!("{:#}", syndic_api::generate_openapi());
}
