package io.aion.spring.programs;

import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** AION's side of {@code AION_HOME/upgrades}, which {@code package/launcher} describes. Without that launcher, nothing is upgraded. */
public final class UpgradeFiles {

    private static final Logger log = LoggerFactory.getLogger(UpgradeFiles.class);

    private final Path folder;

    public UpgradeFiles(Path home) {
        folder = home.resolve("upgrades");
    }

    /** Whether this part asks for another AION than the one that runs, and a launcher is there to change that. */
    public boolean isPending(ServicesFile part) {
        List<String> running = lines("running");
        return !running.isEmpty() && !running.getFirst().equals(part.aionId().orElse("installed"));
    }

    /** The last one. */
    public Optional<UpgradeFailure> failure() {
        List<String> lines = lines("failed");
        return lines.size() < 2 ? Optional.empty() : Optional.of(new UpgradeFailure(lines.get(0), lines.get(1)));
    }

    /** Tells the launcher that the master can reach this AION, and so can take it back. */
    public void connected() {
        Path mark = folder.resolve("connected");
        try {
            if (Files.isDirectory(folder) && !Files.exists(mark)) {
                Files.createFile(mark);
            }
        } catch (IOException e) {
            log.debug("{} can't be made, so the launcher gives up a new version", mark, e);
        }
    }

    private List<String> lines(String name) {
        try {
            return Files.readAllLines(folder.resolve(name));
        } catch (IOException e) {
            return List.of();
        }
    }
}
