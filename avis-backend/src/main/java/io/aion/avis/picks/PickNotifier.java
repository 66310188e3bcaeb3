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
 * Sends notifications about important log lines, called picks. A pick's rule names the targets: a webhook, a
 * microservice, or both. A microservice receives the notification as a kanban.
 */
public final class PickNotifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PickNotifier.class);

    /** The maximum number of concurrent notifications. It bounds the resources that hanging targets can hold. */
    private static final int MAX_CONCURRENT = 8;

    private static final Duration ONE_DAY = Duration.ofDays(1);

    /**
     * The retry policy.
     *
     * @param delays the delay after each attempt; the last value repeats
     * @param giveUpAfter the time from the first attempt until the notification is abandoned
     */
    public record NotificationRetries(Duration attemptTimeout, List<Duration> delays, Duration giveUpAfter) {
        /** Retries quickly to cover a server's restart, and then for a day to cover the repair of a network link. */
        public static final NotificationRetries DEFAULT = new NotificationRetries(
                Duration.ofSeconds(10),
                List.of(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(5)),
                ONE_DAY);
    }

    /** The delivery state of one pick for one rule. Used by one thread at a time. */
    private static final class DeliveryState {
        /** The log line that identifies this occurrence of the pick. */
        private final Pick.@Nullable Line line;

        private final long firstAttemptNanos = System.nanoTime();
        /** Whether the webhook needs no further attempt. */
        private boolean isWebhookDone;
        /** Whether the microservice needs no further attempt. */
        private boolean isServiceDone;

        private int attemptCount;
        private long nextAttemptNanos = firstAttemptNanos;

        private DeliveryState(PendingNotification notification) {
            line = notification.line();
        }

        /** Returns whether this state is for the same occurrence of the pick, rather than an earlier one. */
        private boolean isFor(PendingNotification notification) {
            return Objects.equals(line, notification.line());
        }

        private boolean isDue() {
            return System.nanoTime() - nextAttemptNanos >= 0;
        }
    }

    private final Picker picker;
    private final AionHome home;
    private final SecretFiles secrets;
    private final ServiceLocations serviceLocations;
    private final JsonMapper json;
    private final Clock clock;
    private final NotificationRetries retryPolicy;
    /**
     * The threads of the notifications that are being sent, by pick id and rule name. Guarded by this object's lock,
     * like {@link #awaitingRetry}.
     */
    private final Map<String, Thread> inFlight = new HashMap<>();

    private final Map<String, DeliveryState> awaitingRetry = new HashMap<>();
    /** Whether a due notification is waiting for another one to finish. */
    private boolean hasPostponed;

    private boolean closed;

    public PickNotifier(
            Picker picker,
            AionHome home,
            ServiceLocations serviceLocations,
            JsonMapper json,
            Clock clock,
            NotificationRetries retryPolicy) {
        this.picker = picker;
        this.home = home;
        this.secrets = new SecretFiles(home.root().resolve("secrets"));
        this.serviceLocations = serviceLocations;
        this.json = json;
        this.clock = clock;
        this.retryPolicy = retryPolicy;
    }

    /** Returns whether a postponed or failed notification can be attempted now. */
    synchronized boolean hasDueNotifications() {
        return inFlight.size() < MAX_CONCURRENT
                && (hasPostponed || awaitingRetry.values().stream().anyMatch(DeliveryState::isDue));
    }

    /** Starts the due notifications in the background. Postpones those that would exceed {@link #MAX_CONCURRENT}. */
    void sendDue() {
        long now = clock.millis();
        PickView.Period lastDay = new PickView.Period(now - ONE_DAY.toMillis(), now + 1, now);
        synchronized (this) {
            // Query under this lock, or a notification that finishes meanwhile would be sent twice. This can't
            // deadlock, because no thread takes this lock while holding the picker's.
            Map<String, PendingNotification> pending = new LinkedHashMap<>();
            picker.query(picks -> picks.pendingNotifications(lastDay))
                    .forEach(notification -> pending.put(keyOf(notification), notification));
            // A new occurrence of a pick resets its retries.
            awaitingRetry
                    .entrySet()
                    .removeIf(entry -> !pending.containsKey(entry.getKey())
                            || !entry.getValue().isFor(pending.get(entry.getKey())));
            hasPostponed = false;
            // Start first attempts before retries, so that an unreachable target does not delay the others.
            pending.forEach((id, notification) -> startIfDue(id, notification, !awaitingRetry.containsKey(id)));
            pending.forEach((id, notification) -> startIfDue(id, notification, awaitingRetry.containsKey(id)));
        }
    }

    private void startIfDue(String id, PendingNotification notification, boolean isEligible) {
        if (!isEligible || closed) {
            return;
        }
        DeliveryState state = awaitingRetry.getOrDefault(id, new DeliveryState(notification));
        if (state.isDue()) {
            boolean mustWait = inFlight.containsKey(id) || inFlight.size() >= MAX_CONCURRENT;
            hasPostponed |= mustWait;
            if (!mustWait) {
                awaitingRetry.remove(id);
                inFlight.put(id, Thread.ofVirtual().name("hand-on").start(() -> deliver(id, notification, state)));
            }
        }
    }

    private static String keyOf(PendingNotification notification) {
        return notification.pick().id() + " " + notification.rule().name();
    }

    private String expandSecrets(String text) throws IOException {
        return secrets.substitute(text, new ArrayList<>());
    }

    /** Sends one request, and returns the HTTP status. */
    private interface SendAction {
        int send() throws IOException, InterruptedException;
    }

    /** Makes one attempt for each target that is not done, and schedules a retry if necessary. */
    private void deliver(String id, PendingNotification notification, DeliveryState state) {
        PickRule.Target target = notification.rule().target();
        boolean isDone = false;
        try {
            byte[] webhookBody = json.writeValueAsBytes(notification.pick());
            state.isWebhookDone = state.isWebhookDone
                    || target.webhook().isEmpty()
                    || trySend(
                            state,
                            notification.rule().name(),
                            "the webhook",
                            () -> NotificationRequest.post(
                                    expandSecrets(target.webhook()),
                                    expandSecrets(target.token()),
                                    webhookBody,
                                    retryPolicy.attemptTimeout()));
            byte[] kanbanBody = json.writeValueAsBytes(Map.of("metadata", notification.pick()));
            state.isServiceDone = state.isServiceDone
                    || target.service().isEmpty()
                    || trySend(
                            state,
                            notification.rule().name(),
                            target.service(),
                            () -> sendKanban(target.service(), kanbanBody));
            isDone = state.isWebhookDone && state.isServiceDone;
            if (isDone) {
                // Record success only after both targets, so that a restart causes a duplicate rather than a loss.
                picker.change(picks -> {
                    picks.changes().markNotified(notification);
                    return true;
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            state.nextAttemptNanos = System.nanoTime() + retryDelay(state).toNanos();
            state.attemptCount++;
            synchronized (this) {
                inFlight.remove(id);
                if (!isDone) {
                    awaitingRetry.put(id, state);
                }
            }
        }
    }

    private Duration retryDelay(DeliveryState state) {
        return retryPolicy
                .delays()
                .get(Math.min(state.attemptCount, retryPolicy.delays().size() - 1));
    }

    /** Sends a kanban to the microservice's first instance, and returns the HTTP status. */
    private int sendKanban(String service, byte[] body) throws IOException, InterruptedException {
        URI address = serviceLocations
                .addressOf("status-kanban")
                .orElseThrow(() -> new IOException("AION is still starting"));
        String token = Files.readString(home.tokenFile()).strip();
        return NotificationRequest.post(
                address + "/api/services/" + service + "/1/kanban", token, body, retryPolicy.attemptTimeout());
    }

    /**
     * Makes one attempt. Returns true if no retry is needed: the notification was delivered, was rejected permanently,
     * or has expired.
     */
    private boolean trySend(DeliveryState state, String rule, String target, SendAction action)
            throws InterruptedException {
        String problem;
        try {
            int status = action.send();
            if (status / 100 == 2) {
                return true;
            }
            problem = "the response had HTTP status " + status;
            // Client errors are permanent, except for a timeout and rate limiting.
            if (status / 100 == 4 && status != 408 && status != 429) {
                LOG.warn("could not notify {} that a log line matched the rule '{}': {}", target, rule, problem);
                return true;
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (System.nanoTime() - state.firstAttemptNanos
                >= retryPolicy.giveUpAfter().toNanos()) {
            LOG.warn(
                    "could not notify {} that a log line matched the rule '{}'. AION stopped retrying after"
                            + " {} hours: {}",
                    target,
                    rule,
                    retryPolicy.giveUpAfter().toHours(),
                    problem);
            return true;
        }
        // Warn once, when the quick retries are used up.
        if (state.attemptCount == retryPolicy.delays().size() - 1) {
            LOG.warn(
                    "could not notify {} that a log line matched the rule '{}': {}. AION will keep retrying for up to {} hours",
                    target,
                    rule,
                    problem,
                    retryPolicy.giveUpAfter().toHours());
        }
        return false;
    }

    @Override
    public synchronized void close() {
        closed = true;
        inFlight.values().forEach(Thread::interrupt);
    }
}
