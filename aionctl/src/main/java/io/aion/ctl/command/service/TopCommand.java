package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.command.kanban.LogLagNote;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.Terminal;
import io.aion.ctl.top.BoardView;
import io.aion.ctl.top.StartingInstances;
import io.aion.ctl.top.TopSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows kanban traffic live. The view is drawn on standard error. Standard output gets only a final JSON summary, even
 * after Ctrl-C.
 */
@Command(
        name = "top",
        description = "Shows kanban traffic live. On exit, prints one line of JSON with the totals to standard output.")
public final class TopCommand extends AionCommand {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /**
     * The number of polls between two reads of the instances' states and the terminal's size. Both are read less often
     * than the traffic, because states rarely change, and reading the size starts a process.
     */
    private static final int POLLS_PER_STATE_READ = 4;
    /** The number of polls between two printed lines if there is no terminal. Ten polls take 5 s. */
    private static final int POLLS_PER_PLAIN_LINE = 10;

    private static final int MAX_NOTE_LINES = 8;

    @Option(names = "--for", paramLabel = "TIME", description = "Exits after this duration.")
    private @Nullable Duration runDuration;

    @Option(
            names = "--require-started",
            description = "With --for: exits with 6 and prints the cause if an instance fails before its first kanban.")
    private boolean requireStarted;

    @Option(names = "--no-colour", description = "No colours; NO_COLOR has the same effect.")
    private boolean noColour;

    @Option(
            names = "--note",
            paramLabel = "FILE",
            description = "Shows the last lines of this file below the table, if the file exists.")
    private @Nullable Path noteFile;

    private final AtomicBoolean isFinished = new AtomicBoolean();
    /** The latest traffic figures of all instances, or {@link Json#NULL} before the first response. */
    private volatile Json board = Json.NULL;

    private Json services = Json.NULL;
    private Json queues = Json.NULL;
    /** The lines that describe the instances that are still starting. */
    private List<String> startingLines = List.of();
    /** A warning that RabbitMQ blocks publishers or that the kanban log lags behind, or an empty string. */
    private String warning = "";
    /** The terminal's size, or null until it is first read. */
    private Terminal.@Nullable Size terminalSize;

    /** The instances whose problem has already been printed. Used only without a terminal. */
    private List<String> reportedInstances = List.of();

    private int drawnLineCount;
    private String lastError = "";

    @Override
    protected ExitCode run(AionApi api) {
        long deadlineNanos = runDuration == null ? Long.MAX_VALUE : System.nanoTime() + runDuration.toNanos();
        Thread shutdownHook = new Thread(this::finish, "top-end");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        int pollCount = 0;
        do {
            refresh(api, pollCount++);
        } while (!isFinished.get() && PollDelay.sleep(deadlineNanos, POLL_INTERVAL));
        refresh(api, 0);
        finish();
        removeHook(shutdownHook);
        if (board.isNull()) {
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE, lastError.isEmpty() ? "status-kanban sent no live status" : lastError);
        }
        List<String> startFailures =
                requireStarted ? StartingInstances.startFailures(board, api.get("/api/services")) : List.of();
        if (!startFailures.isEmpty()) {
            startFailures.forEach(env()::printErr);
            throw CommandFailedException.failed("not all microservices could start; the causes are listed above");
        }
        return ExitCode.OK;
    }

    /**
     * Polls AION, and redraws the view. Without a terminal, prints plain lines instead. A {@code pollCount} of 0 forces a
     * read of the instances' states.
     */
    private void refresh(AionApi api, int pollCount) {
        try {
            board = api.get("/api/board");
            lastError = "";
        } catch (CommandFailedException e) {
            reportError(e);
            return;
        }
        // The states come from the service broker, and the traffic from status-kanban. If the service broker is down,
        // the view continues without the states.
        if (!env().errIsTerminal()) {
            if (pollCount % POLLS_PER_PLAIN_LINE == 0) {
                String rabbitAlarm = api.getOrNull("/api/topology").text("alarm");
                env().printErr(BoardView.totalsLine(board) + (rabbitAlarm.isEmpty() ? "" : "  " + rabbitAlarm));
                services = api.getOrNull("/api/services");
                // Print a problem only once per instance. Compare instance names, because the figures in the lines keep
                // changing.
                List<String> problems = BoardView.problems(board, services);
                problems.stream()
                        .filter(line -> !reportedInstances.contains(instanceNameOf(line)))
                        .forEach(line -> env().printErr("  " + line));
                reportedInstances =
                        problems.stream().map(TopCommand::instanceNameOf).toList();
                List<String> previousLines = startingLines;
                startingLines = describeStartingInstances(api, services);
                startingLines.stream()
                        .filter(line -> !previousLines.contains(line))
                        .forEach(line -> env().printErr("  " + line));
                env().err().flush();
            }
            return;
        }
        Terminal.Size currentSize = terminalSize;
        if (currentSize == null || pollCount % POLLS_PER_STATE_READ == 0) {
            currentSize = readSize(currentSize);
            services = api.getOrNull("/api/services");
            startingLines = describeStartingInstances(api, services);
            queues = api.getOrNull("/api/queues");
            warning = api.getOrNull("/api/topology").text("alarm");
            warning = warning.isEmpty() ? LogLagNote.fetch(api) : warning;
        }
        int width = currentSize.width();
        // Instances that are starting get at most a sixth of the height.
        List<String> notes = Stream.concat(
                        startingLines.stream().limit(currentSize.height() / 6).map(line -> Table.truncate(line, width)),
                        readNoteLines(currentSize).stream())
                .toList();
        // Reserve one line for the cursor.
        Terminal.Size tableSpace = new Terminal.Size(currentSize.width(), currentSize.height() - 1 - notes.size());
        List<String> lines = new ArrayList<>(BoardView.render(
                board,
                services,
                queues,
                warning,
                tableSpace,
                !noColour && env().variable("NO_COLOR").isEmpty()));
        lines.addAll(notes);
        draw(lines);
    }

    private static String instanceNameOf(String problemLine) {
        return problemLine.substring(0, problemLine.indexOf(' '));
    }

    /** Describes the instances that are still starting, with the last line of their output. */
    private List<String> describeStartingInstances(AionApi api, Json serviceList) {
        return StartingInstances.lastOutputLines(board, serviceList, (service, number) -> {
            StringBuilder line = new StringBuilder();
            try {
                String path = "/api/services/" + AionApi.urlEncode(service) + "/" + number + "/log?lines=1";
                api.stream(path, false, line::append);
                return line.toString();
            } catch (CommandFailedException e) {
                return ""; // the instance may have been removed meanwhile
            }
        });
    }

    /** Reads the terminal's size. Clears the screen after a resize, because terminals reflow their content. */
    private Terminal.Size readSize(Terminal.@Nullable Size previousSize) {
        Terminal.Size newSize = Terminal.size(env().variables());
        if (previousSize != null && !previousSize.equals(newSize) && drawnLineCount > 0) {
            env().err().print("\u001B[H\u001B[J");
            drawnLineCount = 0;
        }
        terminalSize = newSize;
        return newSize;
    }

    /**
     * Returns the last lines of the {@code --note} file, up to a third of the height. Returns none if the file is
     * missing.
     */
    private List<String> readNoteLines(Terminal.Size screenSize) {
        if (noteFile == null) {
            return List.of();
        }
        try {
            List<String> lines = Files.readAllLines(noteFile);
            int maxLines = Math.clamp(screenSize.height() / 3, 0, MAX_NOTE_LINES);
            return lines.subList(Math.max(0, lines.size() - maxLines), lines.size()).stream()
                    .map(line -> Table.truncate(Table.printable(line), screenSize.width()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Prints a connection error unless it repeats the previous one. Polling continues, because AION may be starting.
     * Rethrows other failures.
     */
    private void reportError(CommandFailedException e) {
        e.rethrowUnless(ExitCode.UNREACHABLE);
        String message = String.valueOf(e.getMessage());
        if (!message.equals(lastError)) {
            drawnLineCount = 0;
            env().printErrNow("aionctl: " + message);
        }
        lastError = message;
    }

    /**
     * Redraws the view in place, keeping earlier terminal output. Disables line wrapping, so that the line count stays
     * correct. Clears line by line, because some terminals copy a cleared screen to their scrollback.
     */
    private synchronized void draw(List<String> lines) {
        if (!isFinished.get()) {
            // ANSI codes: F moves up, 2K clears a line, J clears the rest, ?25l hides the cursor, and ?7l and ?7h turn
            // wrapping off and on.
            String moveToTop = drawnLineCount == 0 ? "" : "\u001B[" + drawnLineCount + "F";
            String text = lines.stream().map(line -> "\u001B[2K" + line + "\n").collect(Collectors.joining());
            env().err().print("\u001B[?25l\u001B[?7l" + moveToTop + text + "\u001B[J\u001B[?7h");
            env().err().flush();
            drawnLineCount = lines.size();
        }
    }

    /**
     * Prints the summary, if AION has ever responded. Shows the cursor again if {@code drawnLineCount} is above 0. Only
     * the first call has an effect.
     */
    private synchronized void finish() {
        if (isFinished.compareAndSet(false, true)) {
            if (drawnLineCount > 0) {
                env().err().print("\u001B[?25h");
                env().err().flush();
            }
            if (!board.isNull()) {
                env().println(JsonWriter.compact(TopSummary.of(board)));
                env().out().flush();
            }
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down. Running the hook again is harmless.
        }
    }
}
