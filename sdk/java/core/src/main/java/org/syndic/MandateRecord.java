package org.syndic;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.task.MandateInfo;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** A mandate as the API describes it. */
record MandateRecord(String status, Terms terms, Amount each, List<Usage> usage, Optional<Instant> lastCollected) {
    record Terms(AssetCode asset, List<AccountId> payees, Optional<String> purpose, Optional<Instant> until) { }

    record Usage(Limit limit) { }

    record Limit(String period, Optional<Amount> amount) { }

    static Optional<MandateInfo> find(TaskContext context, Wire.MandateId id) {
        Map<String, ?> names = Map.of("payer", id.payer(), "creditor", id.creditor(), "reference", id.reference());
        var pages = new Pages<>(context.transport(), Request.get("/v1/mandates").with(names), "mandates",
                MandateRecord.class, page -> page.path("mandates").forEach(found -> Json.about(found, names)));
        return pages.find(found -> true).map(found -> found.info(context.decimals(found.terms().asset())));
    }

    private MandateInfo info(int decimals) {
        Optional<BigDecimal> monthly = usage.stream().map(Usage::limit)
                .filter(limit -> "month".equals(limit.period()))
                .flatMap(limit -> limit.amount().stream()).findFirst().map(units -> units.toDecimal(decimals));
        return new MandateInfo(status, terms.asset(), each.toDecimal(decimals), monthly, terms.payees(),
                terms.purpose(), terms.until(), lastCollected);
    }
}
