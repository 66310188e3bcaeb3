package io.aion.send.trust;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Holds the single-use codes with which other devices may join. */
final class Invitations {

    /** A code stays valid long enough for an operator to walk to the other device. */
    static final Duration VALIDITY = Duration.ofHours(1);
    /** The maximum number of open codes. The oldest is dropped first. */
    private static final int MAX_OPEN = 100;
    /** The number of failed attempts that invalidates all codes. It allows for several typos. */
    private static final int MAX_FAILURES = 20;

    /**
     * An open invitation.
     *
     * @param allowed the microservices that the joining device may send to
     * @param until the expiry time on the monotonic clock
     */
    record Invitation(String letters, Set<String> allowed, long until) {}

    private final LongSupplier nanos;
    private final Deque<Invitation> open = new ArrayDeque<>();
    private int failures;

    /**
     * Creates an empty set.
     *
     * @param nanos a monotonic clock
     */
    Invitations(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Creates an invitation. */
    synchronized Invitation add(Set<String> allowed) {
        if (open.size() >= MAX_OPEN) {
            open.removeFirst();
        }
        Invitation invitation = new Invitation(JoinCode.newSecret(), allowed, nanos.getAsLong() + VALIDITY.toNanos());
        open.addLast(invitation);
        failures = 0;
        return invitation;
    }

    /**
     * Returns the open invitation whose secret a device has proved to know. If there is none, counts a failed attempt.
     */
    synchronized Optional<Invitation> find(Predicate<String> knowsSecret) {
        long now = nanos.getAsLong();
        open.removeIf(invitation -> invitation.until() - now <= 0);
        Optional<Invitation> found = open.stream()
                .filter(invitation -> knowsSecret.test(invitation.letters()))
                .findFirst();
        if (found.isEmpty() && ++failures >= MAX_FAILURES) {
            open.clear();
        }
        return found;
    }

    /**
     * Consumes an invitation.
     *
     * @return false if another device has just used it
     */
    synchronized boolean consume(Invitation invitation) {
        return open.remove(invitation);
    }
}
