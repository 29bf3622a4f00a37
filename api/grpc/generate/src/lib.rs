//! Checks that `api/grpc/generated` is what the `.proto` files give. It is committed so that a node builds without the
//! generator. To update it: `SYNDIC_RECORD=1 cargo test -p syndic-grpc-generate`.

#[cfg(test)]
mod tests {
    use std::path::Path;

    #[test]
    fn the_committed_code_is_generated_from_the_definitions() {
        for name in ["descriptors.bin", "syndic.v1.rs"] {
            let generated = std::fs::read(Path::new(env!("OUT_DIR")).join(name)).unwrap();
            let committed = std::env::current_dir().unwrap().join("../generated").join(name);
            if std::env::var_os("SYNDIC_RECORD").is_some() {
                std::fs::write(&committed, &generated).unwrap();
            }
            assert!(
                std::fs::read(committed).unwrap() == generated,
                "{name} is outdated: run this test with SYNDIC_RECORD=1"
            );
        }
    }
}
