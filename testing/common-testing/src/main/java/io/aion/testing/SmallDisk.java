package io.aion.testing;

/** A dedicated file system for RabbitMQ's data, small enough for a test to fill completely. */
public sealed interface SmallDisk permits NamespaceDisk, VolumeDisk {

    /** Returns the number of free bytes. */
    long free();

    /**
     * Writes a filler file that leaves only this many bytes free. RabbitMQ keeps writing, so even less may remain. Call
     * {@link #makeRoom()} before filling the disk again.
     */
    void fill(long leave);

    /** Deletes the filler file. */
    void makeRoom();

    /** Removes the file system and its contents. Stop RabbitMQ first. */
    void close();
}
