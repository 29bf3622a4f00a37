// The public items that release 0.4.0 added, recorded by gate/rust_api.py. Do not edit.
fn syndic_api() {
}
fn syndic_api_schema() {
    let _ = syndic_api_schema::bank::TopUpInstructions::new;
    let _ = syndic_api_schema::duplicates::ExistingPayment::file;
    let _ = syndic_api_schema::duplicates::ExistingPayment::is_pending;
    let _ = syndic_api_schema::duplicates::ExistingPayment::new;
    let _ = syndic_api_schema::duplicates::ExistingPayment::of_intended;
    let _ = syndic_api_schema::duplicates::ExistingPayment::of_known;
    let _ = syndic_api_schema::duplicates::ExistingPayment::was_paid;
    let _ = syndic_api_schema::duplicates::IntendedPayment::key;
    let _ = syndic_api_schema::duplicates::IntendedPayment::new;
    let _ = syndic_api_schema::duplicates::IntendedPayment::owner;
    let _ = syndic_api_schema::families::card::CardsQuery::of;
    let _ = syndic_api_schema::families::direct::EventJson::read;
    let _ = syndic_api_schema::families::rights::RecoveryQuery::of;
    let _ = syndic_api_schema::families::rights::ShopGrantsQuery::of;
    let _ = syndic_api_schema::held::HeldDecision::new;
    let _ = syndic_api_schema::outstanding::OutstandingQuery::of;
    let _ = syndic_api_schema::payment_details::PaymentDetails::attach;
    let _ = syndic_api_schema::payment_details::PaymentDetails::check;
    let _ = syndic_api_schema::payment_details::PaymentDetails::is_empty;
    let _ = syndic_api_schema::payment_details::PaymentDetails::of_instruction;
    let _ = syndic_api_schema::payment_details::PaymentDetails::of_note;
    let _ = syndic_api_schema::payment_details::PaymentDetails::of_sealed;
    let _ = |value: syndic_api_schema::bank::TopUpInstructions| matches!(value, syndic_api_schema::bank::TopUpInstructions { text: _, .. });
    let _ = |value: syndic_api_schema::duplicates::ExistingPayment| matches!(value, syndic_api_schema::duplicates::ExistingPayment { state: _, kind: _, payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, key_until: _, end_to_end_id: _, remittance_digest: _, payment: _, time: _, due: _, source: _, source_lines: _, replaced_by: _, .. });
    let _ = |value: syndic_api_schema::duplicates::IntendedPayment| matches!(value, syndic_api_schema::duplicates::IntendedPayment { payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, idempotency_key: _, end_to_end_id: _, remittance: _, due: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentChecksAnswer| matches!(value, syndic_api_schema::duplicates::PaymentChecksAnswer { height: _, checks: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentChecksRequest| matches!(value, syndic_api_schema::duplicates::PaymentChecksRequest { payments: _, file: _, recorded_only: _, run_is_unchanged: _, run_is_generated: _, ids_are_row_numbers: _, unique_references: _, ignore: _, paid_since: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentCheck| matches!(value, syndic_api_schema::duplicates::PaymentCheck { status: _, reason: _, payment: _, differs: _, settles_another_row: _, row: _, transaction: _, free_order: _, decision_keys: _, .. });
    let _ = |value: syndic_api_schema::event::AccountAction| matches!(value, syndic_api_schema::event::AccountAction { kind: _, description: _, payer: _, payee: _, reference: _, request: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Card { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Checkout { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Direct { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Directory { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Notice { 0: _, .. });
    let _ = |value: syndic_api_schema::families::AddedInstruction| matches!(value, syndic_api_schema::families::AddedInstruction::Rights { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Card { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Checkout { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Direct { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Directory { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Notice { 0: _, .. });
    let _ = |value: syndic_api_schema::families::EventDetail| matches!(value, syndic_api_schema::families::EventDetail::Rights { 0: _, .. });
    let _ = |value: syndic_api_schema::families::card::CardPage| matches!(value, syndic_api_schema::families::card::CardPage { cards: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::card::CardsQuery| matches!(value, syndic_api_schema::families::card::CardsQuery { account: _, asset: _, sale: _, from: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::card::Card| matches!(value, syndic_api_schema::families::card::Card { card: _, status: _, from: _, asset: _, name: _, currency: _, decimals: _, amount: _, left: _, created: _, until: _, sale: _, till: _, ended: _, replaces: _, replaced_by: _, is_link: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Cancel { card: _, left: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Convert { card: _, from: _, asset: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Issue { card: _, from: _, asset: _, amount: _, sale: _, till: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Pay { card: _, code: _, by: _, amount: _, spend: _, sale: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Refund { code: _, amount: _, paid: _, .. });
    let _ = |value: syndic_api_schema::families::card::InstructionJson| matches!(value, syndic_api_schema::families::card::InstructionJson::Reissue { card: _, left: _, replacement: _, .. });
    let _ = |value: syndic_api_schema::families::card::SaleText| matches!(value, syndic_api_schema::families::card::SaleText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::CheckoutList| matches!(value, syndic_api_schema::families::checkout::CheckoutList { checkouts: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::CheckoutsQuery| matches!(value, syndic_api_schema::families::checkout::CheckoutsQuery { account: _, lifetime_min: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::Checkout| matches!(value, syndic_api_schema::families::checkout::Checkout { request: _, status: _, kind: _, to: _, to_label: _, asset: _, decimals: _, amount: _, reference: _, note: _, created: _, until: _, return_url: _, link: _, hold_expires: _, mandate_period: _, done_at: _, payer: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::InstructionJson| matches!(value, syndic_api_schema::families::checkout::InstructionJson::Accept { request: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::InstructionJson| matches!(value, syndic_api_schema::families::checkout::InstructionJson::Offer { payee: _, return_url: _, hold_for: _, mandate_period: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::ReturnUrlText| matches!(value, syndic_api_schema::families::checkout::ReturnUrlText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::direct::DirectLine| matches!(value, syndic_api_schema::families::direct::DirectLine { note: _, body: _, .. });
    let _ = |value: syndic_api_schema::families::direct::EventJson| matches!(value, syndic_api_schema::families::direct::EventJson::Closed { deposit: _, payer: _, payee: _, currency: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::direct::EventJson| matches!(value, syndic_api_schema::families::direct::EventJson::Credited { payer: _, payee: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::direct::EventJson| matches!(value, syndic_api_schema::families::direct::EventJson::Delivered { delivery: _, subject: _, payment: _, sealed: _, payer: _, payee: _, currency: _, amount: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::direct::EventJson| matches!(value, syndic_api_schema::families::direct::EventJson::Opened { deposit: _, payer: _, payee: _, currency: _, amount: _, expires: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Accept { deposit: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Claim { gift: _, claimant: _, payee: _, lasts: _, line: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Credit { payer: _, payee: _, currency: _, amount: _, uetr: _, subject: _, original: _, code: _, request: _, line: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Deposit { payer: _, payee: _, lasts: _, line: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Expire { deposit: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Message { payer: _, payee: _, currency: _, reference: _, lasts: _, line: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Refuse { credit: _, by: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::direct::InstructionJson| matches!(value, syndic_api_schema::families::direct::InstructionJson::Reject { deposit: _, code: _, .. });
    let _ = |value: syndic_api_schema::families::direct::views::DepositAddressQuery| matches!(value, syndic_api_schema::families::direct::views::DepositAddressQuery { bank: _, currency: _, .. });
    let _ = |value: syndic_api_schema::families::direct::views::DepositStatus| matches!(value, syndic_api_schema::families::direct::views::DepositStatus { id: _, uetr: _, sealed: _, payer: _, payee: _, currency: _, amount: _, reference: _, expires: _, status: _, code: _, returned: _, recalled: _, refusal: _, answer: _, .. });
    let _ = |value: syndic_api_schema::families::direct::views::DepositsQuery| matches!(value, syndic_api_schema::families::direct::views::DepositsQuery { bank: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::notice::Claimant| matches!(value, syndic_api_schema::families::notice::Claimant { account: _, .. });
    let _ = |value: syndic_api_schema::families::notice::GiftDeliveryQuery| matches!(value, syndic_api_schema::families::notice::GiftDeliveryQuery { payment: _, .. });
    let _ = |value: syndic_api_schema::families::notice::InstructionJson| matches!(value, syndic_api_schema::families::notice::InstructionJson::PullCode { from: _, to: _, asset: _, amount: _, request: _, transfer: _, .. });
    let _ = |value: syndic_api_schema::families::notice::InstructionJson| matches!(value, syndic_api_schema::families::notice::InstructionJson::PullMandate { from: _, to: _, asset: _, amount: _, request: _, mandate: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::notice::InstructionJson| matches!(value, syndic_api_schema::families::notice::InstructionJson::Refuse { from: _, to: _, asset: _, original: _, code: _, reason: _, .. });
    let _ = |value: syndic_api_schema::families::notice::NoticePage| matches!(value, syndic_api_schema::families::notice::NoticePage { notices: _, next: _, missing_through: _, .. });
    let _ = |value: syndic_api_schema::families::notice::Notice| matches!(value, syndic_api_schema::families::notice::Notice { id: _, height: _, time: _, kind: _, from: _, to: _, asset: _, amount: _, payment: _, original: _, reason_code: _, text: _, object: _, .. });
    let _ = |value: syndic_api_schema::families::notice::PullQuery| matches!(value, syndic_api_schema::families::notice::PullQuery { account: _, .. });
    let _ = |value: syndic_api_schema::families::notice::PullStatus| matches!(value, syndic_api_schema::families::notice::PullStatus { reason_code: _, .. });
    let _ = |value: syndic_api_schema::families::rights::InstructionJson| matches!(value, syndic_api_schema::families::rights::InstructionJson::Consent { account: _, is_given: _, .. });
    let _ = |value: syndic_api_schema::families::rights::InstructionJson| matches!(value, syndic_api_schema::families::rights::InstructionJson::Grant { account: _, asset_prefix: _, name: _, until: _, .. });
    let _ = |value: syndic_api_schema::families::rights::InstructionJson| matches!(value, syndic_api_schema::families::rights::InstructionJson::Revoke { account: _, .. });
    let _ = |value: syndic_api_schema::families::rights::RecoveryProgress| matches!(value, syndic_api_schema::families::rights::RecoveryProgress { status: _, keys: _, has_consent: _, objected: _, effective: _, until: _, .. });
    let _ = |value: syndic_api_schema::families::rights::RecoveryQuery| matches!(value, syndic_api_schema::families::rights::RecoveryQuery { account: _, key: _, .. });
    let _ = |value: syndic_api_schema::families::rights::RecoveryTerms| matches!(value, syndic_api_schema::families::rights::RecoveryTerms { has_consent: _, consent_until: _, recovery: _, .. });
    let _ = |value: syndic_api_schema::families::rights::ShopGrantPage| matches!(value, syndic_api_schema::families::rights::ShopGrantPage { grants: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::rights::ShopGrantsQuery| matches!(value, syndic_api_schema::families::rights::ShopGrantsQuery { owner: _, after: _, .. });
    let _ = |value: syndic_api_schema::families::rights::ShopGrant| matches!(value, syndic_api_schema::families::rights::ShopGrant { account: _, key: _, asset_prefix: _, name: _, until: _, is_valid: _, .. });
    let _ = |value: syndic_api_schema::families::rights::ShopNameText| matches!(value, syndic_api_schema::families::rights::ShopNameText { 0: _, .. });
    let _ = |value: syndic_api_schema::gateway::GatewayInfo| matches!(value, syndic_api_schema::gateway::GatewayInfo { bank: _, other_banks: _, shared_chain: _, shared_numbers: _, .. });
    let _ = |value: syndic_api_schema::held::HeldDecision| matches!(value, syndic_api_schema::held::HeldDecision { id: _, release: _, .. });
    let _ = |value: syndic_api_schema::held::HeldParty| matches!(value, syndic_api_schema::held::HeldParty { account: _, name: _, address: _, ultimate: _, .. });
    let _ = |value: syndic_api_schema::held::HeldPayments| matches!(value, syndic_api_schema::held::HeldPayments { has_gateway: _, undecided: _, payments: _, .. });
    let _ = |value: syndic_api_schema::held::HeldPayment| matches!(value, syndic_api_schema::held::HeldPayment { id: _, status: _, is_outgoing: _, kind: _, uetr: _, asset: _, amount: _, payer: _, payee: _, end_to_end_id: _, remittance: _, note: _, held: _, expires: _, decided: _, decided_by: _, is_settled: _, .. });
    let _ = |value: syndic_api_schema::outstanding::OutstandingPage| matches!(value, syndic_api_schema::outstanding::OutstandingPage { payments: _, next: _, .. });
    let _ = |value: syndic_api_schema::outstanding::OutstandingPayment| matches!(value, syndic_api_schema::outstanding::OutstandingPayment { source: _, state: _, is_live: _, kind: _, payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, due: _, id: _, reference: _, approval: _, created: _, deadline: _, reason_code: _, reason: _, is_reserved: _, is_bound_to_keys: _, .. });
    let _ = |value: syndic_api_schema::outstanding::OutstandingQuery| matches!(value, syndic_api_schema::outstanding::OutstandingQuery { account: _, institution: _, incoming: _, ended: _, run: _, order: _, end_to_end_id: _, after: _, .. });
    let _ = |value: syndic_api_schema::payment_details::DetailedPayment| matches!(value, syndic_api_schema::payment_details::DetailedPayment { payment: _, details: _, .. });
    let _ = |value: syndic_api_schema::payment_details::DetailsError| matches!(value, syndic_api_schema::payment_details::DetailsError::Malformed { 0: _, .. });
    let _ = |value: syndic_api_schema::payment_details::DetailsError| matches!(value, syndic_api_schema::payment_details::DetailsError::TooLarge { 0: _, .. });
    let _ = |value: syndic_api_schema::payment_details::DetailsError| matches!(value, syndic_api_schema::payment_details::DetailsError::TooLong { field: _, characters: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PartyAddress| matches!(value, syndic_api_schema::payment_details::PartyAddress { street: _, building: _, post_code: _, town: _, country: _, other: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PaymentDetailsAnswer| matches!(value, syndic_api_schema::payment_details::PaymentDetailsAnswer { payments: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PaymentDetailsRequest| matches!(value, syndic_api_schema::payment_details::PaymentDetailsRequest { payments: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PaymentDetails| matches!(value, syndic_api_schema::payment_details::PaymentDetails { payer_name: _, payer_address: _, payee_name: _, payee_address: _, ultimate_payer: _, ultimate_payee: _, end_to_end_id: _, remittance: _, structured_remittance: _, further_elements: _, request: _, answers: _, uetr: _, .. });
    let _ = |value: syndic_api_schema::text::UetrText| matches!(value, syndic_api_schema::text::UetrText { 0: _, .. });
    { use syndic_api_schema::bank::TOP_UP_INSTRUCTIONS; }
    { use syndic_api_schema::bank::TopUpInstructions; }
    { use syndic_api_schema::bank::officer_reference_of; }
    { use syndic_api_schema::duplicates::ExistingPayment; }
    { use syndic_api_schema::duplicates::ExistingState::Cancelled; }
    { use syndic_api_schema::duplicates::ExistingState::Draft; }
    { use syndic_api_schema::duplicates::ExistingState::Failed; }
    { use syndic_api_schema::duplicates::ExistingState::Paid; }
    { use syndic_api_schema::duplicates::ExistingState::Pending; }
    { use syndic_api_schema::duplicates::ExistingState::Returned; }
    { use syndic_api_schema::duplicates::ExistingState; }
    { use syndic_api_schema::duplicates::IntendedPayment; }
    { use syndic_api_schema::duplicates::LACKS_HISTORY_STATUS; }
    { use syndic_api_schema::duplicates::PAYMENT_CHECKS; }
    { use syndic_api_schema::duplicates::PAYMENT_CHECKS_MAX; }
    { use syndic_api_schema::duplicates::PaymentCheck; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Amount; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Correction; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Decision; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Details; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Key; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::MangledId; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Reference; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::RepeatedRow; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Spelling; }
    { use syndic_api_schema::duplicates::PaymentCheckReason; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::Cancelled; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::KeyConflict; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::New; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::Paid; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::Pending; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus::Resembles; }
    { use syndic_api_schema::duplicates::PaymentCheckStatus; }
    { use syndic_api_schema::duplicates::PaymentChecksAnswer; }
    { use syndic_api_schema::duplicates::PaymentChecksRequest; }
    { use syndic_api_schema::duplicates; }
    { use syndic_api_schema::event::AccountAction; }
    { use syndic_api_schema::families::AddedInstruction::Card; }
    { use syndic_api_schema::families::AddedInstruction::Checkout; }
    { use syndic_api_schema::families::AddedInstruction::Direct; }
    { use syndic_api_schema::families::AddedInstruction::Directory; }
    { use syndic_api_schema::families::AddedInstruction::Notice; }
    { use syndic_api_schema::families::AddedInstruction::Rights; }
    { use syndic_api_schema::families::EventDetail::Card; }
    { use syndic_api_schema::families::EventDetail::Checkout; }
    { use syndic_api_schema::families::EventDetail::Direct; }
    { use syndic_api_schema::families::EventDetail::Directory; }
    { use syndic_api_schema::families::EventDetail::Notice; }
    { use syndic_api_schema::families::EventDetail::Rights; }
    { use syndic_api_schema::families::card::CARD; }
    { use syndic_api_schema::families::card::CARDS; }
    { use syndic_api_schema::families::card::Card; }
    { use syndic_api_schema::families::card::CardPage; }
    { use syndic_api_schema::families::card::CardStatus::Active; }
    { use syndic_api_schema::families::card::CardStatus::Cancelled; }
    { use syndic_api_schema::families::card::CardStatus::Expired; }
    { use syndic_api_schema::families::card::CardStatus::Moved; }
    { use syndic_api_schema::families::card::CardStatus::Replaced; }
    { use syndic_api_schema::families::card::CardStatus; }
    { use syndic_api_schema::families::card::CardsQuery; }
    { use syndic_api_schema::families::card::EventJson; }
    { use syndic_api_schema::families::card::InstructionJson::Cancel; }
    { use syndic_api_schema::families::card::InstructionJson::Convert; }
    { use syndic_api_schema::families::card::InstructionJson::Issue; }
    { use syndic_api_schema::families::card::InstructionJson::Pay; }
    { use syndic_api_schema::families::card::InstructionJson::Refund; }
    { use syndic_api_schema::families::card::InstructionJson::Reissue; }
    { use syndic_api_schema::families::card::InstructionJson; }
    { use syndic_api_schema::families::card::SaleText; }
    { use syndic_api_schema::families::card; }
    { use syndic_api_schema::families::checkout::CHECKOUT; }
    { use syndic_api_schema::families::checkout::CHECKOUTS; }
    { use syndic_api_schema::families::checkout::Checkout; }
    { use syndic_api_schema::families::checkout::CheckoutKind::Hold; }
    { use syndic_api_schema::families::checkout::CheckoutKind::Mandate; }
    { use syndic_api_schema::families::checkout::CheckoutKind::Payment; }
    { use syndic_api_schema::families::checkout::CheckoutKind; }
    { use syndic_api_schema::families::checkout::CheckoutList; }
    { use syndic_api_schema::families::checkout::CheckoutStatus::Cancelled; }
    { use syndic_api_schema::families::checkout::CheckoutStatus::Done; }
    { use syndic_api_schema::families::checkout::CheckoutStatus::Expired; }
    { use syndic_api_schema::families::checkout::CheckoutStatus::Open; }
    { use syndic_api_schema::families::checkout::CheckoutStatus; }
    { use syndic_api_schema::families::checkout::CheckoutsQuery; }
    { use syndic_api_schema::families::checkout::EventJson; }
    { use syndic_api_schema::families::checkout::InstructionJson::Accept; }
    { use syndic_api_schema::families::checkout::InstructionJson::Offer; }
    { use syndic_api_schema::families::checkout::InstructionJson; }
    { use syndic_api_schema::families::checkout::ReturnUrlText; }
    { use syndic_api_schema::families::checkout; }
    { use syndic_api_schema::families::direct::DirectLine; }
    { use syndic_api_schema::families::direct::DirectSubject::Payment; }
    { use syndic_api_schema::families::direct::DirectSubject::Recall; }
    { use syndic_api_schema::families::direct::DirectSubject::Refusal; }
    { use syndic_api_schema::families::direct::DirectSubject::Return; }
    { use syndic_api_schema::families::direct::DirectSubject; }
    { use syndic_api_schema::families::direct::EventJson::Closed; }
    { use syndic_api_schema::families::direct::EventJson::Credited; }
    { use syndic_api_schema::families::direct::EventJson::Delivered; }
    { use syndic_api_schema::families::direct::EventJson::Opened; }
    { use syndic_api_schema::families::direct::EventJson; }
    { use syndic_api_schema::families::direct::InstructionJson::Accept; }
    { use syndic_api_schema::families::direct::InstructionJson::Claim; }
    { use syndic_api_schema::families::direct::InstructionJson::Credit; }
    { use syndic_api_schema::families::direct::InstructionJson::Deposit; }
    { use syndic_api_schema::families::direct::InstructionJson::Expire; }
    { use syndic_api_schema::families::direct::InstructionJson::Message; }
    { use syndic_api_schema::families::direct::InstructionJson::Refuse; }
    { use syndic_api_schema::families::direct::InstructionJson::Reject; }
    { use syndic_api_schema::families::direct::InstructionJson; }
    { use syndic_api_schema::families::direct::views::DEPOSIT; }
    { use syndic_api_schema::families::direct::views::DEPOSITS; }
    { use syndic_api_schema::families::direct::views::DEPOSIT_ADDRESS; }
    { use syndic_api_schema::families::direct::views::DIRECT; }
    { use syndic_api_schema::families::direct::views::DepositAddressQuery; }
    { use syndic_api_schema::families::direct::views::DepositStatus; }
    { use syndic_api_schema::families::direct::views::DepositsQuery; }
    { use syndic_api_schema::families::direct::views; }
    { use syndic_api_schema::families::direct; }
    { use syndic_api_schema::families::idempotency::CONFLICT; }
    { use syndic_api_schema::families::notice::Claimant; }
    { use syndic_api_schema::families::notice::EventJson; }
    { use syndic_api_schema::families::notice::GIFT_CLAIMANTS; }
    { use syndic_api_schema::families::notice::GIFT_DELIVERY; }
    { use syndic_api_schema::families::notice::GiftDeliveryQuery; }
    { use syndic_api_schema::families::notice::InstructionJson::PullCode; }
    { use syndic_api_schema::families::notice::InstructionJson::PullMandate; }
    { use syndic_api_schema::families::notice::InstructionJson::Refuse; }
    { use syndic_api_schema::families::notice::InstructionJson; }
    { use syndic_api_schema::families::notice::NOTICES; }
    { use syndic_api_schema::families::notice::Notice; }
    { use syndic_api_schema::families::notice::NoticeKind::Pull; }
    { use syndic_api_schema::families::notice::NoticeKind::Recall; }
    { use syndic_api_schema::families::notice::NoticeKind::Refusal; }
    { use syndic_api_schema::families::notice::NoticeKind; }
    { use syndic_api_schema::families::notice::NoticePage; }
    { use syndic_api_schema::families::notice::PULL; }
    { use syndic_api_schema::families::notice::PullQuery; }
    { use syndic_api_schema::families::notice::PullStatus; }
    { use syndic_api_schema::families::notice; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Capped; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Collect; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Direct; }
    { use syndic_api_schema::families::restricted_key::KeyPermission::Payout; }
    { use syndic_api_schema::families::rights::EventJson; }
    { use syndic_api_schema::families::rights::InstructionJson::Consent; }
    { use syndic_api_schema::families::rights::InstructionJson::Grant; }
    { use syndic_api_schema::families::rights::InstructionJson::Revoke; }
    { use syndic_api_schema::families::rights::InstructionJson; }
    { use syndic_api_schema::families::rights::RECOVERY_PROGRESS; }
    { use syndic_api_schema::families::rights::RECOVERY_TERMS; }
    { use syndic_api_schema::families::rights::RecoveryProgress; }
    { use syndic_api_schema::families::rights::RecoveryQuery; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Completed; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Disputed; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Lapsed; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Pending; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Stopped; }
    { use syndic_api_schema::families::rights::RecoveryStatus::Withdrawn; }
    { use syndic_api_schema::families::rights::RecoveryStatus; }
    { use syndic_api_schema::families::rights::RecoveryTerms; }
    { use syndic_api_schema::families::rights::SHOP_GRANTS; }
    { use syndic_api_schema::families::rights::ShopGrant; }
    { use syndic_api_schema::families::rights::ShopGrantPage; }
    { use syndic_api_schema::families::rights::ShopGrantsQuery; }
    { use syndic_api_schema::families::rights::ShopNameText; }
    { use syndic_api_schema::families::rights; }
    { use syndic_api_schema::held::HELD_DECISION; }
    { use syndic_api_schema::held::HELD_PAYMENTS; }
    { use syndic_api_schema::held::HeldDecision; }
    { use syndic_api_schema::held::HeldParty; }
    { use syndic_api_schema::held::HeldPayment; }
    { use syndic_api_schema::held::HeldPayments; }
    { use syndic_api_schema::held::HeldStatus::Ended; }
    { use syndic_api_schema::held::HeldStatus::Expired; }
    { use syndic_api_schema::held::HeldStatus::Held; }
    { use syndic_api_schema::held::HeldStatus::Rejected; }
    { use syndic_api_schema::held::HeldStatus::Released; }
    { use syndic_api_schema::held::HeldStatus; }
    { use syndic_api_schema::held; }
    { use syndic_api_schema::node::REQUIRE_CURRENT_HEADER; }
    { use syndic_api_schema::node::STALE_HEADER; }
    { use syndic_api_schema::outstanding::OUTSTANDING_PAYMENTS; }
    { use syndic_api_schema::outstanding::OutstandingPage; }
    { use syndic_api_schema::outstanding::OutstandingPayment; }
    { use syndic_api_schema::outstanding::OutstandingQuery; }
    { use syndic_api_schema::outstanding; }
    { use syndic_api_schema::payment_details::DETAILS_PER_REQUEST_MAX; }
    { use syndic_api_schema::payment_details::DetailedPayment; }
    { use syndic_api_schema::payment_details::DetailsError::Malformed; }
    { use syndic_api_schema::payment_details::DetailsError::TooLarge; }
    { use syndic_api_schema::payment_details::DetailsError::TooLong; }
    { use syndic_api_schema::payment_details::DetailsError::Unreadable; }
    { use syndic_api_schema::payment_details::DetailsError; }
    { use syndic_api_schema::payment_details::NOTE_BYTES_MAX; }
    { use syndic_api_schema::payment_details::PAYMENT_DETAILS; }
    { use syndic_api_schema::payment_details::PartyAddress; }
    { use syndic_api_schema::payment_details::PaymentDetails; }
    { use syndic_api_schema::payment_details::PaymentDetailsAnswer; }
    { use syndic_api_schema::payment_details::PaymentDetailsRequest; }
    { use syndic_api_schema::payment_details; }
    { use syndic_api_schema::text::UetrText; }
}
fn syndic_bank_store() {
}
fn syndic_blake3() {
    let _ = syndic_blake3::Mode::PLAIN;
    let _ = syndic_blake3::Mode::derive_key;
    let _ = syndic_blake3::Mode::extend;
    let _ = syndic_blake3::Mode::hash;
    let _ = syndic_blake3::Mode::hash_each;
    let _ = syndic_blake3::Mode::hash_pairs;
    let _ = syndic_blake3::Mode::hasher;
    { use syndic_blake3::EXTENDED_WORDS; }
    { use syndic_blake3::Mode; }
    { use syndic_blake3::interleaved; }
}
fn syndic_cli() {
}
fn syndic_client() {
    let _ = syndic_client::client::Client::cancel_request;
    let _ = syndic_client::client::Client::check_payments;
    let _ = syndic_client::client::Client::checkout;
    let _ = syndic_client::client::Client::decide_held_payment;
    let _ = syndic_client::client::Client::get_mandate;
    let _ = syndic_client::client::Client::held_payments;
    let _ = syndic_client::client::Client::outstanding_payments;
    let _ = syndic_client::client::Client::request_hold;
    let _ = syndic_client::client::Client::request_mandate;
    let _ = syndic_client::client::Client::request_outcome;
    let _ = syndic_client::client::Client::request_payment;
    let _ = syndic_client::client::Client::revoke_mandate;
    let _ = syndic_client::client::Client::route;
    let _ = syndic_client::client::Client::routes;
    let _ = syndic_client::client::Client::split;
    let _ = syndic_client::client::Client::surrender_mandate;
    let _ = syndic_client::tasks::Collect::payee;
    let _ = syndic_client::tasks::GrantMandate::payees;
    let _ = syndic_client::tasks::MandateName::new;
    let _ = syndic_client::tasks::Pay::payee_name;
    let _ = syndic_client::tasks::Pay::payer_name;
    let _ = syndic_client::tasks::Request::new;
    let _ = syndic_client::tasks::Request::note;
    let _ = syndic_client::tasks::Request::return_url;
    let _ = syndic_client::tasks::Request::valid_for;
    let _ = syndic_client::tasks::Split::end_to_end_id;
    let _ = syndic_client::tasks::Split::new;
    let _ = syndic_client::tasks::Split::remittance;
    let _ = syndic_client::tasks::SplitPart::new;
    let _ = |value: syndic_client::client::Coverage| matches!(value, syndic_client::client::Coverage { missing_history: _, filter: _, block_age: _, is_cut_off: _, is_stale: _, .. });
    let _ = |value: syndic_client::tasks::AccountEvent| matches!(value, syndic_client::tasks::AccountEvent { cursor: _, transaction: _, height: _, time: _, entries: _, actions: _, .. });
    let _ = |value: syndic_client::tasks::Collect| matches!(value, syndic_client::tasks::Collect { payer: _, creditor: _, reference: _, asset: _, amount: _, remittance: _, end_to_end_id: _, payee: _, .. });
    let _ = |value: syndic_client::tasks::Entry| matches!(value, syndic_client::tasks::Entry { payment: _, transaction: _, time: _, asset: _, amount: _, balance: _, kind: _, counterparty: _, end_to_end_id: _, remittance: _, returns: _, .. });
    let _ = |value: syndic_client::tasks::GrantMandate| matches!(value, syndic_client::tasks::GrantMandate { payer: _, creditor: _, reference: _, asset: _, max_amount: _, max_per_month: _, valid_for: _, purpose: _, payees: _, .. });
    let _ = |value: syndic_client::tasks::MandateInfo| matches!(value, syndic_client::tasks::MandateInfo { status: _, asset: _, max_amount: _, max_per_month: _, payees: _, purpose: _, until: _, last_collected: _, .. });
    let _ = |value: syndic_client::tasks::MandateName| matches!(value, syndic_client::tasks::MandateName { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_client::tasks::Pay| matches!(value, syndic_client::tasks::Pay { payer: _, payee: _, asset: _, amount: _, remittance: _, end_to_end_id: _, payee_name: _, payer_name: _, .. });
    let _ = |value: syndic_client::tasks::RequestOutcome| matches!(value, syndic_client::tasks::RequestOutcome { request: _, status: _, kind: _, payee: _, asset: _, amount: _, reference: _, until: _, payer: _, payment: _, .. });
    let _ = |value: syndic_client::tasks::RequestResult| matches!(value, syndic_client::tasks::RequestResult { result: _, request: _, link: _, .. });
    let _ = |value: syndic_client::tasks::Request| matches!(value, syndic_client::tasks::Request { payee: _, reference: _, asset: _, amount: _, note: _, return_url: _, valid_for: _, .. });
    let _ = |value: syndic_client::tasks::SplitPart| matches!(value, syndic_client::tasks::SplitPart { payee: _, amount: _, .. });
    let _ = |value: syndic_client::tasks::Split| matches!(value, syndic_client::tasks::Split { payer: _, asset: _, parts: _, remittance: _, end_to_end_id: _, .. });
    { use syndic_client::tasks::MandateInfo; }
    { use syndic_client::tasks::MandateName; }
    { use syndic_client::tasks::Request; }
    { use syndic_client::tasks::RequestOutcome; }
    { use syndic_client::tasks::RequestResult; }
    { use syndic_client::tasks::Split; }
    { use syndic_client::tasks::SplitPart; }
}
fn syndic_consensus() {
}
fn syndic_contract() {
}
fn syndic_gateway() {
}
fn syndic_grpc() {
}
fn syndic_iso20022() {
}
fn syndic_ledger() {
}
fn syndic_network() {
}
fn syndic_node() {
}
fn syndic_node_core() {
    let _ = syndic_node_core::chain::snapshots::Snapshots::make_room;
}
fn syndic_payment_files() {
}
fn syndic_payment_files_wasm() {
}
fn syndic_postgres() {
}
fn syndic_storage() {
    let _ = syndic_storage::ChainStore::set_key_cache;
    let _ = syndic_storage::SnapshotFiles::is_linked;
}
fn syndic_types() {
    let _ = syndic_types::families::card::Refusal::code;
    let _ = syndic_types::families::card::Refusal::codes;
    let _ = syndic_types::families::card::Refusal::is_transient;
    let _ = syndic_types::families::card::Refusal::message;
    let _ = syndic_types::families::checkout::Refusal::code;
    let _ = syndic_types::families::checkout::Refusal::codes;
    let _ = syndic_types::families::checkout::Refusal::is_transient;
    let _ = syndic_types::families::checkout::Refusal::message;
    let _ = syndic_types::families::direct::Refusal::code;
    let _ = syndic_types::families::direct::Refusal::codes;
    let _ = syndic_types::families::direct::Refusal::is_transient;
    let _ = syndic_types::families::direct::Refusal::message;
    let _ = syndic_types::families::notice::Instruction::heading;
    let _ = syndic_types::families::notice::Refusal::code;
    let _ = syndic_types::families::notice::Refusal::codes;
    let _ = syndic_types::families::notice::Refusal::is_transient;
    let _ = syndic_types::families::notice::Refusal::message;
    let _ = syndic_types::families::rights::Key::prefix;
    let _ = syndic_types::families::rights::Refusal::code;
    let _ = syndic_types::families::rights::Refusal::codes;
    let _ = syndic_types::families::rights::Refusal::is_transient;
    let _ = syndic_types::families::rights::Refusal::message;
    let _ = syndic_types::instruction::Instruction::intended;
    let _ = syndic_types::instruction::Instruction::intended_in;
    let _ = syndic_types::intended::Intended::described;
    let _ = syndic_types::intended::Intended::details;
    let _ = syndic_types::intended::Intended::due_at;
    let _ = syndic_types::intended::Intended::new;
    let _ = syndic_types::intended::Intended::of_cap;
    let _ = syndic_types::intended::Intended::of_clause;
    let _ = syndic_types::intended::Intended::of_distribution;
    let _ = syndic_types::intended::Intended::of_hold;
    let _ = syndic_types::intended::Intended::of_line;
    let _ = syndic_types::intended::Intended::of_offer;
    let _ = syndic_types::intended::Intended::of_standing_order;
    let _ = syndic_types::intended::Intended::of_totals;
    let _ = syndic_types::intended::Intended::sender;
    let _ = syndic_types::state::KeyPrefix::Card;
    let _ = syndic_types::state::KeyPrefix::Checkout;
    let _ = syndic_types::state::KeyPrefix::Direct;
    let _ = syndic_types::state::KeyPrefix::Directory;
    let _ = syndic_types::state::KeyPrefix::Notice;
    let _ = syndic_types::state::KeyPrefix::Rights;
    let _ = |value: syndic_types::families::card::Ending| matches!(value, syndic_types::families::card::Ending::Moved { 0: _, .. });
    let _ = |value: syndic_types::families::card::Ending| matches!(value, syndic_types::families::card::Ending::Replaced { 0: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Cancel { card: _, left: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Convert { card: _, from: _, asset: _, amount: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Issue { card: _, from: _, asset: _, amount: _, sale: _, till: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Pay { card: _, code: _, by: _, amount: _, spend: _, sale: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Refund { code: _, amount: _, paid: _, .. });
    let _ = |value: syndic_types::families::card::Instruction| matches!(value, syndic_types::families::card::Instruction::Reissue { card: _, left: _, replacement: _, .. });
    let _ = |value: syndic_types::families::card::Key| matches!(value, syndic_types::families::card::Key::Card { 0: _, .. });
    let _ = |value: syndic_types::families::card::Key| matches!(value, syndic_types::families::card::Key::Listed { 0: _, 1: _, 2: _, .. });
    let _ = |value: syndic_types::families::card::Key| matches!(value, syndic_types::families::card::Key::Purchase { 0: _, .. });
    let _ = |value: syndic_types::families::card::Refusal| matches!(value, syndic_types::families::card::Refusal::Changed { 0: _, .. });
    let _ = |value: syndic_types::families::card::Refusal| matches!(value, syndic_types::families::card::Refusal::RefundExceeded { 0: _, .. });
    let _ = |value: syndic_types::families::card::Refusal| matches!(value, syndic_types::families::card::Refusal::Short { 0: _, .. });
    let _ = |value: syndic_types::families::card::State| matches!(value, syndic_types::families::card::State::Card { 0: _, .. });
    let _ = |value: syndic_types::families::card::State| matches!(value, syndic_types::families::card::State::Purchase { first: _, until: _, .. });
    let _ = |value: syndic_types::families::checkout::Instruction| matches!(value, syndic_types::families::checkout::Instruction::Accept { request: _, by: _, .. });
    let _ = |value: syndic_types::families::checkout::Instruction| matches!(value, syndic_types::families::checkout::Instruction::Offer { payee: _, kind: _, return_url: _, .. });
    let _ = |value: syndic_types::families::checkout::Key| matches!(value, syndic_types::families::checkout::Key { 0: _, .. });
    let _ = |value: syndic_types::families::checkout::Kind| matches!(value, syndic_types::families::checkout::Kind::Hold { lasts: _, .. });
    let _ = |value: syndic_types::families::checkout::Kind| matches!(value, syndic_types::families::checkout::Kind::Mandate { period: _, .. });
    let _ = |value: syndic_types::families::direct::Event| matches!(value, syndic_types::families::direct::Event::Closed { deposit: _, payer: _, payee: _, currency: _, code: _, .. });
    let _ = |value: syndic_types::families::direct::Event| matches!(value, syndic_types::families::direct::Event::Credited { payer: _, payee: _, code: _, .. });
    let _ = |value: syndic_types::families::direct::Event| matches!(value, syndic_types::families::direct::Event::Delivered { delivery: _, subject: _, payment: _, sealed: _, payer: _, payee: _, currency: _, amount: _, code: _, .. });
    let _ = |value: syndic_types::families::direct::Event| matches!(value, syndic_types::families::direct::Event::Opened { deposit: _, payer: _, payee: _, currency: _, amount: _, expires: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Accept { deposit: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Claim { gift: _, claimant: _, payee: _, lasts: _, line: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Credit { payer: _, payee: _, currency: _, amount: _, uetr: _, subject: _, original: _, code: _, request: _, line: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Deposit { payer: _, payee: _, lasts: _, line: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Expire { deposit: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Message { payer: _, payee: _, currency: _, reference: _, lasts: _, line: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Refuse { credit: _, by: _, code: _, .. });
    let _ = |value: syndic_types::families::direct::Instruction| matches!(value, syndic_types::families::direct::Instruction::Reject { deposit: _, code: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Credit { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Deliveries { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Deposit { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Depositor { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Open { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::direct::Key| matches!(value, syndic_types::families::direct::Key::Used { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::direct::Refusal| matches!(value, syndic_types::families::direct::Refusal::Expired { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Refusal| matches!(value, syndic_types::families::direct::Refusal::HasDeposits { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Refusal| matches!(value, syndic_types::families::direct::Refusal::NotSettlementAccount { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Refusal| matches!(value, syndic_types::families::direct::Refusal::StillOpen { 0: _, .. });
    let _ = |value: syndic_types::families::direct::Refusal| matches!(value, syndic_types::families::direct::Refusal::WrongReaders { 0: _, .. });
    let _ = |value: syndic_types::families::direct::State| matches!(value, syndic_types::families::direct::State::Count { 0: _, .. });
    let _ = |value: syndic_types::families::direct::State| matches!(value, syndic_types::families::direct::State::Credit { 0: _, .. });
    let _ = |value: syndic_types::families::direct::State| matches!(value, syndic_types::families::direct::State::Deposit { 0: _, .. });
    let _ = |value: syndic_types::families::direct::State| matches!(value, syndic_types::families::direct::State::Used { 0: _, .. });
    let _ = |value: syndic_types::families::interbank::Key| matches!(value, syndic_types::families::interbank::Key::Charge { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::interbank::Key| matches!(value, syndic_types::families::interbank::Key::Spender { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::interbank::State| matches!(value, syndic_types::families::interbank::State::Charge { key: _, day: _, series: _, .. });
    let _ = |value: syndic_types::families::interbank::State| matches!(value, syndic_types::families::interbank::State::Spender { series: _, open: _, .. });
    let _ = |value: syndic_types::families::notice::Instruction| matches!(value, syndic_types::families::notice::Instruction::PullCode { from: _, to: _, asset: _, amount: _, request: _, transfer: _, .. });
    let _ = |value: syndic_types::families::notice::Instruction| matches!(value, syndic_types::families::notice::Instruction::PullMandate { from: _, to: _, asset: _, amount: _, request: _, mandate: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_types::families::notice::Instruction| matches!(value, syndic_types::families::notice::Instruction::Refuse { from: _, to: _, asset: _, original: _, code: _, reason: _, .. });
    let _ = |value: syndic_types::families::rights::Instruction| matches!(value, syndic_types::families::rights::Instruction::Consent { account: _, is_given: _, .. });
    let _ = |value: syndic_types::families::rights::Instruction| matches!(value, syndic_types::families::rights::Instruction::Grant { account: _, asset_prefix: _, name: _, until: _, .. });
    let _ = |value: syndic_types::families::rights::Instruction| matches!(value, syndic_types::families::rights::Instruction::Revoke { account: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Consent { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Prefix { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Quota { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Recovery { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Settles { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Key| matches!(value, syndic_types::families::rights::Key::Shop { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Refusal| matches!(value, syndic_types::families::rights::Refusal::Disputed { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Refusal| matches!(value, syndic_types::families::rights::Refusal::StaffKey { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Stage| matches!(value, syndic_types::families::rights::Stage::Disputed { 0: _, .. });
    let _ = |value: syndic_types::families::rights::Stage| matches!(value, syndic_types::families::rights::Stage::Stopped { 0: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Consent { 0: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Prefix { 0: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Quota { entries: _, until: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Recovery { 0: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Settles { 0: _, .. });
    let _ = |value: syndic_types::families::rights::State| matches!(value, syndic_types::families::rights::State::Shop { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Card { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Checkout { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Direct { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Directory { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Notice { 0: _, .. });
    let _ = |value: syndic_types::instruction::FamilyInstruction| matches!(value, syndic_types::instruction::FamilyInstruction::Rights { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Card { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Checkout { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Direct { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Directory { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Notice { 0: _, .. });
    let _ = |value: syndic_types::instruction::Instruction| matches!(value, syndic_types::instruction::Instruction::Rights { 0: _, .. });
    let _ = |value: syndic_types::intended::Intended| matches!(value, syndic_types::intended::Intended { kind: _, payer: _, payee: _, creditor: _, asset: _, amount: _, limit: _, order: _, end_to_end_id: _, remittance: _, due: _, .. });
    let _ = |value: syndic_types::message::Request| matches!(value, syndic_types::message::Request::History { 0: _, .. });
    let _ = |value: syndic_types::message::Response| matches!(value, syndic_types::message::Response::History { 0: _, .. });
    let _ = |value: syndic_types::protocol::ProtocolConfig| matches!(value, syndic_types::protocol::ProtocolConfig { version: _, remittance_bytes_max: _, order_id_bytes_max: _, governance_reserve: _, read_budget_bytes: _, work_budget_steps: _, expiries_per_block_max: _, proposal_pause: _, proposal_retention: _, exact_elections: _, proposals_detect_conflicts: _, freeze_stops_offers_and_gifts: _, vote_keys_need_proof: _, distinct_validity_refusals: _, removed_institution_retention: _, refunds_count_as_returns: _, fund_may_redeem: _, state_quotas: _, deep_tree_entries: _, every_payment_counts_as_paid: _, distributions_have_limits: _, holders_keep_claims: _, cancellation_can_be_withdrawn: _, pauses_only_delay: _, exchanges_deliver: _, reservations_can_complete: _, key_changes_are_final: _, names_are_exclusive: _, returns_are_refunds: _, corrections_have_reserve: _, releases_count_as_spending: _, order_keys_have_details: _, used_keys_are_outside_tree: _, idempotency_keys_compare_details: _, ended_standing_orders_are_kept: _, keys_can_be_p256_or_sm2: _, replaced_keys_cannot_delegate: _, unpaid_files_are_kept: _, idempotency_keys_ignore_position: _, collections_share_idempotency_keys: _, restricted_keys_can_claim: _, one_key_can_record_decisions: _, staff_roles_are_enforced: _, cash_follows_operator: _, notes_carry_details: _, recoveries_are_recorded: _, direct_payments: _, unpaid_bundles_restore_limits: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Card { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Checkout { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Direct { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Directory { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Notice { 0: _, .. });
    let _ = |value: syndic_types::receipt::EventKind| matches!(value, syndic_types::receipt::EventKind::Rights { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Card { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Checkout { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Direct { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Directory { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Notice { 0: _, .. });
    let _ = |value: syndic_types::receipt::RefusalReason| matches!(value, syndic_types::receipt::RefusalReason::Rights { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Card { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Checkout { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Direct { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Directory { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Notice { 0: _, .. });
    let _ = |value: syndic_types::state::StateKey| matches!(value, syndic_types::state::StateKey::Rights { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Card { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Checkout { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Direct { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Directory { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Notice { 0: _, .. });
    let _ = |value: syndic_types::state::StateValue| matches!(value, syndic_types::state::StateValue::Rights { 0: _, .. });
    { use syndic_types::codec::append; }
    { use syndic_types::families::card::Ending::Cancelled; }
    { use syndic_types::families::card::Ending::Expired; }
    { use syndic_types::families::card::Ending::Moved; }
    { use syndic_types::families::card::Ending::Replaced; }
    { use syndic_types::families::card::Ending; }
    { use syndic_types::families::card::Event; }
    { use syndic_types::families::card::Instruction::Cancel; }
    { use syndic_types::families::card::Instruction::Convert; }
    { use syndic_types::families::card::Instruction::Issue; }
    { use syndic_types::families::card::Instruction::Pay; }
    { use syndic_types::families::card::Instruction::Refund; }
    { use syndic_types::families::card::Instruction::Reissue; }
    { use syndic_types::families::card::Instruction; }
    { use syndic_types::families::card::Key::Card; }
    { use syndic_types::families::card::Key::Listed; }
    { use syndic_types::families::card::Key::Purchase; }
    { use syndic_types::families::card::Key; }
    { use syndic_types::families::card::Refusal::Changed; }
    { use syndic_types::families::card::Refusal::Ended; }
    { use syndic_types::families::card::Refusal::RefundExceeded; }
    { use syndic_types::families::card::Refusal::Short; }
    { use syndic_types::families::card::Refusal::Unknown; }
    { use syndic_types::families::card::Refusal::Unsuitable; }
    { use syndic_types::families::card::Refusal; }
    { use syndic_types::families::card::State::Card; }
    { use syndic_types::families::card::State::Listed; }
    { use syndic_types::families::card::State::Purchase; }
    { use syndic_types::families::card::State; }
    { use syndic_types::families::card; }
    { use syndic_types::families::checkout::Event; }
    { use syndic_types::families::checkout::Instruction::Accept; }
    { use syndic_types::families::checkout::Instruction::Offer; }
    { use syndic_types::families::checkout::Instruction; }
    { use syndic_types::families::checkout::Key; }
    { use syndic_types::families::checkout::Kind::Hold; }
    { use syndic_types::families::checkout::Kind::Mandate; }
    { use syndic_types::families::checkout::Kind::Payment; }
    { use syndic_types::families::checkout::Kind; }
    { use syndic_types::families::checkout::RETURN_URL_BYTES_MAX; }
    { use syndic_types::families::checkout::Refusal::Malformed; }
    { use syndic_types::families::checkout::Refusal::ReturnUrlInvalid; }
    { use syndic_types::families::checkout::Refusal::TermsDiffer; }
    { use syndic_types::families::checkout::Refusal; }
    { use syndic_types::families::checkout::ReturnUrl; }
    { use syndic_types::families::checkout; }
    { use syndic_types::families::direct::BODY_BYTES_MAX; }
    { use syndic_types::families::direct::Code; }
    { use syndic_types::families::direct::EXPIRED_CODE; }
    { use syndic_types::families::direct::Event::Closed; }
    { use syndic_types::families::direct::Event::Credited; }
    { use syndic_types::families::direct::Event::Delivered; }
    { use syndic_types::families::direct::Event::Opened; }
    { use syndic_types::families::direct::Event; }
    { use syndic_types::families::direct::Instruction::Accept; }
    { use syndic_types::families::direct::Instruction::Claim; }
    { use syndic_types::families::direct::Instruction::Credit; }
    { use syndic_types::families::direct::Instruction::Deposit; }
    { use syndic_types::families::direct::Instruction::Expire; }
    { use syndic_types::families::direct::Instruction::Message; }
    { use syndic_types::families::direct::Instruction::Refuse; }
    { use syndic_types::families::direct::Instruction::Reject; }
    { use syndic_types::families::direct::Instruction; }
    { use syndic_types::families::direct::Key::Credit; }
    { use syndic_types::families::direct::Key::Deliveries; }
    { use syndic_types::families::direct::Key::Deposit; }
    { use syndic_types::families::direct::Key::Depositor; }
    { use syndic_types::families::direct::Key::Open; }
    { use syndic_types::families::direct::Key::Used; }
    { use syndic_types::families::direct::Key; }
    { use syndic_types::families::direct::LIFETIME_MAX; }
    { use syndic_types::families::direct::Refusal::Closed; }
    { use syndic_types::families::direct::Refusal::Expired; }
    { use syndic_types::families::direct::Refusal::HasDeposits; }
    { use syndic_types::families::direct::Refusal::Malformed; }
    { use syndic_types::families::direct::Refusal::NoDeposit; }
    { use syndic_types::families::direct::Refusal::NoRecall; }
    { use syndic_types::families::direct::Refusal::NotSettlementAccount; }
    { use syndic_types::families::direct::Refusal::StillOpen; }
    { use syndic_types::families::direct::Refusal::WrongReaders; }
    { use syndic_types::families::direct::Refusal; }
    { use syndic_types::families::direct::State::Count; }
    { use syndic_types::families::direct::State::Credit; }
    { use syndic_types::families::direct::State::Deposit; }
    { use syndic_types::families::direct::State::Open; }
    { use syndic_types::families::direct::State::Used; }
    { use syndic_types::families::direct::State; }
    { use syndic_types::families::direct::Status::Accepted; }
    { use syndic_types::families::direct::Status::Open; }
    { use syndic_types::families::direct::Status::Rejected; }
    { use syndic_types::families::direct::Status; }
    { use syndic_types::families::direct::Subject::Payment; }
    { use syndic_types::families::direct::Subject::Recall; }
    { use syndic_types::families::direct::Subject::Refusal; }
    { use syndic_types::families::direct::Subject::Return; }
    { use syndic_types::families::direct::Subject; }
    { use syndic_types::families::direct::UetrBytes; }
    { use syndic_types::families::direct::pseudonym; }
    { use syndic_types::families::direct::uetr_of; }
    { use syndic_types::families::direct; }
    { use syndic_types::families::idempotency::DECISION_PREFIX; }
    { use syndic_types::families::idempotency::TASK_RUN; }
    { use syndic_types::families::idempotency::fingerprint; }
    { use syndic_types::families::idempotency::short_key; }
    { use syndic_types::families::idempotency::task_order; }
    { use syndic_types::families::interbank::Key::Charge; }
    { use syndic_types::families::interbank::Key::Spender; }
    { use syndic_types::families::interbank::State::Charge; }
    { use syndic_types::families::interbank::State::Spender; }
    { use syndic_types::families::mandate::guarantee_account; }
    { use syndic_types::families::notice::Event; }
    { use syndic_types::families::notice::Instruction::PullCode; }
    { use syndic_types::families::notice::Instruction::PullMandate; }
    { use syndic_types::families::notice::Instruction::Refuse; }
    { use syndic_types::families::notice::Instruction; }
    { use syndic_types::families::notice::Key; }
    { use syndic_types::families::notice::PULLED_TRANSFER_BYTES_MAX; }
    { use syndic_types::families::notice::Refusal::RequestDiffers; }
    { use syndic_types::families::notice::Refusal; }
    { use syndic_types::families::notice::State; }
    { use syndic_types::families::notice; }
    { use syndic_types::families::restricted_key::Permission::Capped; }
    { use syndic_types::families::restricted_key::Permission::Collect; }
    { use syndic_types::families::restricted_key::Permission::Direct; }
    { use syndic_types::families::restricted_key::Permission::Payout; }
    { use syndic_types::families::rights::AssetPrefix; }
    { use syndic_types::families::rights::CONSENT_NOTICE; }
    { use syndic_types::families::rights::DISPUTE_DELAY; }
    { use syndic_types::families::rights::Event; }
    { use syndic_types::families::rights::Instruction::Consent; }
    { use syndic_types::families::rights::Instruction::Grant; }
    { use syndic_types::families::rights::Instruction::Revoke; }
    { use syndic_types::families::rights::Instruction; }
    { use syndic_types::families::rights::Key::Consent; }
    { use syndic_types::families::rights::Key::Prefix; }
    { use syndic_types::families::rights::Key::Quota; }
    { use syndic_types::families::rights::Key::Recovery; }
    { use syndic_types::families::rights::Key::Settles; }
    { use syndic_types::families::rights::Key::Shop; }
    { use syndic_types::families::rights::Key; }
    { use syndic_types::families::rights::Refusal::CashAccount; }
    { use syndic_types::families::rights::Refusal::Disputed; }
    { use syndic_types::families::rights::Refusal::Malformed; }
    { use syndic_types::families::rights::Refusal::NoConsent; }
    { use syndic_types::families::rights::Refusal::NoGrant; }
    { use syndic_types::families::rights::Refusal::PrefixTaken; }
    { use syndic_types::families::rights::Refusal::StaffKey; }
    { use syndic_types::families::rights::Refusal; }
    { use syndic_types::families::rights::Stage::Completed; }
    { use syndic_types::families::rights::Stage::Disputed; }
    { use syndic_types::families::rights::Stage::Started; }
    { use syndic_types::families::rights::Stage::Stopped; }
    { use syndic_types::families::rights::Stage::Withdrawn; }
    { use syndic_types::families::rights::Stage; }
    { use syndic_types::families::rights::State::Consent; }
    { use syndic_types::families::rights::State::Prefix; }
    { use syndic_types::families::rights::State::Quota; }
    { use syndic_types::families::rights::State::Recovery; }
    { use syndic_types::families::rights::State::Settles; }
    { use syndic_types::families::rights::State::Shop; }
    { use syndic_types::families::rights::State; }
    { use syndic_types::families::rights; }
    { use syndic_types::hash::hash_each; }
    { use syndic_types::hash::hash_of_each; }
    { use syndic_types::instruction::FamilyInstruction::Card; }
    { use syndic_types::instruction::FamilyInstruction::Checkout; }
    { use syndic_types::instruction::FamilyInstruction::Direct; }
    { use syndic_types::instruction::FamilyInstruction::Directory; }
    { use syndic_types::instruction::FamilyInstruction::Notice; }
    { use syndic_types::instruction::FamilyInstruction::Rights; }
    { use syndic_types::instruction::Instruction::Card; }
    { use syndic_types::instruction::Instruction::Checkout; }
    { use syndic_types::instruction::Instruction::Direct; }
    { use syndic_types::instruction::Instruction::Directory; }
    { use syndic_types::instruction::Instruction::Notice; }
    { use syndic_types::instruction::Instruction::Rights; }
    { use syndic_types::intended::Intended; }
    { use syndic_types::intended; }
    { use syndic_types::message::Request::History; }
    { use syndic_types::message::Response::History; }
    { use syndic_types::receipt::EventKind::Card; }
    { use syndic_types::receipt::EventKind::Checkout; }
    { use syndic_types::receipt::EventKind::Direct; }
    { use syndic_types::receipt::EventKind::Directory; }
    { use syndic_types::receipt::EventKind::Notice; }
    { use syndic_types::receipt::EventKind::Rights; }
    { use syndic_types::receipt::RefusalReason::Card; }
    { use syndic_types::receipt::RefusalReason::Checkout; }
    { use syndic_types::receipt::RefusalReason::Direct; }
    { use syndic_types::receipt::RefusalReason::Directory; }
    { use syndic_types::receipt::RefusalReason::Notice; }
    { use syndic_types::receipt::RefusalReason::Rights; }
    { use syndic_types::signature::backend::Backend; }
    { use syndic_types::signature::backend::BackendError; }
    { use syndic_types::signature::backend::current; }
    { use syndic_types::signature::backend::disabled; }
    { use syndic_types::signature::backend::on_disabled; }
    { use syndic_types::signature::backend::select; }
    { use syndic_types::signature::backend; }
    { use syndic_types::state::StateKey::Card; }
    { use syndic_types::state::StateKey::Checkout; }
    { use syndic_types::state::StateKey::Direct; }
    { use syndic_types::state::StateKey::Directory; }
    { use syndic_types::state::StateKey::Notice; }
    { use syndic_types::state::StateKey::Rights; }
    { use syndic_types::state::StateValue::Card; }
    { use syndic_types::state::StateValue::Checkout; }
    { use syndic_types::state::StateValue::Direct; }
    { use syndic_types::state::StateValue::Directory; }
    { use syndic_types::state::StateValue::Notice; }
    { use syndic_types::state::StateValue::Rights; }
}
fn syndic_web() {
}
fn syndic_zip215() {
    let _ = syndic_zip215::Backend::ALL;
    let _ = syndic_zip215::Backend::fastest;
    let _ = syndic_zip215::Backend::is_supported;
    let _ = syndic_zip215::Backend::name;
    let _ = |value: syndic_zip215::BackendError| matches!(value, syndic_zip215::BackendError::Unsupported { 0: _, .. });
    { use syndic_zip215::Backend::Avx2; }
    { use syndic_zip215::Backend::Avx512; }
    { use syndic_zip215::Backend::Dalek; }
    { use syndic_zip215::Backend::Ifma; }
    { use syndic_zip215::Backend; }
    { use syndic_zip215::BackendError::Unsupported; }
    { use syndic_zip215::BackendError; }
    { use syndic_zip215::backend; }
    { use syndic_zip215::disabled_backend; }
    { use syndic_zip215::find_invalid; }
    { use syndic_zip215::on_disabled; }
    { use syndic_zip215::select; }
    { use syndic_zip215::verify_batch_with_dalek; }
}
