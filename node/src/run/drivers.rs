//! Drives the four steps that block on the disk or the processor: each on its own thread in production, or all in turn
//! on one task in virtual time.

use crate::pipeline;
use crate::steps::consensus::{Event, Host};
use crate::steps::execute::{Executor, ForChain, Inputs, Progress};
use crate::steps::fetch::Wanted;
use crate::steps::inbound::Verifier;
use crate::steps::persist::{BatchWriter, GROUP_MAX, Keep};
use std::sync::Arc;
use std::sync::mpsc::Receiver;
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_consensus::agreement::Output;
use syndic_network::InboundMessage;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host::{Step, VirtualHost};
use syndic_node_core::process::supervisor::Supervisor;
use tokio::sync::mpsc;

/// How often the task polls the timers and the blocking queues, which cannot wake it.
const POLL_EVERY: Duration = Duration::from_millis(10);

/// The steps, each with its input.
pub(super) struct BlockingSteps {
    pub(super) shared: Arc<NodeContext>,
    pub(super) keep: (BatchWriter, mpsc::Receiver<Keep>),
    pub(super) listen: (mpsc::Receiver<InboundMessage>, mpsc::Sender<Wanted>),
    pub(super) agree: (Host, Vec<Output>, Receiver<Event>),
    pub(super) execute: (Executor, Receiver<ForChain>),
}

impl BlockingSteps {
    pub(super) fn on_threads(self, supervisor: &Supervisor) -> std::io::Result<[JoinHandle<()>; 4]> {
        let Self { shared, keep, listen, agree, execute } = self;
        let agreement = keep.0.agreement.clone();
        Ok([
            pipeline::keep(keep.0, keep.1, supervisor)?,
            pipeline::listen(shared, listen.0, agreement, listen.1, supervisor)?,
            pipeline::agree(agree.0, agree.1, agree.2, supervisor)?,
            pipeline::execute(execute.0, execute.1, supervisor)?,
        ])
    }

    /// Runs until shutdown. Consensus empties its queue after each step of the others, so no send to it blocks, unless the
    /// machine postpones consensus for long.
    pub(super) async fn in_turn(self, machine: Arc<VirtualHost>, supervisor: Supervisor) {
        let ((writer, mut batches), (mut messages, fetcher)) = (self.keep, self.listen);
        let ((mut host, first, events), (mut executor, blocks)) = (self.agree, self.execute);
        let (mut verifier, mut inputs, mut group) = (Verifier::default(), Inputs::default(), Vec::new());
        let mut is_agreeing = host.carry_out(first);
        let mut is_executing = executor.tell_unattested().map_err(|error| supervisor.meet(&error)).is_ok();
        loop {
            if !machine.postpones(Step::Agree) {
                let event = events.try_recv().ok();
                let had_event = event.is_some();
                if is_agreeing {
                    let Some(outputs) = host.take_inputs(event, &events) else { return };
                    is_agreeing = host.carry_out(outputs);
                } else if matches!(event, Some(Event::Stop)) {
                    return;
                }
                if had_event {
                    continue;
                }
            }
            if is_executing && !machine.postpones(Step::Execute) {
                match executor.step(&mut inputs, &blocks).map_err(|error| error.report(&supervisor)) {
                    Ok(Progress::Made) => continue,
                    Ok(Progress::Idle | Progress::LacksBatches) => {}
                    Ok(Progress::Stopped) | Err(()) => is_executing = false,
                }
            }
            tokio::select! {
                biased;
                1.. = batches.recv_many(&mut group, GROUP_MAX), if !machine.postpones(Step::Keep) => {
                    if !writer.step(&mut group).map_err(|error| supervisor.meet(&error)).unwrap_or(false) {
                        batches.close();
                    }
                }
                Some(message) = messages.recv(), if !machine.postpones(Step::Listen) => {
                    let queued = std::iter::from_fn(|| messages.try_recv().ok()).take(GROUP_MAX);
                    for input in [message].into_iter().chain(queued).filter_map(|each| verifier.step(&self.shared, each, &fetcher)) {
                        let _ = writer.agreement.send(Event::Input(Box::new(input)));
                    }
                }
                () = tokio::time::sleep(POLL_EVERY) => {}
            }
        }
    }
}
