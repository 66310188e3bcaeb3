package io.aion.spring.client;

import io.aion.kanban.JsonValues;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.GiveUp;
import io.aion.messaging.KanbanRefused;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Converts between kanban metadata and application types, using the application's Jackson mapper. */
final class MetadataMapper {

    /** Abstracts over Jackson 2 (Spring Boot 3) and Jackson 3 (Spring Boot 4). */
    interface JacksonAdapter {
        /**
         * Reads JSON as the given type. Throws {@link MismatchException} if a value does not fit its type. For
         * example, 1.5 does not fit an {@code int}.
         */
        Object read(byte[] json, Type type);

        /** Converts a value to maps, lists and simple values. */
        @Nullable
        Object write(Object value);
    }

    /** Reports a JSON value that does not fit its Java type. */
    static final class MismatchException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        /** The field names and list indexes that lead to the value. */
        private final transient List<?> path;

        private final @Nullable Class<?> expectedType;

        MismatchException(List<?> path, @Nullable Class<?> expectedType, @Nullable String detail) {
            super(detail);
            this.path = path;
            this.expectedType = expectedType;
        }
    }

    /**
     * The limit for converting a whole decimal, such as 5.0, to a long. A much larger double cannot hold tenths, so it
     * may look whole only because it was rounded.
     */
    private static final double MAX_WHOLE_DECIMAL = 1e14;

    private final Supplier<JacksonAdapter> jackson;

    /**
     * Looks up Jackson on first use, so that a listener that only takes and returns {@link Kanban} does not need it.
     */
    MetadataMapper(BeanFactory beans) {
        boolean isBoot4 = ClassUtils.isPresent(
                "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
                getClass().getClassLoader());
        jackson = SingletonSupplier.of(() -> isBoot4 ? new Jackson3Adapter(beans) : new Jackson2Adapter(beans));
    }

    /** Converts metadata to the given type. Throws {@link GiveUp} if it does not fit. */
    Object read(Map<String, @Nullable Object> metadata, Type type) {
        return read(metadata, type, "the kanban's metadata do not match the listener's parameter");
    }

    /** Converts a JSON value to the given type. If it does not fit, throws {@link GiveUp} with the problem and the field. */
    Object read(Object value, Type type, String problem) {
        try {
            return jackson.get().read(toJson(value), type);
        } catch (MismatchException first) {
            try {
                // Some languages write an integer as 5.0, which Jackson rejects for an int. Retry with 5 instead of
                // 5.0.
                return jackson.get().read(toJson(JsonValues.mapLeaves(value, MetadataMapper::toLongIfWhole)), type);
            } catch (MismatchException e) {
                throw new GiveUp(problem + ": " + describe(e, value));
            }
        }
    }

    /** Converts a kanban, or an object that becomes its metadata, to a kanban that contains only JSON values. */
    Kanban toKanban(Object output) {
        if (output instanceof Kanban kanban) {
            return JsonValues.isPlain(kanban.metadata()) ? kanban : kanban.withMetadata(toMetadata(kanban.metadata()));
        }
        return Kanban.of(toMetadata(output));
    }

    /** Converts a value for the state. A decimal becomes a string, because the state would read it back as a double. */
    @Nullable
    Object toStateValue(@Nullable Object value) {
        return value == null
                ? null
                : JsonValues.mapLeaves(
                        jackson.get().write(value),
                        leaf -> leaf instanceof BigDecimal ? leaf.toString() : keepPrecision(leaf));
    }

    /** Says which field does not fit. Avoids Jackson's message where possible, because it would log the value. */
    private static String describe(MismatchException mismatch, Object root) {
        StringBuilder path = new StringBuilder();
        Object value = root;
        boolean isMissing = false;
        for (Object step : mismatch.path) {
            path.append(step instanceof Integer ? "[" + step + "]" : (path.isEmpty() ? "" : ".") + step);
            if (value instanceof Map<?, ?> members) {
                isMissing = !members.containsKey(step);
                value = members.get(step);
            } else if (value instanceof List<?> items && step instanceof Integer index && index < items.size()) {
                value = items.get(index);
            }
        }
        String field = path.isEmpty() ? "the value" : path.toString();
        if (value == null) {
            return field + (isMissing ? " is missing" : " is null");
        }
        return mismatch.expectedType == null
                ? field + " can't be read: " + mismatch.getMessage()
                : field + " is not a valid " + mismatch.expectedType.getSimpleName();
    }

    @SuppressWarnings("unchecked") // the keys of a JSON object are strings
    private Map<String, @Nullable Object> toMetadata(Object output) {
        if (JsonValues.mapLeaves(output, this::toJsonValue) instanceof Map<?, ?> members) {
            return (Map<String, @Nullable Object>) members;
        }
        throw new KanbanRefused(
                "an output of type " + output.getClass().getName() + " is not a JSON object; wrap it in a record");
    }

    private @Nullable Object toJsonValue(Object value) {
        if (JsonValues.isPlain(value)) {
            return value;
        }
        JacksonAdapter mapper = jackson.get();
        try {
            return JsonValues.mapLeaves(mapper.write(value), MetadataMapper::keepPrecision);
        } catch (RuntimeException e) {
            throw new KanbanRefused("Jackson can't write a " + value.getClass().getName() + ": " + e.getMessage());
        }
    }

    /**
     * Converts a value without losing precision. AION's rules, its log and clients in other languages read decimals as
     * doubles. A decimal that a double would round therefore becomes a string. A byte array becomes Base64.
     */
    private static Object keepPrecision(Object value) {
        if (value instanceof BigDecimal decimal && decimal.scale() != 0) {
            double nearest = decimal.doubleValue();
            boolean fitsDouble =
                    Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(decimal) == 0;
            return fitsDouble ? decimal : decimal.toString();
        } else if (value instanceof Float number) {
            // Convert through the text form, so that 0.1f becomes 0.1 and not 0.10000000149.
            return Double.valueOf(number.toString());
        }
        return value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : value;
    }

    private static Object toLongIfWhole(Object value) {
        // Converts 5.0 to 5. A number with more places, such as 12.00, is meant as a decimal and stays unchanged.
        boolean isCandidate = value instanceof Double || (value instanceof BigDecimal exact && exact.scale() <= 1);
        return isCandidate
                        && value instanceof Number number
                        && Math.abs(number.doubleValue()) < MAX_WHOLE_DECIMAL
                        && number.doubleValue() % 1 == 0
                ? (Object) number.longValue()
                : value;
    }

    private static byte[] toJson(@Nullable Object metadata) {
        return JsonValues.write("metadata", metadata, KanbanLimits.GRPC);
    }
}
