package org.syndic;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A node's base URL, and the token that is sent to it. */
record Node(String url, Optional<Supplier<String>> token) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");
    private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");

    Node {
        url = url.replaceFirst("/+$", "");
        URI uri = parse(url);
        if (token.isPresent() && !"https".equals(uri.getScheme()) && !LOOPBACK.matcher(uri.getHost()).matches()) {
            throw new IllegalArgumentException("a token needs https or a loopback address, but the node is " + url);
        }
    }

    Optional<String> authorization() {
        return token.map(supplier -> {
            String text = supplier.get().strip();
            // The JDK's own check would put the token into its message.
            if (!TOKEN.matcher(text).matches()) {
                throw new IllegalArgumentException("the token for " + url + " is empty or has invalid characters");
            }
            return "Bearer " + text;
        });
    }

    /** Does not repeat an invalid URL, which may contain a password. */
    private static URI parse(String url) {
        String expected = "a node URL looks like https://ledger.example:7443, without a password or a query";
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(expected);
        }
        boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        boolean hasExtras = uri.getUserInfo() != null || uri.getQuery() != null || uri.getFragment() != null;
        if (!isHttp || uri.getHost() == null || hasExtras) {
            throw new IllegalArgumentException(expected);
        }
        return uri;
    }
}
