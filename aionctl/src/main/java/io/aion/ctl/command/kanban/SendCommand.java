package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.InputFile;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a kanban to a microservice. */
@Command(
        name = "send",
        description = "Sends a new kanban to a microservice. The kanban gets a new flow id for 'aionctl trace'.")
public final class SendCommand extends AionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    private String service = "";

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Instance number. Default: ${DEFAULT-VALUE}.")
    private int instanceNumber = 1;

    @Option(
            names = {"-m", "--metadata"},
            paramLabel = "JSON",
            description = "Metadata as a JSON object; '@FILE' reads it from a file, and '-' from standard input.")
    private String metadata = "{}";

    @Option(
            names = "--file",
            paramLabel = "PATH",
            description = "Adds a file path to the kanban's fileList. May be repeated.")
    private List<String> files = new ArrayList<>();

    @Option(names = "--data-path", paramLabel = "PATH", description = "The kanban's dataPath.")
    private @Nullable String dataPath;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Override
    protected ExitCode run(AionApi api) {
        Json kanban = Json.NULL;
        if (!files.isEmpty()) {
            kanban = kanban.with(
                    "fileList", new Json.Arr(files.stream().map(Json::of).toList()));
        }
        if (dataPath != null) {
            kanban = kanban.with("dataPath", dataPath);
        }
        kanban = kanban.with("metadata", parseMetadata());
        String path = "/api/services/" + AionApi.urlEncode(CommandAliases.serviceName(service)) + "/" + instanceNumber
                + "/kanban";
        Json response = api.send("POST", path, kanban);
        output.show(
                env(),
                response,
                width -> new Table(List.of(response))
                        .column("ID", "id")
                        .column("FLOW", "flow")
                        .lines(width));
        return ExitCode.OK;
    }

    private Json parseMetadata() {
        try {
            Json json = JsonReader.read(readMetadataText());
            if (!(json instanceof Json.Obj)) {
                throw CommandFailedException.usage("--metadata must be a JSON object, such as '{\"load\": 1}'");
            }
            return json;
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("--metadata is not JSON: " + e.getMessage());
        }
    }

    private String readMetadataText() {
        if (!metadata.equals("-") && !metadata.startsWith("@")) {
            return metadata;
        }
        String text = InputFile.read(env(), metadata.equals("-") ? "-" : metadata.substring(1), ExitCode.USAGE);
        // Remove the byte order mark that some editors write.
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
