package io.aion.broker.api.data;

import java.util.Locale;
import org.springframework.http.MediaTypeFactory;

/** Recognises video and sound by name. A browser runs nothing of a file with such a type, whatever is in it. */
final class Recordings {

    private Recordings() {}

    /** The media type; empty for anything else. */
    static String typeOf(String name) {
        // Browsers play WAV and FLAC under these types, not all of them under those that Spring's table has.
        String type = MediaTypeFactory.getMediaType(name.toLowerCase(Locale.ROOT))
                .map(Object::toString)
                .orElse("")
                .replaceFirst("^audio/x-(wav|flac|aac)$", "audio/$1");
        return type.matches("(video|audio)/[^+]+") ? type : "";
    }
}
