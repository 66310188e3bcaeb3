package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.command.logs.StackTraces;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the details of one dead letter. */
@Command(name = "show", description = "Shows everything about one dead letter, with its stack trace from the logs.")
public final class DeadShowCommand extends DeviceShowCommand {

    private static final String STACK_TRACE = "stackTrace";

    @Parameters(paramLabel = "ID", description = "Id of the kanban.")
    private String id = "";

    @Override
    protected Json fetch(AionApi api) {
        String path = "/api/dead/" + AionApi.urlEncode(id);
        return FleetResponses.callOnOwner(api, deviceOption, path, owner -> withStackTrace(owner, owner.get(path)));
    }

    private Json withStackTrace(AionApi api, Json deadLetter) {
        try {
            String trace = StackTraces.find(api, deadLetter);
            return trace.isEmpty() ? deadLetter : deadLetter.with(STACK_TRACE, Json.of(trace.strip()));
        } catch (CommandFailedException e) {
            env().printErr("aionctl: could not search the logs for the stack trace: " + e.getMessage());
            return deadLetter;
        }
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        Map<String, Json> fields = new LinkedHashMap<>(response.fields());
        Json trace = fields.remove(STACK_TRACE);
        // Control characters in an exception's message must not reach the terminal.
        String traceText = trace == null ? "" : "\n" + trace.text().replaceAll("[\\p{Cc}&&[^\\n\\t]]", "");
        return (YamlWriter.write(new Json.Obj(fields)) + traceText).lines().toList();
    }
}
