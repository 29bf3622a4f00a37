//! The rule of a route: which roles may call it, whose data it shows, and whether the public listener serves it.

use syndic_service::access::caller::{Caller, Role, forbidden, unauthenticated};
use syndic_service::failure::Failure;
use syndic_types::instruction::Actor;

/// What a caller's role must allow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Right {
    Read,
    Submit,
    Audit,
    /// Metrics and probes. The metrics listener serves exactly these routes.
    Monitor,
}

/// Whose data a route shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Data {
    /// No account's, or an object that only those can name who were given its id.
    Open,
    /// That of the account in the path.
    OfPath,
    /// That of the accounts or institutions in these query parameters, of which one must be in the scope.
    OfQuery(&'static [&'static str]),
    /// The handler narrows its answer to the scope.
    Scoped,
    /// That of all accounts.
    Everybody,
}

/// For whom the public listener serves a route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Visitors {
    Private,
    /// For a signed read, whose scope is the one account.
    Signed,
    Public,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Rule(pub(crate) Right, pub(crate) Data, pub(crate) Visitors);

impl Right {
    const fn roles(self) -> &'static [Role] {
        match self {
            Self::Read => &Role::ALL,
            Self::Submit => &[Role::Submitter, Role::Operator],
            Self::Audit => &[Role::Auditor, Role::Operator],
            Self::Monitor => &[Role::Operator],
        }
    }

    pub(crate) fn role_names(self) -> Vec<String> {
        self.roles().iter().map(ToString::to_string).collect()
    }
}

impl Rule {
    /// Refuses a caller who may not ask about these subjects here.
    pub(super) fn check(self, caller: &Caller, is_signed: bool, subjects: &[Actor]) -> Result<(), Failure> {
        let Self(right, data, visitors) = self;
        match (caller.role, visitors) {
            (Some(role), _) if right.roles().contains(&role) => {}
            (Some(role), _) => {
                let needed = right.role_names().join(" or ");
                return Err(forbidden(format!(
                    "this route needs the role {needed}, but the credential has the role {role}"
                )));
            }
            (None, Visitors::Private) => {
                return Err(forbidden("the public listener does not serve this route")
                    .with_hint("use the node's API listener, with a credential from its operator"));
            }
            (None, Visitors::Signed) if !is_signed => {
                return Err(unauthenticated("this route needs a request that is signed by a key of the account")
                    .with_hint("with the command line, add --read-as ACCOUNT=KEYFILE"));
            }
            (None, Visitors::Signed | Visitors::Public) => {}
        }
        match (data, subjects.first()) {
            (Data::Open | Data::Scoped, _) => Ok(()),
            _ if caller.scope.is_all() || subjects.iter().any(|actor| caller.scope.covers(*actor)) => Ok(()),
            (Data::Everybody, _) => {
                Err(forbidden("this route shows all accounts, so it needs a credential with the scope `all`"))
            }
            (Data::OfPath | Data::OfQuery(_), Some(first)) => caller.scope.check(*first),
            (Data::OfPath, None) => Err(forbidden("the path names no valid account in the scope of this credential")),
            (Data::OfQuery(names), None) => Err(forbidden(format!(
                "`{}` must name an account in the scope of this credential",
                names.join("` or `")
            ))),
        }
    }
}
