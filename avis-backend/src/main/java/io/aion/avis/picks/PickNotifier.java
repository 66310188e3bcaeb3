package io.aion.avis.picks;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.state.PickView;
import io.aion.avis.picks.state.Picks.PendingNotification;
import io.aion.spring.AionHome;
import io.aion.spring.SecretFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends notifications about picks (important log lines) to the targets of their rules: a webhook, or a microservice,
 * which receives a kanban.
 */
public final class PickNotifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PickNotifier.class);

    /** The maximum number of concurrent notifications. It bounds the resources that hanging targets can hold. */
    private static final int MAX_CONCURRENT = 8;

    private static final Duration DAY = Duration.ofDays(1);

    /**
     * The retry policy.
     *
     * @param pauses the delay after each attempt; the last value repeats
     * @param longest the time from the first attempt until the notification is abandoned
     */
    public record NotificationRetries(Duration within, List<Duration> pauses, Duration longest) {
        /** Retries quickly to cover a server's restart, and then for a day to cover the repair of a network link. */
        public static final NotificationRetries DEFAULT = new NotificationRetries(
                Duration.ofSeconds(10),
                List.of(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(5)),
                DAY);
    }

    /** The delivery state of one pick for one rule. Used by one thread at a time. */
    private static final class Attempt {
        /** The log line that identifies this occurrence of the pick. */
        private final Pick.@Nullable Line line;

        private final long firstTry = System.nanoTime();
        /** Whether the webhook needs no further attempt. */
        private boolean webhookDone;
        /** Whether the microservice needs no further attempt. */
        private boolean service;

        private int tries;
        private long nextTry = firstTry;

        private Attempt(PendingNotification due) {
            line = due.line();
        }

        /** Returns whether this state is for the same occurrence of the pick, rather than an earlier one. */
        private boolean isFor(PendingNotification due) {
            return Objects.equals(line, due.line());
        }

        private boolean isDue() {
            return System.nanoTime() - nextTry >= 0;
        }
    }

    private final Picker picker;
    private final AionHome home;
    private final SecretFiles secrets;
    private final ServiceLocations services;
    private final JsonMapper json;
    private final Clock clock;
    private final NotificationRetries tries;
    /**
     * The threads of the notifications that are being sent, by pick id and rule name. Guarded by this object's lock,
     * like {@link #failed}.
     */
    private final Map<String, Thread> running = new HashMap<>();

    private final Map<String, Attempt> failed = new HashMap<>();
    /** Whether a due notification is waiting for another one to finish. */
    private boolean postponed;

    private boolean closed;

    public PickNotifier(
            Picker picker,
            AionHome home,
            ServiceLocations services,
            JsonMapper json,
            Clock clock,
            NotificationRetries tries) {
        this.picker = picker;
        this.home = home;
        this.secrets = new SecretFiles(home.root().resolve("secrets"));
        this.services = services;
        this.json = json;
        this.clock = clock;
        this.tries = tries;
    }

    /** Returns whether a postponed or failed notification can be attempted now. */
    synchronized boolean isDue() {
        return running.size() < MAX_CONCURRENT
                && (postponed || failed.values().stream().anyMatch(Attempt::isDue));
    }

    /** Starts all due notifications in the background. */
    void sendDue() {
        long now = clock.millis();
        PickView.Period day = new PickView.Period(now - DAY.toMillis(), now + 1, now);
        synchronized (this) {
            // Query under this lock, or a notification that finishes meanwhile would be sent twice. This can't
            // deadlock, because no thread takes this lock while holding the picker's.
            Map<String, PendingNotification> all = new LinkedHashMap<>();
            picker.query(picks -> picks.due(day)).forEach(due -> all.put(id(due), due));
            // A new occurrence of a pick resets its retries.
            failed.entrySet()
                    .removeIf(entry -> !all.containsKey(entry.getKey())
                            || !entry.getValue().isFor(all.get(entry.getKey())));
            postponed = false;
            // Start first attempts before retries, so that an unreachable target does not delay the others.
            all.forEach((id, due) -> startIfDue(id, due, !failed.containsKey(id)));
            all.forEach((id, due) -> startIfDue(id, due, failed.containsKey(id)));
        }
    }

    private void startIfDue(String id, PendingNotification due, boolean wanted) {
        if (!wanted || closed) {
            return;
        }
        Attempt attempt = failed.getOrDefault(id, new Attempt(due));
        if (attempt.isDue()) {
            boolean waits = running.containsKey(id) || running.size() >= MAX_CONCURRENT;
            postponed |= waits;
            if (!waits) {
                failed.remove(id);
                running.put(id, Thread.ofVirtual().name("hand-on").start(() -> deliver(id, due, attempt)));
            }
        }
    }

    private static String id(PendingNotification due) {
        return due.pick().id() + " " + due.rule().name();
    }

    private String withSecrets(String text) throws IOException {
        return secrets.fill(text, new ArrayList<>());
    }

    /** Sends one request, and returns the HTTP status. */
    private interface Sender {
        int send() throws IOException, InterruptedException;
    }

    /** Makes one attempt for each target that is not done, and schedules a retry if necessary. */
    private void deliver(String id, PendingNotification due, Attempt attempt) {
        PickRule.Target target = due.rule().target();
        boolean done = false;
        try {
            byte[] pick = json.writeValueAsBytes(due.pick());
            attempt.webhookDone = attempt.webhookDone
                    || target.webhook().isEmpty()
                    || trySend(
                            attempt,
                            due.rule().name(),
                            "its webhook",
                            () -> NotificationRequest.post(
                                    withSecrets(target.webhook()), withSecrets(target.token()), pick, tries.within()));
            byte[] body = json.writeValueAsBytes(Map.of("metadata", due.pick()));
            attempt.service = attempt.service
                    || target.service().isEmpty()
                    || trySend(attempt, due.rule().name(), target.service(), () -> sendKanban(target.service(), body));
            done = attempt.webhookDone && attempt.service;
            if (done) {
                // Record success only after both targets, so that a restart causes a duplicate rather than a loss.
                picker.change(picks -> {
                    picks.changes().markNotified(due);
                    return true;
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            attempt.nextTry = System.nanoTime() + pause(attempt).toNanos();
            attempt.tries++;
            synchronized (this) {
                running.remove(id);
                if (!done) {
                    failed.put(id, attempt);
                }
            }
        }
    }

    private Duration pause(Attempt attempt) {
        return tries.pauses().get(Math.min(attempt.tries, tries.pauses().size() - 1));
    }

    /** Sends a kanban to the microservice's first instance, and returns the HTTP status. */
    private int sendKanban(String service, byte[] body) throws IOException, InterruptedException {
        URI address = services.of("status-kanban").orElseThrow(() -> new IOException("AION is still starting"));
        String token = Files.readString(home.token()).strip();
        return NotificationRequest.post(
                address + "/api/services/" + service + "/1/kanban", token, body, tries.within());
    }

    /**
     * Makes one attempt. Returns true if no retry is needed: the notification was delivered, was rejected permanently,
     * or has expired.
     */
    private boolean trySend(Attempt attempt, String rule, String target, Sender sender) throws InterruptedException {
        String problem;
        try {
            int status = sender.send();
            if (status / 100 == 2) {
                return true;
            }
            problem = "the answer was " + status;
            // Client errors are permanent, except for a timeout and rate limiting.
            if (status / 100 == 4 && status != 408 && status != 429) {
                LOG.warn("{} was not told of a pick of the rule '{}': {}", target, rule, problem);
                return true;
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (System.nanoTime() - attempt.firstTry >= tries.longest().toNanos()) {
            LOG.warn(
                    "{} was not told of a pick of the rule '{}'. AION has tried for {} hours and gives up: {}",
                    target,
                    rule,
                    tries.longest().toHours(),
                    problem);
            return true;
        }
        // Warn once, when the quick retries are used up.
        if (attempt.tries == tries.pauses().size() - 1) {
            LOG.warn(
                    "{} can't be told of a pick of the rule '{}': {}. AION goes on trying, for {} hours",
                    target,
                    rule,
                    problem,
                    tries.longest().toHours());
        }
        return false;
    }

    @Override
    public synchronized void close() {
        closed = true;
        running.values().forEach(Thread::interrupt);
    }
}
