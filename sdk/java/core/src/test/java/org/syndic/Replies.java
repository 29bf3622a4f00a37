package org.syndic;

import java.time.Instant;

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

    static String booking(String account, String direction, int amount, int balance) {
        return ("{'account': '%s', 'direction': '%s', 'asset': 'DEM', 'amount': '%d', 'balance': '%d', "
                + "'kind': 'transfer', 'payment': '%s:1', 'height': '3', 'time': '5'}")
                .formatted(account, direction, amount, balance, EARLIER);
    }
}
