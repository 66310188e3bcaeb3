package io.aion.broker.fleet;

import io.aion.broker.fleet.rollout.RolloutState;
import io.aion.services.ProgramPins;
import io.aion.spring.OwnFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the state of the newest roll-out on disk. */
final class RolloutFile {

    private static final Logger log = LoggerFactory.getLogger(RolloutFile.class);

    private final Path file;
    private volatile @Nullable RolloutState state;
    private byte[] seen = {};
    private boolean unwritten;
    private String fault = "";

    RolloutFile(Path folder) {
        file = folder.resolve("rollout.json");
    }

    Path path() {
        return file;
    }

    @Nullable
    RolloutState state() {
        return state;
    }

    /** The state, if its roll-out has taken back a file with this content. One that was changed on the disk may lack pins there. */
    Optional<RolloutState> takenBack(byte[] content) {
        return Optional.ofNullable(state)
                .filter(RolloutState::takenBack)
                .filter(now -> !Arrays.equals(now.earlier().bytes(), content))
                .filter(now -> ProgramPins.sameFile(now.target().bytes(), content)
                        && ProgramPins.of(now.target().bytes())
                                .entrySet()
                                .containsAll(ProgramPins.of(content).entrySet()));
    }

    /**
     * Takes effect also if the disk is full: that must not keep a harmful change in place.
     *
     * @param expected the state that the next one was made from
     * @return false, and nothing has changed, if another state has come since
     */
    synchronized boolean replace(@Nullable RolloutState expected, RolloutState next) {
        if (!Objects.equals(state, expected)) {
            return false;
        }
        state = next;
        unwritten = true;
        synchronize();
        return true;
    }

    /** Writes a state that the disk had no room for, or else reads what another service broker may have written. */
    synchronized void synchronize() {
        try {
            if (unwritten) {
                byte[] content = JsonMapper.shared().writeValueAsBytes(state);
                OwnFile.shared(file).write(content);
                seen = content;
                unwritten = false;
            } else {
                byte[] content = Files.readAllBytes(file);
                if (!Arrays.equals(content, seen)) {
                    state = JsonMapper.shared().readValue(content, RolloutState.class);
                    seen = content;
                }
            }
            fault = "";
        } catch (NoSuchFileException e) {
            log.trace("no roll-out so far");
        } catch (IOException | JacksonException e) {
            if (fault.isEmpty()) {
                log.error(
                        "{} can't be {}, so a restart forgets the roll-out: {}",
                        file,
                        unwritten ? "written" : "read",
                        e.toString());
            }
            fault = e.toString();
        }
    }
}
