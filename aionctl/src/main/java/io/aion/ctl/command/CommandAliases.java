package io.aion.ctl.command;

import static java.util.Map.entry;

import io.aion.ctl.CommandFailedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Translates aliases, such as the commands of kubectl and docker, into aionctl's own command line. */
public final class CommandAliases {

    /** Resource kinds that are accepted as synonyms for a microservice. */
    private static final Set<String> SERVICE_KINDS = Set.of(
            "service",
            "services",
            "svc",
            "microservice",
            "microservices",
            "po",
            "pod",
            "pods",
            "deploy",
            "deployment",
            "deployments",
            "deployment.apps",
            "sts",
            "statefulset",
            "statefulsets",
            "job",
            "jobs",
            "container",
            "containers");

    /**
     * Maps singular forms and kubectl's resource kinds to the subcommands of {@code get}. The subcommand {@code picks}
     * lists important log lines.
     */
    private static final Map<String, String> GET_SUBCOMMANDS = Map.of(
            "all", "services",
            "queue", "queues",
            "device", "devices",
            "revision", "revisions",
            "ev", "picks",
            "event", "picks",
            "events", "picks",
            "cm", "file",
            "configmap", "file",
            "configmaps", "file");

    /**
     * Maps commands of kubectl, docker and systemctl to aionctl's. A modifying command is listed only if aionctl has an
     * exact equivalent. {@code UsageAdvice} has hints for the others.
     */
    private static final Map<String, String> COMMAND_ALIASES = Map.ofEntries(
            entry("ps", "get services"),
            entry("ls", "get services"),
            entry("list", "get services"),
            entry("list-units", "get services"),
            entry("status", "get services"),
            entry("rollout status", "get services"),
            entry("rollout history", "get revisions"),
            entry("history", "get revisions"),
            entry("rollout undo", "rollback"),
            entry("rollout restart", "restart"),
            entry("validate", "apply --dry-run"),
            entry("check", "apply --dry-run"),
            entry("lint", "apply --dry-run"),
            entry("events", "get picks"),
            entry("config", "get file"),
            entry("config view", "get file"),
            entry("cat", "get file"),
            entry("inspect", "describe"),
            entry("show", "describe"),
            entry("log", "logs"),
            entry("stats", "top"),
            entry("top pod", "top"),
            entry("top pods", "top"),
            entry("dead ls", "dead list"),
            entry("get dead", "dead list"),
            entry("version", "--version"));

    private CommandAliases() {}

    /**
     * Rewrites arguments such as {@code help get services}, {@code ls} or {@code get deployment/a} to their canonical
     * form.
     */
    public static String[] canonicalize(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (words.isEmpty()) {
            return args;
        }
        if (words.getFirst().equals("help")) {
            words.removeFirst();
            words.removeIf(word -> word.startsWith("-"));
            words.add("--help");
        }
        expandAlias(words);
        words.replaceAll(word -> word.matches("--dry-run=(client|server)") ? "--dry-run" : word);
        switch (words.getFirst()) {
            case "get" -> rewriteGet(words);
            case "apply", "diff" -> addFileOption(words);
            case "explain", "logs", "restart" -> {
                // Drop the kind before the name: `logs service NAME` becomes `logs NAME`.
                if (words.size() > 2
                        && isServiceKind(words.get(1))
                        && !words.get(2).startsWith("-")) {
                    words.remove(1);
                }
            }
            default -> {}
        }
        return words.toArray(String[]::new);
    }

    private static void expandAlias(List<String> words) {
        // Without a microservice's name, `rollout status` is aionctl's own command and not an alias.
        if (String.join(" ", words).matches("rollout status( -.*)?")) {
            return;
        }
        // aionctl also has a real `check` command, which accepts the arguments in this pattern. With any other option,
        // such as --url, `check` is an alias of `apply --dry-run`.
        if (words.getFirst().equals("check")
                && words.stream()
                        .allMatch(word -> word.matches("[^-].*|-|-f.*|--file.*|--rows|-h|--help|-V|--version"))) {
            return;
        }
        // Try a two-word alias before a one-word alias.
        for (int length = Math.min(2, words.size()); length > 0; length--) {
            String canonical = COMMAND_ALIASES.get(String.join(" ", words.subList(0, length)));
            if (canonical != null) {
                boolean mayHaveKind = Set.of("rollout", "ls", "list").contains(words.getFirst());
                words.subList(0, length).clear();
                // Drop the kind in `rollout status deployment NAME` and `ls services`.
                if (mayHaveKind
                        && canonical.equals("get services")
                        && !words.isEmpty()
                        && isServiceKind(words.getFirst())) {
                    words.removeFirst();
                }
                words.addAll(0, List.of(canonical.split(" ")));
                return;
            }
        }
    }

    private static void rewriteGet(List<String> words) {
        if (words.size() < 2) {
            return;
        }
        String[] kindAndName = words.get(1).split("/", 2);
        String kind = isServiceKind(kindAndName[0])
                ? "services"
                : GET_SUBCOMMANDS.getOrDefault(kindAndName[0], kindAndName[0]);
        if (!GET_SUBCOMMANDS.containsValue(kind)) {
            return;
        }
        words.set(1, kind);
        if (kindAndName.length == 2) {
            words.add(2, kindAndName[1]);
        }
        List<String> arguments = words.subList(2, words.size());
        if (kind.equals("services")) {
            // Ignore options such as the one in `ps -a`, because the list is always complete.
            arguments.removeIf(Set.of("-a", "--all", "-A", "--all-namespaces")::contains);
            arguments.replaceAll(CommandAliases::withoutKind);
        } else if (kind.equals("revisions")) {
            // Ignore the name in `rollout history deployment/a`, because a revision covers the whole file.
            arguments.removeIf(word -> !withoutKind(word).equals(word));
        }
    }

    /** Inserts the missing {@code -f} in {@code apply FILE} and {@code apply --dry-run FILE}. */
    private static void addFileOption(List<String> words) {
        int fileIndex = words.size() > 1 && words.get(1).equals("--dry-run") ? 2 : 1;
        if (words.size() > fileIndex
                && (words.get(fileIndex).equals("-") || !words.get(fileIndex).startsWith("-"))) {
            words.add(fileIndex, "-f");
        }
    }

    /** Returns whether a word is a synonym for "microservice", such as {@code svc} or {@code pod}. */
    public static boolean isServiceKind(String word) {
        return SERVICE_KINDS.contains(word);
    }

    /**
     * Returns the microservice's name from {@code NAME} or {@code service/NAME}.
     *
     * @throws CommandFailedException if the name is empty or has any other prefix, because the server would reject the
     *     slash without an explanation
     */
    public static String serviceName(String word) {
        String name = withoutKind(word);
        if (name.contains("/") || name.isEmpty()) {
            throw CommandFailedException.usage(
                    "'" + word + "' is not a microservice name; 'aionctl get services' lists the names");
        }
        return name;
    }

    /** Removes a prefix such as {@code service/} from a word. */
    public static String withoutKind(String word) {
        int slash = word.indexOf('/');
        return slash > 0 && isServiceKind(word.substring(0, slash)) ? word.substring(slash + 1) : word;
    }

    /**
     * Escapes an option value {@code @FILE} by doubling the {@code @}. Otherwise picocli would expand it as an argument
     * file.
     */
    public static String[] escapeAtFiles(CommandLine commandLine, String... args) {
        String[] escaped = args.clone();
        CommandLine command = commandLine;
        for (int i = 0; i < args.length; i++) {
            if (i > 0 && args[i].startsWith("@") && takesValue(command.getCommandSpec(), args[i - 1])) {
                escaped[i] = "@" + args[i];
            }
            command = Objects.requireNonNullElse(command.getSubcommands().get(args[i]), command);
        }
        return escaped;
    }

    private static boolean takesValue(CommandSpec command, String word) {
        OptionSpec option = command.findOption(word);
        return option != null
                && Arrays.asList(option.names()).contains(word)
                && option.arity().max() > 0;
    }
}
