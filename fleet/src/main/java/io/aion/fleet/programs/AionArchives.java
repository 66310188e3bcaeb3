package io.aion.fleet.programs;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Detects corrupt AION release archives before they are sent to workers. Only a worker can tell whether an archive runs
 * there.
 */
final class AionArchives {

    /**
     * The file attributes of the verified archives, so that an unchanged archive is not verified again. Verifying takes
     * seconds, and the web editor requests a preview after each pause in typing.
     */
    private volatile List<Map<String, Object>> lastVerified = List.of();

    /**
     * Verifies all archives in the folder.
     *
     * @throws IOException with a message for the user, if there is no archive or one is corrupt
     */
    void verify(Path folder) throws IOException {
        File[] archives = folder.toFile().listFiles((_, name) -> name.endsWith(".tar.gz"));
        if (archives == null || archives.length == 0) {
            throw new IOException("there is no archive in " + folder);
        }
        List<Map<String, Object>> archiveAttributes = new ArrayList<>();
        for (File archive : archives) {
            archiveAttributes.add(Files.readAttributes(archive.toPath(), "unix:dev,ino,size,ctime"));
            if (!lastVerified.contains(archiveAttributes.getLast())) {
                try (InputStream file = Files.newInputStream(archive.toPath());
                        InputStream in = new GZIPInputStream(file, 1 << 16)) {
                    in.transferTo(OutputStream.nullOutputStream());
                } catch (EOFException | ZipException e) {
                    throw new IOException(archive.getName() + " is truncated or damaged", e);
                }
            }
        }
        lastVerified = archiveAttributes;
    }
}
