package org.syndic;

import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.syndic.wire.FullKey;
import org.syndic.wire.PublicKey;

/** Reads the key files of the CLI. A file can name a command that runs for each signature, so read trusted ones. */
public final class KeyFile {
    private static final int BYTES_MAX = 16 * 1024;
    private static final Pattern LAYOUT = Pattern.compile(
            "syndic key 1\\Rpublic: (\\S+) *\\Rprotection: (none|passphrase|pkcs11|command).*\\Rsecret: (.*)"
                    + "(?:\\Rderivation: .*)?\\s*");

    private KeyFile() { }

    /** Reads a key file that has no passphrase. */
    public static Signer read(Path file) throws IOException {
        return read(file, new char[0]);
    }

    /** Reads a key file. Decrypting one takes about a second and 256 MiB of heap. */
    public static Signer read(Path file, char[] passphrase) throws IOException {
        Matcher fields;
        try (InputStream in = Files.newInputStream(file)) {
            fields = LAYOUT.matcher(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8));
        }
        try {
            if (!fields.matches()) {
                throw new IllegalArgumentException("it is damaged, or was not written by `syndic keys new`");
            }
            if ("command".equals(fields.group(2))) {
                String key = fields.group(1);
                return new CommandSigner(PublicKey.parse(key),
                        key.startsWith("ed25519:") ? Optional.empty() : Optional.of(FullKey.parse(key)),
                        SigningCommand.parse(fields.group(3), file.toAbsolutePath().getParent()));
            }
            byte[] seed = seed(fields.group(2), fields.group(3).strip(), passphrase);
            Signer signer = inMemory(fields.group(1), seed);
            Arrays.fill(seed, (byte) 0);
            if (!signer.publicKey().equals(PublicKey.parse(fields.group(1)))) {
                throw new IllegalArgumentException("the secret key does not match the public key");
            }
            return signer;
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException("key file " + file + ": " + e.getMessage(), e);
        }
    }

    /** The secret of a P-256 or SM2 key is its scalar, and 32 bytes from which the CLI derives other secrets. */
    private static Signer inMemory(String publicKey, byte[] secret) {
        if (publicKey.startsWith("ed25519:")) {
            return Signer.fromSeed(secret);
        }
        if (secret.length != 64) {
            throw new IllegalArgumentException("the secret key is damaged");
        }
        byte[] scalar = Arrays.copyOf(secret, 32);
        try {
            return Signer.fromSecret(FullKey.parse(publicKey).scheme(), scalar);
        } finally {
            Arrays.fill(scalar, (byte) 0);
        }
    }

    private static byte[] seed(String protection, String secret, char[] passphrase) throws GeneralSecurityException {
        if ("pkcs11".equals(protection)) {
            throw new IllegalArgumentException("the key is in a PKCS#11 token: use Signer.fromProvider");
        }
        byte[] bytes = HexFormat.of().parseHex(secret);
        if ("none".equals(protection)) {
            return bytes;
        }
        if (passphrase.length == 0) {
            throw new IllegalArgumentException("it needs a passphrase");
        }
        // The CLI encrypts with the form NFKC. Its first release used the form that was typed.
        CharBuffer typed = CharBuffer.wrap(passphrase);
        Set<String> forms = new LinkedHashSet<>();
        forms.add(Normalizer.normalize(typed, Normalizer.Form.NFKC));
        forms.add(typed.toString());
        Arrays.stream(Normalizer.Form.values()).forEach(form -> forms.add(Normalizer.normalize(typed, form)));
        for (String form : forms) {
            Optional<byte[]> seed = AgeFile.decrypt(bytes, form.getBytes(StandardCharsets.UTF_8));
            if (seed.isPresent()) {
                return seed.get();
            }
        }
        throw new IllegalArgumentException("wrong passphrase, or the file is damaged");
    }
}
