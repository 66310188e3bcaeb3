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
record ClientLibrary(Path folder, String version) {

    /** The version file. It is written last, so a folder without it is incomplete. */
    private static final String VERSION_FILE = "VERSION";

    /** Finds a language's library below {@code clientsDir}. Returns empty if it is missing or incomplete. */
    static Optional<ClientLibrary> find(Path clientsDir, Language language) {
        Path folder = clientsDir.resolve(language.label());
        try {
            return Files.isRegularFile(folder.resolve(VERSION_FILE))
                    ? Optional.of(new ClientLibrary(
                            folder,
                            Files.readString(folder.resolve(VERSION_FILE)).strip()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
