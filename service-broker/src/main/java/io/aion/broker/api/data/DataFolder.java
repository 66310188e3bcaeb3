package io.aion.broker.api.data;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Opens files below {@code AION_HOME/Data}. Each folder is opened relative to its parent, without following symbolic
 * links. A microservice therefore can't redirect the path outside {@code Data}, even by swapping a folder concurrently.
 *
 * @param missingMessage the error message for a missing file
 */
record DataFolder(Path root, String missingMessage) {

    private static final int MAX_DEPTH = 100;

    /** Thrown when a path does not lead to a regular file inside the folder. */
    static final class DataFileNotFoundException extends IOException {
        DataFileNotFoundException(String message) {
            super(message);
        }
    }

    /**
     * Opens a file for reading.
     *
     * @param path an absolute path, or one relative to the folder
     */
    SeekableByteChannel open(String path) throws IOException {
        Path relative = relativize(path);
        List<DirectoryStream<Path>> streams = new ArrayList<>();
        try {
            // The root itself may be a link, for example to a larger disk.
            DirectoryStream<Path> rootStream = Files.newDirectoryStream(root);
            streams.add(rootStream);
            if (!(rootStream instanceof SecureDirectoryStream<Path> folder)) {
                throw new DataFileNotFoundException(
                        "the file is not shown, because this operating system can't open files without following symbolic links");
            }
            for (Path name : relative.getParent() == null ? List.<Path>of() : relative.getParent()) {
                folder = folder.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS);
                streams.add(folder);
            }
            return open(folder, relative.getFileName());
        } catch (NoSuchFileException e) {
            throw new DataFileNotFoundException(missingMessage);
        } catch (FileSystemException e) {
            throw new DataFileNotFoundException(
                    "the path to the file contains a symbolic link, or a folder that AION may not read");
        } finally {
            for (DirectoryStream<Path> folder : streams.reversed()) {
                folder.close();
            }
        }
    }

    private static SeekableByteChannel open(SecureDirectoryStream<Path> folder, Path name) throws IOException {
        BasicFileAttributes attributes = folder.getFileAttributeView(
                        name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
        if (attributes.isDirectory()) {
            throw new DataFileNotFoundException("this is a folder");
        }
        // Opening a named pipe would block until it has a writer.
        if (!attributes.isRegularFile()) {
            throw new DataFileNotFoundException("this is a symbolic link or a device, not a regular file");
        }
        return folder.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
    }

    /** Returns the path relative to the root, or throws if it is outside the root or too deep. */
    private Path relativize(String path) throws IOException {
        try {
            Path resolved = root.resolve(path).normalize();
            if (resolved.startsWith(root)
                    && !resolved.equals(root)
                    && resolved.getNameCount() - root.getNameCount() <= MAX_DEPTH) {
                return root.relativize(resolved);
            }
        } catch (InvalidPathException e) {
            // Treated like a path outside the folder.
        }
        throw new DataFileNotFoundException("the file is outside " + root + "; only files in that folder are shown");
    }
}
