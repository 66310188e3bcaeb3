package io.aion.sweeper.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A handle to an open folder. All operations are relative to the handle, so later changes to the folder's path have no
 * effect. Entries are read in batches, and are addressed by their index in the current batch.
 */
interface OpenFolder extends Closeable {

    /** Opens a folder by its path, following links. */
    static OpenFolder of(Path folder) throws IOException {
        return LinuxCalls.AVAILABLE ? LinuxFolder.of(folder) : JavaFolder.of(folder);
    }

    /** Returns the identity of the folder. Call this before reading entries. */
    FileId id() throws IOException;

    /** Reads the next batch and returns its size, or 0 at the end. */
    int readBatch() throws IOException;

    /** Replaces the batch with a single entry of this name, whether it exists or not. */
    void selectEntry(String name);

    /** Returns the name of an entry. Invalid UTF-8 is replaced, so the name must not be used to open the file. */
    String name(int index);

    /**
     * Reads and caches the attributes of an entry, without following links. May be called concurrently.
     *
     * @param thread the index of the thread in {@link DeletionThreads}
     */
    void stat(int thread, int index);

    /**
     * Copies the cached attributes to {@code entry}. Throws {@link java.nio.file.NoSuchFileException} if {@link #stat}
     * did not find the file.
     */
    void copyTo(int index, TreeWalker.Entry entry) throws IOException;

    /** Returns the identity that an entry had when its attributes were read. */
    FileId entryId(int index);

    /** Opens a subfolder. Throws if the entry is a link or not a folder. */
    OpenFolder open(int index) throws IOException;

    /**
     * Deletes a file or an empty folder whose attributes have been read. May be called concurrently.
     *
     * @param thread the index of the thread in {@link DeletionThreads}
     */
    void delete(int thread, int index) throws IOException;
}
