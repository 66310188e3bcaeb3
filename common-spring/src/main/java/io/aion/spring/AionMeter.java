package io.aion.spring;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Defines the name and tags of every AION metric, and is the source of docs/reference/metrics.md. The arguments of each
 * constant are its name, kind, unit (if it has one), description and tags. Times are in seconds. Gauges are refreshed
 * at the interval {@code aion.meters.every}.
 */
public enum AionMeter {
    IN("aion.kanban.in", Kind.COUNTER, "Kanban passed to a microservice instance's handler", Tag.SERVICE, Tag.NUMBER),
    OUT("aion.kanban.out", Kind.COUNTER, "Kanban that an instance sent as its output", Tag.SERVICE, Tag.NUMBER),
    WAITING(
            "aion.kanban.waiting",
            Kind.GAUGE,
            "Kanban queued for a microservice instance, including those being handled; NaN while unknown",
            Tag.SERVICE,
            Tag.NUMBER),
    AGE(
            "aion.kanban.age",
            Kind.GAUGE,
            "seconds",
            "Time since the instance last received or sent a kanban",
            Tag.SERVICE,
            Tag.NUMBER),
    HOP(
            "aion.kanban.hop",
            Kind.GAUGE,
            "seconds",
            "Time from handing a kanban to RabbitMQ until the next handler is called, over the last 512 kanban delivered to an"
                    + " instance",
            Tag.SERVICE,
            Tag.NUMBER,
            Tag.QUANTILE),
    HOP_OVERALL(
            "aion.kanban.hop.overall",
            Kind.GAUGE,
            "seconds",
            "Time from handing a kanban to RabbitMQ until the next handler is called, over the last 4,096 kanban delivered on this device",
            Tag.QUANTILE),
    FINISHED(
            "aion.kanban.finished",
            Kind.COUNTER,
            "Kanban that the microservices of this device sent, not counting duplicates"),
    REPEATED("aion.kanban.repeated", Kind.COUNTER, "Kanban that appear in the log more than once"),
    REORDERED(
            "aion.kanban.reordered",
            Kind.COUNTER,
            "Kanban logged after a newer kanban from the same instance with the same connection key (routing key)"),
    LOST("aion.kanban.lost", Kind.GAUGE, "Kanban that were sent, but never arrived and are in no queue"),
    // Kanban in the dead-letter queue.
    DEAD("aion.kanban.dead", Kind.GAUGE, "Kanban in the dead-letter queue `dead`"),
    UNROUTED(
            "aion.kanban.unrouted",
            Kind.GAUGE,
            "Kanban in the queue `unrouted`, because no next service is configured for their connection key (routing key)"),
    LIMITS(
            "aion.alarm.limits",
            Kind.GAUGE,
            "Number of configured alarm limits (thresholds). Each combination of machine, tag and alarm level counts as one",
            Tag.SERVICE),
    LIMITS_CHECKED(
            "aion.alarm.limits.checked",
            Kind.GAUGE,
            "Alarm limits that are being checked against valid readings",
            Tag.SERVICE),
    CYCLE_ON_TIME(
            "aion.cycle.on.time",
            Kind.GAUGE,
            "Fraction of the last hour's processing cycles that met their deadline, from 0 to 1; NaN if there were no cycles",
            Tag.SERVICE,
            Tag.NUMBER),
    CYCLE_GOAL(
            "aion.cycle.goal",
            Kind.GAUGE,
            "Target fraction of processing cycles that must meet their deadline, from 0 to 1",
            Tag.SERVICE,
            Tag.NUMBER),
    CYCLE_LONGEST(
            "aion.cycle.longest.delay",
            Kind.GAUGE,
            "seconds",
            "Longest delay of a processing cycle in the last hour",
            Tag.SERVICE,
            Tag.NUMBER),
    CYCLE_LATE(
            "aion.cycle.late",
            Kind.GAUGE,
            "Processing cycles that missed their deadline in the last hour",
            Tag.SERVICE,
            Tag.NUMBER,
            Tag.CAUSE),
    HIDDEN(
            "aion.meters.hidden",
            Kind.GAUGE,
            "Instances or queues omitted from the metrics because their number exceeds the setting aion.meters.max-instances",
            Tag.PART),
    TROUBLE(
            "aion.trouble",
            Kind.GAUGE,
            "1 while this health alert is open",
            Tag.CODE,
            Tag.SEVERITY,
            Tag.SUBJECT,
            Tag.WORKER),
    TROUBLES("aion.troubles", Kind.GAUGE, "Open health alerts; NaN until the first check"),
    CACHE_USED(
            "aion.cache.used",
            Kind.GAUGE,
            "bytes",
            "Memory that microservices and AION use in Redis; NaN while Redis is unreachable"),
    CACHE_LIMIT(
            "aion.cache.limit",
            Kind.GAUGE,
            "bytes",
            "Memory limit above which Redis evicts the keys closest to expiry; 0 means no limit"),
    CACHE_ENDLESS(
            "aion.cache.endless",
            Kind.GAUGE,
            "Redis keys that microservices stored without an expiry. Redis never evicts them, and refuses writes when only such keys"
                    + " are left"),
    CACHE_EVICTED("aion.cache.evicted", Kind.COUNTER, "Keys that Redis evicted because it was full"),

    INSTANCES("aion.instances", Kind.GAUGE, "Microservice instances in the state given by the `state` tag", Tag.STATE),
    RUNNING(
            "aion.instance.running",
            Kind.GAUGE,
            "1 while the instance's process is running, else 0",
            Tag.SERVICE,
            Tag.NUMBER),
    RESTARTS(
            "aion.instance.restarts",
            Kind.COUNTER,
            "Restarts of an instance after an unexpected exit",
            Tag.SERVICE,
            Tag.NUMBER),
    RESYNC(
            "aion.broker.resync",
            Kind.TIMER,
            "seconds",
            "Duration of one reconciliation with services.yml. The tag `part` is `topology` for RabbitMQ's topology, or `instances` for"
                    + " processes and queues",
            Tag.PART),
    REACHABLE("aion.broker.rabbitmq.reachable", Kind.GAUGE, "1 while the service broker can reach RabbitMQ, else 0"),
    REFUSED(
            "aion.broker.refused",
            Kind.GAUGE,
            "RabbitMQ topology changes that AION can't apply; see the log for the cause"),

    QUEUE_WAITING(
            "aion.queue.waiting",
            Kind.GAUGE,
            "Messages, including unacknowledged ones, in a queue listed under `env` in services.yml",
            Tag.VIRTUAL_HOST,
            Tag.QUEUE),
    QUEUE_CONSUMERS(
            "aion.queue.consumers",
            Kind.GAUGE,
            "Consumers of a queue listed under `env` in services.yml",
            Tag.VIRTUAL_HOST,
            Tag.QUEUE),
    QUEUE_IN(
            "aion.queue.in.rate",
            Kind.GAUGE,
            "Messages per second that enter a queue listed under `env` in services.yml, as reported by RabbitMQ",
            Tag.VIRTUAL_HOST,
            Tag.QUEUE),
    QUEUE_OUT(
            "aion.queue.out.rate",
            Kind.GAUGE,
            "Messages per second that leave a queue listed under `env` in services.yml, as reported by RabbitMQ",
            Tag.VIRTUAL_HOST,
            Tag.QUEUE),

    WRITTEN("aion.replicator.written", Kind.COUNTER, "New kanban that the replicator stored in MongoDB"),
    // Duplicates: kanban that were already stored.
    KNOWN("aion.replicator.repeated", Kind.COUNTER, "Duplicate kanban that were already stored in MongoDB"),
    BAD("aion.replicator.bad", Kind.COUNTER, "Kanban whose body could not be stored"),
    MISSED(
            "aion.replicator.missed",
            Kind.COUNTER,
            "Entries that RabbitMQ dropped from the kanban log stream before the replicator could store them in MongoDB"),
    ATTEMPTS(
            "aion.replicator.attempts",
            Kind.COUNTER,
            "Times that the replicator had to restart reading the kanban log stream in RabbitMQ"),
    BATCH(
            "aion.replicator.batch",
            Kind.SUMMARY,
            "Kanban per batch that the replicator reads from the kanban log stream in RabbitMQ"),
    BEHIND(
            "aion.replicator.behind",
            Kind.GAUGE,
            "seconds",
            "Time by which the kanban log in MongoDB lags behind the live traffic. The lag also grows while the replicator can't store kanban"),
    REMOVED(
            "aion.replicator.removed",
            Kind.COUNTER,
            "Kanban deleted from the log by the retention limits on age, count or size"),
    SPANS_SENT("aion.traces.sent", Kind.COUNTER, "Trace spans that the OpenTelemetry collector accepted"),
    SPANS_DROPPED(
            "aion.traces.dropped",
            Kind.COUNTER,
            "Trace spans dropped because the OpenTelemetry collector was too slow, did not respond or refused them"),
    SWEPT_FILES("aion.sweeper.files", Kind.COUNTER, "Files that the data-sweeper deleted"),
    SWEPT_BYTES("aion.sweeper.bytes", Kind.COUNTER, "Total size of the files that the data-sweeper deleted"),
    // Files that remain after a sweep, which is one cleanup pass of the data-sweeper.
    SWEEP_LEFT(
            "aion.sweeper.left",
            Kind.GAUGE,
            "Files that the last cleanup run should have deleted, but could not. Exempted folders do not count",
            Tag.REASON),
    DISK_FULL(
            "aion.sweeper.disk.full",
            Kind.GAUGE,
            "seconds",
            "Estimated time until a disk that AION uses is full; NaN if no disk is filling up"),
    SENT_TO_DEVICE("aion.device.sent", Kind.COUNTER, "Kanban that another device has accepted", Tag.DEVICE),
    // Kanban received from other devices.
    TAKEN_FROM_DEVICES("aion.device.taken", Kind.COUNTER, "Kanban that came from other devices"),
    BYTES_TO_DEVICE(
            "aion.device.sent.bytes",
            Kind.COUNTER,
            "Bytes of kanban and files that were sent to another device, including retransmissions",
            Tag.DEVICE),
    BYTES_FROM_DEVICE(
            "aion.device.taken.bytes",
            Kind.COUNTER,
            "Bytes of kanban and files that came from another device",
            Tag.DEVICE),
    DEVICE_WAITING(
            "aion.device.waiting",
            Kind.GAUGE,
            "Kanban that another device has not accepted yet; NaN while unknown",
            Tag.DEVICE),
    DEVICE_AGE(
            "aion.device.waiting.age",
            Kind.GAUGE,
            "seconds",
            "Age of the oldest kanban that another device has not accepted yet, counted from when AION first saw it waiting; 0"
                    + " if no kanban is waiting",
            Tag.DEVICE),
    TRANSFERS(
            "aion.device.transfers",
            Kind.GAUGE,
            "Kanban with files that are being transferred to or from another device",
            Tag.DEVICE);

    /** The Micrometer type of a metric. */
    public enum Kind {
        COUNTER,
        GAUGE,
        TIMER,
        SUMMARY
    }

    /** The tags of metrics. Each has low cardinality: its values are fixed or come from services.yml. */
    public enum Tag {
        /** The microservice. */
        SERVICE,
        /** The instance number, starting at 1. */
        NUMBER,
        /** 0.5 or 0.99. */
        QUANTILE,
        /** Why the processing cycle was late: {@code queue}, {@code handler}, {@code program} (late sender), {@code standstill} (no activity), {@code core} (CPU wait) or {@code collector} (garbage collection). */
        CAUSE,
        /** The instance's state, as in {@code GET /api/services}. */
        STATE,
        /** The RabbitMQ virtual host. */
        VIRTUAL_HOST,
        /** The queue's name. */
        QUEUE,
        /** The kind of health alert. */
        CODE,
        /** {@code bad}, {@code warn} or {@code note}. */
        SEVERITY,
        /** The microservice, web page or server that the alert is about; empty for the whole device. */
        SUBJECT,
        /** The worker device that has the alert; empty for this device. */
        WORKER,
        /** The component of the AION service. */
        PART,
        /** The other device. */
        DEVICE,
        /** Why the file was not deleted: {@code used} by a kanban, a process or a database, or {@code kept} by a user. */
        REASON;

        /** Returns the tag's key in the registry. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final String meterName;
    private final Kind kind;
    private final String unit;
    private final String description;
    private final List<Tag> tags;

    AionMeter(String meterName, Kind kind, String description, Tag... tags) {
        this(meterName, kind, "", description, tags);
    }

    AionMeter(String meterName, Kind kind, String unit, String description, Tag... tags) {
        this.meterName = meterName;
        this.kind = kind;
        this.unit = unit;
        this.description = description;
        this.tags = List.of(tags);
    }

    /** Returns the Micrometer name. */
    public String meterName() {
        return meterName;
    }

    /** Returns the metric's type. */
    public Kind kind() {
        return kind;
    }

    /** Returns the base unit, or an empty string if the metric declares none. */
    public String unit() {
        return unit;
    }

    /** Returns the description. */
    public String description() {
        return description;
    }

    /** Returns the tags, in the order in which their values are passed. */
    public List<Tag> tags() {
        return tags;
    }

    /** Registers a counter that the caller increments. */
    public Counter counter(MeterRegistry registry, String... tagValues) {
        return Counter.builder(requireKind(Kind.COUNTER))
                .description(description)
                .tags(tags(tagValues))
                .register(registry);
    }

    /** Registers a counter that reads its value from an object. The value must never decrease. */
    public <T> FunctionCounter counter(
            MeterRegistry registry, T source, ToDoubleFunction<T> value, String... tagValues) {
        return FunctionCounter.builder(requireKind(Kind.COUNTER), source, value)
                .description(description)
                .tags(tags(tagValues))
                .register(registry);
    }

    /** Registers a gauge, which may report NaN. The registry keeps a strong reference to the supplier. */
    public Gauge gauge(MeterRegistry registry, Supplier<Number> value, String... tagValues) {
        return Gauge.builder(requireKind(Kind.GAUGE), value)
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags(tagValues))
                .register(registry);
    }

    /** Registers a timer with count, sum and maximum. */
    public Timer timer(MeterRegistry registry, String... tagValues) {
        return Timer.builder(requireKind(Kind.TIMER))
                .description(description)
                .tags(tags(tagValues))
                .register(registry);
    }

    /** Registers a distribution summary with count, sum and maximum. */
    public DistributionSummary summary(MeterRegistry registry, String... tagValues) {
        return DistributionSummary.builder(requireKind(Kind.SUMMARY))
                .description(description)
                .tags(tags(tagValues))
                .register(registry);
    }

    /** Returns the metric's name, after checking that the metric is of the expected kind. */
    private String requireKind(Kind expected) {
        if (expected != kind) {
            throw new IllegalArgumentException(meterName + " is a " + kind + ", not a " + expected);
        }
        return meterName;
    }

    private Tags tags(String... tagValues) {
        if (tagValues.length != tags.size()) {
            throw new IllegalArgumentException(
                    meterName + " has the tags " + tags + ", not " + tagValues.length + " values");
        }
        Tags result = Tags.empty();
        for (int i = 0; i < tagValues.length; i++) {
            result = result.and(tags.get(i).key(), tagValues[i]);
        }
        return result;
    }
}
