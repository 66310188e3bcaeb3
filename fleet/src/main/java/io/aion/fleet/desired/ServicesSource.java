package io.aion.fleet.desired;

import java.io.IOException;
import java.util.Map;

/** Provides the text of {@code services.yml}, and reports changes to it. */
public interface ServicesSource extends AutoCloseable {

    /** The result of reading the source. */
    sealed interface SourceContent {
        /** The source has a text. */
        record Text(byte[] bytes) implements SourceContent {}

        /**
         * The file does not exist.
         *
         * @param advice how to create it
         */
        record Missing(String advice) implements SourceContent {}

        /** The source has not received its content yet. */
        record NotLoaded() implements SourceContent {}
    }

    /** Returns the file name for error messages: {@code services.yml} or {@code project.yml}. */
    String name();

    /** Describes the location for the user. */
    String location();

    /**
     * Reads the source, up to one byte more than the limit.
     *
     * @throws IOException if the source cannot be read
     */
    SourceContent readContent(long maxBytes) throws IOException;

    /**
     * Returns the files that are delivered with the text, by relative path. Returns none if they are already on disk.
     */
    default Map<String, byte[]> bundledFiles() {
        return Map.of();
    }

    /**
     * Replaces the text.
     *
     * @throws ApplyException if the source is read-only or the write fails. The message says what to do instead
     */
    void replace(byte[] content) throws ApplyException;

    /** Runs the callback whenever the text may have changed, never concurrently, until the source is closed. */
    void watch(Runnable onChange);

    @Override
    void close();
}
