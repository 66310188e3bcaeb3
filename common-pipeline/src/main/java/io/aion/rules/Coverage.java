package io.aion.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reports which limits of an alarm rule are being checked. A limit is <em>blind</em> if it can't raise its alarm, for
 * example because its tag (machine value) does not arrive. The absence of an alarm then does not mean that all is well.
 *
 * <p>Each limit comes from a row of the limits file. Its <em>sides</em> are its low and high bounds. Its <em>mark</em>
 * is a status character, defined in {@link LastReading}, that says whether the limit could be checked or why not.
 *
 * @param limits the total number of limits, counting each machine, tag and level
 * @param blind the unchecked (blind) limits, ordered by machine
 * @param devicesOfWorkingSources the cameras, MQTT devices and groups whose source has a device without a health alert
 */
public record Coverage(int limits, List<BlindSpot> blind, Set<String> devicesOfWorkingSources) {

    /** The causes that 0.1.0 knew. Later ones only warn, so that an upgrade stops no heartbeat. */
    private static final Set<String> SEVERE_CAUSES = Set.of("unheard", "silent", "missing", "invalid");

    /**
     * Limits of one machine that are not being checked.
     *
     * @param machine the machine's name; empty if the rule has only one
     * @param tag the limit's tag, followed by its level if it has one, as in {@code heat (trip)}; empty if the entry
     *     covers several limits
     * @param limits the number of limits that the entry covers
     * @param cause {@code unheard} (the machine never sent a reading), {@code silent} (it stopped sending),
     *     {@code waiting} (for its next full reading), {@code missing} (its readings lack the tag), {@code invalid}
     *     (the value is unusable), {@code stale} (the tag stopped arriving), {@code dependent} (another required tag is
     *     unusable), {@code unreadable} (the row has an error) or {@code impossible} (the tag's type can't violate the limit)
     * @param reason the cause in readable form
     * @param trouble whether to raise a health alert; false if an alarm reports the cause already, or if the cause may
     *     be intended
     */
    public record BlindSpot(String machine, String tag, int limits, String cause, String reason, boolean trouble) {

        /** Returns a readable line, such as {@code p1, heat: no valid value}. */
        public String text() {
            String subject = machine + (machine.isEmpty() || tag.isEmpty() ? "" : ", ") + tag;
            return subject.isEmpty() ? reason : subject + ": " + reason;
        }
    }

    /**
     * Computes the current coverage.
     *
     * @param expectedMachines the machines that the rule's senders are configured to read
     * @param now the device's wall clock, in epoch milliseconds
     */
    public static Coverage of(
            LimitTable limits,
            List<LastReading> readings,
            Collection<String> expectedMachines,
            TagTypes types,
            long now) {
        Map<String, List<LastReading>> readingsByMachine =
                new TreeMap<>(readings.stream().collect(Collectors.groupingBy(LastReading::machine)));
        // A machine whose name two readers share is called "reader/name".
        Set<String> shortNames =
                readingsByMachine.keySet().stream().map(MachineId::unitOf).collect(Collectors.toSet());
        expectedMachines.stream()
                .filter(machine -> !shortNames.contains(machine))
                .forEach(machine -> readingsByMachine.putIfAbsent(machine, List.of()));
        // Add the machines that only the limits file names. The file may use a short name for a known machine, such as
        // "left" for "ovens/left".
        Set<String> knownNames =
                readingsByMachine.keySet().stream().flatMap(LimitTable::namesOf).collect(Collectors.toSet());
        limits.byMachine().keySet().stream()
                .filter(name -> !name.isEmpty() && !knownNames.contains(name))
                .forEach(name -> readingsByMachine.putIfAbsent(name, List.of()));
        if (readingsByMachine.isEmpty()) {
            readingsByMachine.put("", List.of());
        }
        // The keys of the limits whose tag arrives from at least one machine.
        Set<String> arrivingTags = new HashSet<>();
        List<BlindSpot> blind = new ArrayList<>();
        int limitCount = 0;
        for (Map.Entry<String, List<LastReading>> machine : readingsByMachine.entrySet()) {
            LimitTable.Rows machineRows = limits.rowsOf(machine.getKey());
            List<Limit> rows = machineRows.limits();
            char[] marks = bestMarks(machineRows, machine.getValue(), now);
            limitCount += rows.size();
            for (int i = 0; i < marks.length; i++) {
                Limit row = rows.get(i);
                marks[i] = types.contradicts(row) ? LastReading.UNREADABLE : marks[i];
                // Find the bounds that the tag's type can't violate. The mark UNREACHABLE is only given to a boolean
                // tag, so its range is false to true.
                List<String> sides = marks[i] == LastReading.UNREACHABLE
                        ? row.unreachableSides(false, true)
                        : marks[i] == LastReading.CHECKED ? types.unreachableSides(row) : List.of();
                if (!sides.isEmpty()) {
                    // Raise a health alert only if the row has no side left that can be violated.
                    boolean isFullyUnreachable =
                            sides.size() > 1 || Double.isInfinite(row.low()) || Double.isInfinite(row.high());
                    blind.add(new BlindSpot(
                            machine.getKey(),
                            row.key(),
                            1,
                            "impossible",
                            unreachableReason(sides),
                            isFullyUnreachable));
                }
            }
            IntStream.range(0, marks.length)
                    .filter(i -> marks[i] != LastReading.MISSING
                            && !machine.getValue().isEmpty())
                    .forEach(i -> arrivingTags.add(rows.get(i).key()));
            blind.addAll(describeBlindLimits(machine.getKey(), machine.getValue(), rows, marks));
        }
        // Raise no health alert for a missing tag if its limit applies to all machines and another machine sends the
        // tag. Different kinds of machines may share one limits file.
        blind.replaceAll(entry -> entry.cause().equals("missing")
                        && arrivingTags.contains(entry.tag())
                        && !limits.hasMachineSpecificRow(entry.machine(), entry.tag())
                ? new BlindSpot(entry.machine(), entry.tag(), 1, entry.cause(), entry.reason(), false)
                : entry);
        // The rule reports the errors of its file itself, so they need no further health alert.
        limits.invalidRows()
                .forEach(
                        row -> blind.add(new BlindSpot(row.machine(), row.tag(), 1, "unreadable", row.error(), false)));
        Set<String> troubled = blind.stream()
                .filter(spot -> spot.trouble && SEVERE_CAUSES.contains(spot.cause))
                .map(BlindSpot::machine)
                .collect(Collectors.toSet());
        Set<String> devices = readings.stream()
                .filter(reading -> reading.deviceSource() != null)
                .collect(Collectors.groupingBy(
                        LastReading::deviceSource, Collectors.mapping(LastReading::machine, Collectors.toSet())))
                .values()
                .stream()
                .filter(ofSource -> !troubled.containsAll(ofSource))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        return new Coverage(limitCount + limits.invalidRows().size(), blind, devices);
    }

    /**
     * Returns whether a blind spot's health alert is only a warning. That includes one silent device among several,
     * because 0.1.0 watched only their source.
     */
    public boolean isWarning(BlindSpot spot) {
        return !SEVERE_CAUSES.contains(spot.cause()) || devicesOfWorkingSources.contains(spot.machine());
    }

    /** Returns the reason for a limit whose tag can't violate these sides. */
    public static String unreachableReason(List<String> sides) {
        return "no value of the tag's data type can violate the " + String.join(" or ", sides) + " limit";
    }

    /** Returns how many limits are being checked. */
    public int checkedCount() {
        return limits - blind.stream().mapToInt(BlindSpot::limits).sum();
    }

    /** Returns the mark of each limit. If the machine has several senders, the best of their marks applies. */
    private static char[] bestMarks(LimitTable.Rows rows, List<LastReading> lastReadings, long now) {
        char[] bestMarks = new char[rows.limits().size()];
        boolean isSending = lastReadings.stream().anyMatch(reading -> !reading.isSilent(now));
        Arrays.fill(bestMarks, isSending ? LastReading.MISSING : LastReading.SILENT);
        for (LastReading reading : lastReadings) {
            char[] marks = reading.marksFor(rows);
            for (int i = 0; i < bestMarks.length; i++) {
                bestMarks[i] = LastReading.betterMark(
                        bestMarks[i],
                        reading.currentMark(now, marks[i], rows.limits().get(i)));
            }
        }
        return bestMarks;
    }

    /**
     * Describes a machine's unchecked limits. A cause that affects the whole machine gets one entry. Other causes get
     * one entry per tag.
     */
    private static List<BlindSpot> describeBlindLimits(
            String machine, List<LastReading> lastReadings, List<Limit> rows, char[] marks) {
        Map<Character, List<String>> tagsByMark = new TreeMap<>();
        IntStream.range(0, marks.length)
                .filter(i -> marks[i] != LastReading.CHECKED && marks[i] != LastReading.UNREACHABLE)
                .forEach(i -> tagsByMark
                        .computeIfAbsent(marks[i], _ -> new ArrayList<>())
                        .add(rows.get(i).key()));
        List<BlindSpot> blind = new ArrayList<>();
        tagsByMark.forEach((mark, tags) -> {
            if (mark == LastReading.SILENT) {
                blind.add(describeSilentMachine(machine, lastReadings, tags.size()));
            } else if (mark == LastReading.WAITING) {
                blind.add(
                        new BlindSpot(machine, "", tags.size(), "waiting", "waiting for the next full reading", false));
            } else if (mark == LastReading.MISSING) {
                String reason = "the incoming readings lack this tag; check the spelling and the tag list";
                tags.forEach(tag -> blind.add(new BlindSpot(machine, tag, 1, "missing", reason, true)));
            } else if (mark == LastReading.STALE) {
                tags.forEach(tag ->
                        blind.add(new BlindSpot(machine, tag, 1, "stale", "this tag has stopped arriving", true)));
            } else if (mark == LastReading.UNREADABLE) {
                String reason =
                        "the tag is an analog value, so its limit needs a comparison operator; put >, < or = before the limit";
                tags.forEach(tag -> blind.add(new BlindSpot(machine, tag, 1, "unreadable", reason, true)));
            } else if (mark == LastReading.DEPENDENT) {
                String reason = "this limit depends on another tag, whose value is invalid or missing";
                tags.forEach(tag -> blind.add(new BlindSpot(machine, tag, 1, "dependent", reason, true)));
            } else {
                // The mark is NULL or INVALID. If it applies to all tags, report them as one entry. For example, an
                // upstream window rule sends only nulls while its machine is unreachable.
                List<String> reportedTags = tags.size() > 1 && tags.size() == rows.size() ? List.of("") : tags;
                reportedTags.forEach(tag -> blind.add(new BlindSpot(
                        machine,
                        tag,
                        tags.size() / reportedTags.size(),
                        "invalid",
                        "no valid value",
                        // Only NULL needs a health alert, because an INVALID value raises the tag's alarm.
                        mark == LastReading.NULL)));
            }
        });
        return blind;
    }

    private static BlindSpot describeSilentMachine(String machine, List<LastReading> lastReadings, int limitCount) {
        return lastReadings.stream()
                .max(Comparator.comparingLong(LastReading::receivedAt))
                .map(last -> new BlindSpot(
                        machine,
                        "",
                        limitCount,
                        "silent",
                        last.offlineReason().isEmpty()
                                ? "no reading since " + RuleTimeFormat.format(last.receivedAt())
                                : last.offlineReason(),
                        true))
                .orElse(new BlindSpot(
                        machine, "", limitCount, "unheard", "no reading has arrived", !machine.isEmpty()));
    }
}
