package io.aion.ctl.main;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.Durations;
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
import io.aion.ctl.command.fleet.TransferResumeCommand;
import io.aion.ctl.command.fleet.WorkerHoldCommand;
import io.aion.ctl.command.kanban.DeadDropCommand;
import io.aion.ctl.command.kanban.DeadListCommand;
import io.aion.ctl.command.kanban.DeadResendCommand;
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
import io.aion.ctl.command.service.TopCommand;
import io.aion.ctl.command.trial.ReplayCommand;
import io.aion.ctl.command.trial.TestCommand;
import io.aion.ctl.command.trial.TryCommand;
import io.aion.ctl.command.web.WebCommand;
import io.aion.ctl.command.web.WebUserAddCommand;
import io.aion.ctl.command.web.WebUserListCommand;
import io.aion.ctl.command.web.WebUserRemoveCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Builds the tree of all commands, runs one, and handles usage errors and failures. */
public final class CommandTree {

    private static final int HELP_WIDTH = 100;

    /** The character that Java substitutes for an undecodable byte. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private static final List<String> TOP_LEVEL_COMMANDS = List.of(
            "check",
            "test",
            "try",
            "apply",
            "diff",
            "rollback",
            "rollout",
            "get",
            "describe",
            "explain",
            "restart",
            "env",
            "trace",
            "logs",
            "send",
            "replay",
            "dead",
            "alarm",
            "forget",
            "drain",
            "sweep",
            "keep",
            "device",
            "transfer",
            "erase",
            "backup",
            "restore",
            "top",
            "web",
            "new",
            "completion");

    /** The subcommands of each command that has any. */
    private static final Map<String, List<String>> SUBCOMMANDS = Map.ofEntries(
            Map.entry(
                    "get",
                    List.of(
                            "services",
                            "queues",
                            "kanban",
                            "alarms",
                            "devices",
                            "transfers",
                            "file",
                            "revisions",
                            "sweeps",
                            "picks",
                            "audit",
                            "health",
                            "own-pods",
                            "erasures")),
            Map.entry("rollout", List.of("status", "pause", "resume", "promote", "first")),
            Map.entry("dead", List.of("list", "show", "resend", "drop")),
            Map.entry("alarm", List.of("seen", "shelve", "unshelve")),
            Map.entry("sweep", List.of("plan", "now")),
            Map.entry("device", List.of("invite", "join", "admit", "allow", "hold", "release", "remove")),
            Map.entry("transfer", List.of("pause", "resume", "cancel")),
            Map.entry("erase", List.of("person", "service", "again")),
            Map.entry("web", List.of("user")),
            Map.entry("web user", List.of("add", "list", "remove")),
            Map.entry("new", List.of("service")));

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

    /** Builds the complete command tree. */
    public static CommandLine build(Env env) {
        return configure(env, withSubcommands(new RootCommand(env), "", TOP_LEVEL_COMMANDS));
    }

    /**
     * Builds only the part of the command tree that the arguments need. Building the whole tree would take most of the
     * run time, because picocli inspects each command class by reflection.
     */
    public static CommandLine build(Env env, String... args) {
        if (args.length == 0 || !TOP_LEVEL_COMMANDS.contains(args[0])) {
            return build(env);
        }
        List<String> subcommands = SUBCOMMANDS.getOrDefault(args[0], List.of());
        boolean hasKnownSubcommand = args.length > 1 && subcommands.contains(args[1]);
        CommandLine command = withSubcommands(
                createCommand(args[0]), args[0] + " ", hasKnownSubcommand ? List.of(args[1]) : subcommands);
        return configure(env, new CommandLine(new RootCommand(env)).addSubcommand(args[0], command));
    }

    private static CommandLine withSubcommands(Object command, String prefix, List<String> names) {
        CommandLine commandLine = new CommandLine(command);
        for (String name : names) {
            List<String> subcommands = SUBCOMMANDS.getOrDefault(prefix + name, List.of());
            commandLine.addSubcommand(
                    name, withSubcommands(createCommand(prefix + name), prefix + name + " ", subcommands));
        }
        return commandLine;
    }

    private static Object createCommand(String name) {
        return switch (name) {
            case "check" -> new CheckCommand();
            case "test" -> new TestCommand();
            case "try" -> new TryCommand();
            case "replay" -> new ReplayCommand();
            case "apply" -> new ApplyCommand();
            case "diff" -> new DiffCommand();
            case "rollback" -> new RollbackCommand();
            case "rollout" ->
                CommandGroup.of(
                        "Monitors and controls the roll-out of a change to the workers. 'rollout undo' reverts the change.",
                        "undo",
                        "history",
                        "restart");
            case "rollout status" -> new RolloutStatusCommand();
            case "rollout pause" -> new RolloutControlCommand.Pause();
            case "rollout resume" -> new RolloutControlCommand.Resume();
            case "rollout promote" -> new RolloutControlCommand.Promote();
            case "rollout first" -> new RolloutFirstCommand();
            case "get" ->
                CommandGroup.of("Lists services, queues, kanban, alarms, health alerts, devices and other resources.");
            case "get services" -> new GetServicesCommand();
            case "get queues" -> new GetQueuesCommand();
            case "get kanban" -> new GetKanbanCommand();
            case "get devices" -> new GetDevicesCommand();
            case "get transfers" -> new GetTransfersCommand();
            case "get file" -> new GetFileCommand();
            case "get revisions" -> new GetRevisionsCommand();
            case "get sweeps" -> new GetSweepsCommand();
            case "get picks" -> new GetPicksCommand();
            case "get own-pods" -> new GetOwnPodsCommand();
            case "get health" -> new GetHealthCommand();
            case "get audit" -> new GetAuditCommand();
            case "get erasures" -> new GetErasuresCommand();
            case "describe" -> new DescribeCommand();
            case "explain" -> new ExplainCommand();
            case "restart" -> new RestartCommand();
            case "env" -> new EnvCommand();
            case "trace" -> new TraceCommand();
            case "logs" -> new LogsCommand();
            case "send" -> new SendCommand();
            case "dead" ->
                CommandGroup.of("Manages dead letters: kanban that failed ('dead') or had no receiver ('unrouted').");
            case "dead list" -> new DeadListCommand();
            case "dead show" -> new DeadShowCommand();
            case "dead resend" -> new DeadResendCommand();
            case "dead drop" -> new DeadDropCommand();
            case "get alarms" -> new GetAlarmsCommand();
            case "alarm" -> CommandGroup.of("Acknowledges an alarm, or shelves (suppresses) it for a time.");
            case "alarm seen" -> new RuleActionCommand.Seen();
            case "alarm shelve" -> new RuleActionCommand.Shelve();
            case "alarm unshelve" -> new RuleActionCommand.Unshelve();
            case "forget" -> new RuleActionCommand.Forget();
            case "drain" -> new DrainCommand();
            case "sweep" ->
                CommandGroup.of("Shows which files the data-sweeper would delete, or runs the cleanup now.");
            case "sweep plan" -> new SweepPlanCommand();
            case "sweep now" -> new SweepNowCommand();
            case "keep" -> new KeepCommand();
            case "device" ->
                CommandGroup.of(
                        "Pairs devices so that they can exchange kanban, sets their permissions, and manages workers.");
            case "device invite" -> new DeviceInviteCommand();
            case "device join" -> new DeviceJoinCommand();
            case "device admit" -> new DeviceAdmitCommand();
            case "device allow" -> new DeviceAllowCommand();
            case "device hold" -> new WorkerHoldCommand.Hold();
            case "device release" -> new WorkerHoldCommand.Release();
            case "device remove" -> new DeviceRemoveCommand();
            case "transfer" ->
                CommandGroup.of("Pauses or resumes sending to another device, or cancels a file transfer.");
            case "transfer pause" -> new TransferPauseCommand();
            case "transfer resume" -> new TransferResumeCommand();
            case "transfer cancel" -> new TransferCancelCommand();
            case "erase" ->
                CommandGroup.of("Permanently erases personal data, by person or by microservice and time range.");
            case "erase person" -> new ErasePersonCommand();
            case "erase service" -> new EraseServiceCommand();
            case "erase again" -> new EraseAgainCommand();
            case "backup" -> new BackupCommand();
            case "restore" -> new RestoreCommand();
            case "top" -> new TopCommand();
            case "web" -> new WebCommand();
            case "web user" -> CommandGroup.of("Manages the users who may open the web page from other machines.");
            case "web user add" -> new WebUserAddCommand();
            case "web user list" -> new WebUserListCommand();
            case "web user remove" -> new WebUserRemoveCommand();
            case "new" -> CommandGroup.of("Creates a new microservice.");
            case "new service" -> new NewServiceCommand();
            case "completion" -> new CompletionCommand();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static CommandLine configure(Env env, CommandLine commandLine) {
        commandLine.registerConverter(Duration.class, Durations::parse);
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
}
