package io.aion.ctl.json;

import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Serializes {@link Json} to text. */
public final class JsonWriter {

    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonWriter() {}

    /** Serializes a value on one line. */
    public static String compact(Json json) {
        return write(json, ObjectWriteContext.empty());
    }

    /** Serializes a value with indentation. */
    public static String indented(Json json) {
        return write(json, new IndentingContext());
    }

    private static String write(Json json, ObjectWriteContext context) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(context, text)) {
            write(json, generator);
        }
        return text.toString();
    }

    private static void write(Json json, JsonGenerator generator) {
        switch (json) {
            case Json.Obj obj -> {
                generator.writeStartObject();
                obj.fields().forEach((name, value) -> {
                    generator.writeName(name);
                    write(value, generator);
                });
                generator.writeEndObject();
            }
            case Json.Arr arr -> {
                generator.writeStartArray();
                arr.values().forEach(value -> write(value, generator));
                generator.writeEndArray();
            }
            case Json.Text text -> generator.writeString(text.value());
            case Json.Num number -> generator.writeNumber(number.value().toString());
            case Json.Bool bool -> generator.writeBoolean(bool.value());
            case Json.Null none -> generator.writeNull();
        }
    }

    /** Indents by two spaces, and uses Unix line breaks on every platform. */
    private static final class IndentingContext extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
            return new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
        }

        @Override
        public boolean hasPrettyPrinter() {
            return true;
        }
    }
}
