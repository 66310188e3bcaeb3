package io.aion.ctl.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Makes a restored home fit for pods, as {@code make directories} does with a new one. */
final class ClusterHome {

    private static final int GROUP_ID_IS_INHERITED = 02000;
    private static final int OWNER = 0700;

    private ClusterHome() {}

    static void complete(Path home, List<Path> restored) throws IOException {
        // Pods mount these. The kubelet would make a missing one for root.
        for (String name : List.of("config", "audit", "avis", "devices", "notices", "programs", "web")) {
            Files.createDirectories(home.resolve(name), Restore.PRIVATE_FOLDER);
        }
        for (Path part : restored) {
            if (Files.exists(part)
                    && Stream.of("config", "Data").map(home::resolve).anyMatch(part::startsWith)) {
                try (Stream<Path> files = Files.walk(part)) {
                    Stream<Path> above = Stream.iterate(part, one -> !one.equals(home), DeviceFolders::parent);
                    for (Path file : Stream.concat(above, files).toList()) {
                        shareWithGroup(home, file);
                    }
                }
            }
        }
    }

    /** A microservice has the user of its image, and reaches its files by AION's group. */
    private static void shareWithGroup(Path home, Path file) throws IOException {
        if (Files.isSymbolicLink(file)
                || file.startsWith(home.resolve("Data/.sweeper"))
                || !Files.getOwner(file).equals(Files.getOwner(Path.of("/proc/self")))) {
            return;
        }
        int mode = (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
        Files.setAttribute(
                file,
                "unix:mode",
                mode | ((mode & OWNER) >> 3) | (Files.isDirectory(file) ? GROUP_ID_IS_INHERITED : 0));
    }
}
