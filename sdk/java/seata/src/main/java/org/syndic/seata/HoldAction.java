package org.syndic.seata;

import org.apache.seata.rm.tcc.api.BusinessActionContext;
import org.apache.seata.rm.tcc.api.BusinessActionContextParameter;
import org.apache.seata.rm.tcc.api.LocalTCC;
import org.apache.seata.rm.tcc.api.TwoPhaseBusinessAction;

/** A payment as a branch of a Seata global transaction. Applications call {@link #reserve}; Seata calls the rest. */
@LocalTCC
public interface HoldAction {
    /**
     * Try: reserves an amount in the payer's account. It throws unless the funds are reserved, so that the global
     * transaction rolls back. The arguments are strings because Seata stores them as JSON.
     *
     * @param context pass null; Seata fills it in
     * @param minorUnits the amount in minor units, as {@code Amount.toString()} gives it
     */
    @TwoPhaseBusinessAction(name = "syndicHold", commitMethod = "confirm", rollbackMethod = "cancel")
    void reserve(
            BusinessActionContext context,
            @BusinessActionContextParameter("payer") String payer,
            @BusinessActionContextParameter("payee") String payee,
            @BusinessActionContextParameter("asset") String asset,
            @BusinessActionContextParameter("minorUnits") String minorUnits);

    /** Confirm: pays the reserved amount. If it throws, Seata calls it again. */
    void confirm(BusinessActionContext context);

    /** Cancel: returns the funds, or leaves a fence if the try has not arrived. If it throws, Seata calls it again. */
    void cancel(BusinessActionContext context);
}
