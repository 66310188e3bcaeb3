package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.command.TimeArguments;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.RouteText;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import io.aion.ctl.trial.compare.FindingsCollector;
import io.aion.ctl.trial.recording.LogRangeReader;
import io.aion.ctl.trial.recording.RecordingWriter;
import io.aion.services.split.OfflineFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists or exports kanban from the log. */
@Command(
        name = "kanban",
        description = "Lists the kanban that microservices have output, from the kanban log, newest first.")
public final class GetKanbanCommand extends DeviceShowCommand {

    /** The terminal width from which all columns are shown. */
    private static final int WIDE_TERMINAL_WIDTH = 150;
    /** The maximum number of kanban in one response. */
    private static final int MAX_LIMIT = 1_000;

    @Option(
            names = "--flow",
            paramLabel = "FLOW",
            description = "Lists only the kanban with this flow id (an initial kanban and all kanban derived from it).")
    private @Nullable String flow;

    @Option(
            names = "--service",
            paramLabel = "SERVICE",
            description = "Lists only the kanban that this microservice has output.")
    private @Nullable String service;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Lists only kanban since this time (2026-01-31T10:20:30Z) or age (90s, 15m, 2h, 7d).")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "Lists only kanban before this time or age.")
    private @Nullable String to;

    @Option(
            names = "--meta",
            paramLabel = "PATH=VALUE",
            description =
                    "Lists only kanban with this value in the metadata, such as result.class=bolt. May be repeated.")
    private Map<String, String> metadataFilters = new LinkedHashMap<>();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of kanban to list, up to 1000. Default: ${DEFAULT-VALUE}.")
    private int limit = 50;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description =
                    "Writes all matching kanban to this file, oldest first and without a limit: as CSV if its name ends with .csv,"
                            + " else as JSON Lines, which 'test' and 'try' read.")
    private @Nullable Path saveFile;

    @Option(
            names = "--files",
            description = "With --save: also copies the files attached to the kanban into the folder FILE.files.")
    private boolean withFiles;

    @Override
    protected ExitCode run(AionApi api) {
        if (saveFile != null) {
            saveRecording(api, saveFile);
            return ExitCode.OK;
        }
        if (withFiles) {
            throw CommandFailedException.usage("--files needs --save FILE");
        }
        return super.run(api);
    }

    @Override
    protected Json fetch(AionApi api) {
        Map<String, String> query = filterParameters(from, to);
        query.put("limit", Integer.toString(limit));
        return LogLagNote.queryLog(deviceOption.targetApi(api), "/api/kanban?" + queryString(query));
    }

    /** Exports all matching kanban to a file, which is called a recording. */
    private void saveRecording(AionApi api, Path file) {
        // Omit the time range, because the reader takes it as separate arguments.
        Map<String, String> query = filterParameters(null, null);
        Instant now = env().now();
        LogRangeReader reader = new LogRangeReader(
                deviceOption.targetApi(api),
                query.isEmpty() ? "" : "&" + queryString(query),
                from == null ? Instant.EPOCH : TimeArguments.parse("--from", from, now),
                to == null ? now : TimeArguments.parse("--to", to, now));
        byte[] servicesYml = api.getText("/api/file", false).getBytes(StandardCharsets.UTF_8);
        RecordingWriter writer = new RecordingWriter(reader, file, withFiles);
        writer.write();
        env().printErr("saved " + FindingsCollector.formatCount(writer.writtenCount()) + " kanban to " + file);
        if (writer.skippedCount() > 0) {
            env().printErr(FindingsCollector.formatCount(writer.skippedCount())
                    + " more kanban were skipped, because their files no longer exist");
        }
        PersonalDataNote.print(
                env(),
                OfflineFile.readAccepted(servicesYml, "services.yml", Set.of())
                        .splitFile()
                        .overview(),
                writer.senders());
        if (!warning(api).isEmpty()) {
            env().printErr(warning(api));
        }
    }

    private Map<String, String> filterParameters(@Nullable String fromTime, @Nullable String toTime) {
        Map<String, String> query = new LinkedHashMap<>();
        putIfSet(query, "flow", flow);
        putIfSet(query, "service", service == null ? null : CommandAliases.serviceName(service));
        putIfSet(query, "from", fromTime);
        putIfSet(query, "to", toTime);
        metadataFilters.forEach((path, value) -> query.put("meta." + path, value));
        return query;
    }

    private static String queryString(Map<String, String> query) {
        return query.entrySet().stream()
                .map(entry -> AionApi.urlEncode(entry.getKey()) + "=" + AionApi.urlEncode(entry.getValue()))
                .collect(Collectors.joining("&"));
    }

    @Override
    public String warning(AionApi api) {
        return LogLagNote.fetch(deviceOption.targetApi(api));
    }

    @Override
    public String note(Json response) {
        String oldest = response.text("oldest");
        String retentionNote =
                oldest.isEmpty() ? "" : "the log reaches back " + TimeText.age(oldest, env().now()) + ", to " + oldest;
        return Stream.of(olderMatchesNote(response), retentionNote)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private String olderMatchesNote(Json response) {
        return response.at("complete") instanceof Json.Bool(boolean complete) && !complete
                ? "older matching kanban are not shown. To see them, use "
                        + (limit < MAX_LIMIT ? "a higher --limit or " : "")
                        + "an earlier --to. To export all matches, use --save FILE"
                : "";
    }

    @Override
    public List<String> formatLines(Json response, int width) {
        // In a header, ">" right-aligns the column, and "!" prevents truncation. NO is the instance number, and KEY is
        // the connection key.
        return new Table(response.items("kanban"))
                .column("AGE>", kanban -> TimeText.age(sentTime(kanban), env().now()))
                .column("SENT", GetKanbanCommand::sentTime)
                .column("SERVICE", "service")
                .column("NO>", "number")
                .column("KEY", RouteText::format)
                // "entered" and "left" are the times at which the microservice started and finished its work.
                .column(
                        "WORK MS>",
                        kanban -> TimeText.millis(TimeText.millisBetween(kanban.text("entered"), kanban.text("left"))))
                .column("FLOW!", "flow")
                .column("ID!", "id")
                .column("METADATA", GetKanbanCommand::metadataOrError)
                // A narrow table keeps the flow id, which `trace` needs.
                .keepColumnsIf(width >= WIDE_TERMINAL_WIDTH, "SENT", "NO>", "WORK MS>", "ID!")
                .keepColumnsIf(width < WIDE_TERMINAL_WIDTH, "AGE>")
                .lines(width);
    }

    /**
     * Returns the time at which the kanban was sent. A plain AMQP message has no send time. For such a message, returns
     * the time at which it was logged (the field {@code at}).
     */
    private static String sentTime(Json kanban) {
        return kanban.text(kanban.at("sent").isNull() ? "at" : "sent");
    }

    /** Returns the metadata or, for an invalid kanban, the error in the JSON field "bad". */
    private static String metadataOrError(Json kanban) {
        String error = kanban.text("bad");
        return error.isEmpty() ? kanban.text("metadata") : error;
    }

    private static void putIfSet(Map<String, String> query, String key, @Nullable String value) {
        if (value != null) {
            query.put(key, value);
        }
    }
}
