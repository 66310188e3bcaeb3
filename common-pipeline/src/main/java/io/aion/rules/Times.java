package io.aion.rules;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Times in the outputs of rules. */
final class Times {

    private static final DateTimeFormatter FORM = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Times() {}

    /** As the placeholder {@code {$time}} has it. All have one length, so they sort as texts. */
    static String text(long millis) {
        return FORM.format(Instant.ofEpochMilli(millis));
    }
}
