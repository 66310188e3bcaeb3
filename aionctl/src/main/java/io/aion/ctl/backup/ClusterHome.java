package io.aion.ctl.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the folders and permissions that pods need in a restored home, as {@code make directories} does for a new
 * home.
 */
final class ClusterHome {

    private static final int SETGID_BIT = 02000;
    private static final int OWNER_BITS = 0700;

    private ClusterHome() {}

    static void prepare(Path home, List<Path> restoredParts) throws IOException {
        // Pods mount these folders. If one were missing, the kubelet would create it with root as its owner.
        for (String name : List.of("config", "audit", "avis", "devices", "notices", "programs", "web")) {
            Files.createDirectories(home.resolve(name), Restore.PRIVATE_FOLDER_MODE);
        }
        for (Path part : restoredParts) {
            if (Files.exists(part)
                    && Stream.of("config", "Data").map(home::resolve).anyMatch(part::startsWith)) {
                try (Stream<Path> files = Files.walk(part)) {
                    Stream<Path> parents = Stream.iterate(part, dir -> !dir.equals(home), DeviceFolders::parent);
                    for (Path file : Stream.concat(parents, files).toList()) {
                        shareWithGroup(home, file);
                    }
                }
            }
        }
    }

    /**
     * Gives the group the owner's permissions, because a microservice runs as its image's user, with AION's group.
     * Skips links, the data-sweeper's state, and the files of other users. The owner of {@code /proc/self} is the
     * current user.
     */
    private static void shareWithGroup(Path home, Path file) throws IOException {
        if (Files.isSymbolicLink(file)
                || file.startsWith(home.resolve("Data/.sweeper"))
                || !Files.getOwner(file).equals(Files.getOwner(Path.of("/proc/self")))) {
            return;
        }
        int mode = (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
        // Copy the owner's bits to the group. The setgid bit makes new files in a folder inherit its group.
        Files.setAttribute(
                file, "unix:mode", mode | ((mode & OWNER_BITS) >> 3) | (Files.isDirectory(file) ? SETGID_BIT : 0));
    }
}
