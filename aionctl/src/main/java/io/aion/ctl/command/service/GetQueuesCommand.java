package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.NameFilter;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the RabbitMQ queues that microservices name in their environment variables ({@code env} in services.yml). */
@Command(
        name = "queues",
        description =
                "Lists the queues referenced under 'env' in services.yml, with their writers, readers, waiting messages and state.")
public final class GetQueuesCommand extends ShowCommand {

    @Mixin
    private final NameFilter nameFilter = new NameFilter();

    @Override
    protected Json fetch(AionApi api) {
        return nameFilter.filter(api.get("/api/queues"), "queue", "get queues");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column.
        return new Table(response.items())
                .column("HOST", "virtualHost")
                .column("QUEUE", "queue")
                .column("WRITERS", queue -> joinNames(queue.at("writers")))
                .column("READERS", queue -> joinNames(queue.at("readers")))
                .column("WAITING>", "messages")
                .column("CONS>", "consumers")
                .column("IN/S>", queue -> formatRate(queue.text("publishRate")))
                .column("OUT/S>", queue -> formatRate(queue.text("deliverRate")))
                .column("STATE", GetQueuesCommand::formatState)
                .linesOr("none: no microservice references a queue in its env", width);
    }

    private static String formatState(Json queue) {
        String reason = queue.text("reason");
        return queue.text("state") + (reason.isEmpty() ? "" : ": " + reason);
    }

    private static String joinNames(Json names) {
        return String.join(",", names.texts());
    }

    private static String formatRate(String rate) {
        return rate.isEmpty() ? "" : String.format(Locale.ROOT, "%.1f", Double.parseDouble(rate));
    }
}
