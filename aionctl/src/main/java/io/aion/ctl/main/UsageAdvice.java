package io.aion.ctl.main;

import static java.util.Map.entry;

import io.aion.services.Spelling;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Builds the messages and hints for usage errors. Replaces picocli's suggestions, which compare letter pairs and would
 * suggest {@code rollback} for {@code kill}.
 */
final class UsageAdvice {

    /**
     * Destructive commands, subcommands and options. They are never offered as spelling corrections, because users
     * paste suggestions without reading them.
     */
    private static final Set<String> NEVER_SUGGESTED = Set.of(
            "apply",
            "rollback",
            "restart",
            "restore",
            "replay",
            "forget",
            "drain",
            "erase",
            "person",
            "service",
            "again",
            "drop",
            "resend",
            "now",
            "cancel",
            "pause",
            "promote",
            "remove",
            "--yes",
            "--all");

    private static final String APPLY_HINT_SUFFIX = " in services.yml, then: aionctl apply -f services.yml";
    private static final String STOP_HINT = "to stop a microservice, remove it" + APPLY_HINT_SUFFIX;
    private static final String START_HINT =
            "to start a microservice with AION, add 'startup: yes'" + APPLY_HINT_SUFFIX;
    private static final String ADD_HINT =
            "add the microservice" + APPLY_HINT_SUFFIX + ". 'aionctl new service' generates a new microservice";
    private static final String EXEC_HINT =
            "use 'kubectl exec' for a microservice in a Kubernetes pod, or a normal shell for a local process. 'aionctl describe NAME' shows where the microservice runs";
    private static final String RELOAD_HINT = "AION reloads services.yml automatically when the file changes";
    private static final String EDIT_HINT =
            "use the editor of the web page (aionctl web), or change your services.yml and apply it";

    /** Hints for commands of kubectl, docker and systemctl that aionctl does not have. */
    private static final Map<String, String> COMMAND_HINTS = Map.ofEntries(
            entry(
                    "kill",
                    "'aionctl restart NAME' restarts a microservice. To stop it permanently, remove it"
                            + APPLY_HINT_SUFFIX),
            entry("stop", STOP_HINT),
            entry("delete", STOP_HINT),
            entry("rm", STOP_HINT),
            entry("remove", STOP_HINT),
            entry("disable", STOP_HINT),
            entry("pause", STOP_HINT + ". Its kanban stay in its queue"),
            entry(
                    "down",
                    "to stop AION itself, press Ctrl-C under 'make run' or 'aion run', or use: sudo systemctl stop aion"),
            entry("up", "to start AION itself, use 'make run', 'aion run', or: sudo systemctl start aion"),
            entry("start", START_HINT),
            entry("enable", START_HINT),
            entry("create", ADD_HINT),
            entry("run", ADD_HINT),
            entry("scale", "change 'scale'" + APPLY_HINT_SUFFIX),
            entry("edit", EDIT_HINT),
            entry("set", EDIT_HINT),
            entry("patch", EDIT_HINT),
            entry("reload", RELOAD_HINT),
            entry("daemon-reload", RELOAD_HINT),
            entry("exec", EXEC_HINT),
            entry("attach", "'aionctl logs -f NAME' streams the output of a microservice"),
            entry("is-active", "'aionctl get services NAME' shows the state of a microservice"),
            entry("get nodes", "'aionctl get devices' lists the other devices"),
            entry("get secrets", "secrets are files in AION_HOME/secrets, and AION never shows them"),
            entry("get logs", "use: aionctl logs NAME"));

    private static final String TIMESTAMPS_HINT = "the Logs page (aionctl web) shows the time of each line";
    private static final String NAMESPACE_HINT = "add a namespace after the option, such as prj";

    /** Hints for options of kubectl, docker and journalctl. A key is an option, optionally preceded by its command. */
    private static final Map<String, String> OPTION_HINTS = Map.of(
            "logs --timestamps", TIMESTAMPS_HINT,
            "logs -t", TIMESTAMPS_HINT,
            "logs -u", "give the name without this option: aionctl logs NAME",
            "rollback --to-revision",
                    "omit this option: aionctl rollback REVISION. 'aionctl get revisions' lists the revisions",
            "-n", NAMESPACE_HINT,
            "--namespace", NAMESPACE_HINT,
            "--context", "-n NAMESPACE uses kubectl's current context");

    private UsageAdvice() {}

    /** Returns the lines to print for a usage error. */
    static List<String> linesFor(ParameterException error) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        String help = "see: " + command.qualifiedName() + " --help";
        if (!(error instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return List.of("aionctl: " + error.getMessage(), help);
        }
        String word = unmatched.getUnmatched().getFirst();
        // The parent commands without "aionctl", such as "get ". Empty at the top level.
        String prefix = (command.qualifiedName() + " ").substring("aionctl ".length());
        if (word.startsWith("-")) {
            String option = word.replaceFirst("=.*", "");
            Optional<String> advice = Optional.ofNullable(
                            OPTION_HINTS.getOrDefault(prefix + option, OPTION_HINTS.get(option)))
                    .or(() -> nearest(option, longOptions(command))
                            .map(suggestion -> "did you mean " + suggestion + "?"));
            return formatError("'" + command.qualifiedName() + "' has no option '" + option + "'", advice, help);
        }
        if (command.subcommands().isEmpty()) {
            return List.of(
                    "aionctl: '" + command.qualifiedName() + "' does not take the argument '" + word + "'", help);
        }
        Collection<String> names = command.subcommands().keySet();
        Optional<String> advice = Optional.ofNullable(COMMAND_HINTS.get(prefix + word))
                .or(() -> nearest(word, names).map(suggestion -> "did you mean: aionctl " + prefix + suggestion + "?"));
        return formatError(
                "there is no command '" + prefix + word + "'",
                advice,
                "the commands are: " + String.join(", ", names) + "\n" + help);
    }

    private static List<String> formatError(String problem, Optional<String> advice, String fallback) {
        return advice.map(text -> List.of("aionctl: " + problem + "; " + text))
                .orElse(List.of("aionctl: " + problem, fallback));
    }

    /**
     * Returns the word that the user has probably misspelt, or abbreviated to at least three letters. Returns empty if
     * there is no such word, or if it is in {@link #NEVER_SUGGESTED}.
     */
    private static Optional<String> nearest(String input, Collection<String> words) {
        return Spelling.nearest(input, words)
                .or(() -> words.stream()
                        .filter(word -> input.length() >= 3 && word.startsWith(input))
                        .findFirst())
                .filter(word -> !NEVER_SUGGESTED.contains(word));
    }

    private static List<String> longOptions(CommandSpec command) {
        return command.options().stream()
                .map(CommandLine.Model.OptionSpec::longestName)
                .toList();
    }
}
