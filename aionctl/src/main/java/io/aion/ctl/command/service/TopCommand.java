package io.aion.ctl.command.service;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.Pause;
import io.aion.ctl.command.kanban.LogLagNote;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.Terminal;
import io.aion.ctl.top.BoardView;
import io.aion.ctl.top.StartingInstances;
import io.aion.ctl.top.Summary;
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
     * The number of polls between two reads of the instances' states and the terminal's size. States rarely change, and
     * reading the size starts a process.
     */
    private static final int POLLS_PER_STATE = 4;
    /** The number of polls between two printed lines if there is no terminal. Ten polls take 5 s. */
    private static final int POLLS_PER_LINE = 10;

    private static final int MAX_NOTE_LINES = 8;

    @Option(names = "--for", paramLabel = "TIME", description = "Ends after this time.")
    private @Nullable Duration forTime;

    @Option(
            names = "--require-started",
            description =
                    "With --for: exits with code 6 and the cause if an instance is failing and has handled no kanban.")
    private boolean requireStarted;

    @Option(names = "--no-colour", description = "No colours; NO_COLOR has the same effect.")
    private boolean noColour;

    @Option(
            names = "--note",
            paramLabel = "FILE",
            description = "Shows the last lines of this file below the table, if the file exists.")
    private @Nullable Path note;

    private final AtomicBoolean ended = new AtomicBoolean();
    /** The latest traffic figures of all instances, or {@link Json#NULL} before the first response. */
    private volatile Json board = Json.NULL;

    private Json services = Json.NULL;
    private Json queues = Json.NULL;
    private List<String> starting = List.of();
    /** A warning that RabbitMQ blocks publishers or that the log lags, or an empty string. */
    private String alarm = "";
    /** The terminal's size, or null until it is first read. */
    private Terminal.@Nullable Size size;

    /** The instances whose problem has already been printed. Used only without a terminal. */
    private List<String> reported = List.of();

    private int drawnLines;
    private String lastError = "";

    @Override
    protected ExitCode run(AionApi api) {
        long deadline = forTime == null ? Long.MAX_VALUE : System.nanoTime() + forTime.toNanos();
        Thread shutdownHook = new Thread(this::finish, "top-end");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        int round = 0;
        do {
            refresh(api, round++);
        } while (!ended.get() && Pause.sleep(deadline, POLL_INTERVAL));
        refresh(api, 0);
        finish();
        removeHook(shutdownHook);
        if (board.isNull()) {
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE, lastError.isEmpty() ? "status-kanban sent no board" : lastError);
        }
        List<String> failed = requireStarted ? StartingInstances.failed(board, api.get("/api/services")) : List.of();
        if (!failed.isEmpty()) {
            failed.forEach(env()::say);
            throw CommandFailedException.failed("not all microservices could start; the causes are listed above");
        }
        return ExitCode.OK;
    }

    /**
     * Polls AION, and redraws the view. Without a terminal, prints plain lines instead. A {@code round} of 0 forces a
     * read of the instances' states.
     */
    private void refresh(AionApi api, int round) {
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
            if (round % POLLS_PER_LINE == 0) {
                String brokerAlarm = api.getOrNull("/api/topology").text("alarm");
                env().say(BoardView.line(board) + (brokerAlarm.isEmpty() ? "" : "  " + brokerAlarm));
                services = api.getOrNull("/api/services");
                // Print a problem only once per instance. The lines can't be compared, because their figures change.
                List<String> troubles = BoardView.troubles(board, services);
                troubles.stream()
                        .filter(line -> !reported.contains(instanceOf(line)))
                        .forEach(line -> env().say("  " + line));
                reported = troubles.stream().map(TopCommand::instanceOf).toList();
                List<String> before = starting;
                starting = starting(api, services);
                starting.stream().filter(line -> !before.contains(line)).forEach(line -> env().say("  " + line));
                env().err().flush();
            }
            return;
        }
        Terminal.Size current = size;
        if (current == null || round % POLLS_PER_STATE == 0) {
            current = readSize(current);
            services = api.getOrNull("/api/services");
            starting = starting(api, services);
            queues = api.getOrNull("/api/queues");
            alarm = api.getOrNull("/api/topology").text("alarm");
            alarm = alarm.isEmpty() ? LogLagNote.fetch(api) : alarm;
        }
        int width = current.width();
        // Instances that are starting get at most a sixth of the height.
        List<String> notes = Stream.concat(
                        starting.stream().limit(current.height() / 6).map(line -> Table.cut(line, width)),
                        notes(current).stream())
                .toList();
        // Reserve one line for the cursor.
        Terminal.Size space = new Terminal.Size(current.width(), current.height() - 1 - notes.size());
        List<String> lines = new ArrayList<>(BoardView.lines(
                board,
                services,
                queues,
                alarm,
                space,
                !noColour && env().variable("NO_COLOR").isEmpty()));
        lines.addAll(notes);
        draw(lines);
    }

    private static String instanceOf(String trouble) {
        return trouble.substring(0, trouble.indexOf(' '));
    }

    /** Describes the instances that are still starting, with the last line of their output. */
    private List<String> starting(AionApi api, Json all) {
        return StartingInstances.lines(board, all, (service, number) -> {
            StringBuilder line = new StringBuilder();
            try {
                String path = "/api/services/" + AionApi.escaped(service) + "/" + number + "/log?lines=1";
                api.stream(path, false, line::append);
                return line.toString();
            } catch (CommandFailedException e) {
                return ""; // the instance may have been removed meanwhile
            }
        });
    }

    /** Reads the terminal's size. Clears the screen after a resize, because terminals reflow their content. */
    private Terminal.Size readSize(Terminal.@Nullable Size before) {
        Terminal.Size now = Terminal.size(env().variables());
        if (before != null && !before.equals(now) && drawnLines > 0) {
            env().err().print("\u001B[H\u001B[J");
            drawnLines = 0;
        }
        size = now;
        return now;
    }

    /**
     * Returns the last lines of the {@code --note} file, up to a third of the height. Returns none if the file is
     * missing.
     */
    private List<String> notes(Terminal.Size space) {
        if (note == null) {
            return List.of();
        }
        try {
            List<String> lines = Files.readAllLines(note);
            int maxLines = Math.clamp(space.height() / 3, 0, MAX_NOTE_LINES);
            return lines.subList(Math.max(0, lines.size() - maxLines), lines.size()).stream()
                    .map(line -> Table.cut(Table.printable(line), space.width()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Prints a connection error once and continues, because AION may be starting. Rethrows other failures. */
    private void reportError(CommandFailedException e) {
        if (e.exit() != ExitCode.UNREACHABLE) {
            throw e;
        }
        String message = String.valueOf(e.getMessage());
        if (!message.equals(lastError)) {
            drawnLines = 0;
            env().say("aionctl: " + message);
            env().err().flush();
        }
        lastError = message;
    }

    /**
     * Redraws the view in place, keeping earlier terminal output. Disables line wrapping, so that the line count stays
     * correct. Clears line by line, because some terminals copy a cleared screen to their scrollback.
     */
    private synchronized void draw(List<String> lines) {
        if (!ended.get()) {
            // ANSI codes: F moves up, 2K clears a line, J clears the rest, ?25l hides the cursor, and ?7l and ?7h turn
            // wrapping off and on.
            String home = drawnLines == 0 ? "" : "\u001B[" + drawnLines + "F";
            String text = lines.stream().map(line -> "\u001B[2K" + line + "\n").collect(Collectors.joining());
            env().err().print("\u001B[?25l\u001B[?7l" + home + text + "\u001B[J\u001B[?7h");
            env().err().flush();
            drawnLines = lines.size();
        }
    }

    /** Shows the cursor again, and prints the summary. Only the first call has an effect. */
    private synchronized void finish() {
        if (ended.compareAndSet(false, true)) {
            if (drawnLines > 0) {
                env().err().print("\u001B[?25h");
                env().err().flush();
            }
            if (!board.isNull()) {
                env().println(JsonWriter.line(Summary.of(board)));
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
