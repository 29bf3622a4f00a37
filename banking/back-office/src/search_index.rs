//! Reading from a node's search index, and waiting while the node builds it.

use crate::failure::Failure;
use crate::feedback;
use crate::feedback::Progress;
use std::time::{Duration, Instant};
use syndic_client::api::booking::{BOOKINGS, Booking, BookingsQuery, UnsealedBooking, UnsealedBookingPage};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};

/// Not 5,000, by which a node recognises the statements of earlier releases, and leaves out what they cannot verify.
const PAGE_LIMIT: u32 = 4_000;
/// For how long a node may say the same reason why it is not ready.
const PATIENCE: Duration = Duration::from_secs(30);

/// Repeats a request for as long as the node makes progress in building its search index.
pub async fn when_indexed<T, F: Future<Output = Result<T, ClientError>>>(
    ask: impl Fn() -> F,
) -> Result<T, ClientError> {
    let mut waiting = (String::new(), Instant::now());
    loop {
        match ask().await {
            Err(ClientError::Problem(problem))
                if problem.code == ProblemKind::NotReady && waiting.1.elapsed() < PATIENCE =>
            {
                if waiting.0 != problem.detail {
                    feedback::note(format_args!("note:  {}", problem.detail));
                    waiting = (problem.detail, Instant::now());
                }
            }
            answer => return answer,
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Gives each booking of a query to `take`, for as long as that says so; gives the height up to which the node lacks history.
pub async fn each_booking(
    client: &Client,
    query: BookingsQuery,
    mut take: impl FnMut(Booking) -> bool,
) -> Result<Option<u64>, Failure> {
    each_unsealed(client, query, |each| take(each.booking)).await
}

/// The same with the lines that the node has opened.
pub(crate) async fn each_unsealed(
    client: &Client,
    mut query: BookingsQuery,
    mut take: impl FnMut(UnsealedBooking) -> bool,
) -> Result<Option<u64>, Failure> {
    query.limit = query.limit.or(Some(PAGE_LIMIT));
    let progress = Progress::start(0, "bookings read");
    let mut missing = None;
    loop {
        let page = when_indexed(|| client.fetch::<UnsealedBookingPage>(BOOKINGS, &query)).await?;
        progress.advance(page.bookings.len() as u64);
        // A backfill may add the missing blocks after the first pages were read without them.
        missing = missing.max(page.missing_through.map(|height| height.0));
        query.after = page.next;
        if !page.bookings.into_iter().all(&mut take) || query.after.is_none() {
            progress.finish();
            return Ok(missing);
        }
    }
}
