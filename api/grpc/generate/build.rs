//! Compiles the services' definitions, without needing `protoc`.

use prost::Message;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=../proto");
    let files = ["syndic/v1/ledger.proto", "syndic/v1/checks.proto", "syndic/v1/submissions.proto"];
    let descriptors = protox::compile(files, ["../proto"])?;
    std::fs::write(PathBuf::from(std::env::var("OUT_DIR")?).join("descriptors.bin"), descriptors.encode_to_vec())?;
    Ok(tonic_prost_build::configure().build_transport(false).compile_fds(descriptors)?)
}
