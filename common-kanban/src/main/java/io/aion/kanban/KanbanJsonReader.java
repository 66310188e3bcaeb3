package io.aion.kanban;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/** Parses a kanban's JSON as a stream, and stops as soon as a limit is exceeded. */
final class KanbanJsonReader {

    /** The maximum length of a number, which is enough for any double. */
    private static final int MAX_NUMBER_LENGTH = 400;

    /** The length of {@code nextDeviceName}, the longest field name. The parser's limit on names is never set lower. */
    private static final int LONGEST_FIELD_NAME_LENGTH = 14;

    private static final JsonFactory STANDARD_FACTORY = createFactory(KanbanLimits.STANDARD);
    private static final JsonFactory GRPC_FACTORY = createFactory(KanbanLimits.GRPC);

    /** Thrown for a JSON syntax error, as opposed to valid JSON that is not a kanban. */
    static final class NotJsonException extends BadKanban {
        private static final long serialVersionUID = 1L;

        NotJsonException(String reason) {
            super(reason);
        }
    }

    private final JsonParser in;
    private final KanbanLimits limits;
    /** Whether decimals are read as {@code BigDecimal} instead of {@code Double}. */
    private final boolean exactDecimals;

    private int valueCount;

    private KanbanJsonReader(JsonParser in, KanbanLimits limits, boolean exactDecimals) {
        this.exactDecimals = exactDecimals;
        this.in = in;
        this.limits = limits;
    }

    static KanbanCodec.DecodedBody read(byte[] json, KanbanLimits limits, boolean exactDecimals) {
        return parse(json, limits, exactDecimals, reader -> reader.readDocument(json));
    }

    /** Parses a JSON object as a plain map. */
    static Map<String, @Nullable Object> readMembers(byte[] json, KanbanLimits limits, boolean exactDecimals) {
        return parse(json, limits, exactDecimals, KanbanJsonReader::readObject);
    }

    private static <T> T parse(
            byte[] json, KanbanLimits limits, boolean exactDecimals, Function<KanbanJsonReader, T> readAction) {
        // Reuse the factories for the two predefined limits.
        JsonFactory factory = limits == KanbanLimits.GRPC
                ? GRPC_FACTORY
                : limits == KanbanLimits.STANDARD ? STANDARD_FACTORY : createFactory(limits);
        try (JsonParser in = factory.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() == null) {
                throw new NotJsonException("the body is empty");
            }
            T decoded = readAction.apply(new KanbanJsonReader(in, limits, exactDecimals));
            if (in.nextToken() != null) {
                throw new NotJsonException("the body has extra data after its JSON value, at "
                        + describeLocation(in.currentTokenLocation()));
            }
            return decoded;
        } catch (StreamConstraintsException e) {
            throw new BadKanban(describeLimit(e, limits));
        } catch (JacksonException e) {
            // Report only the location, because Jackson's message quotes the body.
            throw new NotJsonException("the body is not valid JSON at " + describeLocation(e.getLocation()));
        }
    }

    /** Reads the value at the parser's current token. */
    static @Nullable Object readValue(JsonParser in) {
        return new KanbanJsonReader(in, KanbanLimits.GRPC, false).readValue();
    }

    /**
     * Reads the top-level value. A non-object, or an object with only unknown members, becomes the metadata of a kanban
     * that is flagged as foreign (third-party data).
     */
    private KanbanCodec.DecodedBody readDocument(byte[] json) {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
            metadata.put(ForeignBody.BODY_KEY, readValue());
            return new KanbanCodec.DecodedBody(Kanban.of(metadata), true);
        }
        KanbanFields fields = new KanbanFields();
        Map<String, @Nullable Object> unknownMembers = new LinkedHashMap<>();
        boolean hasOnlyTimeFields = true;
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            hasOnlyTimeFields = hasOnlyTimeFields && (name.equals("startAt") || name.equals("finishAt"));
            if (!tryReadField(fields, name, in.nextToken())) {
                unknownMembers.put(name, readValue());
            }
        }
        if (fields.fieldCount == 0 && !unknownMembers.isEmpty()) {
            return new KanbanCodec.DecodedBody(Kanban.of(new FrozenMap(unknownMembers)), true);
        }
        Kanban kanban = fields.toKanban();
        // Unknown members are a third-party sender's data, and so is a body with only startAt or finishAt. Parse such a
        // body again to copy its members into the metadata.
        boolean hasUserData = !unknownMembers.isEmpty() || (hasOnlyTimeFields && fields.fieldCount > 0);
        return new KanbanCodec.DecodedBody(
                hasUserData
                        ? ForeignBody.copyMembersToMetadata(kanban, readMembers(json, limits, exactDecimals))
                        : kanban,
                false);
    }

    /**
     * Reads a field of {@code StatusKanban}, or returns false for another name. JSON null means absent, as in protobuf.
     */
    private boolean tryReadField(KanbanFields fields, String name, JsonToken token) {
        switch (name) {
            case "startAt" -> fields.startAt = readString(name, token);
            case "finishAt" -> fields.finishAt = readString(name, token);
            case "nextDeviceName" -> fields.nextDeviceName = readString(name, token);
            case "connectionKey" -> fields.connectionKey = readString(name, token);
            case "processNumber" -> fields.processNumber = readInt(name, token);
            case "priorSuccess" -> fields.priorSuccess = readBoolean(name, token);
            case "dataPath" -> fields.dataPath = readString(name, token);
            case "fileList" -> fields.fileList = readFileList(name, token);
            case "metadata" -> fields.metadata = readMetadata(name, token);
            default -> {
                return false;
            }
        }
        fields.fieldCount++;
        return true;
    }

    private String readString(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return "";
        }
        expect(name, token == JsonToken.VALUE_STRING, "a string", token);
        String text = in.getString();
        limits.checkName(name, text.length());
        return text;
    }

    private int readInt(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return 0;
        }
        boolean isInt = token == JsonToken.VALUE_NUMBER_INT && in.getNumberType() == JsonParser.NumberType.INT;
        expect(name, isInt, "a whole number of 32 bits", token);
        return in.getIntValue();
    }

    private boolean readBoolean(String name, JsonToken token) {
        boolean isValid =
                token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE || token == JsonToken.VALUE_NULL;
        expect(name, isValid, "true or false", token);
        return token == JsonToken.VALUE_TRUE;
    }

    private List<String> readFileList(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return List.of();
        }
        expect(name, token == JsonToken.START_ARRAY, "a list of strings", token);
        List<String> files = new ArrayList<>();
        for (JsonToken entry = in.nextToken(); entry != JsonToken.END_ARRAY; entry = in.nextToken()) {
            expect(name, entry == JsonToken.VALUE_STRING, "a list of strings", entry);
            limits.checkFiles(files.size() + 1);
            String file = in.getString();
            limits.checkName("an entry of fileList", file.length());
            files.add(file);
        }
        return files;
    }

    private Map<String, @Nullable Object> readMetadata(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return Map.of();
        }
        expect(name, token == JsonToken.START_OBJECT, "an object", token);
        return readObject();
    }

    private Map<String, @Nullable Object> readObject() {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (String key = in.nextName(); key != null; key = in.nextName()) {
            limits.checkName("a metadata key", key.length());
            in.nextToken();
            map.put(key, readValue());
        }
        return new FrozenMap(map);
    }

    private @Nullable Object readValue() {
        limits.checkValues(++valueCount);
        JsonToken token = in.currentToken();
        return switch (token) {
            case VALUE_STRING -> in.getString();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? readBigInteger() : (Object) in.getLongValue();
            case VALUE_NUMBER_FLOAT ->
                exactDecimals ? in.getDecimalValue() : (Object) requireFinite(in.getDoubleValue());
            case START_OBJECT -> readObject();
            case START_ARRAY -> readList();
            case END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
                throw new NotJsonException(
                        "the body is not valid JSON at " + describeLocation(in.currentTokenLocation()));
        };
    }

    private List<@Nullable Object> readList() {
        List<@Nullable Object> list = new ArrayList<>();
        for (JsonToken token = in.nextToken(); token != JsonToken.END_ARRAY; token = in.nextToken()) {
            list.add(readValue());
        }
        return new FrozenList(list);
    }

    /**
     * Reads an integer that is too large for a long. Rejects it if it is too large even for a double, because other
     * clients could not read it.
     */
    private BigInteger readBigInteger() {
        BigInteger number = in.getBigIntegerValue();
        requireFinite(number.doubleValue());
        return number;
    }

    private double requireFinite(double number) {
        if (!Double.isFinite(number)) {
            throw new BadKanban("a number is too large at " + describeLocation(in.currentTokenLocation()));
        }
        return number;
    }

    private void expect(String name, boolean isValid, String expected, JsonToken token) {
        if (!isValid) {
            throw new BadKanban("the field " + name + " must be " + expected + ", not " + describe(token) + ", at "
                    + describeLocation(in.currentTokenLocation()));
        }
    }

    private static String describe(JsonToken token) {
        return switch (token) {
            case VALUE_STRING -> "a string";
            case VALUE_TRUE, VALUE_FALSE -> "a boolean";
            case VALUE_NULL -> "null";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "the given number";
            case START_OBJECT -> "an object";
            case START_ARRAY -> "a list";
            default -> "something else";
        };
    }

    private static String describeLimit(StreamConstraintsException e, KanbanLimits limits) {
        String message = String.valueOf(e.getOriginalMessage());
        if (message.contains("nesting depth")) {
            return "the metadata is nested deeper than " + limits.maxDepth() + " levels";
        }
        if (message.contains("Name length")) {
            return "a metadata key is longer than " + limits.maxName() + " characters";
        }
        if (message.contains("Number")) {
            return "a number has more than " + MAX_NUMBER_LENGTH + " digits";
        }
        return "a string in the metadata is longer than " + limits.maxText() + " characters";
    }

    private static String describeLocation(TokenStreamLocation location) {
        return "line " + location.getLineNr() + ", column " + location.getColumnNr();
    }

    private static JsonFactory createFactory(KanbanLimits limits) {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(limits.maxDepth())
                        .maxStringLength(limits.maxText())
                        .maxNameLength(Math.max(limits.maxName(), LONGEST_FIELD_NAME_LENGTH))
                        .maxNumberLength(MAX_NUMBER_LENGTH)
                        .build())
                .build();
    }

    /** The fields read so far. */
    private static final class KanbanFields {
        private String startAt = "";
        private String finishAt = "";
        private String nextDeviceName = "";
        private String connectionKey = "";
        private int processNumber;
        private boolean priorSuccess;
        private String dataPath = "";
        private List<String> fileList = List.of();
        private Map<String, @Nullable Object> metadata = Map.of();
        private int fieldCount;

        private Kanban toKanban() {
            return new Kanban(
                    startAt,
                    finishAt,
                    nextDeviceName,
                    connectionKey,
                    processNumber,
                    priorSuccess,
                    dataPath,
                    fileList,
                    metadata);
        }
    }
}
