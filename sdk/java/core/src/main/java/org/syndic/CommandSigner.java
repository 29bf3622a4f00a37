package org.syndic;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** A signer that runs an external command. It accepts DER or 64 bytes, in binary, hexadecimal or Base64. */
record CommandSigner(PublicKey publicKey, Optional<FullKey> fullKey, SigningCommand command) implements Signer {
    @Override
    public Signature sign(Digest digest) {
        byte[] output = command.run(digest.encode());
        String text = new String(output, StandardCharsets.ISO_8859_1).lines()
                .filter(line -> !line.startsWith("-----")).map(String::strip).reduce("", String::concat);
        return Stream.of(Stream.of(output), attempt(() -> HexFormat.of().parseHex(text)),
                        attempt(() -> Base64.getDecoder().decode(text)))
                .flatMap(Function.identity()).flatMap(this::candidates).filter(each -> isValid(digest, each))
                .findFirst().orElseThrow(() -> new SyndicException(command + " wrote no valid signature for "
                        + fullKey.map(FullKey::toString).orElse(publicKey.toString())
                        + ": check its key and algorithm, and for SM2 the user id 1234567812345678"));
    }

    private Stream<Signature> candidates(byte[] bytes) {
        return Stream.concat(attempt(() -> new Signature(Bytes.of(bytes))),
                fullKey.stream().flatMap(key -> attempt(() -> key.signatureFromDer(bytes))));
    }

    private boolean isValid(Digest digest, Signature signature) {
        return fullKey.isPresent() ? fullKey.get().verifies(digest, signature) : publicKey.verifies(digest, signature);
    }

    private static <T> Stream<T> attempt(Supplier<T> decode) {
        try {
            return Stream.of(decode.get());
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
