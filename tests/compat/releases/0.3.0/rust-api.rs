// The public items that release 0.3.0 added, recorded by gate/rust_api.py. Do not edit.
fn syndic_api() {
}
fn syndic_api_schema() {
    let _ = syndic_api_schema::access::ReadClaim::message;
    let _ = syndic_api_schema::bank::DeclineReason::ALL;
    let _ = syndic_api_schema::coverage::Filter::from_header;
    let _ = syndic_api_schema::coverage::Filter::to_header;
    let _ = syndic_api_schema::coverage::MissingHistory::from_header;
    let _ = syndic_api_schema::coverage::MissingHistory::new;
    let _ = syndic_api_schema::coverage::MissingHistory::to_header;
    let _ = syndic_api_schema::families::approvals::ApprovalTerms::read;
    let _ = syndic_api_schema::families::interbank::EventJson::read;
    let _ = syndic_api_schema::families::interbank::InterbankChannel::channel;
    let _ = syndic_api_schema::families::interbank::views::ChannelStatus::of;
    let _ = syndic_api_schema::families::interbank::views::InterbankQuery::of_channel;
    let _ = syndic_api_schema::families::interbank::views::InterbankQuery::selects;
    let _ = syndic_api_schema::families::interbank::views::OpenBundle::of;
    let _ = syndic_api_schema::families::payout::stored::PayoutHeader::read;
    let _ = syndic_api_schema::families::payout::stored::StoredFile::id;
    let _ = syndic_api_schema::families::payout::stored::StoredFileStatus::is_live;
    let _ = syndic_api_schema::families::standby::Standby::new;
    let _ = syndic_api_schema::families::standby::StandbyFile::new;
    let _ = syndic_api_schema::families::standby::StandbyFile::registration;
    let _ = syndic_api_schema::gateway::GatewayInfo::is_proxy;
    let _ = syndic_api_schema::gateway::OutboundAnswer::new;
    let _ = syndic_api_schema::gateway::OutboundPayment::queued;
    let _ = syndic_api_schema::gateway::OutboundProof::new;
    let _ = syndic_api_schema::gateway::OutboundState::is_final;
    let _ = syndic_api_schema::gateway::PayeeAnswer::new;
    let _ = syndic_api_schema::gateway::PayeeRequest::new;
    let _ = syndic_api_schema::history::HistoryRange::backfill_text;
    let _ = syndic_api_schema::history::HistoryRange::held_text;
    let _ = syndic_api_schema::node::LinkedMachine::summary;
    let _ = syndic_api_schema::node::NodeInfo::links;
    let _ = syndic_api_schema::node::NodeRole::name;
    let _ = syndic_api_schema::payment_check::KeyFields::new;
    let _ = syndic_api_schema::payment_check::KnownPayment::has_remittance;
    let _ = syndic_api_schema::payment_check::KnownPayment::is_pending;
    let _ = syndic_api_schema::payment_record::PaymentRecord::original;
    let _ = syndic_api_schema::payment_record::PaymentRecord::record_id;
    let _ = syndic_api_schema::payment_status::PaymentStatus::name;
    let _ = syndic_api_schema::payment_status::TrackedPayment::instruction;
    let _ = syndic_api_schema::uetr::Uetr::derive;
    let _ = syndic_api_schema::uetr::Uetr::is_valid;
    let _ = syndic_api_schema::uetr::Uetr::of_payment;
    let _ = syndic_api_schema::uetr::Uetr::of_return;
    let _ = |value: syndic_api_schema::access::FullSignedRead| matches!(value, syndic_api_schema::access::FullSignedRead { claim: _, signature: _, .. });
    let _ = |value: syndic_api_schema::approval_request::ApprovalPage| matches!(value, syndic_api_schema::approval_request::ApprovalPage { requests: _, next: _, .. });
    let _ = |value: syndic_api_schema::approval_request::ApprovalRequest| matches!(value, syndic_api_schema::approval_request::ApprovalRequest { terms: _, status: _, instructions: _, meaning: _, submitted_by: _, submitted: _, transaction: _, approved_by: _, awaited: _, weight_missing: _, executed_in: _, rejected_by: _, blocked: _, .. });
    let _ = |value: syndic_api_schema::bank::Alerts| matches!(value, syndic_api_schema::bank::Alerts { alerts: _, .. });
    let _ = |value: syndic_api_schema::bank::Alert| matches!(value, syndic_api_schema::bank::Alert { code: _, is_critical: _, message: _, .. });
    let _ = |value: syndic_api_schema::bank::BankRequestContent| matches!(value, syndic_api_schema::bank::BankRequestContent { kind: _, bank: _, created: _, nonce: _, account: _, shop_name: _, asset: _, amount: _, name: _, contact: _, note: _, .. });
    let _ = |value: syndic_api_schema::bank::BankRequestPage| matches!(value, syndic_api_schema::bank::BankRequestPage { requests: _, next: _, .. });
    let _ = |value: syndic_api_schema::bank::BankRequestsQuery| matches!(value, syndic_api_schema::bank::BankRequestsQuery { account: _, open: _, after: _, .. });
    let _ = |value: syndic_api_schema::bank::BankRequest| matches!(value, syndic_api_schema::bank::BankRequest { id: _, reference: _, decided_by: _, kind: _, status: _, key: _, account: _, is_new_account: _, shop_name: _, asset: _, amount: _, name: _, contact: _, note: _, received: _, expires: _, transaction: _, reason: _, .. });
    let _ = |value: syndic_api_schema::bank::Bank| matches!(value, syndic_api_schema::bank::Bank { institution: _, name: _, wallets: _, cash_account: _, suspense_account: _, .. });
    let _ = |value: syndic_api_schema::bank::MemberWallet| matches!(value, syndic_api_schema::bank::MemberWallet { institution: _, name: _, public_url: _, .. });
    let _ = |value: syndic_api_schema::bank::ShopList| matches!(value, syndic_api_schema::bank::ShopList { shops: _, .. });
    let _ = |value: syndic_api_schema::bank::ShopsQuery| matches!(value, syndic_api_schema::bank::ShopsQuery { accounts: _, .. });
    let _ = |value: syndic_api_schema::bank::SignedBankRequest| matches!(value, syndic_api_schema::bank::SignedBankRequest { content: _, key: _, signature: _, .. });
    let _ = |value: syndic_api_schema::coverage::Filter| matches!(value, syndic_api_schema::coverage::Filter::Accounts { 0: _, .. });
    let _ = |value: syndic_api_schema::coverage::Filter| matches!(value, syndic_api_schema::coverage::Filter::Institution { 0: _, .. });
    let _ = |value: syndic_api_schema::coverage::MissingHistory| matches!(value, syndic_api_schema::coverage::MissingHistory { through: _, time: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Approvals { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Authority { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Entitlement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::FirmQuote { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Interbank { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Standby { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Approvals { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Authority { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Entitlement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::FirmQuote { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Interbank { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Standby { 0: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AwardsQuery| matches!(value, syndic_api_schema::families::agreement::AwardsQuery { id: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::Awards| matches!(value, syndic_api_schema::families::agreement::Awards { awards: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::Award| matches!(value, syndic_api_schema::families::agreement::Award { clause: _, basis_points: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Refund { agreement: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::alias::AliasOwnersQuery| matches!(value, syndic_api_schema::families::alias::AliasOwnersQuery { aliases: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::ApprovalQuery| matches!(value, syndic_api_schema::families::approvals::ApprovalQuery { owner: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::ApprovalReferenceText| matches!(value, syndic_api_schema::families::approvals::ApprovalReferenceText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::ApprovalTerms| matches!(value, syndic_api_schema::families::approvals::ApprovalTerms { owner: _, reference: _, note: _, instructions: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::ApprovalsQuery| matches!(value, syndic_api_schema::families::approvals::ApprovalsQuery { owner: _, key: _, open: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::InstructionJson| matches!(value, syndic_api_schema::families::approvals::InstructionJson::Approve { terms: _, keys: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::InstructionJson| matches!(value, syndic_api_schema::families::approvals::InstructionJson::Execute { owner: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::InstructionJson| matches!(value, syndic_api_schema::families::approvals::InstructionJson::Reject { owner: _, reference: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::InstructionJson| matches!(value, syndic_api_schema::families::approvals::InstructionJson::Submit { terms: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::approvals::Obstacle| matches!(value, syndic_api_schema::families::approvals::Obstacle { code: _, instruction: _, message: _, .. });
    let _ = |value: syndic_api_schema::families::authority::ConsentPage| matches!(value, syndic_api_schema::families::authority::ConsentPage { consents: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::authority::ConsentsQuery| matches!(value, syndic_api_schema::families::authority::ConsentsQuery { account: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::families::authority::Consent| matches!(value, syndic_api_schema::families::authority::Consent { kind: _, description: _, is_suspended: _, .. });
    let _ = |value: syndic_api_schema::families::authority::InstructionJson| matches!(value, syndic_api_schema::families::authority::InstructionJson::Suspend { account: _, .. });
    let _ = |value: syndic_api_schema::families::authority::Succession| matches!(value, syndic_api_schema::families::authority::Succession { institution: _, successor: _, .. });
    let _ = |value: syndic_api_schema::families::authority::Successors| matches!(value, syndic_api_schema::families::authority::Successors { successors: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::InstructionJson| matches!(value, syndic_api_schema::families::distribution::InstructionJson::Defer { asset: _, delay: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::InstructionJson| matches!(value, syndic_api_schema::families::distribution::InstructionJson::Limit { asset: _, per_date: _, last_date: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::ClaimName| matches!(value, syndic_api_schema::families::entitlement::ClaimName { asset: _, account: _, payer: _, currency: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::ClaimPage| matches!(value, syndic_api_schema::families::entitlement::ClaimPage { claims: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::ClaimsQuery| matches!(value, syndic_api_schema::families::entitlement::ClaimsQuery { account: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::Funding| matches!(value, syndic_api_schema::families::entitlement::Funding { needed: _, limit: _, per_date_limit: _, last_date_limit: _, payment_delay: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::InstructionJson| matches!(value, syndic_api_schema::families::entitlement::InstructionJson::Claim { claim: _, to: _, .. });
    let _ = |value: syndic_api_schema::families::entitlement::UnpaidClaim| matches!(value, syndic_api_schema::families::entitlement::UnpaidClaim { asset: _, account: _, payer: _, currency: _, coupons: _, units: _, principal: _, .. });
    let _ = |value: syndic_api_schema::families::firm_quote::InstructionJson| matches!(value, syndic_api_schema::families::firm_quote::InstructionJson::Expire { provider: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_api_schema::families::firm_quote::InstructionJson| matches!(value, syndic_api_schema::families::firm_quote::InstructionJson::Publish { provider: _, from_asset: _, to_asset: _, quote: _, .. });
    let _ = |value: syndic_api_schema::families::firm_quote::QuoteStatusQuery| matches!(value, syndic_api_schema::families::firm_quote::QuoteStatusQuery { from_asset: _, to_asset: _, provider: _, .. });
    let _ = |value: syndic_api_schema::families::firm_quote::QuoteStatus| matches!(value, syndic_api_schema::families::firm_quote::QuoteStatus { is_firm: _, is_funded: _, .. });
    let _ = |value: syndic_api_schema::families::fx::ProviderQuotesQuery| matches!(value, syndic_api_schema::families::fx::ProviderQuotesQuery { from_asset: _, provider: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Defer { payer: _, payee: _, reference: _, sequence: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::EventJson| matches!(value, syndic_api_schema::families::interbank::EventJson::Closed { channel: _, sequence: _, sent: _, payer: _, payee: _, total: _, root: _, mode: _, closing: _, settled: _, rejected: _, code: _, obligation: _, accepted: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::EventJson| matches!(value, syndic_api_schema::families::interbank::EventJson::Sent { channel: _, sequence: _, payer: _, payee: _, total: _, root: _, mode: _, expires: _, previous_bookmark: _, bookmark: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::InstructionJson| matches!(value, syndic_api_schema::families::interbank::InstructionJson::Accept { channel: _, sequence: _, rejected: _, note: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::InstructionJson| matches!(value, syndic_api_schema::families::interbank::InstructionJson::Expire { channel: _, sequence: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::InstructionJson| matches!(value, syndic_api_schema::families::interbank::InstructionJson::Reject { channel: _, sequence: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::InstructionJson| matches!(value, syndic_api_schema::families::interbank::InstructionJson::Send { channel: _, sequence: _, total: _, root: _, mode: _, expires: _, bookmark: _, note: _, body: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::InterbankChannel| matches!(value, syndic_api_schema::families::interbank::InterbankChannel { currency: _, from: _, to: _, lane: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::RejectedBundleLine| matches!(value, syndic_api_schema::families::interbank::RejectedBundleLine { index: _, amount: _, inner: _, path: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::views::BundlePage| matches!(value, syndic_api_schema::families::interbank::views::BundlePage { height: _, time: _, bundles: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::views::ChannelPage| matches!(value, syndic_api_schema::families::interbank::views::ChannelPage { height: _, time: _, channels: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::views::ChannelStatus| matches!(value, syndic_api_schema::families::interbank::views::ChannelStatus { channel: _, next_sequence: _, bookmark: _, open: _, accepted: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::views::InterbankQuery| matches!(value, syndic_api_schema::families::interbank::views::InterbankQuery { currency: _, institution: _, from: _, to: _, lane: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::interbank::views::OpenBundle| matches!(value, syndic_api_schema::families::interbank::views::OpenBundle { channel: _, sequence: _, sent: _, payer: _, total: _, root: _, mode: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::payment_order::InstructionJson| matches!(value, syndic_api_schema::families::payment_order::InstructionJson::CreateDated { payer: _, reference: _, terms: _, dates: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::InstructionJson| matches!(value, syndic_api_schema::families::payment_return::InstructionJson::Part { original: _, part: _, amount: _, sequence: _, code: _, reason: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Prepare { header: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Release { payer: _, payout: _, header: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Store { payer: _, payout: _, index: _, chunks: _, path: _, lines: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::PayoutHeader| matches!(value, syndic_api_schema::families::payout::stored::PayoutHeader { payer: _, run: _, root: _, salt: _, count: _, totals: _, from: _, until: _, all_or_nothing: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::PayoutLine| matches!(value, syndic_api_schema::families::payout::stored::PayoutLine { payer: _, payee: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredFilePage| matches!(value, syndic_api_schema::families::payout::stored::StoredFilePage { files: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredFilesQuery| matches!(value, syndic_api_schema::families::payout::stored::StoredFilesQuery { payer: _, run: _, payout: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredFile| matches!(value, syndic_api_schema::families::payout::stored::StoredFile { payout: _, header: _, status: _, prepared_by: _, prepared: _, chunks_stored: _, paid: _, refused: _, blocked: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredLinePage| matches!(value, syndic_api_schema::families::payout::stored::StoredLinePage { lines: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredLinesQuery| matches!(value, syndic_api_schema::families::payout::stored::StoredLinesQuery { payer: _, payout: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::StoredLine| matches!(value, syndic_api_schema::families::payout::stored::StoredLine { index: _, line: _, status: _, payment: _, failure: _, .. });
    let _ = |value: syndic_api_schema::families::policy::AttestersQuery| matches!(value, syndic_api_schema::families::policy::AttestersQuery { asset: _, .. });
    let _ = |value: syndic_api_schema::families::policy::Attesters| matches!(value, syndic_api_schema::families::policy::Attesters { attesters: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Abandon { asset: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::EndReservation { asset: _, account: _, entry: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Trust { asset: _, attesters: _, .. });
    let _ = |value: syndic_api_schema::families::policy::ReservationPage| matches!(value, syndic_api_schema::families::policy::ReservationPage { reservations: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::policy::ReservationsQuery| matches!(value, syndic_api_schema::families::policy::ReservationsQuery { account: _, asset: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::families::policy::ReservedUnits| matches!(value, syndic_api_schema::families::policy::ReservedUnits { entry: _, name: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::CloseOut { currency: _, by: _, defaulter: _, .. });
    let _ = |value: syndic_api_schema::families::standby::InstructionJson| matches!(value, syndic_api_schema::families::standby::InstructionJson::Set { by: _, standby: _, .. });
    let _ = |value: syndic_api_schema::families::standby::InstructionJson| matches!(value, syndic_api_schema::families::standby::InstructionJson::TakeOver { by: _, epoch: _, .. });
    let _ = |value: syndic_api_schema::families::standby::SignatureText| matches!(value, syndic_api_schema::families::standby::SignatureText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::standby::StandbyFile| matches!(value, syndic_api_schema::families::standby::StandbyFile { institution: _, standby: _, .. });
    let _ = |value: syndic_api_schema::families::standby::StandbyRegistration| matches!(value, syndic_api_schema::families::standby::StandbyRegistration { link_key: _, link_proof: _, candidate: _, .. });
    let _ = |value: syndic_api_schema::families::standby::Standbys| matches!(value, syndic_api_schema::families::standby::Standbys { standbys: _, .. });
    let _ = |value: syndic_api_schema::families::standby::Standby| matches!(value, syndic_api_schema::families::standby::Standby { institution: _, link_key: _, vote_key: _, is_swapped: _, took_over_in: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::InstructionJson| matches!(value, syndic_api_schema::families::standing_order::InstructionJson::Resume { payer: _, reference: _, .. });
    let _ = |value: syndic_api_schema::gateway::GatewayInfo| matches!(value, syndic_api_schema::gateway::GatewayInfo { bank: _, other_banks: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundAnswer| matches!(value, syndic_api_schema::gateway::OutboundAnswer { payments: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundId| matches!(value, syndic_api_schema::gateway::OutboundId { 0: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundPayment| matches!(value, syndic_api_schema::gateway::OutboundPayment { payment: _, state: _, payer: _, payee: _, asset: _, amount: _, uetr: _, reason_code: _, shared_transaction: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundProof| matches!(value, syndic_api_schema::gateway::OutboundProof { payment: _, file: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundQuery| matches!(value, syndic_api_schema::gateway::OutboundQuery { wait: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundRequest| matches!(value, syndic_api_schema::gateway::OutboundRequest { payments: _, wait: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundText| matches!(value, syndic_api_schema::gateway::OutboundText { 0: _, .. });
    let _ = |value: syndic_api_schema::gateway::PayeeAnswer| matches!(value, syndic_api_schema::gateway::PayeeAnswer { payee: _, height: _, result: _, reason_code: _, .. });
    let _ = |value: syndic_api_schema::gateway::PayeeQuery| matches!(value, syndic_api_schema::gateway::PayeeQuery { payer: _, payee: _, name: _, wait: _, .. });
    let _ = |value: syndic_api_schema::gateway::PayeeRequest| matches!(value, syndic_api_schema::gateway::PayeeRequest { payer: _, payee: _, name: _, wait: _, .. });
    let _ = |value: syndic_api_schema::history::BackfillProgress| matches!(value, syndic_api_schema::history::BackfillProgress { target: _, state: _, executed_height: _, reason: _, is_limited_by_keep: _, .. });
    let _ = |value: syndic_api_schema::history::HistoryPoint| matches!(value, syndic_api_schema::history::HistoryPoint { height: _, time: _, .. });
    let _ = |value: syndic_api_schema::history::HistoryRange| matches!(value, syndic_api_schema::history::HistoryRange { is_complete: _, missing_through: _, has_indexes: _, head: _, backfill: _, .. });
    let _ = |value: syndic_api_schema::name::AccountName| matches!(value, syndic_api_schema::name::AccountName { account: _, name: _, .. });
    let _ = |value: syndic_api_schema::name::NameCheckAnswer| matches!(value, syndic_api_schema::name::NameCheckAnswer { institution: _, has_records: _, results: _, .. });
    let _ = |value: syndic_api_schema::name::NameCheckRequest| matches!(value, syndic_api_schema::name::NameCheckRequest { payees: _, .. });
    let _ = |value: syndic_api_schema::name::NamesAnswer| matches!(value, syndic_api_schema::name::NamesAnswer { names: _, .. });
    let _ = |value: syndic_api_schema::name::NamesRequest| matches!(value, syndic_api_schema::name::NamesRequest { accounts: _, .. });
    let _ = |value: syndic_api_schema::node::LinkedMachine| matches!(value, syndic_api_schema::node::LinkedMachine { key: _, is_connected: _, address: _, blocks_behind: _, .. });
    let _ = |value: syndic_api_schema::node::NodeInfo| matches!(value, syndic_api_schema::node::NodeInfo { role: _, membership: _, explanation: _, upstreams: _, replicas: _, partner: _, .. });
    let _ = |value: syndic_api_schema::open_item::OpenItemPage| matches!(value, syndic_api_schema::open_item::OpenItemPage { items: _, next: _, .. });
    let _ = |value: syndic_api_schema::open_item::OpenItemsQuery| matches!(value, syndic_api_schema::open_item::OpenItemsQuery { institution: _, after: _, .. });
    let _ = |value: syndic_api_schema::open_item::OpenItem| matches!(value, syndic_api_schema::open_item::OpenItem { account: _, kind: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyChecksAnswer| matches!(value, syndic_api_schema::payment_check::KeyChecksAnswer { height: _, checks: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyChecksRequest| matches!(value, syndic_api_schema::payment_check::KeyChecksRequest { keys: _, with_spellings: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyCheck| matches!(value, syndic_api_schema::payment_check::KeyCheck { status: _, differs: _, transaction: _, height: _, first: _, spellings: _, has_more_spellings: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyFields| matches!(value, syndic_api_schema::payment_check::KeyFields { kind: _, owner: _, id: _, run: _, details: _, payee: _, terms: _, dates: _, instructions: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyToCheck| matches!(value, syndic_api_schema::payment_check::KeyToCheck::Collection { creditor: _, run: _, id: _, details: _, payee: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyToCheck| matches!(value, syndic_api_schema::payment_check::KeyToCheck::Hold { payer: _, payee: _, reference: _, asset: _, amount: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyToCheck| matches!(value, syndic_api_schema::payment_check::KeyToCheck::IdempotencyKey { by: _, key: _, instructions: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyToCheck| matches!(value, syndic_api_schema::payment_check::KeyToCheck::Order { payer: _, run: _, id: _, details: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KeyToCheck| matches!(value, syndic_api_schema::payment_check::KeyToCheck::StandingOrder { payer: _, reference: _, terms: _, dates: _, .. });
    let _ = |value: syndic_api_schema::payment_check::KnownPayment| matches!(value, syndic_api_schema::payment_check::KnownPayment { account: _, counterparty: _, asset: _, amount: _, run: _, id: _, end_to_end_id: _, remittance_digest: _, kind: _, payment: _, time: _, approval: _, .. });
    let _ = |value: syndic_api_schema::payment_check::OrderCheckQuery| matches!(value, syndic_api_schema::payment_check::OrderCheckQuery { payer: _, run: _, id: _, payee: _, asset: _, amount: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::payment_check::OrderDetails| matches!(value, syndic_api_schema::payment_check::OrderDetails { counterparty: _, asset: _, amount: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::payment_check::PayerQuery| matches!(value, syndic_api_schema::payment_check::PayerQuery { account: _, assets: _, .. });
    let _ = |value: syndic_api_schema::payment_check::PayerState| matches!(value, syndic_api_schema::payment_check::PayerState { account: _, balances: _, .. });
    let _ = |value: syndic_api_schema::payment_check::PayersAnswer| matches!(value, syndic_api_schema::payment_check::PayersAnswer { height: _, payers: _, .. });
    let _ = |value: syndic_api_schema::payment_check::PayersRequest| matches!(value, syndic_api_schema::payment_check::PayersRequest { payers: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RecentPaymentPage| matches!(value, syndic_api_schema::payment_check::RecentPaymentPage { payments: _, missing_through: _, next: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RecentPaymentsQuery| matches!(value, syndic_api_schema::payment_check::RecentPaymentsQuery { account: _, after: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RecentPaymentsRequest| matches!(value, syndic_api_schema::payment_check::RecentPaymentsRequest { accounts: _, collections: _, after: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RunOrderPage| matches!(value, syndic_api_schema::payment_check::RunOrderPage { orders: _, accounts_with_old_keys: _, next: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RunOrdersQuery| matches!(value, syndic_api_schema::payment_check::RunOrdersQuery { account: _, run: _, after: _, .. });
    let _ = |value: syndic_api_schema::payment_check::RunOrdersRequest| matches!(value, syndic_api_schema::payment_check::RunOrdersRequest { accounts: _, run: _, collections: _, after: _, .. });
    let _ = |value: syndic_api_schema::payment_record::PaymentLeg| matches!(value, syndic_api_schema::payment_record::PaymentLeg { from: _, to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::payment_record::PaymentPage| matches!(value, syndic_api_schema::payment_record::PaymentPage { payments: _, next: _, missing_through: _, incomplete: _, .. });
    let _ = |value: syndic_api_schema::payment_record::PaymentRecord| matches!(value, syndic_api_schema::payment_record::PaymentRecord { id: _, height: _, time: _, kind: _, originator: _, beneficiary: _, asset: _, amount: _, legs: _, run: _, order: _, end_to_end_id: _, remittance: _, mandate: _, returns: _, reason_code: _, is_returnable: _, is_repeat: _, .. });
    let _ = |value: syndic_api_schema::payment_status::PaymentStatusRequest| matches!(value, syndic_api_schema::payment_status::PaymentStatusRequest { payments: _, only_returned: _, .. });
    let _ = |value: syndic_api_schema::payment_status::TrackedPaymentPage| matches!(value, syndic_api_schema::payment_status::TrackedPaymentPage { payments: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_api_schema::payment_status::TrackedPayment| matches!(value, syndic_api_schema::payment_status::TrackedPayment { id: _, status: _, kind: _, time: _, originator: _, beneficiary: _, creditor: _, asset: _, amount: _, sent_asset: _, sent_amount: _, run: _, order: _, end_to_end_id: _, remittance: _, mandate: _, returned: _, changed: _, reason_code: _, reason: _, .. });
    let _ = |value: syndic_api_schema::uetr::Uetr| matches!(value, syndic_api_schema::uetr::Uetr { 0: _, .. });
    let _ = |value: syndic_api_schema::wallet::AllReservationsQuery| matches!(value, syndic_api_schema::wallet::AllReservationsQuery { account: _, all: _, after: _, .. });
    { use syndic_api_schema::access::FullSignedRead; }
    { use syndic_api_schema::approval_request::ApprovalPage; }
    { use syndic_api_schema::approval_request::ApprovalRequest; }
    { use syndic_api_schema::approval_request; }
    { use syndic_api_schema::bank::ALERTS; }
    { use syndic_api_schema::bank::Alert; }
    { use syndic_api_schema::bank::Alerts; }
    { use syndic_api_schema::bank::BANK; }
    { use syndic_api_schema::bank::BANK_REQUEST; }
    { use syndic_api_schema::bank::BANK_REQUESTS; }
    { use syndic_api_schema::bank::Bank; }
    { use syndic_api_schema::bank::BankRequest; }
    { use syndic_api_schema::bank::BankRequestContent; }
    { use syndic_api_schema::bank::BankRequestKind::Account; }
    { use syndic_api_schema::bank::BankRequestKind::PayOut; }
    { use syndic_api_schema::bank::BankRequestKind::Recovery; }
    { use syndic_api_schema::bank::BankRequestKind::Shop; }
    { use syndic_api_schema::bank::BankRequestKind::TopUp; }
    { use syndic_api_schema::bank::BankRequestKind; }
    { use syndic_api_schema::bank::BankRequestPage; }
    { use syndic_api_schema::bank::BankRequestStatus::Approved; }
    { use syndic_api_schema::bank::BankRequestStatus::AwaitingApproval; }
    { use syndic_api_schema::bank::BankRequestStatus::Declined; }
    { use syndic_api_schema::bank::BankRequestStatus::Expired; }
    { use syndic_api_schema::bank::BankRequestStatus::Pending; }
    { use syndic_api_schema::bank::BankRequestStatus; }
    { use syndic_api_schema::bank::BankRequestsQuery; }
    { use syndic_api_schema::bank::DeclineReason::Details; }
    { use syndic_api_schema::bank::DeclineReason::Duplicate; }
    { use syndic_api_schema::bank::DeclineReason::Funds; }
    { use syndic_api_schema::bank::DeclineReason::Identity; }
    { use syndic_api_schema::bank::DeclineReason::Other; }
    { use syndic_api_schema::bank::DeclineReason; }
    { use syndic_api_schema::bank::MemberWallet; }
    { use syndic_api_schema::bank::SHOPS; }
    { use syndic_api_schema::bank::SHOPS_PER_REQUEST_MAX; }
    { use syndic_api_schema::bank::ShopList; }
    { use syndic_api_schema::bank::ShopsQuery; }
    { use syndic_api_schema::bank::SignedBankRequest; }
    { use syndic_api_schema::bank::cash_account; }
    { use syndic_api_schema::bank::reference_of; }
    { use syndic_api_schema::bank::request_message; }
    { use syndic_api_schema::bank::suspense_account; }
    { use syndic_api_schema::bank; }
    { use syndic_api_schema::coverage::FILTERED_HEADER; }
    { use syndic_api_schema::coverage::Filter::Accounts; }
    { use syndic_api_schema::coverage::Filter::Institution; }
    { use syndic_api_schema::coverage::Filter; }
    { use syndic_api_schema::coverage::MISSING_HISTORY_HEADER; }
    { use syndic_api_schema::coverage::MISSING_HISTORY_HINT; }
    { use syndic_api_schema::coverage::MissingHistory; }
    { use syndic_api_schema::coverage::NO_INDEXES_HINT; }
    { use syndic_api_schema::coverage::NO_INDEXES_STATUS; }
    { use syndic_api_schema::coverage; }
    { use syndic_api_schema::families::AddedInstruction::Approvals; }
    { use syndic_api_schema::families::AddedInstruction::Authority; }
    { use syndic_api_schema::families::AddedInstruction::Entitlement; }
    { use syndic_api_schema::families::AddedInstruction::FirmQuote; }
    { use syndic_api_schema::families::AddedInstruction::Interbank; }
    { use syndic_api_schema::families::AddedInstruction::PaymentOrder; }
    { use syndic_api_schema::families::AddedInstruction::Standby; }
    { use syndic_api_schema::families::EventDetail::Approvals; }
    { use syndic_api_schema::families::EventDetail::Authority; }
    { use syndic_api_schema::families::EventDetail::Entitlement; }
    { use syndic_api_schema::families::EventDetail::FirmQuote; }
    { use syndic_api_schema::families::EventDetail::Interbank; }
    { use syndic_api_schema::families::EventDetail::PaymentOrder; }
    { use syndic_api_schema::families::EventDetail::Standby; }
    { use syndic_api_schema::families::agreement::AWARDS; }
    { use syndic_api_schema::families::agreement::Award; }
    { use syndic_api_schema::families::agreement::Awards; }
    { use syndic_api_schema::families::agreement::AwardsQuery; }
    { use syndic_api_schema::families::agreement::InstructionJson::Refund; }
    { use syndic_api_schema::families::alias::AliasOwnersQuery; }
    { use syndic_api_schema::families::approvals::APPROVAL; }
    { use syndic_api_schema::families::approvals::APPROVALS; }
    { use syndic_api_schema::families::approvals::ApprovalQuery; }
    { use syndic_api_schema::families::approvals::ApprovalReferenceText; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Approved; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Executed; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Expired; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Pending; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Rejected; }
    { use syndic_api_schema::families::approvals::ApprovalStatus::Void; }
    { use syndic_api_schema::families::approvals::ApprovalStatus; }
    { use syndic_api_schema::families::approvals::ApprovalTerms; }
    { use syndic_api_schema::families::approvals::ApprovalsQuery; }
    { use syndic_api_schema::families::approvals::EventJson; }
    { use syndic_api_schema::families::approvals::InstructionJson::Approve; }
    { use syndic_api_schema::families::approvals::InstructionJson::Execute; }
    { use syndic_api_schema::families::approvals::InstructionJson::Reject; }
    { use syndic_api_schema::families::approvals::InstructionJson::Submit; }
    { use syndic_api_schema::families::approvals::InstructionJson; }
    { use syndic_api_schema::families::approvals::Obstacle; }
    { use syndic_api_schema::families::approvals; }
    { use syndic_api_schema::families::authority::CONSENTS; }
    { use syndic_api_schema::families::authority::Consent; }
    { use syndic_api_schema::families::authority::ConsentKind::Mandate; }
    { use syndic_api_schema::families::authority::ConsentKind::Quote; }
    { use syndic_api_schema::families::authority::ConsentKind::StandingOrder; }
    { use syndic_api_schema::families::authority::ConsentKind; }
    { use syndic_api_schema::families::authority::ConsentPage; }
    { use syndic_api_schema::families::authority::ConsentsQuery; }
    { use syndic_api_schema::families::authority::EventJson; }
    { use syndic_api_schema::families::authority::InstructionJson::Suspend; }
    { use syndic_api_schema::families::authority::InstructionJson; }
    { use syndic_api_schema::families::authority::SUCCESSORS; }
    { use syndic_api_schema::families::authority::Succession; }
    { use syndic_api_schema::families::authority::Successors; }
    { use syndic_api_schema::families::authority; }
    { use syndic_api_schema::families::distribution::InstructionJson::Defer; }
    { use syndic_api_schema::families::distribution::InstructionJson::Limit; }
    { use syndic_api_schema::families::entitlement::CLAIMS; }
    { use syndic_api_schema::families::entitlement::ClaimName; }
    { use syndic_api_schema::families::entitlement::ClaimPage; }
    { use syndic_api_schema::families::entitlement::ClaimsQuery; }
    { use syndic_api_schema::families::entitlement::DISTRIBUTION_FUNDING; }
    { use syndic_api_schema::families::entitlement::EventJson; }
    { use syndic_api_schema::families::entitlement::Funding; }
    { use syndic_api_schema::families::entitlement::InstructionJson::Claim; }
    { use syndic_api_schema::families::entitlement::InstructionJson; }
    { use syndic_api_schema::families::entitlement::UnpaidClaim; }
    { use syndic_api_schema::families::entitlement; }
    { use syndic_api_schema::families::firm_quote::EventJson; }
    { use syndic_api_schema::families::firm_quote::InstructionJson::Expire; }
    { use syndic_api_schema::families::firm_quote::InstructionJson::Publish; }
    { use syndic_api_schema::families::firm_quote::InstructionJson; }
    { use syndic_api_schema::families::firm_quote::QUOTE_STATUS; }
    { use syndic_api_schema::families::firm_quote::QuoteStatus; }
    { use syndic_api_schema::families::firm_quote::QuoteStatusQuery; }
    { use syndic_api_schema::families::firm_quote; }
    { use syndic_api_schema::families::fx::ProviderQuotesQuery; }
    { use syndic_api_schema::families::hold::InstructionJson::Defer; }
    { use syndic_api_schema::families::interbank::BundleClosing::Accepted; }
    { use syndic_api_schema::families::interbank::BundleClosing::Cancelled; }
    { use syndic_api_schema::families::interbank::BundleClosing::Empty; }
    { use syndic_api_schema::families::interbank::BundleClosing::Expired; }
    { use syndic_api_schema::families::interbank::BundleClosing::Rejected; }
    { use syndic_api_schema::families::interbank::BundleClosing; }
    { use syndic_api_schema::families::interbank::BundleMode::Gross; }
    { use syndic_api_schema::families::interbank::BundleMode::Net; }
    { use syndic_api_schema::families::interbank::BundleMode; }
    { use syndic_api_schema::families::interbank::EventJson::Closed; }
    { use syndic_api_schema::families::interbank::EventJson::Sent; }
    { use syndic_api_schema::families::interbank::EventJson; }
    { use syndic_api_schema::families::interbank::InstructionJson::Accept; }
    { use syndic_api_schema::families::interbank::InstructionJson::Expire; }
    { use syndic_api_schema::families::interbank::InstructionJson::Reject; }
    { use syndic_api_schema::families::interbank::InstructionJson::Send; }
    { use syndic_api_schema::families::interbank::InstructionJson; }
    { use syndic_api_schema::families::interbank::InterbankChannel; }
    { use syndic_api_schema::families::interbank::RejectedBundleLine; }
    { use syndic_api_schema::families::interbank::views::BUNDLES; }
    { use syndic_api_schema::families::interbank::views::BundlePage; }
    { use syndic_api_schema::families::interbank::views::CHANNELS; }
    { use syndic_api_schema::families::interbank::views::ChannelPage; }
    { use syndic_api_schema::families::interbank::views::ChannelStatus; }
    { use syndic_api_schema::families::interbank::views::InterbankQuery; }
    { use syndic_api_schema::families::interbank::views::OpenBundle; }
    { use syndic_api_schema::families::interbank::views; }
    { use syndic_api_schema::families::interbank; }
    { use syndic_api_schema::families::payment_order::CONFLICT; }
    { use syndic_api_schema::families::payment_order::EventJson; }
    { use syndic_api_schema::families::payment_order::InstructionJson::CreateDated; }
    { use syndic_api_schema::families::payment_order::InstructionJson; }
    { use syndic_api_schema::families::payment_order::REPEATED; }
    { use syndic_api_schema::families::payment_order; }
    { use syndic_api_schema::families::payment_return::InstructionJson::Part; }
    { use syndic_api_schema::families::payout::InstructionJson::Prepare; }
    { use syndic_api_schema::families::payout::InstructionJson::Release; }
    { use syndic_api_schema::families::payout::InstructionJson::Store; }
    { use syndic_api_schema::families::payout::stored::PayoutHeader; }
    { use syndic_api_schema::families::payout::stored::PayoutLine; }
    { use syndic_api_schema::families::payout::stored::STORED_FILES; }
    { use syndic_api_schema::families::payout::stored::STORED_LINES; }
    { use syndic_api_schema::families::payout::stored::StoredFile; }
    { use syndic_api_schema::families::payout::stored::StoredFilePage; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::AwaitingApproval; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Cancelled; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Completed; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Expired; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Preparing; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Running; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Scheduled; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus::Void; }
    { use syndic_api_schema::families::payout::stored::StoredFileStatus; }
    { use syndic_api_schema::families::payout::stored::StoredFilesQuery; }
    { use syndic_api_schema::families::payout::stored::StoredLine; }
    { use syndic_api_schema::families::payout::stored::StoredLinePage; }
    { use syndic_api_schema::families::payout::stored::StoredLineStatus::NotRun; }
    { use syndic_api_schema::families::payout::stored::StoredLineStatus::Paid; }
    { use syndic_api_schema::families::payout::stored::StoredLineStatus::Pending; }
    { use syndic_api_schema::families::payout::stored::StoredLineStatus::Refused; }
    { use syndic_api_schema::families::payout::stored::StoredLineStatus; }
    { use syndic_api_schema::families::payout::stored::StoredLinesQuery; }
    { use syndic_api_schema::families::payout::stored; }
    { use syndic_api_schema::families::policy::ATTESTERS; }
    { use syndic_api_schema::families::policy::Attesters; }
    { use syndic_api_schema::families::policy::AttestersQuery; }
    { use syndic_api_schema::families::policy::InstructionJson::Abandon; }
    { use syndic_api_schema::families::policy::InstructionJson::EndReservation; }
    { use syndic_api_schema::families::policy::InstructionJson::Trust; }
    { use syndic_api_schema::families::policy::RESERVATIONS; }
    { use syndic_api_schema::families::policy::ReservationPage; }
    { use syndic_api_schema::families::policy::ReservationsQuery; }
    { use syndic_api_schema::families::policy::ReservedUnits; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Interbank; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Officer; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::PayOnce; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Teller; }
    { use syndic_api_schema::families::settlement::InstructionJson::CloseOut; }
    { use syndic_api_schema::families::standby::EventJson; }
    { use syndic_api_schema::families::standby::InstructionJson::Set; }
    { use syndic_api_schema::families::standby::InstructionJson::TakeOver; }
    { use syndic_api_schema::families::standby::InstructionJson; }
    { use syndic_api_schema::families::standby::STANDBYS; }
    { use syndic_api_schema::families::standby::SignatureText; }
    { use syndic_api_schema::families::standby::Standby; }
    { use syndic_api_schema::families::standby::StandbyFile; }
    { use syndic_api_schema::families::standby::StandbyRegistration; }
    { use syndic_api_schema::families::standby::Standbys; }
    { use syndic_api_schema::families::standby; }
    { use syndic_api_schema::families::standing_order::InstructionJson::Resume; }
    { use syndic_api_schema::gateway::GATEWAY; }
    { use syndic_api_schema::gateway::GATEWAY_WAIT_MILLISECONDS_MAX; }
    { use syndic_api_schema::gateway::GatewayInfo; }
    { use syndic_api_schema::gateway::OUTBOUND; }
    { use syndic_api_schema::gateway::OUTBOUND_PER_REQUEST_MAX; }
    { use syndic_api_schema::gateway::OUTBOUND_PROOF; }
    { use syndic_api_schema::gateway::OUTBOUND_QUERY; }
    { use syndic_api_schema::gateway::OutboundAnswer; }
    { use syndic_api_schema::gateway::OutboundId; }
    { use syndic_api_schema::gateway::OutboundPayment; }
    { use syndic_api_schema::gateway::OutboundProof; }
    { use syndic_api_schema::gateway::OutboundQuery; }
    { use syndic_api_schema::gateway::OutboundRequest; }
    { use syndic_api_schema::gateway::OutboundState::Queued; }
    { use syndic_api_schema::gateway::OutboundState::Returned; }
    { use syndic_api_schema::gateway::OutboundState::Sent; }
    { use syndic_api_schema::gateway::OutboundState::Settled; }
    { use syndic_api_schema::gateway::OutboundState; }
    { use syndic_api_schema::gateway::OutboundText; }
    { use syndic_api_schema::gateway::PAYEES; }
    { use syndic_api_schema::gateway::PayeeAnswer; }
    { use syndic_api_schema::gateway::PayeeQuery; }
    { use syndic_api_schema::gateway::PayeeRequest; }
    { use syndic_api_schema::gateway; }
    { use syndic_api_schema::governance::ChangeKind::AssignBankCode; }
    { use syndic_api_schema::governance::ChangeKind::Succeed; }
    { use syndic_api_schema::history::BackfillProgress; }
    { use syndic_api_schema::history::HISTORY_RANGE; }
    { use syndic_api_schema::history::HistoryPoint; }
    { use syndic_api_schema::history::HistoryRange; }
    { use syndic_api_schema::history; }
    { use syndic_api_schema::name::AccountName; }
    { use syndic_api_schema::name::NAMES_CHECK; }
    { use syndic_api_schema::name::NAMES_PER_REQUEST_MAX; }
    { use syndic_api_schema::name::NAMES_QUERY; }
    { use syndic_api_schema::name::NAME_CHARACTERS_MAX; }
    { use syndic_api_schema::name::NameCheckAnswer; }
    { use syndic_api_schema::name::NameCheckRequest; }
    { use syndic_api_schema::name::NameMatch::CloseMatch; }
    { use syndic_api_schema::name::NameMatch::Match; }
    { use syndic_api_schema::name::NameMatch::NoMatch; }
    { use syndic_api_schema::name::NameMatch::NotAvailable; }
    { use syndic_api_schema::name::NameMatch; }
    { use syndic_api_schema::name::NamesAnswer; }
    { use syndic_api_schema::name::NamesRequest; }
    { use syndic_api_schema::name; }
    { use syndic_api_schema::node::BLOCK_AGE_HEADER; }
    { use syndic_api_schema::node::CUT_OFF_HEADER; }
    { use syndic_api_schema::node::LinkedMachine; }
    { use syndic_api_schema::node::Membership::Banned; }
    { use syndic_api_schema::node::Membership::Candidate; }
    { use syndic_api_schema::node::Membership::Elected; }
    { use syndic_api_schema::node::Membership::Jailed; }
    { use syndic_api_schema::node::Membership::NotAdmitted; }
    { use syndic_api_schema::node::Membership::NotCandidate; }
    { use syndic_api_schema::node::Membership::Removed; }
    { use syndic_api_schema::node::Membership::Suspended; }
    { use syndic_api_schema::node::Membership; }
    { use syndic_api_schema::node::NODE; }
    { use syndic_api_schema::node::NodeInfo; }
    { use syndic_api_schema::node::NodeRole::Observer; }
    { use syndic_api_schema::node::NodeRole::Replica; }
    { use syndic_api_schema::node::NodeRole::Standby; }
    { use syndic_api_schema::node::NodeRole::Validator; }
    { use syndic_api_schema::node::NodeRole; }
    { use syndic_api_schema::node; }
    { use syndic_api_schema::open_item::LAST_DATES; }
    { use syndic_api_schema::open_item::OPEN_ITEMS; }
    { use syndic_api_schema::open_item::OpenItem; }
    { use syndic_api_schema::open_item::OpenItemKind::Approval; }
    { use syndic_api_schema::open_item::OpenItemKind::Claim; }
    { use syndic_api_schema::open_item::OpenItemKind::StandingOrder; }
    { use syndic_api_schema::open_item::OpenItemKind::StoredFile; }
    { use syndic_api_schema::open_item::OpenItemKind; }
    { use syndic_api_schema::open_item::OpenItemPage; }
    { use syndic_api_schema::open_item::OpenItemsQuery; }
    { use syndic_api_schema::open_item; }
    { use syndic_api_schema::payment_check::CHECK_ACCOUNTS_MAX; }
    { use syndic_api_schema::payment_check::CheckedKeyKind::Collection; }
    { use syndic_api_schema::payment_check::CheckedKeyKind::Hold; }
    { use syndic_api_schema::payment_check::CheckedKeyKind::IdempotencyKey; }
    { use syndic_api_schema::payment_check::CheckedKeyKind::Order; }
    { use syndic_api_schema::payment_check::CheckedKeyKind::StandingOrder; }
    { use syndic_api_schema::payment_check::CheckedKeyKind; }
    { use syndic_api_schema::payment_check::KEY_CHECKS; }
    { use syndic_api_schema::payment_check::KEY_CHECKS_MAX; }
    { use syndic_api_schema::payment_check::KeyCheck; }
    { use syndic_api_schema::payment_check::KeyChecksAnswer; }
    { use syndic_api_schema::payment_check::KeyChecksRequest; }
    { use syndic_api_schema::payment_check::KeyFields; }
    { use syndic_api_schema::payment_check::KeyStatus::DetailsUnknown; }
    { use syndic_api_schema::payment_check::KeyStatus::Different; }
    { use syndic_api_schema::payment_check::KeyStatus::New; }
    { use syndic_api_schema::payment_check::KeyStatus::Pending; }
    { use syndic_api_schema::payment_check::KeyStatus::Same; }
    { use syndic_api_schema::payment_check::KeyStatus; }
    { use syndic_api_schema::payment_check::KeyToCheck::Collection; }
    { use syndic_api_schema::payment_check::KeyToCheck::Hold; }
    { use syndic_api_schema::payment_check::KeyToCheck::IdempotencyKey; }
    { use syndic_api_schema::payment_check::KeyToCheck::Order; }
    { use syndic_api_schema::payment_check::KeyToCheck::StandingOrder; }
    { use syndic_api_schema::payment_check::KeyToCheck; }
    { use syndic_api_schema::payment_check::KnownPayment; }
    { use syndic_api_schema::payment_check::ORDER_CHECK; }
    { use syndic_api_schema::payment_check::OrderCheckQuery; }
    { use syndic_api_schema::payment_check::OrderDetails; }
    { use syndic_api_schema::payment_check::PAYERS; }
    { use syndic_api_schema::payment_check::PayerQuery; }
    { use syndic_api_schema::payment_check::PayerState; }
    { use syndic_api_schema::payment_check::PayersAnswer; }
    { use syndic_api_schema::payment_check::PayersRequest; }
    { use syndic_api_schema::payment_check::RECENT_PAYMENTS; }
    { use syndic_api_schema::payment_check::RECENT_PAYMENTS_QUERY; }
    { use syndic_api_schema::payment_check::RECENT_PERIOD; }
    { use syndic_api_schema::payment_check::RUN_ORDERS; }
    { use syndic_api_schema::payment_check::RecentPaymentPage; }
    { use syndic_api_schema::payment_check::RecentPaymentsQuery; }
    { use syndic_api_schema::payment_check::RecentPaymentsRequest; }
    { use syndic_api_schema::payment_check::RunOrderPage; }
    { use syndic_api_schema::payment_check::RunOrdersQuery; }
    { use syndic_api_schema::payment_check::RunOrdersRequest; }
    { use syndic_api_schema::payment_check::SPELLINGS_MAX; }
    { use syndic_api_schema::payment_check; }
    { use syndic_api_schema::payment_record::PAYMENTS; }
    { use syndic_api_schema::payment_record::PaymentLeg; }
    { use syndic_api_schema::payment_record::PaymentPage; }
    { use syndic_api_schema::payment_record::PaymentRecord; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Agreement; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Auction; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Burn; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::ClawBack; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Contract; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Conversion; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::DirectDebit; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::DirectDebitRefund; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Distribution; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Gift; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Hold; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Mint; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Offer; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Payout; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Request; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Return; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Settlement; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Split; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::StandingOrder; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Transfer; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::Voucher; }
    { use syndic_api_schema::payment_record::PaymentRecordKind::VoucherReversal; }
    { use syndic_api_schema::payment_record::PaymentRecordKind; }
    { use syndic_api_schema::payment_record; }
    { use syndic_api_schema::payment_status::PAYMENT_STATUSES; }
    { use syndic_api_schema::payment_status::PAYMENT_STATUSES_MAX; }
    { use syndic_api_schema::payment_status::PENDING_PAYMENTS; }
    { use syndic_api_schema::payment_status::PaymentStatus::InSuspense; }
    { use syndic_api_schema::payment_status::PaymentStatus::Paid; }
    { use syndic_api_schema::payment_status::PaymentStatus::Pending; }
    { use syndic_api_schema::payment_status::PaymentStatus::Recalled; }
    { use syndic_api_schema::payment_status::PaymentStatus::Refused; }
    { use syndic_api_schema::payment_status::PaymentStatus::ReturnFailed; }
    { use syndic_api_schema::payment_status::PaymentStatus::ReturnPending; }
    { use syndic_api_schema::payment_status::PaymentStatus::Returned; }
    { use syndic_api_schema::payment_status::PaymentStatus; }
    { use syndic_api_schema::payment_status::PaymentStatusRequest; }
    { use syndic_api_schema::payment_status::REFUSED_PAYMENTS; }
    { use syndic_api_schema::payment_status::RETURNED_PAYMENTS; }
    { use syndic_api_schema::payment_status::TrackedPayment; }
    { use syndic_api_schema::payment_status::TrackedPaymentPage; }
    { use syndic_api_schema::payment_status; }
    { use syndic_api_schema::uetr::NotAUetr; }
    { use syndic_api_schema::uetr::Uetr; }
    { use syndic_api_schema::uetr; }
    { use syndic_api_schema::wallet::AllReservationsQuery; }
}
fn syndic_cli() {
}
fn syndic_client() {
    let _ = syndic_client::client::Client::add_payee;
    let _ = syndic_client::client::Client::approval;
    let _ = syndic_client::client::Client::approvals;
    let _ = syndic_client::client::Client::await_deliveries;
    let _ = syndic_client::client::Client::capture;
    let _ = syndic_client::client::Client::check_keys;
    let _ = syndic_client::client::Client::collect;
    let _ = syndic_client::client::Client::confirm_payee;
    let _ = syndic_client::client::Client::coverage;
    let _ = syndic_client::client::Client::follow_account;
    let _ = syndic_client::client::Client::gateway;
    let _ = syndic_client::client::Client::gateway_for;
    let _ = syndic_client::client::Client::grant_mandate;
    let _ = syndic_client::client::Client::hold;
    let _ = syndic_client::client::Client::interbank_bundles;
    let _ = syndic_client::client::Client::interbank_channels;
    let _ = syndic_client::client::Client::interbank_events;
    let _ = syndic_client::client::Client::interbank_instruction;
    let _ = syndic_client::client::Client::issue_voucher;
    let _ = syndic_client::client::Client::open_account;
    let _ = syndic_client::client::Client::open_payees;
    let _ = syndic_client::client::Client::outbound;
    let _ = syndic_client::client::Client::outbound_payments;
    let _ = syndic_client::client::Client::outbound_proof;
    let _ = syndic_client::client::Client::pay;
    let _ = syndic_client::client::Client::pay_out;
    let _ = syndic_client::client::Client::payers;
    let _ = syndic_client::client::Client::present_voucher;
    let _ = syndic_client::client::Client::redeem_voucher;
    let _ = syndic_client::client::Client::release;
    let _ = syndic_client::client::Client::return_payment;
    let _ = syndic_client::client::Client::statement;
    let _ = syndic_client::client::Client::stored_file;
    let _ = syndic_client::client::Client::stored_files;
    let _ = syndic_client::client::Client::stored_lines;
    let _ = syndic_client::client::ClientOptions::coverage;
    let _ = syndic_client::client::CoverageRecorder::get;
    let _ = syndic_client::client::FollowError::is_undecided;
    let _ = syndic_client::outbound::Delivery::is_pending;
    let _ = syndic_client::outbound::Delivery::is_returned;
    let _ = syndic_client::outbound::Delivery::is_settled;
    let _ = syndic_client::outbound::Delivery::new;
    let _ = syndic_client::proof_file::ProofFileError::is_undecided;
    let _ = syndic_client::tasks::AccountEvents::next;
    let _ = syndic_client::tasks::Call::new;
    let _ = syndic_client::tasks::Call::timeout;
    let _ = syndic_client::tasks::Capture::new;
    let _ = syndic_client::tasks::Collect::end_to_end_id;
    let _ = syndic_client::tasks::Collect::new;
    let _ = syndic_client::tasks::Collect::remittance;
    let _ = syndic_client::tasks::GrantMandate::max_per_month;
    let _ = syndic_client::tasks::GrantMandate::new;
    let _ = syndic_client::tasks::GrantMandate::purpose;
    let _ = syndic_client::tasks::GrantMandate::valid_for;
    let _ = syndic_client::tasks::Hold::new;
    let _ = syndic_client::tasks::Hold::remittance;
    let _ = syndic_client::tasks::Hold::valid_for;
    let _ = syndic_client::tasks::IssueVoucher::holder;
    let _ = syndic_client::tasks::IssueVoucher::min_purchase;
    let _ = syndic_client::tasks::IssueVoucher::new;
    let _ = syndic_client::tasks::IssueVoucher::valid_for;
    let _ = syndic_client::tasks::OpenAccount::label;
    let _ = syndic_client::tasks::OpenAccount::new;
    let _ = syndic_client::tasks::Pay::end_to_end_id;
    let _ = syndic_client::tasks::Pay::new;
    let _ = syndic_client::tasks::Pay::remittance;
    let _ = syndic_client::tasks::PayOut::new;
    let _ = syndic_client::tasks::PayoutLine::end_to_end_id;
    let _ = syndic_client::tasks::PayoutLine::new;
    let _ = syndic_client::tasks::PayoutLine::remittance;
    let _ = syndic_client::tasks::PayoutResult::is_done;
    let _ = syndic_client::tasks::PayoutResult::require_done;
    let _ = syndic_client::tasks::PresentVoucher::new;
    let _ = syndic_client::tasks::PresentVoucher::valid_for;
    let _ = syndic_client::tasks::RedeemVoucher::new;
    let _ = syndic_client::tasks::RedeemVoucher::sale;
    let _ = syndic_client::tasks::Release::new;
    let _ = syndic_client::tasks::ReturnPayment::amount;
    let _ = syndic_client::tasks::ReturnPayment::new;
    let _ = syndic_client::tasks::ReturnPayment::reason;
    let _ = syndic_client::tasks::ReturnPayment::reason_code;
    let _ = syndic_client::tasks::TaskOutcome::is_done;
    let _ = syndic_client::tasks::TaskResult::is_done;
    let _ = syndic_client::tasks::TaskResult::require_done;
    let _ = syndic_client::test_network::TestNetwork::account;
    let _ = syndic_client::test_network::TestNetwork::advance;
    let _ = syndic_client::test_network::TestNetwork::client;
    let _ = syndic_client::test_network::TestNetwork::control;
    let _ = syndic_client::test_network::TestNetwork::description;
    let _ = syndic_client::test_network::TestNetwork::lose_answers;
    let _ = syndic_client::test_network::TestNetwork::new_account;
    let _ = syndic_client::test_network::TestNetwork::operator;
    let _ = syndic_client::test_network::TestNetwork::start;
    let _ = |value: syndic_client::client::Coverage| matches!(value, syndic_client::client::Coverage { missing_history: _, filter: _, block_age: _, is_cut_off: _, .. });
    let _ = |value: syndic_client::outbound::Delivery| matches!(value, syndic_client::outbound::Delivery { payment: _, payee: _, answer: _, error: _, .. });
    let _ = |value: syndic_client::tasks::AccountEvent| matches!(value, syndic_client::tasks::AccountEvent { cursor: _, transaction: _, height: _, time: _, entries: _, .. });
    let _ = |value: syndic_client::tasks::Call| matches!(value, syndic_client::tasks::Call { idempotency_key: _, signers: _, timeout: _, .. });
    let _ = |value: syndic_client::tasks::Capture| matches!(value, syndic_client::tasks::Capture { payer: _, payee: _, reference: _, amount: _, .. });
    let _ = |value: syndic_client::tasks::Collect| matches!(value, syndic_client::tasks::Collect { payer: _, creditor: _, reference: _, asset: _, amount: _, remittance: _, end_to_end_id: _, .. });
    let _ = |value: syndic_client::tasks::Entry| matches!(value, syndic_client::tasks::Entry { payment: _, transaction: _, time: _, asset: _, amount: _, balance: _, kind: _, counterparty: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_client::tasks::GrantMandate| matches!(value, syndic_client::tasks::GrantMandate { payer: _, creditor: _, reference: _, asset: _, max_amount: _, max_per_month: _, valid_for: _, purpose: _, .. });
    let _ = |value: syndic_client::tasks::Hold| matches!(value, syndic_client::tasks::Hold { payer: _, payee: _, reference: _, asset: _, amount: _, valid_for: _, remittance: _, .. });
    let _ = |value: syndic_client::tasks::IssueVoucher| matches!(value, syndic_client::tasks::IssueVoucher { issuer: _, voucher: _, name: _, currency: _, value: _, fund: _, merchants: _, count: _, holder: _, valid_for: _, min_purchase: _, .. });
    let _ = |value: syndic_client::tasks::LineResult| matches!(value, syndic_client::tasks::LineResult { id: _, result: _, .. });
    let _ = |value: syndic_client::tasks::OpenAccount| matches!(value, syndic_client::tasks::OpenAccount { account: _, public_key: _, label: _, .. });
    let _ = |value: syndic_client::tasks::PayOut| matches!(value, syndic_client::tasks::PayOut { payer: _, asset: _, lines: _, .. });
    let _ = |value: syndic_client::tasks::PayoutLine| matches!(value, syndic_client::tasks::PayoutLine { id: _, payee: _, amount: _, remittance: _, end_to_end_id: _, .. });
    let _ = |value: syndic_client::tasks::PayoutResult| matches!(value, syndic_client::tasks::PayoutResult { outcome: _, lines: _, .. });
    let _ = |value: syndic_client::tasks::Pay| matches!(value, syndic_client::tasks::Pay { payer: _, payee: _, asset: _, amount: _, remittance: _, end_to_end_id: _, .. });
    let _ = |value: syndic_client::tasks::PresentVoucher| matches!(value, syndic_client::tasks::PresentVoucher { holder: _, voucher: _, code: _, valid_for: _, .. });
    let _ = |value: syndic_client::tasks::RedeemVoucher| matches!(value, syndic_client::tasks::RedeemVoucher { merchant: _, code: _, purchase: _, sale: _, .. });
    let _ = |value: syndic_client::tasks::Release| matches!(value, syndic_client::tasks::Release { payer: _, payee: _, reference: _, .. });
    let _ = |value: syndic_client::tasks::ReturnPayment| matches!(value, syndic_client::tasks::ReturnPayment { payee: _, payment: _, amount: _, reason_code: _, reason: _, .. });
    let _ = |value: syndic_client::tasks::Statement| matches!(value, syndic_client::tasks::Statement { account: _, asset: _, opening: _, closing: _, entries: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::Client { 0: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::Input { argument: _, reason: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::MissingHistory { through: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::NotDone { 0: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::Random { 0: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::Sign { 0: _, .. });
    let _ = |value: syndic_client::tasks::TaskResult| matches!(value, syndic_client::tasks::TaskResult { outcome: _, transaction: _, height: _, code: _, message: _, details_known: _, differs: _, .. });
    let _ = |value: syndic_client::test_network::TestAccount| matches!(value, syndic_client::test_network::TestAccount { account: _, key: _, key_file: _, .. });
    let _ = |value: syndic_client::test_network::TestNetworkError| matches!(value, syndic_client::test_network::TestNetworkError::Answer { 0: _, .. });
    let _ = |value: syndic_client::test_network::TestNetworkError| matches!(value, syndic_client::test_network::TestNetworkError::Refused { 0: _, .. });
    let _ = |value: syndic_client::test_network::TestNetworkError| matches!(value, syndic_client::test_network::TestNetworkError::Start { program: _, reason: _, .. });
    let _ = |value: syndic_client::test_network::TestNetworkError| matches!(value, syndic_client::test_network::TestNetworkError::Unknown { 0: _, .. });
    { use syndic_client::client::Coverage; }
    { use syndic_client::client::CoverageRecorder; }
    { use syndic_client::client::Page; }
    { use syndic_client::client::Pages; }
    { use syndic_client::outbound::Delivery; }
    { use syndic_client::outbound; }
    { use syndic_client::proof_file::verify_from_any; }
    { use syndic_client::signer::sign_message; }
    { use syndic_client::tasks::AccountEvent; }
    { use syndic_client::tasks::AccountEvents; }
    { use syndic_client::tasks::Call; }
    { use syndic_client::tasks::Capture; }
    { use syndic_client::tasks::Collect; }
    { use syndic_client::tasks::Entry; }
    { use syndic_client::tasks::GrantMandate; }
    { use syndic_client::tasks::Hold; }
    { use syndic_client::tasks::IssueVoucher; }
    { use syndic_client::tasks::LineResult; }
    { use syndic_client::tasks::OpenAccount; }
    { use syndic_client::tasks::Pay; }
    { use syndic_client::tasks::PayOut; }
    { use syndic_client::tasks::PayoutLine; }
    { use syndic_client::tasks::PayoutResult; }
    { use syndic_client::tasks::PresentVoucher; }
    { use syndic_client::tasks::RedeemVoucher; }
    { use syndic_client::tasks::Release; }
    { use syndic_client::tasks::ReturnPayment; }
    { use syndic_client::tasks::Statement; }
    { use syndic_client::tasks::TaskError::Client; }
    { use syndic_client::tasks::TaskError::Input; }
    { use syndic_client::tasks::TaskError::MissingHistory; }
    { use syndic_client::tasks::TaskError::NotDone; }
    { use syndic_client::tasks::TaskError::Random; }
    { use syndic_client::tasks::TaskError::Sign; }
    { use syndic_client::tasks::TaskError; }
    { use syndic_client::tasks::TaskOutcome::AlreadyDone; }
    { use syndic_client::tasks::TaskOutcome::Done; }
    { use syndic_client::tasks::TaskOutcome::Expired; }
    { use syndic_client::tasks::TaskOutcome::KeyConflict; }
    { use syndic_client::tasks::TaskOutcome::Pending; }
    { use syndic_client::tasks::TaskOutcome::Refused; }
    { use syndic_client::tasks::TaskOutcome::Returned; }
    { use syndic_client::tasks::TaskOutcome::Unknown; }
    { use syndic_client::tasks::TaskOutcome; }
    { use syndic_client::tasks::TaskResult; }
    { use syndic_client::tasks::new_voucher_code; }
    { use syndic_client::tasks; }
    { use syndic_client::test_network::TestAccount; }
    { use syndic_client::test_network::TestNetwork; }
    { use syndic_client::test_network::TestNetworkError::Answer; }
    { use syndic_client::test_network::TestNetworkError::Refused; }
    { use syndic_client::test_network::TestNetworkError::Start; }
    { use syndic_client::test_network::TestNetworkError::Unknown; }
    { use syndic_client::test_network::TestNetworkError; }
    { use syndic_client::test_network; }
    { use syndic_client::trust::is_step_undecided; }
    { use syndic_client::trust::is_undecided; }
    { use syndic_client::trust::verify; }
    { use syndic_client::trust; }
}
fn syndic_consensus() {
    let _ = syndic_consensus::agreement::Simplex::disagreement;
    let _ = syndic_consensus::agreement::Simplex::end;
    let _ = syndic_consensus::agreement::Simplex::last_final;
    let _ = syndic_consensus::agreement::Simplex::leader_of;
    let _ = syndic_consensus::agreement::Simplex::missed_recent;
    let _ = syndic_consensus::agreement::Simplex::new;
    let _ = syndic_consensus::agreement::Simplex::sketch;
    let _ = syndic_consensus::agreement::Simplex::step;
    let _ = syndic_consensus::agreement::Simplex::view;
    let _ = syndic_consensus::agreement::Simplex::voting_state;
    { use syndic_consensus::agreement::Simplex; }
}
fn syndic_contract() {
}
fn syndic_gateway() {
}
fn syndic_grpc() {
    let _ = syndic_grpc::Effect::as_str_name;
    let _ = syndic_grpc::Effect::from_i32;
    let _ = syndic_grpc::Effect::from_str_name;
    let _ = syndic_grpc::Effect::is_valid;
    let _ = syndic_grpc::KeyCheck::height;
    let _ = syndic_grpc::KeyCheck::set_status;
    let _ = syndic_grpc::KeyCheck::status;
    let _ = syndic_grpc::KeyKind::as_str_name;
    let _ = syndic_grpc::KeyKind::from_i32;
    let _ = syndic_grpc::KeyKind::from_str_name;
    let _ = syndic_grpc::KeyKind::is_valid;
    let _ = syndic_grpc::KeyStatus::as_str_name;
    let _ = syndic_grpc::KeyStatus::from_i32;
    let _ = syndic_grpc::KeyStatus::from_str_name;
    let _ = syndic_grpc::KeyStatus::is_valid;
    let _ = syndic_grpc::KnownOrder::time;
    let _ = syndic_grpc::PaymentKey::kind;
    let _ = syndic_grpc::PaymentKey::set_kind;
    let _ = syndic_grpc::Schedule::count;
    let _ = syndic_grpc::SubmitResult::effect;
    let _ = syndic_grpc::SubmitResult::instruction;
    let _ = syndic_grpc::SubmitResult::missing_through;
    let _ = syndic_grpc::SubmitResult::set_effect;
    let _ = |value: syndic_grpc::CheckKeysRequest| matches!(value, syndic_grpc::CheckKeysRequest { keys: _, with_spellings: _, .. });
    let _ = |value: syndic_grpc::KeyChecks| matches!(value, syndic_grpc::KeyChecks { height: _, checks: _, .. });
    let _ = |value: syndic_grpc::KeyCheck| matches!(value, syndic_grpc::KeyCheck { status: _, differs: _, transaction: _, height: _, first: _, spellings: _, has_more_spellings: _, .. });
    let _ = |value: syndic_grpc::KnownOrder| matches!(value, syndic_grpc::KnownOrder { run: _, id: _, counterparty: _, asset: _, amount: _, end_to_end_id: _, remittance_digest: _, payment: _, time: _, .. });
    let _ = |value: syndic_grpc::PaymentDetails| matches!(value, syndic_grpc::PaymentDetails { counterparty: _, asset: _, amount: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_grpc::PaymentKey| matches!(value, syndic_grpc::PaymentKey { kind: _, owner: _, id: _, run: _, details: _, payee: _, schedule: _, transaction: _, .. });
    let _ = |value: syndic_grpc::Schedule| matches!(value, syndic_grpc::Schedule { first: _, period: _, utc_offset: _, count: _, dates: _, .. });
    let _ = |value: syndic_grpc::SubmitResult| matches!(value, syndic_grpc::SubmitResult { effect: _, outcome: _, earlier_transaction: _, details_known: _, differs: _, instruction: _, missing_through: _, .. });
    { use syndic_grpc::CheckKeysRequest; }
    { use syndic_grpc::Effect::AlreadyDone; }
    { use syndic_grpc::Effect::Done; }
    { use syndic_grpc::Effect::Expired; }
    { use syndic_grpc::Effect::KeyConflict; }
    { use syndic_grpc::Effect::Refused; }
    { use syndic_grpc::Effect::Unknown; }
    { use syndic_grpc::Effect::Unspecified; }
    { use syndic_grpc::Effect; }
    { use syndic_grpc::KeyCheck; }
    { use syndic_grpc::KeyChecks; }
    { use syndic_grpc::KeyKind::Collection; }
    { use syndic_grpc::KeyKind::Hold; }
    { use syndic_grpc::KeyKind::IdempotencyKey; }
    { use syndic_grpc::KeyKind::Order; }
    { use syndic_grpc::KeyKind::StandingOrder; }
    { use syndic_grpc::KeyKind::Unspecified; }
    { use syndic_grpc::KeyKind; }
    { use syndic_grpc::KeyStatus::DetailsUnknown; }
    { use syndic_grpc::KeyStatus::Different; }
    { use syndic_grpc::KeyStatus::New; }
    { use syndic_grpc::KeyStatus::Pending; }
    { use syndic_grpc::KeyStatus::Same; }
    { use syndic_grpc::KeyStatus::Unspecified; }
    { use syndic_grpc::KeyStatus; }
    { use syndic_grpc::KnownOrder; }
    { use syndic_grpc::PaymentDetails; }
    { use syndic_grpc::PaymentKey; }
    { use syndic_grpc::Schedule; }
    { use syndic_grpc::SubmitResult; }
    { use syndic_grpc::payment_checks_client::PaymentChecksClient; }
    { use syndic_grpc::payment_checks_client; }
    { use syndic_grpc::payment_checks_server::PaymentChecks; }
    { use syndic_grpc::payment_checks_server::PaymentChecksServer; }
    { use syndic_grpc::payment_checks_server::SERVICE_NAME; }
    { use syndic_grpc::payment_checks_server; }
    { use syndic_grpc::submissions_client::SubmissionsClient; }
    { use syndic_grpc::submissions_client; }
    { use syndic_grpc::submissions_server::SERVICE_NAME; }
    { use syndic_grpc::submissions_server::Submissions; }
    { use syndic_grpc::submissions_server::SubmissionsServer; }
    { use syndic_grpc::submissions_server; }
}
fn syndic_iso20022() {
}
fn syndic_ledger() {
    let _ = |value: syndic_ledger::BlockContext| matches!(value, syndic_ledger::BlockContext { now: _, epoch: _, protocol: _, randomness: _, .. });
    { use syndic_ledger::BlockContext; }
}
fn syndic_network() {
}
fn syndic_node() {
    let _ = syndic_node::steps::execute::Speculation::take;
    let _ = syndic_node::steps::execute::Speculation::voted;
    let _ = syndic_node::steps::persist::BatchWriter::run;
    let _ = |value: syndic_node::steps::persist::BatchWriter| matches!(value, syndic_node::steps::persist::BatchWriter { store: _, arriving: _, cache: _, outstanding: _, references: _, agreement: _, network: _, runtime: _, board: _, .. });
    { use syndic_node::commands::backup::execute_unrecorded; }
    { use syndic_node::commands::backup::record; }
    { use syndic_node::commands::check_backup::execute; }
    { use syndic_node::commands::check_backup; }
    { use syndic_node::steps::execute::Speculation; }
    { use syndic_node::steps::keep::BatchWriter; }
    { use syndic_node::steps::persist::BatchWriter; }
}
fn syndic_node_core() {
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::due;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::executed;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::is_complete;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::of_account;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::read;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::releases;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::wake;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::were_not_sent;
    let _ = syndic_node_core::chain::expiry_index::ExpiryIndex::within;
    let _ = syndic_node_core::context::NodeContext::epoch;
    let _ = syndic_node_core::context::NodeContext::institution_of;
    let _ = syndic_node_core::context::NodeContext::peers;
    let _ = syndic_node_core::context::NodeContext::present_key_of;
    let _ = syndic_node_core::context::NodeContext::verify;
    let _ = syndic_node_core::context::NodeContext::whole_genesis;
    let _ = syndic_node_core::mempool::author_quota::AuthorQuota::begin;
    let _ = syndic_node_core::mempool::author_quota::AuthorQuota::has_own_room;
    let _ = syndic_node_core::mempool::author_quota::AuthorQuota::has_room;
    let _ = syndic_node_core::mempool::author_quota::AuthorQuota::keep;
    let _ = syndic_node_core::mempool::in_flight::InFlight::begin;
    let _ = syndic_node_core::mempool::in_flight::InFlight::contains;
    let _ = syndic_node_core::mempool::in_flight::InFlight::end;
    let _ = syndic_node_core::process::status::StatusBoard::agreement;
    let _ = syndic_node_core::process::status::StatusBoard::agreement_silence;
    let _ = syndic_node_core::process::status::StatusBoard::clock_offset;
    let _ = syndic_node_core::process::status::StatusBoard::evidence;
    let _ = syndic_node_core::process::status::StatusBoard::fault;
    let _ = syndic_node_core::process::status::StatusBoard::health;
    let _ = syndic_node_core::process::status::StatusBoard::is_resting;
    let _ = syndic_node_core::process::status::StatusBoard::keep_peers;
    let _ = syndic_node_core::process::status::StatusBoard::lack;
    let _ = syndic_node_core::process::status::StatusBoard::note_journal_write;
    let _ = syndic_node_core::process::status::StatusBoard::peers;
    let _ = syndic_node_core::process::status::StatusBoard::post_agreement;
    let _ = syndic_node_core::process::status::StatusBoard::post_end;
    let _ = syndic_node_core::process::status::StatusBoard::post_evidence;
    let _ = syndic_node_core::process::status::StatusBoard::post_fault;
    let _ = syndic_node_core::process::status::StatusBoard::post_health;
    let _ = syndic_node_core::process::status::StatusBoard::post_lack;
    let _ = syndic_node_core::process::status::StatusBoard::post_peer;
    let _ = syndic_node_core::process::status::StatusBoard::post_turns;
    let _ = syndic_node_core::process::status::StatusBoard::turns;
    let _ = syndic_node_core::process::supervisor::Supervisor::meet;
    let _ = syndic_node_core::process::supervisor::Supervisor::meet_journal;
    let _ = syndic_node_core::process::supervisor::Supervisor::new;
    let _ = syndic_node_core::process::supervisor::Supervisor::rest;
    let _ = syndic_node_core::process::supervisor::Supervisor::rest_to_end;
    let _ = syndic_node_core::process::supervisor::Supervisor::start_again;
    let _ = syndic_node_core::process::supervisor::Supervisor::starts_again;
    let _ = syndic_node_core::process::supervisor::Supervisor::stop;
    let _ = syndic_node_core::testing::TestNode::execute;
    let _ = syndic_node_core::testing::TestNode::new;
    let _ = syndic_node_core::testing::TestNode::of;
    let _ = syndic_node_core::testing::TestNode::pay;
    let _ = syndic_node_core::testing::TestNode::sign;
    let _ = syndic_node_core::testing::TestNode::step;
    let _ = syndic_node_core::testing::TestNode::submit_directly;
    let _ = syndic_node_core::testing::TestNode::suspend;
    let _ = syndic_node_core::testing::TestNode::without_indexes;
    let _ = |value: syndic_node_core::context::NodeContext| matches!(value, syndic_node_core::context::NodeContext { institution: _, chain: _, genesis: _, genesis_file: _, epochs: _, members: _, vote_key: _, protocol: _, ready: _, data: _, store: _, snapshots: _, batches: _, arriving: _, known: _, network: _, submitter: _, waiters: _, reservations: _, outstanding: _, board: _, executed: _, stopping: _, .. });
    let _ = |value: syndic_node_core::process::status::StatusBoard| matches!(value, syndic_node_core::process::status::StatusBoard { attested: _, waiting_to_seal: _, waiting_to_execute: _, tallies: _, latencies: _, .. });
    let _ = |value: syndic_node_core::testing::TestNode| matches!(value, syndic_node_core::testing::TestNode { shared: _, waiting: _, executed: _, stop: _, loses_batches: _, .. });
    { use syndic_node_core::chain::expiry_index::ExpiryIndex; }
    { use syndic_node_core::context::NodeContext; }
    { use syndic_node_core::mempool::author_quota::AuthorQuota; }
    { use syndic_node_core::mempool::in_flight::InFlight; }
    { use syndic_node_core::process::status::StatusBoard; }
    { use syndic_node_core::process::supervisor::Supervisor; }
    { use syndic_node_core::testing::CODES; }
    { use syndic_node_core::testing::TestNode; }
    { use syndic_node_core::testing::account; }
    { use syndic_node_core::testing::config; }
    { use syndic_node_core::testing::five_banks; }
    { use syndic_node_core::testing::found; }
    { use syndic_node_core::testing::genesis; }
    { use syndic_node_core::testing::key; }
    { use syndic_node_core::testing::vote_keys; }
    { use syndic_node_core::testing; }
}
fn syndic_storage() {
    let _ = syndic_storage::ChainStore::state_cache;
}
fn syndic_types() {
    let _ = syndic_types::account::KeySet::check_in;
    let _ = syndic_types::batch::BatchContent::weight_bytes;
    let _ = syndic_types::families::approvals::Instruction::key;
    let _ = syndic_types::families::approvals::Key::of;
    let _ = syndic_types::families::approvals::Refusal::code;
    let _ = syndic_types::families::approvals::Refusal::codes;
    let _ = syndic_types::families::approvals::Refusal::is_transient;
    let _ = syndic_types::families::approvals::Refusal::message;
    let _ = syndic_types::families::approvals::Terms::decoded;
    let _ = syndic_types::families::approvals::Terms::encode_instructions;
    let _ = syndic_types::families::approvals::Terms::execute;
    let _ = syndic_types::families::approvals::Terms::key;
    let _ = syndic_types::families::authority::Refusal::code;
    let _ = syndic_types::families::authority::Refusal::codes;
    let _ = syndic_types::families::authority::Refusal::is_transient;
    let _ = syndic_types::families::authority::Refusal::message;
    let _ = syndic_types::families::entitlement::ClaimId::key;
    let _ = syndic_types::families::entitlement::Refusal::code;
    let _ = syndic_types::families::entitlement::Refusal::codes;
    let _ = syndic_types::families::entitlement::Refusal::is_transient;
    let _ = syndic_types::families::entitlement::Refusal::message;
    let _ = syndic_types::families::firm_quote::Refusal::code;
    let _ = syndic_types::families::firm_quote::Refusal::codes;
    let _ = syndic_types::families::firm_quote::Refusal::is_transient;
    let _ = syndic_types::families::firm_quote::Refusal::message;
    let _ = syndic_types::families::hold::HoldId::deferred_key;
    let _ = syndic_types::families::interbank::Instruction::bundle;
    let _ = syndic_types::families::interbank::Refusal::code;
    let _ = syndic_types::families::interbank::Refusal::codes;
    let _ = syndic_types::families::interbank::Refusal::is_transient;
    let _ = syndic_types::families::interbank::Refusal::message;
    let _ = syndic_types::families::interbank::RejectedLine::is_proved_by;
    let _ = syndic_types::families::interbank::tree::Tree::new;
    let _ = syndic_types::families::interbank::tree::Tree::path;
    let _ = syndic_types::families::interbank::tree::Tree::root;
    let _ = syndic_types::families::payment_order::OrderKind::digest;
    let _ = syndic_types::families::payment_order::OrderKind::run_prefix;
    let _ = syndic_types::families::payment_order::Refusal::code;
    let _ = syndic_types::families::payment_order::Refusal::codes;
    let _ = syndic_types::families::payment_order::Refusal::is_transient;
    let _ = syndic_types::families::payment_order::Refusal::message;
    let _ = syndic_types::families::payment_return::Key::of_part;
    let _ = syndic_types::families::standby::Refusal::code;
    let _ = syndic_types::families::standby::Refusal::codes;
    let _ = syndic_types::families::standby::Refusal::is_transient;
    let _ = syndic_types::families::standby::Refusal::message;
    let _ = syndic_types::families::standby::Registration::is_proved_for;
    let _ = syndic_types::families::standby::Registration::new;
    let _ = syndic_types::families::standby::State::answers_for;
    let _ = syndic_types::payment_record::Leg::all_of;
    let _ = syndic_types::payment_record::Payment::all_of;
    let _ = syndic_types::payment_record::Payment::original;
    let _ = syndic_types::payment_record::References::of;
    let _ = syndic_types::recovery::Recovery::message;
    let _ = syndic_types::recovery::SignedRecovery::add;
    let _ = syndic_types::recovery::SignedRecovery::full_signatures;
    let _ = syndic_types::signature::PublicKey::is_fingerprint;
    let _ = syndic_types::signature::PublicKey::scheme;
    let _ = syndic_types::signature::Signature::as_bytes;
    let _ = syndic_types::signature::scheme::AnySecretKey::from_bytes;
    let _ = syndic_types::signature::scheme::AnySecretKey::full_key;
    let _ = syndic_types::signature::scheme::AnySecretKey::public;
    let _ = syndic_types::signature::scheme::AnySecretKey::sign;
    let _ = syndic_types::signature::scheme::AnySecretKey::to_bytes;
    let _ = syndic_types::signature::scheme::FullKey::as_bytes;
    let _ = syndic_types::signature::scheme::FullKey::from_bytes;
    let _ = syndic_types::signature::scheme::FullKey::from_spki;
    let _ = syndic_types::signature::scheme::FullKey::public;
    let _ = syndic_types::signature::scheme::FullKey::scheme;
    let _ = syndic_types::signature::scheme::FullSignature::entries;
    let _ = syndic_types::signature::scheme::FullSignature::from_der;
    let _ = syndic_types::signature::scheme::FullSignature::from_text;
    let _ = syndic_types::signature::scheme::FullSignature::key;
    let _ = syndic_types::signature::scheme::FullSignature::new;
    let _ = syndic_types::signature::scheme::FullSignature::parse;
    let _ = syndic_types::signature::scheme::FullSignature::signature;
    let _ = syndic_types::signature::scheme::FullSignature::verify;
    let _ = syndic_types::signature::scheme::Scheme::ALL;
    let _ = syndic_types::signature::scheme::Scheme::message;
    let _ = syndic_types::signature::scheme::Scheme::name;
    let _ = syndic_types::signature::scheme::Scheme::since;
    let _ = syndic_types::signature::scheme::Scheme::title;
    let _ = syndic_types::signature::scheme::Scheme::weight;
    let _ = syndic_types::state::KeyPrefix::Approvals;
    let _ = syndic_types::state::KeyPrefix::Authority;
    let _ = syndic_types::state::KeyPrefix::Entitlement;
    let _ = syndic_types::state::KeyPrefix::FirmQuote;
    let _ = syndic_types::state::KeyPrefix::Interbank;
    let _ = syndic_types::state::KeyPrefix::PaymentOrder;
    let _ = syndic_types::state::KeyPrefix::Standby;
    let _ = syndic_types::state::StateKey::is_in_tree;
    let _ = syndic_types::transaction::SignedTransaction::full_signatures;
    let _ = syndic_types::transaction::Transaction::fingerprint_weight;
    let _ = syndic_types::transaction::Transaction::message;
    let _ = syndic_types::transaction::Transaction::signature_entries;
    let _ = syndic_types::transaction::Transaction::with_signatures;
    let _ = |value: syndic_types::account::KeySetError| matches!(value, syndic_types::account::KeySetError::TooManySignatures { threshold: _, reachable: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::TooHeavy { weight: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Refund { agreement: _, by: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::Award { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::Counted { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::HeldRefunds { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::Party { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::NotOnlyPayee { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::Party { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::Award { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::Counted { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::HeldRefunds { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::Party { 0: _, .. });
    let _ = |value: syndic_types::families::alias::Key| matches!(value, syndic_types::families::alias::Key::BankCode { 0: _, .. });
    let _ = |value: syndic_types::families::alias::Refusal| matches!(value, syndic_types::families::alias::Refusal::ForeignBankCode { 0: _, .. });
    let _ = |value: syndic_types::families::alias::State| matches!(value, syndic_types::families::alias::State::BankCode { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Instruction| matches!(value, syndic_types::families::approvals::Instruction::Approve { terms: _, keys: _, .. });
    let _ = |value: syndic_types::families::approvals::Instruction| matches!(value, syndic_types::families::approvals::Instruction::Execute { owner: _, reference: _, .. });
    let _ = |value: syndic_types::families::approvals::Instruction| matches!(value, syndic_types::families::approvals::Instruction::Reject { owner: _, reference: _, by: _, .. });
    let _ = |value: syndic_types::families::approvals::Instruction| matches!(value, syndic_types::families::approvals::Instruction::Submit { terms: _, by: _, .. });
    let _ = |value: syndic_types::families::approvals::Key| matches!(value, syndic_types::families::approvals::Key { owner: _, reference: _, .. });
    let _ = |value: syndic_types::families::approvals::Refusal| matches!(value, syndic_types::families::approvals::Refusal::Conflict { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Refusal| matches!(value, syndic_types::families::approvals::Refusal::Executed { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Refusal| matches!(value, syndic_types::families::approvals::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Refusal| matches!(value, syndic_types::families::approvals::Refusal::Rejected { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Refusal| matches!(value, syndic_types::families::approvals::Refusal::Repeated { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::State| matches!(value, syndic_types::families::approvals::State { version: _, terms: _, keys: _, submitted_by: _, transaction: _, submitted: _, approvals: _, status: _, until: _, .. });
    let _ = |value: syndic_types::families::approvals::Status| matches!(value, syndic_types::families::approvals::Status::Approved { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Status| matches!(value, syndic_types::families::approvals::Status::Executed { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Status| matches!(value, syndic_types::families::approvals::Status::Rejected { 0: _, .. });
    let _ = |value: syndic_types::families::approvals::Terms| matches!(value, syndic_types::families::approvals::Terms { owner: _, reference: _, note: _, instructions: _, expires: _, .. });
    let _ = |value: syndic_types::families::authority::Instruction| matches!(value, syndic_types::families::authority::Instruction::Suspend { account: _, .. });
    let _ = |value: syndic_types::families::authority::Key| matches!(value, syndic_types::families::authority::Key::Confirmed { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::authority::Key| matches!(value, syndic_types::families::authority::Key::KeyChanges { 0: _, .. });
    let _ = |value: syndic_types::families::authority::Key| matches!(value, syndic_types::families::authority::Key::Successor { 0: _, .. });
    let _ = |value: syndic_types::families::authority::Key| matches!(value, syndic_types::families::authority::Key::Suspensions { 0: _, .. });
    let _ = |value: syndic_types::families::authority::Refusal| matches!(value, syndic_types::families::authority::Refusal::NotRemoved { 0: _, .. });
    let _ = |value: syndic_types::families::authority::Refusal| matches!(value, syndic_types::families::authority::Refusal::Suspended { 0: _, .. });
    let _ = |value: syndic_types::families::authority::State| matches!(value, syndic_types::families::authority::State::Count { 0: _, .. });
    let _ = |value: syndic_types::families::authority::State| matches!(value, syndic_types::families::authority::State::Successor { 0: _, .. });
    let _ = |value: syndic_types::families::distribution::Instruction| matches!(value, syndic_types::families::distribution::Instruction::Defer { asset: _, delay: _, .. });
    let _ = |value: syndic_types::families::distribution::Instruction| matches!(value, syndic_types::families::distribution::Instruction::Limit { asset: _, per_date: _, last_date: _, .. });
    let _ = |value: syndic_types::families::distribution::Refusal| matches!(value, syndic_types::families::distribution::Refusal::OverLimit { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::entitlement::ClaimId| matches!(value, syndic_types::families::entitlement::ClaimId { asset: _, account: _, payer: _, currency: _, .. });
    let _ = |value: syndic_types::families::entitlement::Claim| matches!(value, syndic_types::families::entitlement::Claim { version: _, id: _, coupons: _, .. });
    let _ = |value: syndic_types::families::entitlement::Instruction| matches!(value, syndic_types::families::entitlement::Instruction::Claim { claim: _, to: _, .. });
    let _ = |value: syndic_types::families::entitlement::Key| matches!(value, syndic_types::families::entitlement::Key::Claim { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::entitlement::Key| matches!(value, syndic_types::families::entitlement::Key::Delay { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::Key| matches!(value, syndic_types::families::entitlement::Key::Limits { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::Key| matches!(value, syndic_types::families::entitlement::Key::Principal { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::Limits| matches!(value, syndic_types::families::entitlement::Limits { version: _, per_date: _, last_date: _, .. });
    let _ = |value: syndic_types::families::entitlement::Principal| matches!(value, syndic_types::families::entitlement::Principal { version: _, payer: _, currency: _, reserved: _, units: _, .. });
    let _ = |value: syndic_types::families::entitlement::Refusal| matches!(value, syndic_types::families::entitlement::Refusal::PrincipalDue { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::State| matches!(value, syndic_types::families::entitlement::State::Claim { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::State| matches!(value, syndic_types::families::entitlement::State::Delay { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::State| matches!(value, syndic_types::families::entitlement::State::Limits { 0: _, .. });
    let _ = |value: syndic_types::families::entitlement::State| matches!(value, syndic_types::families::entitlement::State::Principal { 0: _, .. });
    let _ = |value: syndic_types::families::firm_quote::Instruction| matches!(value, syndic_types::families::firm_quote::Instruction::Expire { provider: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_types::families::firm_quote::Instruction| matches!(value, syndic_types::families::firm_quote::Instruction::Publish { provider: _, from_asset: _, to_asset: _, quote: _, .. });
    let _ = |value: syndic_types::families::firm_quote::Key| matches!(value, syndic_types::families::firm_quote::Key { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::firm_quote::Refusal| matches!(value, syndic_types::families::firm_quote::Refusal::Firm { 0: _, .. });
    let _ = |value: syndic_types::families::firm_quote::State| matches!(value, syndic_types::families::firm_quote::State { version: _, provider: _, asset: _, reserved: _, expires: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::AssignBankCode { code: _, institution: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::Succeed { institution: _, successor: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::BankCode { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::Successor { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Action| matches!(value, syndic_types::families::hold::Action::Defer { sequence: _, amount: _, .. });
    let _ = |value: syndic_types::families::hold::Key| matches!(value, syndic_types::families::hold::Key::Deferred { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::State| matches!(value, syndic_types::families::hold::State::Deferred { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::interbank::Bundle| matches!(value, syndic_types::families::interbank::Bundle { version: _, sent: _, payer: _, currency: _, total: _, root: _, mode: _, expires: _, .. });
    let _ = |value: syndic_types::families::interbank::ChannelState| matches!(value, syndic_types::families::interbank::ChannelState { version: _, next_sequence: _, bookmark: _, open: _, accepted: _, obligation: _, .. });
    let _ = |value: syndic_types::families::interbank::Channel| matches!(value, syndic_types::families::interbank::Channel { currency: _, from: _, to: _, lane: _, .. });
    let _ = |value: syndic_types::families::interbank::Event| matches!(value, syndic_types::families::interbank::Event::Closed { channel: _, sequence: _, sent: _, payer: _, payee: _, total: _, root: _, mode: _, closing: _, settled: _, rejected: _, code: _, obligation: _, accepted: _, .. });
    let _ = |value: syndic_types::families::interbank::Event| matches!(value, syndic_types::families::interbank::Event::Sent { channel: _, sequence: _, payer: _, payee: _, total: _, root: _, mode: _, expires: _, previous_bookmark: _, bookmark: _, .. });
    let _ = |value: syndic_types::families::interbank::Instruction| matches!(value, syndic_types::families::interbank::Instruction::Accept { channel: _, sequence: _, rejected: _, note: _, .. });
    let _ = |value: syndic_types::families::interbank::Instruction| matches!(value, syndic_types::families::interbank::Instruction::Expire { channel: _, sequence: _, .. });
    let _ = |value: syndic_types::families::interbank::Instruction| matches!(value, syndic_types::families::interbank::Instruction::Reject { channel: _, sequence: _, code: _, .. });
    let _ = |value: syndic_types::families::interbank::Instruction| matches!(value, syndic_types::families::interbank::Instruction::Send { channel: _, sequence: _, total: _, root: _, mode: _, expires: _, bookmark: _, note: _, body: _, .. });
    let _ = |value: syndic_types::families::interbank::Key| matches!(value, syndic_types::families::interbank::Key::Bundle { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::interbank::Key| matches!(value, syndic_types::families::interbank::Key::Channel { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Key| matches!(value, syndic_types::families::interbank::Key::Sender { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::AlreadyClosed { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::LineNotProved { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::LineRepeated { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::NoBundle { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::NoSealingKey { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::NotExpired { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Refusal| matches!(value, syndic_types::families::interbank::Refusal::WrongSequence { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::RejectedLine| matches!(value, syndic_types::families::interbank::RejectedLine { index: _, amount: _, inner: _, path: _, .. });
    let _ = |value: syndic_types::families::interbank::Sender| matches!(value, syndic_types::families::interbank::Sender { version: _, account: _, .. });
    let _ = |value: syndic_types::families::interbank::State| matches!(value, syndic_types::families::interbank::State::Bundle { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::State| matches!(value, syndic_types::families::interbank::State::Channel { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::State| matches!(value, syndic_types::families::interbank::State::Sender { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::Dated| matches!(value, syndic_types::families::payment_order::Dated { order: _, dates: _, .. });
    let _ = |value: syndic_types::families::payment_order::Details| matches!(value, syndic_types::families::payment_order::Details { counterparty: _, collected_for: _, asset: _, amount: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_types::families::payment_order::Ended| matches!(value, syndic_types::families::payment_order::Ended { version: _, terms: _, dates: _, last_date: _, until: _, .. });
    let _ = |value: syndic_types::families::payment_order::Instruction| matches!(value, syndic_types::families::payment_order::Instruction::CreateDated { order: _, terms: _, dates: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::Claimed { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::Day { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::Ended { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::Paid { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payment_order::Paid| matches!(value, syndic_types::families::payment_order::Paid { version: _, order: _, details: _, payment: _, time: _, until: _, .. });
    let _ = |value: syndic_types::families::payment_order::Refusal| matches!(value, syndic_types::families::payment_order::Refusal::Conflict { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::Refusal| matches!(value, syndic_types::families::payment_order::Refusal::Repeated { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Dated { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Day { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Ended { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Paid { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::UsedKeys| matches!(value, syndic_types::families::payment_order::UsedKeys { version: _, keys: _, length: _, digest: _, .. });
    let _ = |value: syndic_types::families::payment_return::Action| matches!(value, syndic_types::families::payment_return::Action::ReturnPart { part: _, amount: _, sequence: _, .. });
    let _ = |value: syndic_types::families::payout::FileChunk| matches!(value, syndic_types::families::payout::FileChunk { payout: _, path: _, lines: _, .. });
    let _ = |value: syndic_types::families::payout::File| matches!(value, syndic_types::families::payout::File { version: _, header: _, keys: _, prepared_by: _, prepared: _, left: _, stored: _, next: _, due: _, paid: _, refused: _, status: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Prepare { header: _, by: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Release { payout: _, header: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Store { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::File { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Stored { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payout::Progress| matches!(value, syndic_types::families::payout::Progress::Due { step: _, at: _, .. });
    let _ = |value: syndic_types::families::payout::Progress| matches!(value, syndic_types::families::payout::Progress::Ran { transaction: _, refused: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::NotStored { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::TooManyLines { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::File { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Stored { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Stored| matches!(value, syndic_types::families::payout::Stored { version: _, chunk: _, progress: _, until: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Abandon { asset: _, account: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::EndReservation { asset: _, account: _, entry: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Trust { asset: _, attesters: _, .. });
    let _ = |value: syndic_types::families::policy::Key| matches!(value, syndic_types::families::policy::Key::Attesters { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::AttesterNotTrusted { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::DeliveryExpired { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::DeliveryUnusable { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::State| matches!(value, syndic_types::families::policy::State::Attesters { 0: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Refusal| matches!(value, syndic_types::families::restricted_key::Refusal::CodeLimit { asset: _, limit: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::CloseOut { currency: _, by: _, defaulter: _, .. });
    let _ = |value: syndic_types::families::standby::Instruction| matches!(value, syndic_types::families::standby::Instruction::Set { by: _, standby: _, .. });
    let _ = |value: syndic_types::families::standby::Instruction| matches!(value, syndic_types::families::standby::Instruction::TakeOver { by: _, epoch: _, .. });
    let _ = |value: syndic_types::families::standby::Key| matches!(value, syndic_types::families::standby::Key { 0: _, .. });
    let _ = |value: syndic_types::families::standby::Refusal| matches!(value, syndic_types::families::standby::Refusal::NoStandby { 0: _, .. });
    let _ = |value: syndic_types::families::standby::Refusal| matches!(value, syndic_types::families::standby::Refusal::Repeated { 0: _, .. });
    let _ = |value: syndic_types::families::standby::Refusal| matches!(value, syndic_types::families::standby::Refusal::WrongEpoch { 0: _, .. });
    let _ = |value: syndic_types::families::standby::Registration| matches!(value, syndic_types::families::standby::Registration { link_key: _, link_proof: _, candidate: _, .. });
    let _ = |value: syndic_types::families::standby::State| matches!(value, syndic_types::families::standby::State { version: _, link_key: _, candidate: _, is_swapped: _, took_over: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Approvals { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Authority { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Interbank { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Standby { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Approvals { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Authority { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Interbank { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Standby { 0: _, .. });
    let _ = |value: syndic_types::payment_record::Leg| matches!(value, syndic_types::payment_record::Leg { from: _, to: _, asset: _, amount: _, from_balance: _, to_balance: _, postings: _, .. });
    let _ = |value: syndic_types::payment_record::PaymentRecordId| matches!(value, syndic_types::payment_record::PaymentRecordId { instruction: _, part: _, .. });
    let _ = |value: syndic_types::payment_record::Payment| matches!(value, syndic_types::payment_record::Payment { id: _, kind: _, originator: _, beneficiary: _, asset: _, amount: _, legs: _, references: _, is_repeat: _, .. });
    let _ = |value: syndic_types::payment_record::References| matches!(value, syndic_types::payment_record::References { order: _, end_to_end_id: _, remittance: _, mandate: _, original: _, original_part: _, reason_code: _, .. });
    let _ = |value: syndic_types::protocol::ProtocolConfig| matches!(value, syndic_types::protocol::ProtocolConfig { version: _, remittance_bytes_max: _, order_id_bytes_max: _, governance_reserve: _, read_budget_bytes: _, work_budget_steps: _, expiries_per_block_max: _, proposal_pause: _, proposal_retention: _, exact_elections: _, proposals_detect_conflicts: _, freeze_stops_offers_and_gifts: _, vote_keys_need_proof: _, distinct_validity_refusals: _, removed_institution_retention: _, refunds_count_as_returns: _, fund_may_redeem: _, state_quotas: _, deep_tree_entries: _, every_payment_counts_as_paid: _, distributions_have_limits: _, holders_keep_claims: _, cancellation_can_be_withdrawn: _, pauses_only_delay: _, exchanges_deliver: _, reservations_can_complete: _, key_changes_are_final: _, names_are_exclusive: _, returns_are_refunds: _, corrections_have_reserve: _, releases_count_as_spending: _, order_keys_have_details: _, used_keys_are_outside_tree: _, idempotency_keys_compare_details: _, ended_standing_orders_are_kept: _, keys_can_be_p256_or_sm2: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Approvals { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Authority { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Interbank { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Standby { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Approvals { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Authority { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Interbank { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Standby { 0: _, .. });
    let _ = |value: syndic_types::signature::KeyTextError| matches!(value, syndic_types::signature::KeyTextError::FullKey { 0: _, .. });
    let _ = |value: syndic_types::signature::UnusableKey| matches!(value, syndic_types::signature::UnusableKey::NotActive { 0: _, .. });
    let _ = |value: syndic_types::signature::UnusableKey| matches!(value, syndic_types::signature::UnusableKey::NotEd25519 { 0: _, .. });
    let _ = |value: syndic_types::signature::scheme::SchemeError| matches!(value, syndic_types::signature::scheme::SchemeError::Fingerprint { 0: _, .. });
    let _ = |value: syndic_types::signature::scheme::SchemeError| matches!(value, syndic_types::signature::scheme::SchemeError::PublicKey { 0: _, .. });
    let _ = |value: syndic_types::signature::scheme::SchemeError| matches!(value, syndic_types::signature::scheme::SchemeError::SecretKey { 0: _, .. });
    let _ = |value: syndic_types::signature::scheme::SchemeError| matches!(value, syndic_types::signature::scheme::SchemeError::Text { scheme: _, digits: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Approvals { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Authority { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Interbank { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Standby { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Approvals { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Authority { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Entitlement { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::FirmQuote { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Interbank { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::PaymentOrder { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Standby { 0: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::BadKeyEntry { signer: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::EntryCount { expected: _, found: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::MissingSignature { signer: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::SchemeNotActive { scheme: _, needed: _, in_force: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::TooManyEntries { entries: _, .. });
    { use syndic_types::account::KeySetError::TooManySignatures; }
    { use syndic_types::batch::BATCH_WEIGHT_MAX; }
    { use syndic_types::batch::BatchError::TooHeavy; }
    { use syndic_types::batch::WEIGHT_BYTES; }
    { use syndic_types::families::agreement::HELD_REFUNDS_MAX; }
    { use syndic_types::families::agreement::Instruction::Refund; }
    { use syndic_types::families::agreement::Key::Award; }
    { use syndic_types::families::agreement::Key::Counted; }
    { use syndic_types::families::agreement::Key::HeldRefunds; }
    { use syndic_types::families::agreement::Key::Party; }
    { use syndic_types::families::agreement::Refusal::NotOnlyPayee; }
    { use syndic_types::families::agreement::Refusal::Party; }
    { use syndic_types::families::agreement::Refusal::UnevenDivision; }
    { use syndic_types::families::agreement::State::Award; }
    { use syndic_types::families::agreement::State::Counted; }
    { use syndic_types::families::agreement::State::HeldRefunds; }
    { use syndic_types::families::agreement::State::NoLongerAwaited; }
    { use syndic_types::families::agreement::State::Party; }
    { use syndic_types::families::alias::Key::BankCode; }
    { use syndic_types::families::alias::Refusal::ForeignBankCode; }
    { use syndic_types::families::alias::State::BankCode; }
    { use syndic_types::families::alias::bank_codes; }
    { use syndic_types::families::approvals::Event; }
    { use syndic_types::families::approvals::INSTRUCTIONS_BYTES_MAX; }
    { use syndic_types::families::approvals::INSTRUCTIONS_MAX; }
    { use syndic_types::families::approvals::Instruction::Approve; }
    { use syndic_types::families::approvals::Instruction::Execute; }
    { use syndic_types::families::approvals::Instruction::Reject; }
    { use syndic_types::families::approvals::Instruction::Submit; }
    { use syndic_types::families::approvals::Instruction; }
    { use syndic_types::families::approvals::Key; }
    { use syndic_types::families::approvals::Keys; }
    { use syndic_types::families::approvals::REFERENCE_BYTES_MAX; }
    { use syndic_types::families::approvals::Reference; }
    { use syndic_types::families::approvals::Refusal::AlreadyGiven; }
    { use syndic_types::families::approvals::Refusal::Conflict; }
    { use syndic_types::families::approvals::Refusal::Executed; }
    { use syndic_types::families::approvals::Refusal::Expired; }
    { use syndic_types::families::approvals::Refusal::Incomplete; }
    { use syndic_types::families::approvals::Refusal::Malformed; }
    { use syndic_types::families::approvals::Refusal::NotAsApproved; }
    { use syndic_types::families::approvals::Refusal::Rejected; }
    { use syndic_types::families::approvals::Refusal::Repeated; }
    { use syndic_types::families::approvals::Refusal::Unknown; }
    { use syndic_types::families::approvals::Refusal::Void; }
    { use syndic_types::families::approvals::Refusal; }
    { use syndic_types::families::approvals::State; }
    { use syndic_types::families::approvals::Status::Approved; }
    { use syndic_types::families::approvals::Status::Executed; }
    { use syndic_types::families::approvals::Status::Expired; }
    { use syndic_types::families::approvals::Status::Pending; }
    { use syndic_types::families::approvals::Status::Rejected; }
    { use syndic_types::families::approvals::Status; }
    { use syndic_types::families::approvals::Terms; }
    { use syndic_types::families::approvals; }
    { use syndic_types::families::authority::Event; }
    { use syndic_types::families::authority::Instruction::Suspend; }
    { use syndic_types::families::authority::Instruction; }
    { use syndic_types::families::authority::Key::Confirmed; }
    { use syndic_types::families::authority::Key::KeyChanges; }
    { use syndic_types::families::authority::Key::Successor; }
    { use syndic_types::families::authority::Key::Suspensions; }
    { use syndic_types::families::authority::Key; }
    { use syndic_types::families::authority::Refusal::NotRemoved; }
    { use syndic_types::families::authority::Refusal::Suspended; }
    { use syndic_types::families::authority::Refusal; }
    { use syndic_types::families::authority::State::Count; }
    { use syndic_types::families::authority::State::Successor; }
    { use syndic_types::families::authority::State; }
    { use syndic_types::families::authority; }
    { use syndic_types::families::distribution::Instruction::Defer; }
    { use syndic_types::families::distribution::Instruction::Limit; }
    { use syndic_types::families::distribution::Refusal::BadDelay; }
    { use syndic_types::families::distribution::Refusal::OverLimit; }
    { use syndic_types::families::entitlement::Claim; }
    { use syndic_types::families::entitlement::ClaimId; }
    { use syndic_types::families::entitlement::Event; }
    { use syndic_types::families::entitlement::Instruction::Claim; }
    { use syndic_types::families::entitlement::Instruction; }
    { use syndic_types::families::entitlement::Key::Claim; }
    { use syndic_types::families::entitlement::Key::Delay; }
    { use syndic_types::families::entitlement::Key::Limits; }
    { use syndic_types::families::entitlement::Key::Principal; }
    { use syndic_types::families::entitlement::Key; }
    { use syndic_types::families::entitlement::Limits; }
    { use syndic_types::families::entitlement::Principal; }
    { use syndic_types::families::entitlement::Refusal::PrincipalDue; }
    { use syndic_types::families::entitlement::Refusal::UnitsNotFree; }
    { use syndic_types::families::entitlement::Refusal::Unknown; }
    { use syndic_types::families::entitlement::Refusal; }
    { use syndic_types::families::entitlement::State::Claim; }
    { use syndic_types::families::entitlement::State::Delay; }
    { use syndic_types::families::entitlement::State::Limits; }
    { use syndic_types::families::entitlement::State::Principal; }
    { use syndic_types::families::entitlement::State; }
    { use syndic_types::families::entitlement; }
    { use syndic_types::families::firm_quote::Event; }
    { use syndic_types::families::firm_quote::Instruction::Expire; }
    { use syndic_types::families::firm_quote::Instruction::Publish; }
    { use syndic_types::families::firm_quote::Instruction; }
    { use syndic_types::families::firm_quote::Key; }
    { use syndic_types::families::firm_quote::Refusal::Firm; }
    { use syndic_types::families::firm_quote::Refusal::Unknown; }
    { use syndic_types::families::firm_quote::Refusal; }
    { use syndic_types::families::firm_quote::State; }
    { use syndic_types::families::firm_quote; }
    { use syndic_types::families::governance::Change::AssignBankCode; }
    { use syndic_types::families::governance::Change::Succeed; }
    { use syndic_types::families::governance::Setting::BankCode; }
    { use syndic_types::families::governance::Setting::Successor; }
    { use syndic_types::families::hold::Action::Defer; }
    { use syndic_types::families::hold::Key::Deferred; }
    { use syndic_types::families::hold::Refusal::CaptureDeferred; }
    { use syndic_types::families::hold::Refusal::NotPaused; }
    { use syndic_types::families::hold::State::Deferred; }
    { use syndic_types::families::interbank::BODY_BYTES_MAX; }
    { use syndic_types::families::interbank::BOOKMARK_BYTES_MAX; }
    { use syndic_types::families::interbank::Bookmark; }
    { use syndic_types::families::interbank::Bundle; }
    { use syndic_types::families::interbank::CODE_BYTES; }
    { use syndic_types::families::interbank::Channel; }
    { use syndic_types::families::interbank::ChannelState; }
    { use syndic_types::families::interbank::Closing::Accepted; }
    { use syndic_types::families::interbank::Closing::Cancelled; }
    { use syndic_types::families::interbank::Closing::Empty; }
    { use syndic_types::families::interbank::Closing::Expired; }
    { use syndic_types::families::interbank::Closing::Rejected; }
    { use syndic_types::families::interbank::Closing; }
    { use syndic_types::families::interbank::Event::Closed; }
    { use syndic_types::families::interbank::Event::Sent; }
    { use syndic_types::families::interbank::Event; }
    { use syndic_types::families::interbank::FIRST_SEQUENCE; }
    { use syndic_types::families::interbank::Instruction::Accept; }
    { use syndic_types::families::interbank::Instruction::Expire; }
    { use syndic_types::families::interbank::Instruction::Reject; }
    { use syndic_types::families::interbank::Instruction::Send; }
    { use syndic_types::families::interbank::Instruction; }
    { use syndic_types::families::interbank::Key::Bundle; }
    { use syndic_types::families::interbank::Key::Channel; }
    { use syndic_types::families::interbank::Key::Sender; }
    { use syndic_types::families::interbank::Key; }
    { use syndic_types::families::interbank::LANES; }
    { use syndic_types::families::interbank::LIFETIME_DEFAULT; }
    { use syndic_types::families::interbank::LIFETIME_MAX; }
    { use syndic_types::families::interbank::LINES_MAX; }
    { use syndic_types::families::interbank::Mode::Gross; }
    { use syndic_types::families::interbank::Mode::Net; }
    { use syndic_types::families::interbank::Mode; }
    { use syndic_types::families::interbank::OPEN_BUNDLES_MAX; }
    { use syndic_types::families::interbank::PATH_LENGTH; }
    { use syndic_types::families::interbank::Refusal::AlreadyClosed; }
    { use syndic_types::families::interbank::Refusal::ChannelFull; }
    { use syndic_types::families::interbank::Refusal::Expired; }
    { use syndic_types::families::interbank::Refusal::LineNotProved; }
    { use syndic_types::families::interbank::Refusal::LineRepeated; }
    { use syndic_types::families::interbank::Refusal::Malformed; }
    { use syndic_types::families::interbank::Refusal::NoBundle; }
    { use syndic_types::families::interbank::Refusal::NoSealingKey; }
    { use syndic_types::families::interbank::Refusal::NotExpired; }
    { use syndic_types::families::interbank::Refusal::RejectedAboveTotal; }
    { use syndic_types::families::interbank::Refusal::WrongReaders; }
    { use syndic_types::families::interbank::Refusal::WrongSequence; }
    { use syndic_types::families::interbank::Refusal; }
    { use syndic_types::families::interbank::RejectedLine; }
    { use syndic_types::families::interbank::Sender; }
    { use syndic_types::families::interbank::State::Bundle; }
    { use syndic_types::families::interbank::State::Channel; }
    { use syndic_types::families::interbank::State::Sender; }
    { use syndic_types::families::interbank::State; }
    { use syndic_types::families::interbank::readers; }
    { use syndic_types::families::interbank::tree::Path; }
    { use syndic_types::families::interbank::tree::Tree; }
    { use syndic_types::families::interbank::tree::inner; }
    { use syndic_types::families::interbank::tree::leaf; }
    { use syndic_types::families::interbank::tree::root_along; }
    { use syndic_types::families::interbank::tree; }
    { use syndic_types::families::interbank; }
    { use syndic_types::families::payment_order::DATES_MAX; }
    { use syndic_types::families::payment_order::DAY_DIGEST_BYTES; }
    { use syndic_types::families::payment_order::Dated; }
    { use syndic_types::families::payment_order::Dates; }
    { use syndic_types::families::payment_order::Details; }
    { use syndic_types::families::payment_order::Ended; }
    { use syndic_types::families::payment_order::Event; }
    { use syndic_types::families::payment_order::Instruction::CreateDated; }
    { use syndic_types::families::payment_order::Instruction; }
    { use syndic_types::families::payment_order::Key::Claimed; }
    { use syndic_types::families::payment_order::Key::Day; }
    { use syndic_types::families::payment_order::Key::Ended; }
    { use syndic_types::families::payment_order::Key::Paid; }
    { use syndic_types::families::payment_order::Key; }
    { use syndic_types::families::payment_order::OrderKind::Collection; }
    { use syndic_types::families::payment_order::OrderKind::Payment; }
    { use syndic_types::families::payment_order::OrderKind; }
    { use syndic_types::families::payment_order::Paid; }
    { use syndic_types::families::payment_order::Refusal::Conflict; }
    { use syndic_types::families::payment_order::Refusal::DatesMalformed; }
    { use syndic_types::families::payment_order::Refusal::Repeated; }
    { use syndic_types::families::payment_order::Refusal; }
    { use syndic_types::families::payment_order::State::Dated; }
    { use syndic_types::families::payment_order::State::Day; }
    { use syndic_types::families::payment_order::State::Ended; }
    { use syndic_types::families::payment_order::State::Paid; }
    { use syndic_types::families::payment_order::State; }
    { use syndic_types::families::payment_order::UsedKeys; }
    { use syndic_types::families::payment_order::dates_digest; }
    { use syndic_types::families::payment_order::due; }
    { use syndic_types::families::payment_order::fingerprint; }
    { use syndic_types::families::payment_order::id_prefix; }
    { use syndic_types::families::payment_order::remittance_digest; }
    { use syndic_types::families::payment_order::slot; }
    { use syndic_types::families::payment_order; }
    { use syndic_types::families::payment_return::Action::ReturnPart; }
    { use syndic_types::families::payout::DUE_CHUNKS_MAX; }
    { use syndic_types::families::payout::File; }
    { use syndic_types::families::payout::FileChunk; }
    { use syndic_types::families::payout::FileStatus::Cancelled; }
    { use syndic_types::families::payout::FileStatus::Committed; }
    { use syndic_types::families::payout::FileStatus::Completed; }
    { use syndic_types::families::payout::FileStatus::Expired; }
    { use syndic_types::families::payout::FileStatus::Prepared; }
    { use syndic_types::families::payout::FileStatus::Released; }
    { use syndic_types::families::payout::FileStatus::Void; }
    { use syndic_types::families::payout::FileStatus; }
    { use syndic_types::families::payout::Instruction::Prepare; }
    { use syndic_types::families::payout::Instruction::Release; }
    { use syndic_types::families::payout::Instruction::Store; }
    { use syndic_types::families::payout::Key::File; }
    { use syndic_types::families::payout::Key::Stored; }
    { use syndic_types::families::payout::Progress::Due; }
    { use syndic_types::families::payout::Progress::Ran; }
    { use syndic_types::families::payout::Progress::Waiting; }
    { use syndic_types::families::payout::Progress; }
    { use syndic_types::families::payout::Refusal::AlreadyStored; }
    { use syndic_types::families::payout::Refusal::HeaderDiffers; }
    { use syndic_types::families::payout::Refusal::NotDue; }
    { use syndic_types::families::payout::Refusal::NotStored; }
    { use syndic_types::families::payout::Refusal::Released; }
    { use syndic_types::families::payout::Refusal::TooManyLines; }
    { use syndic_types::families::payout::STORED_LINES_MAX; }
    { use syndic_types::families::payout::STORED_RETENTION; }
    { use syndic_types::families::payout::State::File; }
    { use syndic_types::families::payout::State::Stored; }
    { use syndic_types::families::payout::Stored; }
    { use syndic_types::families::payout::stored_lines_max; }
    { use syndic_types::families::policy::ATTESTERS_MAX; }
    { use syndic_types::families::policy::ENTRY_BYTES_MAX; }
    { use syndic_types::families::policy::Instruction::Abandon; }
    { use syndic_types::families::policy::Instruction::EndReservation; }
    { use syndic_types::families::policy::Instruction::Trust; }
    { use syndic_types::families::policy::Key::Attesters; }
    { use syndic_types::families::policy::Refusal::AttesterNotTrusted; }
    { use syndic_types::families::policy::Refusal::BadAttesters; }
    { use syndic_types::families::policy::Refusal::DeliveryExpired; }
    { use syndic_types::families::policy::Refusal::DeliveryUnusable; }
    { use syndic_types::families::policy::Refusal::Misplaced; }
    { use syndic_types::families::policy::Refusal::NoReservation; }
    { use syndic_types::families::policy::State::Attesters; }
    { use syndic_types::families::restricted_key::PAYMENT_CODE_MILLISECONDS_MAX; }
    { use syndic_types::families::restricted_key::Permission::Interbank; }
    { use syndic_types::families::restricted_key::Permission::Officer; }
    { use syndic_types::families::restricted_key::Permission::PayOnce; }
    { use syndic_types::families::restricted_key::Permission::Teller; }
    { use syndic_types::families::restricted_key::Refusal::CodeLimit; }
    { use syndic_types::families::restricted_key::Refusal::CodeUsed; }
    { use syndic_types::families::settlement::Instruction::CloseOut; }
    { use syndic_types::families::settlement::Refusal::NothingToCloseOut; }
    { use syndic_types::families::standby::Event; }
    { use syndic_types::families::standby::Instruction::Set; }
    { use syndic_types::families::standby::Instruction::TakeOver; }
    { use syndic_types::families::standby::Instruction; }
    { use syndic_types::families::standby::Key; }
    { use syndic_types::families::standby::Refusal::LinkKeyNotProved; }
    { use syndic_types::families::standby::Refusal::NoStandby; }
    { use syndic_types::families::standby::Refusal::Repeated; }
    { use syndic_types::families::standby::Refusal::WrongEpoch; }
    { use syndic_types::families::standby::Refusal; }
    { use syndic_types::families::standby::Registration; }
    { use syndic_types::families::standby::State; }
    { use syndic_types::families::standby; }
    { use syndic_types::families::standing_order::Action::Resume; }
    { use syndic_types::hash::Context::InterbankLeaf; }
    { use syndic_types::hash::Context::InterbankLine; }
    { use syndic_types::hash::Context::InterbankNode; }
    { use syndic_types::hash::Context::LinkKey; }
    { use syndic_types::hash::Context::UsedKey; }
    { use syndic_types::instruction::FamilyInstruction::Approvals; }
    { use syndic_types::instruction::FamilyInstruction::Authority; }
    { use syndic_types::instruction::FamilyInstruction::Entitlement; }
    { use syndic_types::instruction::FamilyInstruction::FirmQuote; }
    { use syndic_types::instruction::FamilyInstruction::Interbank; }
    { use syndic_types::instruction::FamilyInstruction::PaymentOrder; }
    { use syndic_types::instruction::FamilyInstruction::Standby; }
    { use syndic_types::instruction::Instruction::Approvals; }
    { use syndic_types::instruction::Instruction::Authority; }
    { use syndic_types::instruction::Instruction::Entitlement; }
    { use syndic_types::instruction::Instruction::FirmQuote; }
    { use syndic_types::instruction::Instruction::Interbank; }
    { use syndic_types::instruction::Instruction::PaymentOrder; }
    { use syndic_types::instruction::Instruction::Standby; }
    { use syndic_types::payment_record::Leg; }
    { use syndic_types::payment_record::Payment; }
    { use syndic_types::payment_record::PaymentKind; }
    { use syndic_types::payment_record::PaymentRecordId; }
    { use syndic_types::payment_record::Reader; }
    { use syndic_types::payment_record::References; }
    { use syndic_types::payment_record; }
    { use syndic_types::receipt::EventKind::Approvals; }
    { use syndic_types::receipt::EventKind::Authority; }
    { use syndic_types::receipt::EventKind::Entitlement; }
    { use syndic_types::receipt::EventKind::FirmQuote; }
    { use syndic_types::receipt::EventKind::Interbank; }
    { use syndic_types::receipt::EventKind::PaymentOrder; }
    { use syndic_types::receipt::EventKind::Standby; }
    { use syndic_types::receipt::RefusalReason::Approvals; }
    { use syndic_types::receipt::RefusalReason::Authority; }
    { use syndic_types::receipt::RefusalReason::Entitlement; }
    { use syndic_types::receipt::RefusalReason::FirmQuote; }
    { use syndic_types::receipt::RefusalReason::Interbank; }
    { use syndic_types::receipt::RefusalReason::PaymentOrder; }
    { use syndic_types::receipt::RefusalReason::Standby; }
    { use syndic_types::scheme::AnySecretKey; }
    { use syndic_types::scheme::FullKey; }
    { use syndic_types::scheme::FullSignature; }
    { use syndic_types::scheme::Scheme; }
    { use syndic_types::scheme::SchemeError; }
    { use syndic_types::scheme; }
    { use syndic_types::signature::KeyTextError::FullKey; }
    { use syndic_types::signature::UnusableKey::NotActive; }
    { use syndic_types::signature::UnusableKey::NotEd25519; }
    { use syndic_types::signature::scheme::AnySecretKey; }
    { use syndic_types::signature::scheme::FullKey; }
    { use syndic_types::signature::scheme::FullSignature; }
    { use syndic_types::signature::scheme::Scheme::Ed25519; }
    { use syndic_types::signature::scheme::Scheme::P256; }
    { use syndic_types::signature::scheme::Scheme::Sm2; }
    { use syndic_types::signature::scheme::Scheme; }
    { use syndic_types::signature::scheme::SchemeError::Der; }
    { use syndic_types::signature::scheme::SchemeError::Fingerprint; }
    { use syndic_types::signature::scheme::SchemeError::PublicKey; }
    { use syndic_types::signature::scheme::SchemeError::SecretKey; }
    { use syndic_types::signature::scheme::SchemeError::Spki; }
    { use syndic_types::signature::scheme::SchemeError::Text; }
    { use syndic_types::signature::scheme::SchemeError::Unknown; }
    { use syndic_types::signature::scheme::SchemeError; }
    { use syndic_types::signature::scheme; }
    { use syndic_types::state::StateKey::Approvals; }
    { use syndic_types::state::StateKey::Authority; }
    { use syndic_types::state::StateKey::Entitlement; }
    { use syndic_types::state::StateKey::FirmQuote; }
    { use syndic_types::state::StateKey::Interbank; }
    { use syndic_types::state::StateKey::PaymentOrder; }
    { use syndic_types::state::StateKey::Standby; }
    { use syndic_types::state::StateValue::Approvals; }
    { use syndic_types::state::StateValue::Authority; }
    { use syndic_types::state::StateValue::Entitlement; }
    { use syndic_types::state::StateValue::FirmQuote; }
    { use syndic_types::state::StateValue::Interbank; }
    { use syndic_types::state::StateValue::PaymentOrder; }
    { use syndic_types::state::StateValue::Standby; }
    { use syndic_types::transaction::TransactionError::BadKeyEntry; }
    { use syndic_types::transaction::TransactionError::EntryCount; }
    { use syndic_types::transaction::TransactionError::MissingSignature; }
    { use syndic_types::transaction::TransactionError::SchemeNotActive; }
    { use syndic_types::transaction::TransactionError::TooManyEntries; }
}
fn syndic_web() {
}
fn syndic_zip215() {
}
