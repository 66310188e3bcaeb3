package io.aion.ctl.command.fleet;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.HttpAnswer;
import io.aion.ctl.command.NamedEntries;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.command.rollout.PartDelivery;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Lists the other devices: those configured in services.yml, and those that have joined (paired with this device).
 * Merges the data of two AION services: the service broker, and send-anything, which transfers kanban between devices.
 */
@Command(
        name = "devices",
        description = "Lists configured and joined devices, with their permissions and last connection. For workers,"
                + " adds health, configuration state, revision and AION version, the least healthy first.")
public final class GetDevicesCommand extends ShowCommand {

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    /** The statuses that a gateway returns if the service behind it is unreachable. */
    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);

    /** The reason why send-anything's data on trust and transfers is missing, or an empty string. */
    private String failure = "";

    @Mixin
    private final NamedEntries named = new NamedEntries();

    @Override
    protected Json fetch(AionApi api) {
        // The service broker knows the configured devices, and send-anything the joined ones. They may be separate
        // processes.
        failure = "";
        HttpAnswer configured = api.getResponse("/api/devices");
        Optional<Json> trusted = querySendAnything(api, "/api/trust");
        Json all = trusted.isEmpty()
                ? api.json(configured)
                : merged(configured.status() == NOT_FOUND ? Json.NULL : api.json(configured), trusted.get());
        Json known = querySendAnything(api, "/api/transfers")
                .map(transfers -> withSending(all, transfers))
                .orElse(all);
        HttpAnswer workers = api.getResponse("/api/workers");
        // The list of workers is optional: an older AION and a standby service broker do not provide it.
        return named.filter(
                workers.status() == OK ? withWorkers(known, api.json(workers)) : known, "name", "get devices");
    }

    /** Queries send-anything. Returns empty if it is unavailable, so that the configured devices are still shown. */
    private Optional<Json> querySendAnything(AionApi api, String path) {
        HttpAnswer answer = api.getResponse(path);
        if (GATEWAY_ERRORS.contains(answer.status())) {
            failure = answer.problem();
        }
        return answer.status() == NOT_FOUND || GATEWAY_ERRORS.contains(answer.status())
                ? Optional.empty()
                : Optional.of(api.json(answer));
    }

    @Override
    public String note(Json answer) {
        return failure.isEmpty() ? "" : "who has joined and whether kanban cross is not known: " + failure;
    }

    /** Adds to each device the state of sending to it, such as "paused", and the reason for that state. */
    private static Json withSending(Json devices, Json transfers) {
        return new Json.Arr(devices.items().stream()
                .<Json>map(device -> {
                    Map<String, Json> fields = new LinkedHashMap<>(device.fields());
                    transfers.items().stream()
                            .filter(sending -> sending.text("device").equals(device.text("name")))
                            .forEach(sending -> {
                                fields.put("sending", sending.at("state"));
                                fields.put("why", sending.at("why"));
                            });
                    return new Json.Obj(fields);
                })
                .toList());
    }

    /** Adds each worker's status as the field {@code worker}, and sorts the least healthy devices first. */
    private static Json withWorkers(Json devices, Json workers) {
        Map<String, Json> all = new LinkedHashMap<>();
        devices.items().forEach(device -> all.put(device.text("name"), device));
        for (Json worker : workers.items()) {
            Json device = all.getOrDefault(worker.text("name"), Json.NULL.with("name", worker.at("name")));
            all.put(worker.text("name"), device.with("worker", worker));
        }
        return new Json.Arr(all.values().stream()
                .sorted(Comparator.comparingInt(device -> HealthText.rank(device.at("worker"))))
                .toList());
    }

    /** Merges the devices of services.yml and the joined devices by name, and sets the field {@code joined}. */
    private static Json merged(Json configured, Json trusted) {
        Map<String, Map<String, Json>> devices = new LinkedHashMap<>();
        for (Json device : configured.items()) {
            Map<String, Json> fields = new LinkedHashMap<>(device.fields());
            fields.put("joined", new Json.Bool(false));
            devices.put(device.text("name"), fields);
        }
        for (Json device : trusted.items()) {
            Map<String, Json> fields = devices.computeIfAbsent(device.text("name"), _ -> new LinkedHashMap<>());
            fields.putAll(device.fields());
            fields.put("joined", new Json.Bool(true));
        }
        return new Json.Arr(devices.values().stream().<Json>map(Json.Obj::new).toList());
    }

    @Override
    protected List<String> lines(Json answer, int width) {
        // In a header, ">" right-aligns the column, and "!" prevents truncation. PARKED counts dead letters. PART shows
        // whether a worker has received the services.yml that the master generates for it.
        Table table = new Table(
                "DEVICE",
                "HEALTH!",
                "AGE>",
                "WAITING>",
                "PARKED>",
                "PART",
                "REVISION!",
                "AION",
                "ADDRESS",
                "JOINED",
                "MAY SEND TO",
                "CONNECTED",
                "SSH>",
                "USER",
                "AION HOME",
                "SENDING",
                "WHY");
        for (Json device : answer.items()) {
            Json worker = device.at("worker");
            table.row(
                    device.text("name"),
                    HealthText.headline(worker),
                    HealthText.age(worker),
                    worker.text("health", "waiting"),
                    worker.text("health", "dead"),
                    worker.text("state"),
                    // Shorten the revision to its date and time, which is enough for 'aionctl rollback'.
                    worker.text("revision").replaceFirst("\\d{3}Z-.*", ""),
                    worker.text("aionVersion"),
                    address(device),
                    // The cell is blank if send-anything did not say which devices have joined.
                    device.at("joined").isNull() ? "" : device.at("joined").isTrue() ? "yes" : "no",
                    String.join(",", device.at("allowed").texts()),
                    connected(device),
                    device.text("sshPort"),
                    device.text("username"),
                    device.text("aionHome"),
                    device.text("sending"),
                    device.text("why"));
        }
        boolean sending =
                answer.items().stream().anyMatch(device -> !device.at("sending").isNull());
        boolean workers =
                answer.items().stream().anyMatch(device -> !device.at("worker").isNull());
        table.keepIf(sending, "SENDING", "WHY");
        table.keepIf(workers, "HEALTH!", "AGE>", "WAITING>", "PARKED>", "PART", "REVISION!", "AION");
        // Hide the SSH columns to make space for the worker columns.
        table.keepIf(!workers, "SSH>", "USER", "AION HOME");
        // Print the notes below the table, so that they are not truncated.
        return Stream.concat(
                        table.linesOr("none", width).stream(),
                        answer.items().stream()
                                .flatMap(GetDevicesCommand::reasons)
                                .map(Table::printable))
                .toList();
    }

    /**
     * Returns the notes on a device: its health alert, why it lacks its configuration, and whether it is this device's
     * master.
     */
    private static Stream<String> reasons(Json device) {
        String name = device.text("name");
        String fault = device.text("masterFault");
        String trouble = HealthText.trouble(device.at("worker"));
        return Stream.of(
                        trouble.isEmpty() ? "" : name + ": " + trouble,
                        device.text("worker", "why").isEmpty()
                                ? ""
                                : name + ": " + PartDelivery.outcome(device.at("worker")),
                        device.at("manages").isTrue()
                                ? name + " manages this device"
                                        + (fault.isEmpty() ? "" : ", but is not connected: " + fault)
                                : "")
                .filter(line -> !line.isEmpty());
    }

    private static String address(Json device) {
        if (device.at("addr").isNull() && device.at("worker").isNull()) {
            return "not in services.yml";
        }
        String address = device.text("addr");
        return address.isEmpty() ? "connects by itself" : address;
    }

    private String connected(Json device) {
        if (!device.at("joined").isTrue()) {
            return "";
        }
        String seen = device.text("seen");
        return device.at("connected").isTrue()
                ? "now"
                : seen.isEmpty() ? "never" : Ages.since(seen, env().clock().instant()) + " ago";
    }
}
