//! Puts a gateway together from its configuration, and drives its engine in real time.

use crate::books::Books;
use crate::config::{BooksConfig, Config};
use crate::connection::{read_key, read_sealing_key};
use crate::core_banking::CoreBanking;
use crate::engine::{Engine, Job, Parts};
use crate::fault::Fault;
use crate::metrics::Metrics;
use crate::private::PrivateBooks;
use crate::screening::Hooks;
use crate::server::{Api, ApiListener, serve_monitoring};
use crate::shared::node::SharedNodes;
use crate::upgrade::Upgrade;
use futures::future::{BoxFuture, FutureExt, select_all};
use std::sync::Arc;
use std::time::Duration;
use syndic_client::sealing::Opener;
use tokio::task::JoinSet;

/// How often timers are checked. Events do not wait for this: the jobs that watch both ledgers end when one arrives.
const TICK: Duration = Duration::from_millis(20);
/// A job that takes longer is cancelled and repeated.
const JOB_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a gateway that shuts down tries to record its progress.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// A gateway whose files are read. It has made no connection, and does not listen yet.
pub struct Gateway {
    engine: Arc<Engine>,
    upgrade: Upgrade,
    listeners: Vec<BoxFuture<'static, Result<(), Fault>>>,
}

impl Gateway {
    /// Reads the files that a configuration names.
    ///
    /// # Errors
    /// One of them is unusable.
    pub async fn new(config: &Config) -> Result<Self, Fault> {
        let (settings, metrics) = (&config.settings, Metrics::new()?);
        let keys: Vec<Opener> =
            config.sealing_key_files.iter().map(|path| read_sealing_key(path)).collect::<Result<_, _>>()?;
        let shared = Arc::new(SharedNodes::new(config.shared.client()?, read_key(&config.key_file)?, settings.clone()));
        let screening = Arc::new(Hooks::new(&config.screening, settings.membership.bank)?);
        let engine_of = |books: Arc<dyn Books>| {
            let parts = Parts {
                shared: shared.clone(),
                books,
                screening: screening.clone(),
                keys: keys.clone(),
                clock: Box::new(syndic_client::submission::now),
                metrics: metrics.clone(),
            };
            Arc::new(Engine::new(settings.clone(), parts))
        };
        let (engine, listener) = match &config.books {
            BooksConfig::Private(private, api) => {
                let books = Arc::new(PrivateBooks::new(private, &settings.membership).map_err(Fault::stopped)?);
                let (engine, listener) = (engine_of(books.clone()), ApiListener::new(api).await?);
                let api = Api { engine: engine.clone(), customers: books, shared: shared.clone(), keys: keys.clone() };
                (engine, listener.serve(api).boxed())
            }
            BooksConfig::CoreBanking(core_banking) => {
                let books = CoreBanking::new(core_banking, &config.directory, &settings.membership)?;
                let engine = engine_of(Arc::new(books.clone()));
                (engine.clone(), async move { books.serve(engine).await }.boxed())
            }
        };
        let mut listeners = vec![listener];
        if let Some(api) = &config.review_api {
            listeners.push(ApiListener::new(api).await?.serve_reviews(engine.clone()).boxed());
        }
        listeners
            .extend(config.metrics.map(|address| serve_monitoring(address, engine.clone(), metrics.clone()).boxed()));
        Ok(Self { engine, upgrade: Upgrade::new(config)?, listeners })
    }

    /// Its engine, which has run no job yet.
    pub fn into_engine(self) -> Arc<Engine> {
        self.engine
    }

    /// Runs until `shutdown` completes. A stopped engine does not end it, so that its report and metrics stay available.
    ///
    /// # Errors
    /// A listener failed, or a job panicked.
    pub async fn run(self, shutdown: impl Future<Output = ()>) -> Result<(), Fault> {
        let Self { engine, upgrade, listeners } = self;
        tokio::select! {
            (served, _, _) = select_all(listeners) => return served,
            fault = upgrade.at_start().then(|()| drive(engine.clone())) => return Err(fault),
            () = shutdown => {}
        }
        // This only shortens the replay after the next start.
        if engine.problem().is_none() {
            let _ = tokio::time::timeout(SHUTDOWN_TIMEOUT, engine.run(Job::Record)).await;
        }
        Ok(())
    }
}

/// Runs an engine's jobs as tasks, which end when this future is dropped. It returns only if a job panics.
pub async fn drive(engine: Arc<Engine>) -> Fault {
    let mut running: JoinSet<(Job, Result<(), Fault>)> = JoinSet::new();
    loop {
        if engine.stopped().is_some() {
            running.shutdown().await;
        }
        for job in engine.take_due() {
            let engine = engine.clone();
            running.spawn(async move {
                let timed_out = |_| Err(Fault::unavailable(format!("no result after {} s", JOB_TIMEOUT.as_secs())));
                (job, tokio::time::timeout(JOB_TIMEOUT, engine.run(job)).await.unwrap_or_else(timed_out))
            });
        }
        tokio::select! {
            Some(joined) = running.join_next() => match joined {
                Ok((job, result)) => engine.finish(job, result),
                Err(error) => return Fault::stopped(format!("a job of the gateway ended unexpectedly: {error}")),
            },
            () = tokio::time::sleep(TICK) => {}
        }
    }
}
