//! The modes of the private keys for TLS, and of the PIN file.

use super::{Doctor, Verdict};
use std::collections::BTreeSet;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

impl Doctor<'_> {
    pub(super) fn key_files(&mut self) {
        let access = &self.config.access;
        let mut paths =
            BTreeSet::from([access.certificate.key.clone(), access.certificate.chain.with_file_name("ca.key")]);
        paths.extend(access.public.iter().map(|public| public.certificate.key.clone()));
        for (verdict, detail) in paths.iter().filter_map(|path| judge(path)) {
            self.add("TLS key", verdict, detail);
        }
        if let Some((verdict, detail)) = self.config.setting_path("key_wrap_pin").and_then(|path| judge(&path)) {
            self.add("PIN file", verdict, detail);
        }
    }
}

/// `None` if there is no such file. A group may read a key, as with Debian's `ssl-cert` and Kubernetes secrets.
fn judge(path: &Path) -> Option<(Verdict, String)> {
    let (mode, shown) = (std::fs::metadata(path).ok()?.permissions().mode() & 0o777, path.display());
    Some(if mode & 0o026 == 0 {
        (Verdict::Ok, format!("{shown} has mode {mode:03o}"))
    } else {
        let detail = format!(
            "{shown} has mode {mode:03o}, so other users can read or change it: run `chmod 600` on it, and replace the secret \
             if they may have copied it"
        );
        (Verdict::Failed, detail)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_other_users_can_read_or_change_fails_the_check() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.key");
        assert_eq!(judge(&path), None);
        std::fs::write(&path, "key").unwrap();
        for (mode, expected) in
            [(0o600, Verdict::Ok), (0o440, Verdict::Ok), (0o644, Verdict::Failed), (0o660, Verdict::Failed)]
        {
            std::fs::set_permissions(&path, std::fs::Permissions::from_mode(mode)).unwrap();
            assert_eq!(judge(&path).unwrap().0, expected, "{mode:o}");
        }
    }
}
