//! Requests that change nothing, and so may be repeated: at the next node, and again when an answer is lost.

use super::transport::Answer;
use super::{Body, Client, ClientError, TIMED_OUT, deadline, timed_out};
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use syndic_api_schema::coverage::NO_INDEXES_STATUS;
use syndic_api_schema::problem::ProblemKind;

/// How often a lost answer is asked for again. If three answers in ten are lost, one read in 500,000 fails.
const RETRIES_MAX: u32 = 10;
/// The first pause before a retry; it doubles up to [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_millis(20);
const PAUSE_MAX: Duration = Duration::from_millis(500);

struct Retries {
    left: u32,
    pause: Duration,
}

impl Retries {
    const fn new() -> Self {
        Self { left: RETRIES_MAX, pause: PAUSE_MIN }
    }

    /// Pauses and returns true if the request is to be repeated. A timeout has taken long, so it gets one retry only.
    async fn allow(&mut self, reason: &str) -> bool {
        let Some(left) = self.left.checked_sub(1) else { return false };
        self.left = if reason == TIMED_OUT { 0 } else { left };
        tokio::time::sleep(self.pause).await;
        self.pause = self.pause.saturating_mul(2).min(PAUSE_MAX);
        true
    }
}

impl Client {
    /// Stays with a node that is not current, for questions about that node. Internal to Syndic's crates.
    #[doc(hidden)]
    #[must_use]
    pub fn accepting_stale(mut self) -> Self {
        self.options.accepts_stale = true;
        self
    }

    /// Why the node in use is not current, by its status. Nodes up to release 0.3.0 neither refuse checks nor end event
    /// streams then. Internal to Syndic's crates.
    ///
    /// # Errors
    /// No answer.
    #[doc(hidden)]
    pub async fn staleness(&self) -> Result<Option<String>, ClientError> {
        let status = self.status().await?;
        Ok(status.problem.or_else(|| (!status.is_synced).then(|| "the node is catching up".to_owned())))
    }

    /// The answer of a current node or, if none answers, that of a stale one.
    pub(super) async fn read(&self, url: &str, body: Body, wait: Duration) -> Result<Answer, ClientError> {
        let method = if matches!(body, Body::Nothing) { "GET" } else { "POST" };
        // Each request goes round by itself: many that fail at once would lead each other back to the node that failed.
        let mut turn = self.current.load(Ordering::Relaxed);
        let (mut untried, mut retries, mut lost) = (self.nodes.len(), Retries::new(), None::<String>);
        let (mut requires_current, mut first_stale) = (self.nodes.len() > 1 && !self.options.accepts_stale, None);
        let end = deadline::end_of_read();
        loop {
            let node = self.node_at(turn);
            let asking = Box::pin(async {
                if requires_current {
                    self.ask_if_current(node, method, url, body.clone(), wait).await.transpose()
                } else {
                    Some(self.ask(node, method, url, body.clone(), wait).await)
                }
            });
            let result = match end.map(|end| end.saturating_duration_since(Instant::now())) {
                None => asking.await,
                Some(left) if left.is_zero() => return Err(timed_out(node)),
                Some(left) => {
                    // A silent node must leave time for the others.
                    let has_others = untried > 1 || first_stale.is_some();
                    let kept = if has_others { left.saturating_sub(wait) / 2 } else { Duration::ZERO };
                    let answer = tokio::time::timeout(left.saturating_sub(kept), asking).await;
                    answer.unwrap_or_else(|_| Some(Err(timed_out(node))))
                }
            };
            let result = result.unwrap_or_else(|| {
                first_stale = first_stale.or(Some(turn));
                Err(ClientError::Unreachable { url: node.to_owned(), reason: "it is not current".to_owned() })
            });
            match &result {
                Err(ClientError::Interrupted { reason, .. }) => lost = Some(reason.clone()),
                Err(ClientError::Unreachable { .. }) => {}
                Err(ClientError::Problem(problem))
                    if problem.code == ProblemKind::NotReady || problem.status == NO_INDEXES_STATUS => {}
                // A rate limit: this node will answer in a moment.
                Err(ClientError::Problem(problem)) if problem.status == 429 => lost = Some(problem.detail.clone()),
                _ => return result,
            }
            untried = untried.saturating_sub(1);
            let mut next = turn.wrapping_add(1);
            if untried == 0 {
                untried = self.nodes.len();
                // A second timeout is too long to wait if a stale node would answer.
                let lost = lost.take().filter(|reason| first_stale.is_none() || reason != TIMED_OUT);
                match (lost, first_stale.take()) {
                    (Some(reason), _) if retries.allow(&reason).await => {}
                    (_, Some(stale)) => (next, requires_current, retries) = (stale, false, Retries::new()),
                    _ => return result,
                }
            }
            let _ = self.current.compare_exchange(turn, next, Ordering::Relaxed, Ordering::Relaxed);
            turn = next;
        }
    }

    /// [`Self::query`] without failover, for a question that only one node may see. Internal to Syndic's crates.
    ///
    /// # Errors
    /// No answer, or the node's problem.
    #[doc(hidden)]
    pub async fn query_at<T: serde::de::DeserializeOwned>(
        &self,
        node: &str,
        route: &str,
        request: &impl serde::Serialize,
    ) -> Result<T, ClientError> {
        let mut retries = Retries::new();
        loop {
            match self.read_from(node, route, super::json(request), Duration::ZERO).await {
                Err(ClientError::Problem(problem)) if problem.status == 429 && retries.allow(&problem.detail).await => {
                }
                answer => return answer?.parse(),
            }
        }
    }

    /// Posts a query to one node. After a timeout the caller chooses another node.
    pub(super) async fn read_from(
        &self,
        node: &str,
        url: &str,
        body: Body,
        wait: Duration,
    ) -> Result<Answer, ClientError> {
        let mut retries = Retries::new();
        loop {
            match self.ask(node, "POST", url, body.clone(), wait).await {
                Err(ClientError::Interrupted { reason, .. }) if reason != TIMED_OUT && retries.allow(&reason).await => {
                }
                result => return result,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};

    /// A server that gives these answers in turn, one for each connection.
    fn answering(answers: Vec<&'static str>) -> Client {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let client = Client::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        std::thread::spawn(move || {
            for (answer, stream) in answers.into_iter().zip(listener.incoming()) {
                let mut stream = stream.unwrap();
                assert!(stream.read(&mut [0; 4096]).unwrap() > 0);
                stream.write_all(answer.as_bytes()).unwrap();
            }
        });
        client
    }

    #[tokio::test]
    async fn a_lost_answer_is_asked_for_again_but_not_for_ever() {
        let gateway = "HTTP/1.1 502 Bad Gateway\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
        let cut = "HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\n7";
        let whole = "HTTP/1.1 200 OK\r\ncontent-length: 1\r\n\r\n7";
        assert_eq!(answering(vec!["", gateway, cut, whole]).get::<u8>("/").await.unwrap(), 7);
        let mut silent = vec![""; RETRIES_MAX as usize + 1];
        silent.push(whole);
        assert!(matches!(answering(silent).get::<u8>("/").await, Err(ClientError::Interrupted { .. })));
    }
}
