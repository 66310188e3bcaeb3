package io.aion.sweeper.waiting;

import io.aion.sweeper.rules.SweepRule;

/** Says why a file must stay because a kanban may need it, whatever a rule says. Asked for each file, so it answers at once. */
public interface InUse {

    /**
     * Why a file or folder is needed; empty if no kanban is known to point at it.
     *
     * @param path see {@link PathHash}
     */
    String path(long path);

    /**
     * Why it is not known whether a file is needed; empty if it is known.
     *
     * @param written when the file was written, in milliseconds since 1970
     */
    String unknown(long written);

    /**
     * When a kanban may last have needed a file or folder, in milliseconds since 1970. Says nothing of the first {@link SweepRule#SOON_USED} after a
     * file was written. To be asked after {@link #path}, so that what a kanban lets go meanwhile counts.
     */
    default long last(long path) {
        return 0;
    }

    /** Whether kanban are on their way right now. */
    default boolean busy() {
        return false;
    }

    /** What a person should know or do about that; mostly empty. */
    String note();
}
