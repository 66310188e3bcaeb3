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
    private static final int MAX_NUMBER = 400;

    /** The length of {@code nextDeviceName}, the longest field name. The parser's limit on names is never set lower. */
    private static final int LONGEST_FIELD = 14;

    private static final JsonFactory STANDARD = factory(KanbanLimits.STANDARD);
    private static final JsonFactory GRPC = factory(KanbanLimits.GRPC);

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
    private final boolean exact;

    private int valueCount;

    private KanbanJsonReader(JsonParser in, KanbanLimits limits, boolean exact) {
        this.exact = exact;
        this.in = in;
        this.limits = limits;
    }

    static KanbanCodec.Decoded read(byte[] json, KanbanLimits limits, boolean exact) {
        return parse(json, limits, exact, reader -> reader.document(json));
    }

    /** Parses a JSON object as a plain map. */
    static Map<String, @Nullable Object> members(byte[] json, KanbanLimits limits, boolean exact) {
        return parse(json, limits, exact, KanbanJsonReader::object);
    }

    private static <T> T parse(byte[] json, KanbanLimits limits, boolean exact, Function<KanbanJsonReader, T> read) {
        // Reuse the factories for the two predefined limits.
        JsonFactory factory =
                limits == KanbanLimits.GRPC ? GRPC : limits == KanbanLimits.STANDARD ? STANDARD : factory(limits);
        try (JsonParser in = factory.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() == null) {
                throw new NotJsonException("the body is empty");
            }
            T decoded = read.apply(new KanbanJsonReader(in, limits, exact));
            if (in.nextToken() != null) {
                throw new NotJsonException(
                        "the body continues after its JSON value, at " + position(in.currentTokenLocation()));
            }
            return decoded;
        } catch (StreamConstraintsException e) {
            throw new BadKanban(describeLimit(e, limits));
        } catch (JacksonException e) {
            // Report only the location, because Jackson's message quotes the body.
            throw new NotJsonException("the body is not valid JSON at " + position(e.getLocation()));
        }
    }

    /** Reads the value at the parser's current token. */
    static @Nullable Object value(JsonParser in) {
        return new KanbanJsonReader(in, KanbanLimits.GRPC, false).value();
    }

    /**
     * Reads the top-level value. A non-object, or an object with only unknown members, becomes the metadata of a kanban
     * that is flagged as foreign (third-party data).
     */
    private KanbanCodec.Decoded document(byte[] json) {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
            metadata.put(ForeignBody.BODY, value());
            return new KanbanCodec.Decoded(Kanban.of(metadata), true);
        }
        Fields fields = new Fields();
        Map<String, @Nullable Object> others = new LinkedHashMap<>();
        boolean onlyTimes = true;
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            onlyTimes = onlyTimes && (name.equals("startAt") || name.equals("finishAt"));
            if (!field(fields, name, in.nextToken())) {
                others.put(name, value());
            }
        }
        if (fields.seen == 0 && !others.isEmpty()) {
            return new KanbanCodec.Decoded(Kanban.of(new FrozenMap(others)), true);
        }
        Kanban kanban = fields.kanban();
        // Unknown members are a third-party sender's data, and so is a body with only startAt or finishAt. Parse such a
        // body again to copy its members into the metadata.
        boolean hasUserData = !others.isEmpty() || (onlyTimes && fields.seen > 0);
        return new KanbanCodec.Decoded(
                hasUserData ? ForeignBody.keepMembers(kanban, members(json, limits, exact)) : kanban, false);
    }

    /**
     * Reads a field of {@code StatusKanban}, or returns false for another name. JSON null means absent, as in protobuf.
     */
    private boolean field(Fields fields, String name, JsonToken token) {
        switch (name) {
            case "startAt" -> fields.startAt = text(name, token);
            case "finishAt" -> fields.finishAt = text(name, token);
            case "nextDeviceName" -> fields.nextDeviceName = text(name, token);
            case "connectionKey" -> fields.connectionKey = text(name, token);
            case "processNumber" -> fields.processNumber = number(name, token);
            case "priorSuccess" -> fields.priorSuccess = bool(name, token);
            case "dataPath" -> fields.dataPath = text(name, token);
            case "fileList" -> fields.fileList = files(name, token);
            case "metadata" -> fields.metadata = metadata(name, token);
            default -> {
                return false;
            }
        }
        fields.seen++;
        return true;
    }

    private String text(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return "";
        }
        expect(name, token == JsonToken.VALUE_STRING, "a text", token);
        String text = in.getString();
        limits.checkName(name, text.length());
        return text;
    }

    private int number(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return 0;
        }
        boolean whole = token == JsonToken.VALUE_NUMBER_INT && in.getNumberType() == JsonParser.NumberType.INT;
        expect(name, whole, "a whole number of 32 bits", token);
        return in.getIntValue();
    }

    private boolean bool(String name, JsonToken token) {
        boolean fits = token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE || token == JsonToken.VALUE_NULL;
        expect(name, fits, "true or false", token);
        return token == JsonToken.VALUE_TRUE;
    }

    private List<String> files(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return List.of();
        }
        expect(name, token == JsonToken.START_ARRAY, "a list of texts", token);
        List<String> files = new ArrayList<>();
        for (JsonToken entry = in.nextToken(); entry != JsonToken.END_ARRAY; entry = in.nextToken()) {
            expect(name, entry == JsonToken.VALUE_STRING, "a list of texts", entry);
            limits.checkFiles(files.size() + 1);
            String file = in.getString();
            limits.checkName("an entry of fileList", file.length());
            files.add(file);
        }
        return files;
    }

    private Map<String, @Nullable Object> metadata(String name, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return Map.of();
        }
        expect(name, token == JsonToken.START_OBJECT, "an object", token);
        return object();
    }

    private Map<String, @Nullable Object> object() {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (String key = in.nextName(); key != null; key = in.nextName()) {
            limits.checkName("a metadata key", key.length());
            in.nextToken();
            map.put(key, value());
        }
        return new FrozenMap(map);
    }

    private @Nullable Object value() {
        limits.checkValues(++valueCount);
        JsonToken token = in.currentToken();
        return switch (token) {
            case VALUE_STRING -> in.getString();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? bigInteger() : (Object) in.getLongValue();
            case VALUE_NUMBER_FLOAT -> exact ? in.getDecimalValue() : (Object) finite(in.getDoubleValue());
            case START_OBJECT -> object();
            case START_ARRAY -> list();
            case END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
                throw new NotJsonException("the body is not valid JSON at " + position(in.currentTokenLocation()));
        };
    }

    private List<@Nullable Object> list() {
        List<@Nullable Object> list = new ArrayList<>();
        for (JsonToken token = in.nextToken(); token != JsonToken.END_ARRAY; token = in.nextToken()) {
            list.add(value());
        }
        return new FrozenList(list);
    }

    /**
     * Reads an integer that is too large for a long. Rejects it if it is too large even for a double, because other
     * clients could not read it.
     */
    private BigInteger bigInteger() {
        BigInteger number = in.getBigIntegerValue();
        finite(number.doubleValue());
        return number;
    }

    private double finite(double number) {
        if (!Double.isFinite(number)) {
            throw new BadKanban("a number is too large at " + position(in.currentTokenLocation()));
        }
        return number;
    }

    private void expect(String name, boolean fits, String expected, JsonToken token) {
        if (!fits) {
            throw new BadKanban("the field " + name + " must be " + expected + ", not " + describe(token) + ", at "
                    + position(in.currentTokenLocation()));
        }
    }

    private static String describe(JsonToken token) {
        return switch (token) {
            case VALUE_STRING -> "a text";
            case VALUE_TRUE, VALUE_FALSE -> "a truth value";
            case VALUE_NULL -> "null";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "another number";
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
            return "a number has more than " + MAX_NUMBER + " digits";
        }
        return "a text in the metadata is longer than " + limits.maxText() + " characters";
    }

    private static String position(TokenStreamLocation location) {
        return "line " + location.getLineNr() + ", column " + location.getColumnNr();
    }

    private static JsonFactory factory(KanbanLimits limits) {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(limits.maxDepth())
                        .maxStringLength(limits.maxText())
                        .maxNameLength(Math.max(limits.maxName(), LONGEST_FIELD))
                        .maxNumberLength(MAX_NUMBER)
                        .build())
                .build();
    }

    /** The fields read so far. */
    private static final class Fields {
        private String startAt = "";
        private String finishAt = "";
        private String nextDeviceName = "";
        private String connectionKey = "";
        private int processNumber;
        private boolean priorSuccess;
        private String dataPath = "";
        private List<String> fileList = List.of();
        private Map<String, @Nullable Object> metadata = Map.of();
        private int seen;

        private Kanban kanban() {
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
