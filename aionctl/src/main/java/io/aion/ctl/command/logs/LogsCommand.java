package io.aion.ctl.command.logs;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.Pause;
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
 * Prints the output of a microservice. Normally streams it from the device that runs the microservice. Reads AION's
 * stored logs instead for {@code --since}, and for worker devices, whose output can't be streamed through the master.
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
    private static final Pattern INSTANCE = Pattern.compile("(.+)-0{0,2}([1-9][0-9]{0,2})");

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice, or of one instance: reader-001.")
    private String service = "";

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Only this instance.")
    private @Nullable Integer number;

    @Option(
            names = {"--lines", "--tail"},
            paramLabel = "N",
            description = "Number of last lines; -1 for the most that AION allows. Default: 100; with --since, -1.")
    private @Nullable Integer lines;

    @Option(
            names = {"--since", "--since-time"},
            paramLabel = "TIME",
            description = "Only lines from then on: 90s, 15m, 2h or 7d ago, or a time such as 2026-01-31T10:20:30Z."
                    + " Reads the stored logs, so it also works for a microservice that was removed.")
    private @Nullable String since;

    @Option(
            names = {"-f", "--follow"},
            description =
                    "Streams new lines until Ctrl-C. Reconnects when AION restarts or closes the stream, and skips"
                            + " the lines printed in between.")
    private boolean follow;

    @Option(
            names = {"-p", "--previous"},
            description = "Only the newest run that has ended, such as the one that crashed.")
    private boolean previous;

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /**
     * The microservice's name. If the user typed an instance name such as {@code reader-001}, this field holds that
     * name until it is split into the microservice's name and {@link #number}.
     */
    private String name = "";
    /** The last connection error that was printed, or an empty string. */
    private String lastError = "";

    @Override
    protected ExitCode run(AionApi master) {
        AionApi api = device.target(master);
        if (previous && (follow || since != null)) {
            throw CommandFailedException.usage(
                    "--previous shows a run that has ended, so it takes neither --follow nor --since");
        }
        name = CommandAliases.service(service);
        boolean withNumber = number != null;
        InterleavedOutput output = new InterleavedOutput(env().out());
        try {
            if (printFromWorkers(master, output)) {
                return ExitCode.OK;
            }
            if (since == null) {
                print(api, resolveNumbers(api), output);
            } else {
                printSince(api, since, output);
            }
        } catch (CommandFailedException e) {
            // The user may have meant -n as the number of lines, as in docker, journalctl and tail. Add a hint.
            throw e.exit() == ExitCode.REFUSED && !e.isDenied() && withNumber
                    ? new CommandFailedException(
                            e.exit(), e.getMessage() + " (-n chooses an instance; --tail is the number of lines)")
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
        DeviceAnswers devices = device.askAll(master, "/api/services");
        // The first response is the master's.
        Set<String> onMaster = WorkerLogs.services(devices.all().stream().limit(1));
        Set<String> onWorkers = WorkerLogs.services(devices.all().stream().skip(1));
        Matcher instance = INSTANCE.matcher(name);
        // Three cases need the stored logs: --device with --follow, the name of an instance on a worker, and the name
        // of a microservice on a worker. In every other case, the last branch returns false.
        if (device.name().isPresent() && follow) {
            // Checks that the device has the microservice, and splits an instance name into name and number.
            resolveNumbers(device.target(master));
        } else if (number == null
                && !onMaster.contains(name)
                && !onWorkers.contains(name)
                && instance.matches()
                && onWorkers.contains(instance.group(1))) {
            name = instance.group(1);
            number = Integer.valueOf(instance.group(2));
        } else if (!onWorkers.contains(name)) {
            if (!devices.warning().isEmpty()) {
                env().say(devices.warning());
            }
            return false;
        }
        if (previous) {
            throw CommandFailedException.usage(
                    "'" + name + "' runs on workers; with --previous, choose one: --device NAME");
        }
        // The instance number 0 selects all instances.
        WorkerLogs logs =
                new WorkerLogs(env(), master, device, StoredLogs.query(name, number == null ? 0 : number), output);
        int defaultLines = since == null ? DEFAULT_LINES : MAX_LINES;
        logs.printLast(
                since == null ? "" : StoredLogs.validateTime(since),
                lines == null ? defaultLines : lines < 0 ? MAX_LINES : lines);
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
        List<Integer> numbers = List.of();
        Optional<CommandFailedException> notFound = Optional.empty();
        try {
            numbers = resolveNumbers(api);
        } catch (CommandFailedException e) {
            if (e.exit() != ExitCode.REFUSED || follow) {
                throw e;
            }
            notFound = Optional.of(e);
        }
        int limit = lines == null || lines < 0 ? MAX_LINES : lines;
        List<Json> stored = StoredLogs.since(api, name, number == null ? 0 : number, from, limit);
        if (stored.isEmpty() && notFound.isPresent()) {
            throw notFound.get();
        }
        if (stored.size() == MAX_LINES) {
            env().say("aionctl: these are the last " + MAX_LINES + " lines; the page Logs (aionctl web) has all");
        }
        for (Json line : stored) {
            String prefix = numbers.size() > 1 ? name + "-" + line.text("number") + " | " : "";
            output.source(prefix).add(line.text("text") + "\n");
        }
        if (follow) {
            env().out().flush();
            // Stream only new lines, because the earlier ones were just printed.
            lines = 0;
            print(api, numbers, output);
        }
    }

    /** Prints the output of the given instances: one after the other, or concurrently with {@code --follow}. */
    private void print(AionApi api, List<Integer> numbers, InterleavedOutput output) {
        if (numbers.size() == 1) {
            print(api, numbers.getFirst(), output.source(""));
            return;
        }
        List<Thread> readers = new ArrayList<>();
        List<CommandFailedException> failures = new CopyOnWriteArrayList<>();
        for (int instance : numbers) {
            InterleavedOutput.Source source = output.source(name + "-" + instance + " | ");
            Runnable read = () -> {
                try {
                    print(api, instance, source);
                } catch (CommandFailedException e) {
                    failures.add(e);
                }
            };
            if (follow) {
                readers.add(Thread.ofVirtual().start(read));
            } else {
                read.run();
            }
        }
        readers.forEach(reader -> Threads.untilInterrupted(reader::join));
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /**
     * Resolves the name to instance numbers. A name such as {@code press-2} is ambiguous. It is tried as a
     * microservice's name first, and then as instance 2 of {@code press}.
     */
    private List<Integer> resolveNumbers(AionApi api) {
        if (number != null) {
            return List.of(number);
        }
        try {
            return numbersOf(api, name);
        } catch (CommandFailedException e) {
            Matcher instance = INSTANCE.matcher(name);
            if (e.exit() != ExitCode.REFUSED || !instance.matches()) {
                throw e;
            }
            try {
                numbersOf(api, instance.group(1));
            } catch (CommandFailedException neither) {
                throw e;
            }
            name = instance.group(1);
            number = Integer.valueOf(instance.group(2));
            return List.of(number);
        }
    }

    private static List<Integer> numbersOf(AionApi api, String name) {
        List<Integer> numbers = api.get("/api/services/" + AionApi.escaped(name)).items("instances").stream()
                .map(instance -> (int) instance.at("number").number(0))
                .filter(each -> each > 0)
                .distinct()
                .sorted()
                .toList();
        if (numbers.isEmpty()) {
            throw CommandFailedException.refused("'" + name + "' has no instance");
        }
        return numbers;
    }

    /** Prints the output of one instance and, with {@code --follow}, reconnects whenever the stream ends. */
    private void print(AionApi api, int instance, InterleavedOutput.Source source) {
        print(api, instance, lines == null ? DEFAULT_LINES : lines < 0 ? MAX_LINES : lines, source);
        // Reconnect, because AION closes the stream after a long idle time, when too many clients follow, and at
        // shutdown.
        while (follow && !env().out().checkError() && Pause.sleep(Long.MAX_VALUE, RECONNECT_DELAY)) {
            try {
                source.onReconnect();
                print(api, instance, 0, source);
                reportError("");
            } catch (CommandFailedException e) {
                if (e.exit() != ExitCode.UNREACHABLE) {
                    throw e;
                }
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
            env().say(message);
            env().err().flush();
        }
        lastError = message;
    }

    /** Makes one request for an instance's output, starting with its last {@code tail} lines. */
    private void print(AionApi api, int instance, int tail, InterleavedOutput.Source source) {
        String path = "/api/services/" + AionApi.escaped(name) + "/" + instance
                + (previous ? "/log/previous?lines=" + tail : "/log?lines=" + tail + "&follow=" + follow);
        api.stream(path, follow, chunk -> {
            source.add(chunk);
            if (follow && env().out().checkError()) {
                // Standard output was closed, for example by `head`. Exit silently.
                throw new CommandFailedException(ExitCode.OK, "");
            }
        });
    }
}
