package org.syndic.examples;

import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.tm.api.GlobalTransaction;
import org.apache.seata.tm.api.GlobalTransactionContext;
import org.syndic.seata.HoldAction;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;

/** A shop's checkout as a Seata global transaction: the customer pays if, and only if, the goods are reserved. */
public final class SeataCheckout {
    private final HoldAction payments;
    private final AccountId shop;

    /** Takes the result of {@code HoldParticipant.register()}, or the participant's Spring bean. */
    public SeataCheckout(HoldAction payments, AccountId shop) {
        this.payments = payments;
        this.shop = shop;
    }

    /** With Spring, {@code @GlobalTransactional} replaces the calls to begin, roll back and commit. */
    public void checkout(AccountId customer, AssetCode asset, Amount price, Runnable reserveGoods)
            throws TransactionException {
        GlobalTransaction transaction = GlobalTransactionContext.createNew();
        transaction.begin(60_000, "checkout");
        try {
            payments.reserve(null, customer.toString(), shop.toString(), asset.toString(), price.toString());
            reserveGoods.run();
        } catch (RuntimeException e) {
            transaction.rollback();
            throw e;
        }
        transaction.commit();
    }
}
