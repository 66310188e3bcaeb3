package io.aion.avis.picks;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.state.PickView;
import io.aion.avis.picks.state.Picks.Due;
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

/** Tells those of a pick whom a rule names: a webhook, or a microservice, which gets a kanban. */
public final class PickNotifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PickNotifier.class);

    /** What one that hangs keeps busy is little, but not nothing. */
    private static final int MOST_AT_ONCE = 8;

    private static final Duration DAY = Duration.ofDays(1);

    /**
     * How hard it is tried.
     *
     * @param within how long a try may take
     * @param pauses after each try; the last one also after all further ones
     * @param longest after which it is given up
     */
    public record Tries(Duration within, List<Duration> pauses, Duration longest) {
        /** Soon for a server that starts anew, then as long as people take to mend a link. */
        public static final Tries DEFAULT = new Tries(
                Duration.ofSeconds(10),
                List.of(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(5)),
                DAY);
    }

    /** What became of the tries to tell one pick for one rule. Only one thread at a time has it. */
    private static final class Attempt {
        private final Pick.@Nullable Line line;
        private final long since = System.nanoTime();
        private boolean webhook;
        private boolean service;
        private int tries;
        private long next = since;

        private Attempt(Due due) {
            line = due.line();
        }

        /** Whether it is not about something that the rule picked before. */
        private boolean isFor(Due due) {
            return Objects.equals(line, due.line());
        }

        private boolean isDue() {
            return System.nanoTime() - next >= 0;
        }
    }

    private final Picker picker;
    private final AionHome home;
    private final SecretFiles secrets;
    private final ServiceLocations services;
    private final JsonMapper json;
    private final Clock clock;
    private final Tries tries;
    /** By the id of the pick and the name of the rule, as those that have failed; both guarded by this. */
    private final Map<String, Thread> underWay = new HashMap<>();

    private final Map<String, Attempt> failed = new HashMap<>();
    /** Whether somebody waits until another one has been told. */
    private boolean waiting;

    private boolean closed;

    public PickNotifier(
            Picker picker, AionHome home, ServiceLocations services, JsonMapper json, Clock clock, Tries tries) {
        this.picker = picker;
        this.home = home;
        this.secrets = new SecretFiles(home.root().resolve("secrets"));
        this.services = services;
        this.json = json;
        this.clock = clock;
        this.tries = tries;
    }

    /** Whether somebody has to be told now who could not be before. */
    synchronized boolean isDue() {
        return underWay.size() < MOST_AT_ONCE
                && (waiting || failed.values().stream().anyMatch(Attempt::isDue));
    }

    /** Begins to tell what is due; returns at once. */
    void look() {
        long now = clock.millis();
        PickView.Period day = new PickView.Period(now - DAY.toMillis(), now + 1, now);
        synchronized (this) {
            // Within the lock: what ends in between would be told again. No thread that holds the picker's lock waits
            // for this one.
            Map<String, Due> all = new LinkedHashMap<>();
            picker.ask(picks -> picks.due(day)).forEach(due -> all.put(id(due), due));
            // What happens again is told from the beginning.
            failed.entrySet()
                    .removeIf(one ->
                            !all.containsKey(one.getKey()) || !one.getValue().isFor(all.get(one.getKey())));
            waiting = false;
            // Who can't be reached keeps nobody else waiting.
            all.forEach((id, due) -> begin(id, due, !failed.containsKey(id)));
            all.forEach((id, due) -> begin(id, due, failed.containsKey(id)));
        }
    }

    private void begin(String id, Due due, boolean wanted) {
        if (!wanted || closed) {
            return;
        }
        Attempt attempt = failed.getOrDefault(id, new Attempt(due));
        if (attempt.isDue()) {
            boolean waits = underWay.containsKey(id) || underWay.size() >= MOST_AT_ONCE;
            waiting |= waits;
            if (!waits) {
                failed.remove(id);
                underWay.put(id, Thread.ofVirtual().name("hand-on").start(() -> tell(id, due, attempt)));
            }
        }
    }

    private static String id(Due due) {
        return due.pick().id() + " " + due.rule().name();
    }

    private String filled(String text) throws IOException {
        return secrets.fill(text, new ArrayList<>());
    }

    private interface Try {
        int send() throws IOException, InterruptedException;
    }

    private void tell(String id, Due due, Attempt attempt) {
        PickRule.Target target = due.rule().target();
        boolean done = false;
        try {
            byte[] pick = json.writeValueAsBytes(due.pick());
            attempt.webhook = attempt.webhook
                    || target.webhook().isEmpty()
                    || isDone(
                            attempt,
                            due.rule().name(),
                            "its webhook",
                            () -> NotificationRequest.post(
                                    filled(target.webhook()), filled(target.token()), pick, tries.within()));
            byte[] body = json.writeValueAsBytes(Map.of("metadata", due.pick()));
            attempt.service = attempt.service
                    || target.service().isEmpty()
                    || isDone(attempt, due.rule().name(), target.service(), () -> start(target.service(), body));
            done = attempt.webhook && attempt.service;
            if (done) {
                // After both, so that a restart in between tells it again rather than never.
                picker.change(picks -> {
                    picks.changes().handedOn(due);
                    return true;
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            attempt.next = System.nanoTime() + pause(attempt).toNanos();
            attempt.tries++;
            synchronized (this) {
                underWay.remove(id);
                if (!done) {
                    failed.put(id, attempt);
                }
            }
        }
    }

    private Duration pause(Attempt attempt) {
        return tries.pauses().get(Math.min(attempt.tries, tries.pauses().size() - 1));
    }

    private int start(String service, byte[] body) throws IOException, InterruptedException {
        URI address = services.of("status-kanban").orElseThrow(() -> new IOException("AION is still starting"));
        String token = Files.readString(home.token()).strip();
        return NotificationRequest.post(
                address + "/api/services/" + service + "/1/kanban", token, body, tries.within());
    }

    /** Whether it was taken, or is given up: it is refused for good, or was tried for long enough. */
    private boolean isDone(Attempt attempt, String rule, String whom, Try one) throws InterruptedException {
        String problem;
        try {
            int status = one.send();
            if (status / 100 == 2) {
                return true;
            }
            problem = "the answer was " + status;
            // But for those that ask for another try.
            if (status / 100 == 4 && status != 408 && status != 429) {
                LOG.warn("{} was not told of a pick of the rule '{}': {}", whom, rule, problem);
                return true;
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (System.nanoTime() - attempt.since >= tries.longest().toNanos()) {
            LOG.warn(
                    "{} was not told of a pick of the rule '{}'. AION has tried for {} hours and gives up: {}",
                    whom,
                    rule,
                    tries.longest().toHours(),
                    problem);
            return true;
        }
        if (attempt.tries == tries.pauses().size() - 1) {
            LOG.warn(
                    "{} can't be told of a pick of the rule '{}': {}. AION goes on trying, for {} hours",
                    whom,
                    rule,
                    problem,
                    tries.longest().toHours());
        }
        return false;
    }

    @Override
    public synchronized void close() {
        closed = true;
        underWay.values().forEach(Thread::interrupt);
    }
}
