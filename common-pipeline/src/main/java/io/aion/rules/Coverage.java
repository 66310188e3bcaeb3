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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reports which limits of an alarm rule are being checked. A limit is blind if it can't raise its alarm, for example
 * because its tag (machine value) does not arrive. The absence of an alarm then does not mean that all is well.
 *
 * <p>Each limit is a row of the limits file. Its sides are its low and high bounds. A mark is a {@link LastReading}
 * constant that says whether a limit could be checked, or why not.
 *
 * @param limits the total number of limits, counting each machine, tag and level
 * @param blind the limits that are not being checked, ordered by machine
 */
public record Coverage(int limits, List<Blind> blind) {

    /**
     * Limits of one machine that are not being checked.
     *
     * @param machine the machine's name; empty if the rule has only one
     * @param tag the tag; empty if the entry covers several limits
     * @param limits the number of limits that the entry covers
     * @param cause {@code unheard} (the machine never sent a reading), {@code silent} (it stopped sending),
     *     {@code waiting} (for its next full reading), {@code missing} (its readings lack the tag), {@code invalid}
     *     (the value is unusable), {@code stale} (the tag stopped arriving), {@code dependent} (another required tag is
     *     unusable) or {@code impossible} (the tag's type can't violate the limit)
     * @param reason the cause in readable form
     * @param trouble whether to raise a health alert; false if an alarm reports the cause already, or if it may be
     *     intended
     */
    public record Blind(String machine, String tag, int limits, String cause, String reason, boolean trouble) {

        /** Returns a readable line, such as {@code p1, heat: no valid value}. */
        public String text() {
            String subject = machine + (machine.isEmpty() || tag.isEmpty() ? "" : ", ") + tag;
            return subject.isEmpty() ? reason : subject + ": " + reason;
        }
    }

    /**
     * Computes the current coverage.
     *
     * @param expected the machines that the rule's senders are configured to read
     * @param unreachable returns the sides (low, high) of a limit that its tag's type can't violate
     * @param now the device's wall clock, in epoch milliseconds
     */
    public static Coverage of(
            Limits limits,
            List<LastReading> readings,
            Collection<String> expected,
            Function<Limit, List<String>> unreachable,
            long now) {
        Map<String, List<LastReading>> machines =
                new TreeMap<>(readings.stream().collect(Collectors.groupingBy(LastReading::machine)));
        expected.forEach(machine -> machines.putIfAbsent(machine, List.of()));
        // Add the machines that only the limits file names. The file may use a short name for a known machine, such as
        // "left" for "ovens/left".
        Set<String> knownNames =
                machines.keySet().stream().flatMap(Limits::namesOf).collect(Collectors.toSet());
        limits.byMachine().keySet().stream()
                .filter(named -> !named.isEmpty() && !knownNames.contains(named))
                .forEach(named -> machines.putIfAbsent(named, List.of()));
        if (machines.isEmpty()) {
            machines.put("", List.of());
        }
        Set<String> arriving = new HashSet<>();
        List<Blind> blind = new ArrayList<>();
        int count = 0;
        for (Map.Entry<String, List<LastReading>> machine : machines.entrySet()) {
            Limits.Rows own = limits.rowsOf(machine.getKey());
            List<Limit> rows = own.limits();
            char[] marks = marks(own, machine.getValue(), now);
            count += rows.size();
            for (int i = 0; i < marks.length; i++) {
                Limit row = rows.get(i);
                // Find the bounds that the tag's type can't violate. The mark UNREACHABLE is only given to a boolean
                // tag, so its range is false to true.
                List<String> sides = marks[i] == LastReading.CANNOT_RING
                        ? row.unreachable(false, true)
                        : marks[i] == LastReading.CHECKED ? unreachable.apply(row) : List.of();
                if (!sides.isEmpty()) {
                    // Raise a health alert only if the row has no side left that can be violated.
                    boolean allSides =
                            sides.size() > 1 || Double.isInfinite(row.low()) || Double.isInfinite(row.high());
                    blind.add(new Blind(
                            machine.getKey(), row.key(), 1, "impossible", unreachableReason(sides), allSides));
                }
            }
            IntStream.range(0, marks.length)
                    .filter(i -> marks[i] != LastReading.MISSING
                            && !machine.getValue().isEmpty())
                    .forEach(i -> arriving.add(rows.get(i).key()));
            blind.addAll(blind(machine.getKey(), machine.getValue(), rows, marks));
        }
        // If a limit for all machines lacks its tag on this machine, but another machine sends that tag, raise no
        // health alert. Different kinds of machines may share one limits file.
        blind.replaceAll(entry -> entry.cause().equals("missing")
                        && arriving.contains(entry.tag())
                        && !limits.hasOwnRow(entry.machine(), entry.tag())
                ? new Blind(entry.machine(), entry.tag(), 1, entry.cause(), entry.reason(), false)
                : entry);
        return new Coverage(count, blind);
    }

    /** Returns the reason for a limit whose tag can't violate these sides. */
    public static String unreachableReason(List<String> sides) {
        return "no value of its type can violate the " + String.join(" or ", sides) + " limit";
    }

    /** Returns how many limits are being checked. */
    public int checked() {
        return limits - blind.stream().mapToInt(Blind::limits).sum();
    }

    /** Returns the mark of each limit. If the machine has several senders, the best of their marks applies. */
    private static char[] marks(Limits.Rows rows, List<LastReading> senders, long now) {
        char[] best = new char[rows.limits().size()];
        boolean active = senders.stream().anyMatch(reading -> !reading.isSilent(now));
        Arrays.fill(best, active ? LastReading.MISSING : LastReading.SILENT);
        for (LastReading sender : senders) {
            char[] marks = sender.marksFor(rows);
            for (int i = 0; i < best.length; i++) {
                best[i] = LastReading.better(
                        best[i], sender.markAt(now, marks[i], rows.limits().get(i)));
            }
        }
        return best;
    }

    /**
     * Describes a machine's unchecked limits. A cause that affects the whole machine gets one entry. Other causes get
     * one entry per tag.
     */
    private static List<Blind> blind(String machine, List<LastReading> senders, List<Limit> rows, char[] marks) {
        Map<Character, List<String>> byMark = new TreeMap<>();
        IntStream.range(0, marks.length)
                .filter(i -> marks[i] != LastReading.CHECKED && marks[i] != LastReading.CANNOT_RING)
                .forEach(i -> byMark.computeIfAbsent(marks[i], _ -> new ArrayList<>())
                        .add(rows.get(i).key()));
        List<Blind> blind = new ArrayList<>();
        byMark.forEach((mark, tags) -> {
            if (mark == LastReading.SILENT) {
                blind.add(silent(machine, senders, tags.size()));
            } else if (mark == LastReading.WAITING) {
                blind.add(new Blind(machine, "", tags.size(), "waiting", "waiting for the next full reading", false));
            } else if (mark == LastReading.MISSING) {
                String reason = "its readings lack this tag; check the spelling and the tag list";
                tags.forEach(tag -> blind.add(new Blind(machine, tag, 1, "missing", reason, true)));
            } else if (mark == LastReading.STALE) {
                tags.forEach(
                        tag -> blind.add(new Blind(machine, tag, 1, "stale", "this tag has stopped arriving", true)));
            } else if (mark == LastReading.DEPENDENT) {
                String reason = "the tag of its condition or limit is bad or missing";
                tags.forEach(tag -> blind.add(new Blind(machine, tag, 1, "dependent", reason, true)));
            } else {
                // The mark is NULL or INVALID. If it applies to all tags, report them as one entry. This happens behind
                // a window rule, which sends only nulls while its machine is unreachable.
                List<String> named = tags.size() > 1 && tags.size() == rows.size() ? List.of("") : tags;
                named.forEach(tag -> blind.add(new Blind(
                        machine,
                        tag,
                        tags.size() / named.size(),
                        "invalid",
                        "no valid value",
                        // Only NULL needs a health alert, because an INVALID value raises the tag's alarm.
                        mark == LastReading.NULL)));
            }
        });
        return blind;
    }

    private static Blind silent(String machine, List<LastReading> senders, int count) {
        return senders.stream()
                .max(Comparator.comparingLong(LastReading::heard))
                .map(last -> new Blind(
                        machine,
                        "",
                        count,
                        "silent",
                        last.offline().isEmpty() ? "no reading since " + Times.text(last.heard()) : last.offline(),
                        true))
                .orElse(new Blind(machine, "", count, "unheard", "no reading has arrived", !machine.isEmpty()));
    }
}
