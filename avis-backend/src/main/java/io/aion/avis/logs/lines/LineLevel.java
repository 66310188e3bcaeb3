package io.aion.avis.logs.lines;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The severity of a log line, in ascending order. The ordinals are stored, so add new constants only at the end. */
public enum LineLevel {
    /** The line has no recognizable level. */
    NONE,
    DEBUG,
    INFO,
    WARNING,
    ERROR;

    private static final LineLevel[] VALUES = values();

    /** Returns the name in the HTTP API, which is empty for {@link #NONE}. */
    public String apiName() {
        return this == NONE ? "" : name().toLowerCase(Locale.ROOT);
    }

    /** Parses a name that {@link #apiName()} returns. */
    public static Optional<LineLevel> fromApiName(String name) {
        return Arrays.stream(VALUES)
                .filter(level -> level.apiName().equals(name))
                .findFirst();
    }

    static LineLevel fromOrdinal(int ordinal) {
        return ordinal < VALUES.length ? VALUES[ordinal] : NONE;
    }
}
