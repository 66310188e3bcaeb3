package io.aion.broker.api.original;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A proto3 type that is read and written without generated code. Its values have the Java types of a YAML document:
 * String, Integer, Boolean, List and Map.
 *
 * <p>The messages of aion-core, the original AION, have the same structure as {@code services.yml}. One table of field
 * numbers and YAML keys is therefore enough to convert in both directions.
 */
sealed interface WireType {

    /** Returns the value of a field, or its default if it is absent. */
    Object read(Field field) throws InvalidProtocolBufferException;

    /** Appends a value of the class that {@link #read} returns. */
    void write(Field.Builder field, Object value);

    /** The scalar types: {@code string}, {@code int32} (also used for enums) and {@code bool}. */
    enum Scalar implements WireType {
        TEXT,
        NUMBER,
        FLAG;

        @Override
        public Object read(Field field) {
            long number =
                    field.getVarintList().isEmpty() ? 0 : field.getVarintList().getLast();
            return switch (this) {
                case TEXT -> lastBytes(field).toStringUtf8();
                case NUMBER -> (int) number;
                case FLAG -> number != 0;
            };
        }

        @Override
        public void write(Field.Builder field, Object value) {
            switch (this) {
                case TEXT -> field.addLengthDelimited(ByteString.copyFromUtf8((String) value));
                case NUMBER -> field.addVarint((Integer) value);
                case FLAG -> field.addVarint((Boolean) value ? 1 : 0);
            }
        }
    }

    /** A field of a message. {@code key} is the YAML key under which its value is stored in the Map. */
    record Member(int number, String key, WireType type) {}

    /** A message, represented as a Map that omits default values. Unknown fields are ignored. */
    record Message(List<Member> members) implements WireType {

        private static final Set<Object> DEFAULT_VALUES = Set.of("", 0, false, List.of(), Map.of());

        Message(Member... members) {
            this(List.of(members));
        }

        Map<String, Object> parse(ByteString bytes) throws InvalidProtocolBufferException {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(bytes);
            Map<String, Object> values = new LinkedHashMap<>();
            for (Member member : members) {
                Object value = member.type().read(fields.getField(member.number()));
                if (!DEFAULT_VALUES.contains(value)) {
                    values.put(member.key(), value);
                }
            }
            return values;
        }

        ByteString serialize(Map<?, ?> values) {
            UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
            for (Member member : members) {
                Object value = values.get(member.key());
                if (value != null && !DEFAULT_VALUES.contains(value)) {
                    Field.Builder field = Field.newBuilder();
                    member.type().write(field, value);
                    fields.addField(member.number(), field.build());
                }
            }
            return fields.build().toByteString();
        }

        @Override
        public Object read(Field field) throws InvalidProtocolBufferException {
            return parse(lastBytes(field));
        }

        @Override
        public void write(Field.Builder field, Object value) {
            field.addLengthDelimited(serialize((Map<?, ?>) value));
        }
    }

    /** A wrapper message with the single field 1. It is needed because proto3 has no map of lists. */
    record Wrapped(WireType inner) implements WireType {

        @Override
        public Object read(Field field) throws InvalidProtocolBufferException {
            return inner.read(UnknownFieldSet.parseFrom(lastBytes(field)).getField(1));
        }

        @Override
        public void write(Field.Builder field, Object value) {
            new Message(new Member(1, "", inner)).write(field, Map.of("", value));
        }
    }

    /** A {@code repeated} field of strings or messages. */
    record Repeated(WireType itemType) implements WireType {

        @Override
        public Object read(Field field) throws InvalidProtocolBufferException {
            List<Object> items = new ArrayList<>();
            for (ByteString bytes : field.getLengthDelimitedList()) {
                items.add(itemType.read(
                        Field.newBuilder().addLengthDelimited(bytes).build()));
            }
            return items;
        }

        @Override
        public void write(Field.Builder field, Object value) {
            ((List<?>) value).forEach(element -> itemType.write(field, element));
        }
    }

    /** A {@code map<string, ...>}. The entries are sorted by key, because Go sends the entries in random order. */
    record TextMap(WireType valueType) implements WireType {

        @Override
        public Object read(Field field) throws InvalidProtocolBufferException {
            Map<Object, Object> entries = new TreeMap<>();
            for (ByteString bytes : field.getLengthDelimitedList()) {
                UnknownFieldSet entry = UnknownFieldSet.parseFrom(bytes);
                entries.put(Scalar.TEXT.read(entry.getField(1)), valueType.read(entry.getField(2)));
            }
            return entries;
        }

        @Override
        public void write(Field.Builder field, Object value) {
            // Write each value even if it is the default, because Go reads a missing message as nil.
            new TreeMap<>((Map<?, ?>) value).forEach((key, entryValue) -> {
                Field.Builder keyField = Field.newBuilder();
                Field.Builder valueField = Field.newBuilder();
                Scalar.TEXT.write(keyField, key);
                valueType.write(valueField, entryValue);
                field.addLengthDelimited(UnknownFieldSet.newBuilder()
                        .addField(1, keyField.build())
                        .addField(2, valueField.build())
                        .build()
                        .toByteString());
            });
        }
    }

    /** Returns the bytes of a string or message field. If the field occurs several times, the last value wins. */
    private static ByteString lastBytes(Field field) {
        List<ByteString> occurrences = field.getLengthDelimitedList();
        return occurrences.isEmpty() ? ByteString.EMPTY : occurrences.getLast();
    }
}
