//! What a node tells its own operator without a listener: its health, and what its stop would do. Internal to Syndic's crates.

use crate::context::Api;
use crate::progress::Progress;
use crate::routes::conditions::{self, links};
use crate::routes::{elections, node, status, validators};
use crate::server::extract::Arguments;
use axum::extract::State;
use serde::{Deserialize, Serialize};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use syndic_api_schema::election::ElectionQuery;
use syndic_api_schema::health::{HealthCondition, HealthReport, HealthVerdict};
use syndic_api_schema::if_stopped::IfStopped;
use syndic_api_schema::node::NodeInfo;
use syndic_network::NetworkHandle;
use syndic_service::access::caller::{Caller, Role, Scope};

/// A node's answer.
#[derive(Debug, Serialize, Deserialize)]
pub struct Inspection {
    /// Its conditions.
    pub health: HealthReport,
    /// Its role, once it has a chain.
    pub node: Option<NodeInfo>,
    /// What is left of the quorum without it, or why it cannot tell.
    pub if_stopped: Result<IfStopped, String>,
}

/// Answers for a node through all stages of its start.
#[derive(Default)]
pub struct Inspector(Mutex<Stage>);

#[derive(Default, Clone)]
enum Stage {
    #[default]
    Starting,
    Joining(Arc<Progress>, NetworkHandle),
    Running(Weak<Api>),
}

impl Inspector {
    fn enter(&self, stage: Stage) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = stage;
    }

    /// Records that state sync has begun.
    pub fn joins(&self, progress: Arc<Progress>, network: NetworkHandle) {
        self.enter(Stage::Joining(progress, network));
    }

    /// Records that the node opens its stores.
    pub fn starts(&self) {
        self.enter(Stage::Starting);
    }

    pub(crate) fn runs(&self, api: &Arc<Api>) {
        self.enter(Stage::Running(Arc::downgrade(api)));
    }

    /// The present answer.
    pub async fn answer(&self) -> Inspection {
        let stage = self.0.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let verdict = if matches!(stage, Stage::Joining(..)) { HealthVerdict::Warning } else { HealthVerdict::Failed };
        let (cause, links) = match stage {
            Stage::Starting => ("the node is opening its stores".to_owned(), Vec::new()),
            Stage::Joining(progress, network) => {
                (format!("the node is joining: {}", progress.text()), links::while_joining(&network))
            }
            Stage::Running(api) => match api.upgrade() {
                Some(api) => return running(api).await,
                None => ("the node is stopping".to_owned(), Vec::new()),
            },
        };
        let wait = "wait, and follow the node's log";
        let mut all = vec![
            HealthCondition::new("node", verdict, format!("running; {cause}"), wait),
            HealthCondition::new("seat", HealthVerdict::Unknown, "the node does not follow the chain now", wait),
        ];
        all.extend(links);
        Inspection { health: HealthReport::of(all), node: None, if_stopped: Err(cause) }
    }
}

/// For each peer of a joining node that is not connected: its last failure, and what to do.
pub fn joining_failures(network: &NetworkHandle) -> String {
    let failed = links::while_joining(network)
        .into_iter()
        .filter_map(|link| Some(format!("{}: {} ({})", link.subject?, link.cause, link.next_step?)));
    Vec::from_iter(failed).join("; ")
}

async fn running(api: Arc<Api>) -> Inspection {
    let (health, info) = (conditions::judge(&api, true), node::describe(&api.shared, true));
    let operator = Caller { role: Some(Role::Operator), scope: Scope::All };
    let status = status::get_status(State(api.clone()), operator).await.0;
    let election = elections::hold_election(State(api.clone()), Arguments(ElectionQuery::default())).await;
    let if_stopped = match election {
        Err(failure) if failure.0.status != 404 => Err(failure.0.detail.clone()),
        election => Ok(IfStopped::of(&status, &validators::seats(&api).list, election.ok().as_deref())),
    };
    Inspection { health, node: Some(info), if_stopped }
}
