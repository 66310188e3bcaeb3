package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.WorkerHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Makes a {@link WorkerHealth} of the services' answers. Times are milliseconds of a steady clock, and come from outside. A missing field throws, so that it does not read as 0. */
final class HealthTally {

    /** So long after the last one, given up or lost kanban are a trouble. */
    private static final long LATELY_MS = Duration.ofMinutes(5).toMillis();

    private static final int MOST_SERVICES = 200;
    private static final int MOST_TROUBLES = 100;

    private Map<String, Tally> services = new LinkedHashMap<>();
    private final Growth dead = new Growth();
    private final Growth lost = new Growth();
    private long waiting;
    private long parkedOf = -1;
    /** Also has microservices that are gone, and may come back while their kanban are still parked. */
    private JsonNode lastParked = MissingNode.getInstance();

    private String givesUp = "";
    private final Map<String, List<DeviceTrouble>> bySource = new TreeMap<>();
    private String missed = "";
    private Finding shown = new Finding(PipelineTrouble.NONE, "", "");
    private long shownSince;

    private record Finding(PipelineTrouble trouble, String service, String reason) {}

    /** Adds up counters, each of which begins anew when its process does. */
    private static final class Counter {
        private final Map<Integer, Long> last = new HashMap<>();
        private long total;

        private void read(int number, JsonNode value) {
            long now = value.asLong(0);
            long before = last.getOrDefault(number, 0L);
            total += now < before ? now : now - before;
            last.put(number, now);
        }
    }

    /** Adds up the rises of a number that also falls. The first reading is no rise. */
    private static final class Growth {
        private long value = -1;
        private long total;
        private long roseAt = -LATELY_MS;

        private void read(long next, long now) {
            if (value >= 0 && next > value) {
                total += next - value;
                roseAt = now;
            }
            value = next;
        }

        private boolean lately(long now) {
            return value > 0 && now - roseAt < LATELY_MS;
        }
    }

    /** One microservice. */
    private static final class Tally {
        private final Counter handled = new Counter();
        private final Counter sent = new Counter();
        private final Counter work = new Counter();
        private final Counter restarts = new Counter();
        private final Counter errors = new Counter();
        private PipelineTrouble trouble = PipelineTrouble.NONE;
        private String state = "";
        private String reason = "";
        private String parkedReason = "";
        private long givenUp;
        private long waiting;
        private boolean behind;

        private PipelineTrouble lasting() {
            return behind && trouble == PipelineTrouble.NONE ? PipelineTrouble.BEHIND : trouble;
        }
    }

    /** Takes the answer to {@code GET /api/services}. The other answers count only for microservices that it has. */
    void services(JsonNode answer) {
        Map<String, Tally> next = new LinkedHashMap<>();
        for (JsonNode service : answer) {
            String name = service.required("name").asString("");
            Tally tally = services.getOrDefault(name, new Tally());
            next.put(name, tally);
            JsonNode instances = service.required("instances");
            instances.forEach(one -> tally.restarts.read(one.required("number").asInt(0), one.required("restarts")));
            JsonNode worst = instances
                    .valueStream()
                    .min(Comparator.comparing(PipelineTrouble::of))
                    .orElse(instances);
            tally.trouble = instances.isEmpty() ? PipelineTrouble.NONE : PipelineTrouble.of(worst);
            tally.state = worst.path("state").asString("");
            tally.reason = worst.path("reason").asString("");
        }
        services = next;
    }

    /** Takes the board. */
    void board(JsonNode answer, long now) {
        for (Tally tally : services.values()) {
            tally.waiting = 0;
            tally.behind = false;
        }
        for (JsonNode line : answer.required("services")) {
            if (services.get(line.required("service").asString("")) instanceof Tally tally) {
                int number = line.required("number").asInt(0);
                tally.handled.read(number, line.required("in"));
                tally.sent.read(number, line.required("out"));
                tally.work.read(number, line.required("workMicros"));
                tally.waiting += line.required("waiting").asLong(0);
                tally.behind |= line.hasNonNull("growingSince");
            }
        }
        found("cycles", DeviceFindings.cycles(answer));
        JsonNode totals = answer.required("totals");
        if (!totals.hasNonNull("dead")) {
            missed("RabbitMQ has not counted its queues");
            return;
        }
        waiting = totals.required("waiting").asLong(0);
        dead.read(totals.path("dead").asLong(0) + totals.required("unrouted").asLong(0), now);
        lost.read(totals.required("lost").asLong(0), now);
        if (parkedOf < 0 && dead.value == 0) {
            parkedOf = 0;
        }
    }

    /** Takes the answer to {@code GET /api/logs/errors}. */
    void errorLines(JsonNode answer) {
        services.forEach((name, tally) -> tally.errors.read(0, answer.path(name)));
    }

    /** Whether the number of parked kanban has changed since {@link #parked}. */
    boolean needsParked() {
        return dead.value != parkedOf;
    }

    /** Takes the answer to {@code GET /api/dead/by/service}. */
    void parked(JsonNode answer) {
        long most = 0;
        for (Map.Entry<String, Tally> service : services.entrySet()) {
            Tally tally = service.getValue();
            JsonNode own = answer.path(service.getKey());
            long count = own.path("count").asLong(0);
            long more = Math.max(
                    0, count - lastParked.path(service.getKey()).path("count").asLong(0));
            tally.parkedReason = own.path("reason").asString("");
            // Those from before the first look were not given up now.
            tally.givenUp += parkedOf < 0 ? 0 : more;
            // If none has more, the new ones lie behind those that the service broker shows, and most likely have the
            // same
            // cause.
            if (more > most) {
                most = more;
                givesUp = service.getKey();
            }
        }
        parkedOf = dead.value;
        lastParked = answer;
        found("/api/dead/by/service", DeviceFindings.parked(answer));
    }

    /** Replaces what this source has found before. While a source does not answer, its last findings stand. */
    void found(String source, Stream<DeviceTrouble> troubles) {
        bySource.put(source, troubles.toList());
    }

    /** Notes that an answer is missing from the next health. */
    void missed(String why) {
        missed = missed.isEmpty() ? why : missed;
    }

    /** Ends a round of answers. */
    WorkerHealth health(long now) {
        List<Finding> ofServices = services.entrySet().stream()
                .map(service -> finding(service.getKey(), service.getValue(), now))
                .sorted(Comparator.comparing(Finding::trouble))
                .limit(MOST_SERVICES)
                .toList();
        List<DeviceTrouble> troubles = troubles(now);
        Finding worst = worst(ofServices, troubles, now);
        if (worst.trouble() != shown.trouble() || !worst.service().equals(shown.service())) {
            shownSince = now;
        }
        shown = worst;
        boolean complete = missed.isEmpty();
        missed = "";
        return new WorkerHealth(
                now,
                complete,
                worst.trouble().severity(),
                worst.trouble().code(),
                worst.service(),
                worst.trouble().headline(worst.service()),
                PipelineTrouble.shortened(worst.reason()),
                now - shownSince,
                waiting,
                Math.max(0, dead.value),
                Math.max(0, lost.value),
                dead.total,
                ofServices.stream().map(this::service).toList(),
                troubles);
    }

    private Finding finding(String name, Tally tally, long now) {
        if (dead.lately(now) && name.equals(givesUp)) {
            return new Finding(PipelineTrouble.GIVES_UP, name, tally.parkedReason);
        }
        return new Finding(tally.lasting(), name, tally.reason);
    }

    private List<DeviceTrouble> troubles(long now) {
        List<DeviceTrouble> all = new ArrayList<>();
        services.forEach((name, tally) -> {
            if (tally.lasting() != PipelineTrouble.NONE) {
                all.add(tally.lasting().about(name, tally.reason));
            }
        });
        bySource.values().forEach(all::addAll);
        if (lost.lately(now)) {
            all.add(PipelineTrouble.LOST.about("", ""));
        }
        if (!missed.isEmpty()) {
            all.add(PipelineTrouble.UNKNOWN.about("", missed));
        }
        return all.stream()
                .distinct()
                .sorted(Comparator.comparing(
                                (DeviceTrouble one) -> !one.worker().isEmpty())
                        .thenComparing(one -> PipelineTrouble.ofCode(one.code())))
                .limit(MOST_TROUBLES)
                .toList();
    }

    private Finding worst(List<Finding> ofServices, List<DeviceTrouble> troubles, long now) {
        List<Finding> found = new ArrayList<>(ofServices);
        if (dead.lately(now)) {
            found.add(new Finding(PipelineTrouble.GIVES_UP, "", ""));
        }
        troubles.stream()
                .filter(one -> one.worker().isEmpty())
                .forEach(
                        one -> found.add(new Finding(PipelineTrouble.ofCode(one.code()), one.subject(), one.reason())));
        found.removeIf(finding -> !finding.trouble().harmsPipeline());
        return found.stream()
                .min(Comparator.comparing(Finding::trouble))
                .orElse(new Finding(PipelineTrouble.NONE, "", ""));
    }

    private WorkerHealth.Service service(Finding finding) {
        Tally tally = services.getOrDefault(finding.service(), new Tally());
        return new WorkerHealth.Service(
                finding.service(),
                tally.state,
                finding.trouble().code(),
                PipelineTrouble.shortened(finding.reason()),
                tally.waiting,
                tally.handled.total,
                tally.sent.total,
                tally.givenUp,
                tally.work.total,
                tally.restarts.total,
                tally.errors.total);
    }
}
