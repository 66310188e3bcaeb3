package io.aion.kanban;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ListValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.aion.kanbanpb.StatusKanban;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts kanban to and from protobuf. */
final class ProtoCodec {

    /** 2^53, up to which a double represents every integer exactly. */
    private static final double MAX_EXACT_INTEGER = 9_007_199_254_740_992.0;

    /** The maximum nesting of protobuf messages. Protobuf allows 100 levels, and the enclosing request takes one. */
    private static final int MAX_NESTING_DEPTH = 99;

    private ProtoCodec() {}

    static Kanban parse(byte[] body, KanbanLimits limits) {
        ProtoLimitScanner.check(body, limits);
        return fromMessage(parseMessage(body, limits), limits);
    }

    private static StatusKanban parseMessage(byte[] body, KanbanLimits limits) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(body);
            // Each level of metadata nests three messages: the value, its struct, and the struct's entry.
            in.setRecursionLimit(3 * limits.maxDepth() + 2);
            return StatusKanban.parseFrom(in);
        } catch (IOException e) {
            throw new BadKanban("the body is not a StatusKanban in protobuf: " + e.getMessage());
        }
    }

    static Kanban fromMessage(StatusKanban message, KanbanLimits limits) {
        limits.checkFiles(message.getFileListCount());
        message.getFileListList().forEach(file -> limits.checkName("an entry of fileList", file.length()));
        // The kanban is nesting level 1, so its metadata is level 2.
        return new Kanban(
                checkName("startAt", message.getStartAt(), limits),
                checkName("finishAt", message.getFinishAt(), limits),
                checkName("nextDeviceName", message.getNextDeviceName(), limits),
                checkName("connectionKey", message.getConnectionKey(), limits),
                message.getProcessNumber(),
                message.getPriorSuccess(),
                checkName("dataPath", message.getDataPath(), limits),
                message.getFileListList(),
                message.hasMetadata() ? new MetadataReader(limits).readMap(message.getMetadata(), 2) : Map.of());
    }

    static StatusKanban toMessage(Kanban kanban) {
        StatusKanban.Builder out = StatusKanban.newBuilder()
                .setStartAt(kanban.startAt())
                .setFinishAt(kanban.finishAt())
                .setNextDeviceName(kanban.nextDeviceName())
                .setConnectionKey(kanban.connectionKey())
                .setProcessNumber(kanban.processNumber())
                .setPriorSuccess(kanban.priorSuccess())
                .setDataPath(kanban.dataPath())
                .addAllFileList(kanban.fileList());
        if (!kanban.metadata().isEmpty()) {
            out.setMetadata(toStruct(kanban.metadata()));
        }
        return out.build();
    }

    /** Replaces the paths and the given metadata entries in an encoded kanban, and preserves its unknown fields. */
    static byte[] withPaths(byte[] body, String dataPath, List<String> fileList, Map<String, ?> metadataReplacements) {
        StatusKanban.Builder kanban = parseMessage(body, KanbanLimits.GRPC).toBuilder()
                .setDataPath(dataPath)
                .clearFileList()
                .addAllFileList(fileList);
        metadataReplacements.forEach((key, value) -> kanban.getMetadataBuilder().putFields(key, toValue(key, value)));
        return kanban.build().toByteArray();
    }

    static void checkNesting(Kanban kanban) {
        if (!kanban.metadata().isEmpty() && nestingDepth(kanban.metadata()) > MAX_NESTING_DEPTH) {
            throw new BadKanban(
                    "the metadata is nested too deeply for a gRPC message: parsers accept 100 nested messages,"
                            + " which is about 33 levels of metadata");
        }
    }

    /** Returns the depth of the protobuf messages nested inside a value. */
    private static int nestingDepth(@Nullable Object value) {
        int maxChildDepth = 0;
        if (value instanceof Map<?, ?> map) {
            // The struct is one level, and each entry and its value add two more.
            for (Object element : map.values()) {
                maxChildDepth = Math.max(maxChildDepth, 2 + nestingDepth(element));
            }
            return 1 + maxChildDepth;
        }
        if (value instanceof List<?> list) {
            for (Object element : list) {
                maxChildDepth = Math.max(maxChildDepth, 1 + nestingDepth(element));
            }
            return 1 + maxChildDepth;
        }
        return 0;
    }

    /** Returns the first key whose value contains an integer that a double cannot represent, or null. */
    static @Nullable String firstRoundedKey(Map<?, ?> metadata) {
        for (Map.Entry<?, ?> member : metadata.entrySet()) {
            if (losesPrecision(member.getValue())) {
                return String.valueOf(member.getKey());
            }
        }
        return null;
    }

    private static boolean losesPrecision(@Nullable Object value) {
        if (value instanceof Long number) {
            return Math.abs((double) number) >= MAX_EXACT_INTEGER && losesPrecision(BigInteger.valueOf(number));
        }
        if (value instanceof BigInteger number) {
            double nearest = number.doubleValue();
            return Double.isInfinite(nearest)
                    || !new BigDecimal(nearest).toBigInteger().equals(number);
        }
        return (value instanceof Map<?, ?> map && firstRoundedKey(map) != null)
                || (value instanceof List<?> list && list.stream().anyMatch(ProtoCodec::losesPrecision));
    }

    private static String checkName(String field, String value, KanbanLimits limits) {
        limits.checkName(field, value.length());
        return value;
    }

    private static Struct toStruct(Map<?, ?> map) {
        Struct.Builder out = Struct.newBuilder();
        map.forEach((key, value) -> out.putFields(String.valueOf(key), toValue(String.valueOf(key), value)));
        return out.build();
    }

    private static Value toValue(String key, @Nullable Object value) {
        Value.Builder out = Value.newBuilder();
        if (value == null) {
            out.setNullValue(NullValue.NULL_VALUE);
        } else if (value instanceof String text) {
            out.setStringValue(text);
        } else if (value instanceof Boolean bool) {
            out.setBoolValue(bool);
        } else if (value instanceof Number number && isSupportedNumber(number)) {
            out.setNumberValue(number.doubleValue());
        } else if (value instanceof Map<?, ?> map) {
            out.setStructValue(toStruct(map));
        } else if (value instanceof List<?> list) {
            ListValue.Builder values = ListValue.newBuilder();
            list.forEach(element -> values.addValues(toValue(key, element)));
            out.setListValue(values);
        } else {
            out.setStringValue(KanbanJsonWriter.asText(key, value));
        }
        return out.build();
    }

    private static boolean isSupportedNumber(Number number) {
        return number instanceof Long
                || number instanceof Double
                || number instanceof Short
                || number instanceof Byte
                || number instanceof BigInteger
                || number instanceof BigDecimal;
    }

    /** Converts the metadata of one message, and counts its values. */
    private static final class MetadataReader {
        private final KanbanLimits limits;
        private int valueCount;

        private MetadataReader(KanbanLimits limits) {
            this.limits = limits;
        }

        private Map<String, @Nullable Object> readMap(Struct struct, int depth) {
            limits.checkDepth(depth);
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            struct.getFieldsMap().forEach((key, value) -> {
                limits.checkName("a metadata key", key.length());
                map.put(key, readValue(key, value, depth));
            });
            return new FrozenMap(map);
        }

        private @Nullable Object readValue(String key, Value value, int depth) {
            limits.checkValues(++valueCount);
            return switch (value.getKindCase()) {
                case NULL_VALUE, KIND_NOT_SET -> null;
                case STRING_VALUE -> {
                    limits.checkText(value.getStringValue().length());
                    yield value.getStringValue();
                }
                case BOOL_VALUE -> value.getBoolValue();
                case NUMBER_VALUE -> readNumber(key, value.getNumberValue());
                case STRUCT_VALUE -> readMap(value.getStructValue(), depth + 1);
                case LIST_VALUE -> {
                    limits.checkDepth(depth + 1);
                    List<@Nullable Object> list =
                            new ArrayList<>(value.getListValue().getValuesCount());
                    for (Value element : value.getListValue().getValuesList()) {
                        list.add(readValue(key, element, depth + 1));
                    }
                    yield new FrozenList(list);
                }
            };
        }

        /** Converts an integral double of up to 2^53 to a long, so that 1 arrives as 1 and not as 1.0. */
        private static Object readNumber(String key, double number) {
            if (!Double.isFinite(number)) {
                throw new BadKanban("metadata '" + key + "' is " + number + "; a kanban has finite numbers only");
            }
            if (number == Math.rint(number) && Math.abs(number) <= MAX_EXACT_INTEGER) {
                return (long) number;
            }
            return number;
        }
    }
}
