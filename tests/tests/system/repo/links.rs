//! Every link in the documentation, and every page that the code names, leads somewhere.
#![allow(clippy::unwrap_used, reason = "a test that can't read the checkout has failed")]

use super::tidy::{root, sources};
use std::path::{Path, PathBuf};

pub(super) fn pages(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let pages = entries.flat_map(|path| if path.is_dir() { pages(&path) } else { vec![path] });
    pages.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect()
}

/// The anchors of a page's headings, as GitHub makes them.
fn anchors(page: &Path) -> Vec<String> {
    let text = std::fs::read_to_string(page).unwrap_or_default();
    let headings = text.lines().filter(|line| line.starts_with('#')).map(|line| line.trim_start_matches('#').trim());
    let is_kept = |letter: &char| letter.is_alphanumeric() || matches!(letter, '-' | '_');
    headings.map(|heading| heading.to_lowercase().replace(' ', "-").chars().filter(is_kept).collect()).collect()
}

#[test]
fn every_link_of_the_documentation_leads_to_a_file_and_a_heading() {
    let top = ["README.md", "README.zh.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"];
    let top = top.map(|name| root().join(name));
    let (mut links, mut broken) = (0, Vec::new());
    for page in pages(&root().join("docs")).into_iter().chain(top) {
        let text = std::fs::read_to_string(&page).unwrap();
        let targets = text.split("](").skip(1).filter_map(|rest| Some(rest.split_once(')')?.0));
        for target in targets.filter(|target| !target.contains("://")) {
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let path = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            links += 1;
            if !path.exists() || !(anchor.is_empty() || anchors(&path).iter().any(|known| known == anchor)) {
                broken.push(format!("{}: {target}", page.display()));
            }
        }
    }
    assert!(links > 100 && broken.is_empty(), "{links} links, of which these are broken: {broken:#?}");
}

#[test]
fn every_page_that_the_code_names_exists() {
    let mut broken = Vec::new();
    for (file, text) in sources() {
        let words = text.split(|letter: char| !letter.is_alphanumeric() && !"/.-_".contains(letter));
        let named = words.map(|word| word.trim_end_matches('.'));
        let named = named.filter(|word| word.starts_with("docs/") && word.ends_with(".md"));
        broken.extend(named.filter(|page| !root().join(page).exists()).map(|page| format!("{file}: {page}")));
    }
    assert!(broken.is_empty(), "{broken:#?}");
}
