package org.syndic.seata;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.seata.integration.tx.api.interceptor.handler.DefaultInvocationHandler;
import org.apache.seata.rm.tcc.api.BusinessActionContext;
import org.apache.seata.rm.tcc.interceptor.parser.TccActionInterceptorParser;
import org.syndic.Client;
import org.syndic.Holds;
import org.syndic.Signer;
import org.syndic.SyndicException;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * The TCC participant. It keeps no state: the hold is named after the XID and the branch id, so any instance of the
 * service can finish a branch. Seata's {@code useTCCFence} is not needed, because the ledger is the fence.
 */
public class HoldParticipant implements HoldAction {
    /** Shorter than the 15 seconds for which Seata's coordinator waits for a branch by default. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);
    private static final int REFERENCE_BYTES_MAX = 128;

    private final Client client;
    private final Holds holds;
    private final Function<AccountId, List<Signer>> keys;
    private final Duration lifetime;

    /**
     * Creates a participant that waits up to 10 seconds for the outcome of each step.
     *
     * @param keys returns the signers of a payer or a payee, or an empty list
     * @param lifetime how long a hold lasts, which must be longer than the coordinator's longest outage
     */
    public HoldParticipant(Client client, Function<AccountId, List<Signer>> keys, Duration lifetime) {
        this(client, keys, lifetime, STEP_TIMEOUT);
    }

    /** Creates a participant that waits up to {@code stepTimeout} for the outcome of each step. */
    public HoldParticipant(
            Client client, Function<AccountId, List<Signer>> keys, Duration lifetime, Duration stepTimeout) {
        this.client = client;
        this.holds = new Holds(client, stepTimeout);
        this.keys = keys;
        this.lifetime = lifetime;
    }

    /** Registers the participant with Seata, and returns the proxy to call. Spring does this for a bean by itself. */
    public HoldAction register() {
        TccActionInterceptorParser parser = new TccActionInterceptorParser();
        try {
            return (HoldAction) Proxy.newProxyInstance(
                    HoldAction.class.getClassLoader(), new Class<?>[] {HoldAction.class},
                    new DefaultInvocationHandler(parser.parserInterfaceToProxy(this, getClass().getName()), this));
        } catch (Exception e) {
            throw new SyndicException("cannot register the participant with Seata", e);
        }
    }

    /** Returns the reference of a branch's hold: {@code XID/branch id}, or its hash if that exceeds 128 bytes. */
    public static String reference(String xid, long branchId) {
        String reference = xid + "/" + branchId;
        boolean fits = reference.getBytes(StandardCharsets.UTF_8).length <= REFERENCE_BYTES_MAX;
        return fits ? reference : Hash.plain(reference).toString();
    }

    @Override
    public void reserve(BusinessActionContext context, String payer, String payee, String asset, String minorUnits) {
        if (context == null || context.getXid() == null) {
            throw new IllegalStateException("call reserve through Seata's proxy, inside a global transaction");
        }
        Wire.HoldId id = holdId(context, payer, payee);
        // Without the payee's keys, neither confirm nor cancel could succeed.
        signers(id.payee());
        Instant expires = client.nodeTime().plus(lifetime);
        holds.reserve(id, new AssetCode(asset), Amount.parseMinorUnits(minorUnits), expires, signers(id.payer()));
    }

    @Override
    public void confirm(BusinessActionContext context) {
        Wire.HoldId id = holdId(context, argument(context, "payer"), argument(context, "payee"));
        holds.capture(id, Amount.parseMinorUnits(argument(context, "minorUnits")), signers(id.payee()));
    }

    @Override
    public void cancel(BusinessActionContext context) {
        String payer = argument(context, "payer");
        String payee = argument(context, "payee");
        Wire.HoldId id;
        try {
            id = holdId(context, payer, payee);
        } catch (IllegalArgumentException e) {
            // The try failed on the same invalid account, before it sent anything.
            return;
        }
        // A try sends nothing without the payee's keys. If a hold exists anyway, another instance has them.
        if (!keys.apply(id.payee()).isEmpty() || client.hold(id).isPresent()) {
            holds.release(id, signers(id.payee()));
        }
    }

    private Signer[] signers(AccountId account) {
        List<Signer> signers = keys.apply(account);
        if (signers.isEmpty()) {
            throw new SyndicException("there is no signer for account " + account);
        }
        return signers.toArray(Signer[]::new);
    }

    private static Wire.HoldId holdId(BusinessActionContext context, String payer, String payee) {
        String reference = reference(context.getXid(), context.getBranchId());
        return new Wire.HoldId(AccountId.parse(payer), AccountId.parse(payee), reference);
    }

    private static String argument(BusinessActionContext context, String name) {
        // Seata leaves out an argument that is blank.
        return Objects.toString(context.getActionContext(name), "");
    }
}
