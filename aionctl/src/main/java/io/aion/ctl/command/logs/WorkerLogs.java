package io.aion.ctl.command.logs;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.PollDelay;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.InterleavedOutput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a microservice's stored log lines from several workers, merged by time. Workers are devices that a master
 * device manages. This class polls, because the master proxies the requests and can't stream the responses.
 */
final class WorkerLogs {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How far back each poll looks. This period exceeds the time that a poll may wait for an unresponsive worker, so no
     * lines are missed between two polls.
     */
    private static final String POLL_LOOKBACK = "30s";

    /**
     * The maximum number of lines per device and poll when all workers are polled. Even a hundred such responses fit
     * into the master's memory budget.
     */
    private static final int LINES_PER_POLL = 200;

    private final Env env;
    private final AionApi api;
    private final DeviceOption deviceOption;
    private final String requestPath;
    private final InterleavedOutput output;
    /** The id of the newest line fetched so far, by device name. */
    private final Map<String, String> newestIds = new HashMap<>();

    /** The devices whose outage was already reported. An empty name stands for a failure of the whole request. */
    private final Set<String> unreachableDevices = new HashSet<>();

    /** Creates a printer for a request path from {@link StoredLogs#requestPath}. */
    WorkerLogs(Env env, AionApi api, DeviceOption deviceOption, String requestPath, InterleavedOutput output) {
        this.env = env;
        this.api = api;
        this.deviceOption = deviceOption;
        this.requestPath = requestPath;
        this.output = output;
    }

    /**
     * Returns the microservice names in the devices' responses to {@code GET /api/services}, or in their last health
     * reports.
     */
    static Set<String> serviceNames(Stream<Json> responses) {
        return responses
                .flatMap(response -> Stream.of(response.at("body"), response.at("health", "services")))
                .flatMap(services -> services.items().stream())
                .map(service -> service.text("name"))
                .collect(Collectors.toSet());
    }

    /**
     * Prints the last {@code maxLines} lines of each device, but at most {@link StoredLogs#PAGE_SIZE}.
     *
     * @param from the earliest time, or an empty string for no limit
     */
    void printLast(String from, int maxLines) {
        // Fetch at least one line, so that follow() knows where to continue.
        int limit = Math.clamp(maxLines, 1, StoredLogs.PAGE_SIZE);
        List<Json> lines = fetchNewLines(from, limit, maxLines > limit);
        if (maxLines > 0) {
            print(lines);
        }
    }

    /** Prints new lines until standard output is closed. */
    void follow() {
        while (!env.out().checkError() && PollDelay.sleep(Long.MAX_VALUE, POLL_INTERVAL)) {
            try {
                print(fetchNewLines(
                        POLL_LOOKBACK, deviceOption.name().isPresent() ? StoredLogs.PAGE_SIZE : LINES_PER_POLL, true));
                unreachableDevices.remove("");
            } catch (CommandFailedException e) {
                e.rethrowUnless(ExitCode.UNREACHABLE);
                warnOnce("", "aionctl: " + e.getMessage());
            }
        }
    }

    /** Returns the lines that are new since the last call, oldest first. Each device lists its lines newest first. */
    private List<Json> fetchNewLines(String from, int limit, boolean warnIfTruncated) {
        List<Json> lines = new ArrayList<>();
        for (Json response :
                fetch(requestPath + (from.isEmpty() ? "" : "&from=" + AionApi.urlEncode(from)) + "&limit=" + limit)) {
            String deviceName = response.text("device");
            if (FleetResponses.isUnanswered(response)) {
                warnOnce(deviceName, FleetResponses.unansweredWarning(response));
                continue;
            }
            unreachableDevices.remove(deviceName);
            List<Json> newLines = response.items("body", "lines").stream()
                    .takeWhile(line -> !line.text("id").equals(newestIds.get(deviceName)))
                    .toList();
            if (!newLines.isEmpty()) {
                newestIds.put(deviceName, newLines.getFirst().text("id"));
            }
            if (warnIfTruncated && newLines.size() == limit) {
                env.printErr("aionctl: " + deviceName + " has more log output than these " + limit
                        + " lines; 'aionctl logs --device " + deviceName + " --since TIME' shows more");
            }
            newLines.reversed().forEach(line -> lines.add(line.with("device", deviceName)));
        }
        lines.sort(Comparator.comparing(line -> line.text("at")));
        return lines;
    }

    /**
     * Returns one response per device. If only one device is queried, wraps its response in the format that the master
     * uses for all workers.
     */
    private List<Json> fetch(String path) {
        if (deviceOption.name().isPresent()) {
            Json body = deviceOption.targetApi(api).get(path);
            return List.of(Json.NULL
                    .with("device", deviceOption.name().get())
                    .with("status", 200)
                    .with("body", body));
        }
        return api.get("/api/workers/*" + path).items();
    }

    private void print(List<Json> lines) {
        for (Json line : lines) {
            String instance = line.text("service") + "-" + line.text("number");
            output.createSource(line.text("device") + " " + instance + " | ").write(line.text("text") + "\n");
        }
        env.out().flush();
    }

    /** Prints a warning once per outage of a device. */
    private void warnOnce(String deviceName, String message) {
        if (unreachableDevices.add(deviceName)) {
            env.printErrNow(message);
        }
    }
}
