package io.aion.ctl.command;

import static java.util.Map.entry;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command line as people type it, in the words that the commands know. */
public final class CommandAliases {

    /** What people call a microservice or its instances. */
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

    /** Singular forms, and kubectl's words for the other lists. */
    private static final Map<String, String> KINDS = Map.of(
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
     * Commands of kubectl, docker and systemctl, and AION's for the same. A word that changes something there has an entry only
     * if it means exactly the same here; the others are in {@code UsageAdvice}.
     */
    private static final Map<String, String> COMMANDS = Map.ofEntries(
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

    /** {@code help get services}, {@code ls} and {@code get deployment/a} as their usual forms. */
    public static String[] known(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (words.isEmpty()) {
            return args;
        }
        if (words.getFirst().equals("help")) {
            words.removeFirst();
            words.removeIf(word -> word.startsWith("-"));
            words.add("--help");
        }
        command(words);
        words.replaceAll(word -> word.matches("--dry-run=(client|server)") ? "--dry-run" : word);
        switch (words.getFirst()) {
            case "get" -> list(words);
            case "apply", "diff" -> file(words);
            case "explain", "logs", "restart" -> {
                // As in `describe service NAME`.
                if (words.size() > 2 && isService(words.get(1)) && !words.get(2).startsWith("-")) {
                    words.remove(1);
                }
            }
            default -> {}
        }
        return words.toArray(String[]::new);
    }

    private static void command(List<String> words) {
        // Only with a name does it ask for a microservice.
        if (String.join(" ", words).matches("rollout status( -.*)?")) {
            return;
        }
        // With an option for a running AION, such as --url, `check` stays what it was before it was a command.
        if (words.getFirst().equals("check")
                && words.stream().allMatch(word -> word.matches("[^-].*|-|-f.*|--file.*|-h|--help|-V|--version"))) {
            return;
        }
        for (int length = Math.min(2, words.size()); length > 0; length--) {
            String meant = COMMANDS.get(String.join(" ", words.subList(0, length)));
            if (meant != null) {
                boolean kindFollows = Set.of("rollout", "ls", "list").contains(words.getFirst());
                words.subList(0, length).clear();
                // As in `rollout status deployment NAME` and `ls services`.
                if (kindFollows && meant.equals("get services") && !words.isEmpty() && isService(words.getFirst())) {
                    words.removeFirst();
                }
                words.addAll(0, List.of(meant.split(" ")));
                return;
            }
        }
    }

    private static void list(List<String> words) {
        if (words.size() < 2) {
            return;
        }
        String[] kindAndName = words.get(1).split("/", 2);
        String kind = isService(kindAndName[0]) ? "services" : KINDS.getOrDefault(kindAndName[0], kindAndName[0]);
        if (!KINDS.containsValue(kind)) {
            return;
        }
        words.set(1, kind);
        if (kindAndName.length == 2) {
            words.add(2, kindAndName[1]);
        }
        List<String> rest = words.subList(2, words.size());
        if (kind.equals("services")) {
            // As in `ps -a`: the list always has all of them.
            rest.removeIf(Set.of("-a", "--all", "-A", "--all-namespaces")::contains);
            rest.replaceAll(CommandAliases::withoutKind);
        } else if (kind.equals("revisions")) {
            // `rollout history deployment/a`: a revision is that of the whole file.
            rest.removeIf(word -> !withoutKind(word).equals(word));
        }
    }

    /** {@code apply FILE}, with other options behind it or {@code --dry-run} before. */
    private static void file(List<String> words) {
        int file = words.size() > 1 && words.get(1).equals("--dry-run") ? 2 : 1;
        if (words.size() > file
                && (words.get(file).equals("-") || !words.get(file).startsWith("-"))) {
            words.add(file, "-f");
        }
    }

    /** Whether a word says that a microservice is meant. */
    public static boolean isService(String word) {
        return SERVICE_KINDS.contains(word);
    }

    /**
     * The name of a microservice, also of one that is given as {@code service/NAME}.
     *
     * @throws Failure for another kind: a web server refuses a slash within a name without saying why
     */
    public static String service(String word) {
        String name = withoutKind(word);
        if (name.contains("/") || name.isEmpty()) {
            throw new Failure(
                    ExitCode.USAGE, "'" + word + "' names no microservice; 'aionctl get services' lists them");
        }
        return name;
    }

    /** The word without {@code service/} or the like before it. */
    public static String withoutKind(String word) {
        int slash = word.indexOf('/');
        return slash > 0 && isService(word.substring(0, slash)) ? word.substring(slash + 1) : word;
    }

    /**
     * Keeps {@code @FILE} as the value of an option: picocli would put the words of that file in its place, and does so
     * only where {@code @} stands once.
     */
    public static String[] withFilesAsValues(CommandLine line, String... args) {
        String[] escaped = args.clone();
        CommandLine command = line;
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
