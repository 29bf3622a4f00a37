package org.syndic.proof;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.syndic.wire.Codec;
import org.syndic.wire.DecodeException;
import org.syndic.wire.Encodable;

/** Reads the JSON of proof, checkpoint and genesis files, in UTF-8 or UTF-16, and refuses repeated fields. */
final class Documents {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private Documents() { }

    static JsonNode read(Path file, int bytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            ProofException.require(bytes.length <= bytesMax, file + " has more than " + bytesMax + " bytes");
            return parse(bytes);
        }
    }

    static JsonNode parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonNode parse(byte[] bytes) {
        try {
            return MAPPER.readTree(bytes);
        } catch (IOException e) {
            throw new ProofException("the file is not valid JSON, or repeats a field", e);
        }
    }

    /** Decodes a field of hexadecimal digits. */
    static <T> T decode(JsonNode document, String field, Codec<T> codec, int bytesMax) {
        String digits = document.path(field).textValue();
        ProofException.require(digits != null && digits.length() <= 2 * bytesMax && digits.length() % 2 == 0
                && digits.chars().allMatch(HexFormat::isHexDigit), "the field " + field + " is missing or invalid");
        return decode(codec, HexFormat.of().parseHex(digits));
    }

    static <T> T decode(Codec<T> codec, byte[] bytes) {
        try {
            return codec.decode(bytes);
        } catch (DecodeException e) {
            throw new ProofException("the bytes do not decode: " + e.getMessage(), e);
        }
    }

    static String hex(Encodable value) {
        return HexFormat.of().formatHex(value.encode());
    }

    static void requireEqual(JsonNode found, ObjectNode expected) {
        for (Map.Entry<String, JsonNode> field : expected.properties()) {
            ProofException.require(field.getValue().equals(found.get(field.getKey())),
                    "the file was changed: its field " + field.getKey() + " does not match its bytes");
        }
        ProofException.require(found.size() == expected.size(), "the file was changed: it has an extra field");
    }
}
