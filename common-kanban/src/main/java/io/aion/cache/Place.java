package io.aion.cache;

import java.util.Locale;

/** Where a payload is kept until it is handled. */
public enum Place {
    /** The device's Redis. */
    CACHE,
    /** A file below {@code AION_HOME}. */
    FILE;

    /** Returns the name that stands for this place in a payload reference: {@code cache} or {@code file}. */
    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
