// The public items that release 0.5.0 added, recorded by gate/rust_api.py. Do not edit.
fn syndic_api() {
}
fn syndic_api_schema() {
    let _ = syndic_api_schema::catalogue::CatalogueAsset::new;
    let _ = syndic_api_schema::catalogue::NamedShop::new;
    let _ = syndic_api_schema::catalogue::VoucherCard::new;
    let _ = syndic_api_schema::duplicates::IntendedPayment::declared_identity;
    let _ = syndic_api_schema::duplicates::declared_rows::IdentitiesRequest::answer;
    let _ = syndic_api_schema::families::checkout::orders::AllowanceQuery::new;
    let _ = syndic_api_schema::families::checkout::orders::CheckoutPlanQuery::new;
    let _ = syndic_api_schema::families::checkout::orders::ShopOrderQuery::new;
    let _ = syndic_api_schema::families::payout::stored::DirectedFile::read_header;
    let _ = syndic_api_schema::families::payout::stored::DirectedFilePage::into_files;
    let _ = syndic_api_schema::families::payout::stored::DirectedFilePage::new;
    let _ = syndic_api_schema::families::payout::stored::IdentifiedLinePage::new;
    let _ = syndic_api_schema::file_review::FileReview::append;
    let _ = syndic_api_schema::file_review::FileReviewQuery::new;
    let _ = syndic_api_schema::file_review::ReviewCounts::all;
    let _ = syndic_api_schema::file_review::RowState::of;
    let _ = syndic_api_schema::location::PayeeLocationsRequest::new;
    let _ = syndic_api_schema::network::NetworkReport::of;
    let _ = syndic_api_schema::payment_details::UnsealedLine::describes;
    let _ = syndic_api_schema::points::EarningRule::new;
    let _ = syndic_api_schema::points::ListedTariff::new;
    let _ = syndic_api_schema::points::PointConversion::new;
    let _ = syndic_api_schema::points::PointsAward::new;
    let _ = syndic_api_schema::review::Finding::refusal_code;
    let _ = syndic_api_schema::review::Finding::stops;
    let _ = syndic_api_schema::review::PlannedPayment::new;
    let _ = syndic_api_schema::shop_report::ShopLine::new;
    let _ = syndic_api_schema::tenders::PaymentPlanQuery::new;
    let _ = syndic_api_schema::tenders::RefundPart::new;
    let _ = syndic_api_schema::tenders::RefundPlanQuery::new;
    let _ = syndic_api_schema::tenders::VoucherPart::new;
    let _ = syndic_api_schema::validator::Seats::of;
    let _ = |value: syndic_api_schema::catalogue::AvailabilityQuery| matches!(value, syndic_api_schema::catalogue::AvailabilityQuery { holder: _, sale: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CatalogueAsset| matches!(value, syndic_api_schema::catalogue::CatalogueAsset { asset: _, name: _, kind: _, decimals: _, issuer: _, supply: _, shop: _, voucher: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CatalogueItem| matches!(value, syndic_api_schema::catalogue::CatalogueItem { assets: _, offer: _, auction: _, seller_name: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CataloguePage| matches!(value, syndic_api_schema::catalogue::CataloguePage { items: _, next: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CatalogueQuery| matches!(value, syndic_api_schema::catalogue::CatalogueQuery { section: _, search: _, shop: _, redeemer: _, seller: _, includes: _, ended: _, sort: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::catalogue::NamedShop| matches!(value, syndic_api_schema::catalogue::NamedShop { account: _, label: _, has_agreed: _, agreed_until: _, obstacle: _, agreement_key: _, withdrawal_key: _, .. });
    let _ = |value: syndic_api_schema::catalogue::VoucherCard| matches!(value, syndic_api_schema::catalogue::VoucherCard { asset: _, name: _, decimals: _, terms: _, currency_decimals: _, owed_by: _, status: _, obstacle: _, shops: _, supply: _, redeemed: _, paid: _, .. });
    let _ = |value: syndic_api_schema::duplicates::ExistingPayment| matches!(value, syndic_api_schema::duplicates::ExistingPayment { state: _, kind: _, payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, key_until: _, end_to_end_id: _, remittance_digest: _, payment: _, time: _, due: _, source: _, source_lines: _, replaced_by: _, identity: _, .. });
    let _ = |value: syndic_api_schema::duplicates::IntendedPayment| matches!(value, syndic_api_schema::duplicates::IntendedPayment { payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, idempotency_key: _, end_to_end_id: _, remittance: _, due: _, invoice: _, supplier: _, part: _, identity: _, period: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentChecksRequest| matches!(value, syndic_api_schema::duplicates::PaymentChecksRequest { payments: _, file: _, recorded_only: _, run_is_unchanged: _, run_is_generated: _, ids_are_row_numbers: _, unique_references: _, ids_may_be_generated: _, repeats_earlier: _, ignore: _, paid_since: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentCheck| matches!(value, syndic_api_schema::duplicates::PaymentCheck { status: _, reason: _, payment: _, differs: _, settles_another_row: _, row: _, transaction: _, free_order: _, identity: _, decision_keys: _, .. });
    let _ = |value: syndic_api_schema::duplicates::declared_rows::DeclaredRow| matches!(value, syndic_api_schema::duplicates::declared_rows::DeclaredRow { account: _, subject: _, party: _, part: _, order: _, .. });
    let _ = |value: syndic_api_schema::duplicates::declared_rows::IdentifiedRow| matches!(value, syndic_api_schema::duplicates::declared_rows::IdentifiedRow { identity: _, order: _, invalid: _, reason: _, repeats: _, .. });
    let _ = |value: syndic_api_schema::duplicates::declared_rows::IdentitiesAnswer| matches!(value, syndic_api_schema::duplicates::declared_rows::IdentitiesAnswer { rows: _, .. });
    let _ = |value: syndic_api_schema::duplicates::declared_rows::IdentitiesRequest| matches!(value, syndic_api_schema::duplicates::declared_rows::IdentitiesRequest { source: _, split_by_account: _, collections: _, rows: _, .. });
    let _ = |value: syndic_api_schema::epoch::EpochPage| matches!(value, syndic_api_schema::epoch::EpochPage { epochs: _, next: _, .. });
    let _ = |value: syndic_api_schema::epoch::EpochRecord| matches!(value, syndic_api_schema::epoch::EpochRecord { epoch: _, protocol: _, first_height: _, last_height: _, ends: _, validators: _, jailed: _, .. });
    let _ = |value: syndic_api_schema::epoch::EpochSeat| matches!(value, syndic_api_schema::epoch::EpochSeat { institution: _, weight: _, views_led: _, views_missed: _, .. });
    let _ = |value: syndic_api_schema::epoch::EpochsQuery| matches!(value, syndic_api_schema::epoch::EpochsQuery { before: _, limit: _, .. });
    let _ = |value: syndic_api_schema::epoch::JailedValidator| matches!(value, syndic_api_schema::epoch::JailedValidator { institution: _, since: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::CheckoutList| matches!(value, syndic_api_schema::families::checkout::CheckoutList { checkouts: _, next: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::CheckoutsQuery| matches!(value, syndic_api_schema::families::checkout::CheckoutsQuery { account: _, lifetime_min: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::Checkout| matches!(value, syndic_api_schema::families::checkout::Checkout { request: _, status: _, kind: _, to: _, to_label: _, asset: _, decimals: _, amount: _, reference: _, note: _, created: _, until: _, return_url: _, link: _, hold_expires: _, mandate_period: _, utc_offset: _, arrears: _, accepts_vouchers: _, done_at: _, payer: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::InstructionJson| matches!(value, syndic_api_schema::families::checkout::InstructionJson::Subscription { payee: _, return_url: _, period: _, utc_offset: _, arrears: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::InstructionJson| matches!(value, syndic_api_schema::families::checkout::InstructionJson::WithVouchers { payee: _, return_url: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::AllowanceQuery| matches!(value, syndic_api_schema::families::checkout::orders::AllowanceQuery { payer: _, creditor: _, reference: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::Allowance| matches!(value, syndic_api_schema::families::checkout::orders::Allowance { period: _, period_start: _, period_end: _, left: _, arrears: _, arrears_periods: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::CheckoutPlanQuery| matches!(value, syndic_api_schema::families::checkout::orders::CheckoutPlanQuery { account: _, order: _, asset: _, amount: _, reference: _, note: _, return_url: _, hold_for: _, period: _, time_zone: _, arrears: _, accept_vouchers: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::CheckoutPlan| matches!(value, syndic_api_schema::families::checkout::orders::CheckoutPlan { needs_link: _, checkout: _, cancels: _, key: _, utc_offset: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::ShopOrderQuery| matches!(value, syndic_api_schema::families::checkout::orders::ShopOrderQuery { account: _, order: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::ShopOrder| matches!(value, syndic_api_schema::families::checkout::orders::ShopOrder { status: _, checkout: _, held: _, paid: _, refunded: _, refundable: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::Debit { payer: _, creditor: _, reference: _, payee: _, asset: _, amount: _, run: _, order: _, end_to_end_id: _, remittance: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::IdentifiedChunk { payer: _, payout: _, index: _, chunks: _, path: _, step: _, identities: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::IdentifiedStore { payer: _, payout: _, index: _, chunks: _, path: _, lines: _, identities: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::OpenDebits { header: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::PrepareDebits { header: _, by: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::ReleaseDebits { creditor: _, payout: _, header: _, .. });
    let _ = |value: syndic_api_schema::families::payout::InstructionJson| matches!(value, syndic_api_schema::families::payout::InstructionJson::StoreDebits { creditor: _, payout: _, index: _, chunks: _, path: _, lines: _, mandates: _, identities: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::DirectedFilePage| matches!(value, syndic_api_schema::families::payout::stored::DirectedFilePage { files: _, next: _, debit_files: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::DirectedFile| matches!(value, syndic_api_schema::families::payout::stored::DirectedFile { file: _, collects: _, .. });
    let _ = |value: syndic_api_schema::families::payout::stored::IdentifiedLinePage| matches!(value, syndic_api_schema::families::payout::stored::IdentifiedLinePage { lines: _, next: _, identities: _, mandates: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::AcceptTariff { currency: _, by: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::CreditLine { currency: _, by: _, counterparty: _, amount: _, .. });
    let _ = |value: syndic_api_schema::families::settlement::InstructionJson| matches!(value, syndic_api_schema::families::settlement::InstructionJson::ProposeTariff { currency: _, by: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_api_schema::file_review::FileReviewQuery| matches!(value, syndic_api_schema::file_review::FileReviewQuery { payer: _, payout: _, request: _, after: _, .. });
    let _ = |value: syndic_api_schema::file_review::FileReview| matches!(value, syndic_api_schema::file_review::FileReview { replaces: _, counts: _, rows: _, next: _, .. });
    let _ = |value: syndic_api_schema::file_review::ReplacedFile| matches!(value, syndic_api_schema::file_review::ReplacedFile { payout: _, due: _, .. });
    let _ = |value: syndic_api_schema::file_review::ReviewCounts| matches!(value, syndic_api_schema::file_review::ReviewCounts { in_question: _, changed: _, removed: _, new: _, paid: _, waiting: _, unchanged: _, .. });
    let _ = |value: syndic_api_schema::file_review::ReviewedRow| matches!(value, syndic_api_schema::file_review::ReviewedRow { state: _, index: _, values: _, before: _, check: _, .. });
    let _ = |value: syndic_api_schema::file_review::RowValues| matches!(value, syndic_api_schema::file_review::RowValues { order: _, account: _, asset: _, amount: _, remittance: _, payee: _, mandate: _, .. });
    let _ = |value: syndic_api_schema::gateway::OutboundPayment| matches!(value, syndic_api_schema::gateway::OutboundPayment { payment: _, state: _, payer: _, payee: _, asset: _, amount: _, uetr: _, reason_code: _, shared_transaction: _, findings: _, .. });
    let _ = |value: syndic_api_schema::location::AccountLocation| matches!(value, syndic_api_schema::location::AccountLocation { account: _, is_in_books: _, .. });
    let _ = |value: syndic_api_schema::location::PayeeLocationsRequest| matches!(value, syndic_api_schema::location::PayeeLocationsRequest { asset: _, payees: _, .. });
    let _ = |value: syndic_api_schema::location::PayeeLocations| matches!(value, syndic_api_schema::location::PayeeLocations { payees: _, .. });
    let _ = |value: syndic_api_schema::location::PayeeLocation| matches!(value, syndic_api_schema::location::PayeeLocation { payee: _, account: _, route: _, deposit: _, takes_details: _, takes_pulls: _, finding: _, .. });
    let _ = |value: syndic_api_schema::network::MemberLink| matches!(value, syndic_api_schema::network::MemberLink { institution: _, weight: _, is_own: _, is_reachable: _, is_relayed: _, is_voting: _, round_trip_microseconds: _, .. });
    let _ = |value: syndic_api_schema::network::NetworkReport| matches!(value, syndic_api_schema::network::NetworkReport { members: _, weight_reachable: _, weight_total: _, is_quorum: _, failures_tolerated: _, is_simulated: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PaymentDetailsAnswer| matches!(value, syndic_api_schema::payment_details::PaymentDetailsAnswer { payments: _, unsealed: _, .. });
    let _ = |value: syndic_api_schema::payment_details::PaymentDetails| matches!(value, syndic_api_schema::payment_details::PaymentDetails { payer_name: _, payer_address: _, payee_name: _, payee_address: _, payer_iban: _, payee_iban: _, ultimate_payer: _, ultimate_payee: _, end_to_end_id: _, remittance: _, structured_remittance: _, further_elements: _, request: _, answers: _, uetr: _, .. });
    let _ = |value: syndic_api_schema::payment_details::UnsealedLine| matches!(value, syndic_api_schema::payment_details::UnsealedLine { payment: _, account: _, kind: _, counterparty: _, iban: _, name: _, end_to_end_id: _, remittance: _, details: _, .. });
    let _ = |value: syndic_api_schema::points::ConversionList| matches!(value, syndic_api_schema::points::ConversionList { conversions: _, .. });
    let _ = |value: syndic_api_schema::points::ConversionsQuery| matches!(value, syndic_api_schema::points::ConversionsQuery { account: _, .. });
    let _ = |value: syndic_api_schema::points::CreditLines| matches!(value, syndic_api_schema::points::CreditLines { currency: _, counterparty: _, granted: _, receivable: _, payable: _, .. });
    let _ = |value: syndic_api_schema::points::EarningRule| matches!(value, syndic_api_schema::points::EarningRule { asset: _, points: _, currency: _, per: _, .. });
    let _ = |value: syndic_api_schema::points::ListedTariff| matches!(value, syndic_api_schema::points::ListedTariff { from_asset: _, from_issuer: _, to_asset: _, to_issuer: _, currency: _, tariff: _, proposed_by: _, .. });
    let _ = |value: syndic_api_schema::points::PointConversion| matches!(value, syndic_api_schema::points::PointConversion { from_asset: _, to_asset: _, takes: _, gives: _, .. });
    let _ = |value: syndic_api_schema::points::PointTermsQuery| matches!(value, syndic_api_schema::points::PointTermsQuery { institution: _, .. });
    let _ = |value: syndic_api_schema::points::PointTerms| matches!(value, syndic_api_schema::points::PointTerms { currencies: _, tariffs: _, credit_lines: _, .. });
    let _ = |value: syndic_api_schema::points::PointsAward| matches!(value, syndic_api_schema::points::PointsAward { customer: _, asset: _, order: _, sale: _, time: _, earned: _, set_off: _, awarded: _, due: _, .. });
    let _ = |value: syndic_api_schema::points::PointsQuery| matches!(value, syndic_api_schema::points::PointsQuery { account: _, customer: _, from: _, .. });
    let _ = |value: syndic_api_schema::points::ShopPoints| matches!(value, syndic_api_schema::points::ShopPoints { rule: _, next_record: _, awards: _, has_more: _, .. });
    let _ = |value: syndic_api_schema::prepare::PrepareReturnRequest| matches!(value, syndic_api_schema::prepare::PrepareReturnRequest { payment: _, amount: _, idempotency_key: _, reason_code: _, reason: _, signers: _, valid_for_seconds: _, .. });
    let _ = |value: syndic_api_schema::prepare::ReviewedTransaction| matches!(value, syndic_api_schema::prepare::ReviewedTransaction { content: _, id: _, signing_bytes: _, signers: _, meaning: _, reference: _, valid_until: _, findings: _, instructions: _, .. });
    let _ = |value: syndic_api_schema::review::Finding| matches!(value, syndic_api_schema::review::Finding { code: _, severity: _, instruction: _, payment: _, values: _, message: _, advice: _, overridden_by: _, refusal: _, .. });
    let _ = |value: syndic_api_schema::review::PlannedPayment| matches!(value, syndic_api_schema::review::PlannedPayment { payer: _, payee: _, asset: _, run: _, order: _, .. });
    let _ = |value: syndic_api_schema::review::ReviewRequest| matches!(value, syndic_api_schema::review::ReviewRequest { instructions: _, encoded_instructions: _, payments: _, signers: _, overrides: _, .. });
    let _ = |value: syndic_api_schema::review::Review| matches!(value, syndic_api_schema::review::Review { findings: _, is_complete: _, .. });
    let _ = |value: syndic_api_schema::shop_report::CardTotals| matches!(value, syndic_api_schema::shop_report::CardTotals { asset: _, name: _, currency: _, sold: _, owed: _, .. });
    let _ = |value: syndic_api_schema::shop_report::DrawerCount| matches!(value, syndic_api_schema::shop_report::DrawerCount { asset: _, decimals: _, expected: _, counted: _, difference: _, .. });
    let _ = |value: syndic_api_schema::shop_report::SalesShare| matches!(value, syndic_api_schema::shop_report::SalesShare { tender: _, channel: _, from: _, count: _, gross: _, refunds: _, .. });
    let _ = |value: syndic_api_schema::shop_report::SalesTotals| matches!(value, syndic_api_schema::shop_report::SalesTotals { asset: _, name: _, decimals: _, is_currency: _, gross: _, refunds: _, fees: _, net: _, discounts: _, cards_sold: _, cards_spent: _, cards_owed: _, paid_to_partners: _, points_awarded: _, by_tender: _, by_channel: _, by_time: _, .. });
    let _ = |value: syndic_api_schema::shop_report::ShopLine| matches!(value, syndic_api_schema::shop_report::ShopLine { id: _, time: _, kind: _, asset: _, amount: _, tender: _, channel: _, gross: _, fee: _, net: _, customer: _, partner: _, sale: _, end_to_end_id: _, text: _, order: _, voucher: _, name: _, is_gift_card: _, code: _, bill: _, till: _, returns: _, refundable: _, combined_payment: _, .. });
    let _ = |value: syndic_api_schema::shop_report::ShopReportQuery| matches!(value, syndic_api_schema::shop_report::ShopReportQuery { account: _, from: _, to: _, time_zone: _, lines: _, .. });
    let _ = |value: syndic_api_schema::shop_report::ShopReport| matches!(value, syndic_api_schema::shop_report::ShopReport { from: _, until: _, time_zone: _, gaps: _, step: _, totals: _, cards: _, closes: _, tills: _, line_count: _, lines: _, .. });
    let _ = |value: syndic_api_schema::shop_report::TillClose| matches!(value, syndic_api_schema::shop_report::TillClose { till: _, from: _, until: _, drawers: _, .. });
    let _ = |value: syndic_api_schema::shop_report::TillName| matches!(value, syndic_api_schema::shop_report::TillName { till: _, name: _, .. });
    let _ = |value: syndic_api_schema::tenders::PaymentPlanQuery| matches!(value, syndic_api_schema::tenders::PaymentPlanQuery { account: _, request: _, vouchers: _, .. });
    let _ = |value: syndic_api_schema::tenders::PaymentPlan| matches!(value, syndic_api_schema::tenders::PaymentPlan { accepts_vouchers: _, usable: _, parts: _, money: _, sale: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPart| matches!(value, syndic_api_schema::tenders::RefundPart { tender: _, name: _, code: _, left: _, is_refundable: _, amount: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPlanQuery| matches!(value, syndic_api_schema::tenders::RefundPlanQuery { account: _, payment: _, amount: _, idempotency_key: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPlan| matches!(value, syndic_api_schema::tenders::RefundPlan { status: _, transaction: _, asset: _, decimals: _, refundable: _, parts: _, instructions: _, encoded: _, .. });
    let _ = |value: syndic_api_schema::tenders::VoucherPart| matches!(value, syndic_api_schema::tenders::VoucherPart { asset: _, name: _, is_gift_card: _, units: _, pays: _, .. });
    let _ = |value: syndic_api_schema::text::IdentityText| matches!(value, syndic_api_schema::text::IdentityText { 0: _, .. });
    let _ = |value: syndic_api_schema::validator::Seats| matches!(value, syndic_api_schema::validator::Seats { list: _, not_leading: _, .. });
    let _ = |value: syndic_api_schema::work_list::ExceptionList| matches!(value, syndic_api_schema::work_list::ExceptionList { exceptions: _, from: _, is_complete: _, gaps: _, .. });
    let _ = |value: syndic_api_schema::work_list::ExceptionsQuery| matches!(value, syndic_api_schema::work_list::ExceptionsQuery { account: _, institution: _, from: _, to: _, time_zone: _, only_checks: _, .. });
    let _ = |value: syndic_api_schema::work_list::PaymentException| matches!(value, syndic_api_schema::work_list::PaymentException { kind: _, time: _, account: _, counterparty: _, amount: _, asset: _, run: _, order: _, end_to_end_id: _, reference: _, payment: _, reason_code: _, detail: _, action: _, .. });
    let _ = |value: syndic_api_schema::work_list::RecourseClaims| matches!(value, syndic_api_schema::work_list::RecourseClaims { owed: _, overpaid: _, .. });
    let _ = |value: syndic_api_schema::work_list::RecourseClaim| matches!(value, syndic_api_schema::work_list::RecourseClaim { refund: _, time: _, uetr: _, creditor: _, asset: _, amount: _, state: _, .. });
    let _ = |value: syndic_api_schema::work_list::RecourseExcess| matches!(value, syndic_api_schema::work_list::RecourseExcess { uetr: _, asset: _, amount: _, payments: _, .. });
    { use syndic_api_schema::catalogue::AvailabilityQuery; }
    { use syndic_api_schema::catalogue::CATALOGUE; }
    { use syndic_api_schema::catalogue::CATALOGUE_LIMIT_MAX; }
    { use syndic_api_schema::catalogue::CatalogueAsset; }
    { use syndic_api_schema::catalogue::CatalogueItem; }
    { use syndic_api_schema::catalogue::CatalogueOrder::Ending; }
    { use syndic_api_schema::catalogue::CatalogueOrder::Name; }
    { use syndic_api_schema::catalogue::CatalogueOrder::Newest; }
    { use syndic_api_schema::catalogue::CatalogueOrder::Price; }
    { use syndic_api_schema::catalogue::CatalogueOrder; }
    { use syndic_api_schema::catalogue::CataloguePage; }
    { use syndic_api_schema::catalogue::CatalogueQuery; }
    { use syndic_api_schema::catalogue::CatalogueSection::Auctions; }
    { use syndic_api_schema::catalogue::CatalogueSection::Currencies; }
    { use syndic_api_schema::catalogue::CatalogueSection::Offers; }
    { use syndic_api_schema::catalogue::CatalogueSection::Points; }
    { use syndic_api_schema::catalogue::CatalogueSection::Vouchers; }
    { use syndic_api_schema::catalogue::CatalogueSection; }
    { use syndic_api_schema::catalogue::NamedShop; }
    { use syndic_api_schema::catalogue::SEARCH_BYTES_MAX; }
    { use syndic_api_schema::catalogue::SEARCH_WORDS_MAX; }
    { use syndic_api_schema::catalogue::VOUCHER_AVAILABILITY; }
    { use syndic_api_schema::catalogue::VoucherCard; }
    { use syndic_api_schema::catalogue::VoucherObstacle::BudgetSpent; }
    { use syndic_api_schema::catalogue::VoucherObstacle::Expired; }
    { use syndic_api_schema::catalogue::VoucherObstacle::FundCannotPay; }
    { use syndic_api_schema::catalogue::VoucherObstacle::FundClosed; }
    { use syndic_api_schema::catalogue::VoucherObstacle::HolderLimit; }
    { use syndic_api_schema::catalogue::VoucherObstacle::HolderRestricted; }
    { use syndic_api_schema::catalogue::VoucherObstacle::NotYetValid; }
    { use syndic_api_schema::catalogue::VoucherObstacle::ShopClosed; }
    { use syndic_api_schema::catalogue::VoucherObstacle::ShopUnavailable; }
    { use syndic_api_schema::catalogue::VoucherObstacle; }
    { use syndic_api_schema::catalogue::VoucherStatus::Later; }
    { use syndic_api_schema::catalogue::VoucherStatus::Never; }
    { use syndic_api_schema::catalogue::VoucherStatus::Now; }
    { use syndic_api_schema::catalogue::VoucherStatus; }
    { use syndic_api_schema::catalogue; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Identity; }
    { use syndic_api_schema::duplicates::PaymentCheckReason::Returned; }
    { use syndic_api_schema::duplicates::declared_rows::DeclaredRow; }
    { use syndic_api_schema::duplicates::declared_rows::IDENTITY_ROWS_MAX; }
    { use syndic_api_schema::duplicates::declared_rows::IdentifiedRow; }
    { use syndic_api_schema::duplicates::declared_rows::IdentitiesAnswer; }
    { use syndic_api_schema::duplicates::declared_rows::IdentitiesRequest; }
    { use syndic_api_schema::duplicates::declared_rows::PAYMENT_IDENTITIES; }
    { use syndic_api_schema::duplicates::declared_rows; }
    { use syndic_api_schema::epoch::EPOCHS; }
    { use syndic_api_schema::epoch::EPOCHS_MAX; }
    { use syndic_api_schema::epoch::EpochPage; }
    { use syndic_api_schema::epoch::EpochRecord; }
    { use syndic_api_schema::epoch::EpochSeat; }
    { use syndic_api_schema::epoch::EpochsQuery; }
    { use syndic_api_schema::epoch::JailedValidator; }
    { use syndic_api_schema::epoch; }
    { use syndic_api_schema::families::checkout::InstructionJson::Subscription; }
    { use syndic_api_schema::families::checkout::InstructionJson::WithVouchers; }
    { use syndic_api_schema::families::checkout::orders::Allowance; }
    { use syndic_api_schema::families::checkout::orders::AllowanceQuery; }
    { use syndic_api_schema::families::checkout::orders::CHECKOUT_PLAN; }
    { use syndic_api_schema::families::checkout::orders::CheckoutPlan; }
    { use syndic_api_schema::families::checkout::orders::CheckoutPlanQuery; }
    { use syndic_api_schema::families::checkout::orders::MANDATE_ALLOWANCE; }
    { use syndic_api_schema::families::checkout::orders::ORDER_BYTES_MAX; }
    { use syndic_api_schema::families::checkout::orders::SHOP_ORDER; }
    { use syndic_api_schema::families::checkout::orders::ShopOrder; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderQuery; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Authorised; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Open; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Paid; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Refunded; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Released; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus::Unpaid; }
    { use syndic_api_schema::families::checkout::orders::ShopOrderStatus; }
    { use syndic_api_schema::families::checkout::orders; }
    { use syndic_api_schema::families::payout::InstructionJson::Debit; }
    { use syndic_api_schema::families::payout::InstructionJson::IdentifiedChunk; }
    { use syndic_api_schema::families::payout::InstructionJson::IdentifiedStore; }
    { use syndic_api_schema::families::payout::InstructionJson::OpenDebits; }
    { use syndic_api_schema::families::payout::InstructionJson::PrepareDebits; }
    { use syndic_api_schema::families::payout::InstructionJson::ReleaseDebits; }
    { use syndic_api_schema::families::payout::InstructionJson::StoreDebits; }
    { use syndic_api_schema::families::payout::stored::DirectedFile; }
    { use syndic_api_schema::families::payout::stored::DirectedFilePage; }
    { use syndic_api_schema::families::payout::stored::IdentifiedLinePage; }
    { use syndic_api_schema::families::settlement::InstructionJson::AcceptTariff; }
    { use syndic_api_schema::families::settlement::InstructionJson::CreditLine; }
    { use syndic_api_schema::families::settlement::InstructionJson::ProposeTariff; }
    { use syndic_api_schema::file_review::FileReview; }
    { use syndic_api_schema::file_review::FileReviewQuery; }
    { use syndic_api_schema::file_review::LISTED_MAX; }
    { use syndic_api_schema::file_review::ReplacedFile; }
    { use syndic_api_schema::file_review::ReviewCounts; }
    { use syndic_api_schema::file_review::ReviewedRow; }
    { use syndic_api_schema::file_review::RowState::Changed; }
    { use syndic_api_schema::file_review::RowState::InQuestion; }
    { use syndic_api_schema::file_review::RowState::New; }
    { use syndic_api_schema::file_review::RowState::Paid; }
    { use syndic_api_schema::file_review::RowState::Removed; }
    { use syndic_api_schema::file_review::RowState::Unchanged; }
    { use syndic_api_schema::file_review::RowState::Waiting; }
    { use syndic_api_schema::file_review::RowState; }
    { use syndic_api_schema::file_review::RowValues; }
    { use syndic_api_schema::file_review::STORED_REVIEW; }
    { use syndic_api_schema::file_review; }
    { use syndic_api_schema::location::AccountLocation; }
    { use syndic_api_schema::location::LOCATION; }
    { use syndic_api_schema::location::LOCATIONS_QUERY; }
    { use syndic_api_schema::location::LOCATIONS_QUERY_MAX; }
    { use syndic_api_schema::location::PayeeLocation; }
    { use syndic_api_schema::location::PayeeLocations; }
    { use syndic_api_schema::location::PayeeLocationsRequest; }
    { use syndic_api_schema::location::PayeeRoute::Deposit; }
    { use syndic_api_schema::location::PayeeRoute::Local; }
    { use syndic_api_schema::location::PayeeRoute::Proxy; }
    { use syndic_api_schema::location::PayeeRoute::Unreachable; }
    { use syndic_api_schema::location::PayeeRoute; }
    { use syndic_api_schema::location; }
    { use syndic_api_schema::network::MemberLink; }
    { use syndic_api_schema::network::NETWORK; }
    { use syndic_api_schema::network::NetworkReport; }
    { use syndic_api_schema::network; }
    { use syndic_api_schema::payment_details::UnsealedLine; }
    { use syndic_api_schema::points::AWARD_RUN; }
    { use syndic_api_schema::points::ConversionList; }
    { use syndic_api_schema::points::ConversionsQuery; }
    { use syndic_api_schema::points::CreditLines; }
    { use syndic_api_schema::points::EarningRule; }
    { use syndic_api_schema::points::ListedTariff; }
    { use syndic_api_schema::points::POINT_CONVERSIONS; }
    { use syndic_api_schema::points::POINT_TERMS; }
    { use syndic_api_schema::points::PointConversion; }
    { use syndic_api_schema::points::PointTerms; }
    { use syndic_api_schema::points::PointTermsQuery; }
    { use syndic_api_schema::points::PointsAward; }
    { use syndic_api_schema::points::PointsQuery; }
    { use syndic_api_schema::points::SHOP_POINTS; }
    { use syndic_api_schema::points::ShopPoints; }
    { use syndic_api_schema::points; }
    { use syndic_api_schema::prepare::PrepareReturnRequest; }
    { use syndic_api_schema::prepare::RETURNS_PREPARE; }
    { use syndic_api_schema::prepare::ReviewedTransaction; }
    { use syndic_api_schema::problem::SEARCH_INDEX; }
    { use syndic_api_schema::review::ALLOW_UNPAID; }
    { use syndic_api_schema::review::Finding; }
    { use syndic_api_schema::review::FindingSeverity::Note; }
    { use syndic_api_schema::review::FindingSeverity::Stop; }
    { use syndic_api_schema::review::FindingSeverity::Warning; }
    { use syndic_api_schema::review::FindingSeverity; }
    { use syndic_api_schema::review::PUBLIC_WORDS; }
    { use syndic_api_schema::review::PlannedPayment; }
    { use syndic_api_schema::review::REVIEWS; }
    { use syndic_api_schema::review::REVIEW_PAYMENTS_MAX; }
    { use syndic_api_schema::review::Review; }
    { use syndic_api_schema::review::ReviewRequest; }
    { use syndic_api_schema::review::TO_BANK; }
    { use syndic_api_schema::review; }
    { use syndic_api_schema::shop_report::CardTotals; }
    { use syndic_api_schema::shop_report::DrawerCount; }
    { use syndic_api_schema::shop_report::REPORT_DAYS_MAX; }
    { use syndic_api_schema::shop_report::REPORT_READS_MAX; }
    { use syndic_api_schema::shop_report::ReportGap::Fees; }
    { use syndic_api_schema::shop_report::ReportGap::History; }
    { use syndic_api_schema::shop_report::ReportGap::TillRecords; }
    { use syndic_api_schema::shop_report::ReportGap::UnreadableRecord; }
    { use syndic_api_schema::shop_report::ReportGap; }
    { use syndic_api_schema::shop_report::ReportStep::Day; }
    { use syndic_api_schema::shop_report::ReportStep::Hour; }
    { use syndic_api_schema::shop_report::ReportStep::Month; }
    { use syndic_api_schema::shop_report::ReportStep; }
    { use syndic_api_schema::shop_report::SHOP_REPORT; }
    { use syndic_api_schema::shop_report::SaleChannel::DirectDebit; }
    { use syndic_api_schema::shop_report::SaleChannel::Market; }
    { use syndic_api_schema::shop_report::SaleChannel::Online; }
    { use syndic_api_schema::shop_report::SaleChannel::Till; }
    { use syndic_api_schema::shop_report::SaleChannel::Transfer; }
    { use syndic_api_schema::shop_report::SaleChannel; }
    { use syndic_api_schema::shop_report::SaleTender::Cash; }
    { use syndic_api_schema::shop_report::SaleTender::Partner; }
    { use syndic_api_schema::shop_report::SaleTender::Terminal; }
    { use syndic_api_schema::shop_report::SaleTender::Wallet; }
    { use syndic_api_schema::shop_report::SaleTender; }
    { use syndic_api_schema::shop_report::SalesShare; }
    { use syndic_api_schema::shop_report::SalesTotals; }
    { use syndic_api_schema::shop_report::ShopLine; }
    { use syndic_api_schema::shop_report::ShopLineKind::CardCancelled; }
    { use syndic_api_schema::shop_report::ShopLineKind::CardRefund; }
    { use syndic_api_schema::shop_report::ShopLineKind::CardSold; }
    { use syndic_api_schema::shop_report::ShopLineKind::CardSpent; }
    { use syndic_api_schema::shop_report::ShopLineKind::CardUnrecorded; }
    { use syndic_api_schema::shop_report::ShopLineKind::Deposit; }
    { use syndic_api_schema::shop_report::ShopLineKind::Discount; }
    { use syndic_api_schema::shop_report::ShopLineKind::DiscountReturned; }
    { use syndic_api_schema::shop_report::ShopLineKind::FeesCredited; }
    { use syndic_api_schema::shop_report::ShopLineKind::FeesPaid; }
    { use syndic_api_schema::shop_report::ShopLineKind::Paid; }
    { use syndic_api_schema::shop_report::ShopLineKind::PaidToPartner; }
    { use syndic_api_schema::shop_report::ShopLineKind::PointsAwarded; }
    { use syndic_api_schema::shop_report::ShopLineKind::Received; }
    { use syndic_api_schema::shop_report::ShopLineKind::Refund; }
    { use syndic_api_schema::shop_report::ShopLineKind::RefundReturned; }
    { use syndic_api_schema::shop_report::ShopLineKind::ReturnedByPartner; }
    { use syndic_api_schema::shop_report::ShopLineKind::Sale; }
    { use syndic_api_schema::shop_report::ShopLineKind::Void; }
    { use syndic_api_schema::shop_report::ShopLineKind; }
    { use syndic_api_schema::shop_report::ShopReport; }
    { use syndic_api_schema::shop_report::ShopReportQuery; }
    { use syndic_api_schema::shop_report::TillClose; }
    { use syndic_api_schema::shop_report::TillName; }
    { use syndic_api_schema::shop_report; }
    { use syndic_api_schema::tenders::PAYMENT_PLAN; }
    { use syndic_api_schema::tenders::PaymentPlan; }
    { use syndic_api_schema::tenders::PaymentPlanQuery; }
    { use syndic_api_schema::tenders::REFUND_PLAN; }
    { use syndic_api_schema::tenders::RefundPart; }
    { use syndic_api_schema::tenders::RefundPlan; }
    { use syndic_api_schema::tenders::RefundPlanQuery; }
    { use syndic_api_schema::tenders::RefundPlanStatus::Done; }
    { use syndic_api_schema::tenders::RefundPlanStatus::KeyConflict; }
    { use syndic_api_schema::tenders::RefundPlanStatus::Ready; }
    { use syndic_api_schema::tenders::RefundPlanStatus::SplitsVoucher; }
    { use syndic_api_schema::tenders::RefundPlanStatus::TooMuch; }
    { use syndic_api_schema::tenders::RefundPlanStatus; }
    { use syndic_api_schema::tenders::RefundTender::GiftCard; }
    { use syndic_api_schema::tenders::RefundTender::Money; }
    { use syndic_api_schema::tenders::RefundTender::Voucher; }
    { use syndic_api_schema::tenders::RefundTender; }
    { use syndic_api_schema::tenders::VOUCHERS_PER_PAYMENT_MAX; }
    { use syndic_api_schema::tenders::VoucherPart; }
    { use syndic_api_schema::tenders; }
    { use syndic_api_schema::text::IdentityText; }
    { use syndic_api_schema::validator::Seats; }
    { use syndic_api_schema::work_list::EXCEPTIONS; }
    { use syndic_api_schema::work_list::ExceptionList; }
    { use syndic_api_schema::work_list::ExceptionsQuery; }
    { use syndic_api_schema::work_list::PaymentException; }
    { use syndic_api_schema::work_list::RECOURSE_CLAIMS; }
    { use syndic_api_schema::work_list::RecourseClaim; }
    { use syndic_api_schema::work_list::RecourseClaims; }
    { use syndic_api_schema::work_list::RecourseExcess; }
    { use syndic_api_schema::work_list; }
}
fn syndic_back_office() {
    let _ = syndic_back_office::approvals::Request::instruction;
    let _ = syndic_back_office::approvals::Request::new;
    let _ = syndic_back_office::approvals::Request::submit;
    let _ = syndic_back_office::assets::AssetBook::add;
    let _ = syndic_back_office::assets::AssetBook::amount;
    let _ = syndic_back_office::assets::AssetBook::decimals;
    let _ = syndic_back_office::assets::AssetBook::describe;
    let _ = syndic_back_office::assets::AssetBook::known_decimals;
    let _ = syndic_back_office::assets::AssetBook::load;
    let _ = syndic_back_office::assets::AssetBook::of;
    let _ = syndic_back_office::assets::AssetBook::paying_in;
    let _ = syndic_back_office::assets::AssetBook::text;
    let _ = syndic_back_office::assets::AssetBook::with;
    let _ = syndic_back_office::bookings::Entry::HEADINGS;
    let _ = syndic_back_office::bookings::Entry::cells;
    let _ = syndic_back_office::bookings::Entry::kind_name;
    let _ = syndic_back_office::bookings::Entry::moment;
    let _ = syndic_back_office::bookings::Entry::of;
    let _ = syndic_back_office::bookings::Entry::reference;
    let _ = syndic_back_office::bookings::Entry::signed;
    let _ = syndic_back_office::bookings::Entry::write_to;
    let _ = syndic_back_office::bookings::Period::or_this_month;
    let _ = syndic_back_office::bookings::Period::query;
    let _ = syndic_back_office::calendar::Calendar::named;
    let _ = syndic_back_office::calendar::CalendarArguments::adjust;
    let _ = syndic_back_office::dossier::Dossier::bytes;
    let _ = syndic_back_office::dossier::Dossier::checked;
    let _ = syndic_back_office::dossier::Dossier::hash;
    let _ = syndic_back_office::dossier::Dossier::kept_at;
    let _ = syndic_back_office::dossier::Dossier::read;
    let _ = syndic_back_office::duplicates::Checker::check;
    let _ = syndic_back_office::duplicates::Checker::check_reviving;
    let _ = syndic_back_office::duplicates::Checker::paid_unsealed;
    let _ = syndic_back_office::failure::Failure::answered;
    let _ = syndic_back_office::failure::Failure::has_code;
    let _ = syndic_back_office::failure::Failure::is_unsent_for;
    let _ = syndic_back_office::failure::Failure::object;
    let _ = syndic_back_office::failure::Failure::reported;
    let _ = syndic_back_office::failure::Failure::said;
    let _ = syndic_back_office::feedback::Progress::advance;
    let _ = syndic_back_office::feedback::Progress::finish;
    let _ = syndic_back_office::feedback::Progress::start;
    let _ = syndic_back_office::interbank::books::Books::of;
    let _ = syndic_back_office::interbank::books::Books::pass;
    let _ = syndic_back_office::interbank::books::Books::read;
    let _ = syndic_back_office::interbank::books::Books::read_balances;
    let _ = syndic_back_office::interbank::books::Pass::add;
    let _ = syndic_back_office::interbank::direct::Reader::read;
    let _ = syndic_back_office::interbank::history::Bundle::all_of;
    let _ = syndic_back_office::interbank::history::Bundle::closing;
    let _ = syndic_back_office::interbank::history::Bundle::name;
    let _ = syndic_back_office::interbank::history::Bundle::open;
    let _ = syndic_back_office::interbank::history::Bundle::outcome;
    let _ = syndic_back_office::interbank::history::History::of;
    let _ = syndic_back_office::interbank::history::History::older;
    let _ = syndic_back_office::interbank::history::History::since;
    let _ = syndic_back_office::interbank::matching::Matching::accepted;
    let _ = syndic_back_office::interbank::matching::Matching::credited;
    let _ = syndic_back_office::interbank::matching::Matching::differences;
    let _ = syndic_back_office::interbank::matching::Matching::name_hold;
    let _ = syndic_back_office::interbank::matching::Matching::outgoing;
    let _ = syndic_back_office::interbank::report::Report::check_backing;
    let _ = syndic_back_office::interbank::report::Report::conclude;
    let _ = syndic_back_office::interbank::report::Report::describe;
    let _ = syndic_back_office::interbank::report::Report::new;
    let _ = syndic_back_office::interbank::report::Report::totals;
    let _ = syndic_back_office::interbank::shared::Anchors::check;
    let _ = syndic_back_office::interbank::shared::Reader::new;
    let _ = syndic_back_office::interbank::shared::Reader::read;
    let _ = syndic_back_office::moving::Move::carry_out;
    let _ = syndic_back_office::moving::Move::obstacles;
    let _ = syndic_back_office::moving::Move::remaining;
    let _ = syndic_back_office::moving::Obstacles::verdict;
    let _ = syndic_back_office::names::Names::of;
    let _ = syndic_back_office::naming::Directory::account;
    let _ = syndic_back_office::naming::Directory::fetch;
    let _ = syndic_back_office::naming::Directory::ibans;
    let _ = syndic_back_office::naming::Directory::is_same;
    let _ = syndic_back_office::ordering::Payment::of;
    let _ = syndic_back_office::ordering::Payment::text;
    let _ = syndic_back_office::ordering::Repeated::check;
    let _ = syndic_back_office::ordering::Repeated::find;
    let _ = syndic_back_office::outbound::Listed::of;
    let _ = syndic_back_office::outbound::Outbound::findings;
    let _ = syndic_back_office::outbound::Outbound::listed;
    let _ = syndic_back_office::outbound::Outbound::of;
    let _ = syndic_back_office::outbound::Outbound::settled;
    let _ = syndic_back_office::outbound::Outbound::text;
    let _ = syndic_back_office::outbound::Outbound::unsettled;
    let _ = syndic_back_office::outbound::Outbound::verdict;
    let _ = syndic_back_office::outbound::Proxies::follow;
    let _ = syndic_back_office::outbound::Proxies::move_to;
    let _ = syndic_back_office::outbound::Proxies::of;
    let _ = syndic_back_office::outbound::Proxies::open;
    let _ = syndic_back_office::outcomes::Made::of;
    let _ = syndic_back_office::pay_file::accounts::Accounts::look_up;
    let _ = syndic_back_office::pay_file::accounts::Accounts::open_missing;
    let _ = syndic_back_office::pay_file::accounts::Accounts::pays_other_bank;
    let _ = syndic_back_office::pay_file::accounts::Accounts::set_new_payees_aside;
    let _ = syndic_back_office::pay_file::accounts::Accounts::signers;
    let _ = syndic_back_office::pay_file::declared::Declared::invoice;
    let _ = syndic_back_office::pay_file::declared::Declared::name;
    let _ = syndic_back_office::pay_file::declared::Declared::of;
    let _ = syndic_back_office::pay_file::forecast::Forecast::of;
    let _ = syndic_back_office::pay_file::forecast::Forecast::of_stored;
    let _ = syndic_back_office::pay_file::input::FileArguments::open;
    let _ = syndic_back_office::pay_file::input::Input::forget_rows;
    let _ = syndic_back_office::pay_file::input::Input::reading;
    let _ = syndic_back_office::pay_file::journal::Journal::note;
    let _ = syndic_back_office::pay_file::journal::Journal::open;
    let _ = syndic_back_office::pay_file::journal::Noted::compare;
    let _ = syndic_back_office::pay_file::journal::Noted::count;
    let _ = syndic_back_office::pay_file::journal::Noted::has_sent;
    let _ = syndic_back_office::pay_file::journal::Noted::is_unchanged;
    let _ = syndic_back_office::pay_file::journal::Noted::load;
    let _ = syndic_back_office::pay_file::journal::Noted::open_and_altered;
    let _ = syndic_back_office::pay_file::journal::Noted::sent;
    let _ = syndic_back_office::pay_file::orders::Order::digest;
    let _ = syndic_back_office::pay_file::orders::Order::identity;
    let _ = syndic_back_office::pay_file::orders::Order::instruction;
    let _ = syndic_back_office::pay_file::orders::Order::instructions;
    let _ = syndic_back_office::pay_file::orders::Order::is_deposit;
    let _ = syndic_back_office::pay_file::orders::Order::is_pull;
    let _ = syndic_back_office::pay_file::orders::Order::mandate;
    let _ = syndic_back_office::pay_file::orders::Order::name;
    let _ = syndic_back_office::pay_file::orders::Order::parties;
    let _ = syndic_back_office::pay_file::orders::Order::public_line;
    let _ = syndic_back_office::pay_file::orders::Order::shown;
    let _ = syndic_back_office::pay_file::outcome::Outcome::not_sent;
    let _ = syndic_back_office::pay_file::outcome::Outcome::of_line;
    let _ = syndic_back_office::pay_file::outcome::Outcome::paid;
    let _ = syndic_back_office::pay_file::paid::Payments::find;
    let _ = syndic_back_office::pay_file::paid::Payments::settle;
    let _ = syndic_back_office::pay_file::paid::Payments::unpaid;
    let _ = syndic_back_office::pay_file::payees::PayeeFindings::verdict;
    let _ = syndic_back_office::pay_file::pulls::Pulls::check_similar;
    let _ = syndic_back_office::pay_file::pulls::Pulls::collect;
    let _ = syndic_back_office::pay_file::pulls::Pulls::earlier;
    let _ = syndic_back_office::pay_file::pulls::Pulls::new;
    let _ = syndic_back_office::pay_file::pulls::Pulls::payments;
    let _ = syndic_back_office::pay_file::questions::Topic::answer_of;
    let _ = syndic_back_office::pay_file::questions::Topic::choices;
    let _ = syndic_back_office::pay_file::report::Summary::text;
    let _ = syndic_back_office::pay_file::review::Style::text;
    let _ = syndic_back_office::pay_file::sending::Sender::end_interrupted;
    let _ = syndic_back_office::pay_file::sending::Sender::pay_out;
    let _ = syndic_back_office::pay_file::sending::Sender::send;
    let _ = syndic_back_office::pay_file::sending::Sender::send_stages;
    let _ = syndic_back_office::pay_file::status_report::Results::write;
    let _ = syndic_back_office::pay_file::stored_files::FileSummary::description;
    let _ = syndic_back_office::pay_file::stored_files::FileSummary::of;
    let _ = syndic_back_office::pay_file::stored_files::FileSummary::status;
    let _ = syndic_back_office::pay_file::stored_files::FileSummary::text;
    let _ = syndic_back_office::pay_file::stored_files::comparing::Wanted::check_row;
    let _ = syndic_back_office::pay_file::stored_files::storing::Storer::store;
    let _ = syndic_back_office::reconcile::Record::line;
    let _ = syndic_back_office::reconcile::balances::Balance::holding;
    let _ = syndic_back_office::reconcile::balances::Balance::last_day;
    let _ = syndic_back_office::reconcile::balances::Balance::name;
    let _ = syndic_back_office::reconcile::balances::Comparison::differences;
    let _ = syndic_back_office::reconcile::balances::Comparison::new;
    let _ = syndic_back_office::reconcile::balances::Comparison::note;
    let _ = syndic_back_office::reconcile::balances::History::note;
    let _ = syndic_back_office::reconcile::balances::History::starting_at;
    let _ = syndic_back_office::reconcile::books::Books::attribute;
    let _ = syndic_back_office::reconcile::books::Books::check_currency_signs;
    let _ = syndic_back_office::reconcile::books::Books::named_parties;
    let _ = syndic_back_office::reconcile::books::Books::select;
    let _ = syndic_back_office::reconcile::books::BooksArguments::read;
    let _ = syndic_back_office::reconcile::claims::Claim::account;
    let _ = syndic_back_office::reconcile::claims::Claim::refusal;
    let _ = syndic_back_office::reconcile::ledger::Ledger::has_blinded_ids;
    let _ = syndic_back_office::reconcile::ledger::Ledger::unblind;
    let _ = syndic_back_office::reconcile::ledger::Request::fetch;
    let _ = syndic_back_office::reconcile::ledger::Request::name_beneficiaries;
    let _ = syndic_back_office::reconcile::ledger::Request::resting_balance;
    let _ = syndic_back_office::reconcile::matching::By::is_guess;
    let _ = syndic_back_office::reconcile::parties::Parties::account;
    let _ = syndic_back_office::reconcile::parties::Parties::named;
    let _ = syndic_back_office::reconcile::parties::Parties::owners;
    let _ = syndic_back_office::reconcile::parties::Parties::text;
    let _ = syndic_back_office::reconcile::references::References::contains;
    let _ = syndic_back_office::reconcile::references::References::of;
    let _ = syndic_back_office::reconcile::report::Report::add_balance;
    let _ = syndic_back_office::reconcile::report::Report::add_total;
    let _ = syndic_back_office::reconcile::report::Report::breaks;
    let _ = syndic_back_office::reconcile::report::Report::guessed;
    let _ = syndic_back_office::reconcile::report::Report::sort;
    let _ = syndic_back_office::reconcile::report::Report::text;
    let _ = syndic_back_office::reconcile::report::Report::workbook;
    let _ = syndic_back_office::sealing::Details::line;
    let _ = syndic_back_office::sealing::Details::open;
    let _ = syndic_back_office::sealing::Details::seal;
    let _ = syndic_back_office::signing_key::SigningKey::derive;
    let _ = syndic_back_office::signing_key::SigningKey::new;
    let _ = syndic_back_office::signing_key::SigningKey::public;
    let _ = syndic_back_office::statement::Section::equation;
    let _ = syndic_back_office::statement::Section::of;
    let _ = syndic_back_office::statement::Statement::entries;
    let _ = syndic_back_office::statement::Statement::keep_currencies;
    let _ = syndic_back_office::statement::Statement::parse;
    let _ = syndic_back_office::statement::fetching::Request::statement;
    let _ = syndic_back_office::statement::presenting::Line::address;
    let _ = syndic_back_office::statement::presenting::Line::carried;
    let _ = syndic_back_office::statement::presenting::Line::is_credit;
    let _ = syndic_back_office::statement::presenting::Line::kind;
    let _ = syndic_back_office::statement::presenting::Line::kind_name;
    let _ = syndic_back_office::statement::presenting::Line::reference;
    let _ = syndic_back_office::statement::presenting::Line::references;
    let _ = syndic_back_office::statement::presenting::Presented::account;
    let _ = syndic_back_office::statement::presenting::Presented::bai2;
    let _ = syndic_back_office::statement::presenting::Presented::check_begun;
    let _ = syndic_back_office::statement::presenting::Presented::equation;
    let _ = syndic_back_office::statement::presenting::Presented::holder;
    let _ = syndic_back_office::statement::presenting::Presented::mt940;
    let _ = syndic_back_office::statement::presenting::Presented::of;
    let _ = syndic_back_office::statement::presenting::Presented::sequence;
    let _ = syndic_back_office::statement::presenting::Presented::table;
    let _ = syndic_back_office::statement::presenting::Presented::write_csv;
    let _ = syndic_back_office::statement::presenting::Presented::write_message;
    let _ = syndic_back_office::statement::presenting::Presented::write_workbook;
    let _ = syndic_back_office::statuses::Unreceived::among;
    let _ = syndic_back_office::statuses::Unreceived::find;
    let _ = syndic_back_office::tables::selection::ColumnArguments::check_applies;
    let _ = syndic_back_office::tables::selection::ColumnArguments::select;
    let _ = syndic_back_office::tables::selection::Selection::all;
    let _ = syndic_back_office::tables::selection::Selection::headings;
    let _ = syndic_back_office::tables::workbook::SheetWriter::new;
    let _ = syndic_back_office::tables::workbook::WorkbookWriter::sheet;
    let _ = syndic_back_office::terms::Names::account;
    let _ = syndic_back_office::terms::Names::label;
    let _ = syndic_back_office::terms::Names::money;
    let _ = syndic_back_office::terms::Names::time;
    let _ = syndic_back_office::terms::agreement::File::terms;
    let _ = |value: syndic_back_office::approvals::Request| matches!(value, syndic_back_office::approvals::Request { terms: _, key: _, .. });
    let _ = |value: syndic_back_office::assets::AssetBook| matches!(value, syndic_back_office::assets::AssetBook { decimals: _, .. });
    let _ = |value: syndic_back_office::bookings::Entry| matches!(value, syndic_back_office::bookings::Entry { time: _, account: _, direction: _, amount: _, asset: _, balance: _, kind: _, counterparty: _, end_to_end_id: _, run: _, order: _, remittance: _, mandate: _, returns: _, reason_code: _, payment: _, block: _, .. });
    let _ = |value: syndic_back_office::bookings::Period| matches!(value, syndic_back_office::bookings::Period { from: _, to: _, timezone: _, .. });
    let _ = |value: syndic_back_office::calendar::CalendarArguments| matches!(value, syndic_back_office::calendar::CalendarArguments { calendar: _, roll: _, .. });
    let _ = |value: syndic_back_office::dossier::Dossier| matches!(value, syndic_back_office::dossier::Dossier { documents: _, .. });
    let _ = |value: syndic_back_office::dossier::SealedDossier| matches!(value, syndic_back_office::dossier::SealedDossier { format: _, account: _, to: _, ciphertext: _, .. });
    let _ = |value: syndic_back_office::download::Download| matches!(value, syndic_back_office::download::Download { 0: _, .. });
    let _ = |value: syndic_back_office::duplicates::Checker| matches!(value, syndic_back_office::duplicates::Checker { client: _, patience: _, accepts_gaps: _, .. });
    let _ = |value: syndic_back_office::duplicates::rows::Findings| matches!(value, syndic_back_office::duplicates::rows::Findings { used: _, checks: _, shown: _, .. });
    let _ = |value: syndic_back_office::failure::Failure| matches!(value, syndic_back_office::failure::Failure { exit: _, error: _, hint: _, code: _, payment_transaction: _, already_done: _, findings: _, unsaid: _, .. });
    let _ = |value: syndic_back_office::interbank::books::Books| matches!(value, syndic_back_office::interbank::books::Books { chain: _, bank: _, other_banks: _, gateway: _, .. });
    let _ = |value: syndic_back_office::interbank::direct::Reader| matches!(value, syndic_back_office::interbank::direct::Reader { client: _, keys: _, report: _, matching: _, deliveries: _, .. });
    let _ = |value: syndic_back_office::interbank::history::Bundle| matches!(value, syndic_back_office::interbank::history::Bundle { channel: _, sequence: _, sent: _, time: _, total: _, root: _, mode: _, closed: _, .. });
    let _ = |value: syndic_back_office::interbank::history::Closed| matches!(value, syndic_back_office::interbank::history::Closed { by: _, closing: _, settled: _, rejected: _, code: _, accepted: _, .. });
    let _ = |value: syndic_back_office::interbank::matching::Key| matches!(value, syndic_back_office::interbank::matching::Key { uetr: _, asset: _, amount: _, .. });
    let _ = |value: syndic_back_office::interbank::matching::Period| matches!(value, syndic_back_office::interbank::matching::Period { since: _, recent: _, .. });
    let _ = |value: syndic_back_office::interbank::report::Report| matches!(value, syndic_back_office::interbank::report::Report { is_sound: _, bundles: _, anchors: _, in_transit: _, currencies: _, findings: _, notes: _, .. });
    let _ = |value: syndic_back_office::interbank::report::Totals| matches!(value, syndic_back_office::interbank::report::Totals { owed: _, private: _, .. });
    let _ = |value: syndic_back_office::moving::Keys| matches!(value, syndic_back_office::moving::Keys { holder: _, shared_operator: _, private_operator: _, .. });
    let _ = |value: syndic_back_office::moving::Move| matches!(value, syndic_back_office::moving::Move { shared: _, private: _, from: _, to: _, abandoned: _, patience: _, .. });
    let _ = |value: syndic_back_office::moving::Obstacles| matches!(value, syndic_back_office::moving::Obstacles { moves: _, blocks: _, ends: _, burns: _, .. });
    let _ = |value: syndic_back_office::names::NameArguments| matches!(value, syndic_back_office::names::NameArguments { names_file: _, no_bank_names: _, .. });
    let _ = |value: syndic_back_office::obligations::Owed| matches!(value, syndic_back_office::obligations::Owed { line: _, debtor: _, creditor: _, amount: _, decimals: _, priority: _, reference: _, .. });
    let _ = |value: syndic_back_office::ordering::Payment| matches!(value, syndic_back_office::ordering::Payment { payee: _, asset: _, amount: _, .. });
    let _ = |value: syndic_back_office::ordering::Repeated| matches!(value, syndic_back_office::ordering::Repeated { status: _, instruction: _, payment: _, .. });
    let _ = |value: syndic_back_office::outbound::Proxies| matches!(value, syndic_back_office::outbound::Proxies { sealed_payee: _, .. });
    let _ = |value: syndic_back_office::outcomes::Made| matches!(value, syndic_back_office::outcomes::Made::Agreement { 0: _, .. });
    let _ = |value: syndic_back_office::outcomes::Made| matches!(value, syndic_back_office::outcomes::Made::Contract { 0: _, .. });
    let _ = |value: syndic_back_office::outcomes::Made| matches!(value, syndic_back_office::outcomes::Made::Module { 0: _, .. });
    let _ = |value: syndic_back_office::pay_file::accounts::Accounts| matches!(value, syndic_back_office::pay_file::accounts::Accounts { known: _, restricted: _, missing: _, hidden: _, gateway: _, delegated: _, .. });
    let _ = |value: syndic_back_office::pay_file::declared::Declared| matches!(value, syndic_back_office::pay_file::declared::Declared { paid: _, identity: _, unsealed_identity: _, is_enforced: _, .. });
    let _ = |value: syndic_back_office::pay_file::forecast::Forecast| matches!(value, syndic_back_office::pay_file::forecast::Forecast { refused: _, shortfalls: _, .. });
    let _ = |value: syndic_back_office::pay_file::input::FileArguments| matches!(value, syndic_back_office::pay_file::input::FileArguments { file: _, layout: _, delimiter: _, sheet: _, asset: _, payer: _, payee: _, ignore_column: _, ignore_titles: _, book_separately: _, period: _, .. });
    let _ = |value: syndic_back_office::pay_file::journal::Comparison| matches!(value, syndic_back_office::pay_file::journal::Comparison { changed: _, gone: _, new: _, .. });
    let _ = |value: syndic_back_office::pay_file::journal::Sending| matches!(value, syndic_back_office::pay_file::journal::Sending { transaction: _, row: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::Blinding| matches!(value, syndic_back_office::pay_file::orders::Blinding { secret: _, id: _, is_waived: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::Debit| matches!(value, syndic_back_office::pay_file::orders::Debit { mandate: _, to: _, pull: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::Known| matches!(value, syndic_back_office::pay_file::orders::Known { decimals_of: _, directory: _, creditor: _, period: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::OrderFile| matches!(value, syndic_back_office::pay_file::orders::OrderFile { orders: _, faults: _, doubts: _, unused_columns: _, shared: _, ibans: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::Order| matches!(value, syndic_back_office::pay_file::orders::Order { line: _, id: _, payer: _, payee: _, asset: _, amount: _, remittance: _, end_to_end_id: _, debit: _, execution: _, payee_name: _, routed: _, declared: _, .. });
    let _ = |value: syndic_back_office::pay_file::orders::Routed| matches!(value, syndic_back_office::pay_file::orders::Routed { route: _, details: _, secret: _, blinding: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::InTransit { transaction: _, height: _, detail: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::Paid { transaction: _, height: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::PaidBefore { transaction: _, height: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::PaidOtherwise { transaction: _, height: _, payment: _, detail: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::Pending { detail: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::Refused { transaction: _, detail: _, code: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::Returned { transaction: _, height: _, detail: _, code: _, .. });
    let _ = |value: syndic_back_office::pay_file::outcome::Outcome| matches!(value, syndic_back_office::pay_file::outcome::Outcome::Unknown { transaction: _, detail: _, .. });
    let _ = |value: syndic_back_office::pay_file::paid::Found| matches!(value, syndic_back_office::pay_file::paid::Found { outcomes: _, payments: _, otherwise: _, pending_otherwise: _, .. });
    let _ = |value: syndic_back_office::pay_file::paid::Payments| matches!(value, syndic_back_office::pay_file::paid::Payments { client: _, run: _, noted: _, assets: _, .. });
    let _ = |value: syndic_back_office::pay_file::payees::PayeeCheckArguments| matches!(value, syndic_back_office::pay_file::payees::PayeeCheckArguments { payee_bank: _, check_payees: _, accept_payee: _, accept_close_matches: _, skip_payee_check: _, .. });
    let _ = |value: syndic_back_office::pay_file::payees::PayeeFindings| matches!(value, syndic_back_office::pay_file::payees::PayeeFindings { stops: _, warnings: _, .. });
    let _ = |value: syndic_back_office::pay_file::questions::Question| matches!(value, syndic_back_office::pay_file::questions::Question { place: _, order: _, check: _, text: _, topic: _, answer: _, .. });
    let _ = |value: syndic_back_office::pay_file::report::ResultFile| matches!(value, syndic_back_office::pay_file::report::ResultFile { columns: _, remarks: _, resemblances: _, doubts: _, .. });
    let _ = |value: syndic_back_office::pay_file::report::Summary| matches!(value, syndic_back_office::pay_file::report::Summary { run: _, is_dry_run: _, orders: _, paid: _, paid_before: _, paid_otherwise: _, refused: _, unknown: _, cancelled: _, pending: _, in_transit: _, undelivered: _, returned: _, recalled: _, returned_totals: _, review: _, skipped: _, edited: _, similar: _, warnings: _, stored_files: _, shortfalls: _, opened: _, totals: _, amounts: _, result: _, status_report: _, milliseconds: _, .. });
    let _ = |value: syndic_back_office::pay_file::review::Style| matches!(value, syndic_back_office::pay_file::review::Style { assets: _, zone: _, rows_max: _, explains: _, .. });
    let _ = |value: syndic_back_office::pay_file::run::Finished| matches!(value, syndic_back_office::pay_file::run::Finished { summary: _, verdict: _, .. });
    let _ = |value: syndic_back_office::pay_file::run::PayFile| matches!(value, syndic_back_office::pay_file::run::PayFile { input: _, run: _, payer_key: _, key_directory: _, dry_run: _, skip_bad: _, open_accounts: _, operator_key: _, result: _, columns: _, accept_changes: _, decisions: _, revive: _, only_new: _, allow_similar: _, identity_secret: _, all_or_nothing: _, early: _, status_report: _, in_flight: _, timeout: _, payee_check: _, rejection: _, stored: _, findings: _, clerk: _, .. });
    let _ = |value: syndic_back_office::pay_file::run::Purpose| matches!(value, syndic_back_office::pay_file::run::Purpose::Collect { 0: _, .. });
    let _ = |value: syndic_back_office::pay_file::run::stored::StoredArguments| matches!(value, syndic_back_office::pay_file::run::stored::StoredArguments { for_approval: _, schedule: _, replace: _, date: _, timezone: _, business_days: _, .. });
    let _ = |value: syndic_back_office::pay_file::sending::Sender| matches!(value, syndic_back_office::pay_file::sending::Sender { client: _, chain: _, run: _, signers: _, journal: _, noted: _, progress: _, patience: _, in_flight: _, .. });
    let _ = |value: syndic_back_office::pay_file::status_report::Results| matches!(value, syndic_back_office::pay_file::status_report::Results { run: _, orders: _, outcomes: _, returned: _, faults: _, .. });
    let _ = |value: syndic_back_office::pay_file::stored_files::comparing::Row| matches!(value, syndic_back_office::pay_file::stored_files::comparing::Row { place: _, order: _, due: _, local_day: _, .. });
    let _ = |value: syndic_back_office::pay_file::stored_files::comparing::Wanted| matches!(value, syndic_back_office::pay_file::stored_files::comparing::Wanted { run: _, mode: _, is_for_approval: _, now: _, .. });
    let _ = |value: syndic_back_office::pay_file::stored_files::storing::Stored| matches!(value, syndic_back_office::pay_file::stored_files::storing::Stored { files: _, outcomes: _, .. });
    let _ = |value: syndic_back_office::pay_file::stored_files::storing::Storer| matches!(value, syndic_back_office::pay_file::stored_files::storing::Storer { client: _, book: _, wanted: _, zone: _, keys: _, payers: _, patience: _, replaced: _, is_dry_run: _, .. });
    let _ = |value: syndic_back_office::reconcile::Origin| matches!(value, syndic_back_office::reconcile::Origin::Line { 0: _, .. });
    let _ = |value: syndic_back_office::reconcile::Origin| matches!(value, syndic_back_office::reconcile::Origin::Payment { 0: _, .. });
    let _ = |value: syndic_back_office::reconcile::Record| matches!(value, syndic_back_office::reconcile::Record { origin: _, asset: _, amount: _, date: _, references: _, account: _, counterparty: _, .. });
    let _ = |value: syndic_back_office::reconcile::balances::Balance| matches!(value, syndic_back_office::reconcile::balances::Balance { line: _, moment: _, account: _, asset: _, date: _, amount: _, .. });
    let _ = |value: syndic_back_office::reconcile::books::BooksArguments| matches!(value, syndic_back_office::reconcile::books::BooksArguments { books: _, column: _, ignore_column: _, only: _, sheet: _, decimal: _, date_order: _, invert: _, skip_bad: _, .. });
    let _ = |value: syndic_back_office::reconcile::books::Books| matches!(value, syndic_back_office::reconcile::books::Books { records: _, balances: _, wrong_totals: _, parties: _, skipped: _, unused_columns: _, claims: _, undone: _, left_out: _, remarks: _, has_signs: _, has_assets: _, has_end_to_end_ids: _, .. });
    let _ = |value: syndic_back_office::reconcile::books::Skipped| matches!(value, syndic_back_office::reconcile::books::Skipped { count: _, reasons: _, .. });
    let _ = |value: syndic_back_office::reconcile::books::WrongTotal| matches!(value, syndic_back_office::reconcile::books::WrongTotal { line: _, stated: _, sum: _, .. });
    let _ = |value: syndic_back_office::reconcile::claims::Claim| matches!(value, syndic_back_office::reconcile::claims::Claim { line: _, heading: _, .. });
    let _ = |value: syndic_back_office::reconcile::ledger::Ledger| matches!(value, syndic_back_office::reconcile::ledger::Ledger { records: _, sides: _, histories: _, returns: _, .. });
    let _ = |value: syndic_back_office::reconcile::ledger::Request| matches!(value, syndic_back_office::reconcile::ledger::Request { client: _, assets: _, scope: _, asset: _, only: _, period: _, has_signs: _, has_balances: _, .. });
    let _ = |value: syndic_back_office::reconcile::matching::Matching| matches!(value, syndic_back_office::reconcile::matching::Matching { groups: _, of_records: _, .. });
    let _ = |value: syndic_back_office::reconcile::matching::Rules| matches!(value, syndic_back_office::reconcile::matching::Rules { amount: _, days: _, has_end_to_end_ids: _, .. });
    let _ = |value: syndic_back_office::reconcile::references::References| matches!(value, syndic_back_office::reconcile::references::References { shown: _, ids: _, run: _, transaction: _, words: _, series: _, .. });
    let _ = |value: syndic_back_office::reconcile::references::Texts| matches!(value, syndic_back_office::reconcile::references::Texts { reference: _, order: _, run: _, entry: _, remittance: _, .. });
    let _ = |value: syndic_back_office::reconcile::report::Report| matches!(value, syndic_back_office::reconcile::report::Report { from: _, to: _, timezone: _, unused_columns: _, balances_compared: _, left_out: _, skipped: _, not_returned: _, hint: _, .. });
    let _ = |value: syndic_back_office::reconcile::report::Style| matches!(value, syndic_back_office::reconcile::report::Style { parties: _, decimals: _, lists_matches: _, .. });
    let _ = |value: syndic_back_office::sealing::Details| matches!(value, syndic_back_office::sealing::Details { payer_name: _, payee_name: _, remittance: _, .. });
    let _ = |value: syndic_back_office::signing_key::SigningKey| matches!(value, syndic_back_office::signing_key::SigningKey::Absent { 0: _, .. });
    let _ = |value: syndic_back_office::signing_key::SigningKey| matches!(value, syndic_back_office::signing_key::SigningKey::Present { 0: _, .. });
    let _ = |value: syndic_back_office::statement::Anchor| matches!(value, syndic_back_office::statement::Anchor { asset: _, decimals: _, height: _, balance: _, .. });
    let _ = |value: syndic_back_office::statement::BalanceEvidence| matches!(value, syndic_back_office::statement::BalanceEvidence { proof: _, block: _, .. });
    let _ = |value: syndic_back_office::statement::Evidence| matches!(value, syndic_back_office::statement::Evidence { transactions: _, balances: _, .. });
    let _ = |value: syndic_back_office::statement::Section| matches!(value, syndic_back_office::statement::Section { asset: _, decimals: _, credits: _, debits: _, entries: _, .. });
    let _ = |value: syndic_back_office::statement::Statement| matches!(value, syndic_back_office::statement::Statement { format: _, chain: _, account: _, from: _, to: _, timezone: _, assets: _, evidence: _, .. });
    let _ = |value: syndic_back_office::statement::fetching::Request| matches!(value, syndic_back_office::statement::fetching::Request { client: _, account: _, period: _, asset: _, with_evidence: _, openers: _, .. });
    let _ = |value: syndic_back_office::statement::presenting::Background| matches!(value, syndic_back_office::statement::presenting::Background { now: _, is_final: _, available: _, details: _, names: _, payments: _, captures: _, book: _, iban: _, sequence: _, .. });
    let _ = |value: syndic_back_office::statement::presenting::Exchange| matches!(value, syndic_back_office::statement::presenting::Exchange { sent: _, received: _, rate: _, .. });
    let _ = |value: syndic_back_office::statement::presenting::Line| matches!(value, syndic_back_office::statement::presenting::Line { entry: _, id: _, counterparty: _, name: _, original: _, exchange: _, .. });
    let _ = |value: syndic_back_office::statement::presenting::Part| matches!(value, syndic_back_office::statement::presenting::Part { section: _, digest: _, available: _, lines: _, .. });
    let _ = |value: syndic_back_office::statement::presenting::Presented| matches!(value, syndic_back_office::statement::presenting::Presented { statement: _, background: _, zone: _, last_day: _, parts: _, .. });
    let _ = |value: syndic_back_office::statement::verifying::TrustAnchors| matches!(value, syndic_back_office::statement::verifying::TrustAnchors { first: _, further: _, .. });
    let _ = |value: syndic_back_office::statement::verifying::Unproven| matches!(value, syndic_back_office::statement::verifying::Unproven::False { 0: _, .. });
    let _ = |value: syndic_back_office::statement::verifying::Unproven| matches!(value, syndic_back_office::statement::verifying::Unproven::Undecided { 0: _, .. });
    let _ = |value: syndic_back_office::statuses::Unreceived| matches!(value, syndic_back_office::statuses::Unreceived { state: _, advice: _, code: _, .. });
    let _ = |value: syndic_back_office::tables::selection::ColumnArguments| matches!(value, syndic_back_office::tables::selection::ColumnArguments { columns: _, .. });
    let _ = |value: syndic_back_office::tables::workbook::Cell| matches!(value, syndic_back_office::tables::workbook::Cell::Amount { 0: _, .. });
    let _ = |value: syndic_back_office::tables::workbook::Cell| matches!(value, syndic_back_office::tables::workbook::Cell::Text { 0: _, .. });
    let _ = |value: syndic_back_office::tables::workbook::SheetWriter| matches!(value, syndic_back_office::tables::workbook::SheetWriter { sheet: _, .. });
    let _ = |value: syndic_back_office::terms::Names| matches!(value, syndic_back_office::terms::Names { accounts: _, book: _, now: _, .. });
    let _ = |value: syndic_back_office::terms::agreement::File| matches!(value, syndic_back_office::terms::agreement::File { accounts: _, .. });
    { use syndic_back_office::approvals::LIFETIME_DEFAULT; }
    { use syndic_back_office::approvals::Request; }
    { use syndic_back_office::approvals::among; }
    { use syndic_back_office::approvals::command; }
    { use syndic_back_office::approvals::horizon; }
    { use syndic_back_office::approvals::key_of; }
    { use syndic_back_office::approvals::no_key_of; }
    { use syndic_back_office::approvals; }
    { use syndic_back_office::assets::AssetBook; }
    { use syndic_back_office::assets; }
    { use syndic_back_office::bookings::Entry; }
    { use syndic_back_office::bookings::Period; }
    { use syndic_back_office::bookings::all; }
    { use syndic_back_office::bookings; }
    { use syndic_back_office::calendar::Calendar; }
    { use syndic_back_office::calendar::CalendarArguments; }
    { use syndic_back_office::calendar::Roll::Following; }
    { use syndic_back_office::calendar::Roll::ModifiedFollowing; }
    { use syndic_back_office::calendar::Roll::Preceding; }
    { use syndic_back_office::calendar::Roll; }
    { use syndic_back_office::calendar::ZONE_VARIABLE; }
    { use syndic_back_office::calendar::date; }
    { use syndic_back_office::calendar::instant; }
    { use syndic_back_office::calendar::ledger_time; }
    { use syndic_back_office::calendar::local; }
    { use syndic_back_office::calendar::local_text; }
    { use syndic_back_office::calendar::moment; }
    { use syndic_back_office::calendar::note_zone; }
    { use syndic_back_office::calendar::paying_zone; }
    { use syndic_back_office::calendar::time_zone; }
    { use syndic_back_office::calendar; }
    { use syndic_back_office::clock::follow; }
    { use syndic_back_office::clock::now; }
    { use syndic_back_office::clock::valid_for; }
    { use syndic_back_office::clock; }
    { use syndic_back_office::coverage::missing_through; }
    { use syndic_back_office::coverage::none_visible; }
    { use syndic_back_office::coverage::not_in_history; }
    { use syndic_back_office::coverage::notes; }
    { use syndic_back_office::coverage::staleness; }
    { use syndic_back_office::coverage; }
    { use syndic_back_office::customers; }
    { use syndic_back_office::dossier::Dossier; }
    { use syndic_back_office::dossier::SEALED_FORMAT; }
    { use syndic_back_office::dossier::SealedDossier; }
    { use syndic_back_office::dossier::read_json; }
    { use syndic_back_office::dossier::write_private; }
    { use syndic_back_office::dossier; }
    { use syndic_back_office::download::Download; }
    { use syndic_back_office::download; }
    { use syndic_back_office::duplicates::Checker; }
    { use syndic_back_office::duplicates::blinded::has_blinded_ids; }
    { use syndic_back_office::duplicates::blinded::remove_ids; }
    { use syndic_back_office::duplicates::blinded; }
    { use syndic_back_office::duplicates::finding; }
    { use syndic_back_office::duplicates::is_protected; }
    { use syndic_back_office::duplicates::knows_identities; }
    { use syndic_back_office::duplicates::payment_text; }
    { use syndic_back_office::duplicates::refusal; }
    { use syndic_back_office::duplicates::rows::Findings; }
    { use syndic_back_office::duplicates::rows; }
    { use syndic_back_office::duplicates::secret::check; }
    { use syndic_back_office::duplicates::secret::claim; }
    { use syndic_back_office::duplicates::secret::unsealed_row; }
    { use syndic_back_office::duplicates::secret; }
    { use syndic_back_office::duplicates::through_bank; }
    { use syndic_back_office::duplicates::used_keys; }
    { use syndic_back_office::duplicates; }
    { use syndic_back_office::exceptions::checks; }
    { use syndic_back_office::exceptions::list; }
    { use syndic_back_office::exceptions::recourse_claims; }
    { use syndic_back_office::exceptions::text; }
    { use syndic_back_office::exceptions; }
    { use syndic_back_office::failure::Exit::Deferred; }
    { use syndic_back_office::failure::Exit::Expired; }
    { use syndic_back_office::failure::Exit::Refused; }
    { use syndic_back_office::failure::Exit::Unknown; }
    { use syndic_back_office::failure::Exit::Unreachable; }
    { use syndic_back_office::failure::Exit::Usage; }
    { use syndic_back_office::failure::Exit; }
    { use syndic_back_office::failure::Failure; }
    { use syndic_back_office::failure::NEW_ID_HINT; }
    { use syndic_back_office::failure::OLD_NODE_HINT; }
    { use syndic_back_office::failure::Report; }
    { use syndic_back_office::failure::Unsaid::Everything; }
    { use syndic_back_office::failure::Unsaid::Nothing; }
    { use syndic_back_office::failure::Unsaid::Object; }
    { use syndic_back_office::failure::Unsaid::Words; }
    { use syndic_back_office::failure::Unsaid; }
    { use syndic_back_office::failure::needs_protocol_4; }
    { use syndic_back_office::failure::parse; }
    { use syndic_back_office::failure; }
    { use syndic_back_office::feedback::Display; }
    { use syndic_back_office::feedback::Meter; }
    { use syndic_back_office::feedback::Progress; }
    { use syndic_back_office::feedback::install; }
    { use syndic_back_office::feedback::note; }
    { use syndic_back_office::feedback; }
    { use syndic_back_office::interbank::books::Books; }
    { use syndic_back_office::interbank::books::Pass; }
    { use syndic_back_office::interbank::books; }
    { use syndic_back_office::interbank::direct::Reader; }
    { use syndic_back_office::interbank::direct::not_a_reader; }
    { use syndic_back_office::interbank::direct::not_shown; }
    { use syndic_back_office::interbank::direct::sealed_at; }
    { use syndic_back_office::interbank::direct; }
    { use syndic_back_office::interbank::history::Bundle; }
    { use syndic_back_office::interbank::history::Closed; }
    { use syndic_back_office::interbank::history::History; }
    { use syndic_back_office::interbank::history::clearing; }
    { use syndic_back_office::interbank::history::settlement_account; }
    { use syndic_back_office::interbank::history; }
    { use syndic_back_office::interbank::matching::Key; }
    { use syndic_back_office::interbank::matching::Matching; }
    { use syndic_back_office::interbank::matching::Period; }
    { use syndic_back_office::interbank::matching::Step::Open; }
    { use syndic_back_office::interbank::matching::Step::Ordered; }
    { use syndic_back_office::interbank::matching::Step::Paid; }
    { use syndic_back_office::interbank::matching::Step::Returned; }
    { use syndic_back_office::interbank::matching::Step::Settled; }
    { use syndic_back_office::interbank::matching::Step::Unpaid; }
    { use syndic_back_office::interbank::matching::Step; }
    { use syndic_back_office::interbank::matching::check_since; }
    { use syndic_back_office::interbank::matching; }
    { use syndic_back_office::interbank::report::PrivateTotals; }
    { use syndic_back_office::interbank::report::Report; }
    { use syndic_back_office::interbank::report::Totals; }
    { use syndic_back_office::interbank::report::add; }
    { use syndic_back_office::interbank::report; }
    { use syndic_back_office::interbank::shared::Anchors; }
    { use syndic_back_office::interbank::shared::Reader; }
    { use syndic_back_office::interbank::shared; }
    { use syndic_back_office::interbank; }
    { use syndic_back_office::moving::Keys; }
    { use syndic_back_office::moving::Move; }
    { use syndic_back_office::moving::Obstacles; }
    { use syndic_back_office::moving::Remaining; }
    { use syndic_back_office::moving; }
    { use syndic_back_office::names::NameArguments; }
    { use syndic_back_office::names::Names; }
    { use syndic_back_office::names; }
    { use syndic_back_office::naming::Directory; }
    { use syndic_back_office::naming::Part::Account; }
    { use syndic_back_office::naming::Part::Bank; }
    { use syndic_back_office::naming::Part; }
    { use syndic_back_office::naming::UNKNOWN_IBAN_HINT; }
    { use syndic_back_office::naming::check_spelling; }
    { use syndic_back_office::naming::is_like_iban; }
    { use syndic_back_office::naming::is_rounded; }
    { use syndic_back_office::naming; }
    { use syndic_back_office::obligations::Owed; }
    { use syndic_back_office::obligations::read; }
    { use syndic_back_office::obligations; }
    { use syndic_back_office::ordering::Payment; }
    { use syndic_back_office::ordering::Repeated; }
    { use syndic_back_office::ordering::state_of; }
    { use syndic_back_office::ordering; }
    { use syndic_back_office::outbound::Listed; }
    { use syndic_back_office::outbound::Outbound; }
    { use syndic_back_office::outbound::Proxies; }
    { use syndic_back_office::outbound::id_hint; }
    { use syndic_back_office::outbound::with_id_hint; }
    { use syndic_back_office::outbound; }
    { use syndic_back_office::outcomes::Made::Agreement; }
    { use syndic_back_office::outcomes::Made::Contract; }
    { use syndic_back_office::outcomes::Made::Module; }
    { use syndic_back_office::outcomes::Made; }
    { use syndic_back_office::outcomes::decision_text; }
    { use syndic_back_office::outcomes::short_meaning; }
    { use syndic_back_office::outcomes::told; }
    { use syndic_back_office::outcomes::word; }
    { use syndic_back_office::outcomes; }
    { use syndic_back_office::pay_file::accounts::Accounts; }
    { use syndic_back_office::pay_file::accounts::no_operator; }
    { use syndic_back_office::pay_file::accounts::payers_of; }
    { use syndic_back_office::pay_file::accounts; }
    { use syndic_back_office::pay_file::declared::Declared; }
    { use syndic_back_office::pay_file::declared::identify; }
    { use syndic_back_office::pay_file::declared::supplier_of; }
    { use syndic_back_office::pay_file::declared; }
    { use syndic_back_office::pay_file::forecast::Forecast; }
    { use syndic_back_office::pay_file::forecast::funding_stages; }
    { use syndic_back_office::pay_file::forecast::lacking_funds; }
    { use syndic_back_office::pay_file::forecast; }
    { use syndic_back_office::pay_file::input::DECLARE_HINT; }
    { use syndic_back_office::pay_file::input::Declaration; }
    { use syndic_back_office::pay_file::input::FileArguments; }
    { use syndic_back_office::pay_file::input::Input; }
    { use syndic_back_office::pay_file::input::Pays; }
    { use syndic_back_office::pay_file::input::Reading; }
    { use syndic_back_office::pay_file::input::SECRET_BYTES_MIN; }
    { use syndic_back_office::pay_file::input::period_of; }
    { use syndic_back_office::pay_file::input::save_layout; }
    { use syndic_back_office::pay_file::input; }
    { use syndic_back_office::pay_file::journal::Comparison; }
    { use syndic_back_office::pay_file::journal::Journal; }
    { use syndic_back_office::pay_file::journal::Noted; }
    { use syndic_back_office::pay_file::journal::Sending; }
    { use syndic_back_office::pay_file::journal; }
    { use syndic_back_office::pay_file::left_out::write; }
    { use syndic_back_office::pay_file::left_out; }
    { use syndic_back_office::pay_file::orders::Blinding; }
    { use syndic_back_office::pay_file::orders::Debit; }
    { use syndic_back_office::pay_file::orders::Execution; }
    { use syndic_back_office::pay_file::orders::Known; }
    { use syndic_back_office::pay_file::orders::Order; }
    { use syndic_back_office::pay_file::orders::OrderFile; }
    { use syndic_back_office::pay_file::orders::Routed; }
    { use syndic_back_office::pay_file::orders::read; }
    { use syndic_back_office::pay_file::orders::refused_as; }
    { use syndic_back_office::pay_file::orders; }
    { use syndic_back_office::pay_file::other_banks::check_internal_payees; }
    { use syndic_back_office::pay_file::other_banks::credited; }
    { use syndic_back_office::pay_file::other_banks::follow; }
    { use syndic_back_office::pay_file::other_banks::keep_final; }
    { use syndic_back_office::pay_file::other_banks::open_payees; }
    { use syndic_back_office::pay_file::other_banks; }
    { use syndic_back_office::pay_file::outcome::CANCELLED; }
    { use syndic_back_office::pay_file::outcome::Id; }
    { use syndic_back_office::pay_file::outcome::Outcome::InTransit; }
    { use syndic_back_office::pay_file::outcome::Outcome::Paid; }
    { use syndic_back_office::pay_file::outcome::Outcome::PaidBefore; }
    { use syndic_back_office::pay_file::outcome::Outcome::PaidOtherwise; }
    { use syndic_back_office::pay_file::outcome::Outcome::Pending; }
    { use syndic_back_office::pay_file::outcome::Outcome::Refused; }
    { use syndic_back_office::pay_file::outcome::Outcome::Returned; }
    { use syndic_back_office::pay_file::outcome::Outcome::Unknown; }
    { use syndic_back_office::pay_file::outcome::Outcome; }
    { use syndic_back_office::pay_file::outcome; }
    { use syndic_back_office::pay_file::outputs::Named; }
    { use syndic_back_office::pay_file::outputs::check; }
    { use syndic_back_office::pay_file::outputs; }
    { use syndic_back_office::pay_file::paid::Found; }
    { use syndic_back_office::pay_file::paid::Payments; }
    { use syndic_back_office::pay_file::paid; }
    { use syndic_back_office::pay_file::payees::PayeeCheckArguments; }
    { use syndic_back_office::pay_file::payees::PayeeFindings; }
    { use syndic_back_office::pay_file::payees::check_payees; }
    { use syndic_back_office::pay_file::payees::payee_bank; }
    { use syndic_back_office::pay_file::payees; }
    { use syndic_back_office::pay_file::payouts::Group; }
    { use syndic_back_office::pay_file::payouts::divide; }
    { use syndic_back_office::pay_file::payouts; }
    { use syndic_back_office::pay_file::pulls::Pulls; }
    { use syndic_back_office::pay_file::pulls::find_similar; }
    { use syndic_back_office::pay_file::pulls::merge; }
    { use syndic_back_office::pay_file::pulls::moved; }
    { use syndic_back_office::pay_file::pulls::paid_before; }
    { use syndic_back_office::pay_file::pulls; }
    { use syndic_back_office::pay_file::questions::Answer::Pay; }
    { use syndic_back_office::pay_file::questions::Answer::Same; }
    { use syndic_back_office::pay_file::questions::Answer; }
    { use syndic_back_office::pay_file::questions::Question; }
    { use syndic_back_office::pay_file::questions::Topic::Cancelled; }
    { use syndic_back_office::pay_file::questions::Topic::Edited; }
    { use syndic_back_office::pay_file::questions::Topic::Similar; }
    { use syndic_back_office::pay_file::questions::Topic; }
    { use syndic_back_office::pay_file::questions::read; }
    { use syndic_back_office::pay_file::questions::save; }
    { use syndic_back_office::pay_file::questions; }
    { use syndic_back_office::pay_file::report::HEADINGS; }
    { use syndic_back_office::pay_file::report::ResultFile; }
    { use syndic_back_office::pay_file::report::Summary; }
    { use syndic_back_office::pay_file::report::beside; }
    { use syndic_back_office::pay_file::report::partial; }
    { use syndic_back_office::pay_file::report::sum_up; }
    { use syndic_back_office::pay_file::report::totals; }
    { use syndic_back_office::pay_file::report::write_result; }
    { use syndic_back_office::pay_file::report; }
    { use syndic_back_office::pay_file::review::Style; }
    { use syndic_back_office::pay_file::review::has_news; }
    { use syndic_back_office::pay_file::review; }
    { use syndic_back_office::pay_file::routes::assign; }
    { use syndic_back_office::pay_file::routes::publish; }
    { use syndic_back_office::pay_file::routes::seal_with; }
    { use syndic_back_office::pay_file::routes; }
    { use syndic_back_office::pay_file::run::Clerk; }
    { use syndic_back_office::pay_file::run::Connect; }
    { use syndic_back_office::pay_file::run::Finished; }
    { use syndic_back_office::pay_file::run::PayFile; }
    { use syndic_back_office::pay_file::run::Purpose::Collect; }
    { use syndic_back_office::pay_file::run::Purpose::Pay; }
    { use syndic_back_office::pay_file::run::Purpose; }
    { use syndic_back_office::pay_file::run::rejection::Rejection; }
    { use syndic_back_office::pay_file::run::rejection; }
    { use syndic_back_office::pay_file::run::run; }
    { use syndic_back_office::pay_file::run::stored::StoredArguments; }
    { use syndic_back_office::pay_file::run::stored::execution; }
    { use syndic_back_office::pay_file::run::stored; }
    { use syndic_back_office::pay_file::run; }
    { use syndic_back_office::pay_file::sending::CHUNK_ORDERS; }
    { use syndic_back_office::pay_file::sending::Placed; }
    { use syndic_back_office::pay_file::sending::Sender; }
    { use syndic_back_office::pay_file::sending; }
    { use syndic_back_office::pay_file::status_report::Results; }
    { use syndic_back_office::pay_file::status_report; }
    { use syndic_back_office::pay_file::stored_files::FileSummary; }
    { use syndic_back_office::pay_file::stored_files::cancel_command; }
    { use syndic_back_office::pay_file::stored_files::checked_lines; }
    { use syndic_back_office::pay_file::stored_files::comparing::Row; }
    { use syndic_back_office::pay_file::stored_files::comparing::Wanted; }
    { use syndic_back_office::pay_file::stored_files::comparing; }
    { use syndic_back_office::pay_file::stored_files::deliveries; }
    { use syndic_back_office::pay_file::stored_files::lines_text; }
    { use syndic_back_office::pay_file::stored_files::list; }
    { use syndic_back_office::pay_file::stored_files::note_paid; }
    { use syndic_back_office::pay_file::stored_files::rejection; }
    { use syndic_back_office::pay_file::stored_files::storing::Stored; }
    { use syndic_back_office::pay_file::stored_files::storing::Storer; }
    { use syndic_back_office::pay_file::stored_files::storing; }
    { use syndic_back_office::pay_file::stored_files; }
    { use syndic_back_office::pay_file; }
    { use syndic_back_office::reading::DOCUMENT_BYTES_MAX; }
    { use syndic_back_office::reading::SMALL_BYTES_MAX; }
    { use syndic_back_office::reading::bytes; }
    { use syndic_back_office::reading::proof; }
    { use syndic_back_office::reading::text; }
    { use syndic_back_office::reading; }
    { use syndic_back_office::reconcile::Origin::Line; }
    { use syndic_back_office::reconcile::Origin::Payment; }
    { use syndic_back_office::reconcile::Origin; }
    { use syndic_back_office::reconcile::Record; }
    { use syndic_back_office::reconcile::balances::Balance; }
    { use syndic_back_office::reconcile::balances::Comparison; }
    { use syndic_back_office::reconcile::balances::History; }
    { use syndic_back_office::reconcile::balances::Holding; }
    { use syndic_back_office::reconcile::balances::Moment::Carried; }
    { use syndic_back_office::reconcile::balances::Moment::Closing; }
    { use syndic_back_office::reconcile::balances::Moment::Interim; }
    { use syndic_back_office::reconcile::balances::Moment::Opening; }
    { use syndic_back_office::reconcile::balances::Moment::Running; }
    { use syndic_back_office::reconcile::balances::Moment; }
    { use syndic_back_office::reconcile::balances::align_openings; }
    { use syndic_back_office::reconcile::balances::keep_comparable; }
    { use syndic_back_office::reconcile::balances; }
    { use syndic_back_office::reconcile::books::Books; }
    { use syndic_back_office::reconcile::books::BooksArguments; }
    { use syndic_back_office::reconcile::books::Skipped; }
    { use syndic_back_office::reconcile::books::WrongTotal; }
    { use syndic_back_office::reconcile::books::columns::named_column; }
    { use syndic_back_office::reconcile::books::columns; }
    { use syndic_back_office::reconcile::books; }
    { use syndic_back_office::reconcile::claims::Claim; }
    { use syndic_back_office::reconcile::claims::contradicted; }
    { use syndic_back_office::reconcile::claims; }
    { use syndic_back_office::reconcile::ledger::Ledger; }
    { use syndic_back_office::reconcile::ledger::Request; }
    { use syndic_back_office::reconcile::ledger::Side::Credits; }
    { use syndic_back_office::reconcile::ledger::Side::Debits; }
    { use syndic_back_office::reconcile::ledger::Side; }
    { use syndic_back_office::reconcile::ledger; }
    { use syndic_back_office::reconcile::matching::By::AmountAndDate; }
    { use syndic_back_office::reconcile::matching::By::Nothing; }
    { use syndic_back_office::reconcile::matching::By::Reference; }
    { use syndic_back_office::reconcile::matching::By::Sum; }
    { use syndic_back_office::reconcile::matching::By::Text; }
    { use syndic_back_office::reconcile::matching::By; }
    { use syndic_back_office::reconcile::matching::Kind::Ambiguous; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentAccount; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentAmount; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentBalance; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentCounterparty; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentDate; }
    { use syndic_back_office::reconcile::matching::Kind::DifferentReference; }
    { use syndic_back_office::reconcile::matching::Kind::Duplicate; }
    { use syndic_back_office::reconcile::matching::Kind::Matched; }
    { use syndic_back_office::reconcile::matching::Kind::OnlyInBooks; }
    { use syndic_back_office::reconcile::matching::Kind::OnlyOnLedger; }
    { use syndic_back_office::reconcile::matching::Kind; }
    { use syndic_back_office::reconcile::matching::Matching; }
    { use syndic_back_office::reconcile::matching::Rules; }
    { use syndic_back_office::reconcile::matching::reconcile; }
    { use syndic_back_office::reconcile::matching; }
    { use syndic_back_office::reconcile::parties::Parties; }
    { use syndic_back_office::reconcile::parties::Party; }
    { use syndic_back_office::reconcile::parties::has_iban; }
    { use syndic_back_office::reconcile::parties; }
    { use syndic_back_office::reconcile::references::Key; }
    { use syndic_back_office::reconcile::references::References; }
    { use syndic_back_office::reconcile::references::Texts; }
    { use syndic_back_office::reconcile::references::key; }
    { use syndic_back_office::reconcile::references; }
    { use syndic_back_office::reconcile::report::Report; }
    { use syndic_back_office::reconcile::report::Style; }
    { use syndic_back_office::reconcile::report; }
    { use syndic_back_office::reconcile::signs::hint; }
    { use syndic_back_office::reconcile::signs::opposites; }
    { use syndic_back_office::reconcile::signs; }
    { use syndic_back_office::reconcile::states::Reversal; }
    { use syndic_back_office::reconcile::states::not_returned; }
    { use syndic_back_office::reconcile::states::reversals; }
    { use syndic_back_office::reconcile::states; }
    { use syndic_back_office::reconcile; }
    { use syndic_back_office::review::Plan; }
    { use syndic_back_office::review::advice; }
    { use syndic_back_office::review::findings; }
    { use syndic_back_office::review::text; }
    { use syndic_back_office::review::verdict; }
    { use syndic_back_office::review; }
    { use syndic_back_office::sealing::Details; }
    { use syndic_back_office::sealing::Payment; }
    { use syndic_back_office::sealing::keys_of; }
    { use syndic_back_office::sealing; }
    { use syndic_back_office::search_index::each_booking; }
    { use syndic_back_office::search_index::when_indexed; }
    { use syndic_back_office::search_index; }
    { use syndic_back_office::sending::instructions_of; }
    { use syndic_back_office::sending::send; }
    { use syndic_back_office::sending::send_all; }
    { use syndic_back_office::sending::visible; }
    { use syndic_back_office::sending; }
    { use syndic_back_office::signing_key::Derivation; }
    { use syndic_back_office::signing_key::PresentKey; }
    { use syndic_back_office::signing_key::Sign; }
    { use syndic_back_office::signing_key::SigningKey::Absent; }
    { use syndic_back_office::signing_key::SigningKey::Present; }
    { use syndic_back_office::signing_key::SigningKey; }
    { use syndic_back_office::signing_key::random; }
    { use syndic_back_office::signing_key::secret_of; }
    { use syndic_back_office::signing_key; }
    { use syndic_back_office::statement::Anchor; }
    { use syndic_back_office::statement::BalanceEvidence; }
    { use syndic_back_office::statement::Evidence; }
    { use syndic_back_office::statement::FORMAT; }
    { use syndic_back_office::statement::Section; }
    { use syndic_back_office::statement::Statement; }
    { use syndic_back_office::statement::bai2; }
    { use syndic_back_office::statement::fetching::Request; }
    { use syndic_back_office::statement::fetching; }
    { use syndic_back_office::statement::formats::headings; }
    { use syndic_back_office::statement::formats; }
    { use syndic_back_office::statement::presenting::Background; }
    { use syndic_back_office::statement::presenting::Exchange; }
    { use syndic_back_office::statement::presenting::Line; }
    { use syndic_back_office::statement::presenting::Part; }
    { use syndic_back_office::statement::presenting::Presented; }
    { use syndic_back_office::statement::presenting; }
    { use syndic_back_office::statement::verifying::TrustAnchors; }
    { use syndic_back_office::statement::verifying::Unproven::False; }
    { use syndic_back_office::statement::verifying::Unproven::Undecided; }
    { use syndic_back_office::statement::verifying::Unproven; }
    { use syndic_back_office::statement::verifying::drop_inherited_ids; }
    { use syndic_back_office::statement::verifying::provided_credits; }
    { use syndic_back_office::statement::verifying::recoveries; }
    { use syndic_back_office::statement::verifying::verify; }
    { use syndic_back_office::statement::verifying; }
    { use syndic_back_office::statement; }
    { use syndic_back_office::statuses::Statuses; }
    { use syndic_back_office::statuses::Unreceived; }
    { use syndic_back_office::statuses::describe; }
    { use syndic_back_office::statuses::is_unknown_route; }
    { use syndic_back_office::statuses::list; }
    { use syndic_back_office::statuses::of; }
    { use syndic_back_office::statuses::undone; }
    { use syndic_back_office::statuses; }
    { use syndic_back_office::tables::read_pairs; }
    { use syndic_back_office::tables::selection::ColumnArguments; }
    { use syndic_back_office::tables::selection::Selection; }
    { use syndic_back_office::tables::selection; }
    { use syndic_back_office::tables::source::Source; }
    { use syndic_back_office::tables::source::guessed_text; }
    { use syndic_back_office::tables::source::read; }
    { use syndic_back_office::tables::source::readings; }
    { use syndic_back_office::tables::source; }
    { use syndic_back_office::tables::text::table; }
    { use syndic_back_office::tables::text::text; }
    { use syndic_back_office::tables::text; }
    { use syndic_back_office::tables::workbook::Cell::Amount; }
    { use syndic_back_office::tables::workbook::Cell::Text; }
    { use syndic_back_office::tables::workbook::Cell; }
    { use syndic_back_office::tables::workbook::SheetWriter; }
    { use syndic_back_office::tables::workbook::WorkbookWriter; }
    { use syndic_back_office::tables::workbook::bytes_of; }
    { use syndic_back_office::tables::workbook; }
    { use syndic_back_office::tables; }
    { use syndic_back_office::terms::Names; }
    { use syndic_back_office::terms::SIGNING_PERIOD; }
    { use syndic_back_office::terms::TimeValue; }
    { use syndic_back_office::terms::agreement::File; }
    { use syndic_back_office::terms::agreement; }
    { use syndic_back_office::terms::bounded; }
    { use syndic_back_office::terms::fault; }
    { use syndic_back_office::terms::money_parts; }
    { use syndic_back_office::terms::read; }
    { use syndic_back_office::terms::read_bytes; }
    { use syndic_back_office::terms::time_or_duration; }
    { use syndic_back_office::terms::value; }
    { use syndic_back_office::terms; }
}
fn syndic_bank_store() {
}
fn syndic_blake3() {
}
fn syndic_cli() {
}
fn syndic_client() {
    let _ = syndic_client::client::Client::directed_file;
    let _ = syndic_client::client::Client::directed_files;
    let _ = syndic_client::client::Client::exceptions;
    let _ = syndic_client::client::Client::file_review;
    let _ = syndic_client::client::Client::get_order;
    let _ = syndic_client::client::Client::identified_lines;
    let _ = syndic_client::client::Client::locate_payees;
    let _ = syndic_client::client::Client::outcomes_of;
    let _ = syndic_client::client::Client::refund_order;
    let _ = syndic_client::client::Client::review;
    let _ = syndic_client::client::Client::seats;
    let _ = syndic_client::tasks::Call::for_order;
    let _ = syndic_client::tasks::Pay::allow_similar;
    let _ = syndic_client::tasks::Pay::invoice;
    let _ = syndic_client::tasks::Pay::part;
    let _ = syndic_client::tasks::Pay::supplier;
    let _ = syndic_client::tasks::Pay::to_bank;
    let _ = syndic_client::tasks::PayOut::to_bank;
    let _ = syndic_client::tasks::RefundOrder::amount;
    let _ = syndic_client::tasks::RefundOrder::new;
    let _ = syndic_client::tasks::Request::accept_vouchers;
    let _ = syndic_client::tasks::Request::arrears;
    let _ = syndic_client::tasks::Request::order;
    let _ = syndic_client::tasks::Request::time_zone;
    let _ = syndic_client::tasks::Split::to_bank;
    let _ = |value: syndic_client::tasks::AccountEvent| matches!(value, syndic_client::tasks::AccountEvent { cursor: _, transaction: _, height: _, time: _, entries: _, actions: _, unsealed: _, .. });
    let _ = |value: syndic_client::tasks::Entry| matches!(value, syndic_client::tasks::Entry { payment: _, transaction: _, time: _, asset: _, amount: _, balance: _, kind: _, counterparty: _, end_to_end_id: _, remittance: _, returns: _, unsealed: _, .. });
    let _ = |value: syndic_client::tasks::MandateInfo| matches!(value, syndic_client::tasks::MandateInfo { status: _, asset: _, max_amount: _, max_per_month: _, payees: _, purpose: _, until: _, last_collected: _, period: _, period_start: _, period_end: _, left: _, arrears: _, .. });
    let _ = |value: syndic_client::tasks::OrderState| matches!(value, syndic_client::tasks::OrderState { status: _, request: _, link: _, amount: _, payer: _, payment: _, held: _, paid: _, refunded: _, refundable: _, .. });
    let _ = |value: syndic_client::tasks::PayOut| matches!(value, syndic_client::tasks::PayOut { payer: _, asset: _, lines: _, to_bank: _, .. });
    let _ = |value: syndic_client::tasks::Pay| matches!(value, syndic_client::tasks::Pay { payer: _, payee: _, asset: _, amount: _, remittance: _, end_to_end_id: _, payee_name: _, payer_name: _, to_bank: _, invoice: _, supplier: _, part: _, allow_similar: _, .. });
    let _ = |value: syndic_client::tasks::RefundOrder| matches!(value, syndic_client::tasks::RefundOrder { payee: _, order: _, amount: _, .. });
    let _ = |value: syndic_client::tasks::RequestResult| matches!(value, syndic_client::tasks::RequestResult { result: _, request: _, link: _, status: _, .. });
    let _ = |value: syndic_client::tasks::Request| matches!(value, syndic_client::tasks::Request { payee: _, reference: _, asset: _, amount: _, note: _, return_url: _, valid_for: _, order: _, time_zone: _, arrears: _, accept_vouchers: _, .. });
    let _ = |value: syndic_client::tasks::Split| matches!(value, syndic_client::tasks::Split { payer: _, asset: _, parts: _, remittance: _, end_to_end_id: _, to_bank: _, .. });
    let _ = |value: syndic_client::tasks::TaskResult| matches!(value, syndic_client::tasks::TaskResult { outcome: _, transaction: _, height: _, code: _, message: _, details_known: _, differs: _, findings: _, .. });
    { use syndic_client::tasks::OrderState; }
    { use syndic_client::tasks::RefundOrder; }
}
fn syndic_consensus() {
    let _ = syndic_consensus::agreement::Simplex::set_distance;
    let _ = syndic_consensus::distance::Distance::RELAYED;
    let _ = syndic_consensus::distance::Distance::direct;
    let _ = syndic_consensus::distance::Distance::is_long;
    let _ = syndic_consensus::distance::Distance::round_trip;
    let _ = syndic_consensus::distance::Distance::seal_interval;
    let _ = syndic_consensus::distance::Distance::suitable_parameters;
    { use syndic_consensus::distance::Distance; }
    { use syndic_consensus::distance; }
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
    { use syndic_node_core::context::health::has_epoch_just_begun; }
}
fn syndic_payment_files() {
}
fn syndic_payment_files_wasm() {
}
fn syndic_pkcs11() {
}
fn syndic_postgres() {
}
fn syndic_rules() {
    let _ = syndic_rules::assets::Decimals::of;
    let _ = syndic_rules::assets::Decimals::text;
    let _ = syndic_rules::direct::SealedLines::behind;
    let _ = syndic_rules::direct::SealedLines::new;
    let _ = syndic_rules::exceptions::Wanted::period;
    let _ = syndic_rules::exceptions::checks::Reliance::exception;
    let _ = syndic_rules::outstanding::Group::name;
    let _ = syndic_rules::outstanding::Group::text;
    let _ = syndic_rules::period::Days::query;
    let _ = syndic_rules::period::Zone::date;
    let _ = syndic_rules::period::Zone::end;
    let _ = syndic_rules::period::Zone::offset;
    let _ = syndic_rules::period::Zone::start;
    let _ = syndic_rules::period::Zone::text;
    let _ = syndic_rules::reach::Resolver::locate;
    let _ = syndic_rules::reach::Resolver::new;
    let _ = syndic_rules::return_plan::ReturnPlan::instructions;
    let _ = syndic_rules::returns::Exchanged::attempts;
    let _ = syndic_rules::returns::Exchanged::command_for;
    let _ = syndic_rules::returns::Exchanged::refund_of;
    let _ = syndic_rules::returns::Exchanged::refund_to_return;
    let _ = syndic_rules::returns::Exchanged::returns_named;
    let _ = syndic_rules::source::Error::is_lasting;
    let _ = syndic_rules::source::Error::status;
    let _ = syndic_rules::statuses::Statuses::add;
    let _ = syndic_rules::statuses::Statuses::by_instruction;
    let _ = |value: syndic_rules::assets::Decimals| matches!(value, syndic_rules::assets::Decimals { 0: _, .. });
    let _ = |value: syndic_rules::exceptions::Wanted| matches!(value, syndic_rules::exceptions::Wanted { owner: _, first: _, last: _, zone: _, unseal: _, .. });
    let _ = |value: syndic_rules::exceptions::checks::Original| matches!(value, syndic_rules::exceptions::checks::Original::Expired { 0: _, .. });
    let _ = |value: syndic_rules::exceptions::checks::Original| matches!(value, syndic_rules::exceptions::checks::Original::Recorded { 0: _, .. });
    let _ = |value: syndic_rules::exceptions::checks::Original| matches!(value, syndic_rules::exceptions::checks::Original::Revoked { 0: _, .. });
    let _ = |value: syndic_rules::exceptions::checks::Reliance| matches!(value, syndic_rules::exceptions::checks::Reliance { account: _, on: _, copy: _, original: _, attester: _, is_closed: _, is_withdrawn: _, .. });
    let _ = |value: syndic_rules::outstanding::Group| matches!(value, syndic_rules::outstanding::Group { first: _, all: _, .. });
    let _ = |value: syndic_rules::period::Days| matches!(value, syndic_rules::period::Days { first: _, last: _, zone: _, .. });
    let _ = |value: syndic_rules::period::Zone| matches!(value, syndic_rules::period::Zone { name: _, zone: _, .. });
    let _ = |value: syndic_rules::return_plan::FailedAttempt| matches!(value, syndic_rules::return_plan::FailedAttempt { transaction: _, refund: _, reason_code: _, .. });
    let _ = |value: syndic_rules::return_plan::PlanError| matches!(value, syndic_rules::return_plan::PlanError::Several { 0: _, .. });
    let _ = |value: syndic_rules::return_plan::PlanError| matches!(value, syndic_rules::return_plan::PlanError::Unread { 0: _, .. });
    let _ = |value: syndic_rules::return_plan::ReturnPlan| matches!(value, syndic_rules::return_plan::ReturnPlan { original: _, rest: _, key: _, fingerprint: _, instruction: _, is_resent: _, failures: _, .. });
    let _ = |value: syndic_rules::returns::Exchanged| matches!(value, syndic_rules::returns::Exchanged { 0: _, .. });
    let _ = |value: syndic_rules::review::Plan| matches!(value, syndic_rules::review::Plan { instructions: _, payments: _, signers: _, overrides: _, .. });
    let _ = |value: syndic_rules::sales::PeriodError| matches!(value, syndic_rules::sales::PeriodError { field: _, reason: _, .. });
    let _ = |value: syndic_rules::source::Error| matches!(value, syndic_rules::source::Error::HiddenCollection { 0: _, .. });
    let _ = |value: syndic_rules::source::Error| matches!(value, syndic_rules::source::Error::Invalid { 0: _, .. });
    let _ = |value: syndic_rules::source::Error| matches!(value, syndic_rules::source::Error::NoAnswer { 0: _, .. });
    let _ = |value: syndic_rules::source::Error| matches!(value, syndic_rules::source::Error::Refused { 0: _, .. });
    let _ = |value: syndic_rules::source::Head| matches!(value, syndic_rules::source::Head { chain: _, time: _, protocol: _, is_current: _, .. });
    let _ = |value: syndic_rules::statuses::Statuses| matches!(value, syndic_rules::statuses::Statuses { payments: _, missing_through: _, is_unsupported: _, .. });
    let _ = |value: syndic_rules::tenders::ChoiceError| matches!(value, syndic_rules::tenders::ChoiceError::SameGroup { 0: _, .. });
    let _ = |value: syndic_rules::tenders::ChoiceError| matches!(value, syndic_rules::tenders::ChoiceError::TooFew { 0: _, .. });
    let _ = |value: syndic_rules::tenders::ChoiceError| matches!(value, syndic_rules::tenders::ChoiceError::Worthless { 0: _, .. });
    let _ = |value: syndic_rules::tenders::Held| matches!(value, syndic_rules::tenders::Held { asset: _, name: _, terms: _, available: _, .. });
    { use syndic_rules::assets::Decimals; }
    { use syndic_rules::assets; }
    { use syndic_rules::direct::HOW_TO_UNSEAL; }
    { use syndic_rules::direct::SealedLines; }
    { use syndic_rules::direct::UNNAMED; }
    { use syndic_rules::direct::is_direct_credit; }
    { use syndic_rules::direct::unnamed; }
    { use syndic_rules::direct; }
    { use syndic_rules::exceptions::Unseal; }
    { use syndic_rules::exceptions::Wanted; }
    { use syndic_rules::exceptions::approval_command; }
    { use syndic_rules::exceptions::checks::Original::Expired; }
    { use syndic_rules::exceptions::checks::Original::Missing; }
    { use syndic_rules::exceptions::checks::Original::Recorded; }
    { use syndic_rules::exceptions::checks::Original::Revoked; }
    { use syndic_rules::exceptions::checks::Original; }
    { use syndic_rules::exceptions::checks::Reliance; }
    { use syndic_rules::exceptions::checks::of_expired; }
    { use syndic_rules::exceptions::checks; }
    { use syndic_rules::exceptions::is_abandoned; }
    { use syndic_rules::exceptions::joined; }
    { use syndic_rules::exceptions::list; }
    { use syndic_rules::exceptions; }
    { use syndic_rules::findings::NOT_CHECKED; }
    { use syndic_rules::findings::after_failed_return; }
    { use syndic_rules::findings::after_return; }
    { use syndic_rules::findings::obstacle_text; }
    { use syndic_rules::findings::payee_unknown; }
    { use syndic_rules::findings; }
    { use syndic_rules::outgoing::search; }
    { use syndic_rules::outgoing; }
    { use syndic_rules::outstanding::Group; }
    { use syndic_rules::outstanding::demand; }
    { use syndic_rules::outstanding::groups; }
    { use syndic_rules::outstanding::is_authorised; }
    { use syndic_rules::outstanding::sender; }
    { use syndic_rules::outstanding::tracked; }
    { use syndic_rules::outstanding; }
    { use syndic_rules::period::Days; }
    { use syndic_rules::period::Zone; }
    { use syndic_rules::period::local; }
    { use syndic_rules::period::time_zone; }
    { use syndic_rules::period; }
    { use syndic_rules::points::POINTS_PERIOD; }
    { use syndic_rules::points::Rules; }
    { use syndic_rules::points::purchases; }
    { use syndic_rules::points::read_rule; }
    { use syndic_rules::points::rule_document; }
    { use syndic_rules::points::set_off; }
    { use syndic_rules::points; }
    { use syndic_rules::quoting::path; }
    { use syndic_rules::quoting::word; }
    { use syndic_rules::quoting; }
    { use syndic_rules::reach::Resolver; }
    { use syndic_rules::reach; }
    { use syndic_rules::recourse::claims; }
    { use syndic_rules::recourse; }
    { use syndic_rules::return_plan::FailedAttempt; }
    { use syndic_rules::return_plan::PlanError::InvalidId; }
    { use syndic_rules::return_plan::PlanError::Several; }
    { use syndic_rules::return_plan::PlanError::Unknown; }
    { use syndic_rules::return_plan::PlanError::Unread; }
    { use syndic_rules::return_plan::PlanError; }
    { use syndic_rules::return_plan::ReturnPlan; }
    { use syndic_rules::return_plan::plan; }
    { use syndic_rules::return_plan; }
    { use syndic_rules::returns::Exchanged; }
    { use syndic_rules::returns::uetr_of; }
    { use syndic_rules::returns; }
    { use syndic_rules::review::Plan; }
    { use syndic_rules::review::review; }
    { use syndic_rules::review::unreviewed; }
    { use syndic_rules::review; }
    { use syndic_rules::sales::PeriodError; }
    { use syndic_rules::sales::cards_sold; }
    { use syndic_rules::sales::gross_of; }
    { use syndic_rules::sales::period; }
    { use syndic_rules::sales::steps; }
    { use syndic_rules::sales::totals; }
    { use syndic_rules::sales; }
    { use syndic_rules::source::Error::HiddenCollection; }
    { use syndic_rules::source::Error::Invalid; }
    { use syndic_rules::source::Error::MissingHistory; }
    { use syndic_rules::source::Error::NoAnswer; }
    { use syndic_rules::source::Error::NotPrivate; }
    { use syndic_rules::source::Error::Refused; }
    { use syndic_rules::source::Error; }
    { use syndic_rules::source::Head; }
    { use syndic_rules::source::Result; }
    { use syndic_rules::source::Source; }
    { use syndic_rules::source; }
    { use syndic_rules::statuses::Statuses; }
    { use syndic_rules::statuses::describe; }
    { use syndic_rules::statuses::of; }
    { use syndic_rules::statuses; }
    { use syndic_rules::tenders::ChoiceError::SameGroup; }
    { use syndic_rules::tenders::ChoiceError::TooFew; }
    { use syndic_rules::tenders::ChoiceError::Worthless; }
    { use syndic_rules::tenders::ChoiceError; }
    { use syndic_rules::tenders::Held; }
    { use syndic_rules::tenders::refundable; }
    { use syndic_rules::tenders::share_refund; }
    { use syndic_rules::tenders::split; }
    { use syndic_rules::tenders; }
}
fn syndic_service() {
    let _ = syndic_service::Service::account;
    let _ = syndic_service::Service::account_state;
    let _ = syndic_service::Service::admit;
    let _ = syndic_service::Service::asset_refusal;
    let _ = syndic_service::Service::await_current;
    let _ = syndic_service::Service::await_outcome;
    let _ = syndic_service::Service::await_outcomes;
    let _ = syndic_service::Service::bank;
    let _ = syndic_service::Service::check_gateway_accounts;
    let _ = syndic_service::Service::check_keys;
    let _ = syndic_service::Service::check_payments;
    let _ = syndic_service::Service::check_returns;
    let _ = syndic_service::Service::content_of;
    let _ = syndic_service::Service::contents_of;
    let _ = syndic_service::Service::decimals_of;
    let _ = syndic_service::Service::executed_after;
    let _ = syndic_service::Service::executed_block;
    let _ = syndic_service::Service::explain_authority;
    let _ = syndic_service::Service::fees;
    let _ = syndic_service::Service::find;
    let _ = syndic_service::Service::find_account;
    let _ = syndic_service::Service::history_hiding;
    let _ = syndic_service::Service::indexed;
    let _ = syndic_service::Service::indexed_store;
    let _ = syndic_service::Service::label_of;
    let _ = syndic_service::Service::line_of;
    let _ = syndic_service::Service::locate;
    let _ = syndic_service::Service::meaning_of;
    let _ = syndic_service::Service::new;
    let _ = syndic_service::Service::note_validity;
    let _ = syndic_service::Service::order;
    let _ = syndic_service::Service::outstanding;
    let _ = syndic_service::Service::pending;
    let _ = syndic_service::Service::prune_index;
    let _ = syndic_service::Service::rejection;
    let _ = syndic_service::Service::review_file;
    let _ = syndic_service::Service::with_first_payment;
    let _ = syndic_service::Service::with_own_queues;
    let _ = syndic_service::access::caller::Caller::check_transaction;
    let _ = syndic_service::access::caller::Caller::is_anonymous;
    let _ = syndic_service::access::caller::Caller::status;
    let _ = syndic_service::access::caller::Role::ALL;
    let _ = syndic_service::access::caller::Scope::accounts;
    let _ = syndic_service::access::caller::Scope::check;
    let _ = syndic_service::access::caller::Scope::covers;
    let _ = syndic_service::access::caller::Scope::events;
    let _ = syndic_service::access::caller::Scope::has;
    let _ = syndic_service::access::caller::Scope::has_named;
    let _ = syndic_service::access::caller::Scope::is_all;
    let _ = syndic_service::access::caller::Scope::is_concerned_by;
    let _ = syndic_service::access::caller::Scope::kinds;
    let _ = syndic_service::access::caller::Scope::meaning;
    let _ = syndic_service::access::caller::Scope::payments;
    let _ = syndic_service::access::caller::Scope::refusal;
    let _ = syndic_service::access::caller::Scope::sees_applied_instructions;
    let _ = syndic_service::access::caller::Scope::sees_content;
    let _ = syndic_service::access::caller::Scope::sees_instructions;
    let _ = syndic_service::access::caller::Scope::sees_receipt;
    let _ = syndic_service::admission::paid_orders::OrderReader::explain;
    let _ = syndic_service::admission::paid_orders::OrderReader::explain_problem;
    let _ = syndic_service::admission::paid_orders::OrderReader::new;
    let _ = syndic_service::admission::paid_orders::Orders::of;
    let _ = syndic_service::admission::paid_orders::Orders::signed;
    let _ = syndic_service::banks::gateways::Gateways::fault;
    let _ = syndic_service::banks::gateways::Gateways::of;
    let _ = syndic_service::banks::gateways::Gateways::of_core;
    let _ = syndic_service::cases::entry::Entry::holder;
    let _ = syndic_service::cases::entry::Entry::into_row;
    let _ = syndic_service::cases::entry::Entry::reference;
    let _ = syndic_service::cases::follow::Coverage::gap;
    let _ = syndic_service::cases::steps::Applied::claims;
    let _ = syndic_service::cases::steps::Applied::signer;
    let _ = syndic_service::duplicates::order_keys::UsedKey::of;
    let _ = syndic_service::failure::Failure::expired;
    let _ = syndic_service::failure::Failure::with_status;
    let _ = syndic_service::history::block_cache::ExecutedBlock::receipt;
    let _ = syndic_service::history::bookings::BookingReader::block;
    let _ = syndic_service::history::bookings::BookingReader::new;
    let _ = syndic_service::history::bookings::Posted::movements;
    let _ = syndic_service::history::bookings::Posted::payments;
    let _ = syndic_service::history::bookings::Posted::record;
    let _ = syndic_service::history::bookings::Posted::unsealed;
    let _ = syndic_service::history::content::BatchReader::batch;
    let _ = syndic_service::history::content::BatchReader::instructions;
    let _ = syndic_service::history::content::BatchReader::new;
    let _ = syndic_service::history::content::BatchReader::transaction;
    let _ = syndic_service::history::governance::History::is_void;
    let _ = syndic_service::history::governance::History::last_parameter_change;
    let _ = syndic_service::history::governance::History::parameters;
    let _ = syndic_service::history::governance::History::read;
    let _ = syndic_service::history::governance::History::stake;
    let _ = syndic_service::history::outcome::Validities::note;
    let _ = syndic_service::limits::eviction::Places::enter;
    let _ = syndic_service::limits::eviction::Places::oldest_goes;
    let _ = syndic_service::limits::readiness::Readiness::judge;
    let _ = syndic_service::limits::readiness::Readiness::new;
    let _ = syndic_service::reports::bookings::Search::heights;
    let _ = syndic_service::reports::bookings::Search::is_new;
    let _ = syndic_service::reports::bookings::Search::new;
    let _ = syndic_service::reports::bookings::Search::party;
    let _ = syndic_service::reports::bookings::Search::places;
    let _ = syndic_service::reports::bookings::Search::shows;
    let _ = syndic_service::state::account_index::AccountIndex::accounts;
    let _ = syndic_service::state::leaders::Leaders::of;
    let _ = syndic_service::state::ledger_view::LedgerView::of;
    let _ = syndic_service::statuses::outstanding::Filter::matches;
    let _ = syndic_service::statuses::outstanding::Filter::sent;
    let _ = |value: syndic_service::DiskCache| matches!(value, syndic_service::DiskCache { 0: _, .. });
    let _ = |value: syndic_service::Service| matches!(value, syndic_service::Service { shared: _, gateways: _, unsealer: _, audits: _, event_streams: _, streams: _, downloads: _, batches: _, singles: _, waits: _, recovery_waits: _, validities: _, executed: _, leaders: _, accounts: _, search: _, bank_store: _, last_way: _, disk: _, readiness: _, .. });
    let _ = |value: syndic_service::access::caller::Caller| matches!(value, syndic_service::access::caller::Caller { role: _, scope: _, .. });
    let _ = |value: syndic_service::access::caller::Scope| matches!(value, syndic_service::access::caller::Scope::Accounts { 0: _, .. });
    let _ = |value: syndic_service::access::caller::Scope| matches!(value, syndic_service::access::caller::Scope::Institution { 0: _, .. });
    let _ = |value: syndic_service::admission::Candidate| matches!(value, syndic_service::admission::Candidate::Signed { 0: _, .. });
    let _ = |value: syndic_service::admission::Candidate| matches!(value, syndic_service::admission::Candidate::Unsigned { 0: _, .. });
    let _ = |value: syndic_service::admission::NotAdmitted| matches!(value, syndic_service::admission::NotAdmitted::OutOfScope { 0: _, .. });
    let _ = |value: syndic_service::admission::NotAdmitted| matches!(value, syndic_service::admission::NotAdmitted::UnknownPayment { 0: _, .. });
    let _ = |value: syndic_service::admission::NotAdmitted| matches!(value, syndic_service::admission::NotAdmitted::Withheld { 0: _, .. });
    let _ = |value: syndic_service::banks::gateways::Forwarded| matches!(value, syndic_service::banks::gateways::Forwarded { path: _, body: _, height: _, .. });
    let _ = |value: syndic_service::cases::checks::Verified| matches!(value, syndic_service::cases::checks::Verified { id: _, .. });
    let _ = |value: syndic_service::cases::entry::Entry| matches!(value, syndic_service::cases::entry::Entry { id: _, key: _, content: _, received: _, expires: _, .. });
    let _ = |value: syndic_service::cases::follow::Coverage| matches!(value, syndic_service::cases::follow::Coverage::Lacking { 0: _, .. });
    let _ = |value: syndic_service::cases::outcome::Verdict| matches!(value, syndic_service::cases::outcome::Verdict::CarriedOut { 0: _, .. });
    let _ = |value: syndic_service::cases::status::Progress| matches!(value, syndic_service::cases::status::Progress::Approved { 0: _, .. });
    let _ = |value: syndic_service::cases::status::Progress| matches!(value, syndic_service::cases::status::Progress::Declined { 0: _, 1: _, .. });
    let _ = |value: syndic_service::cases::steps::Applied| matches!(value, syndic_service::cases::steps::Applied { height: _, time: _, content: _, receipt: _, .. });
    let _ = |value: syndic_service::duplicates::order_keys::UsedKey| matches!(value, syndic_service::duplicates::order_keys::UsedKey { payment: _, until: _, paid: _, identity: _, .. });
    let _ = |value: syndic_service::failure::Failure| matches!(value, syndic_service::failure::Failure { 0: _, .. });
    let _ = |value: syndic_service::history::block_cache::ExecutedBlock| matches!(value, syndic_service::history::block_cache::ExecutedBlock { block: _, digest: _, receipts: _, .. });
    let _ = |value: syndic_service::history::bookings::Posted| matches!(value, syndic_service::history::bookings::Posted { service: _, block: _, receipt: _, instructions: _, state: _, .. });
    let _ = |value: syndic_service::history::governance::History| matches!(value, syndic_service::history::governance::History { members: _, present: _, .. });
    let _ = |value: syndic_service::history::outcome::Found| matches!(value, syndic_service::history::outcome::Found::Executed { 0: _, .. });
    let _ = |value: syndic_service::limits::readiness::Observed| matches!(value, syndic_service::limits::readiness::Observed { stops: _, fault: _, lack: _, blocks_behind: _, idle: _, idle_interval: _, .. });
    let _ = |value: syndic_service::reports::bookings::Search| matches!(value, syndic_service::reports::bookings::Search { query: _, scope: _, .. });
    let _ = |value: syndic_service::state::ledger_view::LedgerView| matches!(value, syndic_service::state::ledger_view::LedgerView { snapshot: _, .. });
    let _ = |value: syndic_service::state::pagination::PageLimit| matches!(value, syndic_service::state::pagination::PageLimit { listed: _, read: _, .. });
    let _ = |value: syndic_service::statuses::other_banks::Effect| matches!(value, syndic_service::statuses::other_banks::Effect::ReturnedLate { 0: _, 1: _, .. });
    let _ = |value: syndic_service::statuses::other_banks::Effect| matches!(value, syndic_service::statuses::other_banks::Effect::TransferredBack { 0: _, 1: _, .. });
    let _ = |value: syndic_service::statuses::outstanding::Filter| matches!(value, syndic_service::statuses::outstanding::Filter { ended: _, runs: _, .. });
    { use syndic_service::DiskCache; }
    { use syndic_service::Service; }
    { use syndic_service::access::caller::Caller; }
    { use syndic_service::access::caller::Role::Auditor; }
    { use syndic_service::access::caller::Role::Operator; }
    { use syndic_service::access::caller::Role::Reader; }
    { use syndic_service::access::caller::Role::Submitter; }
    { use syndic_service::access::caller::Role; }
    { use syndic_service::access::caller::Scope::Accounts; }
    { use syndic_service::access::caller::Scope::All; }
    { use syndic_service::access::caller::Scope::Institution; }
    { use syndic_service::access::caller::Scope; }
    { use syndic_service::access::caller::forbidden; }
    { use syndic_service::access::caller::unauthenticated; }
    { use syndic_service::access::caller; }
    { use syndic_service::access::grants::has_lasting_key; }
    { use syndic_service::access::grants::is_granted; }
    { use syndic_service::access::grants::keys_digest; }
    { use syndic_service::access::grants; }
    { use syndic_service::access; }
    { use syndic_service::admission::Candidate::Signed; }
    { use syndic_service::admission::Candidate::Unsigned; }
    { use syndic_service::admission::Candidate; }
    { use syndic_service::admission::NotAdmitted::OutOfScope; }
    { use syndic_service::admission::NotAdmitted::UnknownPayment; }
    { use syndic_service::admission::NotAdmitted::Withheld; }
    { use syndic_service::admission::NotAdmitted; }
    { use syndic_service::admission::needs_history; }
    { use syndic_service::admission::paid_orders::OrderReader; }
    { use syndic_service::admission::paid_orders::Orders; }
    { use syndic_service::admission::paid_orders::authority::lacks_authority; }
    { use syndic_service::admission::paid_orders::authority; }
    { use syndic_service::admission::paid_orders::list_paid_orders; }
    { use syndic_service::admission::paid_orders::needs_comparison; }
    { use syndic_service::admission::paid_orders; }
    { use syndic_service::admission::retail::get_gift_delivery; }
    { use syndic_service::admission::retail; }
    { use syndic_service::admission::returns::returns_of; }
    { use syndic_service::admission::returns; }
    { use syndic_service::admission::singles; }
    { use syndic_service::admission; }
    { use syndic_service::banks::aliases::list_aliases; }
    { use syndic_service::banks::aliases::query_aliases; }
    { use syndic_service::banks::aliases::query_payees; }
    { use syndic_service::banks::aliases::resolve_aliases; }
    { use syndic_service::banks::aliases; }
    { use syndic_service::banks::deposits::find; }
    { use syndic_service::banks::deposits::get_deposit; }
    { use syndic_service::banks::deposits::get_deposit_address; }
    { use syndic_service::banks::deposits::get_direct_instructions; }
    { use syndic_service::banks::deposits::list_deposits; }
    { use syndic_service::banks::deposits; }
    { use syndic_service::banks::directory::addressing; }
    { use syndic_service::banks::directory::banks; }
    { use syndic_service::banks::directory::directory; }
    { use syndic_service::banks::directory::entry; }
    { use syndic_service::banks::directory; }
    { use syndic_service::banks::gateways::Forwarded; }
    { use syndic_service::banks::gateways::Gateways; }
    { use syndic_service::banks::gateways; }
    { use syndic_service::banks::interbank::list_interbank_bundles; }
    { use syndic_service::banks::interbank::list_interbank_channels; }
    { use syndic_service::banks::interbank; }
    { use syndic_service::banks::kyc::get_kyc; }
    { use syndic_service::banks::kyc::list_sealing_keys; }
    { use syndic_service::banks::kyc; }
    { use syndic_service::banks::locations::get_location; }
    { use syndic_service::banks::locations; }
    { use syndic_service::banks::outbound::add_payee; }
    { use syndic_service::banks::outbound::forward; }
    { use syndic_service::banks::outbound::gateways; }
    { use syndic_service::banks::outbound::get_gateway; }
    { use syndic_service::banks::outbound::get_outbound; }
    { use syndic_service::banks::outbound::get_payee; }
    { use syndic_service::banks::outbound::prove_outbound; }
    { use syndic_service::banks::outbound::query_outbound; }
    { use syndic_service::banks::outbound; }
    { use syndic_service::banks::own::own_bank; }
    { use syndic_service::banks::own; }
    { use syndic_service::banks::profile::cash_left_behind; }
    { use syndic_service::banks::profile::institution; }
    { use syndic_service::banks::profile::list_alerts; }
    { use syndic_service::banks::profile::list_banks; }
    { use syndic_service::banks::profile::open_cash_account; }
    { use syndic_service::banks::profile; }
    { use syndic_service::banks::quotes::get_quote_status; }
    { use syndic_service::banks::quotes::list_quotes; }
    { use syndic_service::banks::quotes::policy_of; }
    { use syndic_service::banks::quotes; }
    { use syndic_service::banks::settlement::get_clearing; }
    { use syndic_service::banks::settlement::get_report; }
    { use syndic_service::banks::settlement::get_tariff; }
    { use syndic_service::banks::settlement::list_obligations; }
    { use syndic_service::banks::settlement; }
    { use syndic_service::banks; }
    { use syndic_service::billing::fees::offers; }
    { use syndic_service::billing::fees::terms; }
    { use syndic_service::billing::fees; }
    { use syndic_service::billing::listing::get_fee_tariffs; }
    { use syndic_service::billing::listing::list_fees; }
    { use syndic_service::billing::listing; }
    { use syndic_service::billing; }
    { use syndic_service::cases::all_pages; }
    { use syndic_service::cases::checks::Verified; }
    { use syndic_service::cases::checks::admit; }
    { use syndic_service::cases::checks::check_text; }
    { use syndic_service::cases::checks::verify; }
    { use syndic_service::cases::checks; }
    { use syndic_service::cases::entry::Entry; }
    { use syndic_service::cases::entry; }
    { use syndic_service::cases::follow::Coverage::Complete; }
    { use syndic_service::cases::follow::Coverage::Lacking; }
    { use syndic_service::cases::follow::Coverage::NoStaff; }
    { use syndic_service::cases::follow::Coverage::Reading; }
    { use syndic_service::cases::follow::Coverage; }
    { use syndic_service::cases::follow::add_request; }
    { use syndic_service::cases::follow::bridge_gap; }
    { use syndic_service::cases::follow::catch_up; }
    { use syndic_service::cases::follow::check_chain; }
    { use syndic_service::cases::follow::staffed_since; }
    { use syndic_service::cases::follow; }
    { use syndic_service::cases::listing::check_bank; }
    { use syndic_service::cases::listing::check_staff; }
    { use syndic_service::cases::listing::find; }
    { use syndic_service::cases::listing::get_case; }
    { use syndic_service::cases::listing::is_staff; }
    { use syndic_service::cases::listing::list_cases; }
    { use syndic_service::cases::listing; }
    { use syndic_service::cases::outcome::Verdict::CarriedOut; }
    { use syndic_service::cases::outcome::Verdict::Deferred; }
    { use syndic_service::cases::outcome::Verdict::NotCarriedOut; }
    { use syndic_service::cases::outcome::Verdict::Unknown; }
    { use syndic_service::cases::outcome::Verdict; }
    { use syndic_service::cases::outcome::judge; }
    { use syndic_service::cases::outcome; }
    { use syndic_service::cases::requests::FILES; }
    { use syndic_service::cases::requests::conclude_all; }
    { use syndic_service::cases::requests::describe; }
    { use syndic_service::cases::requests::import_files; }
    { use syndic_service::cases::requests::is_approved_pay_out; }
    { use syndic_service::cases::requests::named; }
    { use syndic_service::cases::requests; }
    { use syndic_service::cases::status::Progress::Approved; }
    { use syndic_service::cases::status::Progress::AwaitingApproval; }
    { use syndic_service::cases::status::Progress::Declined; }
    { use syndic_service::cases::status::Progress::Undecided; }
    { use syndic_service::cases::status::Progress; }
    { use syndic_service::cases::status::describe; }
    { use syndic_service::cases::status::progress; }
    { use syndic_service::cases::status; }
    { use syndic_service::cases::steps::Applied; }
    { use syndic_service::cases::steps::describe; }
    { use syndic_service::cases::steps::record; }
    { use syndic_service::cases::steps::step; }
    { use syndic_service::cases::steps; }
    { use syndic_service::cases; }
    { use syndic_service::duplicates::checks::check_count; }
    { use syndic_service::duplicates::checks::check_keys; }
    { use syndic_service::duplicates::checks::check_order; }
    { use syndic_service::duplicates::checks::list_recent_payments; }
    { use syndic_service::duplicates::checks::list_run_orders; }
    { use syndic_service::duplicates::checks::of_key; }
    { use syndic_service::duplicates::checks::query_payers; }
    { use syndic_service::duplicates::checks::query_recent_payments; }
    { use syndic_service::duplicates::checks::query_run_orders; }
    { use syndic_service::duplicates::checks; }
    { use syndic_service::duplicates::order_keys::UsedKey; }
    { use syndic_service::duplicates::order_keys::details_of; }
    { use syndic_service::duplicates::order_keys::differences; }
    { use syndic_service::duplicates::order_keys::differing; }
    { use syndic_service::duplicates::order_keys::known_order; }
    { use syndic_service::duplicates::order_keys::paid_order; }
    { use syndic_service::duplicates::order_keys::spellings; }
    { use syndic_service::duplicates::order_keys; }
    { use syndic_service::duplicates; }
    { use syndic_service::failure::Failure; }
    { use syndic_service::failure::parsed; }
    { use syndic_service::failure::unreadable; }
    { use syndic_service::failure; }
    { use syndic_service::history::account_opening; }
    { use syndic_service::history::actions::of; }
    { use syndic_service::history::actions; }
    { use syndic_service::history::block_cache::ExecutedBlock; }
    { use syndic_service::history::block_cache::ExecutedBlocks; }
    { use syndic_service::history::block_cache; }
    { use syndic_service::history::bookings::BookingReader; }
    { use syndic_service::history::bookings::Posted; }
    { use syndic_service::history::bookings; }
    { use syndic_service::history::content::BatchReader; }
    { use syndic_service::history::content; }
    { use syndic_service::history::epochs::page; }
    { use syndic_service::history::epochs; }
    { use syndic_service::history::governance::History; }
    { use syndic_service::history::governance::NUMBERS_PER_PAGE_MAX; }
    { use syndic_service::history::governance::When; }
    { use syndic_service::history::governance::newest_number; }
    { use syndic_service::history::governance::stake_that_counts; }
    { use syndic_service::history::governance; }
    { use syndic_service::history::indexes; }
    { use syndic_service::history::missing::missing_history; }
    { use syndic_service::history::missing::unless_missing; }
    { use syndic_service::history::missing; }
    { use syndic_service::history::outcome::Asked; }
    { use syndic_service::history::outcome::Found::Executed; }
    { use syndic_service::history::outcome::Found::Expired; }
    { use syndic_service::history::outcome::Found::Nothing; }
    { use syndic_service::history::outcome::Found; }
    { use syndic_service::history::outcome::Postings::Listed; }
    { use syndic_service::history::outcome::Postings::Omitted; }
    { use syndic_service::history::outcome::Postings; }
    { use syndic_service::history::outcome::Validities; }
    { use syndic_service::history::outcome::postings_of; }
    { use syndic_service::history::outcome::state_of; }
    { use syndic_service::history::outcome::wait_of; }
    { use syndic_service::history::outcome; }
    { use syndic_service::history::references::redeemed_by; }
    { use syndic_service::history::references; }
    { use syndic_service::history::terms::amount_term; }
    { use syndic_service::history::terms; }
    { use syndic_service::history::unsealing::Unsealer; }
    { use syndic_service::history::unsealing; }
    { use syndic_service::history; }
    { use syndic_service::limits::SINGLES_MAX; }
    { use syndic_service::limits::current; }
    { use syndic_service::limits::eviction::Place; }
    { use syndic_service::limits::eviction::Places; }
    { use syndic_service::limits::eviction; }
    { use syndic_service::limits::processors_shared; }
    { use syndic_service::limits::readiness::Observed; }
    { use syndic_service::limits::readiness::Readiness; }
    { use syndic_service::limits::readiness; }
    { use syndic_service::limits::recovery::PATIENCE; }
    { use syndic_service::limits::recovery::admits_keys; }
    { use syndic_service::limits::recovery::is_outage_short; }
    { use syndic_service::limits::recovery::recovered; }
    { use syndic_service::limits::recovery; }
    { use syndic_service::limits; }
    { use syndic_service::market::auctions::describe; }
    { use syndic_service::market::auctions; }
    { use syndic_service::market::cards::get_availability; }
    { use syndic_service::market::cards; }
    { use syndic_service::market::catalogue::list_catalogue; }
    { use syndic_service::market::catalogue; }
    { use syndic_service::market::offers::describe; }
    { use syndic_service::market::offers::has_redeemed_leg; }
    { use syndic_service::market::offers; }
    { use syndic_service::market; }
    { use syndic_service::objects::account_keys::get_key_recovery; }
    { use syndic_service::objects::account_keys::get_recovery_progress; }
    { use syndic_service::objects::account_keys::get_recovery_terms; }
    { use syndic_service::objects::account_keys::list_restricted_keys; }
    { use syndic_service::objects::account_keys; }
    { use syndic_service::objects::accounts::Before; }
    { use syndic_service::objects::accounts::query_accounts; }
    { use syndic_service::objects::accounts::read_place; }
    { use syndic_service::objects::accounts; }
    { use syndic_service::objects::agreements::get_attestation; }
    { use syndic_service::objects::agreements::get_contract_record; }
    { use syndic_service::objects::agreements::get_module; }
    { use syndic_service::objects::agreements::list_agreements; }
    { use syndic_service::objects::agreements::list_awards; }
    { use syndic_service::objects::agreements::list_contracts; }
    { use syndic_service::objects::agreements; }
    { use syndic_service::objects::approval_requests::get_approval; }
    { use syndic_service::objects::approval_requests::list_approvals; }
    { use syndic_service::objects::approval_requests; }
    { use syndic_service::objects::authority::list_consents; }
    { use syndic_service::objects::authority::list_successors; }
    { use syndic_service::objects::authority; }
    { use syndic_service::objects::cards::get_card; }
    { use syndic_service::objects::cards::list_cards; }
    { use syndic_service::objects::cards::paper_of; }
    { use syndic_service::objects::cards; }
    { use syndic_service::objects::checkouts::LISTED_MAX; }
    { use syndic_service::objects::checkouts::checkout_of; }
    { use syndic_service::objects::checkouts::get_checkout; }
    { use syndic_service::objects::checkouts::label_of; }
    { use syndic_service::objects::checkouts::list_checkouts; }
    { use syndic_service::objects::checkouts::no_request; }
    { use syndic_service::objects::checkouts; }
    { use syndic_service::objects::entitlements::get_funding; }
    { use syndic_service::objects::entitlements::list_claims; }
    { use syndic_service::objects::entitlements; }
    { use syndic_service::objects::gift_titles::title_of; }
    { use syndic_service::objects::gift_titles; }
    { use syndic_service::objects::holds::get_hold; }
    { use syndic_service::objects::holds::list_holds; }
    { use syndic_service::objects::holds; }
    { use syndic_service::objects::mandates::get_allowance; }
    { use syndic_service::objects::mandates::list_mandates; }
    { use syndic_service::objects::mandates::list_standing_orders; }
    { use syndic_service::objects::mandates; }
    { use syndic_service::objects::orders::look_up; }
    { use syndic_service::objects::orders; }
    { use syndic_service::objects::payouts::list_payouts; }
    { use syndic_service::objects::payouts::own; }
    { use syndic_service::objects::payouts; }
    { use syndic_service::objects::shop_grants::list_shop_grants; }
    { use syndic_service::objects::shop_grants; }
    { use syndic_service::objects::shops::list_shops; }
    { use syndic_service::objects::shops::public_name; }
    { use syndic_service::objects::shops; }
    { use syndic_service::objects::standbys::list_standbys; }
    { use syndic_service::objects::standbys; }
    { use syndic_service::objects::vouchers::asset_of; }
    { use syndic_service::objects::vouchers::kind_of; }
    { use syndic_service::objects::vouchers; }
    { use syndic_service::objects::wallets::get_wallet; }
    { use syndic_service::objects::wallets::list_reservations; }
    { use syndic_service::objects::wallets; }
    { use syndic_service::objects; }
    { use syndic_service::reports::bookings::RELEASED_STATEMENT_LIMIT; }
    { use syndic_service::reports::bookings::Reader::Current; }
    { use syndic_service::reports::bookings::Reader::StatementOf020; }
    { use syndic_service::reports::bookings::Reader::StatementOf030; }
    { use syndic_service::reports::bookings::Reader; }
    { use syndic_service::reports::bookings::Search; }
    { use syndic_service::reports::bookings::list_bookings; }
    { use syndic_service::reports::bookings::list_payments; }
    { use syndic_service::reports::bookings::list_unsealed_bookings; }
    { use syndic_service::reports::bookings; }
    { use syndic_service::reports::campaigns::get_campaigns; }
    { use syndic_service::reports::campaigns::list_redemptions; }
    { use syndic_service::reports::campaigns; }
    { use syndic_service::reports::file_review; }
    { use syndic_service::reports::history_range::get_history_range; }
    { use syndic_service::reports::history_range; }
    { use syndic_service::reports::notices::get_pull; }
    { use syndic_service::reports::notices::list_notices; }
    { use syndic_service::reports::notices; }
    { use syndic_service::reports::open_items::list_open_items; }
    { use syndic_service::reports::open_items; }
    { use syndic_service::reports::outstanding::list_outstanding_payments; }
    { use syndic_service::reports::outstanding; }
    { use syndic_service::reports::payment_details::query_payment_details; }
    { use syndic_service::reports::payment_details; }
    { use syndic_service::reports::payment_statuses::list_pending_payments; }
    { use syndic_service::reports::payment_statuses::list_refused_payments; }
    { use syndic_service::reports::payment_statuses::list_returned_payments; }
    { use syndic_service::reports::payment_statuses::query_payment_statuses; }
    { use syndic_service::reports::payment_statuses; }
    { use syndic_service::reports::stored_files::list_stored_files; }
    { use syndic_service::reports::stored_files::list_stored_lines; }
    { use syndic_service::reports::stored_files; }
    { use syndic_service::reports; }
    { use syndic_service::review::Plan; }
    { use syndic_service::review::list_exceptions; }
    { use syndic_service::review::list_recourse_claims; }
    { use syndic_service::review::locate_payees; }
    { use syndic_service::review::plan_return; }
    { use syndic_service::review::review; }
    { use syndic_service::review::review_if_possible; }
    { use syndic_service::review; }
    { use syndic_service::search_index::Search; }
    { use syndic_service::search_index::maintain; }
    { use syndic_service::search_index; }
    { use syndic_service::shop::orders::get_order; }
    { use syndic_service::shop::orders::plan_checkout; }
    { use syndic_service::shop::orders; }
    { use syndic_service::shop::payment_plan::plan_payment; }
    { use syndic_service::shop::payment_plan; }
    { use syndic_service::shop::point_terms::get_terms; }
    { use syndic_service::shop::point_terms::list_conversions; }
    { use syndic_service::shop::point_terms; }
    { use syndic_service::shop::points::get_points; }
    { use syndic_service::shop::points; }
    { use syndic_service::shop::refund_plan::plan_refund; }
    { use syndic_service::shop::refund_plan; }
    { use syndic_service::shop::report::get_report; }
    { use syndic_service::shop::report; }
    { use syndic_service::shop; }
    { use syndic_service::state::account_index::AccountIndex; }
    { use syndic_service::state::account_index::page_of; }
    { use syndic_service::state::account_index; }
    { use syndic_service::state::cursor; }
    { use syndic_service::state::leaders::Leaders; }
    { use syndic_service::state::leaders; }
    { use syndic_service::state::ledger_view::LedgerView; }
    { use syndic_service::state::ledger_view; }
    { use syndic_service::state::pagination::Page; }
    { use syndic_service::state::pagination::PageLimit; }
    { use syndic_service::state::pagination::by_asset; }
    { use syndic_service::state::pagination::key_cursor; }
    { use syndic_service::state::pagination::page_limit; }
    { use syndic_service::state::pagination::scan_prefixes; }
    { use syndic_service::state::pagination; }
    { use syndic_service::state::parameters::epoch; }
    { use syndic_service::state::parameters::parameters; }
    { use syndic_service::state::parameters; }
    { use syndic_service::state::top_k::TopK; }
    { use syndic_service::state::top_k; }
    { use syndic_service::state; }
    { use syndic_service::statuses::other_banks::Effect::Refunded; }
    { use syndic_service::statuses::other_banks::Effect::Returned; }
    { use syndic_service::statuses::other_banks::Effect::ReturnedLate; }
    { use syndic_service::statuses::other_banks::Effect::Settled; }
    { use syndic_service::statuses::other_banks::Effect::TransferredBack; }
    { use syndic_service::statuses::other_banks::Effect; }
    { use syndic_service::statuses::other_banks::POSITION_NUMBER; }
    { use syndic_service::statuses::other_banks::leaves; }
    { use syndic_service::statuses::other_banks::other_banks; }
    { use syndic_service::statuses::other_banks; }
    { use syndic_service::statuses::outstanding::Filter; }
    { use syndic_service::statuses::outstanding::known; }
    { use syndic_service::statuses::outstanding; }
    { use syndic_service::statuses::stored_files::chunk; }
    { use syndic_service::statuses::stored_files::file; }
    { use syndic_service::statuses::stored_files::status_of; }
    { use syndic_service::statuses::stored_files; }
    { use syndic_service::statuses; }
}
fn syndic_storage() {
}
fn syndic_types() {
    let _ = syndic_types::families::mandate::MandateId::arrears_key;
    let _ = syndic_types::families::payment_order::State::paid;
    let _ = syndic_types::families::payout::Debit::collection;
    let _ = syndic_types::families::payout::Debit::new;
    let _ = syndic_types::families::payout::Instruction::chunk;
    let _ = syndic_types::families::payout::Instruction::identities;
    let _ = syndic_types::families::payout::Instruction::line;
    let _ = syndic_types::families::payout::Instruction::running;
    let _ = syndic_types::families::payout::Instruction::stored;
    let _ = syndic_types::families::payout::Instruction::storing;
    let _ = syndic_types::families::payout::State::stored;
    let _ = syndic_types::families::voucher::VoucherTerms::smallest_purchase;
    let _ = syndic_types::families::voucher::VoucherTermsState::budget_covers;
    let _ = syndic_types::identity::Identity::claim;
    let _ = syndic_types::identity::Identity::claimed_by;
    let _ = syndic_types::identity::Identity::new;
    let _ = syndic_types::identity::Identity::of_claim;
    let _ = syndic_types::identity::Identity::of_transaction;
    let _ = syndic_types::identity::Identity::slot;
    let _ = syndic_types::identity::Identity::strip;
    let _ = syndic_types::identity::Identity::with_attempt;
    let _ = syndic_types::intended::Intended::of_file_line;
    let _ = syndic_types::reveal::RevealAnchor::declines_to_lead;
    let _ = syndic_types::reveal::RevealAnchor::declining;
    let _ = syndic_types::reveal::RevealAnchor::length;
    let _ = syndic_types::validator_set::Validator::leader_weight;
    let _ = |value: syndic_types::families::checkout::Kind| matches!(value, syndic_types::families::checkout::Kind::Subscription { period: _, utc_offset: _, arrears: _, .. });
    let _ = |value: syndic_types::families::idempotency::Refusal| matches!(value, syndic_types::families::idempotency::Refusal::IdentityPaid { 0: _, .. });
    let _ = |value: syndic_types::families::mandate::Key| matches!(value, syndic_types::families::mandate::Key::Arrears { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::mandate::State| matches!(value, syndic_types::families::mandate::State::Arrears { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::IdentityPaid { 0: _, .. });
    let _ = |value: syndic_types::families::payment::Failure| matches!(value, syndic_types::families::payment::Failure::Mandate { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Identified { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payout::Debit| matches!(value, syndic_types::families::payout::Debit { creditor: _, mandate: _, line: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::Debit { 0: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::IdentifiedChunk { chunk: _, identities: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::IdentifiedStore { chunk: _, identities: _, .. });
    let _ = |value: syndic_types::families::payout::Instruction| matches!(value, syndic_types::families::payout::Instruction::StoreDebits { chunk: _, mandates: _, identities: _, .. });
    let _ = |value: syndic_types::families::payout::Key| matches!(value, syndic_types::families::payout::Key::Identities { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::Identities { 0: _, .. });
    let _ = |value: syndic_types::families::payout::State| matches!(value, syndic_types::families::payout::State::StoredDebits { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::AcceptTariff { currency: _, by: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::CreditLine { currency: _, by: _, counterparty: _, amount: _, .. });
    let _ = |value: syndic_types::families::settlement::Instruction| matches!(value, syndic_types::families::settlement::Instruction::ProposeTariff { currency: _, by: _, from_asset: _, to_asset: _, tariff: _, .. });
    let _ = |value: syndic_types::families::settlement::Key| matches!(value, syndic_types::families::settlement::Key::ProposedTariff { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::settlement::State| matches!(value, syndic_types::families::settlement::State::ProposedTariff { 0: _, .. });
    let _ = |value: syndic_types::identity::Identity| matches!(value, syndic_types::identity::Identity { subject: _, party: _, part: _, attempt: _, .. });
    let _ = |value: syndic_types::payment_record::Payment| matches!(value, syndic_types::payment_record::Payment { id: _, kind: _, originator: _, beneficiary: _, asset: _, amount: _, legs: _, references: _, is_repeat: _, is_from_customer: _, is_to_customer: _, .. });
    let _ = |value: syndic_types::protocol::ProtocolConfig| matches!(value, syndic_types::protocol::ProtocolConfig { version: _, remittance_bytes_max: _, order_id_bytes_max: _, governance_reserve: _, read_budget_bytes: _, work_budget_steps: _, expiries_per_block_max: _, proposal_pause: _, proposal_retention: _, exact_elections: _, proposals_detect_conflicts: _, freeze_stops_offers_and_gifts: _, vote_keys_need_proof: _, distinct_validity_refusals: _, removed_institution_retention: _, refunds_count_as_returns: _, fund_may_redeem: _, state_quotas: _, deep_tree_entries: _, every_payment_counts_as_paid: _, distributions_have_limits: _, holders_keep_claims: _, cancellation_can_be_withdrawn: _, pauses_only_delay: _, exchanges_deliver: _, reservations_can_complete: _, key_changes_are_final: _, names_are_exclusive: _, returns_are_refunds: _, corrections_have_reserve: _, releases_count_as_spending: _, order_keys_have_details: _, used_keys_are_outside_tree: _, idempotency_keys_compare_details: _, ended_standing_orders_are_kept: _, keys_can_be_p256_or_sm2: _, replaced_keys_cannot_delegate: _, unpaid_files_are_kept: _, idempotency_keys_ignore_position: _, collections_share_idempotency_keys: _, restricted_keys_can_claim: _, one_key_can_record_decisions: _, staff_roles_are_enforced: _, cash_follows_operator: _, notes_carry_details: _, recoveries_are_recorded: _, direct_payments: _, unpaid_bundles_restore_limits: _, customer_payments_are_not_the_banks: _, validators_can_decline_to_lead: _, payments_have_identities: _, cancellations_report_payments: _, checkouts_change_plans: _, exchanges_need_budget: _, officers_end_tariffs: _, .. });
    { use syndic_types::families::checkout::Kind::Subscription; }
    { use syndic_types::families::checkout::Kind::WithVouchers; }
    { use syndic_types::families::idempotency::Refusal::IdentityMalformed; }
    { use syndic_types::families::idempotency::Refusal::IdentityPaid; }
    { use syndic_types::families::mandate::ARREARS_MAX; }
    { use syndic_types::families::mandate::Key::Arrears; }
    { use syndic_types::families::mandate::State::Arrears; }
    { use syndic_types::families::payment::Failure::IdentityPaid; }
    { use syndic_types::families::payment::Failure::Mandate; }
    { use syndic_types::families::payment_order::State::Identified; }
    { use syndic_types::families::payout::Debit; }
    { use syndic_types::families::payout::Identities; }
    { use syndic_types::families::payout::Instruction::Debit; }
    { use syndic_types::families::payout::Instruction::IdentifiedChunk; }
    { use syndic_types::families::payout::Instruction::IdentifiedStore; }
    { use syndic_types::families::payout::Instruction::StoreDebits; }
    { use syndic_types::families::payout::Key::Identities; }
    { use syndic_types::families::payout::MandateReference; }
    { use syndic_types::families::payout::Mandates; }
    { use syndic_types::families::payout::Mode::Collect; }
    { use syndic_types::families::payout::State::Identities; }
    { use syndic_types::families::payout::State::StoredDebits; }
    { use syndic_types::families::payout::chunk_leaf; }
    { use syndic_types::families::payout::debits_root; }
    { use syndic_types::families::settlement::Instruction::AcceptTariff; }
    { use syndic_types::families::settlement::Instruction::CreditLine; }
    { use syndic_types::families::settlement::Instruction::ProposeTariff; }
    { use syndic_types::families::settlement::Key::ProposedTariff; }
    { use syndic_types::families::settlement::Refusal::NotProposed; }
    { use syndic_types::families::settlement::State::ProposedTariff; }
    { use syndic_types::identity::Identity; }
    { use syndic_types::identity::SLOT_PREFIX; }
    { use syndic_types::identity; }
}
fn syndic_web() {
}
fn syndic_zip215() {
}
