//! What the handlers share: the banking service, and the credentials that protect it.

mod disk;

use crate::access::Access;
use crate::access::author::caller_of;
use crate::server::answers::Rejection;
use axum::extract::{FromRef, FromRequestParts};
use axum::http::request::Parts;
use disk::MeasuredDisk;
use std::ops::Deref;
use std::sync::Arc;
use syndic_node_core::context::NodeContext;
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;

/// The service behind one listener.
pub(crate) struct Api {
    pub(crate) service: Arc<Service>,
    pub(crate) access: Arc<Access>,
    /// Shared by all listeners.
    pub(crate) disk: Arc<MeasuredDisk>,
}

impl Deref for Api {
    type Target = Arc<Service>;

    fn deref(&self) -> &Arc<Service> {
        &self.service
    }
}

impl Api {
    pub(crate) fn new(shared: Arc<NodeContext>, access: Arc<Access>) -> Self {
        let bank_store = access.bank_store.store(&shared.data, shared.institution, shared.chain);
        let mut service = Service::new(shared, Arc::new(bank_store), access.gateways.clone());
        service.unsealer.clone_from(&access.unsealer);
        Self { service: Arc::new(service), access, disk: Arc::default() }
    }

    /// The same node for the public listener, with queues and caches of its own.
    pub(crate) fn for_visitors(&self) -> Self {
        Self { service: Arc::new(self.service.with_own_queues()), access: self.access.clone(), disk: self.disk.clone() }
    }

    /// [`Service::scan`] for work that also needs this crate's methods.
    pub(crate) async fn scan<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        self.service.scan(move |_| work(&api)).await
    }

    /// [`Service::long_read`] for work that also needs this crate's methods.
    pub(crate) async fn long_read<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        self.service.long_read(move |_| work(&api)).await
    }

    /// [`Service::with_bank_store`] for work that also needs this crate's methods.
    pub(crate) async fn with_bank_store<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self, &syndic_bank_store::Store) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        self.service.with_bank_store(move |_, store| work(&api, store)).await
    }
}

/// The router's state. A handler extracts the [`Api`] from it, or only the [`Service`].
#[derive(Clone)]
pub(crate) struct RouterState(pub(crate) Arc<Api>);

impl FromRef<RouterState> for Arc<Api> {
    fn from_ref(state: &RouterState) -> Self {
        state.0.clone()
    }
}

impl FromRef<RouterState> for Arc<Service> {
    fn from_ref(state: &RouterState) -> Self {
        state.0.service.clone()
    }
}

impl FromRequestParts<RouterState> for Caller {
    type Rejection = Rejection;

    async fn from_request_parts(parts: &mut Parts, _: &RouterState) -> Result<Self, Rejection> {
        Ok(caller_of(parts)?)
    }
}
