package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.Levels;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.Output;
import io.aion.avis.logs.lines.VisibleText;
import java.io.IOException;
import java.util.Set;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * Converts MessagePack records to {@link SentRecord}s. The text comes from a field such as {@code log} or
 * {@code message}. Other fields are appended as JSON, except for routine container and journal metadata.
 */
final class RecordReader {

    private static final Set<String> LEVEL_FIELDS = Set.of("level", "severity", "loglevel", "levelname", "log.level");
    private static final Set<String> IGNORED_FIELDS =
            Set.of("container_id", "time", "timestamp", "@timestamp", "docker");

    private static final byte[] NO_MESSAGE = {};
    /**
     * Stands in for the {@link #partialId} in Kubernetes' CRI log format. Container engines split long lines into
     * pieces, and CRI gives these pieces no id. The pieces are consecutive, so their container and stream identify the
     * line.
     */
    private static final String CRI = "cri";

    private final MessageUnpacker in;
    private final PackedTextReader texts;

    private String service = "";
    private byte[] message = NO_MESSAGE;
    private String partialId = "";
    private boolean lastPiece;
    private Output output = Output.ANY;
    private Level level = Level.NONE;
    private final StringBuilder extraFields = new StringBuilder();

    RecordReader(MessageUnpacker in) {
        this.in = in;
        this.texts = new PackedTextReader(in);
    }

    /** Reads the next value as a record. A value that is not a map becomes the record's text. */
    SentRecord read(String tag, long at) throws IOException {
        service = tag;
        message = NO_MESSAGE;
        partialId = "";
        lastPiece = true;
        output = Output.ANY;
        level = Level.NONE;
        extraFields.setLength(0);
        if (in.getNextFormat().getValueType() == ValueType.MAP) {
            int size = in.unpackMapHeader();
            for (int i = 0; i < size; i++) {
                readField(texts.text());
            }
        } else {
            message = texts.bytes();
        }
        String lineId = partialId.equals(CRI) ? tag + " " + service + " " + output : partialId;
        return new SentRecord(
                service, output, level, at, message, extraFields.toString(), lineId, lastPiece || lineId.isEmpty());
    }

    private void readField(String name) throws IOException {
        switch (name) {
            case "log", "message", "msg", "MESSAGE" -> readMessage(name);
            case "container_name", "SYSLOG_IDENTIFIER" -> setService(texts.text());
            case "source", "stream" -> readOutput(name);
            case "PRIORITY" -> level = ofPriority(texts.text());
            case "partial_id" -> partialId = texts.text();
            case "partial_last" -> lastPiece = !texts.text().equals("false");
            case "logtag" -> {
                partialId = CRI;
                // In the CRI log format of Kubernetes, "P" marks a partial line.
                lastPiece = !texts.text().equals("P");
            }
            case "kubernetes" -> readKubernetes();
            default -> {
                if (LEVEL_FIELDS.contains(name)) {
                    readLevel(name);
                } else if (IGNORED_FIELDS.contains(name) || name.startsWith("_") || name.startsWith("partial_")) {
                    in.skipValue();
                } else {
                    appendExtra(name);
                }
            }
        }
    }

    private void readMessage(String name) throws IOException {
        if (message.length == 0) {
            message = texts.bytes();
        } else {
            appendExtra(name);
        }
    }

    /** Sets the service name, without the leading slash that container engines add. */
    private void setService(String name) {
        String plain = name.startsWith("/") ? name.substring(1) : name;
        service = plain.isEmpty() ? service : plain;
    }

    private void readOutput(String name) throws IOException {
        String value = texts.text();
        switch (value) {
            case "stdout" -> output = Output.OUT;
            case "stderr" -> output = Output.ERR;
            default -> appendExtra(name, value);
        }
    }

    private void readLevel(String name) throws IOException {
        String value = texts.text();
        level = Levels.ofWord(VisibleText.withoutColours(value));
        if (level == Level.NONE) {
            appendExtra(name, value);
        }
    }

    /** Maps a syslog or journal priority to a level. */
    private static Level ofPriority(String value) {
        return switch (value) {
            case "0", "1", "2", "3" -> Level.ERROR;
            case "4" -> Level.WARNING;
            case "5", "6" -> Level.INFO;
            case "7" -> Level.DEBUG;
            default -> Level.NONE;
        };
    }

    /** Reads the container name from the metadata of Fluent Bit's kubernetes filter, and skips the rest. */
    private void readKubernetes() throws IOException {
        if (in.getNextFormat().getValueType() != ValueType.MAP) {
            in.skipValue();
            return;
        }
        int size = in.unpackMapHeader();
        for (int i = 0; i < size; i++) {
            if (texts.text().equals("container_name")) {
                setService(texts.text());
            } else {
                in.skipValue();
            }
        }
    }

    private void appendExtra(String name) throws IOException {
        if (extraFields.length() > LogLine.MAX_CHARS) {
            in.skipValue();
            return;
        }
        appendKey(name);
        texts.appendJson(extraFields, 1);
    }

    private void appendExtra(String name, String value) {
        if (extraFields.length() <= LogLine.MAX_CHARS) {
            appendKey(name);
            texts.appendQuoted(value, extraFields);
        }
    }

    private void appendKey(String name) {
        extraFields.append(extraFields.isEmpty() ? "" : ",");
        texts.appendQuoted(name, extraFields);
        extraFields.append(':');
    }
}
