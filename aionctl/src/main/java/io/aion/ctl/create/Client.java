package io.aion.ctl.create;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A client library that {@code scripts/clients pack} has built.
 *
 * @param folder the folder that is copied to a new microservice as {@code lib}
 * @param version the library's version
 */
record Client(Path folder, String version) {

    /** The version file. It is written last, so a folder without it is incomplete. */
    private static final String VERSION = "VERSION";

    /** Finds a language's library below {@code clients}. Returns empty if it is missing or incomplete. */
    static Optional<Client> find(Path clients, Language language) {
        Path folder = clients.resolve(language.label());
        try {
            return Files.isRegularFile(folder.resolve(VERSION))
                    ? Optional.of(new Client(
                            folder, Files.readString(folder.resolve(VERSION)).strip()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
