package io.aion.fleet.desired;

import java.util.Set;

/**
 * The author of a revision of services.yml.
 *
 * @param name the signed-in user, or the account that ran aionctl; empty if unknown
 * @param via the channel through which the change was made. The values are {@code page} (the web page),
 *     {@code aionctl}, {@code master} (the device that manages this one), {@code original} (the aionctl of aion-core,
 *     the original AION), {@code rollout} (the rollback of a roll-out), {@code api} (another program) and {@code file}
 *     (an edit of the file or its ConfigMap). Empty if an older release stored the revision
 */
public record Author(String name, String via) {

    public static final Author UNKNOWN = new Author("", "");
    static final Author FILE = new Author("", "file");
    static final Author ROLLOUT = new Author("", "rollout");

    private static final int MAX_NAME_LENGTH = 100;

    /** Truncates the name and replaces its control characters. */
    public Author {
        name = name.substring(0, Math.min(MAX_NAME_LENGTH, name.length())).replaceAll("\\p{Cntrl}", " ");
    }

    /** Returns the author of an HTTP request, given the client name that the request reports. */
    public static Author of(String name, String client) {
        return new Author(name, Set.of("page", "aionctl", "master").contains(client) ? client : "api");
    }
}
