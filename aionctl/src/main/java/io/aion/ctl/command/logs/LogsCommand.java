package io.aion.ctl.command.logs;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.InterleavedOutput;
import io.aion.threads.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Prints the output of a microservice. Normally streams the output from the device that runs the microservice.
 *
 * <p>Reads AION's stored logs instead for {@code --since}, and for a microservice on workers, because the master can't
 * relay a live stream. With {@code --device} and without {@code --follow} or {@code --since}, reads that device's
 * output directly.
 */
@Command(
        name = "logs",
        description =
                "Prints the output of a microservice, from all instances or one. On a master, includes the workers.")
public final class LogsCommand extends AionCommand {

    /** The maximum number of lines that the server returns. */
    private static final int MAX_LINES = 10_000;

    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private static final int DEFAULT_LINES = 100;

    /** Matches an instance name, such as {@code reader-001}, or {@code reader-1} as in this command's line prefix. */
    private static final Pattern INSTANCE_NAME = Pattern.compile("(.+)-0{0,2}([1-9][0-9]{0,2})");

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice, or of one instance: reader-001.")
    private String nameArgument = "";

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Only this instance.")
    private @Nullable Integer instanceNumber;

    @Option(
            names = {"--lines", "--tail"},
            paramLabel = "N",
            description =
                    "Number of recent lines to show; -1 for the maximum. Default: 100, or the maximum with --since.")
    private @Nullable Integer lineCount;

    @Option(
            names = {"--since", "--since-time"},
            paramLabel = "TIME",
            description = "Shows only lines since this age (90s, 15m, 2h, 7d) or time (2026-01-31T10:20:30Z)."
                    + " Reads the stored logs, so it also works for a microservice that was removed.")
    private @Nullable String since;

    @Option(
            names = {"-f", "--follow"},
            description =
                    "Streams new lines until Ctrl-C. Reconnects when AION restarts or closes the stream. Does not show"
                            + " the lines printed while disconnected.")
    private boolean follow;

    @Option(
            names = {"-p", "--previous"},
            description = "Shows the output of the last run that ended, for example after a crash.")
    private boolean previous;

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    /**
     * The microservice's name. If the user typed an instance name such as {@code reader-001}, this field holds that
     * name until it is split into the microservice's name and {@link #instanceNumber}.
     */
    private String serviceName = "";
    /** The last connection error that was printed, or an empty string. */
    private String lastError = "";

    @Override
    protected ExitCode run(AionApi master) {
        AionApi api = deviceOption.targetApi(master);
        if (previous && (follow || since != null)) {
            throw CommandFailedException.usage(
                    "--previous shows a run that has ended, so it can't be combined with --follow or --since");
        }
        serviceName = CommandAliases.serviceName(nameArgument);
        boolean hasNumberOption = instanceNumber != null;
        InterleavedOutput output = new InterleavedOutput(env().out());
        try {
            if (printFromWorkers(master, output)) {
                return ExitCode.OK;
            }
            if (since == null) {
                print(api, resolveInstanceNumbers(api), output);
            } else {
                printSince(api, since, output);
            }
        } catch (CommandFailedException e) {
            // The user may have meant -n as the number of lines, as in docker, journalctl and tail. Add a hint.
            throw e.exitCode() == ExitCode.REFUSED && !e.isDenied() && hasNumberOption
                    ? new CommandFailedException(
                            e.exitCode(),
                            e.getMessage() + " (-n is the instance number; --tail is the number of lines)")
                    : e;
        } finally {
            output.endLine();
        }
        return ExitCode.OK;
    }

    /**
     * Prints the stored logs of a microservice that runs on workers.
     *
     * @return false if the caller should read the output of a single device instead
     */
    private boolean printFromWorkers(AionApi master, InterleavedOutput output) {
        FleetResponses fleet = deviceOption.queryFleet(master, "/api/services");
        // The first response is the master's.
        Set<String> masterServices =
                WorkerLogs.serviceNames(fleet.responses().stream().limit(1));
        Set<String> workerServices =
                WorkerLogs.serviceNames(fleet.responses().stream().skip(1));
        Matcher nameMatcher = INSTANCE_NAME.matcher(serviceName);
        // The stored logs are needed in three cases: --device is combined with --follow (first branch), the name is an
        // instance on a worker (second branch), or the name is a microservice on a worker (no branch is taken). In all
        // other cases, the last branch returns false.
        if (deviceOption.name().isPresent() && follow) {
            // Checks that the device has the microservice, and splits an instance name into name and number.
            resolveInstanceNumbers(deviceOption.targetApi(master));
        } else if (instanceNumber == null
                && !masterServices.contains(serviceName)
                && !workerServices.contains(serviceName)
                && nameMatcher.matches()
                && workerServices.contains(nameMatcher.group(1))) {
            serviceName = nameMatcher.group(1);
            instanceNumber = Integer.valueOf(nameMatcher.group(2));
        } else if (!workerServices.contains(serviceName)) {
            if (!fleet.warning().isEmpty()) {
                env().printErr(fleet.warning());
            }
            return false;
        }
        if (previous) {
            throw CommandFailedException.usage(
                    "'" + serviceName + "' runs on workers; with --previous, choose one: --device NAME");
        }
        // The instance number 0 selects all instances.
        WorkerLogs logs = new WorkerLogs(
                env(),
                master,
                deviceOption,
                StoredLogs.requestPath(serviceName, instanceNumber == null ? 0 : instanceNumber),
                output);
        int defaultLines = since == null ? DEFAULT_LINES : MAX_LINES;
        // A negative --lines means the maximum.
        logs.printLast(
                since == null ? "" : StoredLogs.validateTime(since),
                lineCount == null ? defaultLines : lineCount < 0 ? MAX_LINES : lineCount);
        if (follow) {
            logs.follow();
        }
        return true;
    }

    /**
     * Prints the stored lines since a time. A removed microservice may still have stored lines. So without
     * {@code --follow}, an unknown name is an error only if there are no lines for it.
     */
    private void printSince(AionApi api, String from, InterleavedOutput output) {
        List<Integer> instanceNumbers = List.of();
        Optional<CommandFailedException> notFound = Optional.empty();
        try {
            instanceNumbers = resolveInstanceNumbers(api);
        } catch (CommandFailedException e) {
            if (e.exitCode() != ExitCode.REFUSED || follow) {
                throw e;
            }
            notFound = Optional.of(e);
        }
        int limit = lineCount == null || lineCount < 0 ? MAX_LINES : lineCount;
        List<Json> storedLines =
                StoredLogs.fetchSince(api, serviceName, instanceNumber == null ? 0 : instanceNumber, from, limit);
        if (storedLines.isEmpty() && notFound.isPresent()) {
            throw notFound.get();
        }
        if (storedLines.size() == MAX_LINES) {
            env().printErr("aionctl: showing only the last " + MAX_LINES
                    + " lines; the Logs page (aionctl web) shows all lines");
        }
        for (Json line : storedLines) {
            String prefix = instanceNumbers.size() > 1 ? serviceName + "-" + line.text("number") + " | " : "";
            output.createSource(prefix).write(line.text("text") + "\n");
        }
        if (follow) {
            env().out().flush();
            // Stream only new lines, because the earlier ones were just printed.
            lineCount = 0;
            print(api, instanceNumbers, output);
        }
    }

    /** Prints the output of the given instances: one after the other, or concurrently with {@code --follow}. */
    private void print(AionApi api, List<Integer> instanceNumbers, InterleavedOutput output) {
        if (instanceNumbers.size() == 1) {
            print(api, instanceNumbers.getFirst(), output.createSource(""));
            return;
        }
        List<Thread> readers = new ArrayList<>();
        List<CommandFailedException> failures = new CopyOnWriteArrayList<>();
        for (int instance : instanceNumbers) {
            InterleavedOutput.Source source = output.createSource(serviceName + "-" + instance + " | ");
            Runnable printTask = () -> {
                try {
                    print(api, instance, source);
                } catch (CommandFailedException e) {
                    failures.add(e);
                }
            };
            if (follow) {
                readers.add(Thread.ofVirtual().start(printTask));
            } else {
                printTask.run();
            }
        }
        readers.forEach(reader -> Threads.runUntilInterrupted(reader::join));
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /**
     * Resolves the name to instance numbers. A name such as {@code press-2} is ambiguous. It is tried as a
     * microservice's name first, and then as instance 2 of {@code press}.
     */
    private List<Integer> resolveInstanceNumbers(AionApi api) {
        if (instanceNumber != null) {
            return List.of(instanceNumber);
        }
        try {
            return fetchInstanceNumbers(api, serviceName);
        } catch (CommandFailedException e) {
            Matcher nameMatcher = INSTANCE_NAME.matcher(serviceName);
            if (e.exitCode() != ExitCode.REFUSED || !nameMatcher.matches()) {
                throw e;
            }
            try {
                fetchInstanceNumbers(api, nameMatcher.group(1));
            } catch (CommandFailedException ignored) {
                throw e;
            }
            serviceName = nameMatcher.group(1);
            instanceNumber = Integer.valueOf(nameMatcher.group(2));
            return List.of(instanceNumber);
        }
    }

    private static List<Integer> fetchInstanceNumbers(AionApi api, String name) {
        List<Integer> instanceNumbers = api.get("/api/services/" + AionApi.urlEncode(name)).items("instances").stream()
                .map(instance -> (int) instance.number("number"))
                .filter(number -> number > 0)
                .distinct()
                .sorted()
                .toList();
        if (instanceNumbers.isEmpty()) {
            throw CommandFailedException.refused("'" + name + "' has no instance");
        }
        return instanceNumbers;
    }

    /** Prints the output of one instance and, with {@code --follow}, reconnects whenever the stream ends. */
    private void print(AionApi api, int instance, InterleavedOutput.Source source) {
        // A negative --lines means the maximum.
        print(api, instance, lineCount == null ? DEFAULT_LINES : lineCount < 0 ? MAX_LINES : lineCount, source);
        // Reconnect, because AION closes the stream after a long idle time, when too many clients follow, and at
        // shutdown.
        while (follow && !env().out().checkError() && PollDelay.sleep(Long.MAX_VALUE, RECONNECT_DELAY)) {
            try {
                source.onReconnect();
                print(api, instance, 0, source);
                reportError("");
            } catch (CommandFailedException e) {
                e.rethrowUnless(ExitCode.UNREACHABLE);
                reportError("aionctl: " + e.getMessage());
            }
        }
    }

    /**
     * Prints a connection error once, even if several instances are being followed. An empty message marks the
     * recovery.
     */
    private synchronized void reportError(String message) {
        if (!message.isEmpty() && !message.equals(lastError)) {
            env().printErrNow(message);
        }
        lastError = message;
    }

    /** Makes one request for an instance's output, starting with its last {@code tailLines} lines. */
    private void print(AionApi api, int instance, int tailLines, InterleavedOutput.Source source) {
        String path = "/api/services/" + AionApi.urlEncode(serviceName) + "/" + instance
                + (previous ? "/log/previous?lines=" + tailLines : "/log?lines=" + tailLines + "&follow=" + follow);
        api.stream(path, follow, chunk -> {
            source.write(chunk);
            if (follow && env().out().checkError()) {
                // Standard output was closed, for example by `head`. Exit silently.
                throw new CommandFailedException(ExitCode.OK, "");
            }
        });
    }
}
