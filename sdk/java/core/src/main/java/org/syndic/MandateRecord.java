package org.syndic;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.syndic.api.Finding;
import org.syndic.api.Review;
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

    record Allowance(
            Optional<String> period, Optional<Instant> periodStart, Optional<Instant> periodEnd, Optional<Amount> left,
            Amount arrears) { }

    static Optional<MandateInfo> find(TaskContext context, Wire.MandateId id) {
        Map<String, ?> names = Map.of("payer", id.payer(), "creditor", id.creditor(), "reference", id.reference());
        var pages = new Pages<>(context.transport(), Request.get("/v1/mandates").with(names), "mandates",
                MandateRecord.class, page -> page.path("mandates").forEach(found -> Json.about(found, names)));
        Optional<MandateRecord> listed = pages.find(found -> true);
        if (listed.isEmpty()) {
            requireWithinReach(context.transport(), id);
        }
        return listed.map(found -> found.info(
                context.decimals(found.terms().asset()), allowance(context.transport(), names)));
    }

    private static Optional<Allowance> allowance(Transport transport, Map<String, ?> names) {
        Request request = Request.get("/v1/mandates/allowance").with(names);
        return EarlierPayments.ifOffered(
                () -> transport.read(request, json -> List.of(Json.convert(json, Allowance.class))))
                .stream().findFirst();
    }

    /** A mandate that this node does not list may be at the payer's bank. A review of its surrender says so. */
    private static void requireWithinReach(Transport transport, Wire.MandateId id) {
        var surrender = new Wire.Instruction.Mandate(
                new Wire.MandateInstruction.Mandate(id, new Wire.MandateAction.Surrender()));
        List<Finding> findings;
        try {
            findings = new Reviews(transport).review(new ReviewRequest().instructions(List.of(surrender)))
                    .map(Review::findings).orElse(List.of());
        } catch (ProblemException e) {
            if (e.problem().status() == 401 || e.problem().status() == 403) {
                return;
            }
            throw e;
        }
        findings.stream().filter(Finding::stops).findFirst().ifPresent(stop -> {
            throw new IllegalArgumentException("payer: " + TaskResults.explanation(stop));
        });
    }

    private MandateInfo info(int decimals, Optional<Allowance> allowance) {
        Optional<BigDecimal> monthly = usage.stream().map(Usage::limit)
                .filter(limit -> "month".equals(limit.period()))
                .flatMap(limit -> limit.amount().stream()).findFirst().map(units -> units.toDecimal(decimals));
        Optional<Wire.Period> period = allowance.flatMap(Allowance::period)
                .map(name -> Wire.Period.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')));
        return new MandateInfo(status, terms.asset(), each.toDecimal(decimals), monthly, terms.payees(),
                terms.purpose(), terms.until(), lastCollected, period, allowance.flatMap(Allowance::periodStart),
                allowance.flatMap(Allowance::periodEnd),
                allowance.flatMap(Allowance::left).map(units -> units.toDecimal(decimals)),
                allowance.map(own -> own.arrears().toDecimal(decimals)));
    }
}
