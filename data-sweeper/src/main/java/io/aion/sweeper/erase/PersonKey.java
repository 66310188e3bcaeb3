package io.aion.sweeper.erase;

import io.aion.spring.CreateOnceFile;
import io.aion.spring.RandomText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Provides the device's secret key for hashing the IDs of people. Other services receive only keys derived from it,
 * except for erasures that earlier releases created. {@code make backup} excludes the key, but the encrypted file of
 * {@code aionctl backup} contains it.
 *
 * @param stateDir folder of the data-sweeper's state files
 */
record PersonKey(Path stateDir) {

    private static final int KEY_BYTES = 32;

    /**
     * Returns the key, and creates it on first use.
     *
     * @throws IOException if the key cannot be created or read
     */
    String readOrCreate() throws IOException {
        Files.createDirectories(stateDir);
        byte[] newKey = RandomText.hex(KEY_BYTES).getBytes(StandardCharsets.UTF_8);
        return new String(CreateOnceFile.readOrCreate(stateDir.resolve("erasures.key"), newKey), StandardCharsets.UTF_8)
                .strip();
    }
}
