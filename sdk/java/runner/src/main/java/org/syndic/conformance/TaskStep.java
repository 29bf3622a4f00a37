package org.syndic.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.syndic.AccountStream;
import org.syndic.CancelRequestRequest;
import org.syndic.CaptureRequest;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.CollectRequest;
import org.syndic.EndMandateRequest;
import org.syndic.GrantMandateRequest;
import org.syndic.HoldRequest;
import org.syndic.IssueVoucherRequest;
import org.syndic.KeyFile;
import org.syndic.OpenAccountRequest;
import org.syndic.PayOutLine;
import org.syndic.PayOutRequest;
import org.syndic.PayRequest;
import org.syndic.PresentVoucherRequest;
import org.syndic.RedeemVoucherRequest;
import org.syndic.ReleaseRequest;
import org.syndic.ReturnPaymentRequest;
import org.syndic.Signer;
import org.syndic.SplitRequest;
import org.syndic.StatementRequest;
import org.syndic.TaskRequest;
import org.syndic.task.AccountEvent;
import org.syndic.task.Entry;
import org.syndic.task.OrderState;
import org.syndic.task.PayoutResult;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.Statement;
import org.syndic.task.TaskResult;
import org.syndic.wire.Wire;

/** Performs a step of the kind {@code task}. */
final class TaskStep {
    private final String task;
    private final Step args;
    private final Client client;
    private final List<Signer> signers = new ArrayList<>();

    TaskStep(Step step) throws IOException {
        task = step.text("task");
        args = step.child("args");
        client = step.client("client");
        for (String file : step.has("key_files") ? step.texts("key_files") : List.<String>of()) {
            signers.add(KeyFile.read(Path.of(file)));
        }
    }

    void perform(ObjectNode out) {
        try {
            call(out);
        } catch (IllegalArgumentException e) {
            out.removeAll().put("error", e.getMessage());
        }
    }

    private void call(ObjectNode out) {
        switch (task) {
            case "open_account" -> describe(client.openAccount(openAccount()), out);
            case "pay" -> describe(client.pay(pay()), out);
            case "hold" -> describe(client.hold(hold()), out);
            case "capture" -> describe(client.capture(capture()), out);
            case "release" -> describe(client.release(release()), out);
            case "grant_mandate" -> describe(client.grantMandate(grantMandate()), out);
            case "collect" -> describe(client.collect(collect()), out);
            case "return_payment" -> describe(client.returnPayment(returnPayment()), out);
            case "issue_voucher" -> describe(client.issueVoucher(issueVoucher()), out);
            case "present_voucher" -> describe(client.presentVoucher(presentVoucher()), out);
            case "redeem_voucher" -> describe(client.redeemVoucher(redeemVoucher()), out);
            case "split" -> describe(client.split(split()), out);
            case "revoke_mandate" -> describe(client.revokeMandate(endMandate()), out);
            case "surrender_mandate" -> describe(client.surrenderMandate(endMandate()), out);
            case "get_mandate" -> getMandate(out.putNull("status"));
            case "get_order" -> getOrder(out);
            case "request_payment" -> describe(client.requestPayment(checkout()), out);
            case "request_hold" -> describe(requestHold(), out);
            case "request_mandate" -> describe(requestMandate(), out);
            case "request_outcome" -> requestOutcome(out);
            case "cancel_request" -> describe(client.cancelRequest(cancelRequest()), out);
            case "pay_out" -> payOut(out);
            case "review" -> new ReviewStep(client, args).review(out);
            case "locate_payees" -> new ReviewStep(client, args).locatePayees(out);
            case "statement" -> statement(out);
            case "follow_account" -> follow(out.putArray("events"));
            default -> throw new IllegalStateException("unknown task " + task);
        }
    }

    private OpenAccountRequest openAccount() {
        var request = common(new OpenAccountRequest());
        args.ifText("account", request::account);
        args.ifText("public_key", request::publicKey);
        args.ifText("label", request::label);
        return request;
    }

    private PayRequest pay() {
        var request = common(new PayRequest()).toBank(args.flag("to_bank"));
        request.allowSimilar(args.flag("allow_similar"));
        args.ifText("invoice", request::invoice);
        args.ifText("supplier", request::supplier);
        if (args.has("part")) {
            request.part(args.number("part"));
        }
        args.ifText("payee_name", request::payeeName);
        args.ifText("payer_name", request::payerName);
        args.ifText("payer", request::payer);
        args.ifText("payee", request::payee);
        args.ifText("asset", request::asset);
        args.ifText("amount", request::amount);
        args.ifText("remittance", request::remittance);
        args.ifText("end_to_end_id", request::endToEndId);
        return request;
    }

    private HoldRequest hold() {
        var request = common(new HoldRequest());
        args.ifText("payer", request::payer);
        args.ifText("payee", request::payee);
        args.ifText("reference", request::reference);
        args.ifText("asset", request::asset);
        args.ifText("amount", request::amount);
        args.ifText("remittance", request::remittance);
        args.ifDuration("valid_for", request::validFor);
        return request;
    }

    private CaptureRequest capture() {
        var request = common(new CaptureRequest());
        args.ifText("payer", request::payer);
        args.ifText("payee", request::payee);
        args.ifText("reference", request::reference);
        args.ifText("amount", request::amount);
        return request;
    }

    private ReleaseRequest release() {
        var request = common(new ReleaseRequest());
        args.ifText("payer", request::payer);
        args.ifText("payee", request::payee);
        args.ifText("reference", request::reference);
        return request;
    }

    private GrantMandateRequest grantMandate() {
        var request = common(new GrantMandateRequest());
        args.ifText("payer", request::payer);
        args.ifText("creditor", request::creditor);
        args.ifText("reference", request::reference);
        args.ifText("asset", request::asset);
        args.ifText("max_amount", request::maxAmount);
        args.ifText("max_per_month", request::maxPerMonth);
        args.ifText("purpose", request::purpose);
        if (args.has("payees")) {
            request.payees(args.texts("payees").toArray(String[]::new));
        }
        args.ifDuration("valid_for", request::validFor);
        return request;
    }

    private CollectRequest collect() {
        var request = common(new CollectRequest());
        args.ifText("payee", request::payee);
        args.ifText("payer", request::payer);
        args.ifText("creditor", request::creditor);
        args.ifText("reference", request::reference);
        args.ifText("asset", request::asset);
        args.ifText("amount", request::amount);
        args.ifText("remittance", request::remittance);
        args.ifText("end_to_end_id", request::endToEndId);
        return request;
    }

    private ReturnPaymentRequest returnPayment() {
        var request = common(new ReturnPaymentRequest());
        args.ifText("payee", request::payee);
        args.ifText("payment", request::payment);
        args.ifText("amount", request::amount);
        args.ifText("reason_code", request::reasonCode);
        args.ifText("reason", request::reason);
        return request;
    }

    private IssueVoucherRequest issueVoucher() {
        var request = common(new IssueVoucherRequest());
        args.ifText("issuer", request::issuer);
        args.ifText("voucher", request::voucher);
        args.ifText("name", request::name);
        args.ifText("currency", request::currency);
        args.ifText("value", request::value);
        args.ifText("fund", request::fund);
        args.ifText("holder", request::holder);
        args.ifText("min_purchase", request::minPurchase);
        args.ifDuration("valid_for", request::validFor);
        return request.count(args.number("count")).merchants(args.texts("merchants").toArray(String[]::new));
    }

    private PresentVoucherRequest presentVoucher() {
        var request = common(new PresentVoucherRequest());
        args.ifText("holder", request::holder);
        args.ifText("voucher", request::voucher);
        args.ifText("code", request::code);
        args.ifDuration("valid_for", request::validFor);
        return request;
    }

    private RedeemVoucherRequest redeemVoucher() {
        var request = common(new RedeemVoucherRequest());
        args.ifText("merchant", request::merchant);
        args.ifText("code", request::code);
        args.ifText("purchase", request::purchase);
        args.ifText("sale", request::sale);
        return request;
    }

    private SplitRequest split() {
        var request = common(new SplitRequest()).toBank(args.flag("to_bank"));
        args.ifText("payer", request::payer);
        args.ifText("asset", request::asset);
        args.ifText("remittance", request::remittance);
        args.ifText("end_to_end_id", request::endToEndId);
        args.children("parts").forEach(part -> request.part(part.text("payee"), part.text("amount")));
        return request;
    }

    private EndMandateRequest endMandate() {
        var request = common(new EndMandateRequest());
        args.ifText("payer", request::payer);
        args.ifText("creditor", request::creditor);
        args.ifText("reference", request::reference);
        return request;
    }

    private CancelRequestRequest cancelRequest() {
        var request = common(new CancelRequestRequest());
        args.ifText("payee", request::payee);
        args.ifText("request", request::request);
        return request;
    }

    private CheckoutRequest checkout() {
        var request = common(new CheckoutRequest());
        args.ifText("payee", request::payee);
        args.ifText("reference", request::reference);
        args.ifText("asset", request::asset);
        args.ifText("amount", request::amount);
        args.ifText("note", request::note);
        args.ifText("return_url", request::returnUrl);
        args.ifText("order", request::order);
        args.ifText("time_zone", request::timeZone);
        if (args.has("arrears")) {
            request.arrears(args.number("arrears"));
        }
        args.ifDuration("valid_for", request::validFor);
        return request;
    }

    private RequestResult requestHold() {
        return args.has("hold_for")
                ? client.requestHold(checkout(), Duration.ofMillis(Long.parseLong(args.text("hold_for"))))
                : client.requestHold(checkout());
    }

    private RequestResult requestMandate() {
        if (!args.has("period")) {
            return client.requestMandate(checkout());
        }
        String period = args.text("period").toUpperCase(Locale.ROOT).replace('-', '_');
        return client.requestMandate(checkout(), Wire.Period.valueOf(period));
    }

    private void requestOutcome(ObjectNode out) {
        RequestOutcome found = client.requestOutcome(args.text("request"));
        out.put("status", word(found.status())).put("kind", found.kind())
                .put("amount", text(found.amount())).put("reference", text(found.reference()))
                .put("payer", text(found.payer())).put("payment", text(found.payment()));
    }

    private void getOrder(ObjectNode out) {
        OrderState found = client.getOrder(args.account("payee"), args.text("order"));
        out.put("status", word(found.status())).put("request", text(found.request())).put("link", text(found.link()))
                .put("amount", text(found.amount())).put("payer", text(found.payer()))
                .put("payment", text(found.payment())).put("held", found.held().toPlainString())
                .put("paid", found.paid().toPlainString()).put("refunded", found.refunded().toPlainString())
                .put("refundable", found.refundable().toPlainString());
    }

    private void getMandate(ObjectNode out) {
        client.getMandate(args.account("payer"), args.account("creditor"), args.text("reference")).ifPresent(found -> {
            ArrayNode payees = out.put("status", found.status()).put("asset", found.asset().toString())
                    .put("max_amount", found.maxAmount().toPlainString())
                    .put("period", text(found.period().map(TaskStep::word))).put("left", text(found.left()))
                    .put("arrears", text(found.arrears()))
                    .put("max_per_month", text(found.maxPerMonth())).putArray("payees");
            found.payees().forEach(payee -> payees.add(payee.toString()));
        });
    }

    private void payOut(ObjectNode out) {
        var request = common(new PayOutRequest()).payer(args.text("payer")).asset(args.text("asset"))
                .toBank(args.flag("to_bank"));
        PayoutResult result = client.payOut(request.lines(args.children("lines").stream().map(fields -> {
            var line = new PayOutLine();
            fields.ifText("id", line::id);
            fields.ifText("payee", line::payee);
            fields.ifText("amount", line::amount);
            fields.ifText("remittance", line::remittance);
            fields.ifText("end_to_end_id", line::endToEndId);
            return line;
        }).toList()));
        ArrayNode lines = out.put("outcome", result.outcome().toString()).putArray("lines");
        for (PayoutResult.Line line : result.lines()) {
            describe(line.result(), lines.addObject().put("id", line.id())).remove("differs");
        }
    }

    private void statement(ObjectNode out) {
        var request = new StatementRequest().account(args.text("account")).asset(args.text("asset"));
        args.ifText("since", text -> request.since(args.time("since")));
        args.ifText("until", text -> request.until(args.time("until")));
        Statement statement = client.statement(request);
        out.put("opening", statement.opening().toPlainString()).put("closing", statement.closing().toPlainString());
        describe(statement.entries(), out.putArray("entries"));
    }

    private void follow(ArrayNode out) {
        String account = args.text("account");
        try (AccountStream stream =
                args.has("after") ? client.followAccount(account, args.text("after")) : client.followAccount(account)) {
            Iterator<AccountEvent> events = stream.iterator();
            while (out.size() < args.number("count")) {
                AccountEvent event = events.next();
                ObjectNode described = out.addObject().put("cursor", event.cursor())
                        .put("transaction", event.transaction().toString());
                describe(event.entries(), described.putArray("entries"));
                ArrayNode actions = described.putArray("actions");
                event.actions().forEach(action -> actions.addObject().put("kind", action.kind())
                        .put("payer", text(action.payer())).put("payee", text(action.payee()))
                        .put("reference", text(action.reference())).put("request", text(action.request())));
            }
        }
    }

    private <R extends TaskRequest<R>> R common(R request) {
        args.ifText("idempotency_key", request::idempotencyKey);
        args.ifText("key_date", request::keyDate);
        args.ifDuration("timeout", request::timeout);
        return request.signers(signers);
    }

    private static String text(Optional<?> value) {
        return value.map(Object::toString).orElse(null);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void describe(RequestResult asked, ObjectNode out) {
        describe(asked.result(), out).put("request", text(asked.request())).put("link", text(asked.link()))
                .put("status", text(asked.status().map(TaskStep::word)));
    }

    private static ObjectNode describe(TaskResult result, ObjectNode out) {
        out.put("outcome", result.outcome().toString()).put("details_known", result.detailsKnown())
                .put("message", result.message());
        result.transaction().ifPresent(id -> out.put("transaction", id.toString()));
        result.code().ifPresent(code -> out.put("code", code));
        result.differs().forEach(out.putArray("differs")::add);
        ReviewStep.describe(result.findings(), out);
        return out;
    }

    private static void describe(List<Entry> entries, ArrayNode out) {
        entries.forEach(entry -> out.addObject().put("transaction", entry.transaction().toString())
                .put("amount", entry.amount().toPlainString()).put("balance", entry.balance().toPlainString()));
    }
}
