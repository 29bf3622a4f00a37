package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.syndic.api.PayeeLocation;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/**
 * How some payees are paid in one asset. Any other payee gets a plain transfer, which the ledger refuses if it lacks
 * the account.
 *
 * @param locations the node's answers; empty if the node is of release 0.4.0 or older
 * @param proxies the payees that a private ledger pays through its gateway
 */
record Routes(Map<AccountId, PayeeLocation> locations, Set<AccountId> proxies) {
    static final String PATH = "/v1/locations/query";
    private static final int PAYEES_PER_REQUEST = 1000;

    /** Caches nothing, because banks can be added and keys replaced. */
    static Routes of(Task task, AssetCode asset, Collection<AccountId> payees) {
        List<String> ids = payees.stream().distinct().map(AccountId::toString).toList();
        Optional<List<PayeeLocation>> found = locate(task.context().transport(), asset, ids);
        if (found.isEmpty()) {
            return new Routes(Map.of(), task.otherBanks().proxies(payees));
        }
        Map<AccountId, PayeeLocation> locations = new HashMap<>();
        found.get().forEach(location -> locations.put(location.account().orElseThrow(), location));
        List<AccountId> proxies =
                payees.stream().filter(payee -> locations.get(payee).route() == PayeeLocation.Route.PROXY).toList();
        return new Routes(locations, Set.copyOf(proxies));
    }

    /** Returns nothing if the node lacks the route. */
    static Optional<List<PayeeLocation>> locate(Transport transport, AssetCode asset, List<String> payees) {
        List<PayeeLocation> locations = new ArrayList<>();
        for (int start = 0; start < payees.size(); start += PAYEES_PER_REQUEST) {
            List<String> part = payees.subList(start, Math.min(payees.size(), start + PAYEES_PER_REQUEST));
            Request request = Request.post(PATH, Json.of(Map.of("asset", asset.toString(), "payees", part)));
            Optional<List<PayeeLocation>> found = ask(transport, request, part);
            if (found.isEmpty()) {
                return found;
            }
            locations.addAll(found.get());
        }
        return Optional.of(List.copyOf(locations));
    }

    boolean isOfOlderNode() {
        return locations.isEmpty();
    }

    boolean isProxy(AccountId payee) {
        return proxies.contains(payee);
    }

    Optional<PayeeLocation.DepositAddress> deposit(AccountId payee) {
        return Optional.ofNullable(locations.get(payee)).flatMap(PayeeLocation::deposit);
    }

    /** Returns whether a payment to the payee leaves this ledger. */
    boolean isRemote(AccountId payee) {
        return isProxy(payee) || deposit(payee).isPresent();
    }

    private static Optional<List<PayeeLocation>> ask(Transport transport, Request request, List<String> payees) {
        try {
            return transport.ifServed(request, json -> read(json, payees));
        } catch (ProblemException e) {
            // An older node that checks access forbids this path, but admits that it lacks reviews.
            if (e.problem().status() == 403 && new Reviews(transport).review(new ReviewRequest()).isEmpty()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static List<PayeeLocation> read(JsonNode json, List<String> payees) {
        List<PayeeLocation> locations = Json.list(json, "payees", PayeeLocation.class);
        boolean matches = locations.size() == payees.size();
        for (int i = 0; matches && i < payees.size(); i++) {
            matches = isAbout(payees.get(i), locations.get(i));
        }
        if (!matches) {
            throw new NoResponseException("the locations are not those of the requested payees");
        }
        return locations;
    }

    /** Returns whether a location is that of a payee, and takes its deposits at the payee's own bank. */
    private static boolean isAbout(String payee, PayeeLocation location) {
        Optional<AccountId> id = asAccountId(payee);
        var settlingBank = location.deposit().map(address -> address.account().institution());
        return location.payee().equals(payee)
                && settlingBank.isPresent() == (location.route() == PayeeLocation.Route.DEPOSIT)
                && (id.isEmpty() || id.equals(location.account()))
                && (settlingBank.isEmpty() || settlingBank.equals(location.account().map(AccountId::institution)));
    }

    /** Returns nothing for an alias, such as an IBAN. */
    private static Optional<AccountId> asAccountId(String payee) {
        try {
            return Optional.of(AccountId.parse(payee));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
