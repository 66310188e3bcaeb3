package io.aion.lists;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Gets a {@link LimitsFile} from the disk. */
public final class LimitsReader {

    private LimitsReader() {}

    /** Reads one. A file that is missing has an error and no limits. */
    public static LimitsFile read(Path folder, String name) {
        try (InputStream in = Files.newInputStream(folder.resolve(name))) {
            return LimitsFile.of(name, in.readNBytes(LimitsFile.MAX_BYTES + 1));
        } catch (IOException | InvalidPathException e) {
            LimitsFile file = new LimitsFile(name);
            file.error(1, "it can't be read in " + folder + " (put it there, and let AION read it)");
            return file;
        }
    }
}
