package io.aion.broker.api.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Detects image formats by their magic bytes. SVG is excluded, because it may contain scripts. */
final class ImageTypes {

    private static final int MAX_SIGNATURE_BYTES = 16;

    private static final List<Signature> SIGNATURES = List.of(
            new Signature("image/jpeg", "\u00ff\u00d8\u00ff"),
            new Signature("image/png", "\u0089PNG\r\n\u001a\n"),
            new Signature("image/gif", "GIF8[79]a"),
            new Signature("image/webp", "RIFF....WEBP"),
            new Signature("image/avif", "....ftypavif"),
            new Signature("image/bmp", "BM....\0\0\0\0"));

    private ImageTypes() {}

    private record Signature(String mediaType, Pattern prefix) {
        Signature(String mediaType, String prefix) {
            this(mediaType, Pattern.compile(prefix, Pattern.DOTALL));
        }
    }

    /** Returns the media type of an image, or an empty string for other content. */
    static String mediaTypeOf(ByteBuffer bytes) {
        // ISO 8859-1 maps each byte to the character with the same value, so the patterns can match bytes.
        String prefix =
                new String(bytes.array(), 0, Math.min(MAX_SIGNATURE_BYTES, bytes.limit()), StandardCharsets.ISO_8859_1);
        return SIGNATURES.stream()
                .filter(signature -> signature.prefix().matcher(prefix).lookingAt())
                .map(Signature::mediaType)
                .findFirst()
                .orElse("");
    }
}
