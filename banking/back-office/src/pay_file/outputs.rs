//! Where results are written: never onto a file that is read, and never two onto one.

use crate::failure::Failure;
use std::path::{Path, PathBuf};

/// A file by what it is, and where.
pub type Named<'a> = (&'a str, &'a Path);

/// Refuses outputs that are an input, or another output.
pub fn check(inputs: &[Named<'_>], outputs: &[Named<'_>]) -> Result<(), Failure> {
    let mut taken: Vec<(&str, PathBuf)> = inputs.iter().map(|(name, path)| (*name, place_of(path))).collect();
    for (name, path) in outputs {
        let place = place_of(path);
        if let Some((other, _)) = taken.iter().find(|(_, taken)| *taken == place) {
            return Err(Failure::usage(format!("{name} would overwrite {other}, {}", path.display()))
                .hint("choose another file name; nothing was written or paid"));
        }
        taken.push((*name, place));
    }
    Ok(())
}

/// The same for all names of a file, whether or not it exists.
fn place_of(path: &Path) -> PathBuf {
    if let Ok(place) = path.canonicalize() {
        return place;
    }
    let directory = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let directory = directory.canonicalize().unwrap_or_else(|_| directory.to_owned());
    path.file_name().map_or_else(|| path.to_owned(), |name| directory.join(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_output_that_is_an_input_or_another_output_is_refused_by_whatever_name() {
        let directory = std::env::temp_dir().join(format!("syndic-outputs-{}", std::process::id()));
        std::fs::create_dir_all(&directory).unwrap();
        let orders = directory.join("orders.csv");
        std::fs::write(&orders, "x").unwrap();
        let link = directory.join("link.csv");
        std::os::unix::fs::symlink(&orders, &link).unwrap();
        let (bad, same) = (directory.join("bad.csv"), directory.join(".").join("bad.csv"));
        let check = |outputs: &[Named<'_>]| check(&[("the file of orders", &orders)], outputs);
        for path in [&orders, &link, &directory.join("..").join(directory.file_name().unwrap()).join("orders.csv")] {
            let failure = check(&[("--skip-bad", path)]).unwrap_err();
            assert!(failure.error.starts_with("--skip-bad would overwrite the file of orders"), "{}", failure.error);
        }
        assert!(
            check(&[("--skip-bad", &bad), ("--result", &same)]).unwrap_err().error.contains("overwrite --skip-bad")
        );
        assert!(check(&[("--skip-bad", &bad), ("--result", &directory.join("result.csv"))]).is_ok());
        std::fs::remove_dir_all(&directory).unwrap();
    }
}
