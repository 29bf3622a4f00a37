// The public items of release 0.2.0, recorded by gate/rust_api.py. Do not edit.
fn syndic_api() {
    let _ = syndic_api::Listeners::bind;
    let _ = syndic_api::Listeners::handles_max;
    let _ = syndic_api::Listeners::serve;
    let _ = syndic_api::Listeners::serve_joining;
    let _ = syndic_api::Progress::new;
    let _ = syndic_api::Progress::say;
    let _ = syndic_api::Progress::text;
    let _ = syndic_api::access::Access::certificate_expiries;
    let _ = syndic_api::access::Access::load;
    let _ = syndic_api::access::Access::note_reload;
    let _ = syndic_api::access::Access::open;
    let _ = syndic_api::access::Access::reload;
    let _ = syndic_api::access::Role::ALL;
    let _ = syndic_api::access::credentials::Proof::of_token;
    let _ = |value: syndic_api::access::CertificateFacts| matches!(value, syndic_api::access::CertificateFacts { names: _, expires: _, .. });
    let _ = |value: syndic_api::access::Scope| matches!(value, syndic_api::access::Scope::Accounts { 0: _, .. });
    let _ = |value: syndic_api::access::Scope| matches!(value, syndic_api::access::Scope::Institution { 0: _, .. });
    let _ = |value: syndic_api::access::credentials::Credential| matches!(value, syndic_api::access::credentials::Credential { name: _, proof: _, role: _, scope: _, created: _, expires: _, rate_limit: _, .. });
    let _ = |value: syndic_api::access::credentials::Proof| matches!(value, syndic_api::access::credentials::Proof::CertificateName { 0: _, .. });
    let _ = |value: syndic_api::access::credentials::Proof| matches!(value, syndic_api::access::credentials::Proof::TokenSha256 { 0: _, .. });
    let _ = |value: syndic_api::metrics::Facts| matches!(value, syndic_api::metrics::Facts { institution: _, chain: _, epoch: _, protocol: _, height: _, block_time: _, final_height: _, is_synced: _, can_vote: _, has_problem: _, warnings: _, reveal_links_left: _, log_lines_dropped: _, waited_for: _, clock_offset: _, peers: _, network: _, disk: _, memory: _, disk_free: _, open_files: _, state_entries: _, state_quota_used: _, board: _, .. });
    { use syndic_api::HANDLES_MAX; }
    { use syndic_api::Listeners; }
    { use syndic_api::Progress; }
    { use syndic_api::access::Access; }
    { use syndic_api::access::CertificateFacts; }
    { use syndic_api::access::Role::Auditor; }
    { use syndic_api::access::Role::Operator; }
    { use syndic_api::access::Role::Reader; }
    { use syndic_api::access::Role::Submitter; }
    { use syndic_api::access::Role; }
    { use syndic_api::access::Scope::Accounts; }
    { use syndic_api::access::Scope::All; }
    { use syndic_api::access::Scope::Institution; }
    { use syndic_api::access::Scope; }
    { use syndic_api::access::credentials::Credential; }
    { use syndic_api::access::credentials::CredentialsError; }
    { use syndic_api::access::credentials::Proof::CertificateName; }
    { use syndic_api::access::credentials::Proof::TokenSha256; }
    { use syndic_api::access::credentials::Proof; }
    { use syndic_api::access::credentials::TOKEN_PREFIX; }
    { use syndic_api::access::credentials::read; }
    { use syndic_api::access::credentials::update; }
    { use syndic_api::access::credentials; }
    { use syndic_api::access::inspect_certificate; }
    { use syndic_api::access::real_time; }
    { use syndic_api::access; }
    { use syndic_api::decoders::batch; }
    { use syndic_api::decoders::cursor; }
    { use syndic_api::decoders::host; }
    { use syndic_api::decoders::place; }
    { use syndic_api::decoders::preparation; }
    { use syndic_api::decoders::queries; }
    { use syndic_api::decoders::question; }
    { use syndic_api::decoders::submission; }
    { use syndic_api::decoders::trial; }
    { use syndic_api::decoders; }
    { use syndic_api::metrics::CONTENT_TYPE; }
    { use syndic_api::metrics::Facts; }
    { use syndic_api::metrics::render; }
    { use syndic_api::metrics; }
    { use syndic_api::router; }
    { use syndic_api::serve; }
}
fn syndic_api_schema() {
    let _ = syndic_api_schema::access::ReadClaim::digest;
    let _ = syndic_api_schema::booking::Booking::original;
    let _ = syndic_api_schema::booking::Booking::signed;
    let _ = syndic_api_schema::election::TrialElection::failure_reason;
    let _ = syndic_api_schema::election::TrialElection::summary;
    let _ = syndic_api_schema::election::TrialElection::warning;
    let _ = syndic_api_schema::families::ReceiptEvent::all_of;
    let _ = syndic_api_schema::families::agreement::Agreement::of;
    let _ = syndic_api_schema::families::agreement::Wording::clause;
    let _ = syndic_api_schema::families::agreement::Wording::terms;
    let _ = syndic_api_schema::families::approval::Stage::at;
    let _ = syndic_api_schema::families::contract::Contract::of;
    let _ = syndic_api_schema::families::hold::Hold::of;
    let _ = syndic_api_schema::families::idempotency::ActorText::read;
    let _ = syndic_api_schema::families::mandate::LimitUsage::of;
    let _ = syndic_api_schema::families::mandate::Mandate::of;
    let _ = syndic_api_schema::families::payout::Payout::of;
    let _ = syndic_api_schema::families::restricted_key::KeyPermission::ALL;
    let _ = syndic_api_schema::families::restricted_key::KeyPermission::name;
    let _ = syndic_api_schema::families::restricted_key::KeyTerms::read;
    let _ = syndic_api_schema::families::restricted_key::RestrictedKey::of;
    let _ = syndic_api_schema::genesis_file::CandidateEntry::read;
    let _ = syndic_api_schema::genesis_file::GenesisFile::read;
    let _ = syndic_api_schema::genesis_file::InstitutionEntry::admission;
    let _ = syndic_api_schema::genesis_file::KeysEntry::read;
    let _ = syndic_api_schema::genesis_file::ParametersEntry::read;
    let _ = syndic_api_schema::instruction::FieldError::field;
    let _ = syndic_api_schema::lookup::Lookup::decimals;
    let _ = syndic_api_schema::payment::Movement::all_of;
    let _ = syndic_api_schema::payment_failure::PaymentFailure::message;
    let _ = syndic_api_schema::problem::ProblemKind::code;
    let _ = syndic_api_schema::problem::ProblemKind::status;
    let _ = syndic_api_schema::problem::ProblemKind::title;
    let _ = syndic_api_schema::proof::ProofDocument::of;
    let _ = syndic_api_schema::proof::ProofDocument::to_text;
    let _ = syndic_api_schema::recovery_file::RecoveryFile::of;
    let _ = syndic_api_schema::recovery_file::RecoveryFile::parse;
    let _ = syndic_api_schema::recovery_file::RecoveryFile::to_text;
    let _ = syndic_api_schema::refusal::Refusal::in_words;
    let _ = syndic_api_schema::time_text::ChainTime::at;
    let _ = syndic_api_schema::time_text::ChainTime::ends;
    let _ = syndic_api_schema::validator::ValidatorList::in_protocol;
    let _ = syndic_api_schema::validator::ValidatorList::of;
    let _ = syndic_api_schema::validator::ValidatorList::of_genesis;
    let _ = |value: syndic_api_schema::access::ReadClaim| matches!(value, syndic_api_schema::access::ReadClaim { account: _, time: _, nonce: _, .. });
    let _ = |value: syndic_api_schema::access::SignedRead| matches!(value, syndic_api_schema::access::SignedRead { claim: _, key: _, signature: _, .. });
    let _ = |value: syndic_api_schema::account::AccountPage| matches!(value, syndic_api_schema::account::AccountPage { accounts: _, next: _, .. });
    let _ = |value: syndic_api_schema::account::AccountsAnswer| matches!(value, syndic_api_schema::account::AccountsAnswer { missing: _, restricted: _, hidden: _, .. });
    let _ = |value: syndic_api_schema::account::AccountsQuery| matches!(value, syndic_api_schema::account::AccountsQuery { institution: _, after: _, limit: _, label: _, .. });
    let _ = |value: syndic_api_schema::account::AccountsRequest| matches!(value, syndic_api_schema::account::AccountsRequest { accounts: _, .. });
    let _ = |value: syndic_api_schema::account::Account| matches!(value, syndic_api_schema::account::Account { account: _, institution: _, label: _, status: _, freeze_grade: _, freeze_reason: _, opened: _, threshold: _, keys: _, holdings: _, .. });
    let _ = |value: syndic_api_schema::account::Balances| matches!(value, syndic_api_schema::account::Balances { account: _, height: _, balances: _, next: _, .. });
    let _ = |value: syndic_api_schema::account::Balance| matches!(value, syndic_api_schema::account::Balance { asset: _, decimals: _, available: _, held: _, frozen: _, .. });
    let _ = |value: syndic_api_schema::account::HistoryEntry| matches!(value, syndic_api_schema::account::HistoryEntry { height: _, position: _, time: _, transaction: _, state: _, postings: _, meaning: _, payments: _, events: _, .. });
    let _ = |value: syndic_api_schema::account::HistoryPage| matches!(value, syndic_api_schema::account::HistoryPage { account: _, entries: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_api_schema::account::RestrictedAccount| matches!(value, syndic_api_schema::account::RestrictedAccount { account: _, status: _, freeze_grade: _, .. });
    let _ = |value: syndic_api_schema::account::WeightedKey| matches!(value, syndic_api_schema::account::WeightedKey { key: _, weight: _, .. });
    let _ = |value: syndic_api_schema::asset::AssetHoldersQuery| matches!(value, syndic_api_schema::asset::AssetHoldersQuery { limit: _, .. });
    let _ = |value: syndic_api_schema::asset::AssetHolders| matches!(value, syndic_api_schema::asset::AssetHolders { holders: _, count: _, .. });
    let _ = |value: syndic_api_schema::asset::AssetHolder| matches!(value, syndic_api_schema::asset::AssetHolder { account: _, label: _, balance: _, .. });
    let _ = |value: syndic_api_schema::asset::AssetList| matches!(value, syndic_api_schema::asset::AssetList { assets: _, next: _, .. });
    let _ = |value: syndic_api_schema::asset::Asset| matches!(value, syndic_api_schema::asset::Asset { asset: _, issuer: _, kind: _, decimals: _, name: _, supply: _, supply_max: _, can_freeze: _, policy: _, .. });
    let _ = |value: syndic_api_schema::auction::AuctionList| matches!(value, syndic_api_schema::auction::AuctionList { auctions: _, .. });
    let _ = |value: syndic_api_schema::auction::Auction| matches!(value, syndic_api_schema::auction::Auction { auction: _, status: _, kind: _, from: _, lot: _, least: _, until: _, reveal_until: _, deposit: _, falls_at: _, sealed: _, revealed: _, best_by: _, best: _, price: _, note: _, .. });
    let _ = |value: syndic_api_schema::audit::AssetAudit| matches!(value, syndic_api_schema::audit::AssetAudit { asset: _, decimals: _, supply: _, holdings: _, holders: _, institutions: _, .. });
    let _ = |value: syndic_api_schema::audit::AuditQuery| matches!(value, syndic_api_schema::audit::AuditQuery { history: _, .. });
    let _ = |value: syndic_api_schema::audit::Audit| matches!(value, syndic_api_schema::audit::Audit { height: _, state_root: _, recomputed_root: _, is_sound: _, accounts: _, entries: _, assets: _, history: _, findings: _, .. });
    let _ = |value: syndic_api_schema::audit::HistoryTotals| matches!(value, syndic_api_schema::audit::HistoryTotals { blocks: _, receipts: _, postings: _, orders: _, .. });
    let _ = |value: syndic_api_schema::audit::InstitutionTotal| matches!(value, syndic_api_schema::audit::InstitutionTotal { institution: _, amount: _, .. });
    let _ = |value: syndic_api_schema::block::BlockDetail| matches!(value, syndic_api_schema::block::BlockDetail { block: _, transactions: _, next: _, .. });
    let _ = |value: syndic_api_schema::block::BlockPage| matches!(value, syndic_api_schema::block::BlockPage { blocks: _, next: _, .. });
    let _ = |value: syndic_api_schema::block::BlockQuery| matches!(value, syndic_api_schema::block::BlockQuery { from: _, limit: _, .. });
    let _ = |value: syndic_api_schema::block::BlockTransaction| matches!(value, syndic_api_schema::block::BlockTransaction { position: _, id: _, state: _, .. });
    let _ = |value: syndic_api_schema::block::Block| matches!(value, syndic_api_schema::block::Block { height: _, digest: _, parent: _, epoch: _, view: _, time: _, leader: _, batches: _, transactions: _, applied: _, state_root: _, receipts_root: _, attested_by: _, is_attested: _, .. });
    let _ = |value: syndic_api_schema::booking::BookingPage| matches!(value, syndic_api_schema::booking::BookingPage { bookings: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_api_schema::booking::BookingsQuery| matches!(value, syndic_api_schema::booking::BookingsQuery { account: _, institution: _, transaction: _, end_to_end_id: _, order: _, run: _, counterparty: _, asset: _, amount: _, from: _, until: _, newest_first: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::booking::Booking| matches!(value, syndic_api_schema::booking::Booking { payment: _, height: _, time: _, account: _, direction: _, asset: _, amount: _, balance: _, kind: _, counterparty: _, run: _, order: _, end_to_end_id: _, remittance: _, mandate: _, returns: _, reason_code: _, sealed: _, .. });
    let _ = |value: syndic_api_schema::booking::EvidenceRequest| matches!(value, syndic_api_schema::booking::EvidenceRequest { transactions: _, heights: _, since: _, .. });
    let _ = |value: syndic_api_schema::booking::Evidence| matches!(value, syndic_api_schema::booking::Evidence { transactions: _, blocks: _, epoch: _, .. });
    let _ = |value: syndic_api_schema::booking::TransactionEvidence| matches!(value, syndic_api_schema::booking::TransactionEvidence { proof: _, block: _, content: _, .. });
    let _ = |value: syndic_api_schema::election::Elected| matches!(value, syndic_api_schema::election::Elected { institution: _, weight: _, is_heard: _, .. });
    let _ = |value: syndic_api_schema::election::ElectionQuery| matches!(value, syndic_api_schema::election::ElectionQuery { withdraws: _, renews: _, delegates: _, to: _, .. });
    let _ = |value: syndic_api_schema::election::LeftOut| matches!(value, syndic_api_schema::election::LeftOut { institution: _, reason: _, advice: _, .. });
    let _ = |value: syndic_api_schema::election::TrialElection| matches!(value, syndic_api_schema::election::TrialElection { epoch: _, validators: _, weight_total: _, weight_heard: _, is_quorum: _, sitting_go_on: _, failure: _, left_out: _, .. });
    let _ = |value: syndic_api_schema::event::EventsQuery| matches!(value, syndic_api_schema::event::EventsQuery { after: _, transactions: _, account: _, chain: _, details: _, .. });
    let _ = |value: syndic_api_schema::event::Event| matches!(value, syndic_api_schema::event::Event { cursor: _, kind: _, height: _, time: _, block: _, leader: _, transactions: _, applied: _, transaction: _, state: _, meaning: _, payments: _, events: _, kinds: _, accounts: _, bookings: _, refusal: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Agreement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Alias { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Attestation { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Campaign { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Contract { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Distribution { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Fx { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Hold { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Idempotency { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Kyc { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Mandate { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Payout { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Policy { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Sealed { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Settlement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::StandingOrder { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Agreement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Alias { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Attestation { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Campaign { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Contract { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Distribution { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Fx { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Hold { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Idempotency { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Kyc { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Mandate { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Payout { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Policy { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Sealed { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Settlement { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::StandingOrder { 0: _, .. });
    let _ = |value: syndic_api_schema::families::ReceiptEvent| matches!(value, syndic_api_schema::families::ReceiptEvent { instruction: _, detail: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementClause| matches!(value, syndic_api_schema::families::agreement::AgreementClause { when: _, then: _, deadline: _, otherwise: _, arbiter: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::After { time: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::Approved { by: _, at_least: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::Attested { institution: _, topic: _, min: _, max: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::Paid { payment: _, end_to_end_id: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::Performed { clause: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementCondition| matches!(value, syndic_api_schema::families::agreement::AgreementCondition::Preimage { sha256: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementPage| matches!(value, syndic_api_schema::families::agreement::AgreementPage { agreements: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementPayment| matches!(value, syndic_api_schema::families::agreement::AgreementPayment { from: _, to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::AgreementTerms| matches!(value, syndic_api_schema::families::agreement::AgreementTerms { title: _, reference: _, parties: _, sign_by: _, clauses: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::Agreement| matches!(value, syndic_api_schema::families::agreement::Agreement { id: _, status: _, terms: _, created: _, signatures: _, clauses: _, preimages: _, cancelled_by: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::ClauseProgress| matches!(value, syndic_api_schema::families::agreement::ClauseProgress { outcome: _, approvals: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::EventJson| matches!(value, syndic_api_schema::families::agreement::EventJson::Changed { agreement: _, accounts: _, change: _, account: _, clause: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::EventJson| matches!(value, syndic_api_schema::families::agreement::EventJson::Decided { agreement: _, accounts: _, clause: _, decision: _, failure: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Approve { agreement: _, clause: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Cancel { agreement: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Divide { agreement: _, clause: _, by: _, basis_points: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Reveal { agreement: _, preimage: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Run { agreement: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Sign { terms: _, party: _, keys: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::InstructionJson| matches!(value, syndic_api_schema::families::agreement::InstructionJson::Withdraw { agreement: _, party: _, .. });
    let _ = |value: syndic_api_schema::families::agreement::Wording| matches!(value, syndic_api_schema::families::agreement::Wording { money: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::alias::AliasOwners| matches!(value, syndic_api_schema::families::alias::AliasOwners { owners: _, .. });
    let _ = |value: syndic_api_schema::families::alias::AliasText| matches!(value, syndic_api_schema::families::alias::AliasText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::alias::AliasesQuery| matches!(value, syndic_api_schema::families::alias::AliasesQuery { owner: _, .. });
    let _ = |value: syndic_api_schema::families::alias::Aliases| matches!(value, syndic_api_schema::families::alias::Aliases { aliases: _, .. });
    let _ = |value: syndic_api_schema::families::alias::InstructionJson| matches!(value, syndic_api_schema::families::alias::InstructionJson::Add { owner: _, alias: _, .. });
    let _ = |value: syndic_api_schema::families::alias::InstructionJson| matches!(value, syndic_api_schema::families::alias::InstructionJson::Remove { owner: _, alias: _, .. });
    let _ = |value: syndic_api_schema::families::approval::PartySignature| matches!(value, syndic_api_schema::families::approval::PartySignature { party: _, key: _, .. });
    let _ = |value: syndic_api_schema::families::approval::SignedTermsQuery| matches!(value, syndic_api_schema::families::approval::SignedTermsQuery { id: _, account: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::attestation::AttestationQuery| matches!(value, syndic_api_schema::families::attestation::AttestationQuery { institution: _, topic: _, .. });
    let _ = |value: syndic_api_schema::families::attestation::Attestation| matches!(value, syndic_api_schema::families::attestation::Attestation { topic: _, value: _, published: _, .. });
    let _ = |value: syndic_api_schema::families::attestation::EventJson| matches!(value, syndic_api_schema::families::attestation::EventJson::Published { by: _, topic: _, value: _, .. });
    let _ = |value: syndic_api_schema::families::attestation::InstructionJson| matches!(value, syndic_api_schema::families::attestation::InstructionJson::Publish { by: _, topic: _, value: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::CampaignGrant| matches!(value, syndic_api_schema::families::campaign::CampaignGrant { key: _, asset_prefix: _, until: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::CampaignsQuery| matches!(value, syndic_api_schema::families::campaign::CampaignsQuery { account: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::Campaigns| matches!(value, syndic_api_schema::families::campaign::Campaigns { grant: _, paused: _, accounts_sponsored: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::EventJson| matches!(value, syndic_api_schema::families::campaign::EventJson::Paused { by: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::EventJson| matches!(value, syndic_api_schema::families::campaign::EventJson::Resumed { by: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::InstructionJson| matches!(value, syndic_api_schema::families::campaign::InstructionJson::Pause { by: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::campaign::InstructionJson| matches!(value, syndic_api_schema::families::campaign::InstructionJson::Resume { by: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractCall| matches!(value, syndic_api_schema::families::contract::ContractCall { by: _, method: _, arguments: _, subject: _, deposit: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractCap| matches!(value, syndic_api_schema::families::contract::ContractCap { party: _, asset: _, total: _, per_day: _, payees: _, is_reserved: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractDeposit| matches!(value, syndic_api_schema::families::contract::ContractDeposit { asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractInput| matches!(value, syndic_api_schema::families::contract::ContractInput::Attestation { institution: _, topic: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractInput| matches!(value, syndic_api_schema::families::contract::ContractInput::Balance { account: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractLog| matches!(value, syndic_api_schema::families::contract::ContractLog { name: _, value: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractModule| matches!(value, syndic_api_schema::families::contract::ContractModule { uploaded_by: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractPage| matches!(value, syndic_api_schema::families::contract::ContractPage { contracts: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractParameter| matches!(value, syndic_api_schema::families::contract::ContractParameter::Account { name: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractParameter| matches!(value, syndic_api_schema::families::contract::ContractParameter::Money { name: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractParameter| matches!(value, syndic_api_schema::families::contract::ContractParameter::Number { name: _, value: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractParameter| matches!(value, syndic_api_schema::families::contract::ContractParameter::Time { name: _, time: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractRecord| matches!(value, syndic_api_schema::families::contract::ContractRecord { record: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ContractTerms| matches!(value, syndic_api_schema::families::contract::ContractTerms { title: _, reference: _, code: _, parties: _, sign_by: _, until: _, parameters: _, caps: _, inputs: _, is_public: _, fuel: _, records_max: _, .. });
    let _ = |value: syndic_api_schema::families::contract::Contract| matches!(value, syndic_api_schema::families::contract::Contract { id: _, status: _, terms: _, signatures: _, spent: _, deposits: _, store: _, records: _, timer: _, retry: _, failures: _, cancelled_by: _, .. });
    let _ = |value: syndic_api_schema::families::contract::EventJson| matches!(value, syndic_api_schema::families::contract::EventJson::Changed { contract: _, accounts: _, stage: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::contract::EventJson| matches!(value, syndic_api_schema::families::contract::EventJson::Ran { contract: _, accounts: _, account: _, fuel: _, logs: _, error: _, .. });
    let _ = |value: syndic_api_schema::families::contract::EventJson| matches!(value, syndic_api_schema::families::contract::EventJson::Uploaded { by: _, module: _, .. });
    let _ = |value: syndic_api_schema::families::contract::HeldDeposit| matches!(value, syndic_api_schema::families::contract::HeldDeposit { account: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Call { contract: _, call: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Cancel { contract: _, party: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Run { contract: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Sign { terms: _, party: _, keys: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Stop { contract: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Upload { by: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::contract::InstructionJson| matches!(value, syndic_api_schema::families::contract::InstructionJson::Withdraw { contract: _, party: _, .. });
    let _ = |value: syndic_api_schema::families::contract::ModuleQuery| matches!(value, syndic_api_schema::families::contract::ModuleQuery { module: _, .. });
    let _ = |value: syndic_api_schema::families::contract::NameText| matches!(value, syndic_api_schema::families::contract::NameText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::contract::RecordQuery| matches!(value, syndic_api_schema::families::contract::RecordQuery { contract: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::DistributionQuery| matches!(value, syndic_api_schema::families::distribution::DistributionQuery { asset: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::DistributionTerms| matches!(value, syndic_api_schema::families::distribution::DistributionTerms { payer: _, currency: _, amount: _, is_total: _, first: _, period: _, count: _, principal: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::Distribution| matches!(value, syndic_api_schema::families::distribution::Distribution { terms: _, number: _, due: _, reserved: _, is_unfunded: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::EventJson| matches!(value, syndic_api_schema::families::distribution::EventJson::Announced { asset: _, payer: _, record_date: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::EventJson| matches!(value, syndic_api_schema::families::distribution::EventJson::Cancelled { asset: _, payer: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::EventJson| matches!(value, syndic_api_schema::families::distribution::EventJson::Paid { asset: _, payer: _, record_date: _, currency: _, amount: _, unpaid: _, holders: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::EventJson| matches!(value, syndic_api_schema::families::distribution::EventJson::Unfunded { asset: _, payer: _, record_date: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::EventJson| matches!(value, syndic_api_schema::families::distribution::EventJson::Unpaid { asset: _, payer: _, account: _, currency: _, amount: _, failure: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::InstructionJson| matches!(value, syndic_api_schema::families::distribution::InstructionJson::Announce { asset: _, terms: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::InstructionJson| matches!(value, syndic_api_schema::families::distribution::InstructionJson::Cancel { asset: _, .. });
    let _ = |value: syndic_api_schema::families::distribution::InstructionJson| matches!(value, syndic_api_schema::families::distribution::InstructionJson::Pay { asset: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::fx::EventJson| matches!(value, syndic_api_schema::families::fx::EventJson::Paid { payer: _, payee: _, from_asset: _, paid: _, to_asset: _, received: _, .. });
    let _ = |value: syndic_api_schema::families::fx::EventJson| matches!(value, syndic_api_schema::families::fx::EventJson::Quoted { provider: _, from_asset: _, to_asset: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::fx::FxHop| matches!(value, syndic_api_schema::families::fx::FxHop { provider: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::fx::FxQuote| matches!(value, syndic_api_schema::families::fx::FxQuote { takes: _, gives: _, fee_basis_points: _, fee: _, limit: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::fx::InstructionJson| matches!(value, syndic_api_schema::families::fx::InstructionJson::Pay { from: _, to: _, asset: _, route: _, pay: _, receive: _, is_receive_exact: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::fx::InstructionJson| matches!(value, syndic_api_schema::families::fx::InstructionJson::Quote { provider: _, from_asset: _, to_asset: _, quote: _, .. });
    let _ = |value: syndic_api_schema::families::fx::InstructionJson| matches!(value, syndic_api_schema::families::fx::InstructionJson::Withdraw { provider: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_api_schema::families::fx::ListedQuote| matches!(value, syndic_api_schema::families::fx::ListedQuote { provider: _, from_asset: _, to_asset: _, quote: _, .. });
    let _ = |value: syndic_api_schema::families::fx::QuotePage| matches!(value, syndic_api_schema::families::fx::QuotePage { quotes: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::fx::QuotesQuery| matches!(value, syndic_api_schema::families::fx::QuotesQuery { from_asset: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::hold::EventJson| matches!(value, syndic_api_schema::families::hold::EventJson::Hold { change: _, payer: _, payee: _, reference: _, asset: _, amount: _, sequence: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::hold::HoldPage| matches!(value, syndic_api_schema::families::hold::HoldPage { holds: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::hold::HoldQuery| matches!(value, syndic_api_schema::families::hold::HoldQuery { payer: _, payee: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::hold::HoldReference| matches!(value, syndic_api_schema::families::hold::HoldReference { 0: _, .. });
    let _ = |value: syndic_api_schema::families::hold::HoldsQuery| matches!(value, syndic_api_schema::families::hold::HoldsQuery { payer: _, payee: _, closed: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::families::hold::Hold| matches!(value, syndic_api_schema::families::hold::Hold { payer: _, payee: _, reference: _, status: _, created: _, total: _, captured: _, remaining: _, captures: _, multiple_captures: _, allow_increase: _, payer_may_release: _, asset: _, expires: _, remittance: _, transaction: _, last_capture_transaction: _, last_capture_amount: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Capture { payer: _, payee: _, reference: _, sequence: _, amount: _, is_final: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Expire { payer: _, payee: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Increase { payer: _, payee: _, reference: _, total: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Release { payer: _, payee: _, reference: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::hold::InstructionJson| matches!(value, syndic_api_schema::families::hold::InstructionJson::Reserve { payer: _, payee: _, reference: _, asset: _, amount: _, expires: _, multiple_captures: _, allow_increase: _, payer_may_release: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::ActorText| matches!(value, syndic_api_schema::families::idempotency::ActorText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::IdempotencyKeyText| matches!(value, syndic_api_schema::families::idempotency::IdempotencyKeyText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::InstructionJson| matches!(value, syndic_api_schema::families::idempotency::InstructionJson::Claim { by: _, key: _, .. });
    let _ = |value: syndic_api_schema::families::key_recovery::InstructionJson| matches!(value, syndic_api_schema::families::key_recovery::InstructionJson::Complete { account: _, .. });
    let _ = |value: syndic_api_schema::families::key_recovery::InstructionJson| matches!(value, syndic_api_schema::families::key_recovery::InstructionJson::Object { account: _, .. });
    let _ = |value: syndic_api_schema::families::key_recovery::InstructionJson| matches!(value, syndic_api_schema::families::key_recovery::InstructionJson::Start { account: _, keys: _, threshold: _, delay: _, .. });
    let _ = |value: syndic_api_schema::families::key_recovery::InstructionJson| matches!(value, syndic_api_schema::families::key_recovery::InstructionJson::Withdraw { account: _, .. });
    let _ = |value: syndic_api_schema::families::key_recovery::KeyRecovery| matches!(value, syndic_api_schema::families::key_recovery::KeyRecovery { keys: _, threshold: _, effective: _, until: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::EventJson| matches!(value, syndic_api_schema::families::kyc::EventJson::Checked { account: _, level: _, expires: _, relies_on: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::EventJson| matches!(value, syndic_api_schema::families::kyc::EventJson::Consented { account: _, to: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::EventJson| matches!(value, syndic_api_schema::families::kyc::EventJson::Revoked { account: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::InstructionJson| matches!(value, syndic_api_schema::families::kyc::InstructionJson::Attest { account: _, level: _, expires: _, documents: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::InstructionJson| matches!(value, syndic_api_schema::families::kyc::InstructionJson::Consent { account: _, to: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::InstructionJson| matches!(value, syndic_api_schema::families::kyc::InstructionJson::Rely { account: _, on: _, documents: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::InstructionJson| matches!(value, syndic_api_schema::families::kyc::InstructionJson::Revoke { account: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::InstructionJson| matches!(value, syndic_api_schema::families::kyc::InstructionJson::Withdraw { account: _, to: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::KycCheck| matches!(value, syndic_api_schema::families::kyc::KycCheck { level: _, recorded: _, expires: _, documents: _, relies_on: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::KycConsent| matches!(value, syndic_api_schema::families::kyc::KycConsent { to: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::KycQuery| matches!(value, syndic_api_schema::families::kyc::KycQuery { account: _, .. });
    let _ = |value: syndic_api_schema::families::kyc::Kyc| matches!(value, syndic_api_schema::families::kyc::Kyc { account: _, level: _, check: _, consents: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::AnnouncedCollection| matches!(value, syndic_api_schema::families::mandate::AnnouncedCollection { run: _, order: _, amount: _, due: _, is_refused: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::Ceiling| matches!(value, syndic_api_schema::families::mandate::Ceiling { asset: _, usage: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::EventJson| matches!(value, syndic_api_schema::families::mandate::EventJson::Mandate { action: _, payer: _, creditor: _, reference: _, asset: _, amount: _, due: _, payment: _, payee: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Amend { payer: _, creditor: _, reference: _, limits: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Announce { payer: _, creditor: _, reference: _, run: _, order: _, amount: _, due: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Ceiling { account: _, asset: _, period: _, amount: _, utc_offset: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Collect { payer: _, creditor: _, reference: _, payee: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Grant { payer: _, creditor: _, reference: _, terms: _, limits: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Guarantee { creditor: _, account: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Pause { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Refund { payer: _, creditor: _, reference: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Refuse { payer: _, creditor: _, reference: _, run: _, order: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Resume { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Revoke { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::InstructionJson| matches!(value, syndic_api_schema::families::mandate::InstructionJson::Surrender { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::LimitUsage| matches!(value, syndic_api_schema::families::mandate::LimitUsage { limit: _, used: _, collections: _, ends: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::MandateLimits| matches!(value, syndic_api_schema::families::mandate::MandateLimits { each: _, periodic: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::MandatePage| matches!(value, syndic_api_schema::families::mandate::MandatePage { mandates: _, ceilings: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::MandateTerms| matches!(value, syndic_api_schema::families::mandate::MandateTerms { asset: _, scheme: _, payees: _, purpose: _, from: _, until: _, utc_offset: _, notice: _, interval: _, dormant_after: _, kyc_level: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::MandatesQuery| matches!(value, syndic_api_schema::families::mandate::MandatesQuery { payer: _, creditor: _, reference: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::Mandate| matches!(value, syndic_api_schema::families::mandate::Mandate { payer: _, creditor: _, reference: _, status: _, terms: _, each: _, usage: _, announced: _, last_collected: _, .. });
    let _ = |value: syndic_api_schema::families::mandate::PeriodicLimit| matches!(value, syndic_api_schema::families::mandate::PeriodicLimit { period: _, is_anchored: _, amount: _, count: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::EventJson| matches!(value, syndic_api_schema::families::payment_return::EventJson::PaymentRecalled { payment: _, payer: _, payee: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::EventJson| matches!(value, syndic_api_schema::families::payment_return::EventJson::PaymentReturned { payment: _, payer: _, payee: _, amount: _, sequence: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::InstructionJson| matches!(value, syndic_api_schema::families::payment_return::InstructionJson::Recall { original: _, code: _, reason: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::InstructionJson| matches!(value, syndic_api_schema::families::payment_return::InstructionJson::Send { original: _, amount: _, sequence: _, code: _, reason: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::OriginalPayment| matches!(value, syndic_api_schema::families::payment_return::OriginalPayment { payment: _, payer: _, payee: _, asset: _, amount: _, time: _, end_to_end_id: _, .. });
    let _ = |value: syndic_api_schema::families::payment_return::ReasonCode| matches!(value, syndic_api_schema::families::payment_return::ReasonCode { 0: _, .. });
    let _ = |value: syndic_api_schema::families::payout::EventJson| matches!(value, syndic_api_schema::families::payout::EventJson::Payout { payer: _, payout: _, status: _, .. });
    let _ = |value: syndic_api_schema::families::payout::EventJson| matches!(value, syndic_api_schema::families::payout::EventJson::PayoutChunkDiscarded { payer: _, payout: _, .. });
    let _ = |value: syndic_api_schema::families::payout::EventJson| matches!(value, syndic_api_schema::families::payout::EventJson::PayoutLineRefused { payer: _, payout: _, failure: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Cancel { payer: _, payout: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Chunk { payer: _, payout: _, index: _, chunks: _, path: _, step: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Line { payer: _, payee: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Open { payer: _, run: _, root: _, salt: _, count: _, totals: _, from: _, until: _, all_or_nothing: _, .. });
    let _ = |value: syndic_api_schema::families::payout::LineProofQuery| matches!(value, syndic_api_schema::families::payout::LineProofQuery { payment: _, since: _, .. });
    let _ = |value: syndic_api_schema::families::payout::PayoutPage| matches!(value, syndic_api_schema::families::payout::PayoutPage { payouts: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::payout::PayoutTotal| matches!(value, syndic_api_schema::families::payout::PayoutTotal { asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::payout::PayoutsQuery| matches!(value, syndic_api_schema::families::payout::PayoutsQuery { payer: _, run: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::payout::Payout| matches!(value, syndic_api_schema::families::payout::Payout { payout: _, run: _, status: _, all_or_nothing: _, count: _, paid: _, totals: _, until: _, .. });
    let _ = |value: syndic_api_schema::families::payout::ProvenLine| matches!(value, syndic_api_schema::families::payout::ProvenLine { payment: _, time: _, is_paid: _, payer: _, payee: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::policy::AssetPolicy| matches!(value, syndic_api_schema::families::policy::AssetPolicy { terms: _, is_paused: _, is_redeemed: _, .. });
    let _ = |value: syndic_api_schema::families::policy::EventJson| matches!(value, syndic_api_schema::families::policy::EventJson::Allowed { asset: _, account: _, is_allowed: _, .. });
    let _ = |value: syndic_api_schema::families::policy::EventJson| matches!(value, syndic_api_schema::families::policy::EventJson::ClawedBack { asset: _, account: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::policy::EventJson| matches!(value, syndic_api_schema::families::policy::EventJson::Expired { asset: _, account: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::policy::EventJson| matches!(value, syndic_api_schema::families::policy::EventJson::Paused { asset: _, issuer: _, is_paused: _, .. });
    let _ = |value: syndic_api_schema::families::policy::EventJson| matches!(value, syndic_api_schema::families::policy::EventJson::Set { asset: _, issuer: _, rules: _, .. });
    let _ = |value: syndic_api_schema::families::policy::HolderQuery| matches!(value, syndic_api_schema::families::policy::HolderQuery { account: _, asset: _, .. });
    let _ = |value: syndic_api_schema::families::policy::Holder| matches!(value, syndic_api_schema::families::policy::Holder { is_allowed: _, lots: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Allow { asset: _, account: _, is_allowed: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::ClawBack { asset: _, from: _, to: _, amount: _, reason: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Declare { asset: _, terms: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Expire { asset: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Pause { asset: _, is_paused: _, .. });
    let _ = |value: syndic_api_schema::families::policy::InstructionJson| matches!(value, syndic_api_schema::families::policy::InstructionJson::Renounce { asset: _, power: _, .. });
    let _ = |value: syndic_api_schema::families::policy::PointLot| matches!(value, syndic_api_schema::families::policy::PointLot { amount: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::policy::PointValidity| matches!(value, syndic_api_schema::families::policy::PointValidity { period: _, periods: _, utc_offset: _, .. });
    let _ = |value: syndic_api_schema::families::policy::PolicyTerms| matches!(value, syndic_api_schema::families::policy::PolicyTerms { is_security: _, has_allow_list: _, can_pause: _, can_claw_back: _, kyc_level: _, validity: _, redemption: _, .. });
    let _ = |value: syndic_api_schema::families::policy::RedemptionRight| matches!(value, syndic_api_schema::families::policy::RedemptionRight { currency: _, price: _, from: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::AssetPrefixText| matches!(value, syndic_api_schema::families::restricted_key::AssetPrefixText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::DailyAmount| matches!(value, syndic_api_schema::families::restricted_key::DailyAmount { asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::InstructionJson| matches!(value, syndic_api_schema::families::restricted_key::InstructionJson::Grant { owner: _, key: _, terms: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::InstructionJson| matches!(value, syndic_api_schema::families::restricted_key::InstructionJson::Revoke { owner: _, key: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::KeyLabelText| matches!(value, syndic_api_schema::families::restricted_key::KeyLabelText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::KeyTerms| matches!(value, syndic_api_schema::families::restricted_key::KeyTerms { permissions: _, daily_limits: _, asset_prefix: _, until: _, label: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::RestrictedKeyPage| matches!(value, syndic_api_schema::families::restricted_key::RestrictedKeyPage { keys: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::RestrictedKeysQuery| matches!(value, syndic_api_schema::families::restricted_key::RestrictedKeysQuery { owner: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::restricted_key::RestrictedKey| matches!(value, syndic_api_schema::families::restricted_key::RestrictedKey { key: _, terms: _, spent_today: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::EventJson| matches!(value, syndic_api_schema::families::sealed::EventJson::Registered { institution: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::InstructionJson| matches!(value, syndic_api_schema::families::sealed::InstructionJson::Attach { payer: _, payee: _, note: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::InstructionJson| matches!(value, syndic_api_schema::families::sealed::InstructionJson::Register { institution: _, key: _, auditor: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::SealedEnvelope| matches!(value, syndic_api_schema::families::sealed::SealedEnvelope { reader: _, ciphertext: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::SealedNote| matches!(value, syndic_api_schema::families::sealed::SealedNote { commitment: _, envelopes: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::SealingKeyList| matches!(value, syndic_api_schema::families::sealed::SealingKeyList { institutions: _, .. });
    let _ = |value: syndic_api_schema::families::sealed::SealingKeys| matches!(value, syndic_api_schema::families::sealed::SealingKeys { institution: _, key: _, auditor: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::EventJson| matches!(value, syndic_api_schema::families::settlement::EventJson::Amended { currency: _, debtor: _, creditor: _, number: _, priority: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::EventJson| matches!(value, syndic_api_schema::families::settlement::EventJson::Closed { currency: _, cycle: _, positions: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::EventJson| matches!(value, syndic_api_schema::families::settlement::EventJson::Membership { currency: _, institution: _, is_member: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::EventJson| matches!(value, syndic_api_schema::families::settlement::EventJson::Queued { currency: _, debtor: _, number: _, count: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Close { currency: _, cycle: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Convert { account: _, from_asset: _, to_asset: _, amount: _, receive: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::EndTariff { by: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Join { currency: _, account: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Leave { currency: _, institution: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Limit { currency: _, by: _, counterparty: _, net_debit: _, credit_line: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Open { currency: _, anchor: _, interval: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Owe { currency: _, debtor: _, obligations: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Reprioritise { currency: _, debtor: _, number: _, priority: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Tariff { currency: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Voucher { currency: _, by: _, voucher: _, is_cleared: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::Waive { currency: _, debtor: _, number: _, creditor: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::QueuePlace| matches!(value, syndic_api_schema::families::settlement::QueuePlace { priority: _, number: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::SettlementObligation| matches!(value, syndic_api_schema::families::settlement::SettlementObligation { creditor: _, amount: _, priority: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::SettlementPosition| matches!(value, syndic_api_schema::families::settlement::SettlementPosition { account: _, is_excluded: _, paid: _, received: _, settled: _, queued: _, last_number: _, settled_through: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::SettlementTariff| matches!(value, syndic_api_schema::families::settlement::SettlementTariff { takes: _, gives: _, price: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::BilateralPosition| matches!(value, syndic_api_schema::families::settlement::views::BilateralPosition { counterparty: _, owed: _, net_debit: _, credit_line: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::ClearingMember| matches!(value, syndic_api_schema::families::settlement::views::ClearingMember { institution: _, liquidity: _, bilaterals: _, forecast: _, lacks: _, lacks_alone: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::Clearing| matches!(value, syndic_api_schema::families::settlement::views::Clearing { currency: _, cycle: _, cutoff: _, interval: _, members: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::CycleReport| matches!(value, syndic_api_schema::families::settlement::views::CycleReport { currency: _, cycle: _, closed: _, transaction: _, positions: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::ObligationPage| matches!(value, syndic_api_schema::families::settlement::views::ObligationPage { obligations: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::ObligationsQuery| matches!(value, syndic_api_schema::families::settlement::views::ObligationsQuery { currency: _, debtor: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::PointTariff| matches!(value, syndic_api_schema::families::settlement::views::PointTariff { currency: _, tariff: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::QueuedObligation| matches!(value, syndic_api_schema::families::settlement::views::QueuedObligation { number: _, obligation: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::ReportQuery| matches!(value, syndic_api_schema::families::settlement::views::ReportQuery { currency: _, cycle: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::SettlementQuery| matches!(value, syndic_api_schema::families::settlement::views::SettlementQuery { currency: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::views::TariffQuery| matches!(value, syndic_api_schema::families::settlement::views::TariffQuery { from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::EventJson| matches!(value, syndic_api_schema::families::standing_order::EventJson::StandingOrder { outcome: _, payer: _, reference: _, sequence: _, failure: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::InstructionJson| matches!(value, syndic_api_schema::families::standing_order::InstructionJson::Cancel { payer: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::InstructionJson| matches!(value, syndic_api_schema::families::standing_order::InstructionJson::Create { payer: _, reference: _, terms: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::InstructionJson| matches!(value, syndic_api_schema::families::standing_order::InstructionJson::Run { payer: _, reference: _, sequence: _, terms: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::StandingOrderPage| matches!(value, syndic_api_schema::families::standing_order::StandingOrderPage { standing_orders: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::StandingOrderTerms| matches!(value, syndic_api_schema::families::standing_order::StandingOrderTerms { payee: _, asset: _, amount: _, first: _, period: _, utc_offset: _, count: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::StandingOrdersQuery| matches!(value, syndic_api_schema::families::standing_order::StandingOrdersQuery { payer: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::standing_order::StandingOrder| matches!(value, syndic_api_schema::families::standing_order::StandingOrder { reference: _, terms: _, next_sequence: _, next_due: _, failed: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::AccountEntry| matches!(value, syndic_api_schema::genesis_file::AccountEntry { account: _, keys: _, label: _, holdings: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::AssetEntry| matches!(value, syndic_api_schema::genesis_file::AssetEntry { asset: _, issuer: _, kind: _, decimals: _, name: _, supply_max: _, can_freeze: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::CandidateEntry| matches!(value, syndic_api_schema::genesis_file::CandidateEntry { vote_key: _, reveal_anchor: _, reveal_links: _, reveal_epoch: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::GenesisFileError| matches!(value, syndic_api_schema::genesis_file::GenesisFileError::Format { found: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::GenesisFileError| matches!(value, syndic_api_schema::genesis_file::GenesisFileError::Genesis { 0: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::GenesisFileError| matches!(value, syndic_api_schema::genesis_file::GenesisFileError::Json { 0: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::GenesisFileError| matches!(value, syndic_api_schema::genesis_file::GenesisFileError::Value { place: _, reason: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::GenesisFile| matches!(value, syndic_api_schema::genesis_file::GenesisFile { format: _, name: _, created: _, parameters: _, institutions: _, assets: _, accounts: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::HoldingEntry| matches!(value, syndic_api_schema::genesis_file::HoldingEntry { asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::InstitutionEntry| matches!(value, syndic_api_schema::genesis_file::InstitutionEntry { code: _, name: _, operator: _, node_key: _, candidate: _, stake: _, approvals: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::KeysEntry| matches!(value, syndic_api_schema::genesis_file::KeysEntry { threshold: _, keys: _, .. });
    let _ = |value: syndic_api_schema::genesis_file::ParametersEntry| matches!(value, syndic_api_schema::genesis_file::ParametersEntry { election: _, validators_min: _, validators_max: _, epoch_length: _, leader_timeout: _, leader_timeout_short: _, leader_timeout_max: _, idle_interval: _, clock_drift_max: _, clock_lag_max: _, execution_lag_max: _, block_batches_max: _, block_bytes_max: _, order_retention: _, ids_per_institution_max: _, state_entries_max: _, approval_share: _, proposal_lifetime: _, jail_share: _, protocol: _, protocol_from: _, .. });
    let _ = |value: syndic_api_schema::gift::ClaimedShare| matches!(value, syndic_api_schema::gift::ClaimedShare { by: _, amount: _, at: _, label: _, .. });
    let _ = |value: syndic_api_schema::gift::Gift| matches!(value, syndic_api_schema::gift::Gift { gift: _, status: _, from: _, from_label: _, asset: _, asset_name: _, decimals: _, amount: _, shares: _, shares_left: _, is_random: _, note: _, until: _, claimed: _, returned: _, accounts_sponsored: _, is_paused: _, .. });
    let _ = |value: syndic_api_schema::governance::Ballot| matches!(value, syndic_api_schema::governance::Ballot { institution: _, approves: _, stake: _, .. });
    let _ = |value: syndic_api_schema::governance::Change| matches!(value, syndic_api_schema::governance::Change { kind: _, institution: _, stake: _, node_key: _, operator: _, admission: _, parameters: _, previous: _, asset: _, .. });
    let _ = |value: syndic_api_schema::governance::Difference| matches!(value, syndic_api_schema::governance::Difference { meaning: _, now: _, undo: _, .. });
    let _ = |value: syndic_api_schema::governance::ProposalList| matches!(value, syndic_api_schema::governance::ProposalList { proposals: _, next: _, .. });
    let _ = |value: syndic_api_schema::governance::Proposal| matches!(value, syndic_api_schema::governance::Proposal { number: _, by: _, transaction: _, proposed: _, until: _, reason: _, status: _, decided: _, differences: _, changes: _, votes: _, stake_in_favour: _, stake_against: _, stake_needed: _, final_tally: _, election: _, warnings: _, .. });
    let _ = |value: syndic_api_schema::governance::Tally| matches!(value, syndic_api_schema::governance::Tally { votes: _, stake_in_favour: _, stake_against: _, stake_needed: _, .. });
    let _ = |value: syndic_api_schema::governance::TrialAnswer| matches!(value, syndic_api_schema::governance::TrialAnswer { is_decided_alone: _, election: _, warnings: _, .. });
    let _ = |value: syndic_api_schema::governance::TrialRequest| matches!(value, syndic_api_schema::governance::TrialRequest { by: _, changes: _, .. });
    let _ = |value: syndic_api_schema::institution::InstitutionList| matches!(value, syndic_api_schema::institution::InstitutionList { institutions: _, .. });
    let _ = |value: syndic_api_schema::institution::Institution| matches!(value, syndic_api_schema::institution::Institution { code: _, name: _, status: _, threshold: _, operator_keys: _, node_key: _, vote_key: _, stake: _, approvals: _, ready_in: _, protocol: _, jailed_since: _, barred_by: _, .. });
    let _ = |value: syndic_api_schema::instruction::FieldError| matches!(value, syndic_api_schema::instruction::FieldError::Invalid { field: _, reason: _, .. });
    let _ = |value: syndic_api_schema::instruction::FieldError| matches!(value, syndic_api_schema::instruction::FieldError::Missing { field: _, .. });
    let _ = |value: syndic_api_schema::instruction::FieldError| matches!(value, syndic_api_schema::instruction::FieldError::Unused { field: _, .. });
    let _ = |value: syndic_api_schema::instruction::InstructionFields| matches!(value, syndic_api_schema::instruction::InstructionFields { added: _, kind: _, account: _, keys: _, threshold: _, label: _, grade: _, reason: _, asset: _, issuer: _, asset_kind: _, decimals: _, name: _, supply_max: _, can_freeze: _, from: _, to: _, amount: _, amount_min: _, amount_max: _, keep: _, run: _, order: _, end_to_end_id: _, remittance: _, refundable_until: _, parts: _, payment: _, payment_instruction: _, sequence: _, requirement: _, time_from: _, time_until: _, by: _, document: _, topic: _, supersedes: _, count: _, approvals: _, changes: _, proposal: _, approves: _, candidate: _, protocol: _, reveal_anchor: _, reveal_links: _, reveal_epoch: _, gift: _, shares: _, is_random: _, note: _, offer: _, give: _, want: _, is_divisible: _, auction: _, step: _, start: _, every: _, deposit: _, reveal_until: _, is_second_price: _, seal: _, salt: _, request: _, reference: _, extension: _, terms: _, code: _, sale: _, institution: _, accusation: _, .. });
    let _ = |value: syndic_api_schema::instruction::SplitPart| matches!(value, syndic_api_schema::instruction::SplitPart { to: _, amount: _, basis_points: _, rest: _, .. });
    let _ = |value: syndic_api_schema::lookup::Details| matches!(value, syndic_api_schema::lookup::Details { pays_in: _, receives_in: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::lookup::Lookup| matches!(value, syndic_api_schema::lookup::Lookup { 0: _, .. });
    let _ = |value: syndic_api_schema::number::Whole| matches!(value, syndic_api_schema::number::Whole { 0: _, .. });
    let _ = |value: syndic_api_schema::offer::Leg| matches!(value, syndic_api_schema::offer::Leg { asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::offer::OfferList| matches!(value, syndic_api_schema::offer::OfferList { offers: _, .. });
    let _ = |value: syndic_api_schema::offer::Offer| matches!(value, syndic_api_schema::offer::Offer { offer: _, status: _, from: _, to: _, give: _, want: _, left: _, is_divisible: _, until: _, note: _, taken_by: _, .. });
    let _ = |value: syndic_api_schema::order::OrderQuery| matches!(value, syndic_api_schema::order::OrderQuery { payer: _, run: _, id: _, .. });
    let _ = |value: syndic_api_schema::order::OrderState| matches!(value, syndic_api_schema::order::OrderState { payer: _, run: _, id: _, is_paid: _, transaction: _, instruction: _, height: _, remembered_until: _, .. });
    let _ = |value: syndic_api_schema::order::OrdersAnswer| matches!(value, syndic_api_schema::order::OrdersAnswer { height: _, orders: _, .. });
    let _ = |value: syndic_api_schema::order::OrdersRequest| matches!(value, syndic_api_schema::order::OrdersRequest { orders: _, .. });
    let _ = |value: syndic_api_schema::order::PaidOrderPage| matches!(value, syndic_api_schema::order::PaidOrderPage { orders: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_api_schema::order::PaidOrder| matches!(value, syndic_api_schema::order::PaidOrder { run: _, id: _, payee: _, asset: _, amount: _, end_to_end_id: _, remittance: _, transaction: _, height: _, time: _, .. });
    let _ = |value: syndic_api_schema::page::AfterQuery| matches!(value, syndic_api_schema::page::AfterQuery { after: _, .. });
    let _ = |value: syndic_api_schema::page::BeforeQuery| matches!(value, syndic_api_schema::page::BeforeQuery { before: _, limit: _, .. });
    let _ = |value: syndic_api_schema::page::WaitQuery| matches!(value, syndic_api_schema::page::WaitQuery { wait: _, .. });
    let _ = |value: syndic_api_schema::payment::Movement| matches!(value, syndic_api_schema::payment::Movement { instruction: _, from: _, to: _, asset: _, amount: _, decimals: _, direction: _, counterparty: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::payment_failure::PaymentFailure| matches!(value, syndic_api_schema::payment_failure::PaymentFailure { code: _, cause: _, payment_transaction: _, .. });
    let _ = |value: syndic_api_schema::prepare::PrepareAnswer| matches!(value, syndic_api_schema::prepare::PrepareAnswer { content: _, id: _, signing_bytes: _, signers: _, meaning: _, reference: _, valid_until: _, .. });
    let _ = |value: syndic_api_schema::prepare::PrepareRequest| matches!(value, syndic_api_schema::prepare::PrepareRequest { instructions: _, signers: _, valid_for_seconds: _, valid_until: _, reference: _, .. });
    let _ = |value: syndic_api_schema::problem::Problem| matches!(value, syndic_api_schema::problem::Problem { uri: _, title: _, status: _, detail: _, code: _, instance: _, hint: _, field: _, refusal: _, .. });
    let _ = |value: syndic_api_schema::proof::BalanceProofQuery| matches!(value, syndic_api_schema::proof::BalanceProofQuery { account: _, asset: _, since: _, .. });
    let _ = |value: syndic_api_schema::proof::ProofDocument| matches!(value, syndic_api_schema::proof::ProofDocument { format: _, subject: _, chain: _, epoch: _, height: _, block: _, state_root: _, receipts_root: _, attested_by: _, account: _, asset: _, available: _, held: _, frozen: _, transaction: _, position: _, state: _, refusal: _, postings: _, events: _, line: _, entry: _, proof: _, .. });
    let _ = |value: syndic_api_schema::proof::ReceiptProofQuery| matches!(value, syndic_api_schema::proof::ReceiptProofQuery { transaction: _, since: _, .. });
    let _ = |value: syndic_api_schema::proof::StepList| matches!(value, syndic_api_schema::proof::StepList { steps: _, .. });
    let _ = |value: syndic_api_schema::proof::StepsQuery| matches!(value, syndic_api_schema::proof::StepsQuery { since: _, .. });
    let _ = |value: syndic_api_schema::record::RecordQuery| matches!(value, syndic_api_schema::record::RecordQuery { author: _, document: _, .. });
    let _ = |value: syndic_api_schema::record::Record| matches!(value, syndic_api_schema::record::Record { author: _, document: _, recorded: _, transaction: _, topic: _, supersedes: _, count: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::OperatorSignature| matches!(value, syndic_api_schema::recovery_file::OperatorSignature { key: _, signature: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveredValidator| matches!(value, syndic_api_schema::recovery_file::RecoveredValidator { institution: _, candidate: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveryFileError| matches!(value, syndic_api_schema::recovery_file::RecoveryFileError::Candidate { 0: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveryFileError| matches!(value, syndic_api_schema::recovery_file::RecoveryFileError::Field { field: _, reason: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveryFileError| matches!(value, syndic_api_schema::recovery_file::RecoveryFileError::Form { 0: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveryFileError| matches!(value, syndic_api_schema::recovery_file::RecoveryFileError::Format { 0: _, .. });
    let _ = |value: syndic_api_schema::recovery_file::RecoveryFile| matches!(value, syndic_api_schema::recovery_file::RecoveryFile { format: _, chain: _, number: _, made: _, height: _, block: _, block_epoch: _, validators: _, signatures: _, .. });
    let _ = |value: syndic_api_schema::redemption::RedemptionPage| matches!(value, syndic_api_schema::redemption::RedemptionPage { redemptions: _, next: _, .. });
    let _ = |value: syndic_api_schema::redemption::RedemptionsQuery| matches!(value, syndic_api_schema::redemption::RedemptionsQuery { account: _, sale: _, asset: _, from: _, before: _, limit: _, .. });
    let _ = |value: syndic_api_schema::redemption::Redemption| matches!(value, syndic_api_schema::redemption::Redemption { code: _, status: _, asset: _, name: _, currency: _, holder: _, merchant: _, spend: _, paid: _, sale: _, at: _, reversible_until: _, .. });
    let _ = |value: syndic_api_schema::refusal::Posting| matches!(value, syndic_api_schema::refusal::Posting { instruction: _, account: _, asset: _, amount: _, direction: _, after: _, .. });
    let _ = |value: syndic_api_schema::refusal::Refusal| matches!(value, syndic_api_schema::refusal::Refusal { code: _, instruction: _, message: _, payment_transaction: _, first_payment: _, differs: _, .. });
    let _ = |value: syndic_api_schema::request::PaymentRequest| matches!(value, syndic_api_schema::request::PaymentRequest { request: _, status: _, to: _, to_label: _, asset: _, decimals: _, amount: _, from: _, times: _, paid: _, paid_by: _, paid_at: _, until: _, reference: _, note: _, .. });
    let _ = |value: syndic_api_schema::request::RequestList| matches!(value, syndic_api_schema::request::RequestList { requests: _, .. });
    let _ = |value: syndic_api_schema::request::RequestsQuery| matches!(value, syndic_api_schema::request::RequestsQuery { account: _, .. });
    let _ = |value: syndic_api_schema::status::CallerCredential| matches!(value, syndic_api_schema::status::CallerCredential { role: _, scope: _, .. });
    let _ = |value: syndic_api_schema::status::DiskPart| matches!(value, syndic_api_schema::status::DiskPart { part: _, bytes: _, .. });
    let _ = |value: syndic_api_schema::status::Peer| matches!(value, syndic_api_schema::status::Peer { institution: _, is_connected: _, is_validator: _, is_voting: _, linked_to: _, address: _, height: _, clock_offset_milliseconds: _, last_heard: _, .. });
    let _ = |value: syndic_api_schema::status::ProtocolReport| matches!(value, syndic_api_schema::status::ProtocolReport { in_force: _, known: _, wanted: _, wanted_from: _, wanted_time: _, lacking: _, .. });
    let _ = |value: syndic_api_schema::status::Queue| matches!(value, syndic_api_schema::status::Queue { name: _, length: _, limit: _, .. });
    let _ = |value: syndic_api_schema::status::Status| matches!(value, syndic_api_schema::status::Status { chain: _, name: _, institution: _, version: _, height: _, block: _, state_root: _, block_time: _, block_epoch: _, final_height: _, attested_height: _, epoch: _, protocol: _, view: _, node_time: _, is_synced: _, problem: _, warnings: _, lacks: _, voting: _, clock_offset_milliseconds: _, invalid_batches_of: _, peers: _, views: _, queues: _, disk: _, disk_free_bytes: _, state_entries: _, state_entries_max: _, public_url: _, credential: _, .. });
    let _ = |value: syndic_api_schema::status::ViewReport| matches!(value, syndic_api_schema::status::ViewReport { view: _, leader: _, outcome: _, missing: _, .. });
    let _ = |value: syndic_api_schema::status::Voting| matches!(value, syndic_api_schema::status::Voting { state: _, reason: _, vote_key: _, last_vote_view: _, weight_heard: _, weight_total: _, .. });
    let _ = |value: syndic_api_schema::text::AccountText| matches!(value, syndic_api_schema::text::AccountText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::AssetText| matches!(value, syndic_api_schema::text::AssetText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::DigestText| matches!(value, syndic_api_schema::text::DigestText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::HexText| matches!(value, syndic_api_schema::text::HexText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::Hex| matches!(value, syndic_api_schema::text::Hex { 0: _, .. });
    let _ = |value: syndic_api_schema::text::IdText| matches!(value, syndic_api_schema::text::IdText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::InstitutionText| matches!(value, syndic_api_schema::text::InstitutionText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::PaymentText| matches!(value, syndic_api_schema::text::PaymentText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::PeriodText| matches!(value, syndic_api_schema::text::PeriodText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::PublicKeyText| matches!(value, syndic_api_schema::text::PublicKeyText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::ReasonText| matches!(value, syndic_api_schema::text::ReasonText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::RemittanceText| matches!(value, syndic_api_schema::text::RemittanceText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::RunText| matches!(value, syndic_api_schema::text::RunText { 0: _, .. });
    let _ = |value: syndic_api_schema::text::TopicText| matches!(value, syndic_api_schema::text::TopicText { 0: _, .. });
    let _ = |value: syndic_api_schema::time_text::ChainTime| matches!(value, syndic_api_schema::time_text::ChainTime { chain: _, real: _, .. });
    let _ = |value: syndic_api_schema::transaction::BatchAnswer| matches!(value, syndic_api_schema::transaction::BatchAnswer { items: _, .. });
    let _ = |value: syndic_api_schema::transaction::BatchItem| matches!(value, syndic_api_schema::transaction::BatchItem { id: _, is_accepted: _, problem: _, .. });
    let _ = |value: syndic_api_schema::transaction::BatchRequest| matches!(value, syndic_api_schema::transaction::BatchRequest { transactions: _, .. });
    let _ = |value: syndic_api_schema::transaction::KeySignature| matches!(value, syndic_api_schema::transaction::KeySignature { key: _, signature: _, .. });
    let _ = |value: syndic_api_schema::transaction::StatusesAnswer| matches!(value, syndic_api_schema::transaction::StatusesAnswer { transactions: _, .. });
    let _ = |value: syndic_api_schema::transaction::StatusesRequest| matches!(value, syndic_api_schema::transaction::StatusesRequest { ids: _, wait: _, .. });
    let _ = |value: syndic_api_schema::transaction::SubmitRequest| matches!(value, syndic_api_schema::transaction::SubmitRequest { transaction: _, content: _, signatures: _, .. });
    let _ = |value: syndic_api_schema::transaction::TransactionContent| matches!(value, syndic_api_schema::transaction::TransactionContent { signers: _, valid_until: _, reference: _, instructions: _, meaning: _, .. });
    let _ = |value: syndic_api_schema::transaction::TransactionStatus| matches!(value, syndic_api_schema::transaction::TransactionStatus { id: _, state: _, is_safe_to_repeat: _, height: _, position: _, block: _, time: _, refusal: _, postings: _, content: _, events: _, .. });
    let _ = |value: syndic_api_schema::validator::StakeShare| matches!(value, syndic_api_schema::validator::StakeShare { by: _, stake: _, hundredths: _, .. });
    let _ = |value: syndic_api_schema::validator::ValidatorList| matches!(value, syndic_api_schema::validator::ValidatorList { epoch: _, digest: _, weight_total: _, is_explained: _, next_leaders: _, validators: _, .. });
    let _ = |value: syndic_api_schema::validator::Validator| matches!(value, syndic_api_schema::validator::Validator { index: _, institution: _, vote_key: _, weight: _, stake_behind: _, views_led: _, views_missed: _, recent_missed: _, .. });
    let _ = |value: syndic_api_schema::voucher::Shop| matches!(value, syndic_api_schema::voucher::Shop { account: _, label: _, .. });
    let _ = |value: syndic_api_schema::voucher::ShownVoucher| matches!(value, syndic_api_schema::voucher::ShownVoucher { code: _, status: _, asset: _, amount: _, from: _, until: _, terms: _, redeemed_by: _, redeemed_at: _, paid: _, sale: _, name: _, decimals: _, spend: _, shops: _, .. });
    let _ = |value: syndic_api_schema::voucher::VoucherList| matches!(value, syndic_api_schema::voucher::VoucherList { vouchers: _, next: _, .. });
    let _ = |value: syndic_api_schema::voucher::VoucherTerms| matches!(value, syndic_api_schema::voucher::VoucherTerms { currency: _, worth: _, basis_points: _, spend_min: _, from: _, until: _, redeemers: _, fund: _, reversible: _, passes: _, per_holder: _, group: _, budget: _, .. });
    let _ = |value: syndic_api_schema::voucher::Voucher| matches!(value, syndic_api_schema::voucher::Voucher { asset: _, name: _, issuer: _, decimals: _, terms: _, supply: _, redeemed: _, paid: _, shops: _, .. });
    let _ = |value: syndic_api_schema::wallet::ReservationPage| matches!(value, syndic_api_schema::wallet::ReservationPage { reservations: _, next: _, .. });
    let _ = |value: syndic_api_schema::wallet::ReservationsQuery| matches!(value, syndic_api_schema::wallet::ReservationsQuery { account: _, after: _, .. });
    let _ = |value: syndic_api_schema::wallet::Reservation| matches!(value, syndic_api_schema::wallet::Reservation { name: _, until: _, release: _, .. });
    let _ = |value: syndic_api_schema::wallet::Wallet| matches!(value, syndic_api_schema::wallet::Wallet { accounts: _, .. });
    { use syndic_api_schema::access::MIN_HEIGHT_HEADER; }
    { use syndic_api_schema::access::NotASignedRead; }
    { use syndic_api_schema::access::ReadClaim; }
    { use syndic_api_schema::access::SIGNED_READ_SCHEME; }
    { use syndic_api_schema::access::SignedRead; }
    { use syndic_api_schema::access; }
    { use syndic_api_schema::account::Account; }
    { use syndic_api_schema::account::AccountPage; }
    { use syndic_api_schema::account::AccountStatus::Active; }
    { use syndic_api_schema::account::AccountStatus::Closed; }
    { use syndic_api_schema::account::AccountStatus::Frozen; }
    { use syndic_api_schema::account::AccountStatus; }
    { use syndic_api_schema::account::AccountsAnswer; }
    { use syndic_api_schema::account::AccountsQuery; }
    { use syndic_api_schema::account::AccountsRequest; }
    { use syndic_api_schema::account::Balance; }
    { use syndic_api_schema::account::Balances; }
    { use syndic_api_schema::account::FreezeGrade::HoldAll; }
    { use syndic_api_schema::account::FreezeGrade::HoldNew; }
    { use syndic_api_schema::account::FreezeGrade; }
    { use syndic_api_schema::account::HistoryEntry; }
    { use syndic_api_schema::account::HistoryPage; }
    { use syndic_api_schema::account::RestrictedAccount; }
    { use syndic_api_schema::account::WeightedKey; }
    { use syndic_api_schema::account; }
    { use syndic_api_schema::asset::Asset; }
    { use syndic_api_schema::asset::AssetHolder; }
    { use syndic_api_schema::asset::AssetHolders; }
    { use syndic_api_schema::asset::AssetHoldersQuery; }
    { use syndic_api_schema::asset::AssetKind::Currency; }
    { use syndic_api_schema::asset::AssetKind::Points; }
    { use syndic_api_schema::asset::AssetKind::Voucher; }
    { use syndic_api_schema::asset::AssetKind; }
    { use syndic_api_schema::asset::AssetList; }
    { use syndic_api_schema::asset; }
    { use syndic_api_schema::auction::Auction; }
    { use syndic_api_schema::auction::AuctionKind::Dutch; }
    { use syndic_api_schema::auction::AuctionKind::English; }
    { use syndic_api_schema::auction::AuctionKind::Sealed; }
    { use syndic_api_schema::auction::AuctionKind::SealedSecondPrice; }
    { use syndic_api_schema::auction::AuctionKind; }
    { use syndic_api_schema::auction::AuctionList; }
    { use syndic_api_schema::auction::AuctionStatus::Open; }
    { use syndic_api_schema::auction::AuctionStatus::Revealing; }
    { use syndic_api_schema::auction::AuctionStatus::Sold; }
    { use syndic_api_schema::auction::AuctionStatus::Unsold; }
    { use syndic_api_schema::auction::AuctionStatus; }
    { use syndic_api_schema::auction; }
    { use syndic_api_schema::audit::AssetAudit; }
    { use syndic_api_schema::audit::Audit; }
    { use syndic_api_schema::audit::AuditQuery; }
    { use syndic_api_schema::audit::HistoryTotals; }
    { use syndic_api_schema::audit::InstitutionTotal; }
    { use syndic_api_schema::audit; }
    { use syndic_api_schema::block::Block; }
    { use syndic_api_schema::block::BlockDetail; }
    { use syndic_api_schema::block::BlockPage; }
    { use syndic_api_schema::block::BlockQuery; }
    { use syndic_api_schema::block::BlockTransaction; }
    { use syndic_api_schema::block; }
    { use syndic_api_schema::booking::BOOKINGS; }
    { use syndic_api_schema::booking::BOOKINGS_LIMIT_MAX; }
    { use syndic_api_schema::booking::Booking; }
    { use syndic_api_schema::booking::BookingKind::Agreement; }
    { use syndic_api_schema::booking::BookingKind::Contract; }
    { use syndic_api_schema::booking::BookingKind::DirectDebit; }
    { use syndic_api_schema::booking::BookingKind::DirectDebitRefund; }
    { use syndic_api_schema::booking::BookingKind::Distribution; }
    { use syndic_api_schema::booking::BookingKind::Fx; }
    { use syndic_api_schema::booking::BookingKind::Issuance; }
    { use syndic_api_schema::booking::BookingKind::Other; }
    { use syndic_api_schema::booking::BookingKind::Payout; }
    { use syndic_api_schema::booking::BookingKind::Return; }
    { use syndic_api_schema::booking::BookingKind::Settlement; }
    { use syndic_api_schema::booking::BookingKind::StandingOrder; }
    { use syndic_api_schema::booking::BookingKind::Transfer; }
    { use syndic_api_schema::booking::BookingKind::Unknown; }
    { use syndic_api_schema::booking::BookingKind; }
    { use syndic_api_schema::booking::BookingPage; }
    { use syndic_api_schema::booking::BookingsQuery; }
    { use syndic_api_schema::booking::EVIDENCE_MAX; }
    { use syndic_api_schema::booking::Evidence; }
    { use syndic_api_schema::booking::EvidenceRequest; }
    { use syndic_api_schema::booking::PROOF_TRANSACTIONS; }
    { use syndic_api_schema::booking::TransactionEvidence; }
    { use syndic_api_schema::booking; }
    { use syndic_api_schema::election::Elected; }
    { use syndic_api_schema::election::ElectionQuery; }
    { use syndic_api_schema::election::LeftOut; }
    { use syndic_api_schema::election::LeftOutReason::Barred; }
    { use syndic_api_schema::election::LeftOutReason::Jailed; }
    { use syndic_api_schema::election::LeftOutReason::LessStake; }
    { use syndic_api_schema::election::LeftOutReason::NoElections; }
    { use syndic_api_schema::election::LeftOutReason::NoStake; }
    { use syndic_api_schema::election::LeftOutReason::NotReady; }
    { use syndic_api_schema::election::LeftOutReason::OldProtocol; }
    { use syndic_api_schema::election::LeftOutReason::SittingGoOn; }
    { use syndic_api_schema::election::LeftOutReason::Suspended; }
    { use syndic_api_schema::election::LeftOutReason; }
    { use syndic_api_schema::election::TrialElection; }
    { use syndic_api_schema::election; }
    { use syndic_api_schema::event::CHAIN_HEADER; }
    { use syndic_api_schema::event::CURSOR_HEADER; }
    { use syndic_api_schema::event::Event; }
    { use syndic_api_schema::event::EventKind::Block; }
    { use syndic_api_schema::event::EventKind::Transaction; }
    { use syndic_api_schema::event::EventKind; }
    { use syndic_api_schema::event::EventsQuery; }
    { use syndic_api_schema::event; }
    { use syndic_api_schema::families::AddedInstruction::Agreement; }
    { use syndic_api_schema::families::AddedInstruction::Alias; }
    { use syndic_api_schema::families::AddedInstruction::Attestation; }
    { use syndic_api_schema::families::AddedInstruction::Campaign; }
    { use syndic_api_schema::families::AddedInstruction::Contract; }
    { use syndic_api_schema::families::AddedInstruction::Distribution; }
    { use syndic_api_schema::families::AddedInstruction::Fx; }
    { use syndic_api_schema::families::AddedInstruction::Hold; }
    { use syndic_api_schema::families::AddedInstruction::Idempotency; }
    { use syndic_api_schema::families::AddedInstruction::KeyRecovery; }
    { use syndic_api_schema::families::AddedInstruction::Kyc; }
    { use syndic_api_schema::families::AddedInstruction::Mandate; }
    { use syndic_api_schema::families::AddedInstruction::PaymentReturn; }
    { use syndic_api_schema::families::AddedInstruction::Payout; }
    { use syndic_api_schema::families::AddedInstruction::Policy; }
    { use syndic_api_schema::families::AddedInstruction::RestrictedKey; }
    { use syndic_api_schema::families::AddedInstruction::Sealed; }
    { use syndic_api_schema::families::AddedInstruction::Settlement; }
    { use syndic_api_schema::families::AddedInstruction::StandingOrder; }
    { use syndic_api_schema::families::AddedInstruction; }
    { use syndic_api_schema::families::EventDetail::Agreement; }
    { use syndic_api_schema::families::EventDetail::Alias; }
    { use syndic_api_schema::families::EventDetail::Attestation; }
    { use syndic_api_schema::families::EventDetail::Campaign; }
    { use syndic_api_schema::families::EventDetail::Contract; }
    { use syndic_api_schema::families::EventDetail::Distribution; }
    { use syndic_api_schema::families::EventDetail::Fx; }
    { use syndic_api_schema::families::EventDetail::Hold; }
    { use syndic_api_schema::families::EventDetail::Idempotency; }
    { use syndic_api_schema::families::EventDetail::KeyRecovery; }
    { use syndic_api_schema::families::EventDetail::Kyc; }
    { use syndic_api_schema::families::EventDetail::Mandate; }
    { use syndic_api_schema::families::EventDetail::PaymentReturn; }
    { use syndic_api_schema::families::EventDetail::Payout; }
    { use syndic_api_schema::families::EventDetail::Policy; }
    { use syndic_api_schema::families::EventDetail::RestrictedKey; }
    { use syndic_api_schema::families::EventDetail::Sealed; }
    { use syndic_api_schema::families::EventDetail::Settlement; }
    { use syndic_api_schema::families::EventDetail::StandingOrder; }
    { use syndic_api_schema::families::EventDetail; }
    { use syndic_api_schema::families::ReceiptEvent; }
    { use syndic_api_schema::families::agreement::AGREEMENTS; }
    { use syndic_api_schema::families::agreement::Agreement; }
    { use syndic_api_schema::families::agreement::AgreementChange::Activated; }
    { use syndic_api_schema::families::agreement::AgreementChange::Approved; }
    { use syndic_api_schema::families::agreement::AgreementChange::CancelRequested; }
    { use syndic_api_schema::families::agreement::AgreementChange::Cancelled; }
    { use syndic_api_schema::families::agreement::AgreementChange::Completed; }
    { use syndic_api_schema::families::agreement::AgreementChange::Revealed; }
    { use syndic_api_schema::families::agreement::AgreementChange::Signed; }
    { use syndic_api_schema::families::agreement::AgreementChange; }
    { use syndic_api_schema::families::agreement::AgreementClause; }
    { use syndic_api_schema::families::agreement::AgreementCondition::After; }
    { use syndic_api_schema::families::agreement::AgreementCondition::Approved; }
    { use syndic_api_schema::families::agreement::AgreementCondition::Attested; }
    { use syndic_api_schema::families::agreement::AgreementCondition::Paid; }
    { use syndic_api_schema::families::agreement::AgreementCondition::Performed; }
    { use syndic_api_schema::families::agreement::AgreementCondition::Preimage; }
    { use syndic_api_schema::families::agreement::AgreementCondition; }
    { use syndic_api_schema::families::agreement::AgreementPage; }
    { use syndic_api_schema::families::agreement::AgreementPayment; }
    { use syndic_api_schema::families::agreement::AgreementTerms; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Blocked; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Divided; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Lapsed; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Open; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Performed; }
    { use syndic_api_schema::families::agreement::ClauseOutcome::Returned; }
    { use syndic_api_schema::families::agreement::ClauseOutcome; }
    { use syndic_api_schema::families::agreement::ClauseProgress; }
    { use syndic_api_schema::families::agreement::EventJson::Changed; }
    { use syndic_api_schema::families::agreement::EventJson::Decided; }
    { use syndic_api_schema::families::agreement::EventJson; }
    { use syndic_api_schema::families::agreement::InstructionJson::Approve; }
    { use syndic_api_schema::families::agreement::InstructionJson::Cancel; }
    { use syndic_api_schema::families::agreement::InstructionJson::Divide; }
    { use syndic_api_schema::families::agreement::InstructionJson::Reveal; }
    { use syndic_api_schema::families::agreement::InstructionJson::Run; }
    { use syndic_api_schema::families::agreement::InstructionJson::Sign; }
    { use syndic_api_schema::families::agreement::InstructionJson::Withdraw; }
    { use syndic_api_schema::families::agreement::InstructionJson; }
    { use syndic_api_schema::families::agreement::Wording; }
    { use syndic_api_schema::families::agreement; }
    { use syndic_api_schema::families::alias::ALIASES; }
    { use syndic_api_schema::families::alias::ALIASES_QUERY; }
    { use syndic_api_schema::families::alias::ALIASES_QUERY_MAX; }
    { use syndic_api_schema::families::alias::AliasOwners; }
    { use syndic_api_schema::families::alias::AliasText; }
    { use syndic_api_schema::families::alias::Aliases; }
    { use syndic_api_schema::families::alias::AliasesQuery; }
    { use syndic_api_schema::families::alias::EventJson; }
    { use syndic_api_schema::families::alias::InstructionJson::Add; }
    { use syndic_api_schema::families::alias::InstructionJson::Remove; }
    { use syndic_api_schema::families::alias::InstructionJson; }
    { use syndic_api_schema::families::alias; }
    { use syndic_api_schema::families::approval::PartySignature; }
    { use syndic_api_schema::families::approval::SignedTermsQuery; }
    { use syndic_api_schema::families::approval::Stage::Active; }
    { use syndic_api_schema::families::approval::Stage::Cancelled; }
    { use syndic_api_schema::families::approval::Stage::Completed; }
    { use syndic_api_schema::families::approval::Stage::Draft; }
    { use syndic_api_schema::families::approval::Stage::Expired; }
    { use syndic_api_schema::families::approval::Stage; }
    { use syndic_api_schema::families::approval; }
    { use syndic_api_schema::families::attestation::ATTESTATIONS; }
    { use syndic_api_schema::families::attestation::Attestation; }
    { use syndic_api_schema::families::attestation::AttestationQuery; }
    { use syndic_api_schema::families::attestation::EventJson::Published; }
    { use syndic_api_schema::families::attestation::EventJson; }
    { use syndic_api_schema::families::attestation::InstructionJson::Publish; }
    { use syndic_api_schema::families::attestation::InstructionJson; }
    { use syndic_api_schema::families::attestation; }
    { use syndic_api_schema::families::campaign::CAMPAIGNS; }
    { use syndic_api_schema::families::campaign::CampaignGrant; }
    { use syndic_api_schema::families::campaign::Campaigns; }
    { use syndic_api_schema::families::campaign::CampaignsQuery; }
    { use syndic_api_schema::families::campaign::EventJson::Paused; }
    { use syndic_api_schema::families::campaign::EventJson::Resumed; }
    { use syndic_api_schema::families::campaign::EventJson; }
    { use syndic_api_schema::families::campaign::InstructionJson::Pause; }
    { use syndic_api_schema::families::campaign::InstructionJson::Resume; }
    { use syndic_api_schema::families::campaign::InstructionJson; }
    { use syndic_api_schema::families::campaign; }
    { use syndic_api_schema::families::contract::CONTRACTS; }
    { use syndic_api_schema::families::contract::Contract; }
    { use syndic_api_schema::families::contract::ContractCall; }
    { use syndic_api_schema::families::contract::ContractCap; }
    { use syndic_api_schema::families::contract::ContractChange::Activated; }
    { use syndic_api_schema::families::contract::ContractChange::CancelRequested; }
    { use syndic_api_schema::families::contract::ContractChange::Cancelled; }
    { use syndic_api_schema::families::contract::ContractChange::Completed; }
    { use syndic_api_schema::families::contract::ContractChange::Signed; }
    { use syndic_api_schema::families::contract::ContractChange::Stalled; }
    { use syndic_api_schema::families::contract::ContractChange; }
    { use syndic_api_schema::families::contract::ContractDeposit; }
    { use syndic_api_schema::families::contract::ContractInput::Attestation; }
    { use syndic_api_schema::families::contract::ContractInput::Balance; }
    { use syndic_api_schema::families::contract::ContractInput; }
    { use syndic_api_schema::families::contract::ContractLog; }
    { use syndic_api_schema::families::contract::ContractModule; }
    { use syndic_api_schema::families::contract::ContractPage; }
    { use syndic_api_schema::families::contract::ContractParameter::Account; }
    { use syndic_api_schema::families::contract::ContractParameter::Money; }
    { use syndic_api_schema::families::contract::ContractParameter::Number; }
    { use syndic_api_schema::families::contract::ContractParameter::Time; }
    { use syndic_api_schema::families::contract::ContractParameter; }
    { use syndic_api_schema::families::contract::ContractRecord; }
    { use syndic_api_schema::families::contract::ContractTerms; }
    { use syndic_api_schema::families::contract::EventJson::Changed; }
    { use syndic_api_schema::families::contract::EventJson::Ran; }
    { use syndic_api_schema::families::contract::EventJson::Uploaded; }
    { use syndic_api_schema::families::contract::EventJson; }
    { use syndic_api_schema::families::contract::HeldDeposit; }
    { use syndic_api_schema::families::contract::InstructionJson::Call; }
    { use syndic_api_schema::families::contract::InstructionJson::Cancel; }
    { use syndic_api_schema::families::contract::InstructionJson::Run; }
    { use syndic_api_schema::families::contract::InstructionJson::Sign; }
    { use syndic_api_schema::families::contract::InstructionJson::Stop; }
    { use syndic_api_schema::families::contract::InstructionJson::Upload; }
    { use syndic_api_schema::families::contract::InstructionJson::Withdraw; }
    { use syndic_api_schema::families::contract::InstructionJson; }
    { use syndic_api_schema::families::contract::MODULES; }
    { use syndic_api_schema::families::contract::ModuleQuery; }
    { use syndic_api_schema::families::contract::NameText; }
    { use syndic_api_schema::families::contract::RECORDS; }
    { use syndic_api_schema::families::contract::RecordQuery; }
    { use syndic_api_schema::families::contract::sentences; }
    { use syndic_api_schema::families::contract; }
    { use syndic_api_schema::families::distribution::DISTRIBUTIONS; }
    { use syndic_api_schema::families::distribution::Distribution; }
    { use syndic_api_schema::families::distribution::DistributionQuery; }
    { use syndic_api_schema::families::distribution::DistributionTerms; }
    { use syndic_api_schema::families::distribution::EventJson::Announced; }
    { use syndic_api_schema::families::distribution::EventJson::Cancelled; }
    { use syndic_api_schema::families::distribution::EventJson::Paid; }
    { use syndic_api_schema::families::distribution::EventJson::Unfunded; }
    { use syndic_api_schema::families::distribution::EventJson::Unpaid; }
    { use syndic_api_schema::families::distribution::EventJson; }
    { use syndic_api_schema::families::distribution::InstructionJson::Announce; }
    { use syndic_api_schema::families::distribution::InstructionJson::Cancel; }
    { use syndic_api_schema::families::distribution::InstructionJson::Pay; }
    { use syndic_api_schema::families::distribution::InstructionJson; }
    { use syndic_api_schema::families::distribution::terms_text; }
    { use syndic_api_schema::families::distribution; }
    { use syndic_api_schema::families::fx::EventJson::Paid; }
    { use syndic_api_schema::families::fx::EventJson::Quoted; }
    { use syndic_api_schema::families::fx::EventJson; }
    { use syndic_api_schema::families::fx::FxHop; }
    { use syndic_api_schema::families::fx::FxQuote; }
    { use syndic_api_schema::families::fx::InstructionJson::Pay; }
    { use syndic_api_schema::families::fx::InstructionJson::Quote; }
    { use syndic_api_schema::families::fx::InstructionJson::Withdraw; }
    { use syndic_api_schema::families::fx::InstructionJson; }
    { use syndic_api_schema::families::fx::ListedQuote; }
    { use syndic_api_schema::families::fx::QUOTES; }
    { use syndic_api_schema::families::fx::QuotePage; }
    { use syndic_api_schema::families::fx::QuotesQuery; }
    { use syndic_api_schema::families::fx; }
    { use syndic_api_schema::families::hold::EventJson::Hold; }
    { use syndic_api_schema::families::hold::EventJson; }
    { use syndic_api_schema::families::hold::HOLD; }
    { use syndic_api_schema::families::hold::HOLDS; }
    { use syndic_api_schema::families::hold::Hold; }
    { use syndic_api_schema::families::hold::HoldChange::Captured; }
    { use syndic_api_schema::families::hold::HoldChange::Expired; }
    { use syndic_api_schema::families::hold::HoldChange::Fenced; }
    { use syndic_api_schema::families::hold::HoldChange::Increased; }
    { use syndic_api_schema::families::hold::HoldChange::Released; }
    { use syndic_api_schema::families::hold::HoldChange::Reserved; }
    { use syndic_api_schema::families::hold::HoldChange; }
    { use syndic_api_schema::families::hold::HoldPage; }
    { use syndic_api_schema::families::hold::HoldParty::Payee; }
    { use syndic_api_schema::families::hold::HoldParty::Payer; }
    { use syndic_api_schema::families::hold::HoldParty; }
    { use syndic_api_schema::families::hold::HoldQuery; }
    { use syndic_api_schema::families::hold::HoldReference; }
    { use syndic_api_schema::families::hold::HoldStatus::Captured; }
    { use syndic_api_schema::families::hold::HoldStatus::Expired; }
    { use syndic_api_schema::families::hold::HoldStatus::Fenced; }
    { use syndic_api_schema::families::hold::HoldStatus::Open; }
    { use syndic_api_schema::families::hold::HoldStatus::Released; }
    { use syndic_api_schema::families::hold::HoldStatus; }
    { use syndic_api_schema::families::hold::HoldsQuery; }
    { use syndic_api_schema::families::hold::InstructionJson::Capture; }
    { use syndic_api_schema::families::hold::InstructionJson::Expire; }
    { use syndic_api_schema::families::hold::InstructionJson::Increase; }
    { use syndic_api_schema::families::hold::InstructionJson::Release; }
    { use syndic_api_schema::families::hold::InstructionJson::Reserve; }
    { use syndic_api_schema::families::hold::InstructionJson; }
    { use syndic_api_schema::families::hold; }
    { use syndic_api_schema::families::idempotency::ActorText; }
    { use syndic_api_schema::families::idempotency::EventJson; }
    { use syndic_api_schema::families::idempotency::IdempotencyKeyText; }
    { use syndic_api_schema::families::idempotency::InstructionJson::Claim; }
    { use syndic_api_schema::families::idempotency::InstructionJson; }
    { use syndic_api_schema::families::idempotency::REPEATED; }
    { use syndic_api_schema::families::idempotency; }
    { use syndic_api_schema::families::key_recovery::EventJson; }
    { use syndic_api_schema::families::key_recovery::InstructionJson::Complete; }
    { use syndic_api_schema::families::key_recovery::InstructionJson::Object; }
    { use syndic_api_schema::families::key_recovery::InstructionJson::Start; }
    { use syndic_api_schema::families::key_recovery::InstructionJson::Withdraw; }
    { use syndic_api_schema::families::key_recovery::InstructionJson; }
    { use syndic_api_schema::families::key_recovery::KEY_RECOVERY; }
    { use syndic_api_schema::families::key_recovery::KeyRecovery; }
    { use syndic_api_schema::families::key_recovery; }
    { use syndic_api_schema::families::kyc::EventJson::Checked; }
    { use syndic_api_schema::families::kyc::EventJson::Consented; }
    { use syndic_api_schema::families::kyc::EventJson::Revoked; }
    { use syndic_api_schema::families::kyc::EventJson; }
    { use syndic_api_schema::families::kyc::InstructionJson::Attest; }
    { use syndic_api_schema::families::kyc::InstructionJson::Consent; }
    { use syndic_api_schema::families::kyc::InstructionJson::Rely; }
    { use syndic_api_schema::families::kyc::InstructionJson::Revoke; }
    { use syndic_api_schema::families::kyc::InstructionJson::Withdraw; }
    { use syndic_api_schema::families::kyc::InstructionJson; }
    { use syndic_api_schema::families::kyc::KYC; }
    { use syndic_api_schema::families::kyc::Kyc; }
    { use syndic_api_schema::families::kyc::KycCheck; }
    { use syndic_api_schema::families::kyc::KycConsent; }
    { use syndic_api_schema::families::kyc::KycQuery; }
    { use syndic_api_schema::families::kyc; }
    { use syndic_api_schema::families::mandate::AnnouncedCollection; }
    { use syndic_api_schema::families::mandate::COLLECTIONS_QUERY; }
    { use syndic_api_schema::families::mandate::Ceiling; }
    { use syndic_api_schema::families::mandate::DORMANT_AFTER_DEFAULT; }
    { use syndic_api_schema::families::mandate::EventJson::Mandate; }
    { use syndic_api_schema::families::mandate::EventJson; }
    { use syndic_api_schema::families::mandate::InstructionJson::Amend; }
    { use syndic_api_schema::families::mandate::InstructionJson::Announce; }
    { use syndic_api_schema::families::mandate::InstructionJson::Ceiling; }
    { use syndic_api_schema::families::mandate::InstructionJson::Collect; }
    { use syndic_api_schema::families::mandate::InstructionJson::Grant; }
    { use syndic_api_schema::families::mandate::InstructionJson::Guarantee; }
    { use syndic_api_schema::families::mandate::InstructionJson::Pause; }
    { use syndic_api_schema::families::mandate::InstructionJson::Refund; }
    { use syndic_api_schema::families::mandate::InstructionJson::Refuse; }
    { use syndic_api_schema::families::mandate::InstructionJson::Resume; }
    { use syndic_api_schema::families::mandate::InstructionJson::Revoke; }
    { use syndic_api_schema::families::mandate::InstructionJson::Surrender; }
    { use syndic_api_schema::families::mandate::InstructionJson; }
    { use syndic_api_schema::families::mandate::LimitUsage; }
    { use syndic_api_schema::families::mandate::MANDATES; }
    { use syndic_api_schema::families::mandate::Mandate; }
    { use syndic_api_schema::families::mandate::MandateAction::Amended; }
    { use syndic_api_schema::families::mandate::MandateAction::Announced; }
    { use syndic_api_schema::families::mandate::MandateAction::Collected; }
    { use syndic_api_schema::families::mandate::MandateAction::Granted; }
    { use syndic_api_schema::families::mandate::MandateAction::Guaranteed; }
    { use syndic_api_schema::families::mandate::MandateAction::Paused; }
    { use syndic_api_schema::families::mandate::MandateAction::Refunded; }
    { use syndic_api_schema::families::mandate::MandateAction::Refused; }
    { use syndic_api_schema::families::mandate::MandateAction::Resumed; }
    { use syndic_api_schema::families::mandate::MandateAction::Revoked; }
    { use syndic_api_schema::families::mandate::MandateAction; }
    { use syndic_api_schema::families::mandate::MandateLimits; }
    { use syndic_api_schema::families::mandate::MandatePage; }
    { use syndic_api_schema::families::mandate::MandateScheme::B2b; }
    { use syndic_api_schema::families::mandate::MandateScheme::Core; }
    { use syndic_api_schema::families::mandate::MandateScheme::Once; }
    { use syndic_api_schema::families::mandate::MandateScheme; }
    { use syndic_api_schema::families::mandate::MandateStatus::Active; }
    { use syndic_api_schema::families::mandate::MandateStatus::Dormant; }
    { use syndic_api_schema::families::mandate::MandateStatus::Expired; }
    { use syndic_api_schema::families::mandate::MandateStatus::Paused; }
    { use syndic_api_schema::families::mandate::MandateStatus::Revoked; }
    { use syndic_api_schema::families::mandate::MandateStatus::Used; }
    { use syndic_api_schema::families::mandate::MandateStatus; }
    { use syndic_api_schema::families::mandate::MandateTerms; }
    { use syndic_api_schema::families::mandate::MandatesQuery; }
    { use syndic_api_schema::families::mandate::PeriodicLimit; }
    { use syndic_api_schema::families::mandate; }
    { use syndic_api_schema::families::payment_return::EventJson::PaymentRecalled; }
    { use syndic_api_schema::families::payment_return::EventJson::PaymentReturned; }
    { use syndic_api_schema::families::payment_return::EventJson; }
    { use syndic_api_schema::families::payment_return::InstructionJson::Recall; }
    { use syndic_api_schema::families::payment_return::InstructionJson::Send; }
    { use syndic_api_schema::families::payment_return::InstructionJson; }
    { use syndic_api_schema::families::payment_return::OriginalPayment; }
    { use syndic_api_schema::families::payment_return::ReasonCode; }
    { use syndic_api_schema::families::payment_return; }
    { use syndic_api_schema::families::payout::EventJson::Payout; }
    { use syndic_api_schema::families::payout::EventJson::PayoutChunkDiscarded; }
    { use syndic_api_schema::families::payout::EventJson::PayoutLineRefused; }
    { use syndic_api_schema::families::payout::EventJson; }
    { use syndic_api_schema::families::payout::InstructionJson::Cancel; }
    { use syndic_api_schema::families::payout::InstructionJson::Chunk; }
    { use syndic_api_schema::families::payout::InstructionJson::Line; }
    { use syndic_api_schema::families::payout::InstructionJson::Open; }
    { use syndic_api_schema::families::payout::InstructionJson; }
    { use syndic_api_schema::families::payout::LineProofQuery; }
    { use syndic_api_schema::families::payout::PAYOUTS; }
    { use syndic_api_schema::families::payout::PROOF_LINE; }
    { use syndic_api_schema::families::payout::Payout; }
    { use syndic_api_schema::families::payout::PayoutPage; }
    { use syndic_api_schema::families::payout::PayoutStatus::Cancelled; }
    { use syndic_api_schema::families::payout::PayoutStatus::Committed; }
    { use syndic_api_schema::families::payout::PayoutStatus::Completed; }
    { use syndic_api_schema::families::payout::PayoutStatus::Open; }
    { use syndic_api_schema::families::payout::PayoutStatus; }
    { use syndic_api_schema::families::payout::PayoutStep::Pay; }
    { use syndic_api_schema::families::payout::PayoutStep::Settle; }
    { use syndic_api_schema::families::payout::PayoutStep::Stage; }
    { use syndic_api_schema::families::payout::PayoutStep; }
    { use syndic_api_schema::families::payout::PayoutTotal; }
    { use syndic_api_schema::families::payout::PayoutsQuery; }
    { use syndic_api_schema::families::payout::ProvenLine; }
    { use syndic_api_schema::families::payout; }
    { use syndic_api_schema::families::policy::AssetPolicy; }
    { use syndic_api_schema::families::policy::EventJson::Allowed; }
    { use syndic_api_schema::families::policy::EventJson::ClawedBack; }
    { use syndic_api_schema::families::policy::EventJson::Expired; }
    { use syndic_api_schema::families::policy::EventJson::Paused; }
    { use syndic_api_schema::families::policy::EventJson::Set; }
    { use syndic_api_schema::families::policy::EventJson; }
    { use syndic_api_schema::families::policy::HOLDERS; }
    { use syndic_api_schema::families::policy::Holder; }
    { use syndic_api_schema::families::policy::HolderQuery; }
    { use syndic_api_schema::families::policy::InstructionJson::Allow; }
    { use syndic_api_schema::families::policy::InstructionJson::ClawBack; }
    { use syndic_api_schema::families::policy::InstructionJson::Declare; }
    { use syndic_api_schema::families::policy::InstructionJson::Expire; }
    { use syndic_api_schema::families::policy::InstructionJson::Pause; }
    { use syndic_api_schema::families::policy::InstructionJson::Renounce; }
    { use syndic_api_schema::families::policy::InstructionJson; }
    { use syndic_api_schema::families::policy::IssuerPower::AllowList; }
    { use syndic_api_schema::families::policy::IssuerPower::ClawBack; }
    { use syndic_api_schema::families::policy::IssuerPower::Pause; }
    { use syndic_api_schema::families::policy::IssuerPower; }
    { use syndic_api_schema::families::policy::PointLot; }
    { use syndic_api_schema::families::policy::PointValidity; }
    { use syndic_api_schema::families::policy::PolicyTerms; }
    { use syndic_api_schema::families::policy::RedemptionRight; }
    { use syndic_api_schema::families::policy::rules; }
    { use syndic_api_schema::families::policy; }
    { use syndic_api_schema::families::restricted_key::AssetPrefixText; }
    { use syndic_api_schema::families::restricted_key::DailyAmount; }
    { use syndic_api_schema::families::restricted_key::EventJson; }
    { use syndic_api_schema::families::restricted_key::InstructionJson::Grant; }
    { use syndic_api_schema::families::restricted_key::InstructionJson::Revoke; }
    { use syndic_api_schema::families::restricted_key::InstructionJson; }
    { use syndic_api_schema::families::restricted_key::KeyLabelText; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Auction; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Campaign; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Gift; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Hold; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Offer; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Present; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Read; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Record; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Redeem; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Refund; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Request; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Reverse; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Transfer; }
    { use syndic_api_schema::families::restricted_key::KeyPermission; }
    { use syndic_api_schema::families::restricted_key::KeyTerms; }
    { use syndic_api_schema::families::restricted_key::RESTRICTED_KEYS; }
    { use syndic_api_schema::families::restricted_key::RestrictedKey; }
    { use syndic_api_schema::families::restricted_key::RestrictedKeyPage; }
    { use syndic_api_schema::families::restricted_key::RestrictedKeysQuery; }
    { use syndic_api_schema::families::restricted_key; }
    { use syndic_api_schema::families::sealed::EventJson::Registered; }
    { use syndic_api_schema::families::sealed::EventJson; }
    { use syndic_api_schema::families::sealed::InstructionJson::Attach; }
    { use syndic_api_schema::families::sealed::InstructionJson::Register; }
    { use syndic_api_schema::families::sealed::InstructionJson; }
    { use syndic_api_schema::families::sealed::SEALING_KEYS; }
    { use syndic_api_schema::families::sealed::SealedEnvelope; }
    { use syndic_api_schema::families::sealed::SealedNote; }
    { use syndic_api_schema::families::sealed::SealingKeyList; }
    { use syndic_api_schema::families::sealed::SealingKeys; }
    { use syndic_api_schema::families::sealed; }
    { use syndic_api_schema::families::settlement::EventJson::Amended; }
    { use syndic_api_schema::families::settlement::EventJson::Closed; }
    { use syndic_api_schema::families::settlement::EventJson::Membership; }
    { use syndic_api_schema::families::settlement::EventJson::Queued; }
    { use syndic_api_schema::families::settlement::EventJson; }
    { use syndic_api_schema::families::settlement::InstructionJson::Close; }
    { use syndic_api_schema::families::settlement::InstructionJson::Convert; }
    { use syndic_api_schema::families::settlement::InstructionJson::EndTariff; }
    { use syndic_api_schema::families::settlement::InstructionJson::Join; }
    { use syndic_api_schema::families::settlement::InstructionJson::Leave; }
    { use syndic_api_schema::families::settlement::InstructionJson::Limit; }
    { use syndic_api_schema::families::settlement::InstructionJson::Open; }
    { use syndic_api_schema::families::settlement::InstructionJson::Owe; }
    { use syndic_api_schema::families::settlement::InstructionJson::Reprioritise; }
    { use syndic_api_schema::families::settlement::InstructionJson::Tariff; }
    { use syndic_api_schema::families::settlement::InstructionJson::Voucher; }
    { use syndic_api_schema::families::settlement::InstructionJson::Waive; }
    { use syndic_api_schema::families::settlement::InstructionJson; }
    { use syndic_api_schema::families::settlement::QueuePlace; }
    { use syndic_api_schema::families::settlement::SettlementObligation; }
    { use syndic_api_schema::families::settlement::SettlementPosition; }
    { use syndic_api_schema::families::settlement::SettlementTariff; }
    { use syndic_api_schema::families::settlement::views::BilateralPosition; }
    { use syndic_api_schema::families::settlement::views::Clearing; }
    { use syndic_api_schema::families::settlement::views::ClearingMember; }
    { use syndic_api_schema::families::settlement::views::CycleReport; }
    { use syndic_api_schema::families::settlement::views::OBLIGATIONS; }
    { use syndic_api_schema::families::settlement::views::ObligationPage; }
    { use syndic_api_schema::families::settlement::views::ObligationsQuery; }
    { use syndic_api_schema::families::settlement::views::PointTariff; }
    { use syndic_api_schema::families::settlement::views::QueuedObligation; }
    { use syndic_api_schema::families::settlement::views::REPORTS; }
    { use syndic_api_schema::families::settlement::views::ReportQuery; }
    { use syndic_api_schema::families::settlement::views::SETTLEMENT; }
    { use syndic_api_schema::families::settlement::views::SettlementQuery; }
    { use syndic_api_schema::families::settlement::views::TARIFFS; }
    { use syndic_api_schema::families::settlement::views::TariffQuery; }
    { use syndic_api_schema::families::settlement::views; }
    { use syndic_api_schema::families::settlement; }
    { use syndic_api_schema::families::standing_order::EventJson::StandingOrder; }
    { use syndic_api_schema::families::standing_order::EventJson; }
    { use syndic_api_schema::families::standing_order::InstructionJson::Cancel; }
    { use syndic_api_schema::families::standing_order::InstructionJson::Create; }
    { use syndic_api_schema::families::standing_order::InstructionJson::Run; }
    { use syndic_api_schema::families::standing_order::InstructionJson; }
    { use syndic_api_schema::families::standing_order::STANDING_ORDERS; }
    { use syndic_api_schema::families::standing_order::StandingOrder; }
    { use syndic_api_schema::families::standing_order::StandingOrderOutcome::Created; }
    { use syndic_api_schema::families::standing_order::StandingOrderOutcome::Ended; }
    { use syndic_api_schema::families::standing_order::StandingOrderOutcome::Failed; }
    { use syndic_api_schema::families::standing_order::StandingOrderOutcome::Paid; }
    { use syndic_api_schema::families::standing_order::StandingOrderOutcome; }
    { use syndic_api_schema::families::standing_order::StandingOrderPage; }
    { use syndic_api_schema::families::standing_order::StandingOrderTerms; }
    { use syndic_api_schema::families::standing_order::StandingOrdersQuery; }
    { use syndic_api_schema::families::standing_order; }
    { use syndic_api_schema::families; }
    { use syndic_api_schema::genesis_file::AccountEntry; }
    { use syndic_api_schema::genesis_file::AssetEntry; }
    { use syndic_api_schema::genesis_file::CandidateEntry; }
    { use syndic_api_schema::genesis_file::ElectionEntry::Proportional; }
    { use syndic_api_schema::genesis_file::ElectionEntry::Top; }
    { use syndic_api_schema::genesis_file::ElectionEntry; }
    { use syndic_api_schema::genesis_file::GENESIS_FORMAT; }
    { use syndic_api_schema::genesis_file::GenesisFile; }
    { use syndic_api_schema::genesis_file::GenesisFileError::Format; }
    { use syndic_api_schema::genesis_file::GenesisFileError::Genesis; }
    { use syndic_api_schema::genesis_file::GenesisFileError::Json; }
    { use syndic_api_schema::genesis_file::GenesisFileError::Value; }
    { use syndic_api_schema::genesis_file::GenesisFileError; }
    { use syndic_api_schema::genesis_file::HoldingEntry; }
    { use syndic_api_schema::genesis_file::InstitutionEntry; }
    { use syndic_api_schema::genesis_file::KeysEntry; }
    { use syndic_api_schema::genesis_file::ParametersEntry; }
    { use syndic_api_schema::genesis_file::parse; }
    { use syndic_api_schema::genesis_file::read; }
    { use syndic_api_schema::genesis_file::read_founders; }
    { use syndic_api_schema::genesis_file::to_text; }
    { use syndic_api_schema::genesis_file; }
    { use syndic_api_schema::gift::ClaimedShare; }
    { use syndic_api_schema::gift::Gift; }
    { use syndic_api_schema::gift::GiftStatus::Claimed; }
    { use syndic_api_schema::gift::GiftStatus::Open; }
    { use syndic_api_schema::gift::GiftStatus::Over; }
    { use syndic_api_schema::gift::GiftStatus; }
    { use syndic_api_schema::gift; }
    { use syndic_api_schema::governance::Ballot; }
    { use syndic_api_schema::governance::Change; }
    { use syndic_api_schema::governance::ChangeKind::Admit; }
    { use syndic_api_schema::governance::ChangeKind::Reinstate; }
    { use syndic_api_schema::governance::ChangeKind::Remove; }
    { use syndic_api_schema::governance::ChangeKind::ReserveAssetCode; }
    { use syndic_api_schema::governance::ChangeKind::SetNodeKey; }
    { use syndic_api_schema::governance::ChangeKind::SetOperatorKeys; }
    { use syndic_api_schema::governance::ChangeKind::SetParameters; }
    { use syndic_api_schema::governance::ChangeKind::SetStake; }
    { use syndic_api_schema::governance::ChangeKind::Suspend; }
    { use syndic_api_schema::governance::ChangeKind; }
    { use syndic_api_schema::governance::Difference; }
    { use syndic_api_schema::governance::Proposal; }
    { use syndic_api_schema::governance::ProposalList; }
    { use syndic_api_schema::governance::ProposalStatus::Enacted; }
    { use syndic_api_schema::governance::ProposalStatus::Expired; }
    { use syndic_api_schema::governance::ProposalStatus::Open; }
    { use syndic_api_schema::governance::ProposalStatus::Rejected; }
    { use syndic_api_schema::governance::ProposalStatus::Void; }
    { use syndic_api_schema::governance::ProposalStatus; }
    { use syndic_api_schema::governance::Tally; }
    { use syndic_api_schema::governance::TrialAnswer; }
    { use syndic_api_schema::governance::TrialRequest; }
    { use syndic_api_schema::governance; }
    { use syndic_api_schema::institution::Institution; }
    { use syndic_api_schema::institution::InstitutionList; }
    { use syndic_api_schema::institution::InstitutionStatus::Active; }
    { use syndic_api_schema::institution::InstitutionStatus::Removed; }
    { use syndic_api_schema::institution::InstitutionStatus::Suspended; }
    { use syndic_api_schema::institution::InstitutionStatus; }
    { use syndic_api_schema::institution; }
    { use syndic_api_schema::instruction::FieldError::Invalid; }
    { use syndic_api_schema::instruction::FieldError::Missing; }
    { use syndic_api_schema::instruction::FieldError::Unused; }
    { use syndic_api_schema::instruction::FieldError; }
    { use syndic_api_schema::instruction::InstructionFields; }
    { use syndic_api_schema::instruction::InstructionKind::AccountClose; }
    { use syndic_api_schema::instruction::InstructionKind::AccountFreeze; }
    { use syndic_api_schema::instruction::InstructionKind::AccountLabel; }
    { use syndic_api_schema::instruction::InstructionKind::AccountOpen; }
    { use syndic_api_schema::instruction::InstructionKind::AccountSetKeys; }
    { use syndic_api_schema::instruction::InstructionKind::AccountUnfreeze; }
    { use syndic_api_schema::instruction::InstructionKind::Accuse; }
    { use syndic_api_schema::instruction::InstructionKind::Added; }
    { use syndic_api_schema::instruction::InstructionKind::AssetBurn; }
    { use syndic_api_schema::instruction::InstructionKind::AssetCreate; }
    { use syndic_api_schema::instruction::InstructionKind::AssetFreezeHolder; }
    { use syndic_api_schema::instruction::InstructionKind::AssetMint; }
    { use syndic_api_schema::instruction::InstructionKind::AuctionBid; }
    { use syndic_api_schema::instruction::InstructionKind::AuctionCreate; }
    { use syndic_api_schema::instruction::InstructionKind::AuctionReveal; }
    { use syndic_api_schema::instruction::InstructionKind::AuctionSeal; }
    { use syndic_api_schema::instruction::InstructionKind::AuctionSettle; }
    { use syndic_api_schema::instruction::InstructionKind::Delegate; }
    { use syndic_api_schema::instruction::InstructionKind::GiftClaim; }
    { use syndic_api_schema::instruction::InstructionKind::GiftCreate; }
    { use syndic_api_schema::instruction::InstructionKind::GiftReturn; }
    { use syndic_api_schema::instruction::InstructionKind::OfferCreate; }
    { use syndic_api_schema::instruction::InstructionKind::OfferReturn; }
    { use syndic_api_schema::instruction::InstructionKind::OfferTake; }
    { use syndic_api_schema::instruction::InstructionKind::Propose; }
    { use syndic_api_schema::instruction::InstructionKind::Ready; }
    { use syndic_api_schema::instruction::InstructionKind::RecordBatch; }
    { use syndic_api_schema::instruction::InstructionKind::RecordPut; }
    { use syndic_api_schema::instruction::InstructionKind::Refund; }
    { use syndic_api_schema::instruction::InstructionKind::RequestCancel; }
    { use syndic_api_schema::instruction::InstructionKind::RequestCreate; }
    { use syndic_api_schema::instruction::InstructionKind::RequestPay; }
    { use syndic_api_schema::instruction::InstructionKind::Require; }
    { use syndic_api_schema::instruction::InstructionKind::Split; }
    { use syndic_api_schema::instruction::InstructionKind::Sponsor; }
    { use syndic_api_schema::instruction::InstructionKind::Stand; }
    { use syndic_api_schema::instruction::InstructionKind::Transfer; }
    { use syndic_api_schema::instruction::InstructionKind::Unjail; }
    { use syndic_api_schema::instruction::InstructionKind::Vote; }
    { use syndic_api_schema::instruction::InstructionKind::VoucherAccept; }
    { use syndic_api_schema::instruction::InstructionKind::VoucherReverse; }
    { use syndic_api_schema::instruction::InstructionKind::VoucherShow; }
    { use syndic_api_schema::instruction::InstructionKind::VoucherTerms; }
    { use syndic_api_schema::instruction::InstructionKind::VoucherWithdraw; }
    { use syndic_api_schema::instruction::InstructionKind; }
    { use syndic_api_schema::instruction::RequirementKind::AccountActive; }
    { use syndic_api_schema::instruction::RequirementKind::BalanceAtLeast; }
    { use syndic_api_schema::instruction::RequirementKind::BalanceAtMost; }
    { use syndic_api_schema::instruction::RequirementKind::SupplyIs; }
    { use syndic_api_schema::instruction::RequirementKind::Time; }
    { use syndic_api_schema::instruction::RequirementKind; }
    { use syndic_api_schema::instruction::SplitPart; }
    { use syndic_api_schema::instruction::actor_text; }
    { use syndic_api_schema::instruction::amount_text; }
    { use syndic_api_schema::instruction::change_meaning; }
    { use syndic_api_schema::instruction::describe; }
    { use syndic_api_schema::instruction::details; }
    { use syndic_api_schema::instruction::document_text; }
    { use syndic_api_schema::instruction::explain; }
    { use syndic_api_schema::instruction::instruction_schemas; }
    { use syndic_api_schema::instruction::meaning; }
    { use syndic_api_schema::instruction::parse_actor; }
    { use syndic_api_schema::instruction::parse_document; }
    { use syndic_api_schema::instruction::summary; }
    { use syndic_api_schema::instruction::weighted_keys; }
    { use syndic_api_schema::instruction; }
    { use syndic_api_schema::lookup::Details; }
    { use syndic_api_schema::lookup::Lookup; }
    { use syndic_api_schema::lookup; }
    { use syndic_api_schema::mirror::Read; }
    { use syndic_api_schema::mirror::Written; }
    { use syndic_api_schema::mirror; }
    { use syndic_api_schema::number::NotWhole; }
    { use syndic_api_schema::number::Whole; }
    { use syndic_api_schema::number; }
    { use syndic_api_schema::offer::Leg; }
    { use syndic_api_schema::offer::Offer; }
    { use syndic_api_schema::offer::OfferList; }
    { use syndic_api_schema::offer::OfferStatus::Open; }
    { use syndic_api_schema::offer::OfferStatus::Over; }
    { use syndic_api_schema::offer::OfferStatus::Taken; }
    { use syndic_api_schema::offer::OfferStatus; }
    { use syndic_api_schema::offer::id_text; }
    { use syndic_api_schema::offer::parse_id; }
    { use syndic_api_schema::offer; }
    { use syndic_api_schema::order::ORDERS_QUERY_MAX; }
    { use syndic_api_schema::order::OrderQuery; }
    { use syndic_api_schema::order::OrderState; }
    { use syndic_api_schema::order::OrdersAnswer; }
    { use syndic_api_schema::order::OrdersRequest; }
    { use syndic_api_schema::order::PaidOrder; }
    { use syndic_api_schema::order::PaidOrderPage; }
    { use syndic_api_schema::order; }
    { use syndic_api_schema::page::AfterQuery; }
    { use syndic_api_schema::page::BeforeQuery; }
    { use syndic_api_schema::page::PAGE_LIMIT_DEFAULT; }
    { use syndic_api_schema::page::PAGE_LIMIT_MAX; }
    { use syndic_api_schema::page::WAIT_MILLISECONDS_MAX; }
    { use syndic_api_schema::page::WaitQuery; }
    { use syndic_api_schema::page; }
    { use syndic_api_schema::payment::Movement; }
    { use syndic_api_schema::payment; }
    { use syndic_api_schema::payment_failure::PaymentFailure; }
    { use syndic_api_schema::payment_failure; }
    { use syndic_api_schema::prepare::PrepareAnswer; }
    { use syndic_api_schema::prepare::PrepareRequest; }
    { use syndic_api_schema::prepare::VALID_FOR_SECONDS_DEFAULT; }
    { use syndic_api_schema::prepare::VALID_FOR_SECONDS_MAX; }
    { use syndic_api_schema::prepare; }
    { use syndic_api_schema::problem::PROBLEM_MEDIA_TYPE; }
    { use syndic_api_schema::problem::Problem; }
    { use syndic_api_schema::problem::ProblemKind::Duplicate; }
    { use syndic_api_schema::problem::ProblemKind::Expired; }
    { use syndic_api_schema::problem::ProblemKind::Failed; }
    { use syndic_api_schema::problem::ProblemKind::Malformed; }
    { use syndic_api_schema::problem::ProblemKind::NotAllowed; }
    { use syndic_api_schema::problem::ProblemKind::NotFound; }
    { use syndic_api_schema::problem::ProblemKind::NotReady; }
    { use syndic_api_schema::problem::ProblemKind::RefusedDryRun; }
    { use syndic_api_schema::problem::ProblemKind::TooFarAhead; }
    { use syndic_api_schema::problem::ProblemKind::TryLater; }
    { use syndic_api_schema::problem::ProblemKind; }
    { use syndic_api_schema::problem; }
    { use syndic_api_schema::proof::BalanceProofQuery; }
    { use syndic_api_schema::proof::PROOF_FORMAT; }
    { use syndic_api_schema::proof::PROOF_FORMAT_2; }
    { use syndic_api_schema::proof::ProofDocument; }
    { use syndic_api_schema::proof::ProofSubject::Balance; }
    { use syndic_api_schema::proof::ProofSubject::PayoutLine; }
    { use syndic_api_schema::proof::ProofSubject::Receipt; }
    { use syndic_api_schema::proof::ProofSubject::State; }
    { use syndic_api_schema::proof::ProofSubject; }
    { use syndic_api_schema::proof::ReceiptProofQuery; }
    { use syndic_api_schema::proof::StepList; }
    { use syndic_api_schema::proof::StepsQuery; }
    { use syndic_api_schema::proof; }
    { use syndic_api_schema::record::Record; }
    { use syndic_api_schema::record::RecordQuery; }
    { use syndic_api_schema::record; }
    { use syndic_api_schema::recovery_file::OperatorSignature; }
    { use syndic_api_schema::recovery_file::RecoveredValidator; }
    { use syndic_api_schema::recovery_file::RecoveryFile; }
    { use syndic_api_schema::recovery_file::RecoveryFileError::Candidate; }
    { use syndic_api_schema::recovery_file::RecoveryFileError::Field; }
    { use syndic_api_schema::recovery_file::RecoveryFileError::Form; }
    { use syndic_api_schema::recovery_file::RecoveryFileError::Format; }
    { use syndic_api_schema::recovery_file::RecoveryFileError; }
    { use syndic_api_schema::recovery_file; }
    { use syndic_api_schema::redemption::REDEMPTIONS; }
    { use syndic_api_schema::redemption::Redemption; }
    { use syndic_api_schema::redemption::RedemptionPage; }
    { use syndic_api_schema::redemption::RedemptionsQuery; }
    { use syndic_api_schema::redemption; }
    { use syndic_api_schema::refusal::Direction::Credit; }
    { use syndic_api_schema::refusal::Direction::Debit; }
    { use syndic_api_schema::refusal::Direction; }
    { use syndic_api_schema::refusal::ORDER_REPEATED; }
    { use syndic_api_schema::refusal::Posting; }
    { use syndic_api_schema::refusal::REFERENCE_REUSED; }
    { use syndic_api_schema::refusal::Refusal; }
    { use syndic_api_schema::refusal::RefusalCode; }
    { use syndic_api_schema::refusal; }
    { use syndic_api_schema::request::PaymentRequest; }
    { use syndic_api_schema::request::RequestList; }
    { use syndic_api_schema::request::RequestStatus::Open; }
    { use syndic_api_schema::request::RequestStatus::Over; }
    { use syndic_api_schema::request::RequestStatus::Paid; }
    { use syndic_api_schema::request::RequestStatus; }
    { use syndic_api_schema::request::RequestsQuery; }
    { use syndic_api_schema::request; }
    { use syndic_api_schema::routes::ACCOUNT; }
    { use syndic_api_schema::routes::ACCOUNTS; }
    { use syndic_api_schema::routes::ACCOUNTS_QUERY; }
    { use syndic_api_schema::routes::ACCOUNT_BALANCES; }
    { use syndic_api_schema::routes::ACCOUNT_HISTORY; }
    { use syndic_api_schema::routes::ACCOUNT_ORDERS; }
    { use syndic_api_schema::routes::ASSET; }
    { use syndic_api_schema::routes::ASSETS; }
    { use syndic_api_schema::routes::ASSET_HOLDERS; }
    { use syndic_api_schema::routes::AUCTION; }
    { use syndic_api_schema::routes::AUCTIONS; }
    { use syndic_api_schema::routes::AUDIT; }
    { use syndic_api_schema::routes::BLOCK; }
    { use syndic_api_schema::routes::BLOCKS; }
    { use syndic_api_schema::routes::ELECTION; }
    { use syndic_api_schema::routes::EVENTS; }
    { use syndic_api_schema::routes::GENESIS; }
    { use syndic_api_schema::routes::GIFT; }
    { use syndic_api_schema::routes::INSTITUTIONS; }
    { use syndic_api_schema::routes::OFFER; }
    { use syndic_api_schema::routes::OFFERS; }
    { use syndic_api_schema::routes::ORDERS; }
    { use syndic_api_schema::routes::ORDERS_QUERY; }
    { use syndic_api_schema::routes::PARAMETERS; }
    { use syndic_api_schema::routes::PROOF_BALANCE; }
    { use syndic_api_schema::routes::PROOF_RECEIPT; }
    { use syndic_api_schema::routes::PROOF_STEPS; }
    { use syndic_api_schema::routes::PROPOSAL; }
    { use syndic_api_schema::routes::PROPOSALS; }
    { use syndic_api_schema::routes::PROPOSALS_TRIAL; }
    { use syndic_api_schema::routes::RECORDS; }
    { use syndic_api_schema::routes::REQUEST; }
    { use syndic_api_schema::routes::REQUESTS; }
    { use syndic_api_schema::routes::SHOWN; }
    { use syndic_api_schema::routes::STATUS; }
    { use syndic_api_schema::routes::TRANSACTION; }
    { use syndic_api_schema::routes::TRANSACTIONS; }
    { use syndic_api_schema::routes::TRANSACTIONS_BATCH; }
    { use syndic_api_schema::routes::TRANSACTIONS_PREPARE; }
    { use syndic_api_schema::routes::TRANSACTIONS_QUERY; }
    { use syndic_api_schema::routes::VALIDATORS; }
    { use syndic_api_schema::routes::VOUCHER; }
    { use syndic_api_schema::routes::VOUCHERS; }
    { use syndic_api_schema::routes::escape; }
    { use syndic_api_schema::routes::path; }
    { use syndic_api_schema::routes; }
    { use syndic_api_schema::status::CallerCredential; }
    { use syndic_api_schema::status::DiskPart; }
    { use syndic_api_schema::status::Peer; }
    { use syndic_api_schema::status::ProtocolReport; }
    { use syndic_api_schema::status::Queue; }
    { use syndic_api_schema::status::Status; }
    { use syndic_api_schema::status::ViewOutcome::Finalized; }
    { use syndic_api_schema::status::ViewOutcome::Notarized; }
    { use syndic_api_schema::status::ViewOutcome::Nullified; }
    { use syndic_api_schema::status::ViewOutcome::Open; }
    { use syndic_api_schema::status::ViewOutcome; }
    { use syndic_api_schema::status::ViewReport; }
    { use syndic_api_schema::status::Voting; }
    { use syndic_api_schema::status::VotingState::NotVoting; }
    { use syndic_api_schema::status::VotingState::Observer; }
    { use syndic_api_schema::status::VotingState::Voting; }
    { use syndic_api_schema::status::VotingState; }
    { use syndic_api_schema::status; }
    { use syndic_api_schema::text::AccountText; }
    { use syndic_api_schema::text::AssetText; }
    { use syndic_api_schema::text::DigestText; }
    { use syndic_api_schema::text::Hex; }
    { use syndic_api_schema::text::HexText; }
    { use syndic_api_schema::text::IdText; }
    { use syndic_api_schema::text::InstitutionText; }
    { use syndic_api_schema::text::PaymentText; }
    { use syndic_api_schema::text::PeriodText; }
    { use syndic_api_schema::text::PublicKeyText; }
    { use syndic_api_schema::text::ReasonText; }
    { use syndic_api_schema::text::RemittanceText; }
    { use syndic_api_schema::text::RunText; }
    { use syndic_api_schema::text::TopicText; }
    { use syndic_api_schema::text; }
    { use syndic_api_schema::time_text::ChainTime; }
    { use syndic_api_schema::time_text::duration; }
    { use syndic_api_schema::time_text::time; }
    { use syndic_api_schema::time_text::utc; }
    { use syndic_api_schema::time_text; }
    { use syndic_api_schema::transaction::BATCH_SUBMIT_MAX; }
    { use syndic_api_schema::transaction::BatchAnswer; }
    { use syndic_api_schema::transaction::BatchItem; }
    { use syndic_api_schema::transaction::BatchRequest; }
    { use syndic_api_schema::transaction::Direction; }
    { use syndic_api_schema::transaction::KeySignature; }
    { use syndic_api_schema::transaction::Posting; }
    { use syndic_api_schema::transaction::Refusal; }
    { use syndic_api_schema::transaction::StatusesAnswer; }
    { use syndic_api_schema::transaction::StatusesRequest; }
    { use syndic_api_schema::transaction::SubmitRequest; }
    { use syndic_api_schema::transaction::TransactionContent; }
    { use syndic_api_schema::transaction::TransactionState::Applied; }
    { use syndic_api_schema::transaction::TransactionState::Expired; }
    { use syndic_api_schema::transaction::TransactionState::Refused; }
    { use syndic_api_schema::transaction::TransactionState::Unknown; }
    { use syndic_api_schema::transaction::TransactionState; }
    { use syndic_api_schema::transaction::TransactionStatus; }
    { use syndic_api_schema::transaction; }
    { use syndic_api_schema::validator::StakeShare; }
    { use syndic_api_schema::validator::Validator; }
    { use syndic_api_schema::validator::ValidatorList; }
    { use syndic_api_schema::validator; }
    { use syndic_api_schema::voucher::Shop; }
    { use syndic_api_schema::voucher::ShownStatus::Open; }
    { use syndic_api_schema::voucher::ShownStatus::Redeemed; }
    { use syndic_api_schema::voucher::ShownStatus::Reversed; }
    { use syndic_api_schema::voucher::ShownStatus::Withdrawn; }
    { use syndic_api_schema::voucher::ShownStatus; }
    { use syndic_api_schema::voucher::ShownVoucher; }
    { use syndic_api_schema::voucher::Voucher; }
    { use syndic_api_schema::voucher::VoucherList; }
    { use syndic_api_schema::voucher::VoucherTerms; }
    { use syndic_api_schema::voucher; }
    { use syndic_api_schema::wallet::RESERVATIONS; }
    { use syndic_api_schema::wallet::Reservation; }
    { use syndic_api_schema::wallet::ReservationPage; }
    { use syndic_api_schema::wallet::ReservationsQuery; }
    { use syndic_api_schema::wallet::WALLET; }
    { use syndic_api_schema::wallet::Wallet; }
    { use syndic_api_schema::wallet; }
}
fn syndic_cli() {
    let _ = syndic_cli::decoders::KeyFiles::examples;
    let _ = syndic_cli::decoders::KeyFiles::of;
    let _ = syndic_cli::decoders::KeyFiles::read;
    let _ = syndic_cli::decoders::OrderFiles::of;
    let _ = syndic_cli::decoders::OrderFiles::read;
    { use syndic_cli::decoders::KeyFiles; }
    { use syndic_cli::decoders::OrderFiles; }
    { use syndic_cli::decoders::cells; }
    { use syndic_cli::decoders::genesis_description; }
    { use syndic_cli::decoders::gift_link; }
    { use syndic_cli::decoders::iso_20022; }
    { use syndic_cli::decoders::journal; }
    { use syndic_cli::decoders::layout; }
    { use syndic_cli::decoders::text; }
    { use syndic_cli::decoders; }
    { use syndic_cli::run; }
}
fn syndic_client() {
    let _ = syndic_client::checkpoint::Checkpoint::of;
    let _ = syndic_client::checkpoint::Checkpoint::read;
    let _ = syndic_client::checkpoint::Checkpoint::to_text;
    let _ = syndic_client::client::Client::account;
    let _ = syndic_client::client::Client::accounts;
    let _ = syndic_client::client::Client::asset;
    let _ = syndic_client::client::Client::assets;
    let _ = syndic_client::client::Client::auction;
    let _ = syndic_client::client::Client::auctions;
    let _ = syndic_client::client::Client::audit;
    let _ = syndic_client::client::Client::balances;
    let _ = syndic_client::client::Client::block;
    let _ = syndic_client::client::Client::block_from;
    let _ = syndic_client::client::Client::blocks;
    let _ = syndic_client::client::Client::build_and_sign;
    let _ = syndic_client::client::Client::chain;
    let _ = syndic_client::client::Client::events;
    let _ = syndic_client::client::Client::events_of;
    let _ = syndic_client::client::Client::follow;
    let _ = syndic_client::client::Client::genesis;
    let _ = syndic_client::client::Client::gift;
    let _ = syndic_client::client::Client::history;
    let _ = syndic_client::client::Client::institutions;
    let _ = syndic_client::client::Client::new;
    let _ = syndic_client::client::Client::node;
    let _ = syndic_client::client::Client::node_at;
    let _ = syndic_client::client::Client::nodes;
    let _ = syndic_client::client::Client::of_nodes;
    let _ = syndic_client::client::Client::offer;
    let _ = syndic_client::client::Client::offers;
    let _ = syndic_client::client::Client::orders;
    let _ = syndic_client::client::Client::paid_orders;
    let _ = syndic_client::client::Client::parameters;
    let _ = syndic_client::client::Client::prepare;
    let _ = syndic_client::client::Client::proposal;
    let _ = syndic_client::client::Client::proposal_of;
    let _ = syndic_client::client::Client::proposals;
    let _ = syndic_client::client::Client::prove_balance;
    let _ = syndic_client::client::Client::prove_receipt;
    let _ = syndic_client::client::Client::record;
    let _ = syndic_client::client::Client::request;
    let _ = syndic_client::client::Client::requests;
    let _ = syndic_client::client::Client::require_height;
    let _ = syndic_client::client::Client::send;
    let _ = syndic_client::client::Client::send_batch;
    let _ = syndic_client::client::Client::send_batch_to;
    let _ = syndic_client::client::Client::shown;
    let _ = syndic_client::client::Client::status;
    let _ = syndic_client::client::Client::submit;
    let _ = syndic_client::client::Client::submit_again;
    let _ = syndic_client::client::Client::transaction;
    let _ = syndic_client::client::Client::transactions;
    let _ = syndic_client::client::Client::transactions_of;
    let _ = syndic_client::client::Client::trial_election;
    let _ = syndic_client::client::Client::try_proposal;
    let _ = syndic_client::client::Client::use_next_node;
    let _ = syndic_client::client::Client::validators;
    let _ = syndic_client::client::Client::voucher;
    let _ = syndic_client::client::Client::vouchers;
    let _ = syndic_client::client::Client::with_options;
    let _ = syndic_client::client::ClientError::problem;
    let _ = syndic_client::client::ClientOptions::ca;
    let _ = syndic_client::client::ClientOptions::client_certificate;
    let _ = syndic_client::client::ClientOptions::read_as;
    let _ = syndic_client::client::ClientOptions::token;
    let _ = syndic_client::events::Events::connect;
    let _ = syndic_client::events::Events::next;
    let _ = syndic_client::profile::Profile::client;
    let _ = syndic_client::profile::Profile::named;
    let _ = syndic_client::profile::Profile::options;
    let _ = syndic_client::profile::Profile::resolve_in;
    let _ = syndic_client::transaction_file::TransactionFile::combine;
    let _ = syndic_client::transaction_file::TransactionFile::content;
    let _ = syndic_client::transaction_file::TransactionFile::missing;
    let _ = syndic_client::transaction_file::TransactionFile::new;
    let _ = syndic_client::transaction_file::TransactionFile::parse;
    let _ = syndic_client::transaction_file::TransactionFile::sign;
    let _ = syndic_client::transaction_file::TransactionFile::signed;
    let _ = syndic_client::transaction_file::TransactionFile::to_text;
    let _ = |value: syndic_client::checkpoint::CheckpointValidator| matches!(value, syndic_client::checkpoint::CheckpointValidator { institution: _, vote_key: _, weight: _, .. });
    let _ = |value: syndic_client::checkpoint::Checkpoint| matches!(value, syndic_client::checkpoint::Checkpoint { format: _, chain: _, epoch: _, fingerprint: _, validators: _, set: _, .. });
    let _ = |value: syndic_client::client::ClientError| matches!(value, syndic_client::client::ClientError::Address { url: _, .. });
    let _ = |value: syndic_client::client::ClientError| matches!(value, syndic_client::client::ClientError::Answer { url: _, reason: _, .. });
    let _ = |value: syndic_client::client::ClientError| matches!(value, syndic_client::client::ClientError::Interrupted { url: _, reason: _, .. });
    let _ = |value: syndic_client::client::ClientError| matches!(value, syndic_client::client::ClientError::Problem { 0: _, .. });
    let _ = |value: syndic_client::client::ClientError| matches!(value, syndic_client::client::ClientError::Unreachable { url: _, reason: _, .. });
    let _ = |value: syndic_client::client::FollowError| matches!(value, syndic_client::client::FollowError::Client { 0: _, .. });
    let _ = |value: syndic_client::client::FollowError| matches!(value, syndic_client::client::FollowError::NoStep { 0: _, .. });
    let _ = |value: syndic_client::client::FollowError| matches!(value, syndic_client::client::FollowError::OtherChain { found: _, expected: _, .. });
    let _ = |value: syndic_client::client::FollowError| matches!(value, syndic_client::client::FollowError::Step { 0: _, .. });
    let _ = |value: syndic_client::client::OptionsError| matches!(value, syndic_client::client::OptionsError::Client { 0: _, .. });
    let _ = |value: syndic_client::client::OptionsError| matches!(value, syndic_client::client::OptionsError::Identity { 0: _, .. });
    let _ = |value: syndic_client::client::OptionsError| matches!(value, syndic_client::client::OptionsError::Token { 0: _, .. });
    let _ = |value: syndic_client::client::OptionsError| matches!(value, syndic_client::client::OptionsError::TokenWithoutTls { 0: _, .. });
    let _ = |value: syndic_client::profile::ProfileError| matches!(value, syndic_client::profile::ProfileError::File { path: _, reason: _, .. });
    let _ = |value: syndic_client::profile::ProfileError| matches!(value, syndic_client::profile::ProfileError::Options { 0: _, .. });
    let _ = |value: syndic_client::profile::ProfileError| matches!(value, syndic_client::profile::ProfileError::Tokens { tokens: _, nodes: _, .. });
    let _ = |value: syndic_client::profile::ProfileError| matches!(value, syndic_client::profile::ProfileError::Unknown { 0: _, .. });
    let _ = |value: syndic_client::profile::Profile| matches!(value, syndic_client::profile::Profile { nodes: _, tokens: _, token_files: _, ca: _, client_certificate: _, client_key: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Changed { line: _, found: _, expected: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Genesis { 0: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Hexadecimal { 0: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Json { 0: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Proof { 0: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::Set { 0: _, .. });
    let _ = |value: syndic_client::proof_file::ProofFileError| matches!(value, syndic_client::proof_file::ProofFileError::TooLong { bytes: _, .. });
    let _ = |value: syndic_client::signer::SignError| matches!(value, syndic_client::signer::SignError::Failed { key: _, reason: _, .. });
    let _ = |value: syndic_client::signer::SignError| matches!(value, syndic_client::signer::SignError::NoSigner { key: _, .. });
    let _ = |value: syndic_client::submission::BuildError| matches!(value, syndic_client::submission::BuildError::Instructions { 0: _, .. });
    let _ = |value: syndic_client::submission::BuildError| matches!(value, syndic_client::submission::BuildError::Signers { 0: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Build { 0: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Expired { id: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Refused { 0: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::RefusedBeforeSending { 0: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Sign { 0: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Unknown { id: _, reason: _, .. });
    let _ = |value: syndic_client::submission::SubmitError| matches!(value, syndic_client::submission::SubmitError::Unreachable { 0: _, .. });
    let _ = |value: syndic_client::transaction_file::TransactionFileError| matches!(value, syndic_client::transaction_file::TransactionFileError::Malformed { 0: _, .. });
    let _ = |value: syndic_client::transaction_file::TransactionFileError| matches!(value, syndic_client::transaction_file::TransactionFileError::Signature { 0: _, .. });
    let _ = |value: syndic_client::transaction_file::TransactionFile| matches!(value, syndic_client::transaction_file::TransactionFile { decimals: _, .. });
    { use syndic_client::api; }
    { use syndic_client::checkpoint::Checkpoint; }
    { use syndic_client::checkpoint::CheckpointValidator; }
    { use syndic_client::checkpoint; }
    { use syndic_client::client::Client; }
    { use syndic_client::client::ClientError::Address; }
    { use syndic_client::client::ClientError::Answer; }
    { use syndic_client::client::ClientError::Interrupted; }
    { use syndic_client::client::ClientError::Problem; }
    { use syndic_client::client::ClientError::Unreachable; }
    { use syndic_client::client::ClientError; }
    { use syndic_client::client::ClientOptions; }
    { use syndic_client::client::FollowError::Client; }
    { use syndic_client::client::FollowError::NoStep; }
    { use syndic_client::client::FollowError::OtherChain; }
    { use syndic_client::client::FollowError::Step; }
    { use syndic_client::client::FollowError; }
    { use syndic_client::client::OptionsError::Ca; }
    { use syndic_client::client::OptionsError::Client; }
    { use syndic_client::client::OptionsError::Identity; }
    { use syndic_client::client::OptionsError::Token; }
    { use syndic_client::client::OptionsError::TokenWithoutTls; }
    { use syndic_client::client::OptionsError; }
    { use syndic_client::client; }
    { use syndic_client::decoders::address; }
    { use syndic_client::decoders::events; }
    { use syndic_client::decoders; }
    { use syndic_client::events::Events; }
    { use syndic_client::events; }
    { use syndic_client::genesis_file; }
    { use syndic_client::profile::Profile; }
    { use syndic_client::profile::ProfileError::File; }
    { use syndic_client::profile::ProfileError::NoHome; }
    { use syndic_client::profile::ProfileError::Options; }
    { use syndic_client::profile::ProfileError::Tokens; }
    { use syndic_client::profile::ProfileError::Unknown; }
    { use syndic_client::profile::ProfileError; }
    { use syndic_client::profile::default_path; }
    { use syndic_client::profile::read; }
    { use syndic_client::profile::write; }
    { use syndic_client::profile; }
    { use syndic_client::proof_file::PROOF_FILE_BYTES_MAX; }
    { use syndic_client::proof_file::ProofFileError::Changed; }
    { use syndic_client::proof_file::ProofFileError::Genesis; }
    { use syndic_client::proof_file::ProofFileError::Hexadecimal; }
    { use syndic_client::proof_file::ProofFileError::Json; }
    { use syndic_client::proof_file::ProofFileError::Proof; }
    { use syndic_client::proof_file::ProofFileError::Set; }
    { use syndic_client::proof_file::ProofFileError::TooLong; }
    { use syndic_client::proof_file::ProofFileError; }
    { use syndic_client::proof_file::founding_set; }
    { use syndic_client::proof_file::validators; }
    { use syndic_client::proof_file::verify; }
    { use syndic_client::proof_file::verify_from; }
    { use syndic_client::proof_file; }
    { use syndic_client::recovery_file; }
    { use syndic_client::signer::SignError::Failed; }
    { use syndic_client::signer::SignError::NoSigner; }
    { use syndic_client::signer::SignError; }
    { use syndic_client::signer::Signer; }
    { use syndic_client::signer::sign; }
    { use syndic_client::signer; }
    { use syndic_client::submission::BuildError::Instructions; }
    { use syndic_client::submission::BuildError::Signers; }
    { use syndic_client::submission::BuildError; }
    { use syndic_client::submission::SubmitError::Build; }
    { use syndic_client::submission::SubmitError::Expired; }
    { use syndic_client::submission::SubmitError::Refused; }
    { use syndic_client::submission::SubmitError::RefusedBeforeSending; }
    { use syndic_client::submission::SubmitError::Sign; }
    { use syndic_client::submission::SubmitError::Unknown; }
    { use syndic_client::submission::SubmitError::Unreachable; }
    { use syndic_client::submission::SubmitError; }
    { use syndic_client::submission::VALIDITY_DEFAULT; }
    { use syndic_client::submission::build; }
    { use syndic_client::submission::fresh_reference; }
    { use syndic_client::submission::now; }
    { use syndic_client::submission::valid_for; }
    { use syndic_client::submission::valid_until_of; }
    { use syndic_client::submission; }
    { use syndic_client::time_text; }
    { use syndic_client::transaction_file::TRANSACTION_FILE_BYTES_MAX; }
    { use syndic_client::transaction_file::TransactionFile; }
    { use syndic_client::transaction_file::TransactionFileError::Different; }
    { use syndic_client::transaction_file::TransactionFileError::Malformed; }
    { use syndic_client::transaction_file::TransactionFileError::Signature; }
    { use syndic_client::transaction_file::TransactionFileError; }
    { use syndic_client::transaction_file; }
}
fn syndic_consensus() {
    let _ = syndic_consensus::agreement::Agreement::disagreement;
    let _ = syndic_consensus::agreement::Agreement::end;
    let _ = syndic_consensus::agreement::Agreement::last_final;
    let _ = syndic_consensus::agreement::Agreement::leader_of;
    let _ = syndic_consensus::agreement::Agreement::missed_recent;
    let _ = syndic_consensus::agreement::Agreement::new;
    let _ = syndic_consensus::agreement::Agreement::sketch;
    let _ = syndic_consensus::agreement::Agreement::step;
    let _ = syndic_consensus::agreement::Agreement::view;
    let _ = syndic_consensus::agreement::Agreement::voting_state;
    let _ = syndic_consensus::agreement::Input::epoch;
    let _ = syndic_consensus::agreement::Promise::message;
    let _ = syndic_consensus::agreement::Proven::check;
    let _ = syndic_consensus::agreement::Recovered::genesis;
    let _ = syndic_consensus::agreement::Recovered::new;
    let _ = syndic_consensus::election::Elector::of;
    let _ = syndic_consensus::leader_schedule::LeaderSchedule::leader;
    let _ = syndic_consensus::leader_schedule::LeaderSchedule::move_to;
    let _ = syndic_consensus::leader_schedule::LeaderSchedule::new;
    let _ = syndic_consensus::leader_schedule::LeaderSchedule::turn;
    let _ = syndic_consensus::leader_schedule::LeaderSchedule::turns_through;
    let _ = syndic_consensus::recovery::Vouched::block;
    let _ = syndic_consensus::recovery::Vouched::by;
    let _ = syndic_consensus::turns::Turns::block;
    let _ = syndic_consensus::turns::Turns::each;
    let _ = syndic_consensus::turns::Turns::in_epoch;
    let _ = syndic_consensus::turns::Turns::last;
    let _ = syndic_consensus::turns::Turns::links_left;
    let _ = syndic_consensus::turns::Turns::new;
    let _ = syndic_consensus::turns::Turns::take;
    let _ = |value: syndic_consensus::agreement::BatchInfo| matches!(value, syndic_consensus::agreement::BatchInfo { digest: _, author: _, created: _, epoch: _, bytes: _, .. });
    let _ = |value: syndic_consensus::agreement::Config| matches!(value, syndic_consensus::agreement::Config { set: _, parameters: _, after: _, ends: _, me: _, start_counter: _, start_nonce: _, .. });
    let _ = |value: syndic_consensus::agreement::Disagreement| matches!(value, syndic_consensus::agreement::Disagreement { height: _, sides: _, .. });
    let _ = |value: syndic_consensus::agreement::Fetch| matches!(value, syndic_consensus::agreement::Fetch::Batches { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Fetch| matches!(value, syndic_consensus::agreement::Fetch::Block { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Fetch| matches!(value, syndic_consensus::agreement::Fetch::Proposed { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Announced { epoch: _, from: _, batches: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Attestation { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Attested { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::BatchHeld { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Block { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Certificate { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Executed { height: _, block: _, state_root: _, receipts_root: _, next_terms: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::FinalBlocks { blocks: _, finality: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Proposal { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Start { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::StartRecord { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Timer { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Input| matches!(value, syndic_consensus::agreement::Input::Vote { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Me| matches!(value, syndic_consensus::agreement::Me { index: _, vote_key: _, reveal: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Diverged { height: _, own: _, quorum: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Evidence { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Fetch { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Finalized { block: _, finalization: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::KeepBlock { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::KeepCertificate { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::KeepStart { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::NewAttested { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Promise { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::Send { 0: _, 1: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::SetTimer { 0: _, 1: _, .. });
    let _ = |value: syndic_consensus::agreement::Output| matches!(value, syndic_consensus::agreement::Output::StopVoting { reason: _, .. });
    let _ = |value: syndic_consensus::agreement::Promise| matches!(value, syndic_consensus::agreement::Promise::Attestation { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Promise| matches!(value, syndic_consensus::agreement::Promise::Proposal { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Promise| matches!(value, syndic_consensus::agreement::Promise::Start { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Promise| matches!(value, syndic_consensus::agreement::Promise::StartRecord { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Promise| matches!(value, syndic_consensus::agreement::Promise::Vote { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Proven| matches!(value, syndic_consensus::agreement::Proven::Attested { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Proven| matches!(value, syndic_consensus::agreement::Proven::Finalization { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::Proven| matches!(value, syndic_consensus::agreement::Proven::Recovery { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::RecentView| matches!(value, syndic_consensus::agreement::RecentView { view: _, leader: _, end: _, missing: _, .. });
    let _ = |value: syndic_consensus::agreement::Recovered| matches!(value, syndic_consensus::agreement::Recovered { promises: _, certificates: _, blocks: _, last_final: _, last_final_digest: _, ordered: _, attested: _, starts: _, forgotten_below: _, stopped: _, batches: _, .. });
    let _ = |value: syndic_consensus::agreement::StopReason| matches!(value, syndic_consensus::agreement::StopReason::ConflictingFinalization { height: _, .. });
    let _ = |value: syndic_consensus::agreement::StopReason| matches!(value, syndic_consensus::agreement::StopReason::ForeignAttestation { height: _, .. });
    let _ = |value: syndic_consensus::agreement::StopReason| matches!(value, syndic_consensus::agreement::StopReason::ForeignVote { view: _, .. });
    let _ = |value: syndic_consensus::agreement::StopReason| matches!(value, syndic_consensus::agreement::StopReason::NewerStart { own: _, newer: _, .. });
    let _ = |value: syndic_consensus::agreement::To| matches!(value, syndic_consensus::agreement::To::One { 0: _, .. });
    let _ = |value: syndic_consensus::agreement::VotingState| matches!(value, syndic_consensus::agreement::VotingState::Stopped { reason: _, .. });
    let _ = |value: syndic_consensus::agreement::VotingState| matches!(value, syndic_consensus::agreement::VotingState::WaitingForStartRecords { recorded: _, .. });
    let _ = |value: syndic_consensus::election::ElectionError| matches!(value, syndic_consensus::election::ElectionError::Set { 0: _, .. });
    let _ = |value: syndic_consensus::election::ElectionError| matches!(value, syndic_consensus::election::ElectionError::TooFew { electable: _, needed: _, .. });
    let _ = |value: syndic_consensus::election::Elector| matches!(value, syndic_consensus::election::Elector { code: _, stake: _, approvals: _, node_key: _, candidate: _, is_ready: _, is_barred: _, protocol: _, unjailed: _, .. });
    let _ = |value: syndic_consensus::election::Fallback| matches!(value, syndic_consensus::election::Fallback::Set { 0: _, .. });
    let _ = |value: syndic_consensus::election::Fallback| matches!(value, syndic_consensus::election::Fallback::TooFew { electable: _, needed: _, .. });
    let _ = |value: syndic_consensus::election::StakeBehind| matches!(value, syndic_consensus::election::StakeBehind { shares: _, is_exact: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::FewSigned { signed: _, total: _, by: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::NotAMember { 0: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::Old { epoch: _, present: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::OtherBlock { 0: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::Signature { 0: _, .. });
    let _ = |value: syndic_consensus::recovery::RecoveryError| matches!(value, syndic_consensus::recovery::RecoveryError::Validators { 0: _, .. });
    let _ = |value: syndic_consensus::turns::Missed| matches!(value, syndic_consensus::turns::Missed { turns: _, missed: _, .. });
    { use syndic_consensus::agreement::Agreement; }
    { use syndic_consensus::agreement::BatchInfo; }
    { use syndic_consensus::agreement::Config; }
    { use syndic_consensus::agreement::Disagreement; }
    { use syndic_consensus::agreement::Fetch::Batches; }
    { use syndic_consensus::agreement::Fetch::Block; }
    { use syndic_consensus::agreement::Fetch::FinalBlocks; }
    { use syndic_consensus::agreement::Fetch::Proposed; }
    { use syndic_consensus::agreement::Fetch; }
    { use syndic_consensus::agreement::Input::Announced; }
    { use syndic_consensus::agreement::Input::Attestation; }
    { use syndic_consensus::agreement::Input::Attested; }
    { use syndic_consensus::agreement::Input::BatchHeld; }
    { use syndic_consensus::agreement::Input::Block; }
    { use syndic_consensus::agreement::Input::Certificate; }
    { use syndic_consensus::agreement::Input::Executed; }
    { use syndic_consensus::agreement::Input::FinalBlocks; }
    { use syndic_consensus::agreement::Input::Proposal; }
    { use syndic_consensus::agreement::Input::Start; }
    { use syndic_consensus::agreement::Input::StartRecord; }
    { use syndic_consensus::agreement::Input::Timer; }
    { use syndic_consensus::agreement::Input::Vote; }
    { use syndic_consensus::agreement::Input; }
    { use syndic_consensus::agreement::Me; }
    { use syndic_consensus::agreement::Output::Diverged; }
    { use syndic_consensus::agreement::Output::Evidence; }
    { use syndic_consensus::agreement::Output::Fetch; }
    { use syndic_consensus::agreement::Output::Finalized; }
    { use syndic_consensus::agreement::Output::KeepBlock; }
    { use syndic_consensus::agreement::Output::KeepCertificate; }
    { use syndic_consensus::agreement::Output::KeepStart; }
    { use syndic_consensus::agreement::Output::NewAttested; }
    { use syndic_consensus::agreement::Output::Promise; }
    { use syndic_consensus::agreement::Output::Send; }
    { use syndic_consensus::agreement::Output::SetTimer; }
    { use syndic_consensus::agreement::Output::StopVoting; }
    { use syndic_consensus::agreement::Output; }
    { use syndic_consensus::agreement::Promise::Attestation; }
    { use syndic_consensus::agreement::Promise::Proposal; }
    { use syndic_consensus::agreement::Promise::Start; }
    { use syndic_consensus::agreement::Promise::StartRecord; }
    { use syndic_consensus::agreement::Promise::Vote; }
    { use syndic_consensus::agreement::Promise; }
    { use syndic_consensus::agreement::Proven::Attested; }
    { use syndic_consensus::agreement::Proven::Finalization; }
    { use syndic_consensus::agreement::Proven::Recovery; }
    { use syndic_consensus::agreement::Proven; }
    { use syndic_consensus::agreement::RecentView; }
    { use syndic_consensus::agreement::Recovered; }
    { use syndic_consensus::agreement::Sketch; }
    { use syndic_consensus::agreement::StopReason::ConflictingFinalization; }
    { use syndic_consensus::agreement::StopReason::ForeignAttestation; }
    { use syndic_consensus::agreement::StopReason::ForeignVote; }
    { use syndic_consensus::agreement::StopReason::NewerStart; }
    { use syndic_consensus::agreement::StopReason; }
    { use syndic_consensus::agreement::Timer::Announce; }
    { use syndic_consensus::agreement::Timer::Idle; }
    { use syndic_consensus::agreement::Timer::Judge; }
    { use syndic_consensus::agreement::Timer::Leader; }
    { use syndic_consensus::agreement::Timer::Resend; }
    { use syndic_consensus::agreement::Timer; }
    { use syndic_consensus::agreement::To::All; }
    { use syndic_consensus::agreement::To::One; }
    { use syndic_consensus::agreement::To; }
    { use syndic_consensus::agreement::ViewEnd::Notarized; }
    { use syndic_consensus::agreement::ViewEnd::Nullified; }
    { use syndic_consensus::agreement::ViewEnd; }
    { use syndic_consensus::agreement::VotingState::Observer; }
    { use syndic_consensus::agreement::VotingState::Stopped; }
    { use syndic_consensus::agreement::VotingState::Voting; }
    { use syndic_consensus::agreement::VotingState::WaitingForStartRecords; }
    { use syndic_consensus::agreement::VotingState; }
    { use syndic_consensus::agreement; }
    { use syndic_consensus::election::ElectionError::Set; }
    { use syndic_consensus::election::ElectionError::TooFew; }
    { use syndic_consensus::election::ElectionError; }
    { use syndic_consensus::election::Elector; }
    { use syndic_consensus::election::Fallback::Halted; }
    { use syndic_consensus::election::Fallback::Set; }
    { use syndic_consensus::election::Fallback::TooFew; }
    { use syndic_consensus::election::Fallback; }
    { use syndic_consensus::election::StakeBehind; }
    { use syndic_consensus::election::elect; }
    { use syndic_consensus::election::explained_terms; }
    { use syndic_consensus::election::founders; }
    { use syndic_consensus::election::founders_terms; }
    { use syndic_consensus::election::genesis_set; }
    { use syndic_consensus::election::genesis_terms; }
    { use syndic_consensus::election::in_force; }
    { use syndic_consensus::election::next_terms; }
    { use syndic_consensus::election::reveal_links; }
    { use syndic_consensus::election::stake_behind; }
    { use syndic_consensus::election::stake_behind_in; }
    { use syndic_consensus::election; }
    { use syndic_consensus::leader_schedule::LeaderSchedule; }
    { use syndic_consensus::leader_schedule; }
    { use syndic_consensus::progress::ends; }
    { use syndic_consensus::progress::is_readiness_due; }
    { use syndic_consensus::progress::reached_by_a_third; }
    { use syndic_consensus::progress; }
    { use syndic_consensus::received::can_be_ordered; }
    { use syndic_consensus::received::lead_up_to; }
    { use syndic_consensus::received; }
    { use syndic_consensus::recovery::RecoveryError::FewSigned; }
    { use syndic_consensus::recovery::RecoveryError::NotAMember; }
    { use syndic_consensus::recovery::RecoveryError::Old; }
    { use syndic_consensus::recovery::RecoveryError::OtherBlock; }
    { use syndic_consensus::recovery::RecoveryError::Signature; }
    { use syndic_consensus::recovery::RecoveryError::Validators; }
    { use syndic_consensus::recovery::RecoveryError; }
    { use syndic_consensus::recovery::Vouched; }
    { use syndic_consensus::recovery::terms; }
    { use syndic_consensus::recovery; }
    { use syndic_consensus::turns::Missed; }
    { use syndic_consensus::turns::Turns; }
    { use syndic_consensus::turns; }
}
fn syndic_contract() {
    let _ = |value: syndic_contract::Run| matches!(value, syndic_contract::Run { fuel: _, commands: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Collect { from: _, to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Log { 0: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Pay { from: _, to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Record { 0: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Refund { to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Store { 0: _, .. });
    let _ = |value: syndic_contract::abi::Command| matches!(value, syndic_contract::abi::Command::Timer { 0: _, .. });
    let _ = |value: syndic_contract::abi::Context| matches!(value, syndic_contract::abi::Context { trigger: _, now: _, contract: _, record: _, inputs: _, .. });
    let _ = |value: syndic_contract::abi::Trigger| matches!(value, syndic_contract::abi::Trigger::Call { 0: _, .. });
    { use syndic_contract::HostFailure; }
    { use syndic_contract::Run; }
    { use syndic_contract::abi::BUFFER_BYTES; }
    { use syndic_contract::abi::COMMANDS_MAX; }
    { use syndic_contract::abi::Command::Collect; }
    { use syndic_contract::abi::Command::Finish; }
    { use syndic_contract::abi::Command::Log; }
    { use syndic_contract::abi::Command::Pay; }
    { use syndic_contract::abi::Command::Record; }
    { use syndic_contract::abi::Command::Refund; }
    { use syndic_contract::abi::Command::Store; }
    { use syndic_contract::abi::Command::Timer; }
    { use syndic_contract::abi::Command; }
    { use syndic_contract::abi::Context; }
    { use syndic_contract::abi::Trigger::Call; }
    { use syndic_contract::abi::Trigger::Input; }
    { use syndic_contract::abi::Trigger::Start; }
    { use syndic_contract::abi::Trigger::Timer; }
    { use syndic_contract::abi::Trigger; }
    { use syndic_contract::abi; }
    { use syndic_contract::check; }
    { use syndic_contract::run; }
}
fn syndic_grpc() {
    let _ = syndic_grpc::GetOutcomeRequest::valid_until;
    let _ = syndic_grpc::History::missing_through;
    let _ = syndic_grpc::Outcome::height;
    let _ = syndic_grpc::Outcome::position;
    let _ = syndic_grpc::Outcome::set_state;
    let _ = syndic_grpc::Outcome::state;
    let _ = syndic_grpc::State::as_str_name;
    let _ = syndic_grpc::State::from_i32;
    let _ = syndic_grpc::State::from_str_name;
    let _ = syndic_grpc::State::is_valid;
    let _ = syndic_grpc::TransactionEvent::set_state;
    let _ = syndic_grpc::TransactionEvent::state;
    let _ = syndic_grpc::event::Subject::encoded_len;
    let _ = |value: syndic_grpc::Balances| matches!(value, syndic_grpc::Balances { height: _, balances: _, next: _, .. });
    let _ = |value: syndic_grpc::Balance| matches!(value, syndic_grpc::Balance { asset: _, decimals: _, available: _, held: _, .. });
    let _ = |value: syndic_grpc::BlockEvent| matches!(value, syndic_grpc::BlockEvent { block: _, transactions: _, .. });
    let _ = |value: syndic_grpc::Booking| matches!(value, syndic_grpc::Booking { payment: _, height: _, time: _, account: _, is_debit: _, asset: _, amount: _, balance: _, kind: _, counterparty: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_grpc::Error| matches!(value, syndic_grpc::Error { code: _, message: _, .. });
    let _ = |value: syndic_grpc::Event| matches!(value, syndic_grpc::Event { cursor: _, height: _, time: _, subject: _, .. });
    let _ = |value: syndic_grpc::GetBalancesRequest| matches!(value, syndic_grpc::GetBalancesRequest { account: _, after: _, .. });
    let _ = |value: syndic_grpc::GetHistoryRequest| matches!(value, syndic_grpc::GetHistoryRequest { account: _, after: _, limit: _, newest_first: _, .. });
    let _ = |value: syndic_grpc::GetOutcomeRequest| matches!(value, syndic_grpc::GetOutcomeRequest { transaction: _, valid_until: _, .. });
    let _ = |value: syndic_grpc::History| matches!(value, syndic_grpc::History { bookings: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_grpc::Outcome| matches!(value, syndic_grpc::Outcome { transaction: _, state: _, height: _, position: _, error: _, .. });
    let _ = |value: syndic_grpc::StreamEventsRequest| matches!(value, syndic_grpc::StreamEventsRequest { after: _, account: _, chain: _, .. });
    let _ = |value: syndic_grpc::SubmitRequest| matches!(value, syndic_grpc::SubmitRequest { transaction: _, .. });
    let _ = |value: syndic_grpc::TransactionEvent| matches!(value, syndic_grpc::TransactionEvent { transaction: _, state: _, kinds: _, bookings: _, refusal: _, .. });
    let _ = |value: syndic_grpc::event::Subject| matches!(value, syndic_grpc::event::Subject::Block { 0: _, .. });
    let _ = |value: syndic_grpc::event::Subject| matches!(value, syndic_grpc::event::Subject::Transaction { 0: _, .. });
    { use syndic_grpc::Balance; }
    { use syndic_grpc::Balances; }
    { use syndic_grpc::BlockEvent; }
    { use syndic_grpc::Booking; }
    { use syndic_grpc::DESCRIPTORS; }
    { use syndic_grpc::Error; }
    { use syndic_grpc::Event; }
    { use syndic_grpc::GetBalancesRequest; }
    { use syndic_grpc::GetHistoryRequest; }
    { use syndic_grpc::GetOutcomeRequest; }
    { use syndic_grpc::History; }
    { use syndic_grpc::Outcome; }
    { use syndic_grpc::PROBLEM_TRAILER; }
    { use syndic_grpc::STREAM_EVENTS; }
    { use syndic_grpc::SUBMIT_STREAM; }
    { use syndic_grpc::State::Applied; }
    { use syndic_grpc::State::Expired; }
    { use syndic_grpc::State::Refused; }
    { use syndic_grpc::State::Rejected; }
    { use syndic_grpc::State::Unknown; }
    { use syndic_grpc::State::Unspecified; }
    { use syndic_grpc::State; }
    { use syndic_grpc::StreamEventsRequest; }
    { use syndic_grpc::SubmitRequest; }
    { use syndic_grpc::TransactionEvent; }
    { use syndic_grpc::event::Subject::Block; }
    { use syndic_grpc::event::Subject::Transaction; }
    { use syndic_grpc::event::Subject; }
    { use syndic_grpc::event; }
    { use syndic_grpc::ledger_client::LedgerClient; }
    { use syndic_grpc::ledger_client; }
    { use syndic_grpc::ledger_server::Ledger; }
    { use syndic_grpc::ledger_server::LedgerServer; }
    { use syndic_grpc::ledger_server::SERVICE_NAME; }
    { use syndic_grpc::ledger_server; }
}
fn syndic_iso20022() {
    let _ = syndic_iso20022::Decimal::ZERO;
    let _ = syndic_iso20022::Decimal::abs;
    let _ = syndic_iso20022::Decimal::of_units;
    let _ = syndic_iso20022::Decimal::to_units;
    let _ = syndic_iso20022::initiation::Initiation::control_faults;
    let _ = |value: syndic_iso20022::ReadError| matches!(value, syndic_iso20022::ReadError { line: _, reason: _, .. });
    let _ = |value: syndic_iso20022::initiation::Batch| matches!(value, syndic_iso20022::initiation::Batch { id: _, date: _, control: _, .. });
    let _ = |value: syndic_iso20022::initiation::Control| matches!(value, syndic_iso20022::initiation::Control { declared_count: _, declared_sum: _, count: _, sum: _, .. });
    let _ = |value: syndic_iso20022::initiation::Initiation| matches!(value, syndic_iso20022::initiation::Initiation { message: _, id: _, control: _, batches: _, .. });
    let _ = |value: syndic_iso20022::initiation::Party| matches!(value, syndic_iso20022::initiation::Party { account: _, bank: _, .. });
    let _ = |value: syndic_iso20022::initiation::Transaction| matches!(value, syndic_iso20022::initiation::Transaction { line: _, batch: _, number: _, instruction_id: _, end_to_end_id: _, amount: _, currency: _, transfer_currency: _, debtor: _, creditor: _, mandate: _, remittance: _, .. });
    let _ = |value: syndic_iso20022::report::Entry| matches!(value, syndic_iso20022::report::Entry { payment: _, reference: _, amount: _, is_credit: _, time: _, family: _, counterparty: _, run: _, order: _, end_to_end_id: _, mandate: _, remittance: _, reason_code: _, .. });
    let _ = |value: syndic_iso20022::report::Period| matches!(value, syndic_iso20022::report::Period { id: _, account: _, iban: _, currency: _, times: _, balances: _, credits: _, debits: _, .. });
    let _ = |value: syndic_iso20022::statement::Record| matches!(value, syndic_iso20022::statement::Record { line: _, amount: _, currency: _, date: _, end_to_end_id: _, reference: _, .. });
    let _ = |value: syndic_iso20022::status::Header| matches!(value, syndic_iso20022::status::Header { id: _, created: _, original_id: _, original_message: _, count: _, status: _, .. });
    let _ = |value: syndic_iso20022::status::Status| matches!(value, syndic_iso20022::status::Status::Rejected { 0: _, 1: _, .. });
    { use syndic_iso20022::Decimal; }
    { use syndic_iso20022::ReadError; }
    { use syndic_iso20022::initiation::Batch; }
    { use syndic_iso20022::initiation::Control; }
    { use syndic_iso20022::initiation::Initiation; }
    { use syndic_iso20022::initiation::Party; }
    { use syndic_iso20022::initiation::Transaction; }
    { use syndic_iso20022::initiation::read; }
    { use syndic_iso20022::initiation; }
    { use syndic_iso20022::message_of; }
    { use syndic_iso20022::reasons::NARRATIVE; }
    { use syndic_iso20022::reasons::REASONS; }
    { use syndic_iso20022::reasons::iso_code; }
    { use syndic_iso20022::reasons; }
    { use syndic_iso20022::report::Entry; }
    { use syndic_iso20022::report::Family::DirectDebit; }
    { use syndic_iso20022::report::Family::DirectDebitRefund; }
    { use syndic_iso20022::report::Family::Other; }
    { use syndic_iso20022::report::Family::Return; }
    { use syndic_iso20022::report::Family::StandingOrder; }
    { use syndic_iso20022::report::Family::Transfer; }
    { use syndic_iso20022::report::Family; }
    { use syndic_iso20022::report::Kind::Notification; }
    { use syndic_iso20022::report::Kind::Statement; }
    { use syndic_iso20022::report::Kind; }
    { use syndic_iso20022::report::Period; }
    { use syndic_iso20022::report::Report; }
    { use syndic_iso20022::report; }
    { use syndic_iso20022::statement::Record; }
    { use syndic_iso20022::statement::read; }
    { use syndic_iso20022::statement; }
    { use syndic_iso20022::status::Header; }
    { use syndic_iso20022::status::Report; }
    { use syndic_iso20022::status::Status::Pending; }
    { use syndic_iso20022::status::Status::Rejected; }
    { use syndic_iso20022::status::Status::Settled; }
    { use syndic_iso20022::status::Status; }
    { use syndic_iso20022::status::overall; }
    { use syndic_iso20022::status; }
}
fn syndic_ledger() {
    let _ = syndic_ledger::HistoryAudit::begin_block;
    let _ = syndic_ledger::HistoryAudit::compare;
    let _ = syndic_ledger::HistoryAudit::finish;
    let _ = syndic_ledger::HistoryAudit::new;
    let _ = syndic_ledger::HistoryAudit::postings;
    let _ = syndic_ledger::HistoryAudit::take;
    let _ = syndic_ledger::HistoryAudit::take_instructions;
    let _ = syndic_ledger::Reservation::at;
    let _ = syndic_ledger::Sandbox::advance;
    let _ = syndic_ledger::Sandbox::key;
    let _ = syndic_ledger::Sandbox::new;
    let _ = syndic_ledger::Sandbox::now;
    let _ = syndic_ledger::Sandbox::run;
    let _ = syndic_ledger::Sandbox::state;
    let _ = |value: syndic_ledger::AssetAudit| matches!(value, syndic_ledger::AssetAudit { asset: _, decimals: _, supply: _, held: _, holders: _, .. });
    let _ = |value: syndic_ledger::AuditReport| matches!(value, syndic_ledger::AuditReport { assets: _, accounts: _, holdings: _, violations: _, violations_omitted: _, .. });
    let _ = |value: syndic_ledger::Effects| matches!(value, syndic_ledger::Effects { receipts: _, receipts_root: _, entries: _, skipped: _, changes: _, histories: _, expired_id_minutes: _, .. });
    let _ = |value: syndic_ledger::Executed| matches!(value, syndic_ledger::Executed { position: _, batch: _, place: _, id: _, valid_until: _, .. });
    let _ = |value: syndic_ledger::Forecast| matches!(value, syndic_ledger::Forecast { member: _, position: _, liquidity: _, lacks: _, lacks_alone: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::Discontinuous { height: _, position: _, place: _, asset: _, after: _, replayed: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::EntryDiffers { 0: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::HoldingDiffers { account: _, asset: _, held: _, replayed: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::RequestDiffers { 0: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::SupplyDiffers { asset: _, supply: _, replayed: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::Unbalanced { height: _, position: _, asset: _, .. });
    let _ = |value: syndic_ledger::HistoryViolation| matches!(value, syndic_ledger::HistoryViolation::VouchersDiffer { 0: _, .. });
    let _ = |value: syndic_ledger::Moment| matches!(value, syndic_ledger::Moment { now: _, epoch: _, protocol: _, randomness: _, .. });
    let _ = |value: syndic_ledger::Reservation| matches!(value, syndic_ledger::Reservation { name: _, until: _, owner: _, others: _, release: _, followed_by: _, is_alone: _, watches: _, .. });
    let _ = |value: syndic_ledger::Skipped| matches!(value, syndic_ledger::Skipped { batch: _, place: _, id: _, reason: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::BudgetExceeded { asset: _, budget: _, paid: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::ClosedAccountHolds { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::EmptyHolding { account: _, asset: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::Family { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::HoldingsMiscounted { account: _, recorded: _, found: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::NoTerms { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::RedeemedTooOften { account: _, asset: _, redeemed: _, most: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::RedemptionsMissing { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::RefundedTooMuch { payment: _, amount: _, refunded: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::RequestPaidTooOften { request: _, times: _, paid: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::ReservedDiffers { account: _, asset: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::SaleMiscounted { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::SupplyAboveBound { asset: _, supply: _, max: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::SupplyDiffers { asset: _, supply: _, held: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::UnknownAccount { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::UnknownAsset { 0: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::VouchersMiscounted { account: _, asset: _, .. });
    let _ = |value: syndic_ledger::Violation| matches!(value, syndic_ledger::Violation::WrongKind { 0: _, .. });
    let _ = |value: syndic_ledger::netting::Participant| matches!(value, syndic_ledger::netting::Participant { liquidity: _, queue: _, limits: _, .. });
    { use syndic_ledger::AssetAudit; }
    { use syndic_ledger::AuditReport; }
    { use syndic_ledger::Effects; }
    { use syndic_ledger::Executed; }
    { use syndic_ledger::Forecast; }
    { use syndic_ledger::HistoryAudit; }
    { use syndic_ledger::HistoryViolation::Discontinuous; }
    { use syndic_ledger::HistoryViolation::EntryDiffers; }
    { use syndic_ledger::HistoryViolation::HoldingDiffers; }
    { use syndic_ledger::HistoryViolation::RequestDiffers; }
    { use syndic_ledger::HistoryViolation::SupplyDiffers; }
    { use syndic_ledger::HistoryViolation::Unbalanced; }
    { use syndic_ledger::HistoryViolation::VouchersDiffer; }
    { use syndic_ledger::HistoryViolation; }
    { use syndic_ledger::Moment; }
    { use syndic_ledger::Reservation; }
    { use syndic_ledger::Sandbox; }
    { use syndic_ledger::SkipReason::BlockFull; }
    { use syndic_ledger::SkipReason::Duplicate; }
    { use syndic_ledger::SkipReason::Expired; }
    { use syndic_ledger::SkipReason::IdTableFull; }
    { use syndic_ledger::SkipReason::TooFarAhead; }
    { use syndic_ledger::SkipReason::WrongChain; }
    { use syndic_ledger::SkipReason; }
    { use syndic_ledger::Skipped; }
    { use syndic_ledger::StateRead; }
    { use syndic_ledger::Unreadable; }
    { use syndic_ledger::VIOLATIONS_LISTED_MAX; }
    { use syndic_ledger::Violation::BudgetExceeded; }
    { use syndic_ledger::Violation::ClosedAccountHolds; }
    { use syndic_ledger::Violation::EmptyHolding; }
    { use syndic_ledger::Violation::Family; }
    { use syndic_ledger::Violation::HoldingsMiscounted; }
    { use syndic_ledger::Violation::NoTerms; }
    { use syndic_ledger::Violation::RedeemedTooOften; }
    { use syndic_ledger::Violation::RedemptionsMissing; }
    { use syndic_ledger::Violation::RefundedTooMuch; }
    { use syndic_ledger::Violation::RequestPaidTooOften; }
    { use syndic_ledger::Violation::ReservedDiffers; }
    { use syndic_ledger::Violation::SaleMiscounted; }
    { use syndic_ledger::Violation::SupplyAboveBound; }
    { use syndic_ledger::Violation::SupplyDiffers; }
    { use syndic_ledger::Violation::UnknownAccount; }
    { use syndic_ledger::Violation::UnknownAsset; }
    { use syndic_ledger::Violation::VouchersMiscounted; }
    { use syndic_ledger::Violation::WrongKind; }
    { use syndic_ledger::Violation; }
    { use syndic_ledger::actors; }
    { use syndic_ledger::audit; }
    { use syndic_ledger::dry_run; }
    { use syndic_ledger::execute; }
    { use syndic_ledger::found; }
    { use syndic_ledger::genesis_state; }
    { use syndic_ledger::governs; }
    { use syndic_ledger::is_share_used_up; }
    { use syndic_ledger::is_share_used_up_under; }
    { use syndic_ledger::is_void; }
    { use syndic_ledger::netting::Participant; }
    { use syndic_ledger::netting::lacking; }
    { use syndic_ledger::netting::settle; }
    { use syndic_ledger::netting::totals; }
    { use syndic_ledger::netting; }
    { use syndic_ledger::preview; }
    { use syndic_ledger::quota_used; }
    { use syndic_ledger::reservation; }
    { use syndic_ledger::reservation_prefixes; }
    { use syndic_ledger::settlement_preview; }
    { use syndic_ledger::skip_reason; }
}
fn syndic_network() {
    let _ = syndic_network::Counters::MEANINGS;
    let _ = syndic_network::Counters::each;
    let _ = syndic_network::Network::start;
    let _ = syndic_network::NetworkConfig::new;
    let _ = syndic_network::NetworkHandle::change_key;
    let _ = syndic_network::NetworkHandle::counters;
    let _ = syndic_network::NetworkHandle::duplicate_of;
    let _ = syndic_network::NetworkHandle::listening;
    let _ = syndic_network::NetworkHandle::name_of;
    let _ = syndic_network::NetworkHandle::peers;
    let _ = syndic_network::NetworkHandle::presence_of;
    let _ = syndic_network::NetworkHandle::publish_batch;
    let _ = syndic_network::NetworkHandle::report_batch;
    let _ = syndic_network::NetworkHandle::report_forgery;
    let _ = syndic_network::NetworkHandle::request;
    let _ = syndic_network::NetworkHandle::respond;
    let _ = syndic_network::NetworkHandle::send;
    let _ = syndic_network::NetworkHandle::send_all;
    let _ = syndic_network::NetworkHandle::set_allowed;
    let _ = syndic_network::NetworkHandle::set_presence;
    let _ = syndic_network::NetworkHandle::shutdown;
    let _ = |value: syndic_network::Counters| matches!(value, syndic_network::Counters { refused_unknown: _, refused_banned: _, refused_limit: _, handshakes_failed: _, dials: _, dials_failed: _, connections: _, connections_surplus: _, violations: _, over_quota: _, messages_in: _, messages_out: _, messages_dropped: _, batches_in: _, batches_out: _, batches_dropped: _, publish_failed: _, verdicts_lost: _, requests_in: _, requests_refused: _, requests_out: _, requests_failed: _, log_lines_suppressed: _, .. });
    let _ = |value: syndic_network::InboundBatch| matches!(value, syndic_network::InboundBatch { token: _, from: _, bytes: _, .. });
    let _ = |value: syndic_network::InboundMessage| matches!(value, syndic_network::InboundMessage { from: _, message: _, .. });
    let _ = |value: syndic_network::InboundRequest| matches!(value, syndic_network::InboundRequest { token: _, from: _, request: _, .. });
    let _ = |value: syndic_network::NetworkConfig| matches!(value, syndic_network::NetworkConfig { identity: _, chain: _, listen: _, peers: _, request_timeout: _, .. });
    let _ = |value: syndic_network::NetworkError| matches!(value, syndic_network::NetworkError::Identity { reason: _, .. });
    let _ = |value: syndic_network::NetworkError| matches!(value, syndic_network::NetworkError::Listen { address: _, reason: _, .. });
    let _ = |value: syndic_network::NetworkError| matches!(value, syndic_network::NetworkError::Setup { reason: _, .. });
    let _ = |value: syndic_network::NetworkError| matches!(value, syndic_network::NetworkError::TooManyPeers { count: _, max: _, .. });
    let _ = |value: syndic_network::NetworkEvents| matches!(value, syndic_network::NetworkEvents { messages: _, batches: _, requests: _, changes: _, .. });
    let _ = |value: syndic_network::PeerChange| matches!(value, syndic_network::PeerChange::Down { 0: _, .. });
    let _ = |value: syndic_network::PeerChange| matches!(value, syndic_network::PeerChange::Up { 0: _, .. });
    let _ = |value: syndic_network::PeerState| matches!(value, syndic_network::PeerState { key: _, name: _, connected: _, address: _, since: _, round_trip: _, bytes_in: _, bytes_out: _, dropped_messages: _, .. });
    let _ = |value: syndic_network::Peer| matches!(value, syndic_network::Peer { key: _, name: _, addresses: _, .. });
    let _ = |value: syndic_network::PublishError| matches!(value, syndic_network::PublishError::TooLarge { bytes: _, max: _, .. });
    let _ = |value: syndic_network::RespondError| matches!(value, syndic_network::RespondError::TooLarge { bytes: _, max: _, .. });
    { use syndic_network::BatchToken; }
    { use syndic_network::Counters; }
    { use syndic_network::InboundBatch; }
    { use syndic_network::InboundMessage; }
    { use syndic_network::InboundRequest; }
    { use syndic_network::Network; }
    { use syndic_network::NetworkConfig; }
    { use syndic_network::NetworkError::Identity; }
    { use syndic_network::NetworkError::Listen; }
    { use syndic_network::NetworkError::Setup; }
    { use syndic_network::NetworkError::TooManyPeers; }
    { use syndic_network::NetworkError; }
    { use syndic_network::NetworkEvents; }
    { use syndic_network::NetworkHandle; }
    { use syndic_network::Peer; }
    { use syndic_network::PeerChange::Down; }
    { use syndic_network::PeerChange::Up; }
    { use syndic_network::PeerChange; }
    { use syndic_network::PeerState; }
    { use syndic_network::PublishError::Busy; }
    { use syndic_network::PublishError::NoPeers; }
    { use syndic_network::PublishError::Stopped; }
    { use syndic_network::PublishError::TooLarge; }
    { use syndic_network::PublishError; }
    { use syndic_network::RequestError::Busy; }
    { use syndic_network::RequestError::NotConnected; }
    { use syndic_network::RequestError::Refused; }
    { use syndic_network::RequestError::Stopped; }
    { use syndic_network::RequestError::TimedOut; }
    { use syndic_network::RequestError::Undecodable; }
    { use syndic_network::RequestError::UnknownPeer; }
    { use syndic_network::RequestError; }
    { use syndic_network::RespondError::Stopped; }
    { use syndic_network::RespondError::TooLarge; }
    { use syndic_network::RespondError; }
    { use syndic_network::ResponseToken; }
    { use syndic_network::Verdict::Accept; }
    { use syndic_network::Verdict::Ignore; }
    { use syndic_network::Verdict::Reject; }
    { use syndic_network::Verdict; }
    { use syndic_network::decoders::address; }
    { use syndic_network::decoders::frames; }
    { use syndic_network::decoders::request; }
    { use syndic_network::decoders; }
}
fn syndic_node() {
    let _ = syndic_node::steps::consensus::Host::run;
    let _ = syndic_node::steps::consensus::Host::start;
    let _ = syndic_node::steps::execute::Ahead::take;
    let _ = syndic_node::steps::execute::Ahead::voted;
    let _ = syndic_node::steps::execute::Executor::run;
    let _ = syndic_node::steps::fetch::Fetcher::new;
    let _ = syndic_node::steps::fetch::Fetcher::run;
    let _ = syndic_node::steps::persist::Keeper::run;
    let _ = syndic_node::steps::seal::Sealer::run;
    let _ = |value: syndic_node::commands::certificate::Certificate| matches!(value, syndic_node::commands::certificate::Certificate::Client { grant: _, out: _, .. });
    let _ = |value: syndic_node::commands::certificate::Certificate| matches!(value, syndic_node::commands::certificate::Certificate::New { hosts: _, expires: _, .. });
    let _ = |value: syndic_node::commands::init::Init| matches!(value, syndic_node::commands::init::Init { institution: _, name: _, operator_keys: _, operator_threshold: _, dir: _, listen: _, api: _, peers: _, join: _, observer: _, reveal_links: _, .. });
    let _ = |value: syndic_node::commands::init::Listening| matches!(value, syndic_node::commands::init::Listening { tls_hosts: _, public: _, public_url: _, metrics: _, .. });
    let _ = |value: syndic_node::commands::token::Grant| matches!(value, syndic_node::commands::token::Grant { name: _, role: _, scope: _, expires: _, rate_limit: _, .. });
    let _ = |value: syndic_node::commands::token::Token| matches!(value, syndic_node::commands::token::Token::Create { grant: _, certificate_name: _, .. });
    let _ = |value: syndic_node::commands::token::Token| matches!(value, syndic_node::commands::token::Token::List { json: _, .. });
    let _ = |value: syndic_node::commands::token::Token| matches!(value, syndic_node::commands::token::Token::Revoke { name: _, .. });
    let _ = |value: syndic_node::steps::consensus::Event| matches!(value, syndic_node::steps::consensus::Event::Durable { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::Event| matches!(value, syndic_node::steps::consensus::Event::Elected { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::Event| matches!(value, syndic_node::steps::consensus::Event::Input { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::Event| matches!(value, syndic_node::steps::consensus::Event::Recovered { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::Wiring| matches!(value, syndic_node::steps::consensus::Wiring { next_key: _, executor: _, fetcher: _, open: _, stopper: _, alarm: _, .. });
    let _ = |value: syndic_node::steps::consensus::restart::RecoverError| matches!(value, syndic_node::steps::consensus::restart::RecoverError::Journal { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::restart::RecoverError| matches!(value, syndic_node::steps::consensus::restart::RecoverError::NoHead { 0: _, .. });
    let _ = |value: syndic_node::steps::consensus::restart::RecoverError| matches!(value, syndic_node::steps::consensus::restart::RecoverError::Storage { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ExecuteError| matches!(value, syndic_node::steps::execute::ExecuteError::Recovery { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ExecuteError| matches!(value, syndic_node::steps::execute::ExecuteError::RuleFailed { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ExecuteError| matches!(value, syndic_node::steps::execute::ExecuteError::Storage { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ExecuteError| matches!(value, syndic_node::steps::execute::ExecuteError::Unreadable { height: _, reason: _, .. });
    let _ = |value: syndic_node::steps::execute::Executor| matches!(value, syndic_node::steps::execute::Executor { store: _, epochs: _, members: _, snapshots: _, overdue: _, recoveries: _, turns: _, batches: _, cache: _, outstanding: _, agreement: _, fetcher: _, waiters: _, pending: _, ahead: _, executed: _, board: _, stopping: _, .. });
    let _ = |value: syndic_node::steps::execute::FinalBlock| matches!(value, syndic_node::steps::execute::FinalBlock { block: _, finalization: _, .. });
    let _ = |value: syndic_node::steps::execute::ForChain| matches!(value, syndic_node::steps::execute::ForChain::Attested { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ForChain| matches!(value, syndic_node::steps::execute::ForChain::Block { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::ForChain| matches!(value, syndic_node::steps::execute::ForChain::Voted { 0: _, .. });
    let _ = |value: syndic_node::steps::execute::RuleFailed| matches!(value, syndic_node::steps::execute::RuleFailed { height: _, block: _, transaction: _, words: _, .. });
    let _ = |value: syndic_node::steps::fetch::Wanted| matches!(value, syndic_node::steps::fetch::Wanted::Announced { from: _, batches: _, .. });
    let _ = |value: syndic_node::steps::fetch::Wanted| matches!(value, syndic_node::steps::fetch::Wanted::Fetch { 0: _, .. });
    let _ = |value: syndic_node::steps::persist::Keeper| matches!(value, syndic_node::steps::persist::Keeper { store: _, arriving: _, cache: _, outstanding: _, references: _, agreement: _, network: _, runtime: _, board: _, .. });
    let _ = |value: syndic_node::steps::persist::Keep| matches!(value, syndic_node::steps::persist::Keep { batch: _, origin: _, .. });
    let _ = |value: syndic_node::steps::seal::Sealer| matches!(value, syndic_node::steps::seal::Sealer { chain: _, epochs: _, author: _, members: _, node_keys: _, keep: _, pending: _, board: _, .. });
    { use syndic_node::api; }
    { use syndic_node::commands::backup::execute; }
    { use syndic_node::commands::backup::execute_for; }
    { use syndic_node::commands::backup; }
    { use syndic_node::commands::certificate::Certificate::Client; }
    { use syndic_node::commands::certificate::Certificate::New; }
    { use syndic_node::commands::certificate::Certificate; }
    { use syndic_node::commands::certificate::execute; }
    { use syndic_node::commands::certificate; }
    { use syndic_node::commands::check_config::execute; }
    { use syndic_node::commands::check_config::print_keys; }
    { use syndic_node::commands::check_config; }
    { use syndic_node::commands::check_user; }
    { use syndic_node::commands::doctor::execute; }
    { use syndic_node::commands::doctor; }
    { use syndic_node::commands::init::Init; }
    { use syndic_node::commands::init::Listening; }
    { use syndic_node::commands::init::REVEAL_LINKS_DEFAULT; }
    { use syndic_node::commands::init::execute; }
    { use syndic_node::commands::init::execute_with; }
    { use syndic_node::commands::init; }
    { use syndic_node::commands::new_node_key::execute; }
    { use syndic_node::commands::new_node_key; }
    { use syndic_node::commands::new_vote_key::execute; }
    { use syndic_node::commands::new_vote_key; }
    { use syndic_node::commands::recover::execute; }
    { use syndic_node::commands::recover; }
    { use syndic_node::commands::restore::execute; }
    { use syndic_node::commands::restore::execute_with; }
    { use syndic_node::commands::restore; }
    { use syndic_node::commands::run::execute; }
    { use syndic_node::commands::run::start_logs; }
    { use syndic_node::commands::run; }
    { use syndic_node::commands::token::Grant; }
    { use syndic_node::commands::token::Token::Create; }
    { use syndic_node::commands::token::Token::List; }
    { use syndic_node::commands::token::Token::Revoke; }
    { use syndic_node::commands::token::Token; }
    { use syndic_node::commands::token::execute; }
    { use syndic_node::commands::token; }
    { use syndic_node::commands::verify::execute; }
    { use syndic_node::commands::verify; }
    { use syndic_node::commands; }
    { use syndic_node::config; }
    { use syndic_node::decoders::backup_manifest; }
    { use syndic_node::decoders::known_nodes; }
    { use syndic_node::decoders::snapshot_part; }
    { use syndic_node::decoders; }
    { use syndic_node::epochs; }
    { use syndic_node::metrics; }
    { use syndic_node::node_key; }
    { use syndic_node::pipeline::agree; }
    { use syndic_node::pipeline::execute; }
    { use syndic_node::pipeline::fetch; }
    { use syndic_node::pipeline::gossip; }
    { use syndic_node::pipeline::greet; }
    { use syndic_node::pipeline::keep; }
    { use syndic_node::pipeline::listen; }
    { use syndic_node::pipeline::seal; }
    { use syndic_node::pipeline::serve; }
    { use syndic_node::pipeline::submit; }
    { use syndic_node::pipeline; }
    { use syndic_node::recover::RecoverError; }
    { use syndic_node::recover::known_batch; }
    { use syndic_node::recover::recall; }
    { use syndic_node::recover::recover; }
    { use syndic_node::recover; }
    { use syndic_node::run::Ended::Stopped; }
    { use syndic_node::run::Ended::ToStartAgain; }
    { use syndic_node::run::Ended; }
    { use syndic_node::run::RunError; }
    { use syndic_node::run::read_genesis; }
    { use syndic_node::run::run; }
    { use syndic_node::run; }
    { use syndic_node::shared; }
    { use syndic_node::steps::agree::EVENTS_MAX; }
    { use syndic_node::steps::agree::Event; }
    { use syndic_node::steps::agree::Host; }
    { use syndic_node::steps::agree::Wiring; }
    { use syndic_node::steps::agree::restart::RecoverError; }
    { use syndic_node::steps::agree::restart::known_batch; }
    { use syndic_node::steps::agree::restart::recall; }
    { use syndic_node::steps::agree::restart::recover; }
    { use syndic_node::steps::agree::restart; }
    { use syndic_node::steps::agree; }
    { use syndic_node::steps::consensus::EVENTS_MAX; }
    { use syndic_node::steps::consensus::Event::Durable; }
    { use syndic_node::steps::consensus::Event::Elected; }
    { use syndic_node::steps::consensus::Event::Input; }
    { use syndic_node::steps::consensus::Event::Recovered; }
    { use syndic_node::steps::consensus::Event::Stop; }
    { use syndic_node::steps::consensus::Event; }
    { use syndic_node::steps::consensus::Host; }
    { use syndic_node::steps::consensus::Wiring; }
    { use syndic_node::steps::consensus::restart::RecoverError::Attested; }
    { use syndic_node::steps::consensus::restart::RecoverError::Journal; }
    { use syndic_node::steps::consensus::restart::RecoverError::NoHead; }
    { use syndic_node::steps::consensus::restart::RecoverError::Storage; }
    { use syndic_node::steps::consensus::restart::RecoverError; }
    { use syndic_node::steps::consensus::restart::known_batch; }
    { use syndic_node::steps::consensus::restart::recall; }
    { use syndic_node::steps::consensus::restart::recover; }
    { use syndic_node::steps::consensus::restart; }
    { use syndic_node::steps::consensus; }
    { use syndic_node::steps::execute::Ahead; }
    { use syndic_node::steps::execute::ExecuteError::Recovery; }
    { use syndic_node::steps::execute::ExecuteError::RuleFailed; }
    { use syndic_node::steps::execute::ExecuteError::Storage; }
    { use syndic_node::steps::execute::ExecuteError::Unreadable; }
    { use syndic_node::steps::execute::ExecuteError; }
    { use syndic_node::steps::execute::Executor; }
    { use syndic_node::steps::execute::FinalBlock; }
    { use syndic_node::steps::execute::ForChain::Attested; }
    { use syndic_node::steps::execute::ForChain::Block; }
    { use syndic_node::steps::execute::ForChain::Voted; }
    { use syndic_node::steps::execute::ForChain; }
    { use syndic_node::steps::execute::RuleFailed; }
    { use syndic_node::steps::execute; }
    { use syndic_node::steps::fetch::Fetcher; }
    { use syndic_node::steps::fetch::WANTED_MAX; }
    { use syndic_node::steps::fetch::Wanted::Announced; }
    { use syndic_node::steps::fetch::Wanted::Fetch; }
    { use syndic_node::steps::fetch::Wanted; }
    { use syndic_node::steps::fetch; }
    { use syndic_node::steps::greet::peers; }
    { use syndic_node::steps::greet; }
    { use syndic_node::steps::inbound::WAITING_TO_EXECUTE_MAX; }
    { use syndic_node::steps::inbound::batches; }
    { use syndic_node::steps::inbound::messages; }
    { use syndic_node::steps::inbound; }
    { use syndic_node::steps::keep::KEEP_QUEUE_MAX; }
    { use syndic_node::steps::keep::Keep; }
    { use syndic_node::steps::keep::Keeper; }
    { use syndic_node::steps::keep::Origin; }
    { use syndic_node::steps::keep; }
    { use syndic_node::steps::listen::WAITING_TO_EXECUTE_MAX; }
    { use syndic_node::steps::listen::batches; }
    { use syndic_node::steps::listen::messages; }
    { use syndic_node::steps::listen; }
    { use syndic_node::steps::persist::KEEP_QUEUE_MAX; }
    { use syndic_node::steps::persist::Keep; }
    { use syndic_node::steps::persist::Keeper; }
    { use syndic_node::steps::persist::Origin::Own; }
    { use syndic_node::steps::persist::Origin::Peer; }
    { use syndic_node::steps::persist::Origin; }
    { use syndic_node::steps::persist; }
    { use syndic_node::steps::resend::peers; }
    { use syndic_node::steps::resend; }
    { use syndic_node::steps::seal::Sealer; }
    { use syndic_node::steps::seal; }
    { use syndic_node::steps::serve::OpenBlocks; }
    { use syndic_node::steps::serve::requests; }
    { use syndic_node::steps::serve; }
    { use syndic_node::steps::submit; }
    { use syndic_node::steps; }
    { use syndic_node::stopper; }
}
fn syndic_node_core() {
    let _ = syndic_node_core::chain::certificate_cache::KnownCertificates::attested;
    let _ = syndic_node_core::chain::certificate_cache::KnownCertificates::finalized;
    let _ = syndic_node_core::chain::certificate_cache::KnownCertificates::is_height_over;
    let _ = syndic_node_core::chain::certificate_cache::KnownCertificates::is_view_over;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::after;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::first_above;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::has_replaced;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::in_force;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::keep;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::newest;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::of;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::of_epoch;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::read;
    let _ = syndic_node_core::chain::disaster_recovery::Recoveries::signs_from;
    let _ = syndic_node_core::chain::epoch_proofs::LastWay::since;
    let _ = syndic_node_core::chain::epochs::EpochInForce::code_of;
    let _ = syndic_node_core::chain::epochs::EpochInForce::earliest_next;
    let _ = syndic_node_core::chain::epochs::EpochInForce::moment;
    let _ = syndic_node_core::chain::epochs::EpochInForce::of;
    let _ = syndic_node_core::chain::epochs::EpochInForce::told;
    let _ = syndic_node_core::chain::epochs::Epochs::enter;
    let _ = syndic_node_core::chain::epochs::Epochs::new;
    let _ = syndic_node_core::chain::epochs::Epochs::of;
    let _ = syndic_node_core::chain::epochs::Epochs::present;
    let _ = syndic_node_core::chain::epochs::Epochs::subscribe;
    let _ = syndic_node_core::chain::expiry_index::Overdue::due;
    let _ = syndic_node_core::chain::expiry_index::Overdue::executed;
    let _ = syndic_node_core::chain::expiry_index::Overdue::is_complete;
    let _ = syndic_node_core::chain::expiry_index::Overdue::of_account;
    let _ = syndic_node_core::chain::expiry_index::Overdue::read;
    let _ = syndic_node_core::chain::expiry_index::Overdue::releases;
    let _ = syndic_node_core::chain::expiry_index::Overdue::wake;
    let _ = syndic_node_core::chain::expiry_index::Overdue::were_not_sent;
    let _ = syndic_node_core::chain::expiry_index::Overdue::within;
    let _ = syndic_node_core::chain::members::Members::check_journal;
    let _ = syndic_node_core::chain::members::Members::is_out;
    let _ = syndic_node_core::chain::members::Members::node_key_of;
    let _ = syndic_node_core::chain::members::Members::present;
    let _ = syndic_node_core::chain::members::Members::read;
    let _ = syndic_node_core::chain::members::Members::refresh;
    let _ = syndic_node_core::chain::members::Members::subscribe;
    let _ = syndic_node_core::chain::members::Members::takes_part;
    let _ = syndic_node_core::chain::snapshots::Snapshots::end;
    let _ = syndic_node_core::chain::snapshots::Snapshots::epoch_ended;
    let _ = syndic_node_core::chain::snapshots::Snapshots::newest;
    let _ = syndic_node_core::chain::snapshots::Snapshots::open;
    let _ = syndic_node_core::chain::snapshots::Snapshots::part;
    let _ = syndic_node_core::chain::voter::Voter::config;
    let _ = syndic_node_core::chain::voter::Voter::new;
    let _ = syndic_node_core::chain::voter::Voter::replace;
    let _ = syndic_node_core::chain::voter::Voter::vote_key;
    let _ = syndic_node_core::config::AccessConfig::is_protected;
    let _ = syndic_node_core::config::AccessConfig::protected;
    let _ = syndic_node_core::config::Config::parse;
    let _ = syndic_node_core::config::Config::reload;
    let _ = syndic_node_core::config::PublicConfig::prefix;
    let _ = syndic_node_core::context::Shared::epoch;
    let _ = syndic_node_core::context::Shared::institution_of;
    let _ = syndic_node_core::context::Shared::peers;
    let _ = syndic_node_core::context::Shared::present_key_of;
    let _ = syndic_node_core::context::Shared::verify;
    let _ = syndic_node_core::context::Shared::whole_genesis;
    let _ = syndic_node_core::context::health::presence::Neighbour::is_voting;
    let _ = syndic_node_core::context::sync_status::Standing::is_synced;
    let _ = syndic_node_core::context::sync_status::Standing::of;
    let _ = syndic_node_core::keys::identity::Identity::read;
    let _ = syndic_node_core::keys::next_vote_key::NextKey::new;
    let _ = syndic_node_core::keys::next_vote_key::NextKey::secret_of;
    let _ = syndic_node_core::keys::next_vote_key::NextKey::take_over;
    let _ = syndic_node_core::keys::node_key::NodeKeys::after;
    let _ = syndic_node_core::keys::node_key::NodeKeys::new;
    let _ = syndic_node_core::keys::node_key::NodeKeys::secret_of;
    let _ = syndic_node_core::keys::node_key_rotation::OwnKey::network;
    let _ = syndic_node_core::keys::node_key_rotation::OwnKey::new;
    let _ = syndic_node_core::keys::node_key_rotation::OwnKey::next;
    let _ = syndic_node_core::keys::node_key_rotation::OwnKey::show;
    let _ = syndic_node_core::mempool::author_quota::Outstanding::begin;
    let _ = syndic_node_core::mempool::author_quota::Outstanding::has_own_room;
    let _ = syndic_node_core::mempool::author_quota::Outstanding::has_room;
    let _ = syndic_node_core::mempool::author_quota::Outstanding::keep;
    let _ = syndic_node_core::mempool::batch_cache::BatchCache::get;
    let _ = syndic_node_core::mempool::batch_cache::BatchCache::has_one_since;
    let _ = syndic_node_core::mempool::batch_cache::BatchCache::insert;
    let _ = syndic_node_core::mempool::batch_cache::BatchCache::remove;
    let _ = syndic_node_core::mempool::in_flight::Arriving::begin;
    let _ = syndic_node_core::mempool::in_flight::Arriving::contains;
    let _ = syndic_node_core::mempool::in_flight::Arriving::end;
    let _ = syndic_node_core::mempool::pending::Pending::add;
    let _ = syndic_node_core::mempool::pending::Pending::contains;
    let _ = syndic_node_core::mempool::references::References::claim;
    let _ = syndic_node_core::mempool::references::References::holder;
    let _ = syndic_node_core::mempool::references::References::reload;
    let _ = syndic_node_core::mempool::submit::Submitter::expect_lost_blocks;
    let _ = syndic_node_core::mempool::submit::Submitter::judged_again;
    let _ = syndic_node_core::mempool::submit::Submitter::new;
    let _ = syndic_node_core::mempool::submit::Submitter::pending;
    let _ = syndic_node_core::mempool::submit::Submitter::references;
    let _ = syndic_node_core::mempool::submit::Submitter::submit_all;
    let _ = syndic_node_core::mempool::waiters::Waiter::executed;
    let _ = syndic_node_core::mempool::waiters::Waiters::is_empty;
    let _ = syndic_node_core::mempool::waiters::Waiters::len;
    let _ = syndic_node_core::mempool::waiters::Waiters::limit;
    let _ = syndic_node_core::mempool::waiters::Waiters::register;
    let _ = syndic_node_core::process::alarm::Alarm::look_back;
    let _ = syndic_node_core::process::alarm::Alarm::new;
    let _ = syndic_node_core::process::alarm::Alarm::raise;
    let _ = syndic_node_core::process::latencies::Latencies::collect;
    let _ = syndic_node_core::process::log_queue::LogQueue::start;
    let _ = syndic_node_core::process::status::Board::agreement;
    let _ = syndic_node_core::process::status::Board::agreement_silence;
    let _ = syndic_node_core::process::status::Board::clock_offset;
    let _ = syndic_node_core::process::status::Board::evidence;
    let _ = syndic_node_core::process::status::Board::fault;
    let _ = syndic_node_core::process::status::Board::health;
    let _ = syndic_node_core::process::status::Board::is_resting;
    let _ = syndic_node_core::process::status::Board::keep_peers;
    let _ = syndic_node_core::process::status::Board::lack;
    let _ = syndic_node_core::process::status::Board::note_journal_write;
    let _ = syndic_node_core::process::status::Board::peers;
    let _ = syndic_node_core::process::status::Board::post_agreement;
    let _ = syndic_node_core::process::status::Board::post_end;
    let _ = syndic_node_core::process::status::Board::post_evidence;
    let _ = syndic_node_core::process::status::Board::post_fault;
    let _ = syndic_node_core::process::status::Board::post_health;
    let _ = syndic_node_core::process::status::Board::post_lack;
    let _ = syndic_node_core::process::status::Board::post_peer;
    let _ = syndic_node_core::process::status::Board::post_turns;
    let _ = syndic_node_core::process::status::Board::turns;
    let _ = syndic_node_core::process::status::Health::keeps_from_voting;
    let _ = syndic_node_core::process::status::Health::of;
    let _ = syndic_node_core::process::status::Tallies::each;
    let _ = syndic_node_core::process::supervisor::Stopper::meet;
    let _ = syndic_node_core::process::supervisor::Stopper::meet_journal;
    let _ = syndic_node_core::process::supervisor::Stopper::new;
    let _ = syndic_node_core::process::supervisor::Stopper::rest;
    let _ = syndic_node_core::process::supervisor::Stopper::rest_to_end;
    let _ = syndic_node_core::process::supervisor::Stopper::start_again;
    let _ = syndic_node_core::process::supervisor::Stopper::starts_again;
    let _ = syndic_node_core::process::supervisor::Stopper::stop;
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::File { path: _, reason: _, .. });
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::Forgotten { path: _, cause: _, .. });
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::Journal { 0: _, .. });
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::LeavesOut { number: _, height: _, found: _, .. });
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::Recovery { 0: _, .. });
    let _ = |value: syndic_node_core::chain::disaster_recovery::LostQuorumError| matches!(value, syndic_node_core::chain::disaster_recovery::LostQuorumError::Storage { 0: _, .. });
    let _ = |value: syndic_node_core::chain::epoch_proofs::Way| matches!(value, syndic_node_core::chain::epoch_proofs::Way { steps: _, is_whole: _, .. });
    let _ = |value: syndic_node_core::chain::epochs::EpochInForce| matches!(value, syndic_node_core::chain::epochs::EpochInForce { terms: _, set: _, .. });
    let _ = |value: syndic_node_core::config::AccessConfig| matches!(value, syndic_node_core::config::AccessConfig { api: _, grpc: _, public: _, metrics: _, certificate: _, client_ca: _, credentials: _, rate_limit: _, oidc: _, log: _, .. });
    let _ = |value: syndic_node_core::config::CertificateFiles| matches!(value, syndic_node_core::config::CertificateFiles { chain: _, key: _, .. });
    let _ = |value: syndic_node_core::config::ConfigError| matches!(value, syndic_node_core::config::ConfigError::BadValue { key: _, value: _, origin: _, reason: _, .. });
    let _ = |value: syndic_node_core::config::ConfigError| matches!(value, syndic_node_core::config::ConfigError::Missing { key: _, meaning: _, .. });
    let _ = |value: syndic_node_core::config::ConfigError| matches!(value, syndic_node_core::config::ConfigError::NotToml { path: _, reason: _, .. });
    let _ = |value: syndic_node_core::config::ConfigError| matches!(value, syndic_node_core::config::ConfigError::UnknownKey { place: _, key: _, hint: _, .. });
    let _ = |value: syndic_node_core::config::ConfigError| matches!(value, syndic_node_core::config::ConfigError::Unreadable { path: _, reason: _, .. });
    let _ = |value: syndic_node_core::config::Config| matches!(value, syndic_node_core::config::Config { institution: _, genesis: _, data: _, node_key: _, listen: _, api: _, access: _, peers: _, peer_keys: _, observe: _, founder: _, snapshot_every: _, keep: _, from_genesis: _, rejoin_after: _, protocol: _, ready: _, table_every: _, state_cache: _, follows_clock_jumps: _, chain_time: _, log_level: _, log_format: _, effective: _, file: _, .. });
    let _ = |value: syndic_node_core::config::Endpoint| matches!(value, syndic_node_core::config::Endpoint { address: _, has_tls: _, .. });
    let _ = |value: syndic_node_core::config::Key| matches!(value, syndic_node_core::config::Key { name: _, default: _, meaning: _, .. });
    let _ = |value: syndic_node_core::config::OidcConfig| matches!(value, syndic_node_core::config::OidcConfig { issuer: _, audience: _, ca: _, role_claim: _, scope_claim: _, .. });
    let _ = |value: syndic_node_core::config::PublicConfig| matches!(value, syndic_node_core::config::PublicConfig { endpoint: _, url: _, proxies: _, rate_limit: _, transaction_limit: _, certificate: _, .. });
    let _ = |value: syndic_node_core::config::ReadyBounds| matches!(value, syndic_node_core::config::ReadyBounds { behind: _, late: _, .. });
    let _ = |value: syndic_node_core::context::Shared| matches!(value, syndic_node_core::context::Shared { institution: _, chain: _, genesis: _, genesis_file: _, epochs: _, members: _, vote_key: _, protocol: _, ready: _, data: _, store: _, snapshots: _, batches: _, arriving: _, known: _, network: _, submitter: _, waiters: _, reservations: _, outstanding: _, board: _, executed: _, stopping: _, .. });
    let _ = |value: syndic_node_core::context::health::presence::Neighbour| matches!(value, syndic_node_core::context::health::presence::Neighbour { presence: _, is_silent: _, duplicate: _, .. });
    let _ = |value: syndic_node_core::context::health::presence::Presence| matches!(value, syndic_node_core::context::health::presence::Presence { is_voting: _, links: _, duplicates: _, .. });
    let _ = |value: syndic_node_core::context::sync_status::Standing| matches!(value, syndic_node_core::context::sync_status::Standing { head: _, final_height: _, blocks_behind: _, .. });
    let _ = |value: syndic_node_core::keys::identity::Identity| matches!(value, syndic_node_core::keys::identity::Identity { genesis: _, terms: _, set: _, node_key: _, node_keys: _, me: _, .. });
    let _ = |value: syndic_node_core::keys::node_key::NodeKeyError| matches!(value, syndic_node_core::keys::node_key::NodeKeyError::File { path: _, reason: _, .. });
    let _ = |value: syndic_node_core::keys::node_key::NodeKeyError| matches!(value, syndic_node_core::keys::node_key::NodeKeyError::NotAKey { path: _, .. });
    let _ = |value: syndic_node_core::keys::node_key::NodeKeyError| matches!(value, syndic_node_core::keys::node_key::NodeKeyError::Readable { path: _, mode: _, .. });
    let _ = |value: syndic_node_core::mempool::references::Holder| matches!(value, syndic_node_core::mempool::references::Holder { id: _, valid_until: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::StateAndWork| matches!(value, syndic_node_core::mempool::submit::StateAndWork { store: _, executed: _, cache: _, board: _, own: _, members: _, node_keys: _, outstanding: _, epochs: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::Behind { behind: _, message: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::Crashed { message: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::DryRun { refusal: _, message: _, repeated: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::Malformed { 0: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::ReferenceReused { 0: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::SubmitError| matches!(value, syndic_node_core::mempool::submit::SubmitError::Skipped { 0: _, .. });
    let _ = |value: syndic_node_core::mempool::submit::Waiting| matches!(value, syndic_node_core::mempool::submit::Waiting { transaction: _, bytes: _, .. });
    let _ = |value: syndic_node_core::process::latencies::Latencies| matches!(value, syndic_node_core::process::latencies::Latencies { execute: _, commit: _, finality: _, journal: _, .. });
    let _ = |value: syndic_node_core::process::run_error::RunError| matches!(value, syndic_node_core::process::run_error::RunError::Contradiction { 0: _, .. });
    let _ = |value: syndic_node_core::process::run_error::RunError| matches!(value, syndic_node_core::process::run_error::RunError::Said { 0: _, .. });
    let _ = |value: syndic_node_core::process::status::AgreementReport| matches!(value, syndic_node_core::process::status::AgreementReport { epoch: _, view: _, leader: _, final_height: _, voting: _, recent: _, last_vote: _, disagreement: _, .. });
    let _ = |value: syndic_node_core::process::status::Board| matches!(value, syndic_node_core::process::status::Board { attested: _, waiting_to_seal: _, waiting_to_execute: _, tallies: _, latencies: _, .. });
    let _ = |value: syndic_node_core::process::status::Fault| matches!(value, syndic_node_core::process::status::Fault { report: _, is_passing: _, .. });
    let _ = |value: syndic_node_core::process::status::Health| matches!(value, syndic_node_core::process::status::Health { problem: _, is_dead: _, is_far_behind: _, warnings: _, reveal_links_left: _, .. });
    let _ = |value: syndic_node_core::process::status::PeerReport| matches!(value, syndic_node_core::process::status::PeerReport { status: _, heard: _, .. });
    let _ = |value: syndic_node_core::process::status::Tallies| matches!(value, syndic_node_core::process::status::Tallies { transactions_accepted: _, transactions_refused_at_entry: _, transactions_applied: _, transactions_refused: _, transactions_skipped: _, batches_sealed: _, batches_received: _, batches_over_quota: _, batches_invalid: _, batches_fetched: _, blocks_executed: _, execute_microseconds: _, commit_microseconds: _, votes_verified: _, messages_invalid: _, messages_passed_over: _, journal_writes: _, journal_microseconds: _, evidence_seen: _, connections_dropped: _, .. });
    { use syndic_node_core::chain::certificate_cache::KnownCertificates; }
    { use syndic_node_core::chain::certificate_cache; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::File; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::Forgotten; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::Journal; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::LeavesOut; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::Recovery; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError::Storage; }
    { use syndic_node_core::chain::disaster_recovery::LostQuorumError; }
    { use syndic_node_core::chain::disaster_recovery::RECOVERIES; }
    { use syndic_node_core::chain::disaster_recovery::Recoveries; }
    { use syndic_node_core::chain::disaster_recovery::check_chain; }
    { use syndic_node_core::chain::disaster_recovery::follow; }
    { use syndic_node_core::chain::disaster_recovery::missing; }
    { use syndic_node_core::chain::disaster_recovery::path_of; }
    { use syndic_node_core::chain::disaster_recovery::vouched; }
    { use syndic_node_core::chain::disaster_recovery; }
    { use syndic_node_core::chain::epoch_proofs::LastWay; }
    { use syndic_node_core::chain::epoch_proofs::Way; }
    { use syndic_node_core::chain::epoch_proofs::since; }
    { use syndic_node_core::chain::epoch_proofs::step_to; }
    { use syndic_node_core::chain::epoch_proofs; }
    { use syndic_node_core::chain::epochs::EpochInForce; }
    { use syndic_node_core::chain::epochs::Epochs; }
    { use syndic_node_core::chain::epochs::digest_of; }
    { use syndic_node_core::chain::epochs::elect; }
    { use syndic_node_core::chain::epochs::elector; }
    { use syndic_node_core::chain::epochs::ends; }
    { use syndic_node_core::chain::epochs::parameters; }
    { use syndic_node_core::chain::epochs::resume; }
    { use syndic_node_core::chain::epochs::turns_until_now; }
    { use syndic_node_core::chain::epochs; }
    { use syndic_node_core::chain::expiry_index::Overdue; }
    { use syndic_node_core::chain::expiry_index::Page; }
    { use syndic_node_core::chain::expiry_index; }
    { use syndic_node_core::chain::members::Addresses; }
    { use syndic_node_core::chain::members::MemberList; }
    { use syndic_node_core::chain::members::Members; }
    { use syndic_node_core::chain::members::NamedKeys; }
    { use syndic_node_core::chain::members::allowed; }
    { use syndic_node_core::chain::members::allowed_to_join; }
    { use syndic_node_core::chain::members::forget_known; }
    { use syndic_node_core::chain::members::list; }
    { use syndic_node_core::chain::members::named_keys; }
    { use syndic_node_core::chain::members::noted_keys::parse; }
    { use syndic_node_core::chain::members::noted_keys::write; }
    { use syndic_node_core::chain::members::noted_keys; }
    { use syndic_node_core::chain::members::present; }
    { use syndic_node_core::chain::members::replaced; }
    { use syndic_node_core::chain::members::unknown_keys; }
    { use syndic_node_core::chain::members; }
    { use syndic_node_core::chain::snapshots::Snapshots; }
    { use syndic_node_core::chain::snapshots::listed; }
    { use syndic_node_core::chain::snapshots; }
    { use syndic_node_core::chain::voter::Voter; }
    { use syndic_node_core::chain::voter; }
    { use syndic_node_core::chain; }
    { use syndic_node_core::config::AccessConfig; }
    { use syndic_node_core::config::BLOCKS_BEHIND_SYNCED; }
    { use syndic_node_core::config::CertificateFiles; }
    { use syndic_node_core::config::Config; }
    { use syndic_node_core::config::ConfigError::BadValue; }
    { use syndic_node_core::config::ConfigError::Missing; }
    { use syndic_node_core::config::ConfigError::NotToml; }
    { use syndic_node_core::config::ConfigError::UnknownKey; }
    { use syndic_node_core::config::ConfigError::Unreadable; }
    { use syndic_node_core::config::ConfigError; }
    { use syndic_node_core::config::ENVIRONMENT_PREFIX; }
    { use syndic_node_core::config::Endpoint; }
    { use syndic_node_core::config::KEYS; }
    { use syndic_node_core::config::Key; }
    { use syndic_node_core::config::LogFormat::Json; }
    { use syndic_node_core::config::LogFormat::Text; }
    { use syndic_node_core::config::LogFormat; }
    { use syndic_node_core::config::OidcConfig; }
    { use syndic_node_core::config::PublicConfig; }
    { use syndic_node_core::config::ReadyBounds; }
    { use syndic_node_core::config::Source::Default; }
    { use syndic_node_core::config::Source::Environment; }
    { use syndic_node_core::config::Source::File; }
    { use syndic_node_core::config::Source::Flag; }
    { use syndic_node_core::config::Source; }
    { use syndic_node_core::config::is_secure_url; }
    { use syndic_node_core::config; }
    { use syndic_node_core::context::Shared; }
    { use syndic_node_core::context::health::presence::Neighbour; }
    { use syndic_node_core::context::health::presence::Presence; }
    { use syndic_node_core::context::health::presence::neighbours; }
    { use syndic_node_core::context::health::presence; }
    { use syndic_node_core::context::health::start; }
    { use syndic_node_core::context::health; }
    { use syndic_node_core::context::protocol::TooOld; }
    { use syndic_node_core::context::protocol::check; }
    { use syndic_node_core::context::protocol::report; }
    { use syndic_node_core::context::protocol::watch; }
    { use syndic_node_core::context::protocol; }
    { use syndic_node_core::context::sync_status::Standing; }
    { use syndic_node_core::context::sync_status; }
    { use syndic_node_core::context; }
    { use syndic_node_core::keys::identity::Identity; }
    { use syndic_node_core::keys::identity::open_genesis; }
    { use syndic_node_core::keys::identity::read_chain; }
    { use syndic_node_core::keys::identity::read_genesis; }
    { use syndic_node_core::keys::identity; }
    { use syndic_node_core::keys::next_vote_key::NextKey; }
    { use syndic_node_core::keys::next_vote_key; }
    { use syndic_node_core::keys::node_key::NodeKeyError::File; }
    { use syndic_node_core::keys::node_key::NodeKeyError::NotAKey; }
    { use syndic_node_core::keys::node_key::NodeKeyError::Readable; }
    { use syndic_node_core::keys::node_key::NodeKeyError; }
    { use syndic_node_core::keys::node_key::NodeKeys; }
    { use syndic_node_core::keys::node_key::add; }
    { use syndic_node_core::keys::node_key::parse; }
    { use syndic_node_core::keys::node_key::read; }
    { use syndic_node_core::keys::node_key::write; }
    { use syndic_node_core::keys::node_key; }
    { use syndic_node_core::keys::node_key_rotation::OwnKey; }
    { use syndic_node_core::keys::node_key_rotation; }
    { use syndic_node_core::keys; }
    { use syndic_node_core::mempool::author_quota::Outstanding; }
    { use syndic_node_core::mempool::author_quota; }
    { use syndic_node_core::mempool::batch_cache::BatchCache; }
    { use syndic_node_core::mempool::batch_cache; }
    { use syndic_node_core::mempool::in_flight::Arriving; }
    { use syndic_node_core::mempool::in_flight; }
    { use syndic_node_core::mempool::invalid_batches::authors; }
    { use syndic_node_core::mempool::invalid_batches::keep; }
    { use syndic_node_core::mempool::invalid_batches; }
    { use syndic_node_core::mempool::pending::Pending; }
    { use syndic_node_core::mempool::pending; }
    { use syndic_node_core::mempool::references::Holder; }
    { use syndic_node_core::mempool::references::References; }
    { use syndic_node_core::mempool::references; }
    { use syndic_node_core::mempool::submit::QUEUE_MAX; }
    { use syndic_node_core::mempool::submit::StateAndWork; }
    { use syndic_node_core::mempool::submit::SubmitError::Backlog; }
    { use syndic_node_core::mempool::submit::SubmitError::Behind; }
    { use syndic_node_core::mempool::submit::SubmitError::Crashed; }
    { use syndic_node_core::mempool::submit::SubmitError::DryRun; }
    { use syndic_node_core::mempool::submit::SubmitError::Inactive; }
    { use syndic_node_core::mempool::submit::SubmitError::Malformed; }
    { use syndic_node_core::mempool::submit::SubmitError::NoAuthor; }
    { use syndic_node_core::mempool::submit::SubmitError::QueueFull; }
    { use syndic_node_core::mempool::submit::SubmitError::ReferenceReused; }
    { use syndic_node_core::mempool::submit::SubmitError::Resting; }
    { use syndic_node_core::mempool::submit::SubmitError::Skipped; }
    { use syndic_node_core::mempool::submit::SubmitError::Unreadable; }
    { use syndic_node_core::mempool::submit::SubmitError; }
    { use syndic_node_core::mempool::submit::Submitter; }
    { use syndic_node_core::mempool::submit::Waiting; }
    { use syndic_node_core::mempool::submit; }
    { use syndic_node_core::mempool::waiters::Waiter; }
    { use syndic_node_core::mempool::waiters::Waiters; }
    { use syndic_node_core::mempool::waiters; }
    { use syndic_node_core::mempool; }
    { use syndic_node_core::process::alarm::Alarm; }
    { use syndic_node_core::process::alarm::OTHER_RESULT; }
    { use syndic_node_core::process::alarm::roots_of; }
    { use syndic_node_core::process::alarm; }
    { use syndic_node_core::process::clock::STEP_MAX; }
    { use syndic_node_core::process::clock::chain_time; }
    { use syndic_node_core::process::clock::follow; }
    { use syndic_node_core::process::clock::handover; }
    { use syndic_node_core::process::clock::is_over; }
    { use syndic_node_core::process::clock::now; }
    { use syndic_node_core::process::clock::real; }
    { use syndic_node_core::process::clock::review; }
    { use syndic_node_core::process::clock::trust; }
    { use syndic_node_core::process::clock; }
    { use syndic_node_core::process::entropy::NoEntropy; }
    { use syndic_node_core::process::entropy::bytes; }
    { use syndic_node_core::process::entropy; }
    { use syndic_node_core::process::fd_limit::LimitTooLow; }
    { use syndic_node_core::process::fd_limit::count; }
    { use syndic_node_core::process::fd_limit::prepare; }
    { use syndic_node_core::process::fd_limit; }
    { use syndic_node_core::process::file_error::cure; }
    { use syndic_node_core::process::file_error; }
    { use syndic_node_core::process::free_space::free_bytes; }
    { use syndic_node_core::process::free_space; }
    { use syndic_node_core::process::latencies::BUCKETS; }
    { use syndic_node_core::process::latencies::Latencies; }
    { use syndic_node_core::process::latencies; }
    { use syndic_node_core::process::log_queue::LogQueue; }
    { use syndic_node_core::process::log_queue::dropped; }
    { use syndic_node_core::process::log_queue::flush; }
    { use syndic_node_core::process::log_queue; }
    { use syndic_node_core::process::run_error::RunError::Contradiction; }
    { use syndic_node_core::process::run_error::RunError::Said; }
    { use syndic_node_core::process::run_error::RunError; }
    { use syndic_node_core::process::run_error::said; }
    { use syndic_node_core::process::run_error; }
    { use syndic_node_core::process::status::AgreementReport; }
    { use syndic_node_core::process::status::Board; }
    { use syndic_node_core::process::status::Fault; }
    { use syndic_node_core::process::status::Health; }
    { use syndic_node_core::process::status::PeerReport; }
    { use syndic_node_core::process::status::Tallies; }
    { use syndic_node_core::process::status::add; }
    { use syndic_node_core::process::status::offset_of; }
    { use syndic_node_core::process::status; }
    { use syndic_node_core::process::supervisor::Stopper; }
    { use syndic_node_core::process::supervisor::words_of; }
    { use syndic_node_core::process::supervisor; }
    { use syndic_node_core::process; }
}
fn syndic_storage() {
    let _ = syndic_storage::BatchStore::close;
    let _ = syndic_storage::BatchStore::contains;
    let _ = syndic_storage::BatchStore::disk_usage;
    let _ = syndic_storage::BatchStore::get;
    let _ = syndic_storage::BatchStore::info;
    let _ = syndic_storage::BatchStore::memory_usage;
    let _ = syndic_storage::BatchStore::open;
    let _ = syndic_storage::BatchStore::open_or_begin;
    let _ = syndic_storage::BatchStore::put_all;
    let _ = syndic_storage::BatchStore::recent;
    let _ = syndic_storage::BatchStore::remove_abandoned;
    let _ = syndic_storage::BatchStore::remove_postdated;
    let _ = syndic_storage::ChainStore::attested;
    let _ = syndic_storage::ChainStore::attested_from;
    let _ = syndic_storage::ChainStore::back_up;
    let _ = syndic_storage::ChainStore::block;
    let _ = syndic_storage::ChainStore::block_by_digest;
    let _ = syndic_storage::ChainStore::close;
    let _ = syndic_storage::ChainStore::commit;
    let _ = syndic_storage::ChainStore::disk_usage;
    let _ = syndic_storage::ChainStore::epoch;
    let _ = syndic_storage::ChainStore::epoch_after;
    let _ = syndic_storage::ChainStore::exported;
    let _ = syndic_storage::ChainStore::final_blocks_after;
    let _ = syndic_storage::ChainStore::finalization;
    let _ = syndic_storage::ChainStore::first_block_above;
    let _ = syndic_storage::ChainStore::forget_epoch;
    let _ = syndic_storage::ChainStore::head;
    let _ = syndic_storage::ChainStore::history;
    let _ = syndic_storage::ChainStore::history_from;
    let _ = syndic_storage::ChainStore::inspect_block;
    let _ = syndic_storage::ChainStore::inspect_notes;
    let _ = syndic_storage::ChainStore::is_executed;
    let _ = syndic_storage::ChainStore::is_in_use;
    let _ = syndic_storage::ChainStore::is_state_on_disk;
    let _ = syndic_storage::ChainStore::is_there;
    let _ = syndic_storage::ChainStore::memory_usage;
    let _ = syndic_storage::ChainStore::newest_attested;
    let _ = syndic_storage::ChainStore::open;
    let _ = syndic_storage::ChainStore::ordered_batches;
    let _ = syndic_storage::ChainStore::origin;
    let _ = syndic_storage::ChainStore::positions;
    let _ = syndic_storage::ChainStore::prove;
    let _ = syndic_storage::ChainStore::receipt;
    let _ = syndic_storage::ChainStore::receipt_path;
    let _ = syndic_storage::ChainStore::receipts;
    let _ = syndic_storage::ChainStore::restore_aside;
    let _ = syndic_storage::ChainStore::roots;
    let _ = syndic_storage::ChainStore::save_attested;
    let _ = syndic_storage::ChainStore::save_epoch;
    let _ = syndic_storage::ChainStore::set_aside;
    let _ = syndic_storage::ChainStore::snapshot;
    let _ = syndic_storage::ChainStore::state;
    let _ = syndic_storage::ChainStore::state_entries;
    let _ = syndic_storage::ChainStore::state_memory;
    let _ = syndic_storage::ChainStore::sync;
    let _ = syndic_storage::ChainStore::take_read_failure;
    let _ = syndic_storage::ChainStore::transaction_location;
    let _ = syndic_storage::ChainStore::with_runs_of;
    let _ = syndic_storage::DiskUsage::of_journal;
    let _ = syndic_storage::DurableHead::attested;
    let _ = syndic_storage::DurableHead::head;
    let _ = syndic_storage::IdDigests::add;
    let _ = syndic_storage::IdDigests::note;
    let _ = syndic_storage::JournalContent::final_above;
    let _ = syndic_storage::JournalContent::is_empty;
    let _ = syndic_storage::JournalContent::len;
    let _ = syndic_storage::JournalContent::starts;
    let _ = syndic_storage::JournalContent::verify;
    let _ = syndic_storage::SearchIndex::add;
    let _ = syndic_storage::SearchIndex::find;
    let _ = syndic_storage::SearchIndex::indexed;
    let _ = syndic_storage::SearchIndex::open;
    let _ = syndic_storage::SnapshotFiles::delete;
    let _ = syndic_storage::SnapshotFiles::part;
    let _ = syndic_storage::StatePrefix::bytes;
    let _ = syndic_storage::StateSnapshot::get;
    let _ = syndic_storage::StateSnapshot::head;
    let _ = syndic_storage::StateSnapshot::scan;
    let _ = syndic_storage::StateTree::entries;
    let _ = syndic_storage::StateTree::get;
    let _ = syndic_storage::StateTree::install;
    let _ = syndic_storage::StateTree::new;
    let _ = syndic_storage::StateTree::path;
    let _ = syndic_storage::StateTree::root;
    let _ = syndic_storage::StateTree::subtrees;
    let _ = syndic_storage::StateView::executed;
    let _ = syndic_storage::StateView::head;
    let _ = syndic_storage::StateView::value;
    let _ = syndic_storage::TreeUpdate::root;
    let _ = syndic_storage::VoteJournal::append;
    let _ = syndic_storage::VoteJournal::close;
    let _ = syndic_storage::VoteJournal::create;
    let _ = syndic_storage::VoteJournal::disk_usage;
    let _ = syndic_storage::VoteJournal::finish_succession;
    let _ = syndic_storage::VoteJournal::follow;
    let _ = syndic_storage::VoteJournal::followed;
    let _ = syndic_storage::VoteJournal::forgotten_below;
    let _ = syndic_storage::VoteJournal::is_expected;
    let _ = syndic_storage::VoteJournal::open;
    let _ = syndic_storage::VoteJournal::prune;
    let _ = syndic_storage::VoteJournal::recall;
    let _ = syndic_storage::VoteJournal::retire;
    let _ = syndic_storage::VoteJournal::succeed;
    let _ = syndic_storage::VoteJournal::vote_key;
    let _ = |value: syndic_storage::BatchInfo| matches!(value, syndic_storage::BatchInfo { author: _, created: _, epoch: _, bytes: _, .. });
    let _ = |value: syndic_storage::ChainStart| matches!(value, syndic_storage::ChainStart::Created { entries: _, took: _, .. });
    let _ = |value: syndic_storage::ChainStart| matches!(value, syndic_storage::ChainStart::Resumed { head: _, entries: _, clean: _, took: _, .. });
    let _ = |value: syndic_storage::Committed| matches!(value, syndic_storage::Committed { state_root: _, .. });
    let _ = |value: syndic_storage::Commit| matches!(value, syndic_storage::Commit { block: _, finalization: _, effects: _, .. });
    let _ = |value: syndic_storage::DiskUsage| matches!(value, syndic_storage::DiskUsage { total_bytes: _, log_bytes: _, tables: _, .. });
    let _ = |value: syndic_storage::Head| matches!(value, syndic_storage::Head { epoch: _, view: _, height: _, block: _, timestamp: _, state_root: _, receipts_root: _, .. });
    let _ = |value: syndic_storage::InspectedBlock| matches!(value, syndic_storage::InspectedBlock { block: _, digest: _, roots: _, receipts: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::Contradiction { 0: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::Exists { path: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::Missing { path: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::NeverMade { path: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::Storage { 0: _, .. });
    let _ = |value: syndic_storage::JournalError| matches!(value, syndic_storage::JournalError::TooOld { epoch: _, view: _, height: _, .. });
    let _ = |value: syndic_storage::JournalRecord| matches!(value, syndic_storage::JournalRecord::Block { 0: _, .. });
    let _ = |value: syndic_storage::JournalRecord| matches!(value, syndic_storage::JournalRecord::Certificate { 0: _, .. });
    let _ = |value: syndic_storage::JournalRecord| matches!(value, syndic_storage::JournalRecord::Promise { 0: _, .. });
    let _ = |value: syndic_storage::JournalRecord| matches!(value, syndic_storage::JournalRecord::Start { 0: _, .. });
    let _ = |value: syndic_storage::JournalRecord| matches!(value, syndic_storage::JournalRecord::Stopped { 0: _, .. });
    let _ = |value: syndic_storage::Origin| matches!(value, syndic_storage::Origin { height: _, timestamp: _, steps: _, .. });
    let _ = |value: syndic_storage::Pruned| matches!(value, syndic_storage::Pruned { height: _, blocks: _, batches: _, .. });
    let _ = |value: syndic_storage::RecoveredPromises| matches!(value, syndic_storage::RecoveredPromises { promises: _, certificates: _, blocks: _, starts: _, forgotten_below: _, stopped: _, .. });
    let _ = |value: syndic_storage::SnapshotFiles| matches!(value, syndic_storage::SnapshotFiles { head: _, subtrees: _, id_parts: _, block_parts: _, .. });
    let _ = |value: syndic_storage::StatePrefix| matches!(value, syndic_storage::StatePrefix::HoldingsOf { 0: _, .. });
    let _ = |value: syndic_storage::StatePrefix| matches!(value, syndic_storage::StatePrefix::Of { 0: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::Damaged { path: _, cause: _, cure: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::Defect { what: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::Disk { path: _, cause: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::Locked { path: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::Stray { path: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::WrongChain { path: _, found: _, expected: _, .. });
    let _ = |value: syndic_storage::StorageError| matches!(value, syndic_storage::StorageError::WrongFormat { path: _, found: _, known: _, .. });
    let _ = |value: syndic_storage::TableUsage| matches!(value, syndic_storage::TableUsage { name: _, bytes: _, .. });
    let _ = |value: syndic_storage::TransactionLocation| matches!(value, syndic_storage::TransactionLocation { height: _, position: _, batch: _, place: _, .. });
    { use syndic_storage::BLOCK_PARTS_MAX; }
    { use syndic_storage::BatchInfo; }
    { use syndic_storage::BatchStore; }
    { use syndic_storage::ChainStart::Created; }
    { use syndic_storage::ChainStart::Resumed; }
    { use syndic_storage::ChainStart; }
    { use syndic_storage::ChainStore; }
    { use syndic_storage::Commit; }
    { use syndic_storage::Committed; }
    { use syndic_storage::DATA_FORMAT; }
    { use syndic_storage::DiskUsage; }
    { use syndic_storage::DurableHead; }
    { use syndic_storage::Entry; }
    { use syndic_storage::Head; }
    { use syndic_storage::IdDigests; }
    { use syndic_storage::InspectedBlock; }
    { use syndic_storage::JournalContent; }
    { use syndic_storage::JournalError::Contradiction; }
    { use syndic_storage::JournalError::Exists; }
    { use syndic_storage::JournalError::Missing; }
    { use syndic_storage::JournalError::NeverMade; }
    { use syndic_storage::JournalError::Storage; }
    { use syndic_storage::JournalError::TooOld; }
    { use syndic_storage::JournalError; }
    { use syndic_storage::JournalRecord::Block; }
    { use syndic_storage::JournalRecord::Certificate; }
    { use syndic_storage::JournalRecord::Promise; }
    { use syndic_storage::JournalRecord::Start; }
    { use syndic_storage::JournalRecord::Stopped; }
    { use syndic_storage::JournalRecord; }
    { use syndic_storage::Journaled; }
    { use syndic_storage::LOGS_BYTES_MAX; }
    { use syndic_storage::OPEN_FILES_MAX; }
    { use syndic_storage::Origin; }
    { use syndic_storage::Pruned; }
    { use syndic_storage::RecoveredPromises; }
    { use syndic_storage::STATE_CACHE_BYTES; }
    { use syndic_storage::SearchIndex; }
    { use syndic_storage::SnapshotFiles; }
    { use syndic_storage::StatePrefix::Accounts; }
    { use syndic_storage::StatePrefix::All; }
    { use syndic_storage::StatePrefix::Assets; }
    { use syndic_storage::StatePrefix::Auctions; }
    { use syndic_storage::StatePrefix::Gifts; }
    { use syndic_storage::StatePrefix::Holdings; }
    { use syndic_storage::StatePrefix::HoldingsOf; }
    { use syndic_storage::StatePrefix::Institutions; }
    { use syndic_storage::StatePrefix::Of; }
    { use syndic_storage::StatePrefix::Offers; }
    { use syndic_storage::StatePrefix::Requests; }
    { use syndic_storage::StatePrefix::Shown; }
    { use syndic_storage::StatePrefix::Vouchers; }
    { use syndic_storage::StatePrefix; }
    { use syndic_storage::StateSnapshot; }
    { use syndic_storage::StateTree; }
    { use syndic_storage::StateView; }
    { use syndic_storage::StorageError::Damaged; }
    { use syndic_storage::StorageError::Defect; }
    { use syndic_storage::StorageError::Disk; }
    { use syndic_storage::StorageError::Locked; }
    { use syndic_storage::StorageError::Stray; }
    { use syndic_storage::StorageError::WrongChain; }
    { use syndic_storage::StorageError::WrongFormat; }
    { use syndic_storage::StorageError; }
    { use syndic_storage::StoredBatch; }
    { use syndic_storage::TableUsage; }
    { use syndic_storage::Term; }
    { use syndic_storage::TransactionLocation; }
    { use syndic_storage::TreeUpdate; }
    { use syndic_storage::VoteJournal; }
    { use syndic_storage::decoders::READERS; }
    { use syndic_storage::decoders::Reader; }
    { use syndic_storage::decoders::with_right_sums; }
    { use syndic_storage::decoders; }
    { use syndic_storage::is_subtree; }
    { use syndic_storage::next_journal_directory; }
    { use syndic_storage::part_path; }
}
fn syndic_types() {
    let _ = syndic_types::account::AccountId::check_digits;
    let _ = syndic_types::account::AccountNumber::parse;
    let _ = syndic_types::account::KeySet::check;
    let _ = syndic_types::account::KeySet::digest;
    let _ = syndic_types::account::KeySet::is_met_by;
    let _ = syndic_types::account::KeySet::single;
    let _ = syndic_types::asset::AssetCode::as_str;
    let _ = syndic_types::batch::Batch::decode;
    let _ = syndic_types::batch::BatchContent::digest;
    let _ = syndic_types::batch::BatchContent::sign;
    let _ = syndic_types::batch::CheckedBatch::counted_bytes;
    let _ = syndic_types::batch::InvalidBatch::accuses_author;
    let _ = syndic_types::block::Block::digest;
    let _ = syndic_types::block::Block::genesis;
    let _ = syndic_types::block::Proposal::decode;
    let _ = syndic_types::block::Proposal::sign;
    let _ = syndic_types::block::Proposal::verify;
    let _ = syndic_types::block::ProposalError::is_forgery;
    let _ = syndic_types::calendar::Period::ALL;
    let _ = syndic_types::calendar::Series::index_at;
    let _ = syndic_types::calendar::Series::of_calendar;
    let _ = syndic_types::calendar::Series::start;
    let _ = syndic_types::certificate::AttestationCertificate::verify;
    let _ = syndic_types::certificate::Certificate::verify;
    let _ = syndic_types::certificate::CertificateError::is_forgery;
    let _ = syndic_types::certificate::Finality::block;
    let _ = syndic_types::certificate::Signatures::pairs;
    let _ = syndic_types::certificate::Signatures::signers;
    let _ = syndic_types::epoch::EpochStep::follow;
    let _ = syndic_types::epoch::EpochStep::with_checksum;
    let _ = syndic_types::epoch::EpochTerms::author_of;
    let _ = syndic_types::epoch::EpochTerms::besides;
    let _ = syndic_types::epoch::EpochTerms::digest;
    let _ = syndic_types::epoch::EpochTerms::epoch;
    let _ = syndic_types::epoch::EpochTerms::node_key_of;
    let _ = syndic_types::epoch::EpochTerms::second_half;
    let _ = syndic_types::epoch::EpochTerms::set;
    let _ = syndic_types::evidence::Accusation::bars;
    let _ = syndic_types::evidence::Accusation::of;
    let _ = syndic_types::evidence::Accusation::proves;
    let _ = syndic_types::evidence::Evidence::offence;
    let _ = syndic_types::families::agreement::Clause::conditions;
    let _ = syndic_types::families::agreement::Clause::is_approver;
    let _ = syndic_types::families::agreement::Clause::payments;
    let _ = syndic_types::families::agreement::Clause::reserved;
    let _ = syndic_types::families::agreement::Instruction::agreement;
    let _ = syndic_types::families::agreement::Key::expected;
    let _ = syndic_types::families::agreement::Outcome::is_open;
    let _ = syndic_types::families::agreement::Refusal::code;
    let _ = syndic_types::families::agreement::Refusal::codes;
    let _ = syndic_types::families::agreement::Refusal::is_transient;
    let _ = syndic_types::families::agreement::Refusal::message;
    let _ = syndic_types::families::agreement::Terms::accounts;
    let _ = syndic_types::families::agreement::Terms::id;
    let _ = syndic_types::families::agreement::Terms::stakeholders;
    let _ = syndic_types::families::agreement::Terms::until;
    let _ = syndic_types::families::alias::Instruction::institution;
    let _ = syndic_types::families::alias::Refusal::code;
    let _ = syndic_types::families::alias::Refusal::codes;
    let _ = syndic_types::families::alias::Refusal::is_transient;
    let _ = syndic_types::families::alias::Refusal::message;
    let _ = syndic_types::families::attestation::Key::of;
    let _ = syndic_types::families::attestation::Refusal::code;
    let _ = syndic_types::families::attestation::Refusal::codes;
    let _ = syndic_types::families::attestation::Refusal::is_transient;
    let _ = syndic_types::families::attestation::Refusal::message;
    let _ = syndic_types::families::auction::AuctionState::end;
    let _ = syndic_types::families::auction::AuctionState::least_bid;
    let _ = syndic_types::families::auction::AuctionState::price;
    let _ = syndic_types::families::campaign::Refusal::code;
    let _ = syndic_types::families::campaign::Refusal::codes;
    let _ = syndic_types::families::campaign::Refusal::is_transient;
    let _ = syndic_types::families::campaign::Refusal::message;
    let _ = syndic_types::families::contract::Refusal::code;
    let _ = syndic_types::families::contract::Refusal::codes;
    let _ = syndic_types::families::contract::Refusal::is_transient;
    let _ = syndic_types::families::contract::Refusal::message;
    let _ = syndic_types::families::contract::Terms::id;
    let _ = syndic_types::families::distribution::Refusal::code;
    let _ = syndic_types::families::distribution::Refusal::codes;
    let _ = syndic_types::families::distribution::Refusal::is_transient;
    let _ = syndic_types::families::distribution::Refusal::message;
    let _ = syndic_types::families::distribution::Terms::date;
    let _ = syndic_types::families::fx::Quote::input;
    let _ = syndic_types::families::fx::Quote::output;
    let _ = syndic_types::families::fx::Refusal::code;
    let _ = syndic_types::families::fx::Refusal::codes;
    let _ = syndic_types::families::fx::Refusal::is_transient;
    let _ = syndic_types::families::fx::Refusal::message;
    let _ = syndic_types::families::gift::Receiver::account;
    let _ = syndic_types::families::governance::Change::institution;
    let _ = syndic_types::families::governance::Change::since;
    let _ = syndic_types::families::hold::Hold::left;
    let _ = syndic_types::families::hold::HoldId::key;
    let _ = syndic_types::families::hold::Refusal::code;
    let _ = syndic_types::families::hold::Refusal::codes;
    let _ = syndic_types::families::hold::Refusal::is_transient;
    let _ = syndic_types::families::hold::Refusal::message;
    let _ = syndic_types::families::idempotency::Key::of;
    let _ = syndic_types::families::idempotency::Refusal::code;
    let _ = syndic_types::families::idempotency::Refusal::codes;
    let _ = syndic_types::families::idempotency::Refusal::is_transient;
    let _ = syndic_types::families::idempotency::Refusal::message;
    let _ = syndic_types::families::key_recovery::Refusal::code;
    let _ = syndic_types::families::key_recovery::Refusal::codes;
    let _ = syndic_types::families::key_recovery::Refusal::is_transient;
    let _ = syndic_types::families::key_recovery::Refusal::message;
    let _ = syndic_types::families::key_recovery::State::until;
    let _ = syndic_types::families::kyc::Check::level_at;
    let _ = syndic_types::families::kyc::Refusal::code;
    let _ = syndic_types::families::kyc::Refusal::codes;
    let _ = syndic_types::families::kyc::Refusal::is_transient;
    let _ = syndic_types::families::kyc::Refusal::message;
    let _ = syndic_types::families::mandate::Mandate::dormant_from;
    let _ = syndic_types::families::mandate::MandateId::digest;
    let _ = syndic_types::families::mandate::MandateId::key;
    let _ = syndic_types::families::mandate::Meter::in_period;
    let _ = syndic_types::families::mandate::Meter::series;
    let _ = syndic_types::families::mandate::Refusal::code;
    let _ = syndic_types::families::mandate::Refusal::codes;
    let _ = syndic_types::families::mandate::Refusal::is_transient;
    let _ = syndic_types::families::mandate::Refusal::message;
    let _ = syndic_types::families::payment::Failure::code;
    let _ = syndic_types::families::payment::Order::digest;
    let _ = syndic_types::families::payment_return::Key::of;
    let _ = syndic_types::families::payment_return::Original::key;
    let _ = syndic_types::families::payment_return::Refusal::code;
    let _ = syndic_types::families::payment_return::Refusal::codes;
    let _ = syndic_types::families::payment_return::Refusal::is_transient;
    let _ = syndic_types::families::payment_return::Refusal::message;
    let _ = syndic_types::families::payout::Done::is_paid;
    let _ = syndic_types::families::payout::Header::chunks;
    let _ = syndic_types::families::payout::Line::leaf;
    let _ = syndic_types::families::payout::Refusal::code;
    let _ = syndic_types::families::payout::Refusal::codes;
    let _ = syndic_types::families::payout::Refusal::is_transient;
    let _ = syndic_types::families::payout::Refusal::message;
    let _ = syndic_types::families::policy::Refusal::code;
    let _ = syndic_types::families::policy::Refusal::codes;
    let _ = syndic_types::families::policy::Refusal::is_transient;
    let _ = syndic_types::families::policy::Refusal::message;
    let _ = syndic_types::families::policy::Validity::expiry_of;
    let _ = syndic_types::families::refusal::Money::new;
    let _ = syndic_types::families::refusal::Money::of;
    let _ = syndic_types::families::refusal::Money::paid;
    let _ = syndic_types::families::refusal::Money::received;
    let _ = syndic_types::families::restricted_key::Refusal::code;
    let _ = syndic_types::families::restricted_key::Refusal::codes;
    let _ = syndic_types::families::restricted_key::Refusal::is_transient;
    let _ = syndic_types::families::restricted_key::Refusal::message;
    let _ = syndic_types::families::restricted_key::State::day_of;
    let _ = syndic_types::families::restricted_key::State::spent_on;
    let _ = syndic_types::families::sealed::Refusal::code;
    let _ = syndic_types::families::sealed::Refusal::codes;
    let _ = syndic_types::families::sealed::Refusal::is_transient;
    let _ = syndic_types::families::sealed::Refusal::message;
    let _ = syndic_types::families::settlement::Clearing::account_of;
    let _ = syndic_types::families::settlement::Clearing::cutoff_after;
    let _ = syndic_types::families::settlement::Refusal::code;
    let _ = syndic_types::families::settlement::Refusal::codes;
    let _ = syndic_types::families::settlement::Refusal::is_transient;
    let _ = syndic_types::families::settlement::Refusal::message;
    let _ = syndic_types::families::standing_order::Refusal::code;
    let _ = syndic_types::families::standing_order::Refusal::codes;
    let _ = syndic_types::families::standing_order::Refusal::is_transient;
    let _ = syndic_types::families::standing_order::Refusal::message;
    let _ = syndic_types::families::standing_order::StandingOrderId::key;
    let _ = syndic_types::families::standing_order::Terms::due;
    let _ = syndic_types::families::voucher::VoucherTerms::worth_of;
    let _ = syndic_types::genesis::Genesis::chain;
    let _ = syndic_types::genesis::Genesis::check;
    let _ = syndic_types::genesis::Genesis::check_founders;
    let _ = syndic_types::genesis::Genesis::decode;
    let _ = syndic_types::genesis::Genesis::institution;
    let _ = syndic_types::genesis::Parameters::DEFAULT;
    let _ = syndic_types::genesis::Parameters::check;
    let _ = syndic_types::genesis::Parameters::epoch_end;
    let _ = syndic_types::hash::Context::ALL;
    let _ = syndic_types::hash::Context::text;
    let _ = syndic_types::hash::Digest::ZERO;
    let _ = syndic_types::hash::Digest::as_bytes;
    let _ = syndic_types::hash::Digest::from_bytes;
    let _ = syndic_types::hash::Digest::short;
    let _ = syndic_types::institution::InstitutionCode::as_str;
    let _ = syndic_types::instruction::Instruction::family;
    let _ = syndic_types::instruction::Instruction::since;
    let _ = syndic_types::instruction::Instruction::steps;
    let _ = syndic_types::message::Message::epoch;
    let _ = syndic_types::numbers::Amount::MAX;
    let _ = syndic_types::numbers::Amount::ZERO;
    let _ = syndic_types::numbers::Amount::checked_add;
    let _ = syndic_types::numbers::Amount::checked_sub;
    let _ = syndic_types::numbers::Amount::from_decimal;
    let _ = syndic_types::numbers::Amount::get;
    let _ = syndic_types::numbers::Amount::is_zero;
    let _ = syndic_types::numbers::Amount::minus;
    let _ = syndic_types::numbers::Amount::new;
    let _ = syndic_types::numbers::Amount::plus;
    let _ = syndic_types::numbers::Amount::saturating_add;
    let _ = syndic_types::numbers::Amount::saturating_sub;
    let _ = syndic_types::numbers::Amount::since;
    let _ = syndic_types::numbers::Amount::to_decimal;
    let _ = syndic_types::numbers::Epoch::MAX;
    let _ = syndic_types::numbers::Epoch::ZERO;
    let _ = syndic_types::numbers::Epoch::checked_add;
    let _ = syndic_types::numbers::Epoch::checked_sub;
    let _ = syndic_types::numbers::Epoch::get;
    let _ = syndic_types::numbers::Epoch::new;
    let _ = syndic_types::numbers::Epoch::saturating_add;
    let _ = syndic_types::numbers::Epoch::saturating_sub;
    let _ = syndic_types::numbers::Epoch::since;
    let _ = syndic_types::numbers::Height::MAX;
    let _ = syndic_types::numbers::Height::ZERO;
    let _ = syndic_types::numbers::Height::checked_add;
    let _ = syndic_types::numbers::Height::checked_sub;
    let _ = syndic_types::numbers::Height::get;
    let _ = syndic_types::numbers::Height::new;
    let _ = syndic_types::numbers::Height::next;
    let _ = syndic_types::numbers::Height::saturating_add;
    let _ = syndic_types::numbers::Height::saturating_sub;
    let _ = syndic_types::numbers::Height::since;
    let _ = syndic_types::numbers::Timestamp::MAX;
    let _ = syndic_types::numbers::Timestamp::ZERO;
    let _ = syndic_types::numbers::Timestamp::checked_add;
    let _ = syndic_types::numbers::Timestamp::checked_sub;
    let _ = syndic_types::numbers::Timestamp::get;
    let _ = syndic_types::numbers::Timestamp::new;
    let _ = syndic_types::numbers::Timestamp::saturating_add;
    let _ = syndic_types::numbers::Timestamp::saturating_sub;
    let _ = syndic_types::numbers::Timestamp::since;
    let _ = syndic_types::numbers::View::MAX;
    let _ = syndic_types::numbers::View::ZERO;
    let _ = syndic_types::numbers::View::checked_add;
    let _ = syndic_types::numbers::View::checked_sub;
    let _ = syndic_types::numbers::View::get;
    let _ = syndic_types::numbers::View::new;
    let _ = syndic_types::numbers::View::next;
    let _ = syndic_types::numbers::View::saturating_add;
    let _ = syndic_types::numbers::View::saturating_sub;
    let _ = syndic_types::numbers::View::since;
    let _ = syndic_types::numbers::Weight::MAX;
    let _ = syndic_types::numbers::Weight::ZERO;
    let _ = syndic_types::numbers::Weight::checked_add;
    let _ = syndic_types::numbers::Weight::checked_sub;
    let _ = syndic_types::numbers::Weight::get;
    let _ = syndic_types::numbers::Weight::is_quorum_of;
    let _ = syndic_types::numbers::Weight::new;
    let _ = syndic_types::numbers::Weight::plus;
    let _ = syndic_types::numbers::Weight::saturating_add;
    let _ = syndic_types::numbers::Weight::saturating_sub;
    let _ = syndic_types::numbers::Weight::since;
    let _ = syndic_types::proof::LineProof::done;
    let _ = syndic_types::proof::Proof::decode;
    let _ = syndic_types::proof::Proof::holding;
    let _ = syndic_types::proof::Proof::verify;
    let _ = syndic_types::proof::StateProof::decoded_value;
    let _ = syndic_types::proof::StateProof::is_of_first_release;
    let _ = syndic_types::proof::StateProof::root;
    let _ = syndic_types::protocol::ProtocolConfig::ALL;
    let _ = syndic_types::protocol::ProtocolConfig::for_version;
    let _ = syndic_types::receipt::Receipt::is_of_first_release;
    let _ = syndic_types::receipt::Receipt::leaf;
    let _ = syndic_types::receipt::RefusalReason::code;
    let _ = syndic_types::receipt::RefusalReason::codes;
    let _ = syndic_types::receipt::RefusalReason::is_transient;
    let _ = syndic_types::receipt::RefusalReason::message;
    let _ = syndic_types::receipt_tree::ReceiptPath::all;
    let _ = syndic_types::receipt_tree::ReceiptPath::new;
    let _ = syndic_types::receipt_tree::ReceiptPath::root;
    let _ = syndic_types::recovery::Recovery::count_until;
    let _ = syndic_types::recovery::Recovery::digest;
    let _ = syndic_types::recovery::Recovery::epoch;
    let _ = syndic_types::recovery::Recovery::first_epoch_of;
    let _ = syndic_types::recovery::Recovery::has_epoch;
    let _ = syndic_types::recovery::Recovery::replaces;
    let _ = syndic_types::recovery::SignedRecovery::signers;
    let _ = syndic_types::reveal::RevealChain::anchor;
    let _ = syndic_types::reveal::RevealChain::of_vote_key;
    let _ = syndic_types::reveal::RevealChain::open;
    let _ = syndic_types::reveal::RevealCursor::check;
    let _ = syndic_types::reveal::RevealCursor::link;
    let _ = syndic_types::reveal::RevealCursor::new;
    let _ = syndic_types::reveal::RevealCursor::turn;
    let _ = syndic_types::signature::PublicKey::as_bytes;
    let _ = syndic_types::signature::PublicKey::check_registrable;
    let _ = syndic_types::signature::SecretKey::from_seed;
    let _ = syndic_types::signature::SecretKey::public;
    let _ = syndic_types::signature::SecretKey::seed;
    let _ = syndic_types::signature::SecretKey::sign;
    let _ = syndic_types::signature::SecretKey::sign_digest;
    let _ = syndic_types::snapshot::Snapshot::parts;
    let _ = syndic_types::snapshot::Snapshot::verify;
    let _ = syndic_types::state::EndingKey::entry;
    let _ = syndic_types::state::FormerVoteKeysState::answered_for;
    let _ = syndic_types::state::KeyPrefix::Account;
    let _ = syndic_types::state::KeyPrefix::Agreement;
    let _ = syndic_types::state::KeyPrefix::Alias;
    let _ = syndic_types::state::KeyPrefix::Asset;
    let _ = syndic_types::state::KeyPrefix::AssetCode;
    let _ = syndic_types::state::KeyPrefix::Attestation;
    let _ = syndic_types::state::KeyPrefix::Auction;
    let _ = syndic_types::state::KeyPrefix::Campaign;
    let _ = syndic_types::state::KeyPrefix::Chain;
    let _ = syndic_types::state::KeyPrefix::Contract;
    let _ = syndic_types::state::KeyPrefix::DeepTree;
    let _ = syndic_types::state::KeyPrefix::Distribution;
    let _ = syndic_types::state::KeyPrefix::Ending;
    let _ = syndic_types::state::KeyPrefix::EndingItem;
    let _ = syndic_types::state::KeyPrefix::FormerVoteKeys;
    let _ = syndic_types::state::KeyPrefix::Fx;
    let _ = syndic_types::state::KeyPrefix::Gift;
    let _ = syndic_types::state::KeyPrefix::Hold;
    let _ = syndic_types::state::KeyPrefix::Holding;
    let _ = syndic_types::state::KeyPrefix::Idempotency;
    let _ = syndic_types::state::KeyPrefix::Institution;
    let _ = syndic_types::state::KeyPrefix::KeyRecovery;
    let _ = syndic_types::state::KeyPrefix::Kyc;
    let _ = syndic_types::state::KeyPrefix::LastChange;
    let _ = syndic_types::state::KeyPrefix::Mandate;
    let _ = syndic_types::state::KeyPrefix::Offer;
    let _ = syndic_types::state::KeyPrefix::Order;
    let _ = syndic_types::state::KeyPrefix::OrderedBatches;
    let _ = syndic_types::state::KeyPrefix::Parameters;
    let _ = syndic_types::state::KeyPrefix::Payment;
    let _ = syndic_types::state::KeyPrefix::PaymentReturn;
    let _ = syndic_types::state::KeyPrefix::Payout;
    let _ = syndic_types::state::KeyPrefix::Policy;
    let _ = syndic_types::state::KeyPrefix::Proposal;
    let _ = syndic_types::state::KeyPrefix::QuotaUse;
    let _ = syndic_types::state::KeyPrefix::Record;
    let _ = syndic_types::state::KeyPrefix::Request;
    let _ = syndic_types::state::KeyPrefix::RestrictedKey;
    let _ = syndic_types::state::KeyPrefix::Roster;
    let _ = syndic_types::state::KeyPrefix::Sale;
    let _ = syndic_types::state::KeyPrefix::Sealed;
    let _ = syndic_types::state::KeyPrefix::Settlement;
    let _ = syndic_types::state::KeyPrefix::Shown;
    let _ = syndic_types::state::KeyPrefix::Sponsorship;
    let _ = syndic_types::state::KeyPrefix::StandingOrder;
    let _ = syndic_types::state::KeyPrefix::TransactionIds;
    let _ = syndic_types::state::KeyPrefix::VoucherHolder;
    let _ = syndic_types::state::KeyPrefix::VoucherTerms;
    let _ = syndic_types::state::KeyPrefix::as_bytes;
    let _ = syndic_types::state::StateKey::holds_kind_of;
    let _ = syndic_types::state::StateKey::is_of_first_release;
    let _ = syndic_types::state::StateKey::kind;
    let _ = syndic_types::transaction::SignedTransaction::check_form;
    let _ = syndic_types::transaction::SignedTransaction::decode;
    let _ = syndic_types::transaction::SignedTransaction::verify;
    let _ = syndic_types::transaction::Transaction::check_protocol;
    let _ = syndic_types::transaction::Transaction::id;
    let _ = syndic_types::transaction::Transaction::sign;
    let _ = syndic_types::validator_set::ValidatorSet::chain;
    let _ = syndic_types::validator_set::ValidatorSet::content;
    let _ = syndic_types::validator_set::ValidatorSet::digest;
    let _ = syndic_types::validator_set::ValidatorSet::epoch;
    let _ = syndic_types::validator_set::ValidatorSet::get;
    let _ = syndic_types::validator_set::ValidatorSet::index_of;
    let _ = syndic_types::validator_set::ValidatorSet::index_of_key;
    let _ = syndic_types::validator_set::ValidatorSet::indices;
    let _ = syndic_types::validator_set::ValidatorSet::is_empty;
    let _ = syndic_types::validator_set::ValidatorSet::len;
    let _ = syndic_types::validator_set::ValidatorSet::new;
    let _ = syndic_types::validator_set::ValidatorSet::total;
    let _ = syndic_types::validator_set::ValidatorSet::validators;
    let _ = syndic_types::validator_set::ValidatorSet::weight;
    let _ = syndic_types::vote::AttestationVote::sign;
    let _ = syndic_types::vote::AttestationVote::verify;
    let _ = syndic_types::vote::Start::sign;
    let _ = syndic_types::vote::Start::verify;
    let _ = syndic_types::vote::StartRecord::sign;
    let _ = syndic_types::vote::StartRecord::verify;
    let _ = syndic_types::vote::Vote::sign;
    let _ = syndic_types::vote::Vote::verify;
    let _ = syndic_types::vote::VoteError::is_forgery;
    let _ = |value: syndic_types::account::AccountIdError| matches!(value, syndic_types::account::AccountIdError::CheckDigits { found: _, expected: _, .. });
    let _ = |value: syndic_types::account::AccountIdError| matches!(value, syndic_types::account::AccountIdError::LeadingZeros { number: _, .. });
    let _ = |value: syndic_types::account::AccountId| matches!(value, syndic_types::account::AccountId { institution: _, number: _, .. });
    let _ = |value: syndic_types::account::KeySetError| matches!(value, syndic_types::account::KeySetError::Duplicate { key: _, .. });
    let _ = |value: syndic_types::account::KeySetError| matches!(value, syndic_types::account::KeySetError::Unreachable { threshold: _, total: _, .. });
    let _ = |value: syndic_types::account::KeySetError| matches!(value, syndic_types::account::KeySetError::Unusable { key: _, reason: _, .. });
    let _ = |value: syndic_types::account::KeySetError| matches!(value, syndic_types::account::KeySetError::WeightZero { key: _, .. });
    let _ = |value: syndic_types::account::KeySet| matches!(value, syndic_types::account::KeySet { threshold: _, keys: _, .. });
    let _ = |value: syndic_types::account::WeightedKey| matches!(value, syndic_types::account::WeightedKey { key: _, weight: _, .. });
    let _ = |value: syndic_types::asset::Powers| matches!(value, syndic_types::asset::Powers { freeze: _, .. });
    let _ = |value: syndic_types::batch::BatchContent| matches!(value, syndic_types::batch::BatchContent { version: _, chain: _, epoch: _, author: _, created: _, sequence: _, transactions: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::BadAuthorSignature { author: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::Decode { 0: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::Transaction { place: _, error: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::UnknownAuthor { author: _, .. });
    let _ = |value: syndic_types::batch::BatchError| matches!(value, syndic_types::batch::BatchError::WrongChain { found: _, expected: _, .. });
    let _ = |value: syndic_types::batch::BatchLabel| matches!(value, syndic_types::batch::BatchLabel { chain: _, epoch: _, author: _, created: _, sequence: _, .. });
    let _ = |value: syndic_types::batch::Batch| matches!(value, syndic_types::batch::Batch { content: _, signature: _, .. });
    let _ = |value: syndic_types::batch::CheckedBatch| matches!(value, syndic_types::batch::CheckedBatch { digest: _, ids: _, batch: _, bytes: _, .. });
    let _ = |value: syndic_types::batch::InvalidBatch| matches!(value, syndic_types::batch::InvalidBatch { batch: _, error: _, .. });
    let _ = |value: syndic_types::block::Block| matches!(value, syndic_types::block::Block { version: _, chain: _, epoch: _, view: _, height: _, parent: _, timestamp: _, batches: _, reveal: _, .. });
    let _ = |value: syndic_types::block::ProposalError| matches!(value, syndic_types::block::ProposalError::BadAttestation { 0: _, .. });
    let _ = |value: syndic_types::block::ProposalError| matches!(value, syndic_types::block::ProposalError::Decode { 0: _, .. });
    let _ = |value: syndic_types::block::ProposalError| matches!(value, syndic_types::block::ProposalError::UnknownLeader { 0: _, .. });
    let _ = |value: syndic_types::block::Proposal| matches!(value, syndic_types::block::Proposal { block: _, attested: _, leader: _, signature: _, .. });
    let _ = |value: syndic_types::calendar::Series| matches!(value, syndic_types::calendar::Series { anchor: _, period: _, utc_offset: _, .. });
    let _ = |value: syndic_types::certificate::AttestationCertificate| matches!(value, syndic_types::certificate::AttestationCertificate { attestation: _, signatures: _, .. });
    let _ = |value: syndic_types::certificate::CertificateError| matches!(value, syndic_types::certificate::CertificateError::NoQuorum { weight: _, total: _, .. });
    let _ = |value: syndic_types::certificate::CertificateError| matches!(value, syndic_types::certificate::CertificateError::OtherEpoch { found: _, expected: _, .. });
    let _ = |value: syndic_types::certificate::Certificate| matches!(value, syndic_types::certificate::Certificate { epoch: _, view: _, subject: _, signatures: _, .. });
    let _ = |value: syndic_types::certificate::Finality| matches!(value, syndic_types::certificate::Finality::Attested { 0: _, .. });
    let _ = |value: syndic_types::certificate::Finality| matches!(value, syndic_types::certificate::Finality::Finalization { 0: _, .. });
    let _ = |value: syndic_types::codec::DecodeError| matches!(value, syndic_types::codec::DecodeError::Malformed { reason: _, .. });
    let _ = |value: syndic_types::codec::DecodeError| matches!(value, syndic_types::codec::DecodeError::TooLong { bytes: _, limit: _, .. });
    let _ = |value: syndic_types::codec::DecodeError| matches!(value, syndic_types::codec::DecodeError::Trailing { bytes: _, .. });
    let _ = |value: syndic_types::codec::TextError| matches!(value, syndic_types::codec::TextError::Control { code: _, .. });
    let _ = |value: syndic_types::codec::TextError| matches!(value, syndic_types::codec::TextError::TooLong { bytes: _, max: _, .. });
    let _ = |value: syndic_types::codec::TextError| matches!(value, syndic_types::codec::TextError::TooManyCharacters { characters: _, .. });
    let _ = |value: syndic_types::codec::TooMany| matches!(value, syndic_types::codec::TooMany { length: _, max: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::Backwards { from: _, to: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::Certificate { epoch: _, reason: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::Damaged { 0: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::FewTrusted { epoch: _, weight: _, total: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::NoSet { epoch: _, reason: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::OtherChain { 0: _, .. });
    let _ = |value: syndic_types::epoch::EpochStepError| matches!(value, syndic_types::epoch::EpochStepError::OtherSet { 0: _, .. });
    let _ = |value: syndic_types::epoch::EpochStep| matches!(value, syndic_types::epoch::EpochStep { validators: _, besides: _, proof: _, .. });
    let _ = |value: syndic_types::epoch::EpochTerms| matches!(value, syndic_types::epoch::EpochTerms { version: _, validators: _, authors: _, jailed: _, parameters: _, after: _, ends: _, .. });
    let _ = |value: syndic_types::evidence::Accusation| matches!(value, syndic_types::evidence::Accusation { accused: _, set: _, view: _, first: _, second: _, .. });
    let _ = |value: syndic_types::evidence::Evidence| matches!(value, syndic_types::evidence::Evidence::Proposals { first: _, second: _, .. });
    let _ = |value: syndic_types::evidence::Evidence| matches!(value, syndic_types::evidence::Evidence::Votes { first: _, second: _, .. });
    let _ = |value: syndic_types::evidence::Testimony| matches!(value, syndic_types::evidence::Testimony::Proposal { block: _, signature: _, .. });
    let _ = |value: syndic_types::evidence::Testimony| matches!(value, syndic_types::evidence::Testimony::Vote { subject: _, signature: _, .. });
    let _ = |value: syndic_types::families::agreement::Agreement| matches!(value, syndic_types::families::agreement::Agreement { version: _, terms: _, created: _, signed: _, signatures: _, status: _, clauses: _, preimages: _, cancelled_by: _, due: _, .. });
    let _ = |value: syndic_types::families::agreement::Clause| matches!(value, syndic_types::families::agreement::Clause { when: _, then: _, deadline: _, otherwise: _, arbiter: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::After { time: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::Approved { by: _, at_least: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::Attested { institution: _, topic: _, min: _, max: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::Paid { payment: _, end_to_end_id: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::Performed { clause: _, .. });
    let _ = |value: syndic_types::families::agreement::Condition| matches!(value, syndic_types::families::agreement::Condition::Preimage { sha256: _, .. });
    let _ = |value: syndic_types::families::agreement::Event| matches!(value, syndic_types::families::agreement::Event::Changed { agreement: _, accounts: _, change: _, account: _, clause: _, .. });
    let _ = |value: syndic_types::families::agreement::Event| matches!(value, syndic_types::families::agreement::Event::Decided { agreement: _, accounts: _, clause: _, decision: _, failure: _, .. });
    let _ = |value: syndic_types::families::agreement::Expected| matches!(value, syndic_types::families::agreement::Expected { version: _, left: _, met: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Approve { agreement: _, clause: _, by: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Cancel { agreement: _, by: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Divide { agreement: _, clause: _, by: _, basis_points: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Reveal { agreement: _, preimage: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Run { agreement: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Sign { terms: _, party: _, keys: _, .. });
    let _ = |value: syndic_types::families::agreement::Instruction| matches!(value, syndic_types::families::agreement::Instruction::Withdraw { agreement: _, party: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::Agreement { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Key| matches!(value, syndic_types::families::agreement::Key::Expected { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::agreement::Payment| matches!(value, syndic_types::families::agreement::Payment { from: _, to: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::agreement::Progress| matches!(value, syndic_types::families::agreement::Progress { outcome: _, met: _, approvals: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::ClauseClosed { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::Malformed { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::NoRole { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Refusal| matches!(value, syndic_types::families::agreement::Refusal::NotDue { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::Agreement { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::State| matches!(value, syndic_types::families::agreement::State::Expected { 0: _, .. });
    let _ = |value: syndic_types::families::agreement::Terms| matches!(value, syndic_types::families::agreement::Terms { title: _, reference: _, parties: _, sign_by: _, clauses: _, .. });
    let _ = |value: syndic_types::families::alias::Instruction| matches!(value, syndic_types::families::alias::Instruction { owner: _, alias: _, action: _, .. });
    let _ = |value: syndic_types::families::alias::Key| matches!(value, syndic_types::families::alias::Key::Alias { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::alias::Key| matches!(value, syndic_types::families::alias::Key::Owner { 0: _, .. });
    let _ = |value: syndic_types::families::alias::Refusal| matches!(value, syndic_types::families::alias::Refusal::Taken { 0: _, .. });
    let _ = |value: syndic_types::families::alias::State| matches!(value, syndic_types::families::alias::State::Alias { 0: _, .. });
    let _ = |value: syndic_types::families::alias::State| matches!(value, syndic_types::families::alias::State::Owner { 0: _, .. });
    let _ = |value: syndic_types::families::approval::Signed| matches!(value, syndic_types::families::approval::Signed { party: _, key: _, .. });
    let _ = |value: syndic_types::families::attestation::Event| matches!(value, syndic_types::families::attestation::Event::Published { by: _, topic: _, value: _, .. });
    let _ = |value: syndic_types::families::attestation::Instruction| matches!(value, syndic_types::families::attestation::Instruction::Publish { by: _, topic: _, value: _, .. });
    let _ = |value: syndic_types::families::attestation::Key| matches!(value, syndic_types::families::attestation::Key { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::attestation::Refusal| matches!(value, syndic_types::families::attestation::Refusal::Exists { 0: _, .. });
    let _ = |value: syndic_types::families::attestation::State| matches!(value, syndic_types::families::attestation::State { version: _, topic: _, value: _, published: _, until: _, .. });
    let _ = |value: syndic_types::families::auction::AuctionKind| matches!(value, syndic_types::families::auction::AuctionKind::Dutch { start: _, drop: _, every: _, .. });
    let _ = |value: syndic_types::families::auction::AuctionKind| matches!(value, syndic_types::families::auction::AuctionKind::English { step: _, extension: _, .. });
    let _ = |value: syndic_types::families::auction::AuctionKind| matches!(value, syndic_types::families::auction::AuctionKind::Sealed { deposit: _, reveal_until: _, is_second_price: _, .. });
    let _ = |value: syndic_types::families::auction::AuctionState| matches!(value, syndic_types::families::auction::AuctionState { version: _, auction: _, created: _, until: _, best: _, sealed: _, is_settled: _, .. });
    let _ = |value: syndic_types::families::auction::Auction| matches!(value, syndic_types::families::auction::Auction { from: _, lot: _, least: _, kind: _, until: _, note: _, .. });
    let _ = |value: syndic_types::families::auction::Bid| matches!(value, syndic_types::families::auction::Bid { by: _, amount: _, at: _, .. });
    let _ = |value: syndic_types::families::auction::SealedBid| matches!(value, syndic_types::families::auction::SealedBid { by: _, seal: _, at: _, revealed: _, .. });
    let _ = |value: syndic_types::families::campaign::Event| matches!(value, syndic_types::families::campaign::Event::Paused { by: _, asset: _, .. });
    let _ = |value: syndic_types::families::campaign::Event| matches!(value, syndic_types::families::campaign::Event::Resumed { by: _, asset: _, .. });
    let _ = |value: syndic_types::families::campaign::Instruction| matches!(value, syndic_types::families::campaign::Instruction::Pause { by: _, asset: _, .. });
    let _ = |value: syndic_types::families::campaign::Instruction| matches!(value, syndic_types::families::campaign::Instruction::Resume { by: _, asset: _, .. });
    let _ = |value: syndic_types::families::campaign::Key| matches!(value, syndic_types::families::campaign::Key { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::campaign::Refusal| matches!(value, syndic_types::families::campaign::Refusal::Paused { 0: _, .. });
    let _ = |value: syndic_types::families::campaign::State| matches!(value, syndic_types::families::campaign::State { version: _, since: _, .. });
    let _ = |value: syndic_types::families::contract::Call| matches!(value, syndic_types::families::contract::Call { by: _, method: _, arguments: _, subject: _, deposit: _, .. });
    let _ = |value: syndic_types::families::contract::Cap| matches!(value, syndic_types::families::contract::Cap { party: _, asset: _, total: _, per_day: _, payees: _, is_reserved: _, .. });
    let _ = |value: syndic_types::families::contract::Contract| matches!(value, syndic_types::families::contract::Contract { version: _, terms: _, signatures: _, status: _, spent: _, deposits: _, store: _, records: _, timer: _, seen: _, retry: _, failures: _, day: _, runs_today: _, cancelled_by: _, .. });
    let _ = |value: syndic_types::families::contract::Deposit| matches!(value, syndic_types::families::contract::Deposit { asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::contract::Event| matches!(value, syndic_types::families::contract::Event::Changed { contract: _, accounts: _, stage: _, account: _, .. });
    let _ = |value: syndic_types::families::contract::Event| matches!(value, syndic_types::families::contract::Event::Ran { contract: _, accounts: _, account: _, fuel: _, logs: _, error: _, .. });
    let _ = |value: syndic_types::families::contract::Event| matches!(value, syndic_types::families::contract::Event::Uploaded { by: _, module: _, .. });
    let _ = |value: syndic_types::families::contract::Failure| matches!(value, syndic_types::families::contract::Failure::Payment { 0: _, .. });
    let _ = |value: syndic_types::families::contract::Failure| matches!(value, syndic_types::families::contract::Failure::Rejected { 0: _, .. });
    let _ = |value: syndic_types::families::contract::Input| matches!(value, syndic_types::families::contract::Input::Attestation { institution: _, topic: _, .. });
    let _ = |value: syndic_types::families::contract::Input| matches!(value, syndic_types::families::contract::Input::Balance { account: _, asset: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Call { contract: _, call: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Cancel { contract: _, party: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Run { contract: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Sign { terms: _, party: _, keys: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Stop { contract: _, by: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Upload { by: _, code: _, .. });
    let _ = |value: syndic_types::families::contract::Instruction| matches!(value, syndic_types::families::contract::Instruction::Withdraw { contract: _, party: _, .. });
    let _ = |value: syndic_types::families::contract::Key| matches!(value, syndic_types::families::contract::Key::Code { 0: _, .. });
    let _ = |value: syndic_types::families::contract::Key| matches!(value, syndic_types::families::contract::Key::Contract { 0: _, .. });
    let _ = |value: syndic_types::families::contract::Key| matches!(value, syndic_types::families::contract::Key::Record { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::contract::Log| matches!(value, syndic_types::families::contract::Log { name: _, value: _, .. });
    let _ = |value: syndic_types::families::contract::Parameter| matches!(value, syndic_types::families::contract::Parameter::Account { name: _, account: _, .. });
    let _ = |value: syndic_types::families::contract::Parameter| matches!(value, syndic_types::families::contract::Parameter::Money { name: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::contract::Parameter| matches!(value, syndic_types::families::contract::Parameter::Number { name: _, value: _, .. });
    let _ = |value: syndic_types::families::contract::Parameter| matches!(value, syndic_types::families::contract::Parameter::Time { name: _, time: _, .. });
    let _ = |value: syndic_types::families::contract::Refusal| matches!(value, syndic_types::families::contract::Refusal::Failed { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::contract::Spent| matches!(value, syndic_types::families::contract::Spent { total: _, today: _, .. });
    let _ = |value: syndic_types::families::contract::State| matches!(value, syndic_types::families::contract::State::Code { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::contract::State| matches!(value, syndic_types::families::contract::State::Contract { 0: _, .. });
    let _ = |value: syndic_types::families::contract::State| matches!(value, syndic_types::families::contract::State::Record { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::contract::Terms| matches!(value, syndic_types::families::contract::Terms { title: _, reference: _, code: _, parties: _, sign_by: _, until: _, parameters: _, caps: _, inputs: _, is_public: _, fuel: _, records_max: _, .. });
    let _ = |value: syndic_types::families::distribution::Event| matches!(value, syndic_types::families::distribution::Event::Announced { asset: _, payer: _, record_date: _, .. });
    let _ = |value: syndic_types::families::distribution::Event| matches!(value, syndic_types::families::distribution::Event::Cancelled { asset: _, payer: _, .. });
    let _ = |value: syndic_types::families::distribution::Event| matches!(value, syndic_types::families::distribution::Event::Paid { asset: _, payer: _, record_date: _, currency: _, amount: _, unpaid: _, holders: _, .. });
    let _ = |value: syndic_types::families::distribution::Event| matches!(value, syndic_types::families::distribution::Event::Unfunded { asset: _, payer: _, record_date: _, .. });
    let _ = |value: syndic_types::families::distribution::Event| matches!(value, syndic_types::families::distribution::Event::Unpaid { asset: _, payer: _, account: _, currency: _, amount: _, failure: _, .. });
    let _ = |value: syndic_types::families::distribution::Instruction| matches!(value, syndic_types::families::distribution::Instruction::Announce { asset: _, terms: _, .. });
    let _ = |value: syndic_types::families::distribution::Instruction| matches!(value, syndic_types::families::distribution::Instruction::Cancel { asset: _, .. });
    let _ = |value: syndic_types::families::distribution::Instruction| matches!(value, syndic_types::families::distribution::Instruction::Pay { asset: _, reference: _, .. });
    let _ = |value: syndic_types::families::distribution::Key| matches!(value, syndic_types::families::distribution::Key { 0: _, .. });
    let _ = |value: syndic_types::families::distribution::Progress| matches!(value, syndic_types::families::distribution::Progress { pays: _, per: _, page: _, units: _, paid: _, unpaid: _, holders: _, .. });
    let _ = |value: syndic_types::families::distribution::Refusal| matches!(value, syndic_types::families::distribution::Refusal::NoSecurity { 0: _, .. });
    let _ = |value: syndic_types::families::distribution::Refusal| matches!(value, syndic_types::families::distribution::Refusal::NotDue { 0: _, .. });
    let _ = |value: syndic_types::families::distribution::Refusal| matches!(value, syndic_types::families::distribution::Refusal::NotRedeemable { 0: _, .. });
    let _ = |value: syndic_types::families::distribution::State| matches!(value, syndic_types::families::distribution::State { version: _, terms: _, number: _, due: _, reserved: _, is_unfunded: _, progress: _, .. });
    let _ = |value: syndic_types::families::distribution::Terms| matches!(value, syndic_types::families::distribution::Terms { payer: _, currency: _, amount: _, is_total: _, first: _, period: _, count: _, principal: _, reference: _, .. });
    let _ = |value: syndic_types::families::fx::Event| matches!(value, syndic_types::families::fx::Event::Paid { payer: _, payee: _, from_asset: _, paid: _, to_asset: _, received: _, .. });
    let _ = |value: syndic_types::families::fx::Event| matches!(value, syndic_types::families::fx::Event::Quoted { provider: _, from_asset: _, to_asset: _, expires: _, .. });
    let _ = |value: syndic_types::families::fx::Hop| matches!(value, syndic_types::families::fx::Hop { provider: _, asset: _, .. });
    let _ = |value: syndic_types::families::fx::Instruction| matches!(value, syndic_types::families::fx::Instruction::Pay { from: _, to: _, asset: _, route: _, pay: _, receive: _, is_receive_exact: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_types::families::fx::Instruction| matches!(value, syndic_types::families::fx::Instruction::Quote { provider: _, from_asset: _, to_asset: _, quote: _, .. });
    let _ = |value: syndic_types::families::fx::Instruction| matches!(value, syndic_types::families::fx::Instruction::Withdraw { provider: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_types::families::fx::Key| matches!(value, syndic_types::families::fx::Key { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::fx::Quote| matches!(value, syndic_types::families::fx::Quote { takes: _, gives: _, fee_basis_points: _, fee: _, limit: _, expires: _, .. });
    let _ = |value: syndic_types::families::fx::Refusal| matches!(value, syndic_types::families::fx::Refusal::NoQuote { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::fx::Refusal| matches!(value, syndic_types::families::fx::Refusal::OverLimit { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::fx::Refusal| matches!(value, syndic_types::families::fx::Refusal::RateWorse { 0: _, 1: _, 2: _, 3: _, .. });
    let _ = |value: syndic_types::families::fx::State| matches!(value, syndic_types::families::fx::State { version: _, quote: _, .. });
    let _ = |value: syndic_types::families::gift::Claimed| matches!(value, syndic_types::families::gift::Claimed { by: _, amount: _, at: _, .. });
    let _ = |value: syndic_types::families::gift::GiftState| matches!(value, syndic_types::families::gift::GiftState { version: _, from: _, asset: _, amount: _, shares: _, division: _, created: _, until: _, note: _, left: _, claimed: _, returned: _, .. });
    let _ = |value: syndic_types::families::gift::Gift| matches!(value, syndic_types::families::gift::Gift { from: _, asset: _, amount: _, shares: _, division: _, key: _, until: _, note: _, .. });
    let _ = |value: syndic_types::families::gift::Receiver| matches!(value, syndic_types::families::gift::Receiver::Account { 0: _, .. });
    let _ = |value: syndic_types::families::gift::Receiver| matches!(value, syndic_types::families::gift::Receiver::New { institution: _, keys: _, .. });
    let _ = |value: syndic_types::families::governance::Admission| matches!(value, syndic_types::families::governance::Admission { institution: _, name: _, operator: _, node_key: _, candidate: _, stake: _, .. });
    let _ = |value: syndic_types::families::governance::AssetCodeState| matches!(value, syndic_types::families::governance::AssetCodeState { version: _, issuer: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::Admit { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::Reinstate { institution: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::Remove { institution: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::ReserveAssetCode { asset: _, issuer: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::SetNodeKey { institution: _, node_key: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::SetOperatorKeys { institution: _, operator: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::SetParameters { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::SetStake { institution: _, stake: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::Suspend { institution: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::UpdateParameters { from: _, to: _, .. });
    let _ = |value: syndic_types::families::governance::LastChangeState| matches!(value, syndic_types::families::governance::LastChangeState { version: _, newest_proposal: _, at: _, .. });
    let _ = |value: syndic_types::families::governance::ProposalNumber| matches!(value, syndic_types::families::governance::ProposalNumber { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::AssetCode { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::NodeKey { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::Offence { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::OperatorKeys { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::Stake { 0: _, .. });
    let _ = |value: syndic_types::families::governance::Setting| matches!(value, syndic_types::families::governance::Setting::Status { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Action| matches!(value, syndic_types::families::hold::Action::Capture { sequence: _, amount: _, is_final: _, .. });
    let _ = |value: syndic_types::families::hold::Action| matches!(value, syndic_types::families::hold::Action::Increase { total: _, .. });
    let _ = |value: syndic_types::families::hold::Action| matches!(value, syndic_types::families::hold::Action::Release { by: _, .. });
    let _ = |value: syndic_types::families::hold::Action| matches!(value, syndic_types::families::hold::Action::Reserve { amount: _, terms: _, .. });
    let _ = |value: syndic_types::families::hold::Change| matches!(value, syndic_types::families::hold::Change::Captured { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::hold::Change| matches!(value, syndic_types::families::hold::Change::Expired { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::Change| matches!(value, syndic_types::families::hold::Change::Increased { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::Change| matches!(value, syndic_types::families::hold::Change::Released { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::Change| matches!(value, syndic_types::families::hold::Change::Reserved { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::hold::Event| matches!(value, syndic_types::families::hold::Event { hold: _, change: _, .. });
    let _ = |value: syndic_types::families::hold::Fence| matches!(value, syndic_types::families::hold::Fence { version: _, id: _, created: _, .. });
    let _ = |value: syndic_types::families::hold::HoldId| matches!(value, syndic_types::families::hold::HoldId { payer: _, payee: _, reference: _, .. });
    let _ = |value: syndic_types::families::hold::Hold| matches!(value, syndic_types::families::hold::Hold { version: _, id: _, terms: _, transaction: _, created: _, total: _, captured: _, captures: _, last_capture: _, status: _, .. });
    let _ = |value: syndic_types::families::hold::Instruction| matches!(value, syndic_types::families::hold::Instruction { hold: _, action: _, .. });
    let _ = |value: syndic_types::families::hold::Key| matches!(value, syndic_types::families::hold::Key::Hold { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::Key| matches!(value, syndic_types::families::hold::Key::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::CaptureExceeds { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::CaptureMissing { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::CaptureRepeated { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::Exists { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::NotExpired { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::PayeeReleases { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::ReleasedBefore { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Refusal| matches!(value, syndic_types::families::hold::Refusal::TotalNotHigher { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::hold::State| matches!(value, syndic_types::families::hold::State::Fence { 0: _, .. });
    let _ = |value: syndic_types::families::hold::State| matches!(value, syndic_types::families::hold::State::Hold { 0: _, .. });
    let _ = |value: syndic_types::families::hold::State| matches!(value, syndic_types::families::hold::State::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::hold::Terms| matches!(value, syndic_types::families::hold::Terms { asset: _, expires: _, multiple_captures: _, allow_increase: _, payer_may_release: _, remittance: _, .. });
    let _ = |value: syndic_types::families::idempotency::Instruction| matches!(value, syndic_types::families::idempotency::Instruction::Claim { by: _, key: _, .. });
    let _ = |value: syndic_types::families::idempotency::Key| matches!(value, syndic_types::families::idempotency::Key { 0: _, .. });
    let _ = |value: syndic_types::families::idempotency::Refusal| matches!(value, syndic_types::families::idempotency::Refusal::Conflict { 0: _, .. });
    let _ = |value: syndic_types::families::idempotency::Refusal| matches!(value, syndic_types::families::idempotency::Refusal::Repeated { 0: _, .. });
    let _ = |value: syndic_types::families::idempotency::State| matches!(value, syndic_types::families::idempotency::State { version: _, transaction: _, instructions: _, until: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Action| matches!(value, syndic_types::families::key_recovery::Action::Start { keys: _, delay: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Instruction| matches!(value, syndic_types::families::key_recovery::Instruction { account: _, action: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Key| matches!(value, syndic_types::families::key_recovery::Key { 0: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Refusal| matches!(value, syndic_types::families::key_recovery::Refusal::Pending { 0: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Refusal| matches!(value, syndic_types::families::key_recovery::Refusal::TooEarly { 0: _, .. });
    let _ = |value: syndic_types::families::key_recovery::Refusal| matches!(value, syndic_types::families::key_recovery::Refusal::Unknown { 0: _, .. });
    let _ = |value: syndic_types::families::key_recovery::State| matches!(value, syndic_types::families::key_recovery::State { version: _, keys: _, effective: _, .. });
    let _ = |value: syndic_types::families::kyc::Check| matches!(value, syndic_types::families::kyc::Check { version: _, level: _, recorded: _, expires: _, documents: _, relies_on: _, .. });
    let _ = |value: syndic_types::families::kyc::Event| matches!(value, syndic_types::families::kyc::Event::Checked { account: _, level: _, expires: _, relies_on: _, .. });
    let _ = |value: syndic_types::families::kyc::Event| matches!(value, syndic_types::families::kyc::Event::Consented { account: _, to: _, expires: _, .. });
    let _ = |value: syndic_types::families::kyc::Event| matches!(value, syndic_types::families::kyc::Event::Revoked { account: _, .. });
    let _ = |value: syndic_types::families::kyc::Instruction| matches!(value, syndic_types::families::kyc::Instruction::Attest { account: _, level: _, expires: _, documents: _, .. });
    let _ = |value: syndic_types::families::kyc::Instruction| matches!(value, syndic_types::families::kyc::Instruction::Consent { account: _, to: _, expires: _, .. });
    let _ = |value: syndic_types::families::kyc::Instruction| matches!(value, syndic_types::families::kyc::Instruction::Rely { account: _, on: _, documents: _, .. });
    let _ = |value: syndic_types::families::kyc::Instruction| matches!(value, syndic_types::families::kyc::Instruction::Revoke { account: _, .. });
    let _ = |value: syndic_types::families::kyc::Instruction| matches!(value, syndic_types::families::kyc::Instruction::Withdraw { account: _, to: _, .. });
    let _ = |value: syndic_types::families::kyc::Key| matches!(value, syndic_types::families::kyc::Key::Check { 0: _, .. });
    let _ = |value: syndic_types::families::kyc::Key| matches!(value, syndic_types::families::kyc::Key::Consent { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::kyc::Refusal| matches!(value, syndic_types::families::kyc::Refusal::LevelTooLow { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::kyc::Refusal| matches!(value, syndic_types::families::kyc::Refusal::NoCheck { 0: _, .. });
    let _ = |value: syndic_types::families::kyc::State| matches!(value, syndic_types::families::kyc::State::Check { 0: _, .. });
    let _ = |value: syndic_types::families::kyc::State| matches!(value, syndic_types::families::kyc::State::Consent { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Amend { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Announce { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Collect { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Grant { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Refund { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Action| matches!(value, syndic_types::families::mandate::Action::Refuse { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Announcement| matches!(value, syndic_types::families::mandate::Announcement { order: _, amount: _, due: _, is_refused: _, .. });
    let _ = |value: syndic_types::families::mandate::Change| matches!(value, syndic_types::families::mandate::Change::Announced { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::mandate::Change| matches!(value, syndic_types::families::mandate::Change::Collected { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Change| matches!(value, syndic_types::families::mandate::Change::Guaranteed { 0: _, 1: _, 2: _, 3: _, .. });
    let _ = |value: syndic_types::families::mandate::Change| matches!(value, syndic_types::families::mandate::Change::Refunded { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::mandate::Collection| matches!(value, syndic_types::families::mandate::Collection { mandate: _, payee: _, asset: _, amount: _, until: _, .. });
    let _ = |value: syndic_types::families::mandate::Collect| matches!(value, syndic_types::families::mandate::Collect { payee: _, asset: _, amount: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_types::families::mandate::Event| matches!(value, syndic_types::families::mandate::Event { mandate: _, change: _, .. });
    let _ = |value: syndic_types::families::mandate::Instruction| matches!(value, syndic_types::families::mandate::Instruction::Ceiling { account: _, asset: _, limit: _, utc_offset: _, .. });
    let _ = |value: syndic_types::families::mandate::Instruction| matches!(value, syndic_types::families::mandate::Instruction::Guarantee { creditor: _, account: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::mandate::Instruction| matches!(value, syndic_types::families::mandate::Instruction::Mandate { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Key| matches!(value, syndic_types::families::mandate::Key::Ceiling { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Key| matches!(value, syndic_types::families::mandate::Key::Collection { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Key| matches!(value, syndic_types::families::mandate::Key::Guarantee { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Key| matches!(value, syndic_types::families::mandate::Key::Mandate { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Limits| matches!(value, syndic_types::families::mandate::Limits { each: _, periodic: _, .. });
    let _ = |value: syndic_types::families::mandate::Limit| matches!(value, syndic_types::families::mandate::Limit { period: _, is_anchored: _, amount: _, count: _, .. });
    let _ = |value: syndic_types::families::mandate::MandateId| matches!(value, syndic_types::families::mandate::MandateId { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_types::families::mandate::Mandate| matches!(value, syndic_types::families::mandate::Mandate { version: _, id: _, terms: _, each: _, meters: _, granted: _, collected: _, announcements: _, status: _, .. });
    let _ = |value: syndic_types::families::mandate::Meter| matches!(value, syndic_types::families::mandate::Meter { limit: _, index: _, amount: _, count: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::Dormant { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::DueTooLate { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::NotDue { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::NotYet { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::NoticeTooShort { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OtherAsset { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OtherPayee { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OverAmount { 0: _, 1: _, 2: _, 3: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OverCeiling { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OverCount { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::OverEach { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::RefundUnfunded { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::Revoked { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Refusal| matches!(value, syndic_types::families::mandate::Refusal::TooSoon { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::State| matches!(value, syndic_types::families::mandate::State::Ceiling { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::State| matches!(value, syndic_types::families::mandate::State::Collection { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::State| matches!(value, syndic_types::families::mandate::State::Guarantee { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::State| matches!(value, syndic_types::families::mandate::State::Mandate { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Status| matches!(value, syndic_types::families::mandate::Status::Revoked { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Terms| matches!(value, syndic_types::families::mandate::Terms { asset: _, payees: _, purpose: _, scheme: _, from: _, until: _, utc_offset: _, notice: _, interval: _, dormant_after: _, kyc_level: _, .. });
    let _ = |value: syndic_types::families::offer::Leg| matches!(value, syndic_types::families::offer::Leg { asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::offer::OfferState| matches!(value, syndic_types::families::offer::OfferState { version: _, offer: _, created: _, left: _, taken: _, .. });
    let _ = |value: syndic_types::families::offer::Offer| matches!(value, syndic_types::families::offer::Offer { from: _, give: _, want: _, to: _, is_divisible: _, until: _, note: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::Closed { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::Frozen { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::NoAccount { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::OrderPending { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::OrderRepeated { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Order| matches!(value, syndic_types::families::payment::Order { run: _, id: _, .. });
    let _ = |value: syndic_types::families::payment::Requirement| matches!(value, syndic_types::families::payment::Requirement::AccountActive { account: _, .. });
    let _ = |value: syndic_types::families::payment::Requirement| matches!(value, syndic_types::families::payment::Requirement::BalanceAtLeast { account: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::payment::Requirement| matches!(value, syndic_types::families::payment::Requirement::BalanceAtMost { account: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::payment::Requirement| matches!(value, syndic_types::families::payment::Requirement::SupplyIs { asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::payment::Requirement| matches!(value, syndic_types::families::payment::Requirement::Time { from: _, until: _, .. });
    let _ = |value: syndic_types::families::payment::Share| matches!(value, syndic_types::families::payment::Share::BasisPoints { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Share| matches!(value, syndic_types::families::payment::Share::Exact { 0: _, .. });
    let _ = |value: syndic_types::families::payment::SplitPart| matches!(value, syndic_types::families::payment::SplitPart { to: _, share: _, .. });
    let _ = |value: syndic_types::families::payment::TransferAmount| matches!(value, syndic_types::families::payment::TransferAmount::AllBut { 0: _, .. });
    let _ = |value: syndic_types::families::payment::TransferAmount| matches!(value, syndic_types::families::payment::TransferAmount::Exact { 0: _, .. });
    let _ = |value: syndic_types::families::payment::TransferAmount| matches!(value, syndic_types::families::payment::TransferAmount::UpTo { min: _, max: _, .. });
    let _ = |value: syndic_types::families::payment::Transfer| matches!(value, syndic_types::families::payment::Transfer { from: _, to: _, asset: _, amount: _, order: _, end_to_end_id: _, remittance: _, refundable_until: _, .. });
    let _ = |value: syndic_types::families::payment_return::Action| matches!(value, syndic_types::families::payment_return::Action::Return { amount: _, sequence: _, .. });
    let _ = |value: syndic_types::families::payment_return::Event| matches!(value, syndic_types::families::payment_return::Event { payment: _, payer: _, payee: _, action: _, .. });
    let _ = |value: syndic_types::families::payment_return::Instruction| matches!(value, syndic_types::families::payment_return::Instruction { original: _, action: _, code: _, reason: _, .. });
    let _ = |value: syndic_types::families::payment_return::Key| matches!(value, syndic_types::families::payment_return::Key { 0: _, .. });
    let _ = |value: syndic_types::families::payment_return::Original| matches!(value, syndic_types::families::payment_return::Original { id: _, payer: _, payee: _, asset: _, amount: _, time: _, end_to_end_id: _, .. });
    let _ = |value: syndic_types::families::payment_return::Refusal| matches!(value, syndic_types::families::payment_return::Refusal::Exceeds { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payment_return::Refusal| matches!(value, syndic_types::families::payment_return::Refusal::Repeated { 0: _, .. });
    let _ = |value: syndic_types::families::payment_return::Refusal| matches!(value, syndic_types::families::payment_return::Refusal::Sequence { 0: _, .. });
    let _ = |value: syndic_types::families::payment_return::Refusal| matches!(value, syndic_types::families::payment_return::Refusal::TooLate { 0: _, .. });
    let _ = |value: syndic_types::families::payment_return::State| matches!(value, syndic_types::families::payment_return::State { version: _, amount: _, returned: _, sequence: _, until: _, .. });
    let _ = |value: syndic_types::families::payout::Change| matches!(value, syndic_types::families::payout::Change::LineRefused { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Change| matches!(value, syndic_types::families::payout::Change::Status { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Chunk| matches!(value, syndic_types::families::payout::Chunk { payout: _, path: _, step: _, .. });
    let _ = |value: syndic_types::families::payout::Done| matches!(value, syndic_types::families::payout::Done { transaction: _, time: _, root: _, paid: _, payer: _, orders: _, until: _, .. });
    let _ = |value: syndic_types::families::payout::Event| matches!(value, syndic_types::families::payout::Event { payout: _, change: _, .. });
    let _ = |value: syndic_types::families::payout::Header| matches!(value, syndic_types::families::payout::Header { payer: _, run: _, root: _, salt: _, count: _, totals: _, from: _, until: _, mode: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Cancel { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Chunk { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Line { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Open { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Chunk { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Claim { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Payout { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Line| matches!(value, syndic_types::families::payout::Line { payer: _, payee: _, asset: _, amount: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_types::families::payout::PayoutId| matches!(value, syndic_types::families::payout::PayoutId { payer: _, opened: _, .. });
    let _ = |value: syndic_types::families::payout::Payout| matches!(value, syndic_types::families::payout::Payout { version: _, header: _, keys: _, left: _, reserved: _, chunks: _, paid: _, status: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::ChunkRepeated { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::NotYet { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Refusal| matches!(value, syndic_types::families::payout::Refusal::OrderPending { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Staged| matches!(value, syndic_types::families::payout::Staged { chunk: _, lines: _, transaction: _, time: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Claim { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Done { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Incoming { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Payout { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Staged { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Event| matches!(value, syndic_types::families::policy::Event::Allowed { asset: _, account: _, is_allowed: _, .. });
    let _ = |value: syndic_types::families::policy::Event| matches!(value, syndic_types::families::policy::Event::ClawedBack { asset: _, account: _, amount: _, .. });
    let _ = |value: syndic_types::families::policy::Event| matches!(value, syndic_types::families::policy::Event::Expired { asset: _, account: _, amount: _, .. });
    let _ = |value: syndic_types::families::policy::Event| matches!(value, syndic_types::families::policy::Event::Paused { asset: _, issuer: _, is_paused: _, .. });
    let _ = |value: syndic_types::families::policy::Event| matches!(value, syndic_types::families::policy::Event::Set { asset: _, issuer: _, rules: _, .. });
    let _ = |value: syndic_types::families::policy::Holder| matches!(value, syndic_types::families::policy::Holder { version: _, is_allowed: _, is_registered: _, is_redeemed: _, recorded: _, lots: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Allow { asset: _, account: _, is_allowed: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::ClawBack { asset: _, from: _, to: _, amount: _, reason: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Declare { asset: _, terms: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Expire { asset: _, account: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Pause { asset: _, is_paused: _, .. });
    let _ = |value: syndic_types::families::policy::Instruction| matches!(value, syndic_types::families::policy::Instruction::Renounce { asset: _, power: _, .. });
    let _ = |value: syndic_types::families::policy::Key| matches!(value, syndic_types::families::policy::Key::Holder { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Key| matches!(value, syndic_types::families::policy::Key::Page { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Key| matches!(value, syndic_types::families::policy::Key::Policy { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Policy| matches!(value, syndic_types::families::policy::Policy { version: _, terms: _, is_paused: _, is_redeemed: _, registered: _, records: _, record: _, .. });
    let _ = |value: syndic_types::families::policy::Record| matches!(value, syndic_types::families::policy::Record { number: _, time: _, supply: _, redeems: _, .. });
    let _ = |value: syndic_types::families::policy::Redemption| matches!(value, syndic_types::families::policy::Redemption { currency: _, price: _, from: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::HoldsExpired { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::NoPower { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::NotAllowed { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::Paused { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::Redeemed { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Refusal| matches!(value, syndic_types::families::policy::Refusal::Restricted { 0: _, .. });
    let _ = |value: syndic_types::families::policy::State| matches!(value, syndic_types::families::policy::State::Holder { 0: _, .. });
    let _ = |value: syndic_types::families::policy::State| matches!(value, syndic_types::families::policy::State::Page { 0: _, .. });
    let _ = |value: syndic_types::families::policy::State| matches!(value, syndic_types::families::policy::State::Policy { 0: _, .. });
    let _ = |value: syndic_types::families::policy::Terms| matches!(value, syndic_types::families::policy::Terms { is_security: _, has_allow_list: _, can_pause: _, can_claw_back: _, kyc_level: _, validity: _, redemption: _, .. });
    let _ = |value: syndic_types::families::policy::Validity| matches!(value, syndic_types::families::policy::Validity { period: _, periods: _, utc_offset: _, .. });
    let _ = |value: syndic_types::families::record::DocumentHash| matches!(value, syndic_types::families::record::DocumentHash::Blake3 { 0: _, .. });
    let _ = |value: syndic_types::families::record::DocumentHash| matches!(value, syndic_types::families::record::DocumentHash::Sha256 { 0: _, .. });
    let _ = |value: syndic_types::families::refusal::Money| matches!(value, syndic_types::families::refusal::Money { pays_in: _, receives_in: _, .. });
    let _ = |value: syndic_types::families::refusal::RefusalCode| matches!(value, syndic_types::families::refusal::RefusalCode { code: _, permanence: _, template: _, .. });
    let _ = |value: syndic_types::families::request::PaymentRequest| matches!(value, syndic_types::families::request::PaymentRequest { to: _, asset: _, amount: _, from: _, times: _, until: _, reference: _, note: _, .. });
    let _ = |value: syndic_types::families::request::RequestState| matches!(value, syndic_types::families::request::RequestState { version: _, request: _, created: _, paid: _, last: _, is_cancelled: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Instruction| matches!(value, syndic_types::families::restricted_key::Instruction::Grant { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Instruction| matches!(value, syndic_types::families::restricted_key::Instruction::Revoke { 0: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Key| matches!(value, syndic_types::families::restricted_key::Key { owner: _, key: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Limit| matches!(value, syndic_types::families::restricted_key::Limit { asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Refusal| matches!(value, syndic_types::families::restricted_key::Refusal::DailyLimit { asset: _, left: _, wanted: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Refusal| matches!(value, syndic_types::families::restricted_key::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::restricted_key::State| matches!(value, syndic_types::families::restricted_key::State { version: _, granted_by: _, terms: _, day: _, spent: _, .. });
    let _ = |value: syndic_types::families::restricted_key::Terms| matches!(value, syndic_types::families::restricted_key::Terms { permissions: _, daily_limits: _, asset_prefix: _, until: _, label: _, .. });
    let _ = |value: syndic_types::families::sealed::Envelope| matches!(value, syndic_types::families::sealed::Envelope { reader: _, ciphertext: _, .. });
    let _ = |value: syndic_types::families::sealed::Event| matches!(value, syndic_types::families::sealed::Event::Registered { institution: _, .. });
    let _ = |value: syndic_types::families::sealed::Instruction| matches!(value, syndic_types::families::sealed::Instruction::Attach { payer: _, payee: _, note: _, .. });
    let _ = |value: syndic_types::families::sealed::Instruction| matches!(value, syndic_types::families::sealed::Instruction::Register { institution: _, key: _, auditor: _, .. });
    let _ = |value: syndic_types::families::sealed::Key| matches!(value, syndic_types::families::sealed::Key { 0: _, .. });
    let _ = |value: syndic_types::families::sealed::Note| matches!(value, syndic_types::families::sealed::Note { commitment: _, envelopes: _, .. });
    let _ = |value: syndic_types::families::sealed::State| matches!(value, syndic_types::families::sealed::State { version: _, key: _, auditor: _, .. });
    let _ = |value: syndic_types::families::settlement::Bilateral| matches!(value, syndic_types::families::settlement::Bilateral { counterparty: _, owed: _, net_debit: _, credit_line: _, .. });
    let _ = |value: syndic_types::families::settlement::Clearing| matches!(value, syndic_types::families::settlement::Clearing { version: _, anchor: _, interval: _, cycle: _, cutoff: _, members: _, .. });
    let _ = |value: syndic_types::families::settlement::Event| matches!(value, syndic_types::families::settlement::Event::Amended { currency: _, debtor: _, creditor: _, number: _, priority: _, .. });
    let _ = |value: syndic_types::families::settlement::Event| matches!(value, syndic_types::families::settlement::Event::Closed { currency: _, cycle: _, positions: _, .. });
    let _ = |value: syndic_types::families::settlement::Event| matches!(value, syndic_types::families::settlement::Event::Membership { currency: _, institution: _, is_member: _, .. });
    let _ = |value: syndic_types::families::settlement::Event| matches!(value, syndic_types::families::settlement::Event::Queued { currency: _, debtor: _, number: _, count: _, amount: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Close { currency: _, cycle: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Convert { account: _, from_asset: _, to_asset: _, amount: _, receive: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::EndTariff { by: _, from_asset: _, to_asset: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Join { currency: _, account: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Leave { currency: _, institution: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Limit { currency: _, by: _, counterparty: _, net_debit: _, credit_line: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Open { currency: _, anchor: _, interval: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Owe { currency: _, debtor: _, obligations: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Reprioritise { currency: _, debtor: _, number: _, priority: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Tariff { currency: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Voucher { currency: _, by: _, voucher: _, is_cleared: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::Waive { currency: _, debtor: _, number: _, creditor: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Clearing { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Member { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Page { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Report { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Tariff { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::Voucher { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Member| matches!(value, syndic_types::families::settlement::Member { version: _, last_number: _, queued: _, pages: _, bilaterals: _, .. });
    let _ = |value: syndic_types::families::settlement::Obligation| matches!(value, syndic_types::families::settlement::Obligation { creditor: _, amount: _, priority: _, reference: _, .. });
    let _ = |value: syndic_types::families::settlement::Place| matches!(value, syndic_types::families::settlement::Place { priority: _, number: _, .. });
    let _ = |value: syndic_types::families::settlement::Position| matches!(value, syndic_types::families::settlement::Position { account: _, is_excluded: _, paid: _, received: _, settled: _, queued: _, last_number: _, settled_through: _, .. });
    let _ = |value: syndic_types::families::settlement::Queued| matches!(value, syndic_types::families::settlement::Queued { number: _, obligation: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::NoClearing { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::NoMember { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::NoObligation { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::NoTariff { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::NotDue { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::OffTariff { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::OverCreditLine { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Refusal| matches!(value, syndic_types::families::settlement::Refusal::QueueFull { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::Report| matches!(value, syndic_types::families::settlement::Report { version: _, closed: _, transaction: _, positions: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::Clearing { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::Member { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::Page { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::Report { 0: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::Tariff { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Tariff| matches!(value, syndic_types::families::settlement::Tariff { takes: _, gives: _, price: _, .. });
    let _ = |value: syndic_types::families::standing_order::Action| matches!(value, syndic_types::families::standing_order::Action::Create { 0: _, .. });
    let _ = |value: syndic_types::families::standing_order::Action| matches!(value, syndic_types::families::standing_order::Action::Run { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::standing_order::Change| matches!(value, syndic_types::families::standing_order::Change::Failed { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::standing_order::Change| matches!(value, syndic_types::families::standing_order::Change::Paid { 0: _, .. });
    let _ = |value: syndic_types::families::standing_order::Event| matches!(value, syndic_types::families::standing_order::Event { order: _, change: _, .. });
    let _ = |value: syndic_types::families::standing_order::Instruction| matches!(value, syndic_types::families::standing_order::Instruction { order: _, action: _, .. });
    let _ = |value: syndic_types::families::standing_order::Key| matches!(value, syndic_types::families::standing_order::Key { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::standing_order::Refusal| matches!(value, syndic_types::families::standing_order::Refusal::NotDue { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::standing_order::StandingOrderId| matches!(value, syndic_types::families::standing_order::StandingOrderId { payer: _, reference: _, .. });
    let _ = |value: syndic_types::families::standing_order::State| matches!(value, syndic_types::families::standing_order::State { version: _, id: _, terms: _, next: _, failed: _, .. });
    let _ = |value: syndic_types::families::standing_order::Terms| matches!(value, syndic_types::families::standing_order::Terms { payee: _, asset: _, amount: _, first: _, period: _, utc_offset: _, count: _, remittance: _, .. });
    let _ = |value: syndic_types::families::voucher::Redemption| matches!(value, syndic_types::families::voucher::Redemption { by: _, at: _, spend: _, paid: _, units: _, sale: _, .. });
    let _ = |value: syndic_types::families::voucher::SaleState| matches!(value, syndic_types::families::voucher::SaleState { version: _, until: _, currency: _, paid: _, groups: _, .. });
    let _ = |value: syndic_types::families::voucher::ShownState| matches!(value, syndic_types::families::voucher::ShownState { version: _, asset: _, amount: _, from: _, until: _, shown: _, .. });
    let _ = |value: syndic_types::families::voucher::Shown| matches!(value, syndic_types::families::voucher::Shown::Redeemed { 0: _, .. });
    let _ = |value: syndic_types::families::voucher::Shown| matches!(value, syndic_types::families::voucher::Shown::Reversed { 0: _, .. });
    let _ = |value: syndic_types::families::voucher::VoucherHolderState| matches!(value, syndic_types::families::voucher::VoucherHolderState { version: _, passed: _, redeemed: _, shown: _, .. });
    let _ = |value: syndic_types::families::voucher::VoucherTermsState| matches!(value, syndic_types::families::voucher::VoucherTermsState { version: _, terms: _, redeemed: _, paid: _, .. });
    let _ = |value: syndic_types::families::voucher::VoucherTerms| matches!(value, syndic_types::families::voucher::VoucherTerms { currency: _, worth: _, spend_min: _, from: _, until: _, redeemers: _, fund: _, reversible: _, passes: _, per_holder: _, group: _, budget: _, .. });
    let _ = |value: syndic_types::families::voucher::Worth| matches!(value, syndic_types::families::voucher::Worth::Face { 0: _, .. });
    let _ = |value: syndic_types::families::voucher::Worth| matches!(value, syndic_types::families::voucher::Worth::Share { basis_points: _, most: _, .. });
    let _ = |value: syndic_types::genesis::Candidate| matches!(value, syndic_types::genesis::Candidate { vote_key: _, reveal: _, .. });
    let _ = |value: syndic_types::genesis::ChainId| matches!(value, syndic_types::genesis::ChainId { 0: _, .. });
    let _ = |value: syndic_types::genesis::GenesisAccount| matches!(value, syndic_types::genesis::GenesisAccount { account: _, keys: _, label: _, holdings: _, .. });
    let _ = |value: syndic_types::genesis::GenesisAsset| matches!(value, syndic_types::genesis::GenesisAsset { asset: _, issuer: _, kind: _, decimals: _, name: _, supply_max: _, powers: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::CandidateWithoutNode { 0: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::Keys { owner: _, reason: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::NotAscending { list: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::Parameter { name: _, value: _, range: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::SharedKey { institution: _, key: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::Supply { 0: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::UnknownApproval { by: _, of: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::UnknownAsset { account: _, asset: _, .. });
    let _ = |value: syndic_types::genesis::GenesisError| matches!(value, syndic_types::genesis::GenesisError::UnknownInstitution { what: _, institution: _, .. });
    let _ = |value: syndic_types::genesis::GenesisInstitution| matches!(value, syndic_types::genesis::GenesisInstitution { code: _, name: _, operator: _, node_key: _, candidate: _, stake: _, approvals: _, .. });
    let _ = |value: syndic_types::genesis::Genesis| matches!(value, syndic_types::genesis::Genesis { version: _, name: _, created: _, parameters: _, institutions: _, assets: _, accounts: _, .. });
    let _ = |value: syndic_types::genesis::Parameters| matches!(value, syndic_types::genesis::Parameters { election: _, validators_min: _, validators_max: _, epoch_length: _, leader_timeout: _, leader_timeout_short: _, leader_timeout_max: _, idle_interval: _, clock_drift_max: _, clock_lag_max: _, execution_lag_max: _, block_batches_max: _, block_bytes_max: _, order_retention: _, ids_per_institution_max: _, state_entries_max: _, approval_share: _, proposal_lifetime: _, jail_share: _, protocol: _, protocol_from: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountClose { account: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountFreeze { account: _, grade: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountLabel { account: _, label: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountOpen { account: _, keys: _, label: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountSetKeys { account: _, keys: _, .. });
    let _ = |value: syndic_types::instruction::AccountInstruction| matches!(value, syndic_types::instruction::AccountInstruction::AccountUnfreeze { account: _, .. });
    let _ = |value: syndic_types::instruction::Actor| matches!(value, syndic_types::instruction::Actor::Account { 0: _, .. });
    let _ = |value: syndic_types::instruction::Actor| matches!(value, syndic_types::instruction::Actor::Institution { 0: _, .. });
    let _ = |value: syndic_types::instruction::AssetInstruction| matches!(value, syndic_types::instruction::AssetInstruction::AssetBurn { asset: _, from: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::AssetInstruction| matches!(value, syndic_types::instruction::AssetInstruction::AssetCreate { asset: _, issuer: _, kind: _, decimals: _, name: _, supply_max: _, powers: _, .. });
    let _ = |value: syndic_types::instruction::AssetInstruction| matches!(value, syndic_types::instruction::AssetInstruction::AssetFreezeHolder { asset: _, account: _, grade: _, .. });
    let _ = |value: syndic_types::instruction::AssetInstruction| matches!(value, syndic_types::instruction::AssetInstruction::AssetMint { asset: _, to: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::AuctionInstruction| matches!(value, syndic_types::instruction::AuctionInstruction::AuctionBid { auction: _, by: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::AuctionInstruction| matches!(value, syndic_types::instruction::AuctionInstruction::AuctionCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::AuctionInstruction| matches!(value, syndic_types::instruction::AuctionInstruction::AuctionReveal { auction: _, by: _, amount: _, salt: _, .. });
    let _ = |value: syndic_types::instruction::AuctionInstruction| matches!(value, syndic_types::instruction::AuctionInstruction::AuctionSeal { auction: _, by: _, seal: _, .. });
    let _ = |value: syndic_types::instruction::AuctionInstruction| matches!(value, syndic_types::instruction::AuctionInstruction::AuctionSettle { auction: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Account { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Agreement { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Alias { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Asset { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Attestation { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Auction { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Campaign { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Contract { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Distribution { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Fx { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Gift { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Governance { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Hold { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Kyc { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Mandate { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Offer { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Payment { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Payout { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Policy { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Record { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Request { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Sealed { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Settlement { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Validator { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Voucher { 0: _, .. });
    let _ = |value: syndic_types::instruction::GiftInstruction| matches!(value, syndic_types::instruction::GiftInstruction::GiftClaim { gift: _, to: _, .. });
    let _ = |value: syndic_types::instruction::GiftInstruction| matches!(value, syndic_types::instruction::GiftInstruction::GiftCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::GiftInstruction| matches!(value, syndic_types::instruction::GiftInstruction::GiftReturn { gift: _, .. });
    let _ = |value: syndic_types::instruction::GiftInstruction| matches!(value, syndic_types::instruction::GiftInstruction::Sponsor { by: _, accounts: _, .. });
    let _ = |value: syndic_types::instruction::GovernanceInstruction| matches!(value, syndic_types::instruction::GovernanceInstruction::Delegate { by: _, approvals: _, .. });
    let _ = |value: syndic_types::instruction::GovernanceInstruction| matches!(value, syndic_types::instruction::GovernanceInstruction::Propose { by: _, changes: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::GovernanceInstruction| matches!(value, syndic_types::instruction::GovernanceInstruction::Vote { by: _, proposal: _, approves: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountClose { account: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountFreeze { account: _, grade: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountLabel { account: _, label: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountOpen { account: _, keys: _, label: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountSetKeys { account: _, keys: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AccountUnfreeze { account: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Accuse { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Agreement { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Alias { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AssetBurn { asset: _, from: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AssetCreate { asset: _, issuer: _, kind: _, decimals: _, name: _, supply_max: _, powers: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AssetFreezeHolder { asset: _, account: _, grade: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AssetMint { asset: _, to: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Attestation { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AuctionBid { auction: _, by: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AuctionCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AuctionReveal { auction: _, by: _, amount: _, salt: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AuctionSeal { auction: _, by: _, seal: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::AuctionSettle { auction: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Campaign { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Contract { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Delegate { by: _, approvals: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Distribution { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Fx { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::GiftClaim { gift: _, to: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::GiftCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::GiftReturn { gift: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Hold { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Kyc { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Mandate { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::OfferCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::OfferReturn { offer: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::OfferTake { offer: _, by: _, pay: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Payout { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Policy { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Propose { by: _, changes: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Ready { by: _, protocol: _, reveal: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RecordBatch { by: _, root: _, count: _, topic: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RecordPut { by: _, document: _, topic: _, supersedes: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Refund { payment: _, amount: _, sequence: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RequestCancel { request: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RequestCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RequestPay { request: _, by: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Require { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Sealed { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Settlement { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Split { from: _, asset: _, amount: _, parts: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Sponsor { by: _, accounts: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Stand { by: _, candidate: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Transfer { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Unjail { by: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Vote { by: _, proposal: _, approves: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::VoucherAccept { code: _, by: _, spend: _, sale: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::VoucherReverse { code: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::VoucherShow { from: _, asset: _, amount: _, code: _, until: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::VoucherTerms { asset: _, terms: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::VoucherWithdraw { code: _, .. });
    let _ = |value: syndic_types::instruction::OfferInstruction| matches!(value, syndic_types::instruction::OfferInstruction::OfferCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::OfferInstruction| matches!(value, syndic_types::instruction::OfferInstruction::OfferReturn { offer: _, .. });
    let _ = |value: syndic_types::instruction::OfferInstruction| matches!(value, syndic_types::instruction::OfferInstruction::OfferTake { offer: _, by: _, pay: _, .. });
    let _ = |value: syndic_types::instruction::PaymentId| matches!(value, syndic_types::instruction::PaymentId { transaction: _, instruction: _, .. });
    let _ = |value: syndic_types::instruction::PaymentInstruction| matches!(value, syndic_types::instruction::PaymentInstruction::Refund { payment: _, amount: _, sequence: _, reason: _, .. });
    let _ = |value: syndic_types::instruction::PaymentInstruction| matches!(value, syndic_types::instruction::PaymentInstruction::Require { 0: _, .. });
    let _ = |value: syndic_types::instruction::PaymentInstruction| matches!(value, syndic_types::instruction::PaymentInstruction::Split { from: _, asset: _, amount: _, parts: _, .. });
    let _ = |value: syndic_types::instruction::PaymentInstruction| matches!(value, syndic_types::instruction::PaymentInstruction::Transfer { 0: _, .. });
    let _ = |value: syndic_types::instruction::RecordInstruction| matches!(value, syndic_types::instruction::RecordInstruction::RecordBatch { by: _, root: _, count: _, topic: _, .. });
    let _ = |value: syndic_types::instruction::RecordInstruction| matches!(value, syndic_types::instruction::RecordInstruction::RecordPut { by: _, document: _, topic: _, supersedes: _, .. });
    let _ = |value: syndic_types::instruction::RequestInstruction| matches!(value, syndic_types::instruction::RequestInstruction::RequestCancel { request: _, .. });
    let _ = |value: syndic_types::instruction::RequestInstruction| matches!(value, syndic_types::instruction::RequestInstruction::RequestCreate { 0: _, .. });
    let _ = |value: syndic_types::instruction::RequestInstruction| matches!(value, syndic_types::instruction::RequestInstruction::RequestPay { request: _, by: _, amount: _, .. });
    let _ = |value: syndic_types::instruction::ValidatorInstruction| matches!(value, syndic_types::instruction::ValidatorInstruction::Accuse { 0: _, .. });
    let _ = |value: syndic_types::instruction::ValidatorInstruction| matches!(value, syndic_types::instruction::ValidatorInstruction::Ready { by: _, protocol: _, reveal: _, .. });
    let _ = |value: syndic_types::instruction::ValidatorInstruction| matches!(value, syndic_types::instruction::ValidatorInstruction::Stand { by: _, candidate: _, .. });
    let _ = |value: syndic_types::instruction::ValidatorInstruction| matches!(value, syndic_types::instruction::ValidatorInstruction::Unjail { by: _, .. });
    let _ = |value: syndic_types::instruction::VoucherInstruction| matches!(value, syndic_types::instruction::VoucherInstruction::VoucherAccept { code: _, by: _, spend: _, sale: _, .. });
    let _ = |value: syndic_types::instruction::VoucherInstruction| matches!(value, syndic_types::instruction::VoucherInstruction::VoucherReverse { code: _, .. });
    let _ = |value: syndic_types::instruction::VoucherInstruction| matches!(value, syndic_types::instruction::VoucherInstruction::VoucherShow { from: _, asset: _, amount: _, code: _, until: _, .. });
    let _ = |value: syndic_types::instruction::VoucherInstruction| matches!(value, syndic_types::instruction::VoucherInstruction::VoucherTerms { asset: _, terms: _, .. });
    let _ = |value: syndic_types::instruction::VoucherInstruction| matches!(value, syndic_types::instruction::VoucherInstruction::VoucherWithdraw { code: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Announce { epoch: _, batches: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Attestation { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Attested { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Certificate { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Proposal { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Start { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::StartRecord { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Status { 0: _, .. });
    let _ = |value: syndic_types::message::Message| matches!(value, syndic_types::message::Message::Vote { 0: _, .. });
    let _ = |value: syndic_types::message::NodeStatus| matches!(value, syndic_types::message::NodeStatus { epoch: _, view: _, height: _, clock: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::Attested { from: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::Batches { 0: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::Block { 0: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::FinalBlocks { after: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::Receipt { height: _, position: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::SnapshotParts { height: _, first: _, count: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::State { height: _, key: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::Attested { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::Batches { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::Block { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::FinalBlocks { blocks: _, finality: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::Snapshot { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::SnapshotParts { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::Statement { 0: _, .. });
    let _ = |value: syndic_types::numbers::DecimalError| matches!(value, syndic_types::numbers::DecimalError::TooManyDecimals { found: _, decimals: _, .. });
    let _ = |value: syndic_types::proof::LineProof| matches!(value, syndic_types::proof::LineProof { line: _, salt: _, path: _, chunk: _, .. });
    let _ = |value: syndic_types::proof::ProofError| matches!(value, syndic_types::proof::ProofError::Certificate { 0: _, .. });
    let _ = |value: syndic_types::proof::ProofError| matches!(value, syndic_types::proof::ProofError::Decode { 0: _, .. });
    let _ = |value: syndic_types::proof::ProofError| matches!(value, syndic_types::proof::ProofError::Epoch { 0: _, .. });
    let _ = |value: syndic_types::proof::ProofError| matches!(value, syndic_types::proof::ProofError::Shape { found: _, .. });
    let _ = |value: syndic_types::proof::ProofError| matches!(value, syndic_types::proof::ProofError::WrongChain { found: _, expected: _, .. });
    let _ = |value: syndic_types::proof::Proof| matches!(value, syndic_types::proof::Proof { version: _, steps: _, attested: _, statement: _, .. });
    let _ = |value: syndic_types::proof::StateProof| matches!(value, syndic_types::proof::StateProof { key: _, value: _, bucket: _, siblings: _, .. });
    let _ = |value: syndic_types::proof::Statement| matches!(value, syndic_types::proof::Statement::Line { 0: _, .. });
    let _ = |value: syndic_types::proof::Statement| matches!(value, syndic_types::proof::Statement::Receipt { transaction: _, receipt: _, path: _, .. });
    let _ = |value: syndic_types::proof::Statement| matches!(value, syndic_types::proof::Statement::State { 0: _, .. });
    let _ = |value: syndic_types::protocol::ProtocolConfig| matches!(value, syndic_types::protocol::ProtocolConfig { version: _, remittance_bytes_max: _, order_id_bytes_max: _, governance_reserve: _, read_budget_bytes: _, work_budget_steps: _, expiries_per_block_max: _, proposal_pause: _, proposal_retention: _, exact_elections: _, proposals_detect_conflicts: _, freeze_stops_offers_and_gifts: _, vote_keys_need_proof: _, distinct_validity_refusals: _, removed_institution_retention: _, refunds_count_as_returns: _, fund_may_redeem: _, state_quotas: _, deep_tree_entries: _, .. });
    let _ = |value: syndic_types::receipt::Change| matches!(value, syndic_types::receipt::Change::Credit { 0: _, .. });
    let _ = |value: syndic_types::receipt::Change| matches!(value, syndic_types::receipt::Change::Debit { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Agreement { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Alias { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Attestation { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Campaign { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Contract { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Distribution { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Fx { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Hold { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Kyc { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Mandate { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Payout { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Policy { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Sealed { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Settlement { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::receipt::Event| matches!(value, syndic_types::receipt::Event { instruction: _, kind: _, .. });
    let _ = |value: syndic_types::receipt::Outcome| matches!(value, syndic_types::receipt::Outcome::Applied { postings: _, .. });
    let _ = |value: syndic_types::receipt::Outcome| matches!(value, syndic_types::receipt::Outcome::Refused { 0: _, .. });
    let _ = |value: syndic_types::receipt::Place| matches!(value, syndic_types::receipt::Place::Account { 0: _, .. });
    let _ = |value: syndic_types::receipt::Posting| matches!(value, syndic_types::receipt::Posting { instruction: _, place: _, asset: _, change: _, after: _, .. });
    let _ = |value: syndic_types::receipt::Receipt| matches!(value, syndic_types::receipt::Receipt { version: _, transaction: _, outcome: _, events: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AccountClosed { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AccountExists { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AccountFrozen { account: _, grade: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AccountNotEmpty { account: _, holdings: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Agreement { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Alias { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AmountBounds { min: _, max: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AssetCodeReserved { 0: _, 1: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AssetExists { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Attestation { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AuctionOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::AuctionRunning { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::BadKeys { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::BarredAlready { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::BidTooLow { least: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::BudgetSpent { asset: _, left: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Campaign { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::CandidateWithoutNode { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::CodeOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::CodeUsed { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Contract { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Distribution { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Expired { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Fx { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::GiftClaimed { by: _, at: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::GiftEmpty { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::GiftExists { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::GiftOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Hold { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::HoldingFrozen { account: _, asset: _, grade: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::HoldingNotFrozen { account: _, asset: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::HoldingOverflow { account: _, asset: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::InstitutionExists { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::InstitutionInactive { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::InvariantViolated { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::KeyInUse { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Kyc { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Mandate { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoAccount { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoAsset { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoAuction { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoCandidate { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoCode { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoGift { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoInstitution { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoLink { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoOffence { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoOffer { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoPayment { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoPower { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoProposal { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoRedeemer { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoRequest { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoSealedBid { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NoVoucher { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NotActive { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NotFrozen { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NotRedeemed { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NotSponsored { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::NotYetValid { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OfferForAnother { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OfferOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OfferShort { left: _, wanted: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OfferTaken { by: _, at: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OneAtATime { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OnePerSale { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OrderRepeated { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::OtherBids { is_sealed: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PartZero { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PartsDiffer { parts: _, whole: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PassedEnough { account: _, asset: _, wanted: _, passes: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Payout { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Policy { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::PriceHigher { price: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::ProposalOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RecordExists { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RedeemedEnough { account: _, asset: _, most: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RefundExceeds { left: _, wanted: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RefundSequence { expected: _, found: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequestAmount { amount: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequestForAnother { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequestOver { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequestPaid { by: _, at: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequiredBalance { account: _, asset: _, free: _, bound: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequiredSupply { asset: _, supply: _, wanted: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RequiredTime { now: _, from: _, until: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Sealed { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::SelfTransfer { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Settlement { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Short { account: _, asset: _, free: _, wanted: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::SpendTooLittle { least: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::SupplyExceeded { asset: _, max: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::TermsFixed { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::TimePassed { time: _, now: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::TimeTooFar { time: _, latest: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::TooFewCandidates { left: _, needed: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::TooManyDecimals { found: _, max: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Unauthorised { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::VoucherRedeemed { by: _, at: _, .. });
    let _ = |value: syndic_types::receipt::Refusal| matches!(value, syndic_types::receipt::Refusal { instruction: _, reason: _, .. });
    let _ = |value: syndic_types::receipt_tree::ReceiptPath| matches!(value, syndic_types::receipt_tree::ReceiptPath { position: _, count: _, siblings: _, .. });
    let _ = |value: syndic_types::recovery::Recovery| matches!(value, syndic_types::recovery::Recovery { version: _, chain: _, number: _, made: _, height: _, block: _, block_epoch: _, validators: _, .. });
    let _ = |value: syndic_types::recovery::SignedRecovery| matches!(value, syndic_types::recovery::SignedRecovery { content: _, signatures: _, .. });
    let _ = |value: syndic_types::reveal::RevealAnchor| matches!(value, syndic_types::reveal::RevealAnchor { anchor: _, links: _, epoch: _, .. });
    let _ = |value: syndic_types::schema::Body| matches!(value, syndic_types::schema::Body::Alias { 0: _, .. });
    let _ = |value: syndic_types::schema::Body| matches!(value, syndic_types::schema::Body::Enum { 0: _, .. });
    let _ = |value: syndic_types::schema::Body| matches!(value, syndic_types::schema::Body::Struct { 0: _, .. });
    let _ = |value: syndic_types::schema::Definition| matches!(value, syndic_types::schema::Definition { module: _, name: _, doc: _, body: _, .. });
    let _ = |value: syndic_types::schema::Field| matches!(value, syndic_types::schema::Field { name: _, doc: _, shape: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Bytes { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Fixed { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::List { 0: _, 1: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Named { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Option { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Text { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Tuple { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Unsigned { 0: _, .. });
    let _ = |value: syndic_types::schema::Shape| matches!(value, syndic_types::schema::Shape::Version { 0: _, .. });
    let _ = |value: syndic_types::schema::Variant| matches!(value, syndic_types::schema::Variant { name: _, doc: _, tag: _, fields: _, .. });
    let _ = |value: syndic_types::signature::Claim| matches!(value, syndic_types::signature::Claim { key: _, message: _, signature: _, .. });
    let _ = |value: syndic_types::signature::KeyTextError| matches!(value, syndic_types::signature::KeyTextError::NotHexadecimal { digits: _, .. });
    let _ = |value: syndic_types::signature::PublicKey| matches!(value, syndic_types::signature::PublicKey::Ed25519 { 0: _, .. });
    let _ = |value: syndic_types::signature::Signature| matches!(value, syndic_types::signature::Signature::Ed25519 { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotError| matches!(value, syndic_types::snapshot::SnapshotError::Certificate { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotError| matches!(value, syndic_types::snapshot::SnapshotError::Step { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotError| matches!(value, syndic_types::snapshot::SnapshotError::Terms { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotPart| matches!(value, syndic_types::snapshot::SnapshotPart::Blocks { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotPart| matches!(value, syndic_types::snapshot::SnapshotPart::Entries { 0: _, .. });
    let _ = |value: syndic_types::snapshot::SnapshotPart| matches!(value, syndic_types::snapshot::SnapshotPart::Ids { 0: _, .. });
    let _ = |value: syndic_types::snapshot::Snapshot| matches!(value, syndic_types::snapshot::Snapshot { version: _, block: _, present: _, next: _, steps: _, attested: _, subtrees: _, id_parts: _, block_parts: _, .. });
    let _ = |value: syndic_types::state::AccountState| matches!(value, syndic_types::state::AccountState { version: _, keys: _, label: _, status: _, opened: _, holdings: _, .. });
    let _ = |value: syndic_types::state::AccountStatus| matches!(value, syndic_types::state::AccountStatus::Frozen { grade: _, reason: _, .. });
    let _ = |value: syndic_types::state::AssetState| matches!(value, syndic_types::state::AssetState { version: _, issuer: _, kind: _, decimals: _, name: _, supply: _, supply_max: _, powers: _, .. });
    let _ = |value: syndic_types::state::ChainState| matches!(value, syndic_types::state::ChainState { version: _, height: _, block: _, timestamp: _, randomness: _, ended_until: _, growth: _, .. });
    let _ = |value: syndic_types::state::DeepTreeState| matches!(value, syndic_types::state::DeepTreeState { version: _, since: _, .. });
    let _ = |value: syndic_types::state::EndingItemState| matches!(value, syndic_types::state::EndingItemState { version: _, key: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Auction { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Entry { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Gift { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Offer { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Order { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Payment { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Proposal { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Request { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Sale { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::Shown { 0: _, .. });
    let _ = |value: syndic_types::state::EndingKey| matches!(value, syndic_types::state::EndingKey::VoucherHolder { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::EndingState| matches!(value, syndic_types::state::EndingState { version: _, noted: _, cleared: _, .. });
    let _ = |value: syndic_types::state::FormerVoteKeysState| matches!(value, syndic_types::state::FormerVoteKeysState { version: _, keys: _, .. });
    let _ = |value: syndic_types::state::HoldingState| matches!(value, syndic_types::state::HoldingState { version: _, available: _, held: _, frozen: _, .. });
    let _ = |value: syndic_types::state::InstitutionState| matches!(value, syndic_types::state::InstitutionState { version: _, name: _, operator: _, node_key: _, candidate: _, stake: _, approvals: _, status: _, ready: _, unjailed: _, offence: _, settled: _, .. });
    let _ = |value: syndic_types::state::Offence| matches!(value, syndic_types::state::Offence { set: _, view: _, transaction: _, .. });
    let _ = |value: syndic_types::state::OrderState| matches!(value, syndic_types::state::OrderState { version: _, payment: _, until: _, .. });
    let _ = |value: syndic_types::state::ParametersState| matches!(value, syndic_types::state::ParametersState { version: _, parameters: _, .. });
    let _ = |value: syndic_types::state::PaymentState| matches!(value, syndic_types::state::PaymentState { version: _, from: _, to: _, asset: _, amount: _, refunded: _, sequence: _, until: _, .. });
    let _ = |value: syndic_types::state::ProposalOutcome| matches!(value, syndic_types::state::ProposalOutcome::Enacted { 0: _, .. });
    let _ = |value: syndic_types::state::ProposalOutcome| matches!(value, syndic_types::state::ProposalOutcome::Rejected { 0: _, .. });
    let _ = |value: syndic_types::state::ProposalOutcome| matches!(value, syndic_types::state::ProposalOutcome::Void { 0: _, .. });
    let _ = |value: syndic_types::state::ProposalState| matches!(value, syndic_types::state::ProposalState { version: _, by: _, transaction: _, proposed: _, until: _, reason: _, changes: _, votes: _, outcome: _, .. });
    let _ = |value: syndic_types::state::QuotaUseState| matches!(value, syndic_types::state::QuotaUseState { version: _, entries: _, until: _, .. });
    let _ = |value: syndic_types::state::Readiness| matches!(value, syndic_types::state::Readiness { epoch: _, protocol: _, .. });
    let _ = |value: syndic_types::state::RecordState| matches!(value, syndic_types::state::RecordState { version: _, recorded: _, transaction: _, topic: _, supersedes: _, count: _, .. });
    let _ = |value: syndic_types::state::RosterState| matches!(value, syndic_types::state::RosterState { version: _, institutions: _, proposals: _, .. });
    let _ = |value: syndic_types::state::SlotState| matches!(value, syndic_types::state::SlotState { version: _, digest: _, counts: _, .. });
    let _ = |value: syndic_types::state::SponsorshipState| matches!(value, syndic_types::state::SponsorshipState { version: _, accounts: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Account { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Agreement { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Alias { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Asset { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::AssetCode { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Attestation { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Auction { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Campaign { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Contract { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Distribution { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Ending { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::EndingItem { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::FormerVoteKeys { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Fx { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Gift { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Hold { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Holding { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Institution { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Kyc { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::LastChange { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Mandate { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Offer { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Order { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::OrderedBatches { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Payment { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Payout { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Policy { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Proposal { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::QuotaUse { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Record { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Request { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Sale { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Sealed { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Settlement { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Shown { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Sponsorship { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::TransactionIds { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::VoucherHolder { 0: _, 1: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::VoucherTerms { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Account { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Agreement { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Alias { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Asset { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::AssetCode { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Attestation { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Auction { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Campaign { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Chain { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Contract { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::DeepTree { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Distribution { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Ending { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::EndingItem { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::FormerVoteKeys { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Fx { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Gift { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Hold { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Holding { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Idempotency { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Institution { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::KeyRecovery { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Kyc { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::LastChange { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Mandate { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Offer { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Order { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::OrderedBatches { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Parameters { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Payment { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::PaymentReturn { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Payout { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Policy { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Proposal { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::QuotaUse { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Record { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Request { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::RestrictedKey { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Roster { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Sale { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Sealed { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Settlement { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Shown { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Sponsorship { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::StandingOrder { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::TransactionIds { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::VoucherHolder { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::VoucherTerms { 0: _, .. });
    let _ = |value: syndic_types::transaction::IdentifiedTransaction| matches!(value, syndic_types::transaction::IdentifiedTransaction { id: _, signed: _, .. });
    let _ = |value: syndic_types::transaction::SignedTransaction| matches!(value, syndic_types::transaction::SignedTransaction { content: _, signatures: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::BadSignature { signer: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::Decode { 0: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::NotActive { instruction: _, needed: _, in_force: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::SignatureCount { signers: _, signatures: _, .. });
    let _ = |value: syndic_types::transaction::TransactionError| matches!(value, syndic_types::transaction::TransactionError::WrongChain { found: _, expected: _, .. });
    let _ = |value: syndic_types::transaction::TransactionId| matches!(value, syndic_types::transaction::TransactionId { 0: _, .. });
    let _ = |value: syndic_types::transaction::Transaction| matches!(value, syndic_types::transaction::Transaction { version: _, chain: _, valid_until: _, reference: _, signers: _, instructions: _, .. });
    let _ = |value: syndic_types::validator_set::ValidatorIndex| matches!(value, syndic_types::validator_set::ValidatorIndex { 0: _, .. });
    let _ = |value: syndic_types::validator_set::ValidatorSetContent| matches!(value, syndic_types::validator_set::ValidatorSetContent { version: _, chain: _, epoch: _, validators: _, .. });
    let _ = |value: syndic_types::validator_set::ValidatorSetError| matches!(value, syndic_types::validator_set::ValidatorSetError::SharedVoteKey { 0: _, .. });
    let _ = |value: syndic_types::validator_set::ValidatorSetError| matches!(value, syndic_types::validator_set::ValidatorSetError::WeightZero { 0: _, .. });
    let _ = |value: syndic_types::validator_set::Validator| matches!(value, syndic_types::validator_set::Validator { institution: _, vote_key: _, weight: _, reveal: _, opened: _, .. });
    let _ = |value: syndic_types::vote::AttestationVote| matches!(value, syndic_types::vote::AttestationVote { attestation: _, validator: _, signature: _, .. });
    let _ = |value: syndic_types::vote::Attestation| matches!(value, syndic_types::vote::Attestation { version: _, chain: _, epoch: _, height: _, block: _, state_root: _, receipts_root: _, next_terms: _, .. });
    let _ = |value: syndic_types::vote::StartRecord| matches!(value, syndic_types::vote::StartRecord { epoch: _, starter: _, counter: _, nonce: _, validator: _, signature: _, .. });
    let _ = |value: syndic_types::vote::Start| matches!(value, syndic_types::vote::Start { epoch: _, validator: _, counter: _, nonce: _, signature: _, .. });
    let _ = |value: syndic_types::vote::Subject| matches!(value, syndic_types::vote::Subject::Finalize { 0: _, .. });
    let _ = |value: syndic_types::vote::Subject| matches!(value, syndic_types::vote::Subject::Notarize { 0: _, .. });
    let _ = |value: syndic_types::vote::VoteError| matches!(value, syndic_types::vote::VoteError::BadSignature { 0: _, .. });
    let _ = |value: syndic_types::vote::VoteError| matches!(value, syndic_types::vote::VoteError::OtherEpoch { found: _, expected: _, .. });
    let _ = |value: syndic_types::vote::VoteError| matches!(value, syndic_types::vote::VoteError::UnknownValidator { 0: _, .. });
    let _ = |value: syndic_types::vote::Vote| matches!(value, syndic_types::vote::Vote { epoch: _, view: _, subject: _, validator: _, signature: _, .. });
    { use syndic_types::account::AccountId; }
    { use syndic_types::account::AccountIdError::CheckDigits; }
    { use syndic_types::account::AccountIdError::LeadingZeros; }
    { use syndic_types::account::AccountIdError::Shape; }
    { use syndic_types::account::AccountIdError; }
    { use syndic_types::account::AccountNumber; }
    { use syndic_types::account::FreezeGrade::HoldAll; }
    { use syndic_types::account::FreezeGrade::HoldNew; }
    { use syndic_types::account::FreezeGrade; }
    { use syndic_types::account::KEYS_MAX; }
    { use syndic_types::account::KeySet; }
    { use syndic_types::account::KeySetError::Duplicate; }
    { use syndic_types::account::KeySetError::ThresholdZero; }
    { use syndic_types::account::KeySetError::Unreachable; }
    { use syndic_types::account::KeySetError::Unusable; }
    { use syndic_types::account::KeySetError::WeightZero; }
    { use syndic_types::account::KeySetError; }
    { use syndic_types::account::LABEL_BYTES_MAX; }
    { use syndic_types::account::Label; }
    { use syndic_types::account::NUMBER_DIGITS_MAX; }
    { use syndic_types::account::WeightedKey; }
    { use syndic_types::account::mod_97; }
    { use syndic_types::account; }
    { use syndic_types::asset::ASSET_CODE_LENGTH_MAX; }
    { use syndic_types::asset::ASSET_NAME_BYTES_MAX; }
    { use syndic_types::asset::AssetCode; }
    { use syndic_types::asset::AssetKind::Currency; }
    { use syndic_types::asset::AssetKind::Points; }
    { use syndic_types::asset::AssetKind::Voucher; }
    { use syndic_types::asset::AssetKind; }
    { use syndic_types::asset::AssetName; }
    { use syndic_types::asset::DECIMALS_MAX; }
    { use syndic_types::asset::NotAnAssetCode; }
    { use syndic_types::asset::Power::Never; }
    { use syndic_types::asset::Power::Now; }
    { use syndic_types::asset::Power; }
    { use syndic_types::asset::Powers; }
    { use syndic_types::asset; }
    { use syndic_types::auction::Auction; }
    { use syndic_types::auction::AuctionKind; }
    { use syndic_types::auction::AuctionState; }
    { use syndic_types::auction::BLOCKED_MILLISECONDS_MAX; }
    { use syndic_types::auction::Bid; }
    { use syndic_types::auction::EXTENSION_MILLISECONDS_MAX; }
    { use syndic_types::auction::REVEAL_MILLISECONDS_MIN; }
    { use syndic_types::auction::SEALED_BIDS_MAX; }
    { use syndic_types::auction::SealedBid; }
    { use syndic_types::auction::sealed; }
    { use syndic_types::auction; }
    { use syndic_types::batch::BATCH_BYTES_MAX; }
    { use syndic_types::batch::BATCH_TRANSACTIONS_MAX; }
    { use syndic_types::batch::BATCH_WINDOW_MILLISECONDS; }
    { use syndic_types::batch::Batch; }
    { use syndic_types::batch::BatchContent; }
    { use syndic_types::batch::BatchError::BadAuthorSignature; }
    { use syndic_types::batch::BatchError::Decode; }
    { use syndic_types::batch::BatchError::Empty; }
    { use syndic_types::batch::BatchError::Transaction; }
    { use syndic_types::batch::BatchError::UnknownAuthor; }
    { use syndic_types::batch::BatchError::WrongChain; }
    { use syndic_types::batch::BatchError; }
    { use syndic_types::batch::BatchLabel; }
    { use syndic_types::batch::CheckedBatch; }
    { use syndic_types::batch::InvalidBatch; }
    { use syndic_types::batch::STEP_BYTES; }
    { use syndic_types::batch::seal; }
    { use syndic_types::batch; }
    { use syndic_types::block::BLOCK_BATCHES_MAX; }
    { use syndic_types::block::Block; }
    { use syndic_types::block::PROPOSAL_BYTES_MAX; }
    { use syndic_types::block::Proposal; }
    { use syndic_types::block::ProposalError::BadAttestation; }
    { use syndic_types::block::ProposalError::BadSignature; }
    { use syndic_types::block::ProposalError::Decode; }
    { use syndic_types::block::ProposalError::OtherEpoch; }
    { use syndic_types::block::ProposalError::UnknownLeader; }
    { use syndic_types::block::ProposalError; }
    { use syndic_types::block; }
    { use syndic_types::calendar::DAY; }
    { use syndic_types::calendar::Period::Day; }
    { use syndic_types::calendar::Period::Fortnight; }
    { use syndic_types::calendar::Period::HalfYear; }
    { use syndic_types::calendar::Period::Month; }
    { use syndic_types::calendar::Period::Quarter; }
    { use syndic_types::calendar::Period::Week; }
    { use syndic_types::calendar::Period::Year; }
    { use syndic_types::calendar::Period; }
    { use syndic_types::calendar::Series; }
    { use syndic_types::calendar::UTC_OFFSET_MAX; }
    { use syndic_types::calendar; }
    { use syndic_types::certificate::AttestationCertificate; }
    { use syndic_types::certificate::Certificate; }
    { use syndic_types::certificate::CertificateError::BadSignature; }
    { use syndic_types::certificate::CertificateError::Bitmap; }
    { use syndic_types::certificate::CertificateError::NoQuorum; }
    { use syndic_types::certificate::CertificateError::OtherChain; }
    { use syndic_types::certificate::CertificateError::OtherEpoch; }
    { use syndic_types::certificate::CertificateError; }
    { use syndic_types::certificate::Finality::Attested; }
    { use syndic_types::certificate::Finality::Finalization; }
    { use syndic_types::certificate::Finality; }
    { use syndic_types::certificate::Signatures; }
    { use syndic_types::certificate; }
    { use syndic_types::codec::ANSWER_BYTES_MAX; }
    { use syndic_types::codec::BorrowDecode; }
    { use syndic_types::codec::Bytes; }
    { use syndic_types::codec::Decode; }
    { use syndic_types::codec::DecodeError::Malformed; }
    { use syndic_types::codec::DecodeError::NotCanonical; }
    { use syndic_types::codec::DecodeError::TooLong; }
    { use syndic_types::codec::DecodeError::Trailing; }
    { use syndic_types::codec::DecodeError; }
    { use syndic_types::codec::ENCODED_BYTES_MAX; }
    { use syndic_types::codec::Encode; }
    { use syndic_types::codec::List; }
    { use syndic_types::codec::TEXT_CHARACTERS_MAX; }
    { use syndic_types::codec::Text; }
    { use syndic_types::codec::TextError::Control; }
    { use syndic_types::codec::TextError::TooLong; }
    { use syndic_types::codec::TextError::TooManyCharacters; }
    { use syndic_types::codec::TextError; }
    { use syndic_types::codec::TooMany; }
    { use syndic_types::codec::Version; }
    { use syndic_types::codec::decode; }
    { use syndic_types::codec::decode_trusted; }
    { use syndic_types::codec::encode; }
    { use syndic_types::codec::encoded_length; }
    { use syndic_types::codec; }
    { use syndic_types::epoch::EpochStep; }
    { use syndic_types::epoch::EpochStepError::Backwards; }
    { use syndic_types::epoch::EpochStepError::Certificate; }
    { use syndic_types::epoch::EpochStepError::Damaged; }
    { use syndic_types::epoch::EpochStepError::FewTrusted; }
    { use syndic_types::epoch::EpochStepError::NoSet; }
    { use syndic_types::epoch::EpochStepError::OtherChain; }
    { use syndic_types::epoch::EpochStepError::OtherSet; }
    { use syndic_types::epoch::EpochStepError; }
    { use syndic_types::epoch::EpochTerms; }
    { use syndic_types::epoch::trusted_weight; }
    { use syndic_types::epoch; }
    { use syndic_types::evidence::Accusation; }
    { use syndic_types::evidence::Evidence::Proposals; }
    { use syndic_types::evidence::Evidence::Votes; }
    { use syndic_types::evidence::Evidence; }
    { use syndic_types::evidence::Testimony::Proposal; }
    { use syndic_types::evidence::Testimony::Vote; }
    { use syndic_types::evidence::Testimony; }
    { use syndic_types::evidence::subjects_contradict; }
    { use syndic_types::evidence; }
    { use syndic_types::families::Described; }
    { use syndic_types::families::Unboxed; }
    { use syndic_types::families::agreement::ACCOUNTS_MAX; }
    { use syndic_types::families::agreement::ALL_CONDITIONS_MAX; }
    { use syndic_types::families::agreement::Agreement; }
    { use syndic_types::families::agreement::CLAUSES_MAX; }
    { use syndic_types::families::agreement::CONDITIONS_MAX; }
    { use syndic_types::families::agreement::Change::Activated; }
    { use syndic_types::families::agreement::Change::Approved; }
    { use syndic_types::families::agreement::Change::CancelRequested; }
    { use syndic_types::families::agreement::Change::Cancelled; }
    { use syndic_types::families::agreement::Change::Completed; }
    { use syndic_types::families::agreement::Change::Revealed; }
    { use syndic_types::families::agreement::Change::Signed; }
    { use syndic_types::families::agreement::Change; }
    { use syndic_types::families::agreement::Clause; }
    { use syndic_types::families::agreement::Condition::After; }
    { use syndic_types::families::agreement::Condition::Approved; }
    { use syndic_types::families::agreement::Condition::Attested; }
    { use syndic_types::families::agreement::Condition::Paid; }
    { use syndic_types::families::agreement::Condition::Performed; }
    { use syndic_types::families::agreement::Condition::Preimage; }
    { use syndic_types::families::agreement::Condition; }
    { use syndic_types::families::agreement::Event::Changed; }
    { use syndic_types::families::agreement::Event::Decided; }
    { use syndic_types::families::agreement::Event; }
    { use syndic_types::families::agreement::Expected; }
    { use syndic_types::families::agreement::Fault::Condition; }
    { use syndic_types::families::agreement::Fault::Deadline; }
    { use syndic_types::families::agreement::Fault::Parties; }
    { use syndic_types::families::agreement::Fault::Payer; }
    { use syndic_types::families::agreement::Fault::TooLarge; }
    { use syndic_types::families::agreement::Fault; }
    { use syndic_types::families::agreement::Instruction::Approve; }
    { use syndic_types::families::agreement::Instruction::Cancel; }
    { use syndic_types::families::agreement::Instruction::Divide; }
    { use syndic_types::families::agreement::Instruction::Reveal; }
    { use syndic_types::families::agreement::Instruction::Run; }
    { use syndic_types::families::agreement::Instruction::Sign; }
    { use syndic_types::families::agreement::Instruction::Withdraw; }
    { use syndic_types::families::agreement::Instruction; }
    { use syndic_types::families::agreement::Key::Agreement; }
    { use syndic_types::families::agreement::Key::Expected; }
    { use syndic_types::families::agreement::Key; }
    { use syndic_types::families::agreement::Outcome::Blocked; }
    { use syndic_types::families::agreement::Outcome::Divided; }
    { use syndic_types::families::agreement::Outcome::Lapsed; }
    { use syndic_types::families::agreement::Outcome::Open; }
    { use syndic_types::families::agreement::Outcome::Performed; }
    { use syndic_types::families::agreement::Outcome::Returned; }
    { use syndic_types::families::agreement::Outcome; }
    { use syndic_types::families::agreement::PAYMENTS_MAX; }
    { use syndic_types::families::agreement::Payment; }
    { use syndic_types::families::agreement::Progress; }
    { use syndic_types::families::agreement::Refusal::AttestedBefore; }
    { use syndic_types::families::agreement::Refusal::ClauseClosed; }
    { use syndic_types::families::agreement::Refusal::Ended; }
    { use syndic_types::families::agreement::Refusal::Malformed; }
    { use syndic_types::families::agreement::Refusal::NoDraft; }
    { use syndic_types::families::agreement::Refusal::NoRole; }
    { use syndic_types::families::agreement::Refusal::NotActive; }
    { use syndic_types::families::agreement::Refusal::NotDue; }
    { use syndic_types::families::agreement::Refusal::PaymentExpected; }
    { use syndic_types::families::agreement::Refusal::Repeated; }
    { use syndic_types::families::agreement::Refusal::Unknown; }
    { use syndic_types::families::agreement::Refusal::WrongPreimage; }
    { use syndic_types::families::agreement::Refusal; }
    { use syndic_types::families::agreement::State::Agreement; }
    { use syndic_types::families::agreement::State::Expected; }
    { use syndic_types::families::agreement::State; }
    { use syndic_types::families::agreement::TERMS_BYTES_MAX; }
    { use syndic_types::families::agreement::Terms; }
    { use syndic_types::families::agreement::sha256; }
    { use syndic_types::families::agreement; }
    { use syndic_types::families::alias::ALIASES_MAX; }
    { use syndic_types::families::alias::ALIAS_BYTES_MAX; }
    { use syndic_types::families::alias::Action::Add; }
    { use syndic_types::families::alias::Action::Remove; }
    { use syndic_types::families::alias::Action; }
    { use syndic_types::families::alias::Alias; }
    { use syndic_types::families::alias::Event; }
    { use syndic_types::families::alias::Instruction; }
    { use syndic_types::families::alias::Key::Alias; }
    { use syndic_types::families::alias::Key::Owner; }
    { use syndic_types::families::alias::Key; }
    { use syndic_types::families::alias::Refusal::Malformed; }
    { use syndic_types::families::alias::Refusal::Taken; }
    { use syndic_types::families::alias::Refusal::TooMany; }
    { use syndic_types::families::alias::Refusal::Unknown; }
    { use syndic_types::families::alias::Refusal; }
    { use syndic_types::families::alias::State::Alias; }
    { use syndic_types::families::alias::State::Owner; }
    { use syndic_types::families::alias::State; }
    { use syndic_types::families::alias::digest; }
    { use syndic_types::families::alias::is_bic; }
    { use syndic_types::families::alias::normalised; }
    { use syndic_types::families::alias; }
    { use syndic_types::families::approval::PARTIES_MAX; }
    { use syndic_types::families::approval::Parties; }
    { use syndic_types::families::approval::Signatures; }
    { use syndic_types::families::approval::Signed; }
    { use syndic_types::families::approval::Status::Active; }
    { use syndic_types::families::approval::Status::Cancelled; }
    { use syndic_types::families::approval::Status::Completed; }
    { use syndic_types::families::approval::Status::Draft; }
    { use syndic_types::families::approval::Status; }
    { use syndic_types::families::approval::TITLE_BYTES_MAX; }
    { use syndic_types::families::approval::Title; }
    { use syndic_types::families::approval; }
    { use syndic_types::families::attestation::Event::Published; }
    { use syndic_types::families::attestation::Event; }
    { use syndic_types::families::attestation::Instruction::Publish; }
    { use syndic_types::families::attestation::Instruction; }
    { use syndic_types::families::attestation::Key; }
    { use syndic_types::families::attestation::Refusal::Exists; }
    { use syndic_types::families::attestation::Refusal::NoTopic; }
    { use syndic_types::families::attestation::Refusal; }
    { use syndic_types::families::attestation::State; }
    { use syndic_types::families::attestation::Topic; }
    { use syndic_types::families::attestation; }
    { use syndic_types::families::auction::Auction; }
    { use syndic_types::families::auction::AuctionKind::Dutch; }
    { use syndic_types::families::auction::AuctionKind::English; }
    { use syndic_types::families::auction::AuctionKind::Sealed; }
    { use syndic_types::families::auction::AuctionKind; }
    { use syndic_types::families::auction::AuctionState; }
    { use syndic_types::families::auction::BLOCKED_MILLISECONDS_MAX; }
    { use syndic_types::families::auction::Bid; }
    { use syndic_types::families::auction::EXTENSION_MILLISECONDS_MAX; }
    { use syndic_types::families::auction::REVEAL_MILLISECONDS_MIN; }
    { use syndic_types::families::auction::SEALED_BIDS_MAX; }
    { use syndic_types::families::auction::SealedBid; }
    { use syndic_types::families::auction::sealed; }
    { use syndic_types::families::auction; }
    { use syndic_types::families::campaign::Event::Paused; }
    { use syndic_types::families::campaign::Event::Resumed; }
    { use syndic_types::families::campaign::Event; }
    { use syndic_types::families::campaign::Instruction::Pause; }
    { use syndic_types::families::campaign::Instruction::Resume; }
    { use syndic_types::families::campaign::Instruction; }
    { use syndic_types::families::campaign::Key; }
    { use syndic_types::families::campaign::Refusal::NotPaused; }
    { use syndic_types::families::campaign::Refusal::Paused; }
    { use syndic_types::families::campaign::Refusal; }
    { use syndic_types::families::campaign::State; }
    { use syndic_types::families::campaign; }
    { use syndic_types::families::contract::CODE_BYTES_MAX; }
    { use syndic_types::families::contract::Call; }
    { use syndic_types::families::contract::Cap; }
    { use syndic_types::families::contract::Change::Activated; }
    { use syndic_types::families::contract::Change::CancelRequested; }
    { use syndic_types::families::contract::Change::Cancelled; }
    { use syndic_types::families::contract::Change::Completed; }
    { use syndic_types::families::contract::Change::Signed; }
    { use syndic_types::families::contract::Change::Stalled; }
    { use syndic_types::families::contract::Change; }
    { use syndic_types::families::contract::Code; }
    { use syndic_types::families::contract::Contract; }
    { use syndic_types::families::contract::DEPOSITS_MAX; }
    { use syndic_types::families::contract::Deposit; }
    { use syndic_types::families::contract::Event::Changed; }
    { use syndic_types::families::contract::Event::Ran; }
    { use syndic_types::families::contract::Event::Uploaded; }
    { use syndic_types::families::contract::Event; }
    { use syndic_types::families::contract::FAILURES_MAX; }
    { use syndic_types::families::contract::FUEL_MAX; }
    { use syndic_types::families::contract::Failure::BadOutput; }
    { use syndic_types::families::contract::Failure::OutOfFuel; }
    { use syndic_types::families::contract::Failure::OutOfSpace; }
    { use syndic_types::families::contract::Failure::OverCap; }
    { use syndic_types::families::contract::Failure::Payment; }
    { use syndic_types::families::contract::Failure::Rejected; }
    { use syndic_types::families::contract::Failure::Trapped; }
    { use syndic_types::families::contract::Failure; }
    { use syndic_types::families::contract::INPUTS_MAX; }
    { use syndic_types::families::contract::INPUT_RUNS_PER_DAY; }
    { use syndic_types::families::contract::Input::Attestation; }
    { use syndic_types::families::contract::Input::Balance; }
    { use syndic_types::families::contract::Input; }
    { use syndic_types::families::contract::Instruction::Call; }
    { use syndic_types::families::contract::Instruction::Cancel; }
    { use syndic_types::families::contract::Instruction::Run; }
    { use syndic_types::families::contract::Instruction::Sign; }
    { use syndic_types::families::contract::Instruction::Stop; }
    { use syndic_types::families::contract::Instruction::Upload; }
    { use syndic_types::families::contract::Instruction::Withdraw; }
    { use syndic_types::families::contract::Instruction; }
    { use syndic_types::families::contract::Key::Code; }
    { use syndic_types::families::contract::Key::Contract; }
    { use syndic_types::families::contract::Key::Record; }
    { use syndic_types::families::contract::Key; }
    { use syndic_types::families::contract::LOGS_MAX; }
    { use syndic_types::families::contract::Log; }
    { use syndic_types::families::contract::NAME_BYTES_MAX; }
    { use syndic_types::families::contract::Name; }
    { use syndic_types::families::contract::PARAMETERS_MAX; }
    { use syndic_types::families::contract::Parameter::Account; }
    { use syndic_types::families::contract::Parameter::Money; }
    { use syndic_types::families::contract::Parameter::Number; }
    { use syndic_types::families::contract::Parameter::Time; }
    { use syndic_types::families::contract::Parameter; }
    { use syndic_types::families::contract::RECORD_BYTES_MAX; }
    { use syndic_types::families::contract::RUNS_PER_DAY; }
    { use syndic_types::families::contract::Refusal::CodeExists; }
    { use syndic_types::families::contract::Refusal::DepositsFull; }
    { use syndic_types::families::contract::Refusal::Ended; }
    { use syndic_types::families::contract::Refusal::Failed; }
    { use syndic_types::families::contract::Refusal::InvalidCode; }
    { use syndic_types::families::contract::Refusal::Malformed; }
    { use syndic_types::families::contract::Refusal::NoCode; }
    { use syndic_types::families::contract::Refusal::NoDraft; }
    { use syndic_types::families::contract::Refusal::NoParty; }
    { use syndic_types::families::contract::Refusal::NotActive; }
    { use syndic_types::families::contract::Refusal::NotDue; }
    { use syndic_types::families::contract::Refusal::Repeated; }
    { use syndic_types::families::contract::Refusal::Unknown; }
    { use syndic_types::families::contract::Refusal; }
    { use syndic_types::families::contract::STORE_BYTES_MAX; }
    { use syndic_types::families::contract::Spent; }
    { use syndic_types::families::contract::State::Code; }
    { use syndic_types::families::contract::State::Contract; }
    { use syndic_types::families::contract::State::Record; }
    { use syndic_types::families::contract::State; }
    { use syndic_types::families::contract::Terms; }
    { use syndic_types::families::contract::code_hash; }
    { use syndic_types::families::contract; }
    { use syndic_types::families::distribution::Event::Announced; }
    { use syndic_types::families::distribution::Event::Cancelled; }
    { use syndic_types::families::distribution::Event::Paid; }
    { use syndic_types::families::distribution::Event::Unfunded; }
    { use syndic_types::families::distribution::Event::Unpaid; }
    { use syndic_types::families::distribution::Event; }
    { use syndic_types::families::distribution::Instruction::Announce; }
    { use syndic_types::families::distribution::Instruction::Cancel; }
    { use syndic_types::families::distribution::Instruction::Pay; }
    { use syndic_types::families::distribution::Instruction; }
    { use syndic_types::families::distribution::Key; }
    { use syndic_types::families::distribution::Progress; }
    { use syndic_types::families::distribution::Refusal::Exists; }
    { use syndic_types::families::distribution::Refusal::InProgress; }
    { use syndic_types::families::distribution::Refusal::Malformed; }
    { use syndic_types::families::distribution::Refusal::NoSecurity; }
    { use syndic_types::families::distribution::Refusal::NotDue; }
    { use syndic_types::families::distribution::Refusal::NotLast; }
    { use syndic_types::families::distribution::Refusal::NotRedeemable; }
    { use syndic_types::families::distribution::Refusal::Unknown; }
    { use syndic_types::families::distribution::Refusal; }
    { use syndic_types::families::distribution::STEP_PAGES; }
    { use syndic_types::families::distribution::State; }
    { use syndic_types::families::distribution::Terms; }
    { use syndic_types::families::distribution; }
    { use syndic_types::families::fx::Event::Paid; }
    { use syndic_types::families::fx::Event::Quoted; }
    { use syndic_types::families::fx::Event; }
    { use syndic_types::families::fx::HOPS_MAX; }
    { use syndic_types::families::fx::Hop; }
    { use syndic_types::families::fx::Instruction::Pay; }
    { use syndic_types::families::fx::Instruction::Quote; }
    { use syndic_types::families::fx::Instruction::Withdraw; }
    { use syndic_types::families::fx::Instruction; }
    { use syndic_types::families::fx::Key; }
    { use syndic_types::families::fx::Quote; }
    { use syndic_types::families::fx::Refusal::Malformed; }
    { use syndic_types::families::fx::Refusal::NoAmount; }
    { use syndic_types::families::fx::Refusal::NoQuote; }
    { use syndic_types::families::fx::Refusal::OverLimit; }
    { use syndic_types::families::fx::Refusal::RateWorse; }
    { use syndic_types::families::fx::Refusal; }
    { use syndic_types::families::fx::State; }
    { use syndic_types::families::fx::WHOLE; }
    { use syndic_types::families::fx::amounts; }
    { use syndic_types::families::fx; }
    { use syndic_types::families::gift::Claimed; }
    { use syndic_types::families::gift::GIFT_NOTE_BYTES_MAX; }
    { use syndic_types::families::gift::GIFT_SHARES_MAX; }
    { use syndic_types::families::gift::Gift; }
    { use syndic_types::families::gift::GiftDivision::Equal; }
    { use syndic_types::families::gift::GiftDivision::Random; }
    { use syndic_types::families::gift::GiftDivision; }
    { use syndic_types::families::gift::GiftState; }
    { use syndic_types::families::gift::Receiver::Account; }
    { use syndic_types::families::gift::Receiver::New; }
    { use syndic_types::families::gift::Receiver; }
    { use syndic_types::families::gift::draw; }
    { use syndic_types::families::gift; }
    { use syndic_types::families::governance::Admission; }
    { use syndic_types::families::governance::AssetCodeState; }
    { use syndic_types::families::governance::CHANGES_MAX; }
    { use syndic_types::families::governance::Change::Admit; }
    { use syndic_types::families::governance::Change::Reinstate; }
    { use syndic_types::families::governance::Change::Remove; }
    { use syndic_types::families::governance::Change::ReserveAssetCode; }
    { use syndic_types::families::governance::Change::SetNodeKey; }
    { use syndic_types::families::governance::Change::SetOperatorKeys; }
    { use syndic_types::families::governance::Change::SetParameters; }
    { use syndic_types::families::governance::Change::SetStake; }
    { use syndic_types::families::governance::Change::Suspend; }
    { use syndic_types::families::governance::Change::UpdateParameters; }
    { use syndic_types::families::governance::Change; }
    { use syndic_types::families::governance::LastChangeState; }
    { use syndic_types::families::governance::ProposalNumber; }
    { use syndic_types::families::governance::Setting::AssetCode; }
    { use syndic_types::families::governance::Setting::NodeKey; }
    { use syndic_types::families::governance::Setting::Offence; }
    { use syndic_types::families::governance::Setting::OperatorKeys; }
    { use syndic_types::families::governance::Setting::Stake; }
    { use syndic_types::families::governance::Setting::Status; }
    { use syndic_types::families::governance::Setting; }
    { use syndic_types::families::governance::stake_needed; }
    { use syndic_types::families::governance; }
    { use syndic_types::families::hold::Action::Capture; }
    { use syndic_types::families::hold::Action::Expire; }
    { use syndic_types::families::hold::Action::Increase; }
    { use syndic_types::families::hold::Action::Release; }
    { use syndic_types::families::hold::Action::Reserve; }
    { use syndic_types::families::hold::Action; }
    { use syndic_types::families::hold::Change::Captured; }
    { use syndic_types::families::hold::Change::Expired; }
    { use syndic_types::families::hold::Change::Fenced; }
    { use syndic_types::families::hold::Change::Increased; }
    { use syndic_types::families::hold::Change::Released; }
    { use syndic_types::families::hold::Change::Reserved; }
    { use syndic_types::families::hold::Change; }
    { use syndic_types::families::hold::Event; }
    { use syndic_types::families::hold::Fence; }
    { use syndic_types::families::hold::HOLD_REFERENCE_BYTES_MAX; }
    { use syndic_types::families::hold::Hold; }
    { use syndic_types::families::hold::HoldId; }
    { use syndic_types::families::hold::Instruction; }
    { use syndic_types::families::hold::Key::Hold; }
    { use syndic_types::families::hold::Key::Incoming; }
    { use syndic_types::families::hold::Key; }
    { use syndic_types::families::hold::Party::Payee; }
    { use syndic_types::families::hold::Party::Payer; }
    { use syndic_types::families::hold::Party; }
    { use syndic_types::families::hold::Refusal::CaptureExceeds; }
    { use syndic_types::families::hold::Refusal::CaptureMissing; }
    { use syndic_types::families::hold::Refusal::CaptureRepeated; }
    { use syndic_types::families::hold::Refusal::Captured; }
    { use syndic_types::families::hold::Refusal::Exists; }
    { use syndic_types::families::hold::Refusal::Expired; }
    { use syndic_types::families::hold::Refusal::FixedAmount; }
    { use syndic_types::families::hold::Refusal::Incoming; }
    { use syndic_types::families::hold::Refusal::NoReference; }
    { use syndic_types::families::hold::Refusal::NotExpired; }
    { use syndic_types::families::hold::Refusal::PayeeReleases; }
    { use syndic_types::families::hold::Refusal::Released; }
    { use syndic_types::families::hold::Refusal::ReleasedBefore; }
    { use syndic_types::families::hold::Refusal::TotalNotHigher; }
    { use syndic_types::families::hold::Refusal::Unknown; }
    { use syndic_types::families::hold::Refusal; }
    { use syndic_types::families::hold::State::Fence; }
    { use syndic_types::families::hold::State::Hold; }
    { use syndic_types::families::hold::State::Incoming; }
    { use syndic_types::families::hold::State; }
    { use syndic_types::families::hold::Status::Captured; }
    { use syndic_types::families::hold::Status::Expired; }
    { use syndic_types::families::hold::Status::Open; }
    { use syndic_types::families::hold::Status::Released; }
    { use syndic_types::families::hold::Status; }
    { use syndic_types::families::hold::Terms; }
    { use syndic_types::families::hold; }
    { use syndic_types::families::idempotency::Event; }
    { use syndic_types::families::idempotency::IDEMPOTENCY_KEY_BYTES_MAX; }
    { use syndic_types::families::idempotency::Instruction::Claim; }
    { use syndic_types::families::idempotency::Instruction; }
    { use syndic_types::families::idempotency::Key; }
    { use syndic_types::families::idempotency::Refusal::Conflict; }
    { use syndic_types::families::idempotency::Refusal::Malformed; }
    { use syndic_types::families::idempotency::Refusal::Repeated; }
    { use syndic_types::families::idempotency::Refusal; }
    { use syndic_types::families::idempotency::State; }
    { use syndic_types::families::idempotency; }
    { use syndic_types::families::key_recovery::Action::Complete; }
    { use syndic_types::families::key_recovery::Action::Object; }
    { use syndic_types::families::key_recovery::Action::Start; }
    { use syndic_types::families::key_recovery::Action::Withdraw; }
    { use syndic_types::families::key_recovery::Action; }
    { use syndic_types::families::key_recovery::COMPLETION_PERIOD; }
    { use syndic_types::families::key_recovery::DELAY_MAX; }
    { use syndic_types::families::key_recovery::DELAY_MIN; }
    { use syndic_types::families::key_recovery::Event; }
    { use syndic_types::families::key_recovery::Instruction; }
    { use syndic_types::families::key_recovery::Key; }
    { use syndic_types::families::key_recovery::Refusal::Delay; }
    { use syndic_types::families::key_recovery::Refusal::NewKeysMissing; }
    { use syndic_types::families::key_recovery::Refusal::Pending; }
    { use syndic_types::families::key_recovery::Refusal::TooEarly; }
    { use syndic_types::families::key_recovery::Refusal::Unknown; }
    { use syndic_types::families::key_recovery::Refusal; }
    { use syndic_types::families::key_recovery::State; }
    { use syndic_types::families::key_recovery; }
    { use syndic_types::families::kyc::Check; }
    { use syndic_types::families::kyc::Event::Checked; }
    { use syndic_types::families::kyc::Event::Consented; }
    { use syndic_types::families::kyc::Event::Revoked; }
    { use syndic_types::families::kyc::Event; }
    { use syndic_types::families::kyc::Instruction::Attest; }
    { use syndic_types::families::kyc::Instruction::Consent; }
    { use syndic_types::families::kyc::Instruction::Rely; }
    { use syndic_types::families::kyc::Instruction::Revoke; }
    { use syndic_types::families::kyc::Instruction::Withdraw; }
    { use syndic_types::families::kyc::Instruction; }
    { use syndic_types::families::kyc::Key::Check; }
    { use syndic_types::families::kyc::Key::Consent; }
    { use syndic_types::families::kyc::Key; }
    { use syndic_types::families::kyc::Refusal::LevelTooLow; }
    { use syndic_types::families::kyc::Refusal::Malformed; }
    { use syndic_types::families::kyc::Refusal::NoCheck; }
    { use syndic_types::families::kyc::Refusal::NoConsent; }
    { use syndic_types::families::kyc::Refusal::OtherDocuments; }
    { use syndic_types::families::kyc::Refusal; }
    { use syndic_types::families::kyc::State::Check; }
    { use syndic_types::families::kyc::State::Consent; }
    { use syndic_types::families::kyc::State; }
    { use syndic_types::families::kyc; }
    { use syndic_types::families::mandate::ANNOUNCEMENTS_MAX; }
    { use syndic_types::families::mandate::ANNOUNCEMENT_HORIZON; }
    { use syndic_types::families::mandate::Action::Amend; }
    { use syndic_types::families::mandate::Action::Announce; }
    { use syndic_types::families::mandate::Action::Collect; }
    { use syndic_types::families::mandate::Action::Grant; }
    { use syndic_types::families::mandate::Action::Pause; }
    { use syndic_types::families::mandate::Action::Refund; }
    { use syndic_types::families::mandate::Action::Refuse; }
    { use syndic_types::families::mandate::Action::Resume; }
    { use syndic_types::families::mandate::Action::Revoke; }
    { use syndic_types::families::mandate::Action::Surrender; }
    { use syndic_types::families::mandate::Action; }
    { use syndic_types::families::mandate::Announcement; }
    { use syndic_types::families::mandate::COLLECTION_WINDOW; }
    { use syndic_types::families::mandate::Change::Amended; }
    { use syndic_types::families::mandate::Change::Announced; }
    { use syndic_types::families::mandate::Change::Collected; }
    { use syndic_types::families::mandate::Change::Granted; }
    { use syndic_types::families::mandate::Change::Guaranteed; }
    { use syndic_types::families::mandate::Change::Paused; }
    { use syndic_types::families::mandate::Change::Refunded; }
    { use syndic_types::families::mandate::Change::Refused; }
    { use syndic_types::families::mandate::Change::Resumed; }
    { use syndic_types::families::mandate::Change::Revoked; }
    { use syndic_types::families::mandate::Change; }
    { use syndic_types::families::mandate::Collect; }
    { use syndic_types::families::mandate::Collection; }
    { use syndic_types::families::mandate::Event; }
    { use syndic_types::families::mandate::Instruction::Ceiling; }
    { use syndic_types::families::mandate::Instruction::Guarantee; }
    { use syndic_types::families::mandate::Instruction::Mandate; }
    { use syndic_types::families::mandate::Instruction; }
    { use syndic_types::families::mandate::Key::Ceiling; }
    { use syndic_types::families::mandate::Key::Collection; }
    { use syndic_types::families::mandate::Key::Guarantee; }
    { use syndic_types::families::mandate::Key::Mandate; }
    { use syndic_types::families::mandate::Key; }
    { use syndic_types::families::mandate::LIMITS_MAX; }
    { use syndic_types::families::mandate::Limit; }
    { use syndic_types::families::mandate::Limits; }
    { use syndic_types::families::mandate::MANDATE_REFERENCE_BYTES_MAX; }
    { use syndic_types::families::mandate::Mandate; }
    { use syndic_types::families::mandate::MandateId; }
    { use syndic_types::families::mandate::Meter; }
    { use syndic_types::families::mandate::PAYEES_MAX; }
    { use syndic_types::families::mandate::REFUND_WINDOW; }
    { use syndic_types::families::mandate::Refusal::Announced; }
    { use syndic_types::families::mandate::Refusal::CollectionRefused; }
    { use syndic_types::families::mandate::Refusal::Dormant; }
    { use syndic_types::families::mandate::Refusal::DueTooLate; }
    { use syndic_types::families::mandate::Refusal::Exists; }
    { use syndic_types::families::mandate::Refusal::Expired; }
    { use syndic_types::families::mandate::Refusal::LimitsWithCollection; }
    { use syndic_types::families::mandate::Refusal::Malformed; }
    { use syndic_types::families::mandate::Refusal::NoRefund; }
    { use syndic_types::families::mandate::Refusal::NotAnnounced; }
    { use syndic_types::families::mandate::Refusal::NotDue; }
    { use syndic_types::families::mandate::Refusal::NotYet; }
    { use syndic_types::families::mandate::Refusal::NoticeTooShort; }
    { use syndic_types::families::mandate::Refusal::OtherAsset; }
    { use syndic_types::families::mandate::Refusal::OtherPayee; }
    { use syndic_types::families::mandate::Refusal::OverAmount; }
    { use syndic_types::families::mandate::Refusal::OverCeiling; }
    { use syndic_types::families::mandate::Refusal::OverCount; }
    { use syndic_types::families::mandate::Refusal::OverEach; }
    { use syndic_types::families::mandate::Refusal::Paused; }
    { use syndic_types::families::mandate::Refusal::RefundUnfunded; }
    { use syndic_types::families::mandate::Refusal::Revoked; }
    { use syndic_types::families::mandate::Refusal::TooSoon; }
    { use syndic_types::families::mandate::Refusal::Unknown; }
    { use syndic_types::families::mandate::Refusal::Used; }
    { use syndic_types::families::mandate::Refusal; }
    { use syndic_types::families::mandate::Scheme::Business; }
    { use syndic_types::families::mandate::Scheme::Core; }
    { use syndic_types::families::mandate::Scheme::Once; }
    { use syndic_types::families::mandate::Scheme; }
    { use syndic_types::families::mandate::State::Ceiling; }
    { use syndic_types::families::mandate::State::Collection; }
    { use syndic_types::families::mandate::State::Guarantee; }
    { use syndic_types::families::mandate::State::Mandate; }
    { use syndic_types::families::mandate::State; }
    { use syndic_types::families::mandate::Status::Active; }
    { use syndic_types::families::mandate::Status::Paused; }
    { use syndic_types::families::mandate::Status::Revoked; }
    { use syndic_types::families::mandate::Status; }
    { use syndic_types::families::mandate::Terms; }
    { use syndic_types::families::mandate::order_digest; }
    { use syndic_types::families::mandate; }
    { use syndic_types::families::offer::LEGS_MAX; }
    { use syndic_types::families::offer::Leg; }
    { use syndic_types::families::offer::OFFER_NOTE_BYTES_MAX; }
    { use syndic_types::families::offer::Offer; }
    { use syndic_types::families::offer::OfferState; }
    { use syndic_types::families::offer::exchanged; }
    { use syndic_types::families::offer::price; }
    { use syndic_types::families::offer; }
    { use syndic_types::families::payment::Failure::Closed; }
    { use syndic_types::families::payment::Failure::Frozen; }
    { use syndic_types::families::payment::Failure::InsufficientFunds; }
    { use syndic_types::families::payment::Failure::NoAccount; }
    { use syndic_types::families::payment::Failure::NotAllowed; }
    { use syndic_types::families::payment::Failure::OrderPending; }
    { use syndic_types::families::payment::Failure::OrderRepeated; }
    { use syndic_types::families::payment::Failure; }
    { use syndic_types::families::payment::ORDER_ID_BYTES_MAX; }
    { use syndic_types::families::payment::Order; }
    { use syndic_types::families::payment::REASON_BYTES_MAX; }
    { use syndic_types::families::payment::REMITTANCE_BYTES_MAX; }
    { use syndic_types::families::payment::RUN_LABEL_BYTES_MAX; }
    { use syndic_types::families::payment::Requirement::AccountActive; }
    { use syndic_types::families::payment::Requirement::BalanceAtLeast; }
    { use syndic_types::families::payment::Requirement::BalanceAtMost; }
    { use syndic_types::families::payment::Requirement::SupplyIs; }
    { use syndic_types::families::payment::Requirement::Time; }
    { use syndic_types::families::payment::Requirement; }
    { use syndic_types::families::payment::SPLIT_PARTS_MAX; }
    { use syndic_types::families::payment::Share::BasisPoints; }
    { use syndic_types::families::payment::Share::Exact; }
    { use syndic_types::families::payment::Share::Rest; }
    { use syndic_types::families::payment::Share; }
    { use syndic_types::families::payment::SplitPart; }
    { use syndic_types::families::payment::Transfer; }
    { use syndic_types::families::payment::TransferAmount::AllBut; }
    { use syndic_types::families::payment::TransferAmount::Exact; }
    { use syndic_types::families::payment::TransferAmount::UpTo; }
    { use syndic_types::families::payment::TransferAmount; }
    { use syndic_types::families::payment; }
    { use syndic_types::families::payment_return::Action::Recall; }
    { use syndic_types::families::payment_return::Action::Return; }
    { use syndic_types::families::payment_return::Action; }
    { use syndic_types::families::payment_return::Event; }
    { use syndic_types::families::payment_return::Instruction; }
    { use syndic_types::families::payment_return::Key; }
    { use syndic_types::families::payment_return::Original; }
    { use syndic_types::families::payment_return::REASON_CODE_BYTES_MAX; }
    { use syndic_types::families::payment_return::Refusal::Differs; }
    { use syndic_types::families::payment_return::Refusal::Exceeds; }
    { use syndic_types::families::payment_return::Refusal::Repeated; }
    { use syndic_types::families::payment_return::Refusal::Returned; }
    { use syndic_types::families::payment_return::Refusal::Sequence; }
    { use syndic_types::families::payment_return::Refusal::TooLate; }
    { use syndic_types::families::payment_return::Refusal; }
    { use syndic_types::families::payment_return::State; }
    { use syndic_types::families::payment_return; }
    { use syndic_types::families::payout::CHUNK_LINES; }
    { use syndic_types::families::payout::Change::Discarded; }
    { use syndic_types::families::payout::Change::LineRefused; }
    { use syndic_types::families::payout::Change::Status; }
    { use syndic_types::families::payout::Change; }
    { use syndic_types::families::payout::Chunk; }
    { use syndic_types::families::payout::Done; }
    { use syndic_types::families::payout::Event; }
    { use syndic_types::families::payout::Header; }
    { use syndic_types::families::payout::Instruction::Cancel; }
    { use syndic_types::families::payout::Instruction::Chunk; }
    { use syndic_types::families::payout::Instruction::Line; }
    { use syndic_types::families::payout::Instruction::Open; }
    { use syndic_types::families::payout::Instruction; }
    { use syndic_types::families::payout::Key::Chunk; }
    { use syndic_types::families::payout::Key::Claim; }
    { use syndic_types::families::payout::Key::Incoming; }
    { use syndic_types::families::payout::Key::Payout; }
    { use syndic_types::families::payout::Key; }
    { use syndic_types::families::payout::Line; }
    { use syndic_types::families::payout::Mode::AllOrNothing; }
    { use syndic_types::families::payout::Mode::LineByLine; }
    { use syndic_types::families::payout::Mode; }
    { use syndic_types::families::payout::Payout; }
    { use syndic_types::families::payout::PayoutId; }
    { use syndic_types::families::payout::Refusal::Cancelled; }
    { use syndic_types::families::payout::Refusal::ChunkMalformed; }
    { use syndic_types::families::payout::Refusal::ChunkRepeated; }
    { use syndic_types::families::payout::Refusal::Expired; }
    { use syndic_types::families::payout::Refusal::Final; }
    { use syndic_types::families::payout::Refusal::HeaderMalformed; }
    { use syndic_types::families::payout::Refusal::Incoming; }
    { use syndic_types::families::payout::Refusal::KeysChanged; }
    { use syndic_types::families::payout::Refusal::NotCommitted; }
    { use syndic_types::families::payout::Refusal::NotSigned; }
    { use syndic_types::families::payout::Refusal::NotYet; }
    { use syndic_types::families::payout::Refusal::OrderPending; }
    { use syndic_types::families::payout::Refusal::TotalsDiffer; }
    { use syndic_types::families::payout::Refusal::Unknown; }
    { use syndic_types::families::payout::Refusal; }
    { use syndic_types::families::payout::Staged; }
    { use syndic_types::families::payout::State::Claim; }
    { use syndic_types::families::payout::State::Done; }
    { use syndic_types::families::payout::State::Incoming; }
    { use syndic_types::families::payout::State::Payout; }
    { use syndic_types::families::payout::State::Staged; }
    { use syndic_types::families::payout::State; }
    { use syndic_types::families::payout::Status::Cancelled; }
    { use syndic_types::families::payout::Status::Committed; }
    { use syndic_types::families::payout::Status::Completed; }
    { use syndic_types::families::payout::Status::Open; }
    { use syndic_types::families::payout::Status; }
    { use syndic_types::families::payout::Step::Pay; }
    { use syndic_types::families::payout::Step::Settle; }
    { use syndic_types::families::payout::Step::Stage; }
    { use syndic_types::families::payout::Step; }
    { use syndic_types::families::payout::TOTALS_MAX; }
    { use syndic_types::families::payout::Totals; }
    { use syndic_types::families::payout::leaves; }
    { use syndic_types::families::payout::line_salt; }
    { use syndic_types::families::payout; }
    { use syndic_types::families::policy::Event::Allowed; }
    { use syndic_types::families::policy::Event::ClawedBack; }
    { use syndic_types::families::policy::Event::Expired; }
    { use syndic_types::families::policy::Event::Paused; }
    { use syndic_types::families::policy::Event::Set; }
    { use syndic_types::families::policy::Event; }
    { use syndic_types::families::policy::Holder; }
    { use syndic_types::families::policy::Instruction::Allow; }
    { use syndic_types::families::policy::Instruction::ClawBack; }
    { use syndic_types::families::policy::Instruction::Declare; }
    { use syndic_types::families::policy::Instruction::Expire; }
    { use syndic_types::families::policy::Instruction::Pause; }
    { use syndic_types::families::policy::Instruction::Renounce; }
    { use syndic_types::families::policy::Instruction; }
    { use syndic_types::families::policy::Key::Holder; }
    { use syndic_types::families::policy::Key::Page; }
    { use syndic_types::families::policy::Key::Policy; }
    { use syndic_types::families::policy::Key; }
    { use syndic_types::families::policy::LOTS_MAX; }
    { use syndic_types::families::policy::PAGE_HOLDERS; }
    { use syndic_types::families::policy::PERIODS_MAX; }
    { use syndic_types::families::policy::Policy; }
    { use syndic_types::families::policy::Power::AllowList; }
    { use syndic_types::families::policy::Power::ClawBack; }
    { use syndic_types::families::policy::Power::Pause; }
    { use syndic_types::families::policy::Power; }
    { use syndic_types::families::policy::Record; }
    { use syndic_types::families::policy::Redemption; }
    { use syndic_types::families::policy::Refusal::HoldsExpired; }
    { use syndic_types::families::policy::Refusal::Malformed; }
    { use syndic_types::families::policy::Refusal::NoPower; }
    { use syndic_types::families::policy::Refusal::NotAllowed; }
    { use syndic_types::families::policy::Refusal::NothingExpired; }
    { use syndic_types::families::policy::Refusal::Paused; }
    { use syndic_types::families::policy::Refusal::Redeemed; }
    { use syndic_types::families::policy::Refusal::Restricted; }
    { use syndic_types::families::policy::Refusal; }
    { use syndic_types::families::policy::State::Holder; }
    { use syndic_types::families::policy::State::Page; }
    { use syndic_types::families::policy::State::Policy; }
    { use syndic_types::families::policy::State; }
    { use syndic_types::families::policy::Terms; }
    { use syndic_types::families::policy::Validity; }
    { use syndic_types::families::policy; }
    { use syndic_types::families::record::DocumentHash::Blake3; }
    { use syndic_types::families::record::DocumentHash::Sha256; }
    { use syndic_types::families::record::DocumentHash; }
    { use syndic_types::families::record::TOPIC_BYTES_MAX; }
    { use syndic_types::families::record; }
    { use syndic_types::families::refusal::Money; }
    { use syndic_types::families::refusal::Permanence::Permanent; }
    { use syndic_types::families::refusal::Permanence::Transient; }
    { use syndic_types::families::refusal::Permanence; }
    { use syndic_types::families::refusal::RefusalCode; }
    { use syndic_types::families::refusal; }
    { use syndic_types::families::request::PaymentRequest; }
    { use syndic_types::families::request::RequestState; }
    { use syndic_types::families::request; }
    { use syndic_types::families::restricted_key::DAILY_LIMITS_MAX; }
    { use syndic_types::families::restricted_key::DAY_MILLISECONDS; }
    { use syndic_types::families::restricted_key::Event; }
    { use syndic_types::families::restricted_key::Instruction::Grant; }
    { use syndic_types::families::restricted_key::Instruction::Revoke; }
    { use syndic_types::families::restricted_key::Instruction; }
    { use syndic_types::families::restricted_key::Key; }
    { use syndic_types::families::restricted_key::LABEL_BYTES_MAX; }
    { use syndic_types::families::restricted_key::Limit; }
    { use syndic_types::families::restricted_key::PERMISSIONS_MAX; }
    { use syndic_types::families::restricted_key::Permission::Auction; }
    { use syndic_types::families::restricted_key::Permission::Campaign; }
    { use syndic_types::families::restricted_key::Permission::Gift; }
    { use syndic_types::families::restricted_key::Permission::Hold; }
    { use syndic_types::families::restricted_key::Permission::Offer; }
    { use syndic_types::families::restricted_key::Permission::Present; }
    { use syndic_types::families::restricted_key::Permission::Read; }
    { use syndic_types::families::restricted_key::Permission::Record; }
    { use syndic_types::families::restricted_key::Permission::Redeem; }
    { use syndic_types::families::restricted_key::Permission::Refund; }
    { use syndic_types::families::restricted_key::Permission::Request; }
    { use syndic_types::families::restricted_key::Permission::Reverse; }
    { use syndic_types::families::restricted_key::Permission::Transfer; }
    { use syndic_types::families::restricted_key::Permission; }
    { use syndic_types::families::restricted_key::Refusal::DailyLimit; }
    { use syndic_types::families::restricted_key::Refusal::Expired; }
    { use syndic_types::families::restricted_key::Refusal::Malformed; }
    { use syndic_types::families::restricted_key::Refusal::NotPermitted; }
    { use syndic_types::families::restricted_key::Refusal::Unknown; }
    { use syndic_types::families::restricted_key::Refusal; }
    { use syndic_types::families::restricted_key::SIGNERS_MAX; }
    { use syndic_types::families::restricted_key::State; }
    { use syndic_types::families::restricted_key::Terms; }
    { use syndic_types::families::restricted_key; }
    { use syndic_types::families::sealed::CIPHERTEXT_BYTES_MAX; }
    { use syndic_types::families::sealed::Envelope; }
    { use syndic_types::families::sealed::Event::Registered; }
    { use syndic_types::families::sealed::Event; }
    { use syndic_types::families::sealed::Instruction::Attach; }
    { use syndic_types::families::sealed::Instruction::Register; }
    { use syndic_types::families::sealed::Instruction; }
    { use syndic_types::families::sealed::Key; }
    { use syndic_types::families::sealed::Note; }
    { use syndic_types::families::sealed::READERS_MAX; }
    { use syndic_types::families::sealed::Refusal::Misplaced; }
    { use syndic_types::families::sealed::Refusal; }
    { use syndic_types::families::sealed::SealingKey; }
    { use syndic_types::families::sealed::State; }
    { use syndic_types::families::sealed; }
    { use syndic_types::families::settlement::Bilateral; }
    { use syndic_types::families::settlement::Clearing; }
    { use syndic_types::families::settlement::Event::Amended; }
    { use syndic_types::families::settlement::Event::Closed; }
    { use syndic_types::families::settlement::Event::Membership; }
    { use syndic_types::families::settlement::Event::Queued; }
    { use syndic_types::families::settlement::Event; }
    { use syndic_types::families::settlement::INTERVAL_MIN; }
    { use syndic_types::families::settlement::Instruction::Close; }
    { use syndic_types::families::settlement::Instruction::Convert; }
    { use syndic_types::families::settlement::Instruction::EndTariff; }
    { use syndic_types::families::settlement::Instruction::Join; }
    { use syndic_types::families::settlement::Instruction::Leave; }
    { use syndic_types::families::settlement::Instruction::Limit; }
    { use syndic_types::families::settlement::Instruction::Open; }
    { use syndic_types::families::settlement::Instruction::Owe; }
    { use syndic_types::families::settlement::Instruction::Reprioritise; }
    { use syndic_types::families::settlement::Instruction::Tariff; }
    { use syndic_types::families::settlement::Instruction::Voucher; }
    { use syndic_types::families::settlement::Instruction::Waive; }
    { use syndic_types::families::settlement::Instruction; }
    { use syndic_types::families::settlement::Key::Clearing; }
    { use syndic_types::families::settlement::Key::Member; }
    { use syndic_types::families::settlement::Key::Page; }
    { use syndic_types::families::settlement::Key::Report; }
    { use syndic_types::families::settlement::Key::Tariff; }
    { use syndic_types::families::settlement::Key::Voucher; }
    { use syndic_types::families::settlement::Key; }
    { use syndic_types::families::settlement::MEMBERS_MAX; }
    { use syndic_types::families::settlement::Member; }
    { use syndic_types::families::settlement::OWED_MAX; }
    { use syndic_types::families::settlement::Obligation; }
    { use syndic_types::families::settlement::PAGE_OBLIGATIONS; }
    { use syndic_types::families::settlement::PRIORITY_NORMAL; }
    { use syndic_types::families::settlement::Place; }
    { use syndic_types::families::settlement::Position; }
    { use syndic_types::families::settlement::QUEUED_MAX; }
    { use syndic_types::families::settlement::Queued; }
    { use syndic_types::families::settlement::REPORTS_KEPT; }
    { use syndic_types::families::settlement::Refusal::Malformed; }
    { use syndic_types::families::settlement::Refusal::NoClearing; }
    { use syndic_types::families::settlement::Refusal::NoMember; }
    { use syndic_types::families::settlement::Refusal::NoObligation; }
    { use syndic_types::families::settlement::Refusal::NoTariff; }
    { use syndic_types::families::settlement::Refusal::NotDue; }
    { use syndic_types::families::settlement::Refusal::OffTariff; }
    { use syndic_types::families::settlement::Refusal::OverCreditLine; }
    { use syndic_types::families::settlement::Refusal::QueueFull; }
    { use syndic_types::families::settlement::Refusal::StillOwing; }
    { use syndic_types::families::settlement::Refusal::TooManyMembers; }
    { use syndic_types::families::settlement::Refusal; }
    { use syndic_types::families::settlement::Report; }
    { use syndic_types::families::settlement::State::Clearing; }
    { use syndic_types::families::settlement::State::Member; }
    { use syndic_types::families::settlement::State::Page; }
    { use syndic_types::families::settlement::State::Report; }
    { use syndic_types::families::settlement::State::Tariff; }
    { use syndic_types::families::settlement::State::Voucher; }
    { use syndic_types::families::settlement::State; }
    { use syndic_types::families::settlement::Tariff; }
    { use syndic_types::families::settlement; }
    { use syndic_types::families::standing_order::Action::Cancel; }
    { use syndic_types::families::standing_order::Action::Create; }
    { use syndic_types::families::standing_order::Action::Run; }
    { use syndic_types::families::standing_order::Action; }
    { use syndic_types::families::standing_order::Change::Created; }
    { use syndic_types::families::standing_order::Change::Ended; }
    { use syndic_types::families::standing_order::Change::Failed; }
    { use syndic_types::families::standing_order::Change::Paid; }
    { use syndic_types::families::standing_order::Change; }
    { use syndic_types::families::standing_order::Event; }
    { use syndic_types::families::standing_order::Instruction; }
    { use syndic_types::families::standing_order::Key; }
    { use syndic_types::families::standing_order::Refusal::Exists; }
    { use syndic_types::families::standing_order::Refusal::Malformed; }
    { use syndic_types::families::standing_order::Refusal::NotDue; }
    { use syndic_types::families::standing_order::Refusal::Unknown; }
    { use syndic_types::families::standing_order::Refusal; }
    { use syndic_types::families::standing_order::StandingOrderId; }
    { use syndic_types::families::standing_order::State; }
    { use syndic_types::families::standing_order::Terms; }
    { use syndic_types::families::standing_order; }
    { use syndic_types::families::voucher::GROUP_BYTES_MAX; }
    { use syndic_types::families::voucher::PASSES_MAX; }
    { use syndic_types::families::voucher::REDEEMERS_MAX; }
    { use syndic_types::families::voucher::Redemption; }
    { use syndic_types::families::voucher::SALE_BYTES_MAX; }
    { use syndic_types::families::voucher::SALE_GROUPS_MAX; }
    { use syndic_types::families::voucher::SALE_MILLISECONDS; }
    { use syndic_types::families::voucher::SHOWN_MILLISECONDS_MAX; }
    { use syndic_types::families::voucher::SaleState; }
    { use syndic_types::families::voucher::Shown::Open; }
    { use syndic_types::families::voucher::Shown::Redeemed; }
    { use syndic_types::families::voucher::Shown::Reversed; }
    { use syndic_types::families::voucher::Shown::Withdrawn; }
    { use syndic_types::families::voucher::Shown; }
    { use syndic_types::families::voucher::ShownCode; }
    { use syndic_types::families::voucher::ShownState; }
    { use syndic_types::families::voucher::VoucherHolderState; }
    { use syndic_types::families::voucher::VoucherTerms; }
    { use syndic_types::families::voucher::VoucherTermsState; }
    { use syndic_types::families::voucher::Worth::Balance; }
    { use syndic_types::families::voucher::Worth::Face; }
    { use syndic_types::families::voucher::Worth::Share; }
    { use syndic_types::families::voucher::Worth; }
    { use syndic_types::families::voucher::sale_digest; }
    { use syndic_types::families::voucher; }
    { use syndic_types::families; }
    { use syndic_types::genesis::Candidate; }
    { use syndic_types::genesis::ChainId; }
    { use syndic_types::genesis::ElectionMethod::Proportional; }
    { use syndic_types::genesis::ElectionMethod::Top; }
    { use syndic_types::genesis::ElectionMethod; }
    { use syndic_types::genesis::GENESIS_ACCOUNTS_MAX; }
    { use syndic_types::genesis::Genesis; }
    { use syndic_types::genesis::GenesisAccount; }
    { use syndic_types::genesis::GenesisAsset; }
    { use syndic_types::genesis::GenesisError::CandidateWithoutNode; }
    { use syndic_types::genesis::GenesisError::Keys; }
    { use syndic_types::genesis::GenesisError::NotAscending; }
    { use syndic_types::genesis::GenesisError::Parameter; }
    { use syndic_types::genesis::GenesisError::SharedKey; }
    { use syndic_types::genesis::GenesisError::Supply; }
    { use syndic_types::genesis::GenesisError::UnknownApproval; }
    { use syndic_types::genesis::GenesisError::UnknownAsset; }
    { use syndic_types::genesis::GenesisError::UnknownInstitution; }
    { use syndic_types::genesis::GenesisError; }
    { use syndic_types::genesis::GenesisInstitution; }
    { use syndic_types::genesis::PROTOCOL_NEWEST; }
    { use syndic_types::genesis::Parameters; }
    { use syndic_types::genesis; }
    { use syndic_types::gift::Claimed; }
    { use syndic_types::gift::GIFT_NOTE_BYTES_MAX; }
    { use syndic_types::gift::GIFT_SHARES_MAX; }
    { use syndic_types::gift::Gift; }
    { use syndic_types::gift::GiftDivision; }
    { use syndic_types::gift::GiftState; }
    { use syndic_types::gift::Receiver; }
    { use syndic_types::gift::draw; }
    { use syndic_types::gift; }
    { use syndic_types::governance::Admission; }
    { use syndic_types::governance::AssetCodeState; }
    { use syndic_types::governance::CHANGES_MAX; }
    { use syndic_types::governance::Change; }
    { use syndic_types::governance::LastChangeState; }
    { use syndic_types::governance::ProposalNumber; }
    { use syndic_types::governance::Setting; }
    { use syndic_types::governance::stake_needed; }
    { use syndic_types::governance; }
    { use syndic_types::hash::Context::AccountOfKeys; }
    { use syndic_types::hash::Context::Attestation; }
    { use syndic_types::hash::Context::Batch; }
    { use syndic_types::hash::Context::BatchDigests; }
    { use syndic_types::hash::Context::Block; }
    { use syndic_types::hash::Context::BulkVerification; }
    { use syndic_types::hash::Context::Document; }
    { use syndic_types::hash::Context::Draw; }
    { use syndic_types::hash::Context::EpochTerms; }
    { use syndic_types::hash::Context::Genesis; }
    { use syndic_types::hash::Context::Instructions; }
    { use syndic_types::hash::Context::KeySet; }
    { use syndic_types::hash::Context::Name; }
    { use syndic_types::hash::Context::Order; }
    { use syndic_types::hash::Context::Proposal; }
    { use syndic_types::hash::Context::Receipt; }
    { use syndic_types::hash::Context::ReceiptNode; }
    { use syndic_types::hash::Context::ReceiptRoot; }
    { use syndic_types::hash::Context::Recovery; }
    { use syndic_types::hash::Context::RevealLink; }
    { use syndic_types::hash::Context::RevealMix; }
    { use syndic_types::hash::Context::RevealSeed; }
    { use syndic_types::hash::Context::Sale; }
    { use syndic_types::hash::Context::SealedBid; }
    { use syndic_types::hash::Context::SignedRead; }
    { use syndic_types::hash::Context::Start; }
    { use syndic_types::hash::Context::StartRecord; }
    { use syndic_types::hash::Context::StateKey; }
    { use syndic_types::hash::Context::StateValue; }
    { use syndic_types::hash::Context::Transaction; }
    { use syndic_types::hash::Context::TransactionIds; }
    { use syndic_types::hash::Context::ValidatorSet; }
    { use syndic_types::hash::Context::Vote; }
    { use syndic_types::hash::Context; }
    { use syndic_types::hash::Digest; }
    { use syndic_types::hash::NotADigest; }
    { use syndic_types::hash::hash; }
    { use syndic_types::hash::hash_of; }
    { use syndic_types::hash::parse_hex; }
    { use syndic_types::hash; }
    { use syndic_types::institution::CODE_LETTERS_MAX; }
    { use syndic_types::institution::CODE_LETTERS_MIN; }
    { use syndic_types::institution::INSTITUTIONS_MAX; }
    { use syndic_types::institution::InstitutionCode; }
    { use syndic_types::institution::NotACode; }
    { use syndic_types::institution; }
    { use syndic_types::instruction::AccountInstruction::AccountClose; }
    { use syndic_types::instruction::AccountInstruction::AccountFreeze; }
    { use syndic_types::instruction::AccountInstruction::AccountLabel; }
    { use syndic_types::instruction::AccountInstruction::AccountOpen; }
    { use syndic_types::instruction::AccountInstruction::AccountSetKeys; }
    { use syndic_types::instruction::AccountInstruction::AccountUnfreeze; }
    { use syndic_types::instruction::AccountInstruction; }
    { use syndic_types::instruction::Actor::Account; }
    { use syndic_types::instruction::Actor::Institution; }
    { use syndic_types::instruction::Actor; }
    { use syndic_types::instruction::AssetInstruction::AssetBurn; }
    { use syndic_types::instruction::AssetInstruction::AssetCreate; }
    { use syndic_types::instruction::AssetInstruction::AssetFreezeHolder; }
    { use syndic_types::instruction::AssetInstruction::AssetMint; }
    { use syndic_types::instruction::AssetInstruction; }
    { use syndic_types::instruction::AuctionInstruction::AuctionBid; }
    { use syndic_types::instruction::AuctionInstruction::AuctionCreate; }
    { use syndic_types::instruction::AuctionInstruction::AuctionReveal; }
    { use syndic_types::instruction::AuctionInstruction::AuctionSeal; }
    { use syndic_types::instruction::AuctionInstruction::AuctionSettle; }
    { use syndic_types::instruction::AuctionInstruction; }
    { use syndic_types::instruction::DocumentHash; }
    { use syndic_types::instruction::FamilyInstruction::Account; }
    { use syndic_types::instruction::FamilyInstruction::Agreement; }
    { use syndic_types::instruction::FamilyInstruction::Alias; }
    { use syndic_types::instruction::FamilyInstruction::Asset; }
    { use syndic_types::instruction::FamilyInstruction::Attestation; }
    { use syndic_types::instruction::FamilyInstruction::Auction; }
    { use syndic_types::instruction::FamilyInstruction::Campaign; }
    { use syndic_types::instruction::FamilyInstruction::Contract; }
    { use syndic_types::instruction::FamilyInstruction::Distribution; }
    { use syndic_types::instruction::FamilyInstruction::Fx; }
    { use syndic_types::instruction::FamilyInstruction::Gift; }
    { use syndic_types::instruction::FamilyInstruction::Governance; }
    { use syndic_types::instruction::FamilyInstruction::Hold; }
    { use syndic_types::instruction::FamilyInstruction::Idempotency; }
    { use syndic_types::instruction::FamilyInstruction::KeyRecovery; }
    { use syndic_types::instruction::FamilyInstruction::Kyc; }
    { use syndic_types::instruction::FamilyInstruction::Mandate; }
    { use syndic_types::instruction::FamilyInstruction::Offer; }
    { use syndic_types::instruction::FamilyInstruction::Payment; }
    { use syndic_types::instruction::FamilyInstruction::PaymentReturn; }
    { use syndic_types::instruction::FamilyInstruction::Payout; }
    { use syndic_types::instruction::FamilyInstruction::Policy; }
    { use syndic_types::instruction::FamilyInstruction::Record; }
    { use syndic_types::instruction::FamilyInstruction::Request; }
    { use syndic_types::instruction::FamilyInstruction::RestrictedKey; }
    { use syndic_types::instruction::FamilyInstruction::Sealed; }
    { use syndic_types::instruction::FamilyInstruction::Settlement; }
    { use syndic_types::instruction::FamilyInstruction::StandingOrder; }
    { use syndic_types::instruction::FamilyInstruction::Validator; }
    { use syndic_types::instruction::FamilyInstruction::Voucher; }
    { use syndic_types::instruction::FamilyInstruction; }
    { use syndic_types::instruction::GiftInstruction::GiftClaim; }
    { use syndic_types::instruction::GiftInstruction::GiftCreate; }
    { use syndic_types::instruction::GiftInstruction::GiftReturn; }
    { use syndic_types::instruction::GiftInstruction::Sponsor; }
    { use syndic_types::instruction::GiftInstruction; }
    { use syndic_types::instruction::GovernanceInstruction::Delegate; }
    { use syndic_types::instruction::GovernanceInstruction::Propose; }
    { use syndic_types::instruction::GovernanceInstruction::Vote; }
    { use syndic_types::instruction::GovernanceInstruction; }
    { use syndic_types::instruction::Instruction::AccountClose; }
    { use syndic_types::instruction::Instruction::AccountFreeze; }
    { use syndic_types::instruction::Instruction::AccountLabel; }
    { use syndic_types::instruction::Instruction::AccountOpen; }
    { use syndic_types::instruction::Instruction::AccountSetKeys; }
    { use syndic_types::instruction::Instruction::AccountUnfreeze; }
    { use syndic_types::instruction::Instruction::Accuse; }
    { use syndic_types::instruction::Instruction::Agreement; }
    { use syndic_types::instruction::Instruction::Alias; }
    { use syndic_types::instruction::Instruction::AssetBurn; }
    { use syndic_types::instruction::Instruction::AssetCreate; }
    { use syndic_types::instruction::Instruction::AssetFreezeHolder; }
    { use syndic_types::instruction::Instruction::AssetMint; }
    { use syndic_types::instruction::Instruction::Attestation; }
    { use syndic_types::instruction::Instruction::AuctionBid; }
    { use syndic_types::instruction::Instruction::AuctionCreate; }
    { use syndic_types::instruction::Instruction::AuctionReveal; }
    { use syndic_types::instruction::Instruction::AuctionSeal; }
    { use syndic_types::instruction::Instruction::AuctionSettle; }
    { use syndic_types::instruction::Instruction::Campaign; }
    { use syndic_types::instruction::Instruction::Contract; }
    { use syndic_types::instruction::Instruction::Delegate; }
    { use syndic_types::instruction::Instruction::Distribution; }
    { use syndic_types::instruction::Instruction::Fx; }
    { use syndic_types::instruction::Instruction::GiftClaim; }
    { use syndic_types::instruction::Instruction::GiftCreate; }
    { use syndic_types::instruction::Instruction::GiftReturn; }
    { use syndic_types::instruction::Instruction::Hold; }
    { use syndic_types::instruction::Instruction::Idempotency; }
    { use syndic_types::instruction::Instruction::KeyRecovery; }
    { use syndic_types::instruction::Instruction::Kyc; }
    { use syndic_types::instruction::Instruction::Mandate; }
    { use syndic_types::instruction::Instruction::OfferCreate; }
    { use syndic_types::instruction::Instruction::OfferReturn; }
    { use syndic_types::instruction::Instruction::OfferTake; }
    { use syndic_types::instruction::Instruction::PaymentReturn; }
    { use syndic_types::instruction::Instruction::Payout; }
    { use syndic_types::instruction::Instruction::Policy; }
    { use syndic_types::instruction::Instruction::Propose; }
    { use syndic_types::instruction::Instruction::Ready; }
    { use syndic_types::instruction::Instruction::RecordBatch; }
    { use syndic_types::instruction::Instruction::RecordPut; }
    { use syndic_types::instruction::Instruction::Refund; }
    { use syndic_types::instruction::Instruction::RequestCancel; }
    { use syndic_types::instruction::Instruction::RequestCreate; }
    { use syndic_types::instruction::Instruction::RequestPay; }
    { use syndic_types::instruction::Instruction::Require; }
    { use syndic_types::instruction::Instruction::RestrictedKey; }
    { use syndic_types::instruction::Instruction::Sealed; }
    { use syndic_types::instruction::Instruction::Settlement; }
    { use syndic_types::instruction::Instruction::Split; }
    { use syndic_types::instruction::Instruction::Sponsor; }
    { use syndic_types::instruction::Instruction::Stand; }
    { use syndic_types::instruction::Instruction::StandingOrder; }
    { use syndic_types::instruction::Instruction::Transfer; }
    { use syndic_types::instruction::Instruction::Unjail; }
    { use syndic_types::instruction::Instruction::Vote; }
    { use syndic_types::instruction::Instruction::VoucherAccept; }
    { use syndic_types::instruction::Instruction::VoucherReverse; }
    { use syndic_types::instruction::Instruction::VoucherShow; }
    { use syndic_types::instruction::Instruction::VoucherTerms; }
    { use syndic_types::instruction::Instruction::VoucherWithdraw; }
    { use syndic_types::instruction::Instruction; }
    { use syndic_types::instruction::ORDER_ID_BYTES_MAX; }
    { use syndic_types::instruction::OfferInstruction::OfferCreate; }
    { use syndic_types::instruction::OfferInstruction::OfferReturn; }
    { use syndic_types::instruction::OfferInstruction::OfferTake; }
    { use syndic_types::instruction::OfferInstruction; }
    { use syndic_types::instruction::Order; }
    { use syndic_types::instruction::PaymentId; }
    { use syndic_types::instruction::PaymentInstruction::Refund; }
    { use syndic_types::instruction::PaymentInstruction::Require; }
    { use syndic_types::instruction::PaymentInstruction::Split; }
    { use syndic_types::instruction::PaymentInstruction::Transfer; }
    { use syndic_types::instruction::PaymentInstruction; }
    { use syndic_types::instruction::REASON_BYTES_MAX; }
    { use syndic_types::instruction::REMITTANCE_BYTES_MAX; }
    { use syndic_types::instruction::RUN_LABEL_BYTES_MAX; }
    { use syndic_types::instruction::RecordInstruction::RecordBatch; }
    { use syndic_types::instruction::RecordInstruction::RecordPut; }
    { use syndic_types::instruction::RecordInstruction; }
    { use syndic_types::instruction::RequestInstruction::RequestCancel; }
    { use syndic_types::instruction::RequestInstruction::RequestCreate; }
    { use syndic_types::instruction::RequestInstruction::RequestPay; }
    { use syndic_types::instruction::RequestInstruction; }
    { use syndic_types::instruction::Requirement; }
    { use syndic_types::instruction::SPLIT_PARTS_MAX; }
    { use syndic_types::instruction::Share; }
    { use syndic_types::instruction::SplitPart; }
    { use syndic_types::instruction::TOPIC_BYTES_MAX; }
    { use syndic_types::instruction::Transfer; }
    { use syndic_types::instruction::TransferAmount; }
    { use syndic_types::instruction::ValidatorInstruction::Accuse; }
    { use syndic_types::instruction::ValidatorInstruction::Ready; }
    { use syndic_types::instruction::ValidatorInstruction::Stand; }
    { use syndic_types::instruction::ValidatorInstruction::Unjail; }
    { use syndic_types::instruction::ValidatorInstruction; }
    { use syndic_types::instruction::VoucherInstruction::VoucherAccept; }
    { use syndic_types::instruction::VoucherInstruction::VoucherReverse; }
    { use syndic_types::instruction::VoucherInstruction::VoucherShow; }
    { use syndic_types::instruction::VoucherInstruction::VoucherTerms; }
    { use syndic_types::instruction::VoucherInstruction::VoucherWithdraw; }
    { use syndic_types::instruction::VoucherInstruction; }
    { use syndic_types::instruction; }
    { use syndic_types::message::ANNOUNCED_MAX; }
    { use syndic_types::message::ANSWER_BLOCKS_MAX; }
    { use syndic_types::message::ANSWER_BYTES_MAX; }
    { use syndic_types::message::ASKED_BATCHES_MAX; }
    { use syndic_types::message::ASKED_PARTS_MAX; }
    { use syndic_types::message::MESSAGE_BYTES_MAX; }
    { use syndic_types::message::Message::Announce; }
    { use syndic_types::message::Message::Attestation; }
    { use syndic_types::message::Message::Attested; }
    { use syndic_types::message::Message::Certificate; }
    { use syndic_types::message::Message::Proposal; }
    { use syndic_types::message::Message::Start; }
    { use syndic_types::message::Message::StartRecord; }
    { use syndic_types::message::Message::Status; }
    { use syndic_types::message::Message::Vote; }
    { use syndic_types::message::Message; }
    { use syndic_types::message::NodeStatus; }
    { use syndic_types::message::Request::Attested; }
    { use syndic_types::message::Request::Batches; }
    { use syndic_types::message::Request::Block; }
    { use syndic_types::message::Request::FinalBlocks; }
    { use syndic_types::message::Request::Receipt; }
    { use syndic_types::message::Request::Snapshot; }
    { use syndic_types::message::Request::SnapshotParts; }
    { use syndic_types::message::Request::State; }
    { use syndic_types::message::Request; }
    { use syndic_types::message::Response::Attested; }
    { use syndic_types::message::Response::Batches; }
    { use syndic_types::message::Response::Block; }
    { use syndic_types::message::Response::FinalBlocks; }
    { use syndic_types::message::Response::Snapshot; }
    { use syndic_types::message::Response::SnapshotParts; }
    { use syndic_types::message::Response::Statement; }
    { use syndic_types::message::Response; }
    { use syndic_types::message; }
    { use syndic_types::numbers::Amount; }
    { use syndic_types::numbers::DecimalError::NotANumber; }
    { use syndic_types::numbers::DecimalError::TooLarge; }
    { use syndic_types::numbers::DecimalError::TooManyDecimals; }
    { use syndic_types::numbers::DecimalError; }
    { use syndic_types::numbers::Epoch; }
    { use syndic_types::numbers::Height; }
    { use syndic_types::numbers::Timestamp; }
    { use syndic_types::numbers::View; }
    { use syndic_types::numbers::Weight; }
    { use syndic_types::numbers; }
    { use syndic_types::offer::LEGS_MAX; }
    { use syndic_types::offer::Leg; }
    { use syndic_types::offer::OFFER_NOTE_BYTES_MAX; }
    { use syndic_types::offer::Offer; }
    { use syndic_types::offer::OfferState; }
    { use syndic_types::offer::exchanged; }
    { use syndic_types::offer::price; }
    { use syndic_types::offer; }
    { use syndic_types::proof::BRANCH_BITS; }
    { use syndic_types::proof::BUCKET_BITS; }
    { use syndic_types::proof::BUCKET_ENTRIES_MAX; }
    { use syndic_types::proof::DEPTH_MAX; }
    { use syndic_types::proof::EPOCH_STEPS_MAX; }
    { use syndic_types::proof::LEAF_ENTRIES_MAX; }
    { use syndic_types::proof::LineProof; }
    { use syndic_types::proof::PROOF_BYTES_MAX; }
    { use syndic_types::proof::Proof; }
    { use syndic_types::proof::ProofError::Bucket; }
    { use syndic_types::proof::ProofError::Certificate; }
    { use syndic_types::proof::ProofError::Decode; }
    { use syndic_types::proof::ProofError::Epoch; }
    { use syndic_types::proof::ProofError::Kind; }
    { use syndic_types::proof::ProofError::Receipt; }
    { use syndic_types::proof::ProofError::Root; }
    { use syndic_types::proof::ProofError::Shape; }
    { use syndic_types::proof::ProofError::Value; }
    { use syndic_types::proof::ProofError::WrongChain; }
    { use syndic_types::proof::ProofError; }
    { use syndic_types::proof::StateProof; }
    { use syndic_types::proof::Statement::Line; }
    { use syndic_types::proof::Statement::Receipt; }
    { use syndic_types::proof::Statement::State; }
    { use syndic_types::proof::Statement; }
    { use syndic_types::proof::bucket_hash; }
    { use syndic_types::proof::bucket_hashes; }
    { use syndic_types::proof::bucket_of; }
    { use syndic_types::proof::key_digest; }
    { use syndic_types::proof::node_hash; }
    { use syndic_types::proof::node_hashes; }
    { use syndic_types::proof::prefix_of; }
    { use syndic_types::proof::value_digest; }
    { use syndic_types::proof; }
    { use syndic_types::protocol::PROTOCOL_NEWEST; }
    { use syndic_types::protocol::ProtocolConfig; }
    { use syndic_types::protocol; }
    { use syndic_types::receipt::Change::Credit; }
    { use syndic_types::receipt::Change::Debit; }
    { use syndic_types::receipt::Change; }
    { use syndic_types::receipt::EVENTS_MAX; }
    { use syndic_types::receipt::Event; }
    { use syndic_types::receipt::EventKind::Agreement; }
    { use syndic_types::receipt::EventKind::Alias; }
    { use syndic_types::receipt::EventKind::Attestation; }
    { use syndic_types::receipt::EventKind::Campaign; }
    { use syndic_types::receipt::EventKind::Contract; }
    { use syndic_types::receipt::EventKind::Distribution; }
    { use syndic_types::receipt::EventKind::Fx; }
    { use syndic_types::receipt::EventKind::Hold; }
    { use syndic_types::receipt::EventKind::Idempotency; }
    { use syndic_types::receipt::EventKind::KeyRecovery; }
    { use syndic_types::receipt::EventKind::Kyc; }
    { use syndic_types::receipt::EventKind::Mandate; }
    { use syndic_types::receipt::EventKind::PaymentReturn; }
    { use syndic_types::receipt::EventKind::Payout; }
    { use syndic_types::receipt::EventKind::Policy; }
    { use syndic_types::receipt::EventKind::RestrictedKey; }
    { use syndic_types::receipt::EventKind::Sealed; }
    { use syndic_types::receipt::EventKind::Settlement; }
    { use syndic_types::receipt::EventKind::StandingOrder; }
    { use syndic_types::receipt::EventKind; }
    { use syndic_types::receipt::Invariant::CodesServeOnce; }
    { use syndic_types::receipt::Invariant::FamilyRulesHold; }
    { use syndic_types::receipt::Invariant::HoldingsAreCounted; }
    { use syndic_types::receipt::Invariant::InstitutionsAreGoverned; }
    { use syndic_types::receipt::Invariant::PaymentsArePosted; }
    { use syndic_types::receipt::Invariant::PostingsExplainChanges; }
    { use syndic_types::receipt::Invariant::RefundsAreBounded; }
    { use syndic_types::receipt::Invariant::RequestsAreKept; }
    { use syndic_types::receipt::Invariant::ReservesAreExplained; }
    { use syndic_types::receipt::Invariant::SalesAreBounded; }
    { use syndic_types::receipt::Invariant::SupplyIsBounded; }
    { use syndic_types::receipt::Invariant::SupplyIsConserved; }
    { use syndic_types::receipt::Invariant::TerminalStatesStay; }
    { use syndic_types::receipt::Invariant::TermsAreKept; }
    { use syndic_types::receipt::Invariant::VouchersAreCounted; }
    { use syndic_types::receipt::Invariant; }
    { use syndic_types::receipt::KeyFault::Duplicate; }
    { use syndic_types::receipt::KeyFault::ThresholdZero; }
    { use syndic_types::receipt::KeyFault::Unreachable; }
    { use syndic_types::receipt::KeyFault::Unusable; }
    { use syndic_types::receipt::KeyFault::WeightZero; }
    { use syndic_types::receipt::KeyFault; }
    { use syndic_types::receipt::Outcome::Applied; }
    { use syndic_types::receipt::Outcome::Refused; }
    { use syndic_types::receipt::Outcome; }
    { use syndic_types::receipt::POSTINGS_MAX; }
    { use syndic_types::receipt::Place::Account; }
    { use syndic_types::receipt::Place::Issue; }
    { use syndic_types::receipt::Place; }
    { use syndic_types::receipt::Posting; }
    { use syndic_types::receipt::RECEIPT_BYTES_MAX; }
    { use syndic_types::receipt::Receipt; }
    { use syndic_types::receipt::Refusal; }
    { use syndic_types::receipt::RefusalReason::AccountClosed; }
    { use syndic_types::receipt::RefusalReason::AccountExists; }
    { use syndic_types::receipt::RefusalReason::AccountFrozen; }
    { use syndic_types::receipt::RefusalReason::AccountNotEmpty; }
    { use syndic_types::receipt::RefusalReason::Agreement; }
    { use syndic_types::receipt::RefusalReason::Alias; }
    { use syndic_types::receipt::RefusalReason::AmountBounds; }
    { use syndic_types::receipt::RefusalReason::AmountZero; }
    { use syndic_types::receipt::RefusalReason::ApprovalsMalformed; }
    { use syndic_types::receipt::RefusalReason::AssetCodeReserved; }
    { use syndic_types::receipt::RefusalReason::AssetExists; }
    { use syndic_types::receipt::RefusalReason::Attestation; }
    { use syndic_types::receipt::RefusalReason::AuctionFull; }
    { use syndic_types::receipt::RefusalReason::AuctionMalformed; }
    { use syndic_types::receipt::RefusalReason::AuctionOver; }
    { use syndic_types::receipt::RefusalReason::AuctionRunning; }
    { use syndic_types::receipt::RefusalReason::BadKeys; }
    { use syndic_types::receipt::RefusalReason::BarredAlready; }
    { use syndic_types::receipt::RefusalReason::BidTooLow; }
    { use syndic_types::receipt::RefusalReason::BudgetSpent; }
    { use syndic_types::receipt::RefusalReason::Campaign; }
    { use syndic_types::receipt::RefusalReason::CandidateWithoutNode; }
    { use syndic_types::receipt::RefusalReason::ClaimNotLast; }
    { use syndic_types::receipt::RefusalReason::CodeOver; }
    { use syndic_types::receipt::RefusalReason::CodeUsed; }
    { use syndic_types::receipt::RefusalReason::Contract; }
    { use syndic_types::receipt::RefusalReason::Distribution; }
    { use syndic_types::receipt::RefusalReason::Expired; }
    { use syndic_types::receipt::RefusalReason::Fx; }
    { use syndic_types::receipt::RefusalReason::GiftClaimed; }
    { use syndic_types::receipt::RefusalReason::GiftEmpty; }
    { use syndic_types::receipt::RefusalReason::GiftExists; }
    { use syndic_types::receipt::RefusalReason::GiftOver; }
    { use syndic_types::receipt::RefusalReason::Hold; }
    { use syndic_types::receipt::RefusalReason::HoldingFrozen; }
    { use syndic_types::receipt::RefusalReason::HoldingNotFrozen; }
    { use syndic_types::receipt::RefusalReason::HoldingOverflow; }
    { use syndic_types::receipt::RefusalReason::Idempotency; }
    { use syndic_types::receipt::RefusalReason::InstitutionExists; }
    { use syndic_types::receipt::RefusalReason::InstitutionInactive; }
    { use syndic_types::receipt::RefusalReason::InvariantViolated; }
    { use syndic_types::receipt::RefusalReason::KeyInUse; }
    { use syndic_types::receipt::RefusalReason::KeyRecovery; }
    { use syndic_types::receipt::RefusalReason::Kyc; }
    { use syndic_types::receipt::RefusalReason::Mandate; }
    { use syndic_types::receipt::RefusalReason::NoAccount; }
    { use syndic_types::receipt::RefusalReason::NoAsset; }
    { use syndic_types::receipt::RefusalReason::NoAuction; }
    { use syndic_types::receipt::RefusalReason::NoCandidate; }
    { use syndic_types::receipt::RefusalReason::NoChange; }
    { use syndic_types::receipt::RefusalReason::NoCode; }
    { use syndic_types::receipt::RefusalReason::NoGift; }
    { use syndic_types::receipt::RefusalReason::NoInstitution; }
    { use syndic_types::receipt::RefusalReason::NoLink; }
    { use syndic_types::receipt::RefusalReason::NoOffence; }
    { use syndic_types::receipt::RefusalReason::NoOffer; }
    { use syndic_types::receipt::RefusalReason::NoPayment; }
    { use syndic_types::receipt::RefusalReason::NoPower; }
    { use syndic_types::receipt::RefusalReason::NoProposal; }
    { use syndic_types::receipt::RefusalReason::NoRecord; }
    { use syndic_types::receipt::RefusalReason::NoRedeemer; }
    { use syndic_types::receipt::RefusalReason::NoRequest; }
    { use syndic_types::receipt::RefusalReason::NoSealedBid; }
    { use syndic_types::receipt::RefusalReason::NoVoucher; }
    { use syndic_types::receipt::RefusalReason::NotActive; }
    { use syndic_types::receipt::RefusalReason::NotFrozen; }
    { use syndic_types::receipt::RefusalReason::NotRedeemed; }
    { use syndic_types::receipt::RefusalReason::NotSponsored; }
    { use syndic_types::receipt::RefusalReason::NotYetValid; }
    { use syndic_types::receipt::RefusalReason::OfferForAnother; }
    { use syndic_types::receipt::RefusalReason::OfferMalformed; }
    { use syndic_types::receipt::RefusalReason::OfferOver; }
    { use syndic_types::receipt::RefusalReason::OfferShort; }
    { use syndic_types::receipt::RefusalReason::OfferTaken; }
    { use syndic_types::receipt::RefusalReason::OneAtATime; }
    { use syndic_types::receipt::RefusalReason::OnePerSale; }
    { use syndic_types::receipt::RefusalReason::OrderRepeated; }
    { use syndic_types::receipt::RefusalReason::OtherBids; }
    { use syndic_types::receipt::RefusalReason::ParameterRefused; }
    { use syndic_types::receipt::RefusalReason::PartZero; }
    { use syndic_types::receipt::RefusalReason::PartsDiffer; }
    { use syndic_types::receipt::RefusalReason::PartsMalformed; }
    { use syndic_types::receipt::RefusalReason::PassedEnough; }
    { use syndic_types::receipt::RefusalReason::PaymentReturn; }
    { use syndic_types::receipt::RefusalReason::Payout; }
    { use syndic_types::receipt::RefusalReason::Policy; }
    { use syndic_types::receipt::RefusalReason::PriceHigher; }
    { use syndic_types::receipt::RefusalReason::ProposalOver; }
    { use syndic_types::receipt::RefusalReason::RecordCountZero; }
    { use syndic_types::receipt::RefusalReason::RecordExists; }
    { use syndic_types::receipt::RefusalReason::RedeemedEnough; }
    { use syndic_types::receipt::RefusalReason::RefundExceeds; }
    { use syndic_types::receipt::RefusalReason::RefundSequence; }
    { use syndic_types::receipt::RefusalReason::RequestAmount; }
    { use syndic_types::receipt::RefusalReason::RequestForAnother; }
    { use syndic_types::receipt::RefusalReason::RequestOver; }
    { use syndic_types::receipt::RefusalReason::RequestPaid; }
    { use syndic_types::receipt::RefusalReason::RequiredBalance; }
    { use syndic_types::receipt::RefusalReason::RequiredSupply; }
    { use syndic_types::receipt::RefusalReason::RequiredTime; }
    { use syndic_types::receipt::RefusalReason::RestrictedKey; }
    { use syndic_types::receipt::RefusalReason::RevealMalformed; }
    { use syndic_types::receipt::RefusalReason::SaleCovered; }
    { use syndic_types::receipt::RefusalReason::Sealed; }
    { use syndic_types::receipt::RefusalReason::SelfTransfer; }
    { use syndic_types::receipt::RefusalReason::SettleNotLast; }
    { use syndic_types::receipt::RefusalReason::Settlement; }
    { use syndic_types::receipt::RefusalReason::SharesMalformed; }
    { use syndic_types::receipt::RefusalReason::Short; }
    { use syndic_types::receipt::RefusalReason::SpendTooLittle; }
    { use syndic_types::receipt::RefusalReason::StandingOrder; }
    { use syndic_types::receipt::RefusalReason::StateFull; }
    { use syndic_types::receipt::RefusalReason::SupplyExceeded; }
    { use syndic_types::receipt::RefusalReason::TermsFixed; }
    { use syndic_types::receipt::RefusalReason::TermsMalformed; }
    { use syndic_types::receipt::RefusalReason::TimePassed; }
    { use syndic_types::receipt::RefusalReason::TimeTooFar; }
    { use syndic_types::receipt::RefusalReason::TooFewCandidates; }
    { use syndic_types::receipt::RefusalReason::TooManyDecimals; }
    { use syndic_types::receipt::RefusalReason::TooManyInstitutions; }
    { use syndic_types::receipt::RefusalReason::TooManyPostings; }
    { use syndic_types::receipt::RefusalReason::Unauthorised; }
    { use syndic_types::receipt::RefusalReason::VoucherRedeemed; }
    { use syndic_types::receipt::RefusalReason; }
    { use syndic_types::receipt; }
    { use syndic_types::receipt_tree::ReceiptPath; }
    { use syndic_types::receipt_tree::receipts_root; }
    { use syndic_types::receipt_tree; }
    { use syndic_types::recovery::Recovery; }
    { use syndic_types::recovery::SignedRecovery; }
    { use syndic_types::recovery::is_enough_stake; }
    { use syndic_types::recovery; }
    { use syndic_types::request::PaymentRequest; }
    { use syndic_types::request::RequestState; }
    { use syndic_types::request; }
    { use syndic_types::reveal::REVEAL_LINKS_MAX; }
    { use syndic_types::reveal::RevealAnchor; }
    { use syndic_types::reveal::RevealChain; }
    { use syndic_types::reveal::RevealCursor; }
    { use syndic_types::reveal::mix; }
    { use syndic_types::reveal; }
    { use syndic_types::schema::Body::Alias; }
    { use syndic_types::schema::Body::Enum; }
    { use syndic_types::schema::Body::Struct; }
    { use syndic_types::schema::Body; }
    { use syndic_types::schema::Definition; }
    { use syndic_types::schema::Field; }
    { use syndic_types::schema::Schema; }
    { use syndic_types::schema::Shape::AccountNumber; }
    { use syndic_types::schema::Shape::Asset; }
    { use syndic_types::schema::Shape::Bool; }
    { use syndic_types::schema::Shape::Bytes; }
    { use syndic_types::schema::Shape::Fixed; }
    { use syndic_types::schema::Shape::Institution; }
    { use syndic_types::schema::Shape::List; }
    { use syndic_types::schema::Shape::Named; }
    { use syndic_types::schema::Shape::Option; }
    { use syndic_types::schema::Shape::Signed16; }
    { use syndic_types::schema::Shape::Text; }
    { use syndic_types::schema::Shape::Tuple; }
    { use syndic_types::schema::Shape::Unsigned; }
    { use syndic_types::schema::Shape::Version; }
    { use syndic_types::schema::Shape; }
    { use syndic_types::schema::Variant; }
    { use syndic_types::schema; }
    { use syndic_types::signature::BadSignature; }
    { use syndic_types::signature::Claim; }
    { use syndic_types::signature::KeyTextError::NotHexadecimal; }
    { use syndic_types::signature::KeyTextError::UnknownScheme; }
    { use syndic_types::signature::KeyTextError; }
    { use syndic_types::signature::PublicKey::Ed25519; }
    { use syndic_types::signature::PublicKey; }
    { use syndic_types::signature::SecretKey; }
    { use syndic_types::signature::Signature::Ed25519; }
    { use syndic_types::signature::Signature; }
    { use syndic_types::signature::UnusableKey::NotAPoint; }
    { use syndic_types::signature::UnusableKey::NotCanonical; }
    { use syndic_types::signature::UnusableKey::SmallOrder; }
    { use syndic_types::signature::UnusableKey; }
    { use syndic_types::signature::verify; }
    { use syndic_types::signature::verify_bulk; }
    { use syndic_types::signature::verify_digest; }
    { use syndic_types::signature::verify_each; }
    { use syndic_types::signature; }
    { use syndic_types::snapshot::PART_BLOCKS_MAX; }
    { use syndic_types::snapshot::PART_BYTES_MAX; }
    { use syndic_types::snapshot::PART_ENTRIES_MAX; }
    { use syndic_types::snapshot::PART_IDS_MAX; }
    { use syndic_types::snapshot::SUBTREES; }
    { use syndic_types::snapshot::SUBTREE_BITS; }
    { use syndic_types::snapshot::Snapshot; }
    { use syndic_types::snapshot::SnapshotError::Block; }
    { use syndic_types::snapshot::SnapshotError::Certificate; }
    { use syndic_types::snapshot::SnapshotError::Root; }
    { use syndic_types::snapshot::SnapshotError::Step; }
    { use syndic_types::snapshot::SnapshotError::Terms; }
    { use syndic_types::snapshot::SnapshotError; }
    { use syndic_types::snapshot::SnapshotPart::Blocks; }
    { use syndic_types::snapshot::SnapshotPart::Entries; }
    { use syndic_types::snapshot::SnapshotPart::Ids; }
    { use syndic_types::snapshot::SnapshotPart; }
    { use syndic_types::snapshot::StateEntry; }
    { use syndic_types::snapshot; }
    { use syndic_types::state::AccountState; }
    { use syndic_types::state::AccountStatus::Active; }
    { use syndic_types::state::AccountStatus::Closed; }
    { use syndic_types::state::AccountStatus::Frozen; }
    { use syndic_types::state::AccountStatus; }
    { use syndic_types::state::AssetState; }
    { use syndic_types::state::ChainState; }
    { use syndic_types::state::DeepTreeState; }
    { use syndic_types::state::EndingItemState; }
    { use syndic_types::state::EndingKey::Auction; }
    { use syndic_types::state::EndingKey::Entry; }
    { use syndic_types::state::EndingKey::Gift; }
    { use syndic_types::state::EndingKey::Offer; }
    { use syndic_types::state::EndingKey::Order; }
    { use syndic_types::state::EndingKey::Payment; }
    { use syndic_types::state::EndingKey::Proposal; }
    { use syndic_types::state::EndingKey::Request; }
    { use syndic_types::state::EndingKey::Sale; }
    { use syndic_types::state::EndingKey::Shown; }
    { use syndic_types::state::EndingKey::VoucherHolder; }
    { use syndic_types::state::EndingKey; }
    { use syndic_types::state::EndingState; }
    { use syndic_types::state::FormerVoteKeysState; }
    { use syndic_types::state::HoldingState; }
    { use syndic_types::state::InstitutionState; }
    { use syndic_types::state::InstitutionStatus::Active; }
    { use syndic_types::state::InstitutionStatus::Removed; }
    { use syndic_types::state::InstitutionStatus::Suspended; }
    { use syndic_types::state::InstitutionStatus; }
    { use syndic_types::state::KeyPrefix; }
    { use syndic_types::state::OFFENCES_SETTLED_MAX; }
    { use syndic_types::state::Offence; }
    { use syndic_types::state::OrderState; }
    { use syndic_types::state::ParametersState; }
    { use syndic_types::state::PaymentState; }
    { use syndic_types::state::ProposalOutcome::Enacted; }
    { use syndic_types::state::ProposalOutcome::Open; }
    { use syndic_types::state::ProposalOutcome::Rejected; }
    { use syndic_types::state::ProposalOutcome::Void; }
    { use syndic_types::state::ProposalOutcome; }
    { use syndic_types::state::ProposalState; }
    { use syndic_types::state::QuotaUseState; }
    { use syndic_types::state::Readiness; }
    { use syndic_types::state::RecordState; }
    { use syndic_types::state::RosterState; }
    { use syndic_types::state::STATE_ENTRY_BYTES_MAX; }
    { use syndic_types::state::SlotState; }
    { use syndic_types::state::SponsorshipState; }
    { use syndic_types::state::StateKey::Account; }
    { use syndic_types::state::StateKey::Agreement; }
    { use syndic_types::state::StateKey::Alias; }
    { use syndic_types::state::StateKey::Asset; }
    { use syndic_types::state::StateKey::AssetCode; }
    { use syndic_types::state::StateKey::Attestation; }
    { use syndic_types::state::StateKey::Auction; }
    { use syndic_types::state::StateKey::Campaign; }
    { use syndic_types::state::StateKey::Chain; }
    { use syndic_types::state::StateKey::Contract; }
    { use syndic_types::state::StateKey::DeepTree; }
    { use syndic_types::state::StateKey::Distribution; }
    { use syndic_types::state::StateKey::Ending; }
    { use syndic_types::state::StateKey::EndingItem; }
    { use syndic_types::state::StateKey::FormerVoteKeys; }
    { use syndic_types::state::StateKey::Fx; }
    { use syndic_types::state::StateKey::Gift; }
    { use syndic_types::state::StateKey::Hold; }
    { use syndic_types::state::StateKey::Holding; }
    { use syndic_types::state::StateKey::Idempotency; }
    { use syndic_types::state::StateKey::Institution; }
    { use syndic_types::state::StateKey::KeyRecovery; }
    { use syndic_types::state::StateKey::Kyc; }
    { use syndic_types::state::StateKey::LastChange; }
    { use syndic_types::state::StateKey::Mandate; }
    { use syndic_types::state::StateKey::Offer; }
    { use syndic_types::state::StateKey::Order; }
    { use syndic_types::state::StateKey::OrderedBatches; }
    { use syndic_types::state::StateKey::Parameters; }
    { use syndic_types::state::StateKey::Payment; }
    { use syndic_types::state::StateKey::PaymentReturn; }
    { use syndic_types::state::StateKey::Payout; }
    { use syndic_types::state::StateKey::Policy; }
    { use syndic_types::state::StateKey::Proposal; }
    { use syndic_types::state::StateKey::QuotaUse; }
    { use syndic_types::state::StateKey::Record; }
    { use syndic_types::state::StateKey::Request; }
    { use syndic_types::state::StateKey::RestrictedKey; }
    { use syndic_types::state::StateKey::Roster; }
    { use syndic_types::state::StateKey::Sale; }
    { use syndic_types::state::StateKey::Sealed; }
    { use syndic_types::state::StateKey::Settlement; }
    { use syndic_types::state::StateKey::Shown; }
    { use syndic_types::state::StateKey::Sponsorship; }
    { use syndic_types::state::StateKey::StandingOrder; }
    { use syndic_types::state::StateKey::TransactionIds; }
    { use syndic_types::state::StateKey::VoucherHolder; }
    { use syndic_types::state::StateKey::VoucherTerms; }
    { use syndic_types::state::StateKey; }
    { use syndic_types::state::StateValue::Account; }
    { use syndic_types::state::StateValue::Agreement; }
    { use syndic_types::state::StateValue::Alias; }
    { use syndic_types::state::StateValue::Asset; }
    { use syndic_types::state::StateValue::AssetCode; }
    { use syndic_types::state::StateValue::Attestation; }
    { use syndic_types::state::StateValue::Auction; }
    { use syndic_types::state::StateValue::Campaign; }
    { use syndic_types::state::StateValue::Chain; }
    { use syndic_types::state::StateValue::Contract; }
    { use syndic_types::state::StateValue::DeepTree; }
    { use syndic_types::state::StateValue::Distribution; }
    { use syndic_types::state::StateValue::Ending; }
    { use syndic_types::state::StateValue::EndingItem; }
    { use syndic_types::state::StateValue::FormerVoteKeys; }
    { use syndic_types::state::StateValue::Fx; }
    { use syndic_types::state::StateValue::Gift; }
    { use syndic_types::state::StateValue::Hold; }
    { use syndic_types::state::StateValue::Holding; }
    { use syndic_types::state::StateValue::Idempotency; }
    { use syndic_types::state::StateValue::Institution; }
    { use syndic_types::state::StateValue::KeyRecovery; }
    { use syndic_types::state::StateValue::Kyc; }
    { use syndic_types::state::StateValue::LastChange; }
    { use syndic_types::state::StateValue::Mandate; }
    { use syndic_types::state::StateValue::Offer; }
    { use syndic_types::state::StateValue::Order; }
    { use syndic_types::state::StateValue::OrderedBatches; }
    { use syndic_types::state::StateValue::Parameters; }
    { use syndic_types::state::StateValue::Payment; }
    { use syndic_types::state::StateValue::PaymentReturn; }
    { use syndic_types::state::StateValue::Payout; }
    { use syndic_types::state::StateValue::Policy; }
    { use syndic_types::state::StateValue::Proposal; }
    { use syndic_types::state::StateValue::QuotaUse; }
    { use syndic_types::state::StateValue::Record; }
    { use syndic_types::state::StateValue::Request; }
    { use syndic_types::state::StateValue::RestrictedKey; }
    { use syndic_types::state::StateValue::Roster; }
    { use syndic_types::state::StateValue::Sale; }
    { use syndic_types::state::StateValue::Sealed; }
    { use syndic_types::state::StateValue::Settlement; }
    { use syndic_types::state::StateValue::Shown; }
    { use syndic_types::state::StateValue::Sponsorship; }
    { use syndic_types::state::StateValue::StandingOrder; }
    { use syndic_types::state::StateValue::TransactionIds; }
    { use syndic_types::state::StateValue::VoucherHolder; }
    { use syndic_types::state::StateValue::VoucherTerms; }
    { use syndic_types::state::StateValue; }
    { use syndic_types::state; }
    { use syndic_types::time_text::parse_utc; }
    { use syndic_types::time_text::utc; }
    { use syndic_types::time_text; }
    { use syndic_types::transaction::INSTRUCTIONS_MAX; }
    { use syndic_types::transaction::IdentifiedTransaction; }
    { use syndic_types::transaction::SIGNERS_MAX; }
    { use syndic_types::transaction::SignedTransaction; }
    { use syndic_types::transaction::TRANSACTION_BYTES_MAX; }
    { use syndic_types::transaction::Transaction; }
    { use syndic_types::transaction::TransactionError::BadSignature; }
    { use syndic_types::transaction::TransactionError::Decode; }
    { use syndic_types::transaction::TransactionError::NoInstruction; }
    { use syndic_types::transaction::TransactionError::NoSigner; }
    { use syndic_types::transaction::TransactionError::NotActive; }
    { use syndic_types::transaction::TransactionError::SignatureCount; }
    { use syndic_types::transaction::TransactionError::SignersNotAscending; }
    { use syndic_types::transaction::TransactionError::WrongChain; }
    { use syndic_types::transaction::TransactionError; }
    { use syndic_types::transaction::TransactionId; }
    { use syndic_types::transaction::VALIDITY_MILLISECONDS_MAX; }
    { use syndic_types::transaction::signers_of; }
    { use syndic_types::transaction::verify_all; }
    { use syndic_types::transaction; }
    { use syndic_types::validator_set::Validator; }
    { use syndic_types::validator_set::ValidatorIndex; }
    { use syndic_types::validator_set::ValidatorSet; }
    { use syndic_types::validator_set::ValidatorSetContent; }
    { use syndic_types::validator_set::ValidatorSetError::Empty; }
    { use syndic_types::validator_set::ValidatorSetError::NotAscending; }
    { use syndic_types::validator_set::ValidatorSetError::SharedVoteKey; }
    { use syndic_types::validator_set::ValidatorSetError::TotalTooLarge; }
    { use syndic_types::validator_set::ValidatorSetError::WeightZero; }
    { use syndic_types::validator_set::ValidatorSetError; }
    { use syndic_types::validator_set; }
    { use syndic_types::verified::Verified; }
    { use syndic_types::verified; }
    { use syndic_types::vote::Attestation; }
    { use syndic_types::vote::AttestationVote; }
    { use syndic_types::vote::Start; }
    { use syndic_types::vote::StartRecord; }
    { use syndic_types::vote::Subject::Finalize; }
    { use syndic_types::vote::Subject::Notarize; }
    { use syndic_types::vote::Subject::Nullify; }
    { use syndic_types::vote::Subject; }
    { use syndic_types::vote::Vote; }
    { use syndic_types::vote::VoteError::BadSignature; }
    { use syndic_types::vote::VoteError::OtherChain; }
    { use syndic_types::vote::VoteError::OtherEpoch; }
    { use syndic_types::vote::VoteError::UnknownValidator; }
    { use syndic_types::vote::VoteError; }
    { use syndic_types::vote; }
    { use syndic_types::voucher::GROUP_BYTES_MAX; }
    { use syndic_types::voucher::PASSES_MAX; }
    { use syndic_types::voucher::REDEEMERS_MAX; }
    { use syndic_types::voucher::Redemption; }
    { use syndic_types::voucher::SALE_BYTES_MAX; }
    { use syndic_types::voucher::SALE_GROUPS_MAX; }
    { use syndic_types::voucher::SALE_MILLISECONDS; }
    { use syndic_types::voucher::SHOWN_MILLISECONDS_MAX; }
    { use syndic_types::voucher::SaleState; }
    { use syndic_types::voucher::Shown; }
    { use syndic_types::voucher::ShownCode; }
    { use syndic_types::voucher::ShownState; }
    { use syndic_types::voucher::VoucherHolderState; }
    { use syndic_types::voucher::VoucherTerms; }
    { use syndic_types::voucher::VoucherTermsState; }
    { use syndic_types::voucher::Worth; }
    { use syndic_types::voucher::sale_digest; }
    { use syndic_types::voucher; }
    { use syndic_types::with_families; }
}
fn syndic_web() {
    let _ = |value: syndic_web::Asset| matches!(value, syndic_web::Asset { path: _, content_type: _, text: _, .. });
    { use syndic_web::ASSETS; }
    { use syndic_web::Asset; }
    { use syndic_web::CONTENT_SECURITY_POLICY; }
}
fn syndic_zip215() {
    let _ = |value: syndic_zip215::Signed| matches!(value, syndic_zip215::Signed { key: _, message: _, signature: _, .. });
    { use syndic_zip215::Signed; }
    { use syndic_zip215::verify; }
    { use syndic_zip215::verify_batch; }
}
