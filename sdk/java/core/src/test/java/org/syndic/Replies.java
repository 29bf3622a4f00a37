package org.syndic;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.syndic.api.Finding;
import org.syndic.task.TaskResult;

/** Bodies for a {@link ScriptedNode}. */
final class Replies {
    static final String CHAIN = "11".repeat(32);
    static final String EARLIER = "22".repeat(32);
    static final Instant NODE_TIME = Instant.ofEpochMilli(1_000_500);
    static final Instant BLOCK_TIME = Instant.ofEpochMilli(1_000_000);
    static final String STATUS =
            "{'chain': '%s', 'node_time': '1000500', 'block_time': '1000000', 'protocol': {'in_force': 4}}"
                    .formatted(CHAIN);

    private Replies() { }

    static String asset(String code, int decimals) {
        return ("{'asset': '%s', 'name': '', 'kind': 'currency', 'issuer': 'AB', 'decimals': %d, 'supply': '0', "
                + "'can_freeze': false}").formatted(code, decimals);
    }

    static String finding(String code, String severity, String... moreFields) {
        return "{'code': '%s', 'severity': '%s', 'values': {}, 'message': '%s found'%s}".formatted(code, severity, code,
                Stream.of(moreFields).map(field -> ", " + field).collect(Collectors.joining()));
    }

    static String review(String... findings) {
        return "{'is_complete': true, 'findings': " + List.of(findings) + "}";
    }

    /** Returns the outcome, the code and the codes of the findings. */
    static String describe(TaskResult result) {
        return result.outcome() + " " + result.code().orElse("") + " "
                + result.findings().stream().map(Finding::code).toList();
    }

    static String booking(String account, String direction, int amount, int balance) {
        return ("{'account': '%s', 'direction': '%s', 'asset': 'DEM', 'amount': '%d', 'balance': '%d', "
                + "'kind': 'transfer', 'payment': '%s:1', 'height': '3', 'time': '5'}")
                .formatted(account, direction, amount, balance, EARLIER);
    }
}
