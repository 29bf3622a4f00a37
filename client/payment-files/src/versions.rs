//! Which checks can stop a file. A saved layout keeps the verdicts of the release that saved it.
//!
//! - every check that guesses names the layout version that introduced it, and never stops more files afterwards;
//! - under an older layout, it only warns, and says how to upgrade the layout;
//! - exact keys and identities are no guesses, and stop a repeat under every layout.

/// The version of a layout that states none. Its checks are those that stop a file in both release 0.4.0 and 0.5.0.
pub const UNVERSIONED: u32 = 0;
/// The version that a new layout without a declaration gets. A change in how a saved layout reads or stops a file needs the next one.
pub const LAYOUT_VERSION: u32 = 1;
/// The first version with a declaration, which earlier releases would not enforce.
pub const DECLARED_VERSION: u32 = 2;
/// The version that a new declaration gets. It asks where the rest of a row contradicts its identity, or where that cannot be read.
pub const DOUBTING_VERSION: u32 = 3;

/// The layout version whose checks apply to a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rules(u32);

impl Rules {
    /// A file without a saved layout has no version with which to opt in to later checks.
    pub const WITHOUT_LAYOUT: Self = Self(DECLARED_VERSION);

    /// Those of a saved layout. No release before the one that brought declarations reads a layout that has one.
    pub fn of_layout(version: Option<u32>, is_declared: bool) -> Self {
        Self(version.unwrap_or(UNVERSIONED).max(if is_declared { DECLARED_VERSION } else { UNVERSIONED }))
    }

    pub const fn version(self) -> u32 {
        self.0
    }

    /// What becomes of a finding of a check that came with this layout version: none if it stops the file, and otherwise the
    /// advice that ends its warning.
    pub fn waiver(self, since: u32) -> Option<Upgrade> {
        (self.0 < since).then_some(Upgrade(since))
    }

    pub const fn has_doubts(self) -> bool {
        self.0 >= DOUBTING_VERSION
    }

    /// The version that a newly saved layout would get, if that has further checks.
    pub fn upgrade(self, is_declared: bool) -> Option<u32> {
        Some(if is_declared { DOUBTING_VERSION } else { LAYOUT_VERSION }).filter(|newest| self.0 < *newest)
    }
}

/// The advice to upgrade a layout to a version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Upgrade(u32);

impl std::fmt::Display for Upgrade {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            formatter,
            "a layout with `version = {}` stops at this: upgrade yours with `syndic file inspect FILE --layout OLD \
             --save-layout NEW`",
            self.0
        )
    }
}
