package io.aion.avis.logs.lines;

import java.util.Locale;

/** The stream to which a program wrote a line. The ordinals are stored, so add new constants only at the end. */
public enum StandardStream {
    /** Unknown, for example because a file combines both streams. */
    ANY,
    OUT,
    ERR;

    private static final StandardStream[] VALUES = values();

    /** Returns the name in the HTTP API, which is empty for {@link #ANY}. */
    public String apiName() {
        return this == ANY ? "" : name().toLowerCase(Locale.ROOT);
    }

    static StandardStream fromOrdinal(int ordinal) {
        return ordinal < VALUES.length ? VALUES[ordinal] : ANY;
    }
}
