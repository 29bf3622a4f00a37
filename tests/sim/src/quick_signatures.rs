//! Hashes in place of signatures, for a copy of the pure crates that only the simulation runs: anybody could forge them, and
//! nobody in the simulation does otherwise than by changing bytes, which is noticed just the same.
//!
//! Each text occurs once in `types/src/signature.rs`; a test looks.

/// The file.
pub const FILE: &str = "types/src/signature.rs";

/// What is replaced, and by what.
pub const TEXTS: &[(&str, &str)] = &[
    (
        "        use ed25519_dalek::Signer;\n        Signature::Ed25519(self.0.sign(message).to_bytes())\n",
        "        Signature::Ed25519(hashed(self.public(), message))\n",
    ),
    (
        "    syndic_zip215::verify(claim.bytes()).then_some(()).ok_or(BadSignature)\n",
        "    let Signature::Ed25519(signature) = claim.signature;\n    if signature == hashed(claim.key, claim.message) { \
         Ok(()) } else { Err(BadSignature) }\n",
    ),
    (
        "    let batch: Vec<_> = claims",
        "    if claims.len() < usize::MAX {\n        return claims.iter().try_for_each(verify);\n    }\n    let batch: Vec<_> = claims",
    ),
    (
        "syndic_zip215::find_invalid(&all, &hash::hasher(Context::BulkVerification))",
        "Vec::from_iter((0..all.len()).filter(|index| verify(&claims[*index]).is_err()))",
    ),
    (
        "impl PublicKey {\n",
        "fn hashed(key: PublicKey, message: &[u8]) -> [u8; 64] {\n    let mut hasher = \
         hash::hasher(Context::BulkVerification);\n    hasher.update(key.as_bytes()).update(message);\n    let mut \
         bytes = [0; 64];\n    hasher.finalize_xof().fill(&mut bytes);\n    bytes\n}\n\nimpl PublicKey {\n",
    ),
];

/// The file with these texts replaced.
///
/// # Errors
/// The text that is not there once.
pub fn replaced(file: &str) -> Result<String, String> {
    let mut text = file.to_owned();
    for (from, to) in TEXTS {
        if text.matches(from).count() != 1 {
            return Err(format!("{FILE} has changed, and quick_signatures.rs has not: {from}"));
        }
        text = text.replace(from, to);
    }
    Ok(text)
}
