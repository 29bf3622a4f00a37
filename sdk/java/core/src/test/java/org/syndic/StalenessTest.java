package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.syndic.wire.AccountId;

class StalenessTest {
    private final ScriptedNode first = new ScriptedNode().cutOff(true);
    private final ScriptedNode second = new ScriptedNode();

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void aReadLeavesACutOffNodeEvenAfterAnUnmarked404() {
        first.reply(200, "{}").problem(404, "not-found");
        for (int i = 0; i < 2; i++) {
            second.reply(200, "{'payments': []}");
            assertTrue(Client.of(first.url(), second.url()).get("/v1/payments", Map.of()).has("payments"));
        }
    }

    @Test
    void withoutACurrentNodeAReadReportsAndATaskFails() {
        for (int i = 0; i < 20; i++) {
            first.reply(200, "{'checks': []}");
            second.problem(503, "not-ready");
        }
        List<String> routes = new ArrayList<>();
        Client client = Client.builder().nodes(List.of(first.url(), second.url()))
                .onStale((route, reason) -> routes.add(route)).build();
        client.get("/v1/payments", Map.of());
        assertEquals(List.of("/v1/payments"), routes);
        assertThrows(ProblemException.class, () -> client.checkPayments(List.of(), Map.of()));
    }

    @Test
    void aStreamReturnsNothingWhileNoNodeIsCurrent() {
        for (int i = 0; i < 20; i++) {
            second.reply(200, "");
        }
        try (EventStream events = Client.of(second.url()).events(EventQuery.of(AccountId.parse("AB11-1001")))) {
            second.cutOff(true);
            assertTrue(events.poll(Duration.ofMillis(300)).isEmpty());
        }
    }
}
