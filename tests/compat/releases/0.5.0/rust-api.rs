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
