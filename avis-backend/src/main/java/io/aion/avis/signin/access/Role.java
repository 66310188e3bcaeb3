package io.aion.avis.signin.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The permissions of a signed-in user. */
public enum Role {
    /** May use the web pages that services.yml defines, and shelve their alarms. May not use AION's own page or API. */
    SCREEN,
    /** May read, but not make changes. */
    VIEWER,
    /** May read and change everything, like the holder of the API token. */
    OPERATOR;

    /** Returns the role with this lower-case name. */
    public static Optional<Role> fromName(String name) {
        return Arrays.stream(values())
                .filter(role -> role.toString().equals(name))
                .findFirst();
    }

    /** Returns whether the role may shelve (temporarily suppress) an alarm. */
    public boolean mayShelve() {
        return this != VIEWER;
    }

    /** Returns the name in lower case. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
