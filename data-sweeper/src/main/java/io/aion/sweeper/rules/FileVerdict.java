package io.aion.sweeper.rules;

/**
 * Whether a sweep deletes or keeps a file, and the reason. A sweep is one pass that deletes old files according to the
 * rules in {@code data-sweeper.yml}. The first four verdicts delete the file.
 */
public enum FileVerdict {
    /** The file is older than the rule's {@code olderThan}. */
    OLD(true, "older than the rule allows"),
    /** No kanban has used the file within the rule's {@code unusedFor}. */
    UNUSED(true, "unused for longer than the rule allows"),
    /** The file is among the oldest, which exceed the rule's {@code maxFiles} or {@code maxSize}. */
    OVER(true, "exceeds maxFiles or maxSize"),
    /** The file is deleted to free space on a full disk. */
    FULL(true, "the disk is full"),
    /** The file is within the limits of its rule. */
    WITHIN(false, "within the rule's limits"),
    /** The file was written long ago, but a kanban may have used it within the rule's {@code unusedFor}. */
    RECENT(false, "a kanban may have used it recently"),
    /** The file may be deleted on a full disk, but its space is not needed now. */
    ROOM(false, "kept until the disk is full"),
    /** The file is below the minimum age for any deletion. */
    YOUNG(false, "too new to delete"),
    /** The file is among the newest, which the rule's {@code keepLast} protects. */
    LAST(false, "protected by keepLast"),
    /** The file's rule is not due in this sweep. */
    LATER(false, "its rule is not due to run yet"),
    /** A user has protected the file with {@code aionctl keep}. */
    KEPT(false, "protected by 'aionctl keep'"),
    /** A kanban, a process or a database table may need the file. */
    USED(false, "in use"),
    /** AION itself needs the file. */
    NEEDED(false, "AION needs it"),
    /** No rule matches the file. */
    UNNAMED(false, "no rule matches it"),
    /** The entry is a symbolic link. */
    LINK(false, "a link, which AION does not follow"),
    /** The file is in a linked or mounted folder, where a rule for all of {@code Data} does not apply. */
    BEHIND_LINK(false, "in a linked or mounted folder, so only a rule for that folder or its service can delete it"),
    /** The entry is not a regular file, but a socket, for example. */
    OTHER(false, "not a regular file");

    private final boolean isDeletion;
    private final String reason;

    FileVerdict(boolean isDeletion, String reason) {
        this.isDeletion = isDeletion;
        this.reason = reason;
    }

    /** Returns whether the file is deleted. */
    public boolean isDeletion() {
        return isDeletion;
    }

    /** Returns the reason, for display. */
    public String reason() {
        return reason;
    }
}
