package io.aion.status.board;

import io.aion.messaging.message.Micros;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats the board's timestamps as ISO 8601 with microseconds. */
final class IsoTimes {

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private IsoTimes() {}

    static String formatMicros(long micros) {
        return FORMAT.format(Micros.toInstant(micros));
    }
}
