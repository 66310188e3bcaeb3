package io.aion.ctl.command.fleet;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.command.NameFilter;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.command.rollout.WorkerPartDelivery;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.HealthText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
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
 * Lists the other devices: those configured in services.yml, and those that have joined this device.
 *
 * <p>The list merges data from two AION services: the service broker and send-anything. The service send-anything
 * transfers kanban between devices.
 */
@Command(
        name = "devices",
        description = "Lists configured and paired devices, with their permissions and last connection. For workers,"
                + " adds health, configuration state, revision and AION version. The least healthy workers come first.")
public final class GetDevicesCommand extends ShowCommand {

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    /** The statuses that a gateway returns if the service behind it is unreachable. */
    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);

    /** The reason why send-anything's data on trust and transfers is missing, or an empty string. */
    private String sendAnythingError = "";

    @Mixin
    private final NameFilter nameFilter = new NameFilter();

    @Override
    protected Json fetch(AionApi api) {
        // The service broker knows the configured devices, and send-anything the joined ones. They may be separate
        // processes.
        sendAnythingError = "";
        ApiResponse configured = api.getResponse("/api/devices");
        Optional<Json> joined = querySendAnything(api, "/api/trust");
        Json devices = joined.isEmpty()
                ? api.parseJson(configured)
                : merge(configured.status() == NOT_FOUND ? Json.NULL : api.parseJson(configured), joined.get());
        Json withTransfers = querySendAnything(api, "/api/transfers")
                .map(transfers -> withSendingState(devices, transfers))
                .orElse(devices);
        ApiResponse workers = api.getResponse("/api/workers");
        // The list of workers is optional: an older AION and a standby service broker do not provide it.
        return nameFilter.filter(
                workers.status() == OK ? withWorkers(withTransfers, api.parseJson(workers)) : withTransfers,
                "name",
                "get devices");
    }

    /**
     * Queries send-anything. Returns empty if that service is unavailable or lacks the endpoint, so that the configured
     * devices are still shown.
     */
    private Optional<Json> querySendAnything(AionApi api, String path) {
        ApiResponse response = api.getResponse(path);
        if (GATEWAY_ERRORS.contains(response.status())) {
            sendAnythingError = response.errorMessage();
        }
        return response.status() == NOT_FOUND || GATEWAY_ERRORS.contains(response.status())
                ? Optional.empty()
                : Optional.of(api.parseJson(response));
    }

    @Override
    public String note(Json response) {
        return sendAnythingError.isEmpty()
                ? ""
                : "could not read the paired devices and their connection status: " + sendAnythingError;
    }

    /** Adds to each device the state of sending to it, such as "paused", and the reason for that state. */
    private static Json withSendingState(Json devices, Json transferStates) {
        return new Json.Arr(devices.items().stream()
                .<Json>map(device -> {
                    Map<String, Json> fields = new LinkedHashMap<>(device.fields());
                    transferStates.items().stream()
                            .filter(transferState ->
                                    transferState.text("device").equals(device.text("name")))
                            .forEach(transferState -> {
                                fields.put("sending", transferState.at("state"));
                                fields.put("why", transferState.at("why"));
                            });
                    return new Json.Obj(fields);
                })
                .toList());
    }

    /** Adds each worker's status as the field {@code worker}, and sorts the least healthy devices first. */
    private static Json withWorkers(Json devices, Json workers) {
        Map<String, Json> devicesByName = new LinkedHashMap<>();
        devices.items().forEach(device -> devicesByName.put(device.text("name"), device));
        for (Json worker : workers.items()) {
            Json device = devicesByName.getOrDefault(worker.text("name"), Json.NULL.with("name", worker.at("name")));
            devicesByName.put(worker.text("name"), device.with("worker", worker));
        }
        return new Json.Arr(devicesByName.values().stream()
                .sorted(Comparator.comparingInt(device -> HealthText.sortRank(device.at("worker"))))
                .toList());
    }

    /** Merges the devices of services.yml and the joined devices by name, and sets the field {@code joined}. */
    private static Json merge(Json configured, Json joined) {
        Map<String, Map<String, Json>> devices = new LinkedHashMap<>();
        for (Json device : configured.items()) {
            Map<String, Json> fields = new LinkedHashMap<>(device.fields());
            fields.put("joined", new Json.Bool(false));
            devices.put(device.text("name"), fields);
        }
        for (Json device : joined.items()) {
            Map<String, Json> fields = devices.computeIfAbsent(device.text("name"), _ -> new LinkedHashMap<>());
            fields.putAll(device.fields());
            fields.put("joined", new Json.Bool(true));
        }
        return new Json.Arr(devices.values().stream().<Json>map(Json.Obj::new).toList());
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column, and "!" prevents truncation. PARKED counts dead letters. PART shows
        // whether a worker has received the services.yml that the master generates for it.
        Table table = new Table(response.items())
                .column("DEVICE", "name")
                .column("HEALTH!", device -> HealthText.headline(device.at("worker")))
                .column("AGE>", device -> HealthText.reportAge(device.at("worker")))
                .column("WAITING>", "worker", "health", "waiting")
                .column("PARKED>", "worker", "health", "dead")
                .column("PART", "worker", "state")
                // Shorten the revision to its date and time, which is enough for 'aionctl rollback'.
                .column("REVISION!", device -> device.text("worker", "revision").replaceFirst("\\d{3}Z-.*", ""))
                .column("AION", "worker", "aionVersion")
                .column("ADDRESS", GetDevicesCommand::address)
                // The cell is blank if send-anything did not say which devices have joined.
                .column(
                        "JOINED",
                        device -> device.at("joined").isNull()
                                ? ""
                                : device.at("joined").isTrue() ? "yes" : "no")
                .column(
                        "MAY SEND TO",
                        device -> String.join(",", device.at("allowed").texts()))
                .column("CONNECTED", this::lastConnection)
                .column("SSH>", "sshPort")
                .column("USER", "username")
                .column("AION HOME", "aionHome")
                .column("SENDING", "sending")
                .column("WHY", "why");
        boolean hasSendingState = response.items().stream()
                .anyMatch(device -> !device.at("sending").isNull());
        boolean hasWorkers = response.items().stream()
                .anyMatch(device -> !device.at("worker").isNull());
        table.keepColumnsIf(hasSendingState, "SENDING", "WHY");
        table.keepColumnsIf(hasWorkers, "HEALTH!", "AGE>", "WAITING>", "PARKED>", "PART", "REVISION!", "AION");
        // Hide the SSH columns to make space for the worker columns.
        table.keepColumnsIf(!hasWorkers, "SSH>", "USER", "AION HOME");
        // Print the notes below the table, so that they are not truncated.
        return Stream.concat(
                        table.linesOr("none", width).stream(),
                        response.items().stream()
                                .flatMap(GetDevicesCommand::notes)
                                .map(Table::printable))
                .toList();
    }

    /**
     * Returns the notes on a device: its health alert, the reason why it lacks its configuration, and whether it is the
     * master of the local device. For that master, "masterFault" is the reason why it is not connected.
     */
    private static Stream<String> notes(Json device) {
        String name = device.text("name");
        String connectionError = device.text("masterFault");
        String healthAlert = HealthText.describeAlert(device.at("worker"));
        return Stream.of(
                        healthAlert.isEmpty() ? "" : name + ": " + healthAlert,
                        device.text("worker", "why").isEmpty()
                                ? ""
                                : name + ": " + WorkerPartDelivery.describeState(device.at("worker")),
                        device.at("manages").isTrue()
                                ? name + " manages this device"
                                        + (connectionError.isEmpty()
                                                ? ""
                                                : ", but is not connected: " + connectionError)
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

    private String lastConnection(Json device) {
        if (!device.at("joined").isTrue()) {
            return "";
        }
        String lastSeen = device.text("seen");
        return device.at("connected").isTrue()
                ? "now"
                : lastSeen.isEmpty()
                        ? "never"
                        : TimeText.age(lastSeen, env().clock().instant()) + " ago";
    }
}
