package io.aion.services.change;

/**
 * One difference between two versions of {@code services.yml}, with secrets already masked.
 *
 * @param kind the kind of change
 * @param subject what changed: {@code file}, {@code device}, {@code microservice}, {@code page} or {@code edge}
 * @param name the name of the subject; the source for an edge, and empty for the file
 * @param key the dotted path of the changed key, such as {@code env.LOG_LEVEL}; the connection key for an edge; empty
 *     if the whole subject was added or removed
 * @param before the old value; empty if it was added
 * @param after the new value; empty if it was removed
 */
public record Change(Kind kind, String subject, String name, String key, String before, String after) {

    /** The kind of change. */
    public enum Kind {
        ADDED,
        REMOVED,
        CHANGED,
        RENAMED
    }

    /** Formats the change as one line, such as {@code ~ microservice load-watch scale: 1 -> 2}. */
    @Override
    public String toString() {
        String sign = switch (kind) {
            case ADDED -> "+ ";
            case REMOVED -> "- ";
            case CHANGED, RENAMED -> "~ ";
        };
        if (subject.equals("edge")) {
            return sign + "edge " + name + " -(" + key + ")-> " + (kind == Kind.REMOVED ? before : after);
        }
        String prefix = sign + subject + (name.isEmpty() ? "" : " " + name);
        return switch (kind) {
            case ADDED -> prefix + (key.isEmpty() ? "" : " " + key + ": " + after);
            case REMOVED -> prefix + (key.isEmpty() ? "" : " " + key + ": " + before);
            case CHANGED -> prefix + " " + key + ": " + before + " -> " + after;
            case RENAMED -> prefix + " renamed from " + before;
        };
    }
}
