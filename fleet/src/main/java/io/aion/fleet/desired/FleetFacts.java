package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The facts that a master device needs to interpret its services.yml: its worker devices, and whether the file's
 * roll-out was rolled back. A roll-out delivers a changed file to the workers in steps.
 *
 * <p>{@link DesiredFile} holds its lock while it calls these methods. They must therefore not call {@code DesiredFile},
 * except through the {@code parse} argument of {@link #pinPrograms}.
 */
public interface FleetFacts {

    /**
     * The rollback of a roll-out.
     *
     * @param earlierText the text that is in effect instead
     * @param reason the reason, for display; may be empty
     */
    record Rollback(String earlierText, String reason) {}

    /** Reloads the stored state, which another service broker may have changed. */
    void reload();

    /** Returns all workers, including removed ones and those that run aion-core, the original AION. */
    List<Worker> workers();

    /**
     * Returns the names of all devices that have joined (paired with) this one. Empty until the send-anything service
     * has reported them.
     */
    Set<String> joinedDevices();

    /** Returns whether the newest roll-out was rolled back. */
    boolean isRolledBack();

    /** Returns the rollback, if the newest roll-out was for this services.yml and was rolled back. */
    Optional<Rollback> rollbackOf(byte[] content);

    /** Forgets the rollback of this services.yml, so that it gets a new roll-out. */
    void clearRollback(byte[] content);

    /**
     * Writes the versions of the workers' programs into the text of {@code next}.
     *
     * @param fileName the file name for error messages
     */
    ParsedFile pinPrograms(ParsedFile next, ParsedFile inEffect, String fileName, Function<byte[], SplitFile> parse);
}
