package io.aion.avis.signin.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What somebody may do who has signed in. */
public enum Role {
    /** Uses the pages of services.yml, and shelves their alarms. AION's own page and calls are closed. */
    SCREEN,
    /** Reads. */
    VIEWER,
    /** Also changes, like whoever has the token. */
    OPERATOR;

    /** The role of this name, as people write it. */
    public static Optional<Role> named(String name) {
        return Arrays.stream(values())
                .filter(role -> role.toString().equals(name))
                .findFirst();
    }

    /** Whether it may silence an alarm for a time. */
    public boolean mayShelve() {
        return this != VIEWER;
    }

    /** As people write it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
