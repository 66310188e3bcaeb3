package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts.RemainingSpace;
import io.aion.spring.HealthFacts.SpillStatus;
import io.aion.spring.NamedQueueFile.Overflow;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.SpillFile.DroppedKanban;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Derives the health alerts about disk space for {@link Troubles}. A <em>spill</em> is a disk buffer that holds the
 * messages of a stalled receiver.
 */
final class DiskSpaceTroubles {
    private DiskSpaceTroubles() {}

    /**
     * Returns the alerts for the service broker's storage report: full queues, full or active disk buffers, low disk
     * space, and dropped messages. An alarm rule is "blind" if a full buffer keeps its input from arriving.
     */
    static List<DeviceTrouble> of(RemainingSpace storage) {
        List<DeviceTrouble> alerts = new ArrayList<>();
        storage.overflows().forEach(overflow -> alerts.add(ofOverflow(overflow)));
        storage.full()
                .forEach((receiver, blindAlarms) -> alerts.add(PipelineTrouble.FULL.createAlert(
                        receiver,
                        "its disk buffer is full"
                                + (blindAlarms.isEmpty()
                                        ? ""
                                        : ". These alarms get no readings: " + String.join(", ", blindAlarms)))));
        if (!storage.lowDisk().isEmpty()) {
            alerts.add(PipelineTrouble.DISK_LOW.createAlert("", storage.lowDisk()));
        }
        storage.spills().stream()
                .filter(spill -> spill.ended() == null)
                .collect(Collectors.groupingBy(SpillStatus::receiver, TreeMap::new, Collectors.toList()))
                .forEach((receiver, spills) -> alerts.addAll(ofSpills(receiver, spills)));
        // A spill that has ended is reported only if it dropped messages.
        for (SpillStatus spill : storage.spills()) {
            if (spill.ended() instanceof Instant ended && spill.dropped() instanceof DroppedKanban dropped) {
                alerts.add(PipelineTrouble.DROPPED
                        .createAlert(spill.receiver(), dropped.describe())
                        .withFigures(Map.of("count", (double) dropped.kanban()))
                        .withStart(ended.toString()));
            }
        }
        return alerts;
    }

    private static DeviceTrouble ofOverflow(Overflow overflow) {
        boolean isOngoing = overflow.ended() == null;
        String code = (isOngoing ? PipelineTrouble.FULL : PipelineTrouble.DROPPED).code();
        String text = overflow.receiver()
                + (isOngoing ? " has a full queue, so messages may be lost" : " may have lost messages");
        String fix = isOngoing
                ? "Check why the queue's consumer has stopped or is slow. 'aionctl get queues' shows the backlog."
                : "";
        return new DeviceTrouble(code, "", overflow.receiver(), text, overflow.describe(), "", "", fix, "", Map.of())
                .withStart(Objects.requireNonNullElse(overflow.ended(), overflow.since())
                        .toString());
    }

    /** Combines the spills of one receiver into alerts. A receiver has one spill for each of its queues. */
    private static List<DeviceTrouble> ofSpills(String receiver, List<SpillStatus> spills) {
        long kanbanCount = spills.stream().mapToLong(SpillStatus::kanban).sum();
        Optional<Double> hoursLeft = spills.stream()
                .map(SpillStatus::hoursLeft)
                .filter(Objects::nonNull)
                .findAny();
        Instant since = spills.stream()
                .map(SpillStatus::since)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        List<DeviceTrouble> alerts = new ArrayList<>();
        alerts.add(PipelineTrouble.SPILL
                .createAlert(
                        receiver,
                        kanbanCount + " kanban are waiting on disk"
                                + hoursLeft
                                        .map(hours -> "; " + describeTimeLeft(hours))
                                        .orElse(""))
                .withFigures(hoursLeft.map(hours -> Map.of("hours", hours)).orElse(Map.of()))
                .withStart(since.toString()));
        spills.stream()
                .map(SpillStatus::dropped)
                .filter(Objects::nonNull)
                .reduce(DroppedKanban::plus)
                .ifPresent(dropped -> alerts.add(PipelineTrouble.DROPS
                        .createAlert(receiver, dropped.describe())
                        .withFigures(Map.of("count", (double) dropped.kanban()))));
        return alerts;
    }

    private static String describeTimeLeft(double hours) {
        if (hours >= 30 * 24) {
            return "the disk buffer has space for more than 30 days";
        }
        long minutes = Math.round(hours * 60);
        return hours == 0
                ? "the disk buffer is full"
                : "the disk buffer will be full in about "
                        + (hours >= 2 ? minutes / 60 + " hours" : minutes + " minutes");
    }
}
