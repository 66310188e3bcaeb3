package io.aion.services.check;

import io.aion.services.Device;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Order;
import io.aion.services.NamedQueues;
import java.util.regex.Pattern;

/**
 * Finds options that contradict each other or have no effect in combination.
 *
 * <p>The draft is the parsed services.yml, with the position of each key. A check that depends on a key's value first
 * asks {@code draft.isValid}, so that an invalid value causes no second, misleading message.
 */
public final class OptionChecks implements ServicesCheck {

    /** An {@code interval} below this value gets a warning, because a process takes longer than that to start. */
    private static final long SHORT_INTERVAL_MILLIS = 100;

    /** The lowest allowed {@code maxRate}. */
    private static final long MIN_BYTES_PER_SECOND = 1_000;
    /**
     * Matches a whole command line in one entry: a bare program name followed by more words, or any text with an
     * option. A path with spaces does not match.
     */
    private static final Pattern WHOLE_COMMAND_LINE = Pattern.compile("[^/\\s]+\\s+\\S.*|.*\\s-.*", Pattern.DOTALL);
    /** The number of instances above which AION warns, since each instance needs a process and a quorum queue. */
    private static final int INSTANCE_WARNING_THRESHOLD = 1_000;

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        int instanceCount = 0;
        for (Microservice service : draft.file().microservices().values()) {
            instanceCount += service.scale();
            checkInterval(draft, service, faults);
            checkModes(draft, service, faults);
            checkCycle(draft, service, faults);
            checkCommand(draft, service, faults);
            checkPersonalData(draft, service, faults);
        }
        if (instanceCount > INSTANCE_WARNING_THRESHOLD) {
            faults.warning(
                    draft.keyPositionAt("microservices"),
                    "the file defines " + instanceCount + " instances, and RabbitMQ needs a queue for each",
                    "check whether a 'scale' value is too large");
        }
        if (faults.errorCount() == 0) {
            draft.file().devices().values().forEach(device -> checkPort(draft, device, faults));
            draft.file().devices().values().forEach(device -> checkRate(draft, device, faults));
        }
    }

    private static void checkPort(ServicesDraft draft, Device device, Faults faults) {
        if (device.addr().isEmpty() && device.aionPort() != Device.DEFAULT_AION_PORT) {
            faults.warning(
                    draft.keyPositionAt("devices", device.name(), "aionPort"),
                    "'aionPort' has no effect without 'addr'",
                    "add 'addr', or remove 'aionPort' if '" + device.name() + "' opens the connection");
        }
    }

    /** Rejects a rate so low that even heartbeats would be late. A rate of 0 means that no limit is set. */
    private static void checkRate(ServicesDraft draft, Device device, Faults faults) {
        if (device.maxRate() > 0 && device.maxRate() < MIN_BYTES_PER_SECOND) {
            faults.error(
                    draft.positionAt("devices", device.name(), "maxRate"),
                    "'maxRate' is less than 1K per second",
                    "to stop sending, use 'aionctl transfer pause " + device.name() + "'");
        }
    }

    private static void checkInterval(ServicesDraft draft, Microservice service, Faults faults) {
        FilePosition position = draft.positionOf(service, "interval");
        if (draft.hasKey(service, "interval") && service.interval().isEmpty()) {
            faults.warning(position, "'interval: 0' means no interval", "remove it");
        }
        service.interval().ifPresent(interval -> {
            if (interval.toMillis() < SHORT_INTERVAL_MILLIS) {
                faults.warning(
                        position,
                        "'interval: " + interval.toMillis()
                                + "' is in milliseconds, so the program probably cannot start and finish within one interval",
                        "AION skips a start if the previous run has not finished");
            }
            if (service.always()) {
                faults.warning(
                        position,
                        "'interval' has no effect with 'always: yes', because the microservice always runs",
                        "");
            }
        });
    }

    private static void checkCycle(ServicesDraft draft, Microservice service, Faults faults) {
        if (service.cycle().isEmpty() && draft.hasKey(service, "onTime") && draft.isValid(service, "cycle")) {
            faults.warning(
                    draft.keyPositionOf(service, "onTime"),
                    "'onTime' has no effect without 'cycle'",
                    "add it, as in: cycle: 10ms");
        }
        if (service.cycle().isPresent()
                && service.withoutKanban()
                && service.nextService().isEmpty()) {
            faults.warning(
                    draft.keyPositionOf(service, "cycle"),
                    "'cycle' has no effect, because '" + service.name() + "' neither gets nor sends kanban",
                    "AION measures a cycle by the kanban that are sent or received");
        }
    }

    private static void checkCommand(ServicesDraft draft, Microservice service, Faults faults) {
        if (service.command().size() == 1
                && WHOLE_COMMAND_LINE.matcher(service.command().getFirst()).matches()) {
            faults.warning(
                    draft.positionOf(service, "command", 0),
                    "'command' has the program and its arguments in one entry, so AION takes the whole text for the program's name",
                    "write one entry for each word, as in: [\"python3\", \"main.py\"]");
        }
    }

    /**
     * Warns about an empty {@code folders} or {@code keep} in {@code personalData}, because AION then deletes nothing.
     * These are not errors, because existing files with such entries must stay valid.
     */
    private static void checkPersonalData(ServicesDraft draft, Microservice service, Faults faults) {
        if (service.personalData().isEmpty() || !draft.isValid(service, "personalData")) {
            return;
        }
        if (service.personalData().get().folders().isEmpty()) {
            faults.warning(
                    draft.keyPositionOf(service, "personalData", "folders"),
                    "'personalData.folders' is empty, so AION erases no files of '" + service.name() + "'",
                    "add a folder, or remove 'folders' to treat all files of the microservice as personal data");
        }
        draft.emptyKeyPosition(service, "personalData", "keep")
                .ifPresent(position -> faults.warning(
                        position,
                        "'personalData.keep' has no value, so AION does not delete the data of '" + service.name()
                                + "' automatically",
                        "add a time, as in: keep: 24h"));
    }

    /** Checks the options for ordering, copies, fast delivery and tracing against each other. */
    private static void checkModes(ServicesDraft draft, Microservice service, Faults faults) {
        if (service.order() == Order.STRICT && service.multiple()) {
            faults.error(
                    draft.positionOf(service, "order"),
                    "'order: strict' can't be combined with 'multiple: yes', which processes kanban out of order",
                    "remove one of the two");
        }
        if (draft.hasKey(service, "maxInstances") && !service.multiple() && draft.isValid(service, "multiple")) {
            faults.warning(
                    draft.keyPositionOf(service, "maxInstances"),
                    "'maxInstances' has an effect only with 'multiple: yes'",
                    "");
        }
        if (draft.hasKey(service, "minInstances") && draft.isValid(service, "minInstances")) {
            checkMinInstances(draft, service, faults);
        }
        if (service.fast() && service.withoutKanban()) {
            String key = service.inMemory() ? "inMemory" : "fast";
            faults.warning(
                    draft.keyPositionOf(service, key),
                    "'" + key + "' has no effect with 'withoutKanban: yes', because there is no queue",
                    "");
        }
        if (service.traced()
                && draft.isValid(service, "env")
                && NamedQueues.of(service).map(queues -> queues.to().isEmpty()).orElse(true)) {
            faults.warning(
                    draft.keyPositionOf(service, "traced"), "'traced' has no effect without a QUEUE_TO in 'env'", "");
        }
    }

    private static void checkMinInstances(ServicesDraft draft, Microservice service, Faults faults) {
        if (service.minInstances() > service.maxInstances()) {
            faults.error(
                    draft.positionOf(service, "minInstances"),
                    "'minInstances: " + service.minInstances() + "' is more than 'maxInstances: "
                            + service.maxInstances() + "'",
                    "for a fixed number of processes, give both keys the same value");
        } else if (!(service.multiple() && service.always())
                && draft.isValid(service, "multiple")
                && draft.isValid(service, "always")) {
            faults.warning(
                    draft.keyPositionOf(service, "minInstances"),
                    "'minInstances' has an effect only with 'multiple: yes' and 'always: yes'",
                    "");
        }
    }
}
