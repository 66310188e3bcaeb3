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
    private static final int MAX_OPEN_INVITATIONS = 100;
    /**
     * The number of failed attempts, counted since the newest code was created, that invalidates all codes. It allows
     * for several typos.
     */
    private static final int MAX_FAILED_ATTEMPTS = 20;

    /**
     * An open invitation.
     *
     * @param allowedServices the microservices that the joining device may send to
     * @param expiresAtNanos the expiry time on the monotonic clock
     */
    record Invitation(String secret, Set<String> allowedServices, long expiresAtNanos) {}

    private final LongSupplier nanoClock;
    private final Deque<Invitation> openInvitations = new ArrayDeque<>();
    private int failedAttempts;

    /**
     * Creates an empty set.
     *
     * @param nanoClock a monotonic clock
     */
    Invitations(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Creates an invitation. */
    synchronized Invitation create(Set<String> allowedServices) {
        if (openInvitations.size() >= MAX_OPEN_INVITATIONS) {
            openInvitations.removeFirst();
        }
        Invitation invitation =
                new Invitation(JoinCode.newSecret(), allowedServices, nanoClock.getAsLong() + VALIDITY.toNanos());
        openInvitations.addLast(invitation);
        failedAttempts = 0;
        return invitation;
    }

    /**
     * Returns the open invitation whose secret a device has proved to know. If there is none, counts a failed attempt.
     */
    synchronized Optional<Invitation> find(Predicate<String> knowsSecret) {
        long now = nanoClock.getAsLong();
        openInvitations.removeIf(invitation -> invitation.expiresAtNanos() - now <= 0);
        Optional<Invitation> found = openInvitations.stream()
                .filter(invitation -> knowsSecret.test(invitation.secret()))
                .findFirst();
        if (found.isEmpty() && ++failedAttempts >= MAX_FAILED_ATTEMPTS) {
            openInvitations.clear();
        }
        return found;
    }

    /**
     * Consumes an invitation.
     *
     * @return false if another device has just used it
     */
    synchronized boolean consume(Invitation invitation) {
        return openInvitations.remove(invitation);
    }
}
