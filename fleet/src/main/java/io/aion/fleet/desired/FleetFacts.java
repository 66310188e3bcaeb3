package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What the meaning of a master's file depends on beside its text. {@link DesiredFile} calls these methods while it holds its lock, so
 * none of them may call it back, except through {@code parse}.
 */
public interface FleetFacts {

    /**
     * The end of a roll-out that keeps its file out of effect.
     *
     * @param earlier the text that is in effect instead
     * @param why for a person; may be empty
     */
    record TakeBack(String earlier, String why) {}

    /** Reads what another service broker may have stored. */
    void read();

    /** All workers, also removed ones and those that run the original AION. */
    List<Worker> workers();

    /** Names of all devices that have joined, once send-anything has told them. */
    Set<String> joined();

    /** Whether the newest roll-out was taken back. */
    boolean hasTakenBack();

    /** Empty unless the newest roll-out has taken back a file with this content. */
    Optional<TakeBack> takeBackOf(byte[] content);

    /** Forgets that a file with this content was taken back, so that it gets a new roll-out. */
    void tryAgain(byte[] content);

    /**
     * Completes a file with the versions of its workers' programs.
     *
     * @param name what faults call the file
     */
    ParsedFile pinned(ParsedFile next, ParsedFile inEffect, String name, Function<byte[], SplitFile> parse);
}
