package io.aion.broker.runtime;

import io.aion.services.Fault;
import io.aion.services.Microservice;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Checks whether a microservice has the real-time priority that a short cycle needs. A cycle is the period within which
 * it must send or handle each message.
 */
public final class CyclePriority {

    /** The longest cycle that counts as short. In measurements, longer cycles did not need a real-time priority. */
    private static final long MAX_SHORT_CYCLE_MICROS = 1_000;

    private static final String DEFAULT_PRIORITY = "10";
    private static final int PROBE_TIMEOUT_SECONDS = 5;

    private CyclePriority() {}

    /** Returns whether the microservice has a cycle of 1 ms or less. */
    public static boolean isNeeded(Microservice service) {
        return service.cycle()
                .filter(cycle -> cycle.micros() <= MAX_SHORT_CYCLE_MICROS)
                .isPresent();
    }

    /**
     * Returns the priority that the microservice's command passes to {@code chrt}, such as 10 in {@code chrt --rr 10
     * ./run}.
     */
    public static Optional<String> requestedPriority(Microservice service) {
        return service.command().stream()
                .dropWhile(word -> !word.matches("(.*/)?chrt"))
                .skip(1)
                .dropWhile(word -> word.matches("-[rfR]|--(rr|fifo|reset-on-fork)"))
                .findFirst()
                .filter(word -> word.matches("[1-9][0-9]*"));
    }

    /**
     * Returns a warning if the microservice lacks a needed priority or requests a forbidden one.
     *
     * @param isPermitted tests whether AION's processes may use the given priority
     */
    static Optional<Fault> findWarning(Microservice service, Predicate<String> isPermitted) {
        Optional<String> requested = requestedPriority(service);
        String priority = requested.orElse(DEFAULT_PRIORITY);
        String howToAllow =
                "run 'sudo systemctl edit aion', set LimitRTPRIO=" + priority + " under [Service], and restart AION";
        if (requested.isPresent()) {
            return isPermitted.test(priority)
                    ? Optional.empty()
                    : warningFor(
                            service,
                            "can't start, because AION lacks the permission to run chrt with real-time priority "
                                    + priority,
                            howToAllow);
        }
        return !isNeeded(service)
                ? Optional.empty()
                : warningFor(
                        service,
                        "has no real-time priority, so other processes can delay its cycles",
                        "begin its command with: chrt, --rr, \"" + DEFAULT_PRIORITY + "\""
                                + (isPermitted.test(DEFAULT_PRIORITY) ? "" : "; " + howToAllow));
    }

    /**
     * Returns whether AION's processes may use a priority. The answer depends on resource limits, capabilities and the
     * cgroup, so this method tries it with {@code chrt}. A timeout counts as allowed.
     */
    static boolean isAllowed(String priority) {
        try {
            Process probe = new ProcessBuilder("chrt", "--rr", priority, "true")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return !probe.waitFor(PROBE_TIMEOUT_SECONDS, TimeUnit.SECONDS) || probe.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private static Optional<Fault> warningFor(Microservice service, String text, String hint) {
        return Optional.of(Fault.warning(service.line(), "'" + service.name() + "' " + text, hint));
    }
}
