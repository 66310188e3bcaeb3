package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.lines.VisibleText;
import java.io.IOException;
import java.util.Set;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * Converts the log records of Fluentd's forward protocol from MessagePack to {@link ReceivedRecord}s. The text comes
 * from a field such as {@code log} or {@code message}. Other fields are appended as JSON, except for routine container
 * and journal metadata.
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
    private static final String CRI_PARTIAL_ID = "cri";

    private final MessageUnpacker in;
    private final PackedTextReader textReader;

    private String service = "";
    private byte[] message = NO_MESSAGE;
    /** The id that the pieces of a split line share, or empty for a whole line. */
    private String partialId = "";

    private boolean isLastPiece;
    private StandardStream stream = StandardStream.ANY;
    private LineLevel level = LineLevel.NONE;
    private final StringBuilder extraFields = new StringBuilder();

    RecordReader(MessageUnpacker in) {
        this.in = in;
        this.textReader = new PackedTextReader(in);
    }

    /** Reads the next value as a record. A value that is not a map becomes the record's text. */
    ReceivedRecord read(String tag, long timestamp) throws IOException {
        service = tag;
        message = NO_MESSAGE;
        partialId = "";
        isLastPiece = true;
        stream = StandardStream.ANY;
        level = LineLevel.NONE;
        extraFields.setLength(0);
        if (in.getNextFormat().getValueType() == ValueType.MAP) {
            int size = in.unpackMapHeader();
            for (int i = 0; i < size; i++) {
                readField(textReader.readText());
            }
        } else {
            message = textReader.readBytes();
        }
        String lineId = partialId.equals(CRI_PARTIAL_ID) ? tag + " " + service + " " + stream : partialId;
        return new ReceivedRecord(
                service,
                stream,
                level,
                timestamp,
                message,
                extraFields.toString(),
                lineId,
                isLastPiece || lineId.isEmpty());
    }

    private void readField(String name) throws IOException {
        switch (name) {
            case "log", "message", "msg", "MESSAGE" -> readMessage(name);
            case "container_name", "SYSLOG_IDENTIFIER" -> setService(textReader.readText());
            case "source", "stream" -> readStream(name);
            case "PRIORITY" -> level = levelOfPriority(textReader.readText());
            case "partial_id" -> partialId = textReader.readText();
            case "partial_last" -> isLastPiece = !textReader.readText().equals("false");
            case "logtag" -> {
                partialId = CRI_PARTIAL_ID;
                // In the CRI log format of Kubernetes, "P" marks a partial line.
                isLastPiece = !textReader.readText().equals("P");
            }
            case "kubernetes" -> readKubernetes();
            default -> {
                if (LEVEL_FIELDS.contains(name)) {
                    readLevel(name);
                } else if (IGNORED_FIELDS.contains(name) || name.startsWith("_") || name.startsWith("partial_")) {
                    // The journal's metadata fields start with an underscore.
                    in.skipValue();
                } else {
                    appendExtra(name);
                }
            }
        }
    }

    private void readMessage(String name) throws IOException {
        if (message.length == 0) {
            message = textReader.readBytes();
        } else {
            appendExtra(name);
        }
    }

    /** Sets the service name, without the leading slash that container engines add. */
    private void setService(String name) {
        String stripped = name.startsWith("/") ? name.substring(1) : name;
        service = stripped.isEmpty() ? service : stripped;
    }

    private void readStream(String name) throws IOException {
        String value = textReader.readText();
        switch (value) {
            case "stdout" -> stream = StandardStream.OUT;
            case "stderr" -> stream = StandardStream.ERR;
            default -> appendExtra(name, value);
        }
    }

    private void readLevel(String name) throws IOException {
        String value = textReader.readText();
        level = LevelDetector.parse(VisibleText.withoutColours(value));
        if (level == LineLevel.NONE) {
            appendExtra(name, value);
        }
    }

    /** Maps a syslog or journal priority to a level. */
    private static LineLevel levelOfPriority(String value) {
        return switch (value) {
            case "0", "1", "2", "3" -> LineLevel.ERROR;
            case "4" -> LineLevel.WARNING;
            case "5", "6" -> LineLevel.INFO;
            case "7" -> LineLevel.DEBUG;
            default -> LineLevel.NONE;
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
            if (textReader.readText().equals("container_name")) {
                setService(textReader.readText());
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
        textReader.appendJson(extraFields, 1);
    }

    private void appendExtra(String name, String value) {
        if (extraFields.length() <= LogLine.MAX_CHARS) {
            appendKey(name);
            textReader.appendQuoted(value, extraFields);
        }
    }

    private void appendKey(String name) {
        extraFields.append(extraFields.isEmpty() ? "" : ",");
        textReader.appendQuoted(name, extraFields);
        extraFields.append(':');
    }
}
