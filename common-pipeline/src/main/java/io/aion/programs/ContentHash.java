package io.aion.programs;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 hashes as 64 hexadecimal digits. */
public final class ContentHash {

    private ContentHash() {}

    /** Returns the hash of the bytes. */
    public static String of(byte[] content) {
        return HexFormat.of().formatHex(newDigest("SHA-256").digest(content));
    }

    /** Returns the hash of the text in UTF-8. */
    public static String of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the hash of a file without loading it into memory. */
    public static String of(Path file) throws IOException {
        MessageDigest digest = newDigest("SHA-256");
        try (InputStream in = Files.newInputStream(file);
                OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            in.transferTo(out);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns the first 32 digits of the hash, for use as a fingerprint. */
    public static String shortHash(byte[] content) {
        return of(content).substring(0, 32);
    }

    /** Creates a digest for an algorithm that every JDK provides. */
    public static MessageDigest newDigest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has " + algorithm, e);
        }
    }
}
