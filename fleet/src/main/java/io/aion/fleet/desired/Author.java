package io.aion.fleet.desired;

import java.util.Set;

/**
 * Who made a revision of services.yml.
 *
 * @param name of the signed-in user, or of the account that ran aionctl; empty if AION does not know it
 * @param via {@code page}, {@code aionctl}, {@code master} for a worker's part, {@code original} for the original's aionctl,
 *     {@code rollout} for one that AION has gone back to, {@code api} for another program, or {@code file} if the file itself or its ConfigMap
 *     was changed; empty for a revision of an AION that did not record this
 */
public record Author(String name, String via) {

    public static final Author UNKNOWN = new Author("", "");
    static final Author FILE = new Author("", "file");
    static final Author ROLLOUT = new Author("", "rollout");

    private static final int LONGEST = 100;

    /** The name is one line of limited length. */
    public Author {
        name = name.substring(0, Math.min(LONGEST, name.length())).replaceAll("\\p{Cntrl}", " ");
    }

    /** Of a call over HTTP, by what its client calls itself. */
    public static Author of(String name, String client) {
        return new Author(name, Set.of("page", "aionctl", "master").contains(client) ? client : "api");
    }
}
