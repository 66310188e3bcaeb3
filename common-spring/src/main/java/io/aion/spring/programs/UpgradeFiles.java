package io.aion.spring.programs;

import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the state of upgrades with the script {@code package/launcher}, through the files in
 * {@code AION_HOME/upgrades}. The script documents these files.
 *
 * <p>The launcher starts AION on a worker device. It runs either the installed package, whose version ID is
 * {@code installed}, or a version that the master device has sent. It rolls back if that version fails. Without the
 * launcher, there are no upgrades.
 */
public final class UpgradeFiles {

    private static final Logger log = LoggerFactory.getLogger(UpgradeFiles.class);

    private final Path folder;

    public UpgradeFiles(Path home) {
        folder = home.resolve("upgrades");
    }

    /**
     * Returns whether the services.yml from the master requests a different AION version, and a launcher is present to
     * install it.
     */
    public boolean isPending(ServicesFile services) {
        List<String> running = readLines("running");
        return !running.isEmpty()
                && !running.getFirst().equals(services.releaseId().orElse("installed"));
    }

    /**
     * Returns whether every fallback version can read a data format, such as {@code batches}. The launcher may roll
     * back to the installed package, or to the last two versions that connected to the master. The files {@code proven}
     * and {@code previous} name those two. Each version lists its formats in a line {@code formats=}. Returns true
     * while the installed package itself runs, because there is nothing to roll back to.
     */
    public boolean canAllFallbacksRead(String format) {
        if (readLines("running").stream().allMatch("installed"::equals)) {
            return true;
        }
        Stream<String> launcherScripts = Stream.of("proven", "previous")
                .flatMap(name -> readLines(name).stream())
                .filter(id -> Files.isDirectory(folder.resolve(id)))
                .map(id -> id + "/scripts/launcher");
        // The file "package" lists the formats of the installed package.
        return Stream.concat(Stream.of("package"), launcherScripts)
                .allMatch(file -> readLines(file).stream()
                        .anyMatch(line -> line.startsWith("formats=") && line.contains(format)));
    }

    /** Returns the last failed upgrade. */
    public Optional<UpgradeFailure> lastFailure() {
        List<String> lines = readLines("failed");
        return lines.size() < 2 ? Optional.empty() : Optional.of(new UpgradeFailure(lines.get(0), lines.get(1)));
    }

    /**
     * Tells the launcher that this version has connected to its master. The launcher rolls back a new version that
     * never connects, because the master could not replace it.
     */
    public void markConnected() {
        Path marker = folder.resolve("connected");
        try {
            if (Files.isDirectory(folder) && !Files.exists(marker)) {
                Files.createFile(marker);
            }
        } catch (IOException e) {
            log.debug(
                    "could not create the marker file {}. If AION was just upgraded, its launcher will roll the upgrade back",
                    marker,
                    e);
        }
    }

    /** Returns the lines of a file in the upgrades folder, or an empty list if the file can't be read. */
    private List<String> readLines(String fileName) {
        try {
            return Files.readAllLines(folder.resolve(fileName));
        } catch (IOException e) {
            return List.of();
        }
    }
}
