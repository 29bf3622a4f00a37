package org.syndic.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.syndic.Signer;
import org.syndic.junit.TestAccount;
import org.syndic.junit.TestNetwork;
import org.syndic.task.Entry;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.Statement;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.task.VoucherCodes;
import org.syndic.wire.AccountId;
import org.syndic.wire.InstitutionCode;

@Timeout(300)
class RecipesNetworkTest {
    @RegisterExtension
    private final TestNetwork network = new TestNetwork();

    @Test
    void everyRecipeTakesEffectOnce() {
        TestAccount customer = network.account("bob");
        TestAccount fund = network.account("alice");
        TestAccount shop = network.newAccount("AB", Map.of());
        Signer operator = network.operator("AB");
        var recipes = new Recipes(network.client(), customer.id(), customer.signer(), shop.id(), shop.signer());
        var account = new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(77_000));
        String code = VoucherCodes.newVoucherCode();

        for (TaskOutcome expected : List.of(TaskOutcome.DONE, TaskOutcome.ALREADY_DONE)) {
            assertEquals(expected, recipes.openAccount(account, customer.signer().publicKey(), operator).outcome());
            TaskResult paid = recipes.pay();
            assertEquals(expected, paid.outcome());
            assertEquals(expected, recipes.payOut().outcome());
            assertEquals(expected, recipes.holdAndCapture().outcome());
            assertEquals(expected, recipes.holdAndRelease().outcome());
            assertEquals(expected, recipes.grantAndCollect().outcome());
            assertEquals(expected, recipes.returnPayment(paid.transaction().orElseThrow()).outcome());
            assertEquals(expected, recipes.issueVoucher(operator, fund.id(), fund.signer()).outcome());
            assertEquals(expected, recipes.presentAndRedeem(code).outcome());
            assertEquals("revoked", recipes.revokeMandate().status());
            assertEquals(expected, recipes.collectFor(fund.id()).outcome());
            assertEquals(expected, recipes.split(fund.id()).outcome());
            RequestResult asked = recipes.requestPayment();
            assertEquals(expected, asked.result().outcome());
            assertEquals(RequestOutcome.Status.CANCELLED, recipes.cancel(asked.request().orElseThrow()).status());
            assertEquals(expected, recipes.requestHold().result().outcome());
            assertEquals(expected, recipes.requestMandate().result().outcome());
        }

        Statement statement = recipes.statement(Instant.EPOCH);
        assertEquals(List.of("12.50", "-1.20", "-0.80", "7.00", "35.00", "-2.50", "5.00", "1.00"),
                statement.entries().stream().map(entry -> entry.amount().toString()).toList());
        assertEquals(new BigDecimal("56.00"), statement.closing());

        List<Entry> followed = new ArrayList<>();
        recipes.follow(Optional.empty(), event -> {
            event.entries().stream().filter(entry -> entry.asset().equals(statement.asset())).forEach(followed::add);
            return followed.size() < statement.entries().size();
        });
        assertEquals(statement.entries(), followed);
    }
}
