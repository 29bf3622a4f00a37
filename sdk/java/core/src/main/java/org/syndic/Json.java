package org.syndic;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Unsigned;

/** Maps the API's JSON to records. Unknown fields are ignored, and a missing field must be optional or a list. */
final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .withConfigOverride(List.class, list -> list.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .addModule(new Jdk8Module())
            .addModule(new SimpleModule()
                    .addDeserializer(AccountId.class, new FromText<>(AccountId::parse))
                    .addDeserializer(Amount.class, new FromText<>(Amount::parseMinorUnits))
                    .addDeserializer(AssetCode.class, new FromText<>(AssetCode::new))
                    .addDeserializer(Bytes.class, new FromText<>(Bytes::fromHex))
                    .addDeserializer(Digest.class, new FromText<>(Digest::parse))
                    .addDeserializer(InstitutionCode.class, new FromText<>(InstitutionCode::new))
                    .addDeserializer(LocalDate.class, new FromText<>(text -> Arguments.date("a date", text)))
                    .addDeserializer(PublicKey.class, new FromText<>(PublicKey::parse))
                    .addDeserializer(Instant.class,
                            new FromText<>(text -> Unsigned.toInstant(Long.parseUnsignedLong(text)))))
            .build();

    private Json() { }

    static JsonNode parse(byte[] body) {
        try {
            return MAPPER.readTree(body);
        } catch (IOException e) {
            throw new NoResponseException("the response is not JSON", e);
        }
    }

    static JsonNode of(Map<String, ?> fields) {
        return MAPPER.valueToTree(fields);
    }

    static <T> T convert(JsonNode json, Class<T> type) {
        String failure = "the response is not a valid " + type.getSimpleName();
        if (!json.isContainerNode()) {
            throw new NoResponseException(failure);
        }
        try {
            return MAPPER.treeToValue(json, type);
        } catch (IOException e) {
            throw new NoResponseException(failure, e);
        }
    }

    /** Returns the response, if each of these fields has the value that was asked for. */
    static JsonNode about(JsonNode json, Map<String, ?> subject) {
        subject.forEach((field, asked) -> {
            if (!asked.toString().equals(json.path(field).textValue())) {
                throw new NoResponseException("the response is not about the requested " + field + ", " + asked);
            }
        });
        return json;
    }

    /** Converts the elements of a field that must be an array. */
    static <T> List<T> list(JsonNode json, String field, Class<T> type) {
        if (!json.path(field).isArray()) {
            throw new NoResponseException("the response has no list of " + field);
        }
        List<T> items = new ArrayList<>();
        json.get(field).forEach(item -> items.add(convert(item, type)));
        return List.copyOf(items);
    }

    private static final class FromText<T> extends JsonDeserializer<T> {
        private final Function<String, T> parse;

        FromText(Function<String, T> parse) {
            this.parse = parse;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            try {
                return parse.apply(parser.getValueAsString(""));
            } catch (IllegalArgumentException e) {
                return context.reportInputMismatch(this, "%s", e.getMessage());
            }
        }
    }
}
