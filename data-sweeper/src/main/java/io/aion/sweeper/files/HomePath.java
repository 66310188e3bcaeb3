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
            Path real = real(home);
            // The path may start with the home as configured, or with the home's links resolved.
            result = result.startsWith(home)
                    ? home.relativize(result)
                    : result.startsWith(real) ? real.relativize(result) : result;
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
        List<String> found = List.of("");
        for (String name : path.split("/")) {
            List<String> forms = Stream.of(
                            name, UnicodeNames.composed(name), Normalizer.normalize(name, Normalizer.Form.NFD))
                    .distinct()
                    .toList();
            found = found.stream()
                    .flatMap(folder -> forms.stream().map(form -> folder.isEmpty() ? form : folder + "/" + form))
                    .filter(spelling -> new File(home.toFile(), spelling).exists())
                    .toList();
        }
        return found.isEmpty() ? List.of(path) : found;
    }

    private static Path real(Path home) throws IOException {
        try {
            return home.toRealPath();
        } catch (NoSuchFileException e) {
            return home;
        }
    }
}
