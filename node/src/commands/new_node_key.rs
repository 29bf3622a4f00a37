//! `syndic-node new-node-key`: another node key beside the present one, also while the node runs. The node changes over when the
//! members have decided on it.

use crate::output::say;
use syndic_node_core::config::Config;
use syndic_node_core::keys::node_key::KeyFile;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_types::signature::SecretKey;

/// Adds the key to the node's key file, and says how to propose it.
///
/// # Errors
/// The file is no key file, or can't be written.
pub fn execute(config: &Config) -> Result<(), RunError> {
    let key = SecretKey::from_seed(&entropy::bytes().map_err(said)?);
    let (public, institution) = (key.public(), config.institution);
    KeyFile::new(config, &config.node_key).add(key)?;
    say!("created the node key {public} and appended it to {}", config.node_key.display());
    say!("the node keeps using its current key and switches automatically once the members approve the new one:");
    say!("  syndic proposal create --node-key {institution}={public} --by {institution} --key FILE");
    say!(
        "before they approve, copy the key file to the standby, if there is one, and add the new key to `upstream` on \
         each replica"
    );
    Ok(())
}
