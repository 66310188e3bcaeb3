package io.aion.sweeper.erase;

import io.aion.spring.CreateOnceFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Provides the device's secret key for hashing the IDs of people. Other services receive only keys derived from it,
 * except for erasures that earlier releases created. {@code make backup} excludes the key, but the encrypted file of
 * {@code aionctl backup} contains it.
 *
 * @param own folder of the data-sweeper's state files
 */
record PersonKey(Path own) {

    private static final int BYTES = 32;

    /**
     * Returns the key, and creates it on first use.
     *
     * @throws IOException if the key cannot be created or read
     */
    String read() throws IOException {
        Files.createDirectories(own);
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        byte[] fresh = HexFormat.of().formatHex(random).getBytes(StandardCharsets.UTF_8);
        return new String(CreateOnceFile.readOrCreate(own.resolve("erasures.key"), fresh), StandardCharsets.UTF_8)
                .strip();
    }
}
