package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.api.Balance;
import org.syndic.api.Booking;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

@Timeout(120)
class ReadingTest {
    private static final AccountId ACCOUNT = AccountId.parse("AB11-1001");
    private static final String BALANCE =
            "{'asset': 'DEM', 'decimals': 2, 'available': '18446744073709551615', 'held': '0', 'added_later': 1}";

    private final ScriptedNode first = new ScriptedNode();
    private final ScriptedNode second = new ScriptedNode();
    private final Client client = Client.of(first.url(), second.url());

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void aReadMovesOnFromANodeThatIsNotReadyOrAnswersGarbage() {
        first.problem(503, "not-ready");
        first.reply(200, "{'account': 'AB11-1001', 'balances': [{'asset': 'DEM', 'decimals': 2}]}");
        second.reply(200, "{}").reply(200, "{'account': 'AB11-1001', 'balances': [" + BALANCE + "]}");
        Balance balance = client.balance(ACCOUNT, new AssetCode("DEM"));
        assertEquals(new BigDecimal("184467440737095516.15"), balance.availableDecimal());
    }

    @Test
    void paginationContinuesPastAnEmptyPage() {
        first.reply(200, "{'account': 'AB11-1001', 'balances': [], 'next': 'a&b c'}");
        first.reply(200, "{'account': 'AB11-1001', 'balances': [" + BALANCE + "]}");
        assertEquals(1, client.balances(ACCOUNT).stream().count());
        assertTrue(first.received().get(1).target().endsWith("?after=a%26b%20c"));
    }

    @Test
    void aResponseAboutAnotherSubjectIsInvalid() {
        first.reply(200, "{'account': 'CD23-2002', 'balances': [" + BALANCE + "]}");
        second.reply(200, "{'account': 'AB11-1001', 'balances': []}");
        assertEquals(List.of(), client.balances(ACCOUNT).first().items());

        second.reply(200, "{'bookings': [" + Replies.booking("CD23-2002", "credit", 1, 1) + "]}");
        first.reply(200, "{'bookings': []}");
        assertEquals(List.of(), client.bookings(BookingQuery.of(ACCOUNT)).first().items());

        first.reply(200, Replies.asset("PTS", 0));
        second.reply(200, Replies.asset("DEM", 2));
        assertEquals(2, client.asset(new AssetCode("DEM")).decimals());
    }

    @Test
    void aPageThatRepeatsItsCursorIsInvalid() {
        first.reply(200, "{'accounts': [], 'next': 'a'}");
        second.reply(200, "{'accounts': []}");
        assertEquals(Optional.empty(), client.accounts().after("a").next());
    }

    @Test
    void anOversizedResponseOrErrorIsInvalid() {
        first.reply(200, "{'from': 1}" + " ".repeat(32 * 1024 * 1024));
        second.reply(400, "{'status': 400, 'code': 'malformed', 'detail': ''}" + " ".repeat(1024 * 1024));
        first.reply(200, "{'from': 3}");
        assertEquals(3, client.get("/v1/parameters", Map.of()).path("from").asInt());
    }

    @Test
    void missingHistoryIsNeverSkippedSilently() {
        String page = "{'bookings': [], 'missing_through': '40'}";
        first.reply(200, page).reply(200, page);
        Pages<Booking> bookings = client.bookings(BookingQuery.of(ACCOUNT));
        assertThrows(MissingHistoryException.class, () -> bookings.iterator().hasNext());
        assertEquals(Optional.of(40L), bookings.first().missingThrough());
    }

    @Test
    void aStreamResumesAtAnotherNodeAfterItsLastCompleteEvent() {
        first.reply(200, ":\r\n\r\n" + block(8) + "\r\n\r\n" + block(9) + "\n");
        second.reply(200, block(9) + "\n\n");
        try (EventStream events = client.events(EventQuery.blocks())) {
            assertEquals("7:0", events.cursor());
            assertEquals("8:0", events.next().cursor());
            assertEquals("9:0", events.next().cursor());
        }
        assertEquals("/v1/events?after=8%3A0&chain=" + "11".repeat(32), second.received().getFirst().target());
    }

    @Test
    void aPrunedCursorIsAnErrorUnlessAnotherNodeHasIt() {
        EventQuery query = EventQuery.blocks().after("1:0");
        first.problem(404, "not-found").problem(404, "not-found");
        second.problem(404, "not-found").reply(200, block(2) + "\n\n");
        assertThrows(CursorUnavailableException.class, () -> client.events(query));
        try (EventStream events = client.events(query)) {
            assertEquals("2:0", events.next().cursor());
        }
    }

    @Test
    void anInvalidEventIsReportedAndNotSkipped() {
        first.reply(200, "data: {'kind': 'transaction'}\n\n" + block(9) + "\n\n");
        second.reply(200, block(8) + "\n\n");
        EventStream events = client.events(EventQuery.blocks());
        assertThrows(NoResponseException.class, events::next);
        assertEquals("8:0", events.next().cursor());
        events.close();
        assertThrows(IllegalStateException.class, events::next);
    }

    @Test
    void secretsStayOffTheWireAndOutOfMessages() {
        // Building a client does not connect.
        ClientBuilder plain = Client.builder().node(first.url(), "secret");
        assertThrows(IllegalArgumentException.class, () -> plain.node("http://ledger.invalid", "secret"));
        String withPassword = first.url().replace("//", "//user:secret@");
        assertFalse(assertThrows(IllegalArgumentException.class, () -> Client.of(withPassword))
                .getMessage().contains("secret"));
        Client broken = Client.builder().node(first.url(), "secret\r\nHeader: 1").build();
        assertFalse(assertThrows(IllegalArgumentException.class, broken::status).getMessage().contains("secret"));
        assertEquals(List.of(), first.received());
    }

    private static String block(int height) {
        return "data: {'kind': 'block', 'cursor': '%d:0', 'height': '%d', 'time': '1'}".formatted(height, height);
    }
}
