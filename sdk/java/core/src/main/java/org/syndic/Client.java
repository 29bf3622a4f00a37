package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.syndic.api.Account;
import org.syndic.api.Asset;
import org.syndic.api.Balance;
import org.syndic.api.Booking;
import org.syndic.api.ExceptionList;
import org.syndic.api.Hold;
import org.syndic.api.KeyWindow;
import org.syndic.api.PayeeLocation;
import org.syndic.api.PaymentCheck;
import org.syndic.api.Review;
import org.syndic.api.Status;
import org.syndic.api.TransactionStatus;
import org.syndic.proof.Proven;
import org.syndic.proof.Validators;
import org.syndic.task.MandateInfo;
import org.syndic.task.OrderState;
import org.syndic.task.PayeeCheck;
import org.syndic.task.PayoutResult;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.Statement;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/**
 * A client of one or several nodes of one chain. It is thread-safe, and its methods block. A read sees the client's own
 * earlier transactions, even if it goes to another node. Failures are {@link SyndicException}s.
 *
 * <p>The tasks, from {@link #openAccount} to {@link #redeemVoucher}, take effect once for each idempotency key. They
 * throw only if they have sent nothing that can be applied, with {@link IllegalArgumentException} for a bad argument.
 * A thread that is interrupted during a submission gets the outcome {@code unknown}, and keeps its interrupt flag.
 */
public final class Client {
    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(60);

    private final Transport transport;
    private final NodeClock clock;
    private final TaskContext tasks;
    /** Whether the builder was given the chain, so that {@link #sign} asks no node. */
    private final boolean signsOffline;

    Client(Transport transport, NodeClock clock, boolean signsOffline) {
        this.transport = transport;
        this.clock = clock;
        this.signsOffline = signsOffline;
        // Tasks read through a client that accepts no stale answer.
        Transport strict = transport.requiringCurrent();
        Client reader = strict == transport ? this : new Client(strict, clock, signsOffline);
        this.tasks = new TaskContext(reader, strict, clock);
    }

    /** Returns a client of nodes that need no credential. It uses the next node when one fails. */
    public static Client of(String... urls) {
        return builder().nodes(List.of(urls)).build();
    }

    /** Returns a builder for a client with credentials, a private CA or other settings. */
    public static ClientBuilder builder() {
        return new ClientBuilder();
    }

    /** Opens an account with one key. */
    public TaskResult openAccount(OpenAccountRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Pays an amount. For a customer of another bank, it waits until the payment is settled or returned. */
    public TaskResult pay(PayRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Pays several payees, all or none. */
    public TaskResult split(SplitRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Pays a list, line by line. A repeated call pays only the lines that are still unpaid. */
    public PayoutResult payOut(PayOutRequest request) {
        return request.run(request.start(tasks));
    }

    /** Returns the duplicate check of each payment. The fields are those of {@code POST /v1/payment-checks}. */
    public List<PaymentCheck> checkPayments(List<Map<String, String>> payments, Map<String, ?> options) {
        return EarlierPayments.check(tasks.transport(), payments, options);
    }

    /** Has a node review what is about to be signed. It is empty if the node is of release 0.4.0 or older. */
    public Optional<Review> review(ReviewRequest request) {
        return new Reviews(tasks.transport()).review(request);
    }

    /** Says how to pay each account id, IBAN or other alias. It is empty if the node is of release 0.4.0 or older. */
    public Optional<List<PayeeLocation>> locatePayees(AssetCode asset, List<String> payees) {
        return Routes.locate(tasks.transport(), asset, payees);
    }

    /** Lists what needs a person, such as returns, recalls and expiring keys. Release 0.4.0 lacks the route. */
    public ExceptionList exceptions(ExceptionQuery query) {
        return transport.read(query.request(), ExceptionList.class, Map.of());
    }

    /** On a private ledger: opens a payee at another bank, and asks that bank whether the name is the holder's. */
    public PayeeCheck confirmPayee(ConfirmPayeeRequest request) {
        return request.run(tasks);
    }

    /** Reserves an amount for a payee. */
    public TaskResult hold(HoldRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Pays an amount from a hold, and returns the rest to the payer. */
    public TaskResult capture(CaptureRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Returns a hold to its payer. */
    public TaskResult release(ReleaseRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Allows a creditor to collect direct debits. */
    public TaskResult grantMandate(GrantMandateRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Collects a direct debit under a mandate. For a payer on another ledger, it waits for that bank's answer. */
    public TaskResult collect(CollectRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Ends a mandate. The payer signs. */
    public TaskResult revokeMandate(EndMandateRequest request) {
        return request.perform(tasks, task -> request.run(task, new Wire.MandateAction.Revoke()));
    }

    /** Ends a mandate. The creditor signs. */
    public TaskResult surrenderMandate(EndMandateRequest request) {
        return request.perform(tasks, task -> request.run(task, new Wire.MandateAction.Surrender()));
    }

    /**
     * Returns the state and limits of a mandate, if there is one.
     *
     * @throws IllegalArgumentException if the node cannot tell, as for a payer on another ledger
     */
    public Optional<MandateInfo> getMandate(AccountId payer, AccountId creditor, String reference) {
        return MandateRecord.find(tasks, new Wire.MandateId(payer, creditor, reference));
    }

    /** Asks for a payment, and returns the link for the customer. */
    public RequestResult requestPayment(CheckoutRequest request) {
        return request.perform(tasks, task -> request.run(task, request.paymentKind()));
    }

    /** Asks for a hold that lasts for 7 days after the request's deadline. */
    public RequestResult requestHold(CheckoutRequest request) {
        return requestHold(request, Duration.ofDays(7));
    }

    /** Asks for a hold that lasts so long after the request's deadline. */
    public RequestResult requestHold(CheckoutRequest request, Duration holdFor) {
        var kind = new Wire.CheckoutKind.Hold(Arguments.duration("holdFor", holdFor).toMillis());
        return request.perform(tasks, task -> request.run(task, kind));
    }

    /** Asks for a mandate of at most the amount in each month. Accepting it pays nothing. */
    public RequestResult requestMandate(CheckoutRequest request) {
        return requestMandate(request, Wire.Period.MONTH);
    }

    /** Asks for a mandate of at most the amount in each such period. */
    public RequestResult requestMandate(CheckoutRequest request, Wire.Period period) {
        return request.perform(tasks, task -> request.run(task, new Wire.CheckoutKind.Mandate(period)));
    }

    /** Returns what became of a request. Fulfil an order only if its status is {@code DONE}. */
    public RequestOutcome requestOutcome(String request) {
        return Checkouts.outcome(tasks.transport(), request);
    }

    /** Returns the state of the order that a {@link CheckoutRequest} has named. One without a link is unpaid. */
    public OrderState getOrder(AccountId payee, String order) {
        return ShopOrders.state(tasks.transport(), payee, order);
    }

    /** Refunds a paid or captured order: first its gift cards, then its money, and last its vouchers, each whole. */
    public TaskResult refundOrder(RefundOrderRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Ends an open request. */
    public TaskResult cancelRequest(CancelRequestRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Sends back a payment that has no order, in full or in part. For an order, use {@link #refundOrder}. */
    public TaskResult returnPayment(ReturnPaymentRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Creates a voucher with a face value, and issues a number of them. */
    public TaskResult issueVoucher(IssueVoucherRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Makes one voucher redeemable with a secret code. */
    public TaskResult presentVoucher(PresentVoucherRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Redeems a presented voucher, and pays the merchant from its fund. */
    public TaskResult redeemVoucher(RedeemVoucherRequest request) {
        return request.perform(tasks, request::run);
    }

    /** Returns a period's bookings and balances. Throws {@link MissingHistoryException} if the node lacks some. */
    public Statement statement(StatementRequest request) {
        return request.run(tasks);
    }

    /** Follows an account from the start of the chain. */
    public AccountStream followAccount(AccountId account) {
        return followAccount(account, "0:0");
    }

    /** Follows an account after the stored cursor of an event. */
    public AccountStream followAccount(AccountId account, String after) {
        return new AccountStream(tasks, account, after);
    }

    /** Is like {@link #followAccount(AccountId)}. */
    public AccountStream followAccount(String account) {
        return followAccount(AccountId.parse(account));
    }

    /** Is like {@link #followAccount(AccountId, String)}. */
    public AccountStream followAccount(String account, String after) {
        return followAccount(AccountId.parse(account), after);
    }

    /** Returns the chain id. Unless the builder was given one, the first call asks a node. */
    public Digest chain() {
        return clock.chain();
    }

    /** Asks a node for the time. Derive deadlines on the ledger from it, because the local clock may be wrong. */
    public Instant nodeTime() {
        return clock.read().now();
    }

    /**
     * Builds a transaction that is valid for five minutes, and signs it locally. It takes the time from a node, unless
     * the builder was given the chain. See also {@link Transactions}.
     */
    public Wire.SignedTransaction sign(List<? extends Wire.Instruction> instructions, Signer... signers) {
        Instant validUntil = (signsOffline ? Instant.now() : clock.estimate()).plus(Transactions.DEFAULT_VALIDITY);
        return Transactions.sign(chain(), validUntil, instructions, List.of(signers));
    }

    /** Submits a new transaction, and waits up to 60 seconds for its outcome. */
    public Outcome submit(Wire.SignedTransaction transaction) {
        return submit(transaction, SUBMIT_TIMEOUT);
    }

    /**
     * Submits a new transaction, and sends the same bytes again until the outcome is known or the timeout passes. If
     * the thread is interrupted, the outcome is unknown.
     *
     * @throws UnreachableException if no node could be reached, so that nothing was sent
     * @throws KeyOutsideWindowException in place of a refusal or an expiry, if a dated key is outside the window
     */
    public Outcome submit(Wire.SignedTransaction transaction, Duration timeout) {
        return new DatedKeys(transport).checked(transaction, send(List.of(transaction), false, timeout).getFirst());
    }

    /**
     * Submits a transaction that may have been submitted before, such as after a crash or an unknown outcome. A node's
     * rejection is then no outcome, because the earlier attempt may still be applied.
     */
    public Outcome resubmit(Wire.SignedTransaction transaction, Duration timeout) {
        return new DatedKeys(transport).checked(transaction, send(List.of(transaction), true, timeout).getFirst());
    }

    /** Submits any number of new transactions in batches. They execute independently and in any order. */
    public List<Outcome> submitAll(List<Wire.SignedTransaction> transactions, Duration timeout) {
        return new DatedKeys(transport).checked(transactions, send(transactions, false, timeout));
    }

    /** Is like {@link #submitAll}, for transactions that may have been submitted before. */
    public List<Outcome> resubmitAll(List<Wire.SignedTransaction> transactions, Duration timeout) {
        return new DatedKeys(transport).checked(transactions, send(transactions, true, timeout));
    }

    /** Makes later requests wait until the node has executed this block, such as that of another process's payment. */
    public void requireHeight(long height) {
        transport.requireHeight(height);
    }

    /** Returns the state of a node. */
    public Status status() {
        return transport.read(Request.get("/v1/status"), Status.class, Map.of());
    }

    /** Returns the dates of the dated keys that the ledger takes and remembers now. It needs protocol 7. */
    public KeyWindow keyWindow() {
        return transport.read(Request.get(DatedKeys.PATH), KeyWindow.class, Map.of());
    }

    /** Returns the status of a transaction without submitting it. The expiry time tells expired from unknown. */
    public TransactionStatus transaction(Digest id, Instant validUntil) {
        Request request = Request.get("/v1/transactions/" + id).with("valid_until", validUntil);
        return transport.read(request, TransactionStatus.class, Map.of("id", id));
    }

    /** Returns an account. */
    public Account account(AccountId account) {
        return transport.read(Request.get("/v1/accounts/" + account), Account.class, Map.of("account", account));
    }

    /** Lists the accounts within the credential's scope. */
    public Pages<Account> accounts() {
        return new Pages<>(transport, Request.get("/v1/accounts"), "accounts", Account.class, page -> { });
    }

    /** Returns an asset. */
    public Asset asset(AssetCode asset) {
        return transport.read(Request.get("/v1/assets/" + asset), Asset.class, Map.of("asset", asset));
    }

    /** Lists the balances of an account. */
    public Pages<Balance> balances(AccountId account) {
        return new Pages<>(transport, Request.get("/v1/accounts/" + account + "/balances"), "balances", Balance.class,
                page -> Json.about(page, Map.of("account", account)));
    }

    /** Returns one balance, which is zero if the account does not hold the asset. */
    public Balance balance(AccountId account, AssetCode asset) {
        return balances(account).stream().filter(balance -> balance.asset().equals(asset)).findFirst().orElseGet(
                () -> new Balance(asset, asset(asset).decimals(), Amount.ZERO, Amount.ZERO, Optional.empty()));
    }

    /** Lists or searches bookings. */
    public Pages<Booking> bookings(BookingQuery query) {
        return new Pages<>(transport, query.request(), "bookings", Booking.class, query::check);
    }

    /** Returns a hold or a fence, if there is one. */
    public Optional<Hold> hold(Wire.HoldId id) {
        return Holds.find(transport, id);
    }

    /** Opens an event stream. Throws {@link CursorUnavailableException} if no node has the events after its cursor. */
    public EventStream events(EventQuery query) {
        return new EventStream(transport, query);
    }

    /** Fetches the proof of a balance and verifies it, so that the node need not be trusted. */
    public Proven.Balance proveBalance(AccountId account, AssetCode asset, Validators trusted) {
        return new ProofReader(transport).proveBalance(account, asset, trusted);
    }

    /** Fetches the proof of a transaction's receipt and verifies it, so that the node need not be trusted. */
    public Proven.Receipt proveReceipt(Digest transaction, Validators trusted) {
        return new ProofReader(transport).proveReceipt(transaction, trusted);
    }

    /** Follows and verifies the changes of the validator set, and returns the latest set that a node can prove. */
    public Validators follow(Validators trusted) {
        return new ProofReader(transport).follow(trusted);
    }

    /** Reads any other route of the HTTP API, such as {@code /v1/mandates}, with the same failover and credentials. */
    public JsonNode get(String path, Map<String, ?> parameters) {
        return transport.read(Request.get(path).with(parameters), json -> json);
    }

    /** Is like {@link #submit}, but stops at a dry-run refusal with one of the codes, even after a lost response. */
    Outcome submitUnless(Set<String> conclusive, Wire.SignedTransaction transaction, Duration timeout) {
        return clock.observe(new Submitter(transport, timeout).submit(List.of(transaction), false, conclusive))
                .getFirst();
    }

    private List<Outcome> send(List<Wire.SignedTransaction> transactions, boolean isRepeat, Duration timeout) {
        return clock.observe(new Submitter(transport, timeout).submit(transactions, isRepeat, Set.of()));
    }
}
