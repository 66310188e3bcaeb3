package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats an instance's cycle statistics.
 *
 * <p>A cycle is the period within which the instance must send or handle each kanban. The goal is the percentage of
 * cycles that must be on time. Each {@code cycle} parameter is an entry of the list {@code cycles} in the live status.
 */
public final class CycleText {

    private CycleText() {}

    /**
     * Formats the on-time percentage, such as {@code 99.1%}. Returns {@code -} if it is not measured yet, and an empty
     * string if there is no cycle.
     */
    public static String onTimePercent(Json cycle) {
        return cycle.isNull() ? "" : cycle.at("onTime").isNull() ? "-" : formatNumber(cycle.number("onTime")) + "%";
    }

    /** Returns whether more cycles are late than the goal allows. */
    public static boolean isBelowGoal(Json cycle) {
        return cycle.isTrue("belowGoal");
    }

    /** Formats the on-time percentage, the goal and the longest delay on one line. */
    public static String summaryLine(Json cycle) {
        String length = formatLength(cycle.number("cycleMs"));
        return (cycle.at("onTime").isNull()
                        ? "cycle of " + length + ": "
                        : onTimePercent(cycle) + " on time for " + length + ", ")
                + goalStatus(cycle);
    }

    /** Formats the goal and the longest delay. */
    public static String goalStatus(Json cycle) {
        String clockNote = cycle.at("clockJumpedAt").isNull() ? "" : "; a clock jumped";
        if (cycle.at("onTime").isNull()) {
            return "not measured yet" + clockNote;
        }
        return (isBelowGoal(cycle) ? "below its goal of " : "goal ") + formatNumber(cycle.number("goal"))
                + "%; longest " + longestDelay(cycle) + clockNote;
    }

    /** Formats all statistics, and adds advice if the goal is missed. */
    public static List<String> details(Json cycle) {
        if (cycle.isNull()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of(summaryLine(cycle)));
        Json delays = cycle.at("delays");
        if (!delays.isNull()) {
            lines.add(cycle.text("late") + " of " + cycle.text("cycles") + " cycles late in the last "
                    + TimeText.duration(Duration.ofSeconds((long) cycle.number("seconds")))
                    + "; delay p50 " + formatMillis(delays.at("p50Ms")) + ", p99 " + formatMillis(delays.at("p99Ms"))
                    + ", p99.9 " + formatMillis(delays.at("p999Ms")) + "; longest at "
                    + TimeText.timeOfDay(delays.text("longestAt")));
        }
        List<Json> causes = cycle.items("causes");
        causes.forEach(cause -> lines.add("  " + cause.text("late") + " " + causeText(cause.text("cause"), cycle)));
        if (!causes.isEmpty() && !cycle.isTrue("processSeen")) {
            lines.add(
                    "AION can't monitor the microservice's process, so it can't detect garbage collection pauses or a lack of"
                            + " CPU time.");
        }
        if (cycle.has("clockJumpedAt")) {
            lines.add("A clock jumped at "
                    + TimeText.timeOfDay(cycle.text("clockJumpedAt"))
                    + ". Cycles around that time are not counted.");
        }
        if (isBelowGoal(cycle) && !causes.isEmpty()) {
            lines.add("To do: " + advice(causes.getFirst().text("cause")));
        }
        return lines.stream().map(Table::printable).toList();
    }

    /** Returns the display name for a cause of delays. */
    public static String causeName(String code) {
        return switch (code) {
            case "queue" -> "the queue";
            case "handler" -> "its handler";
            case "program" -> "sent late";
            case "standstill" -> "stood still";
            case "core" -> "no free core";
            case "collector" -> "a collector's pause";
            default -> code;
        };
    }

    /** Formats a cycle length as in services.yml, such as {@code 10ms}. */
    public static String formatLength(double millis) {
        return millis < 1_000 ? formatNumber(millis) + "ms" : formatNumber(millis / 1_000) + "s";
    }

    /** Formats a number without trailing zeros. */
    public static String formatNumber(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private static String longestDelay(Json cycle) {
        String cause = cycle.text("delays", "longestCause");
        return formatMillis(cycle.at("delays", "longestMs")) + (cause.isEmpty() ? "" : " (" + causeName(cause) + ")");
    }

    /**
     * Describes a cause so that it can follow a number of late cycles, as in "12 waited in the queue". The JSON field
     * "rival" names the busiest other program.
     */
    private static String causeText(String code, Json cycle) {
        String busiestProgram = cycle.text("rival");
        return switch (code) {
            case "queue" -> "waited in the queue";
            case "handler" -> "waited for the microservice's handler";
            case "program" -> "were sent late by the program itself";
            case "standstill" -> "passed while the program was stalled";
            case "core" ->
                "waited for a free CPU core"
                        + (busiestProgram.isEmpty() ? "" : "; the busiest other program was " + busiestProgram);
            case "collector" -> "waited for a garbage collection pause to end";
            default -> code;
        };
    }

    private static String advice(String code) {
        return switch (code) {
            case "queue" ->
                "Set 'fast: yes' on the microservice (for a cycle below 5 ms, 'inMemory: yes'). If cycles are still late, check"
                        + " whether RabbitMQ and the program get enough CPU time, and whether kanban arrive in bursts.";
            case "handler" -> "Do less work in the handler, or configure a longer cycle.";
            case "program" ->
                "Make the program sleep until a fixed deadline, not for a fixed duration. You can also do less work in each"
                        + " cycle, or configure a longer cycle.";
            case "standstill" ->
                "Check the microservice's logs for an exit or a hang, and check whether the queue of a downstream microservice was full.";
            case "core" ->
                "Give the microservice a dedicated CPU core, or run the competing program on another device.";
            // The remaining cause is "collector".
            default ->
                "Allocate less memory in each cycle, or choose a garbage collector with shorter pauses, such as -XX:+UseZGC.";
        };
    }

    private static String formatMillis(Json millis) {
        return TimeText.millis(millis.number(Double.NaN)) + " ms";
    }
}
