//! `syndic-node configure`: changes settings in the configuration file, and keeps its comments and order.
//! Internal to Syndic's crates.

use super::copying::at;
use crate::output::say;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};
use std::path::Path;
use syndic_node_core::config::{Config, KEYS};
use syndic_node_core::process::run_error::{RunError, said};
use toml::{Spanned, Value};

/// Applies all changes or none. A key that ends with `+` or `-` adds items to a list, or removes them.
///
/// # Errors
/// The result would be invalid, or the file cannot be replaced.
pub fn execute(path: &Path, changes: &[(String, String)]) -> Result<(), RunError> {
    let target = path.canonicalize().map_err(at(path))?;
    let directory = File::open(target.parent().unwrap_or(&target)).map_err(at(path))?;
    // Without the lock, one of two simultaneous changes would be lost.
    directory.try_lock().map_err(|error| said(format!("cannot lock the directory of {}: {error}", path.display())))?;
    let refused = |reason: &dyn std::fmt::Display| said(format!("{} was not changed: {reason}", path.display()));
    let mut text = std::fs::read_to_string(&target).map_err(at(path))?;
    for (key, value) in changes {
        text = changed(text, key, value).map_err(|error| refused(&error))?;
    }
    Config::parse(path, &text).map_err(|error| refused(&error))?;
    replace(&target, &text).and_then(|()| directory.sync_all()).map_err(at(path))?;
    say!("updated {}; if the node runs, reload it, and `syndic status` lists what needs a restart", path.display());
    Ok(())
}

/// The text of a configuration after one change.
pub(super) fn changed(mut text: String, change: &str, value: &str) -> Result<String, RunError> {
    let key = change.strip_suffix(['+', '-']).unwrap_or(change);
    let settings: BTreeMap<String, Spanned<Value>> = toml::from_str(&text).map_err(said)?;
    let present = settings.get(key);
    let value = Value::from(if key == change {
        value.to_owned()
    } else {
        changed_list(key, present.map(Spanned::get_ref), value, change.ends_with('+'))?
    });
    if let Some(present) = present {
        text.replace_range(present.span(), &value.to_string());
        return Ok(text);
    }
    Ok(format!("{}\n{key} = {value}\n", text.trim_end()))
}

fn changed_list(key: &str, present: Option<&Value>, given: &str, is_addition: bool) -> Result<String, RunError> {
    let Some(known) = KEYS.iter().find(|known| known.name == key && known.meaning.contains("comma-separated")) else {
        return Err(said(format!("`{key}` is not a list: use KEY=VALUE")));
    };
    let parts: Option<Vec<&str>> = match present {
        Some(Value::Array(parts)) => parts.iter().map(Value::as_str).collect(),
        Some(other) => other.as_str().map(|text| vec![text]),
        None => Some(known.default.into_iter().collect()),
    };
    let parts = parts.ok_or_else(|| said(format!("every item of `{key}` must be a quoted string")))?;
    let mut list: Vec<&str> = parts.into_iter().flat_map(items).collect();
    for item in items(given) {
        match (is_addition, list.contains(&item)) {
            (true, true) => {}
            (true, false) => list.push(item),
            (false, true) => list.retain(|other| *other != item),
            (false, false) => {
                return Err(said(format!("`{key}` does not list {item}; give a whole item of \"{}\"", list.join(","))));
            }
        }
    }
    Ok(list.join(","))
}

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|item| !item.is_empty())
}

/// Replaces a file atomically, and keeps its owner and mode.
fn replace(path: &Path, text: &str) -> std::io::Result<()> {
    let (former, next) = (std::fs::metadata(path)?, path.with_extension("configuring"));
    // An interrupted attempt may have left it.
    let _ = std::fs::remove_file(&next);
    let mut file = File::options().write(true).create_new(true).mode(0o600).open(&next)?;
    fchown(&file, Some(former.uid()), Some(former.gid()))?;
    file.set_permissions(former.permissions())?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    std::fs::rename(&next, path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    const TEXT: &str = "# Zürich\npeers = [\n  \"CD=cd:1\",\n  \"EF=ef:1\",\n] # members\ninstitution = \"AB\"";

    fn configured(changes: &[(&str, &str)]) -> (Result<(), RunError>, String) {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.toml");
        std::fs::write(&path, TEXT).unwrap();
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o640)).unwrap();
        let changes: Vec<_> = changes.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
        let result = execute(&path, &changes);
        assert_eq!(std::fs::metadata(&path).unwrap().mode() & 0o777, 0o640);
        (result, std::fs::read_to_string(&path).unwrap())
    }

    #[test]
    fn only_the_named_values_change() {
        let (result, text) =
            configured(&[("peers+", "EF=ef:1,GH=gh:1"), ("peers-", "CD=cd:1"), ("standby_peers+", "CD=cd:2")]);
        result.unwrap();
        assert_eq!(
            text,
            "# Zürich\npeers = \"EF=ef:1,GH=gh:1\" # members\ninstitution = \"AB\"\nstandby_peers = \"CD=cd:2\"\n"
        );
    }

    #[test]
    fn one_invalid_change_leaves_the_file_unchanged() {
        for (key, value, expected) in [
            ("peer", "GH=gh:1", "did you mean `peers`"),
            ("peers+", "GH=gh", "has no port"),
            ("peers-", "GH=gh:1", "does not list"),
            ("data+", "other", "is not a list"),
        ] {
            let (result, text) = configured(&[("log_level", "debug"), (key, value)]);
            assert!(result.unwrap_err().to_string().contains(expected), "{key}");
            assert_eq!(text, TEXT);
        }
    }
}
