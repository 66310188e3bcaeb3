package io.aion.ctl.command.alarm;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Sends an operator's action to a rule, which is a built-in microservice such as an alarm. The subcommand's name is the
 * last segment of the request path.
 */
@Command
public abstract class RuleActionCommand extends AionCommand {

    @Parameters(index = "0", paramLabel = "RULE", description = "Name of the rule.")
    private String rule = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description =
                    "If the rule groups kanban by a field ('by'): the field value to act on, such as a machine's name.")
    private @Nullable String value;

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    /** Adds the fields that are specific to this action to the request. */
    Json withActionFields(Json request) {
        return request;
    }

    @Override
    protected ExitCode run(AionApi api) {
        String action = spec.name();
        // "service" is the rule's name. "value" selects one of the items that the rule monitors, such as a machine.
        Json request = Json.NULL.with("service", rule).with("value", value == null ? Json.NULL : Json.of(value));
        deviceOption.targetApi(api).send("POST", "/api/board/alarms/" + action, withActionFields(request));
        env().println("sent to " + rule + ": " + action + (value == null ? "" : " " + value));
        return ExitCode.OK;
    }

    /** Acknowledges an alarm. */
    @Command(name = "seen", description = "Acknowledges an alarm.")
    public static final class Seen extends RuleActionCommand {}

    /** Suppresses an alarm for a limited time. */
    @Command(
            name = "shelve",
            description =
                    "Suppresses an alarm for a time. If its condition still holds afterwards, it is raised again.")
    public static final class Shelve extends RuleActionCommand {

        @Option(
                names = "--for",
                required = true,
                paramLabel = "TIME",
                description = "How long to suppress the alarm, such as 30m or 8h; at most 30d.")
        private String duration = "";

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Reason for shelving the alarm. Other users can see it.")
        private String reason = "";

        @Override
        Json withActionFields(Json request) {
            return request.with("duration", duration).with("reason", reason);
        }
    }

    /** Ends the suppression of an alarm. */
    @Command(name = "unshelve", description = "Stops suppressing a shelved alarm now.")
    public static final class Unshelve extends RuleActionCommand {}

    /** Deletes a rule's state for one item. */
    @Command(
            name = "forget",
            description = "Deletes a rule's state (alarm, stored field values, open time windows) for one"
                    + " value of its 'by' field, such as a removed machine.")
    public static final class Forget extends RuleActionCommand {}
}
