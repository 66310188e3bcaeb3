package io.aion.broker.api.data;

import java.util.Locale;
import org.springframework.http.MediaTypeFactory;

/**
 * Detects video and audio files by their file name. Trusting the name is safe, because browsers never execute content
 * with these media types.
 */
final class AudioVideoTypes {

    private AudioVideoTypes() {}

    /** Returns the media type of a video or audio file, or an empty string for other files. */
    static String mediaTypeOf(String fileName) {
        // Spring returns types such as audio/x-wav, which not all browsers play. Use audio/wav instead.
        String type = MediaTypeFactory.getMediaType(fileName.toLowerCase(Locale.ROOT))
                .map(Object::toString)
                .orElse("")
                .replaceFirst("^audio/x-(wav|flac|aac)$", "audio/$1");
        // Exclude types with a suffix such as +xml, which a browser may treat as a document.
        return type.matches("(video|audio)/[^+]+") ? type : "";
    }
}
