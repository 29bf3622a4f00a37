//! `syndic submit`: combine the signatures in transaction files, and send the transaction.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use crate::submission::retrying::within_window;
use crate::submission::{sending, unsigned};
use clap::Args;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::Proxies;
use syndic_client::api::problem::ProblemKind;

/// Send a signed transaction file; sending it again never executes it twice
#[derive(Debug, Args)]
pub(crate) struct Submit {
    /// Transaction file
    file: PathBuf,
    /// Copies of it that were signed separately; their signatures are combined
    copies: Vec<PathBuf>,
    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u64,
}

pub(crate) async fn run(global: &GlobalArguments, submit: &Submit) -> Result<(), Failure> {
    let file = unsigned::read(&submit.file, &submit.copies)?;
    let signed = file.signed().ok_or_else(|| {
        let missing: Vec<String> = file.missing().iter().map(ToString::to_string).collect();
        Failure::usage(format!("not signed by {}; nothing was sent", missing.join(" and ")))
            .hint("each signer runs `syndic sign`; name every signed copy here")
    })?;
    let client = global.client()?;
    let assets = AssetBook::load(&client).await?;
    unsigned::check_decimals(&file, &assets)?;
    // The same file is the same transaction.
    let signing = SigningArguments { is_idempotent: true, timeout: submit.timeout, ..SigningArguments::default() };
    let submitted = async {
        let proxies = Proxies::of(&client, &signed.content.instructions).await?;
        proxies.open(&client, Duration::from_secs(submit.timeout)).await?;
        sending::submit(global, &client, (&signing, None), &assets, (&signed, proxies)).await
    };
    let Err(failure) = submitted.await else { return Ok(()) };
    let failure = within_window(global, signed.content.key_date(), failure).await;
    Err(match failure.exit {
        Exit::Usage if failure.code.as_deref() == Some(ProblemKind::Malformed.code()) => failure.hint(format!(
            "the node refuses this file until the cause is corrected. The file stays valid until {}: if anybody has \
             submitted it before, check `syndic tx {}` before you write a new one",
            syndic_client::time_text::utc(signed.content.valid_until),
            signed.content.id()
        )),
        // Whoever has the file can have sent it before, or send it later.
        Exit::Usage | Exit::Unreachable => failure.hint(format!(
            "the signed file stays valid until {}, and an earlier attempt may still succeed: submit it again, and write \
             a new one only once `syndic submit` reports it as expired or finally refused",
            syndic_client::time_text::utc(signed.content.valid_until)
        )),
        _ => failure,
    })
}
