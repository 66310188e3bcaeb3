package io.aion.sweeper.files;

import io.aion.sweeper.rules.UnicodeNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Stream;

/** Normalizes paths that users enter, which are absolute or relative to AION's home. */
public final class HomePath {

    private HomePath() {}

    /**
     * Removes {@code .} and {@code ..} from a path, and makes it relative to AION's home.
     *
     * @return the relative path; an absolute path outside the home stays absolute
     * @throws InvalidPathException if the path is malformed
     */
    public static String normalize(Path home, String path) throws IOException {
        Path result = Path.of(path).normalize();
        if (result.isAbsolute()) {
            Path realHome = realPath(home);
            // The path may start with the home as configured, or with the home's links resolved.
            result = result.startsWith(home)
                    ? home.relativize(result)
                    : result.startsWith(realHome) ? realHome.relativize(result) : result;
        }
        return result.toString();
    }

    /**
     * Returns the Unicode spellings under which a path exists. Tries each segment unchanged, composed and decomposed
     * (see {@link UnicodeNames}).
     *
     * @param path relative to AION's home
     * @return the existing spellings, with the given one first; only the given path if none exists
     */
    public static List<String> spellings(Path home, String path) {
        if (UnicodeNames.isAscii(path) || path.startsWith("/")) {
            return List.of(path);
        }
        List<String> existing = List.of("");
        for (String name : path.split("/")) {
            List<String> variants = Stream.of(
                            name, UnicodeNames.composed(name), Normalizer.normalize(name, Normalizer.Form.NFD))
                    .distinct()
                    .toList();
            existing = existing.stream()
                    .flatMap(folder ->
                            variants.stream().map(variant -> folder.isEmpty() ? variant : folder + "/" + variant))
                    .filter(spelling -> new File(home.toFile(), spelling).exists())
                    .toList();
        }
        return existing.isEmpty() ? List.of(path) : existing;
    }

    private static Path realPath(Path home) throws IOException {
        try {
            return home.toRealPath();
        } catch (NoSuchFileException e) {
            return home;
        }
    }
}
