package org.syndic;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#issueVoucher}. The issuer's operator and the fund sign. */
public final class IssueVoucherRequest extends TaskRequest<IssueVoucherRequest> {
    private InstitutionCode issuer;
    private AssetCode voucher;
    private String name;
    private AssetCode currency;
    private AccountId fund;
    private BigDecimal value;
    private AccountId holder;
    private Duration validFor = Duration.ofDays(365);
    private BigDecimal minPurchase;
    private List<AccountId> merchants;
    private Amount count;

    /** Required. Sets the issuing institution. */
    public IssueVoucherRequest issuer(InstitutionCode value) {
        issuer = Arguments.required("issuer", value);
        return this;
    }

    /** Is like {@link #issuer(InstitutionCode)}. */
    public IssueVoucherRequest issuer(String text) {
        return issuer(new InstitutionCode(text));
    }

    /** Required. Sets the voucher's new asset code. */
    public IssueVoucherRequest voucher(AssetCode value) {
        voucher = Arguments.required("voucher", value);
        return this;
    }

    /** Is like {@link #voucher(AssetCode)}. */
    public IssueVoucherRequest voucher(String text) {
        return voucher(new AssetCode(text));
    }

    /** Required. Sets the voucher's name. */
    public IssueVoucherRequest name(String value) {
        name = Arguments.required("name", value);
        return this;
    }

    /** Required. Sets the asset in which merchants are paid. */
    public IssueVoucherRequest currency(AssetCode value) {
        currency = Arguments.required("currency", value);
        return this;
    }

    /** Is like {@link #currency(AssetCode)}. */
    public IssueVoucherRequest currency(String text) {
        return currency(new AssetCode(text));
    }

    /** Required. Sets the account that pays the merchants. */
    public IssueVoucherRequest fund(AccountId value) {
        fund = Arguments.required("fund", value);
        return this;
    }

    /** Is like {@link #fund(AccountId)}. */
    public IssueVoucherRequest fund(String text) {
        return fund(AccountId.parse(text));
    }

    /** Required. Sets the face value of one voucher, in the currency's unit. */
    public IssueVoucherRequest value(BigDecimal value) {
        this.value = Arguments.positive("value", value);
        return this;
    }

    /** Is like {@link #value(BigDecimal)}. */
    public IssueVoucherRequest value(String text) {
        return value(Arguments.decimal("value", text));
    }

    /** Sets the account that receives the vouchers. The default is the fund. */
    public IssueVoucherRequest holder(AccountId value) {
        holder = Arguments.required("holder", value);
        return this;
    }

    /** Is like {@link #holder(AccountId)}. */
    public IssueVoucherRequest holder(String text) {
        return holder(AccountId.parse(text));
    }

    /** Sets how long the vouchers can be redeemed. The default is 365 days. */
    public IssueVoucherRequest validFor(Duration value) {
        validFor = Arguments.duration("validFor", value);
        return this;
    }

    /** Sets the smallest purchase for which a voucher counts. By default there is none. */
    public IssueVoucherRequest minPurchase(BigDecimal value) {
        minPurchase = Arguments.positive("minPurchase", value);
        return this;
    }

    /** Is like {@link #minPurchase(BigDecimal)}. */
    public IssueVoucherRequest minPurchase(String text) {
        return minPurchase(Arguments.decimal("minPurchase", text));
    }

    /** Required. Sets the accounts that may redeem the vouchers. */
    public IssueVoucherRequest merchants(Collection<AccountId> accounts) {
        merchants = accounts.stream().distinct()
                .sorted(Comparator.comparing(AccountId::institution).thenComparing(AccountId::number)).toList();
        return this;
    }

    /** Is like {@link #merchants(Collection)}. */
    public IssueVoucherRequest merchants(String... accounts) {
        return merchants(Stream.of(accounts).map(AccountId::parse).toList());
    }

    /** Required. Sets how many vouchers to issue. */
    public IssueVoucherRequest count(long number) {
        if (number < 1) {
            throw new IllegalArgumentException("count must be at least 1, but is " + number);
        }
        count = Amount.ofMinorUnits(number);
        return this;
    }

    TaskResult run(Task task) {
        var create = new Wire.Instruction.AssetCreate(Arguments.required("voucher", voucher),
                Arguments.required("issuer", issuer), Wire.AssetKind.VOUCHER, 0, Arguments.required("name", name),
                Optional.empty(), new Wire.Powers(Wire.Power.NEVER));
        Arguments.required("fund", fund);
        Arguments.required("merchants", merchants);
        var mint = new Wire.Instruction.AssetMint(
                voucher, holder == null ? fund : holder, Arguments.required("count", count));
        var worth = new Wire.Worth.Face(task.amount("value", value, Arguments.required("currency", currency)));
        Amount spendMin = minPurchase == null ? Amount.ZERO : task.amount("minPurchase", minPurchase, currency);
        return task.runTimed(new Wire.Actor.Institution(issuer), (now, start) -> {
            var terms = new Wire.VoucherTerms(currency, worth, spendMin, start, now.plus(validFor), merchants, fund, 0,
                    Optional.empty(), Optional.empty(), "", Optional.empty());
            return List.of(create, new Wire.Instruction.VoucherTerms(voucher, terms), mint);
        });
    }
}
