package io.aion.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Tries several ways to get a server, in order. If none is available, the exception gives the reason for each, and
 * explains how to provide a server.
 *
 * @param server the server's display name, such as {@code RabbitMQ}
 * @param help the command that installs the server, and the variable that points to an existing one
 */
record Choice<T>(String server, String help) {

    /** A way to get a server, such as a container or a package. */
    interface Way<T> {
        /** Starts the server, and returns it once it responds. */
        T open() throws NotOpen;
    }

    /** Signals that a way is not available on this machine. This is not a defect. */
    static final class NotOpen extends Exception {
        private static final long serialVersionUID = 1;

        NotOpen(String reason) {
            super(reason);
        }
    }

    /** Signals that no way is available. */
    static final class NoneOpen extends IllegalStateException {
        private static final long serialVersionUID = 1;
        private final String reasons;

        NoneOpen(String server, List<String> reasons, String help) {
            super("no " + server + " for the tests.\n  " + String.join("\n  ", reasons) + "\n" + help);
            this.reasons = String.join("; ", reasons);
        }

        /** Returns the reasons of all ways on one line. */
        String reasons() {
            return reasons;
        }
    }

    /** A way with the name that {@code AION_TEST_BROKER} and messages use for it. */
    record Named<T>(String name, Way<T> way) {}

    /** Chooses a server and prints the choice, so that the output shows which server the tests used. */
    T announce(Set<String> only, List<Named<T>> ways) {
        T chosen = choose(only, ways);
        System.out.println("[test servers] " + server + ": " + chosen);
        return chosen;
    }

    /**
     * Returns the first available server.
     *
     * @param only the names of the ways to try, or empty for all
     * @throws NoneOpen if no way is available
     */
    T choose(Set<String> only, List<Named<T>> ways) {
        List<String> reasons = new ArrayList<>();
        for (Named<T> named : ways) {
            if (!only.isEmpty() && !only.contains(named.name())) {
                continue;
            }
            try {
                return named.way().open();
            } catch (NotOpen e) {
                reasons.add(named.name() + ": " + e.getMessage());
            }
        }
        if (reasons.isEmpty()) {
            reasons.add("'" + String.join(",", only) + "' was asked for; there are: "
                    + String.join(", ", ways.stream().map(Named::name).toList()));
        }
        throw new NoneOpen(server, reasons, help);
    }
}
