package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that fetch and print data, either once or repeatedly with {@code --watch}. */
@Command
public abstract class ShowCommand extends AionCommand {

    private static final String CLEAR_SCREEN = "\u001B[H\u001B[2J";

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = {"-w", "--watch"},
            description = "Refreshes the output until Ctrl-C. With -o json, prints one line per update.")
    private boolean watch;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            defaultValue = "2s",
            description = "Interval of --watch. Default: ${DEFAULT-VALUE}.")
    private Duration watchInterval = Duration.ofSeconds(2);

    @Option(names = "--for", paramLabel = "TIME", description = "Stops --watch after this duration.")
    private @Nullable Duration watchDuration;

    private List<String> printedLines = List.of();
    private boolean hasSucceeded;
    /** The latest failure if no request has succeeded yet, and otherwise null. */
    private @Nullable CommandFailedException initialFailure;

    /** Fetches the data. */
    protected abstract Json fetch(AionApi api);

    /** Formats the data as readable lines of the given width. */
    protected abstract List<String> formatLines(Json response, int width);

    /** Returns a note to print after the data, or an empty string. */
    public String note(Json response) {
        return "";
    }

    /**
     * Returns a warning if the data may be stale or incomplete, or an empty string. Unlike a note, it is also printed
     * after each full output in watch mode.
     */
    public String warning(AionApi api) {
        return "";
    }

    /**
     * Returns one line per item. In watch mode without a terminal, only the changed lines of this list are printed. If
     * the list is empty, which is the default, the full output is printed each time.
     */
    public List<String> watchLines(Json response) {
        return List.of();
    }

    @Override
    protected ExitCode run(AionApi api) {
        if (!watch) {
            Json response = fetch(api);
            output.show(env(), response, width -> formatLines(response, width));
            if (!note(response).isEmpty()) {
                env().printErr(note(response));
            }
            printWarning(api);
            return ExitCode.OK;
        }
        long deadlineNanos = watchDuration == null ? Long.MAX_VALUE : System.nanoTime() + watchDuration.toNanos();
        // Repeat until the deadline, or until standard output is closed, for example by `head`.
        do {
            refresh(api);
        } while (!env().out().checkError() && PollDelay.sleep(deadlineNanos, watchInterval));
        if (initialFailure != null) {
            throw initialFailure;
        }
        return ExitCode.OK;
    }

    /**
     * Refreshes the output in watch mode. An unreachable AION is reported, but fails the command only if no request has
     * succeeded by the end of the watch. Any other failure ends the command at once.
     */
    private void refresh(AionApi api) {
        try {
            Json response = fetch(api);
            hasSucceeded = true;
            initialFailure = null;
            List<String> currentLines = output.isTable() && !env().outIsTerminal() ? watchLines(response) : List.of();
            if (!currentLines.isEmpty()) {
                currentLines.stream()
                        .filter(line -> !printedLines.contains(line))
                        .forEach(env()::println);
                env().out().flush();
                printedLines = currentLines;
                return;
            }
            String text = output.render(env(), response, width -> formatLines(response, width), true);
            boolean addBlankLine = output.isTable() && !env().outIsTerminal();
            env().out().print((env().outIsTerminal() ? CLEAR_SCREEN : "") + text + (addBlankLine ? "\n" : ""));
            env().out().flush();
            printWarning(api);
        } catch (CommandFailedException e) {
            e.rethrowUnless(ExitCode.UNREACHABLE);
            env().printErrNow("aionctl: " + e.getMessage());
            initialFailure = hasSucceeded ? null : e;
        }
    }

    private void printWarning(AionApi api) {
        String warning = warning(api);
        if (!warning.isEmpty()) {
            env().printErrNow(warning);
        }
    }
}
