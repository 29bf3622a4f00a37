package org.syndic.conformance;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.seata.core.context.RootContext;
import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.core.model.BranchStatus;
import org.apache.seata.core.model.GlobalStatus;
import org.apache.seata.rm.tcc.api.BusinessActionContext;
import org.syndic.Client;
import org.syndic.KeyFile;
import org.syndic.NotAppliedException;
import org.syndic.Signer;
import org.syndic.SyndicException;
import org.syndic.api.Hold;
import org.syndic.api.Refusal;
import org.syndic.examples.SeataCheckout;
import org.syndic.seata.HoldAction;
import org.syndic.seata.HoldParticipant;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** Tests the TCC participant against a real node, through Seata's interceptor and resource manager. Pays 3700. */
final class SeataScenario {
    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);

    private final LocalCoordinator coordinator = LocalCoordinator.install();
    private final Client client;
    private final Client lossyClient;
    private final AccountId payer;
    private final AccountId payee;
    private final AssetCode asset;
    private final Map<AccountId, List<Signer>> keys;
    private HoldAction action;

    SeataScenario(Step step) throws IOException {
        client = step.client("client");
        lossyClient = step.client("lossy_client");
        payer = step.account("payer");
        payee = step.account("payee");
        asset = step.asset();
        keys = Map.of(
                payer, List.of(KeyFile.read(step.path("payer_key_file"))),
                payee, List.of(KeyFile.read(step.path("payee_key_file"))));
    }

    /** Returns the names of the cases that passed, or throws at the first that fails. */
    List<String> run() {
        return List.of(
                check("checkout commits", client, 1000, this::checkoutCommits),
                check("checkout rolls back", client, 0, this::checkoutRollsBack),
                check("repeated try and confirm", client, 2000, () -> repeated(2000, true)),
                check("repeated try and cancel", client, 0, () -> repeated(2000, false)),
                check("cancel before try", client, 0, this::cancelBeforeTry),
                check("failed tries roll back", client, 0, this::failedTriesRollBack),
                check("lost answers, confirmed", lossyClient, 700, () -> repeated(700, true)),
                check("lost answers, cancelled", lossyClient, 0, () -> repeated(700, false)));
    }

    private String check(String name, Client through, long paid, Runnable body) {
        // Seata allows one participant for each action name.
        coordinator.getManagedResources().clear();
        action = new HoldParticipant(through, account -> keys.getOrDefault(account, List.of()), LIFETIME, STEP_TIMEOUT)
                .register();
        Amount amount = Amount.ofMinorUnits(paid);
        Amount payerAfter = through.balance(payer, asset).available().minus(amount);
        Amount payeeAfter = through.balance(payee, asset).available().plus(amount);
        try {
            body.run();
            expect(payerAfter, through.balance(payer, asset).available());
            expect(payeeAfter, through.balance(payee, asset).available());
            expect(Amount.ZERO, through.balance(payer, asset).held());
        } catch (RuntimeException e) {
            throw new SyndicException(name + ": " + e, e);
        }
        return name;
    }

    private void checkoutCommits() {
        checkout(payer, 1000, () -> expect(Amount.ofMinorUnits(1000), client.balance(payer, asset).held()));
        expect(GlobalStatus.Committed, coordinator.getStatus(coordinator.lastBranch().xid()));
        expect(Optional.of(Hold.State.CAPTURED), holdState());
    }

    private void checkoutRollsBack() {
        expectRollback(NoSuchElementException.class, () -> checkout(payer, 1000, () -> {
            throw new NoSuchElementException("out of stock");
        }));
        expect(Optional.of(Hold.State.RELEASED), holdState());
    }

    private void repeated(long amount, boolean isCommit) {
        BusinessActionContext context = new BusinessActionContext();
        RootContext.bind(coordinator.begin("test", "test", "repeated", 0));
        try {
            reserve(context, payee.toString(), amount);
        } finally {
            RootContext.unbind();
        }
        // Outside the global transaction, Seata's proxy passes the call on with the same branch.
        reserve(context, payee.toString(), amount);
        expect("hold_exists", refusal(failure(NotAppliedException.class, () -> reserve(context, payee.toString(), 1))));

        LocalCoordinator.Branch branch = coordinator.lastBranch();
        BranchStatus done = isCommit ? BranchStatus.PhaseTwo_Committed : BranchStatus.PhaseTwo_Rollbacked;
        expect(done, coordinator.decide(branch, isCommit));
        expect(done, coordinator.decide(branch, isCommit));
        // The opposite decision must never report success, and a late try must not reserve again.
        expect(isCommit ? BranchStatus.PhaseTwo_RollbackFailed_Retryable : BranchStatus.PhaseTwo_CommitFailed_Retryable,
                coordinator.decide(branch, !isCommit));
        failure(NotAppliedException.class, () -> reserve(context, payee.toString(), amount));
    }

    private void cancelBeforeTry() {
        coordinator.beforeNextTry(
                branch -> expect(BranchStatus.PhaseTwo_Rollbacked, coordinator.decide(branch, false)));
        Runnable lateTry = () -> checkout(payer, 1, () -> { });
        expect("released_before", refusal(expectRollback(NotAppliedException.class, lateTry)));
        expect(Optional.of(Hold.State.FENCED), holdState());
    }

    private void failedTriesRollBack() {
        Runnable tooMuch = () -> checkout(payer, Long.MAX_VALUE, () -> { });
        expect("short", refusal(expectRollback(NotAppliedException.class, tooMuch)));
        expect(Optional.of(Hold.State.FENCED), holdState());
        expectRollback(NotAppliedException.class, () -> checkout(payee, 1, () -> { }));

        String wrongCheckDigits = "AB12-1001";
        for (String invalidPayee : List.of(wrongCheckDigits, "")) {
            String xid = coordinator.begin("test", "test", "invalid", 0);
            RootContext.bind(xid);
            failure(IllegalArgumentException.class, () -> reserve(null, invalidPayee, 1));
            RootContext.unbind();
            expect(GlobalStatus.Rollbacked, coordinator.rollback(xid));
        }
        failure(IllegalStateException.class, () -> reserve(null, payee.toString(), 1));
    }

    private void reserve(BusinessActionContext context, String to, long amount) {
        action.reserve(context, payer.toString(), to, asset.toString(), Long.toString(amount));
    }

    private void checkout(AccountId customer, long price, Runnable reserveGoods) {
        try {
            new SeataCheckout(action, payee).checkout(customer, asset, Amount.ofMinorUnits(price), reserveGoods);
        } catch (TransactionException e) {
            throw new SyndicException("Seata failed", e);
        }
    }

    private Optional<Hold.State> holdState() {
        LocalCoordinator.Branch branch = coordinator.lastBranch();
        String reference = HoldParticipant.reference(branch.xid(), branch.id());
        return client.hold(new Wire.HoldId(payer, payee, reference)).map(Hold::status);
    }

    private <E extends RuntimeException> E expectRollback(Class<E> type, Runnable body) {
        E thrown = failure(type, body);
        expect(GlobalStatus.Rollbacked, coordinator.getStatus(coordinator.lastBranch().xid()));
        return thrown;
    }

    private static String refusal(NotAppliedException failure) {
        return failure.outcome().refusal().map(Refusal::code).orElse(failure.getMessage());
    }

    private static <E extends RuntimeException> E failure(Class<E> type, Runnable body) {
        try {
            body.run();
        } catch (RuntimeException e) {
            if (type.isInstance(e)) {
                return type.cast(e);
            }
            throw e;
        }
        throw new SyndicException("expected " + type.getSimpleName());
    }

    private static void expect(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new SyndicException("expected " + expected + ", found " + found);
        }
    }
}
