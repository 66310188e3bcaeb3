package io.aion.ctl.main;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.RootCommand;
import io.aion.ctl.command.alarm.GetAlarmsCommand;
import io.aion.ctl.command.alarm.RuleActionCommand;
import io.aion.ctl.command.backup.BackupCommand;
import io.aion.ctl.command.backup.RestoreCommand;
import io.aion.ctl.command.data.EraseAgainCommand;
import io.aion.ctl.command.data.ErasePersonCommand;
import io.aion.ctl.command.data.EraseServiceCommand;
import io.aion.ctl.command.data.GetAuditCommand;
import io.aion.ctl.command.data.GetErasuresCommand;
import io.aion.ctl.command.data.GetSweepsCommand;
import io.aion.ctl.command.data.KeepCommand;
import io.aion.ctl.command.data.SweepNowCommand;
import io.aion.ctl.command.data.SweepPlanCommand;
import io.aion.ctl.command.file.ApplyCommand;
import io.aion.ctl.command.file.CheckCommand;
import io.aion.ctl.command.file.DiffCommand;
import io.aion.ctl.command.file.GetFileCommand;
import io.aion.ctl.command.file.GetRevisionsCommand;
import io.aion.ctl.command.file.NewServiceCommand;
import io.aion.ctl.command.file.RollbackCommand;
import io.aion.ctl.command.fleet.DeviceAdmitCommand;
import io.aion.ctl.command.fleet.DeviceAllowCommand;
import io.aion.ctl.command.fleet.DeviceInviteCommand;
import io.aion.ctl.command.fleet.DeviceJoinCommand;
import io.aion.ctl.command.fleet.DeviceRemoveCommand;
import io.aion.ctl.command.fleet.GetDevicesCommand;
import io.aion.ctl.command.fleet.GetTransfersCommand;
import io.aion.ctl.command.fleet.TransferCancelCommand;
import io.aion.ctl.command.fleet.TransferPauseCommand;
import io.aion.ctl.command.fleet.WorkerHoldCommand;
import io.aion.ctl.command.kanban.DeadChangeCommand;
import io.aion.ctl.command.kanban.DeadListCommand;
import io.aion.ctl.command.kanban.DeadShowCommand;
import io.aion.ctl.command.kanban.GetKanbanCommand;
import io.aion.ctl.command.kanban.SendCommand;
import io.aion.ctl.command.kanban.TraceCommand;
import io.aion.ctl.command.logs.GetPicksCommand;
import io.aion.ctl.command.logs.LogsCommand;
import io.aion.ctl.command.rollout.RolloutControlCommand;
import io.aion.ctl.command.rollout.RolloutFirstCommand;
import io.aion.ctl.command.rollout.RolloutStatusCommand;
import io.aion.ctl.command.service.DescribeCommand;
import io.aion.ctl.command.service.DrainCommand;
import io.aion.ctl.command.service.EnvCommand;
import io.aion.ctl.command.service.ExplainCommand;
import io.aion.ctl.command.service.GetHealthCommand;
import io.aion.ctl.command.service.GetOwnPodsCommand;
import io.aion.ctl.command.service.GetQueuesCommand;
import io.aion.ctl.command.service.GetServicesCommand;
import io.aion.ctl.command.service.RestartCommand;
import io.aion.ctl.command.service.StateCommand;
import io.aion.ctl.command.service.TopCommand;
import io.aion.ctl.command.trial.ReplayCommand;
import io.aion.ctl.command.trial.TestCommand;
import io.aion.ctl.command.trial.TryCommand;
import io.aion.ctl.command.web.WebCommand;
import io.aion.ctl.command.web.WebUserAddCommand;
import io.aion.ctl.command.web.WebUserListCommand;
import io.aion.ctl.command.web.WebUserRemoveCommand;
import io.aion.text.TimeSpans;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.TypeConversionException;

/** Builds the tree of all commands, runs one, and handles usage errors and failures. */
public final class CommandTree {

    private static final int HELP_WIDTH = 100;

    /** The character that Java substitutes for an undecodable byte. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    /** A command's full name, such as {@code get services}, and its class or specification for picocli. */
    private record Entry(String name, Supplier<Object> definition) {}

    /** All commands, in the order of the help. */
    private static final List<Entry> COMMANDS = List.of(
            command("check", CheckCommand.class),
            command("test", TestCommand.class),
            command("try", TryCommand.class),
            command("apply", ApplyCommand.class),
            command("diff", DiffCommand.class),
            command("rollback", RollbackCommand.class),
            group(
                    "rollout",
                    "Monitors and controls the roll-out of a change to the workers. 'rollout undo' reverts the change.",
                    "undo",
                    "history",
                    "restart"),
            command("rollout status", RolloutStatusCommand.class),
            command("rollout pause", RolloutControlCommand.Pause.class),
            command("rollout resume", RolloutControlCommand.Resume.class),
            command("rollout promote", RolloutControlCommand.Promote.class),
            command("rollout first", RolloutFirstCommand.class),
            group("get", "Lists services, queues, kanban, alarms, health alerts, devices and other resources."),
            command("get services", GetServicesCommand.class),
            command("get queues", GetQueuesCommand.class),
            command("get kanban", GetKanbanCommand.class),
            command("get alarms", GetAlarmsCommand.class),
            command("get devices", GetDevicesCommand.class),
            command("get transfers", GetTransfersCommand.class),
            command("get file", GetFileCommand.class),
            command("get revisions", GetRevisionsCommand.class),
            command("get sweeps", GetSweepsCommand.class),
            command("get picks", GetPicksCommand.class),
            command("get audit", GetAuditCommand.class),
            command("get health", GetHealthCommand.class),
            command("get own-pods", GetOwnPodsCommand.class),
            command("get erasures", GetErasuresCommand.class),
            command("describe", DescribeCommand.class),
            command("explain", ExplainCommand.class),
            command("restart", RestartCommand.class),
            command("state", StateCommand.class),
            command("env", EnvCommand.class),
            command("trace", TraceCommand.class),
            command("logs", LogsCommand.class),
            command("send", SendCommand.class),
            command("replay", ReplayCommand.class),
            group("dead", "Manages dead letters: kanban that failed ('dead') or had no receiver ('unrouted')."),
            command("dead list", DeadListCommand.class),
            command("dead show", DeadShowCommand.class),
            command("dead resend", DeadChangeCommand.Resend.class),
            command("dead drop", DeadChangeCommand.Drop.class),
            group("alarm", "Acknowledges an alarm, or shelves (suppresses) it for a time."),
            command("alarm seen", RuleActionCommand.Seen.class),
            command("alarm shelve", RuleActionCommand.Shelve.class),
            command("alarm unshelve", RuleActionCommand.Unshelve.class),
            command("forget", RuleActionCommand.Forget.class),
            command("drain", DrainCommand.class),
            group("sweep", "Shows which files the data-sweeper would delete, or runs the cleanup now."),
            command("sweep plan", SweepPlanCommand.class),
            command("sweep now", SweepNowCommand.class),
            command("keep", KeepCommand.class),
            group(
                    "device",
                    "Pairs devices so that they can exchange kanban, sets their permissions, and manages workers."),
            command("device invite", DeviceInviteCommand.class),
            command("device join", DeviceJoinCommand.class),
            command("device admit", DeviceAdmitCommand.class),
            command("device allow", DeviceAllowCommand.class),
            command("device hold", WorkerHoldCommand.Hold.class),
            command("device release", WorkerHoldCommand.Release.class),
            command("device remove", DeviceRemoveCommand.class),
            group("transfer", "Pauses or resumes sending to another device, or cancels a file transfer."),
            command("transfer pause", TransferPauseCommand.Pause.class),
            command("transfer resume", TransferPauseCommand.Resume.class),
            command("transfer cancel", TransferCancelCommand.class),
            group("erase", "Permanently erases personal data, by person or by microservice and time range."),
            command("erase person", ErasePersonCommand.class),
            command("erase service", EraseServiceCommand.class),
            command("erase again", EraseAgainCommand.class),
            command("backup", BackupCommand.class),
            command("restore", RestoreCommand.class),
            command("top", TopCommand.class),
            command("web", WebCommand.class),
            group("web user", "Manages the users who may open the web page from other machines."),
            command("web user add", WebUserAddCommand.class),
            command("web user list", WebUserListCommand.class),
            command("web user remove", WebUserRemoveCommand.class),
            group("new", "Creates a new microservice."),
            command("new service", NewServiceCommand.class),
            command("completion", CompletionCommand.class));

    private CommandTree() {}

    /** Runs a command line, and returns its exit code. */
    public static int execute(Env env, String... rawArgs) {
        for (String word : rawArgs) {
            if (word.indexOf(REPLACEMENT_CHARACTER) >= 0) {
                env.printErr("aionctl: '" + word + "' is not UTF-8; set your terminal to UTF-8, and LC_ALL to C.UTF-8");
                return ExitCode.USAGE.code();
            }
        }
        NamespaceOption namespace = NamespaceOption.extract(env, rawArgs);
        String[] args = CommandAliases.canonicalize(namespace.remainingArgs().toArray(String[]::new));
        CommandLine commandLine = build(namespace.env(), args);
        return commandLine.execute(CommandAliases.escapeAtFiles(commandLine, args));
    }

    /**
     * Builds only the part of the command tree that the arguments need. Building the whole tree would take most of the
     * run time, because picocli inspects each command class by reflection. Without arguments, it builds the whole
     * tree.
     */
    public static CommandLine build(Env env, String... args) {
        return configure(env, withSubcommands(new RootCommand(env), "", List.of(args)));
    }

    /** Adds the subcommand that the first argument names, or else all subcommands. */
    private static CommandLine withSubcommands(Object command, String prefix, List<String> args) {
        CommandLine commandLine = new CommandLine(command);
        List<Entry> named = subcommands(prefix)
                .filter(entry -> !args.isEmpty() && entry.name().equals(prefix + args.getFirst()))
                .toList();
        List<String> rest = named.isEmpty() ? List.of() : args.subList(1, args.size());
        for (Entry entry : named.isEmpty() ? subcommands(prefix).toList() : named) {
            String word = entry.name().substring(prefix.length());
            commandLine.addSubcommand(word, withSubcommands(entry.definition().get(), entry.name() + " ", rest));
        }
        return commandLine;
    }

    /** Returns the direct subcommands. The prefix is empty, or a command's full name and a space. */
    private static Stream<Entry> subcommands(String prefix) {
        return COMMANDS.stream()
                .filter(entry -> entry.name().startsWith(prefix) && entry.name().indexOf(' ', prefix.length()) < 0);
    }

    private static Entry command(String name, Class<?> type) {
        return new Entry(name, () -> type);
    }

    private static Entry group(String name, String description, String... aliases) {
        return new Entry(name, () -> CommandGroup.of(description, aliases));
    }

    private static CommandLine configure(Env env, CommandLine commandLine) {
        commandLine.registerConverter(Duration.class, CommandTree::parseDuration);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setUsageHelpWidth(HELP_WIDTH);
        commandLine.setUsageHelpAutoWidth(false);
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(env.errIsTerminal() ? Ansi.ON : Ansi.OFF));
        commandLine.setOut(new PrintWriter(env.out(), true, StandardCharsets.UTF_8));
        commandLine.setErr(new PrintWriter(env.err(), true, StandardCharsets.UTF_8));
        commandLine.setExitCodeExceptionMapper(e ->
                e instanceof CommandFailedException failure ? failure.exitCode().code() : ExitCode.FAILED.code());
        commandLine.setParameterExceptionHandler((e, args) -> {
            UsageAdvice.linesFor(e).forEach(env::printErr);
            return ExitCode.USAGE.code();
        });
        commandLine.setExecutionExceptionHandler((e, command, parsed) -> {
            CommandFailedException failure = e instanceof CommandFailedException expected
                    ? expected
                    : CommandFailedException.failed("internal error in aionctl: " + e);
            if (failure.getMessage() != null && !failure.getMessage().isEmpty()) {
                env.printErr("aionctl: " + failure.getMessage());
            }
            return failure.exitCode().code();
        });
        return commandLine;
    }

    /** Parses durations such as {@code 500ms}, {@code 20s}, {@code 5m} and {@code 2h}. A plain number means seconds. */
    private static Duration parseDuration(String text) {
        return TimeSpans.tryParse(text, "s")
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not a valid duration. Use a value such as 500ms, 20s, 5m or 2h"));
    }
}
