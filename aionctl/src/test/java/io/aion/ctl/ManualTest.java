package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.main.CommandTree;
import io.aion.testing.Generated;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks that the exit codes, commands and options in {@code docs/reference/aionctl.md} match the program.
 * {@code Generated.part} asserts that the named section of the manual equals the given text.
 */
class ManualTest {

    private static final Path MANUAL = Path.of("..", "docs", "reference", "aionctl.md");
    /** Matches the usage line and its continuation lines. */
    private static final Pattern SYNOPSIS = Pattern.compile("Usage: .*\\R(?: .*\\R)*");

    /** The manual shows these options as {@code [CONNECTION]}. */
    private static final List<String> CONNECTION =
            List.of("--url", "--status-url", "--log-url", "--token-file", "--timeout");

    @Test
    void manualListsTheProgramsExitCodes() throws IOException {
        StringBuilder table = new StringBuilder("| code | meaning |\n|---|---|\n");
        for (ExitCode exit : ExitCode.values()) {
            table.append("| ")
                    .append(exit.code())
                    .append(" | ")
                    .append(exit.description())
                    .append(" |\n");
        }
        Generated.part(MANUAL, "exit codes", table.toString());
    }

    @Test
    void manualContainsTheHelpOfEveryCommand() throws IOException {
        StringBuilder help = new StringBuilder();
        appendHelp(CommandTree.build(silentEnv()), CommandTree.build(silentEnv()), sharedOptions(), help);
        Generated.part(MANUAL, "commands", help.toString());
    }

    @Test
    void manualListsTheSharedOptions() throws IOException {
        StringBuilder table = new StringBuilder("| option | meaning |\n|---|---|\n");
        for (OptionSpec option : sharedOptions()) {
            boolean value = !option.paramLabel().isEmpty() && option.arity().max() > 0;
            table.append("| `")
                    .append(String.join("`, `", option.names()))
                    .append(value ? "=" + option.paramLabel() : "")
                    .append("` | ")
                    .append(meaning(option))
                    .append(" |\n");
        }
        Generated.part(MANUAL, "shared options", table.toString());
    }

    /** aionctl builds only the part of the command tree that the arguments need. That part must match the full tree. */
    @Test
    void partialCommandTreeMatchesTheFullTree() {
        assertPartialTreeMatches(CommandTree.build(silentEnv()));
    }

    private static void assertPartialTreeMatches(CommandLine line) {
        String[] words = line.getCommandSpec()
                .qualifiedName()
                .replaceFirst("^aionctl ?", "")
                .split(" ");
        if (!words[0].isEmpty()) {
            CommandLine found = CommandTree.build(silentEnv(), words);
            for (String word : words) {
                found = Objects.requireNonNull(found.getSubcommands().get(word), word);
            }
            assertThat(found.getUsageMessage(Ansi.OFF)).isEqualTo(line.getUsageMessage(Ansi.OFF));
        }
        line.getSubcommands().values().forEach(ManualTest::assertPartialTreeMatches);
    }

    /**
     * Appends the help of a command and its subcommands, each with its full synopsis but without the shared options.
     *
     * @param line the command with all its options
     * @param own a copy of the command, from which this method removes the shared options
     */
    private static void appendHelp(CommandLine line, CommandLine own, List<OptionSpec> shared, StringBuilder help) {
        List.copyOf(own.getCommandSpec().options()).stream()
                .filter(option -> shared.stream().anyMatch(each -> same(each, option)))
                .forEach(own.getCommandSpec()::remove);
        help.append("### ")
                .append(line.getCommandSpec().qualifiedName())
                .append("\n\n```text\n")
                .append(SYNOPSIS.matcher(own.getUsageMessage(Ansi.OFF))
                        .replaceFirst(Matcher.quoteReplacement(synopsis(line)))
                        .strip())
                .append("\n```\n\n");
        line.getSubcommands()
                .forEach((name, sub) -> appendHelp(
                        sub, Objects.requireNonNull(own.getSubcommands().get(name)), shared, help));
    }

    private static String synopsis(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        boolean connects = CONNECTION.stream().allMatch(command.optionsMap()::containsKey);
        if (connects) {
            CONNECTION.forEach(name -> command.remove(command.findOption(name)));
        }
        String synopsis = SYNOPSIS.matcher(line.getUsageMessage(Ansi.OFF))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        return connects ? synopsis.stripTrailing() + " [CONNECTION]\n" : synopsis;
    }

    /** Returns the options of every command that calls AION or prints a result. */
    private static List<OptionSpec> sharedOptions() {
        CommandLine get = Objects.requireNonNull(
                CommandTree.build(silentEnv()).getSubcommands().get("get"));
        return Objects.requireNonNull(get.getSubcommands().get("services"))
                .getCommandSpec()
                .options();
    }

    private static boolean same(OptionSpec one, OptionSpec other) {
        return one.longestName().equals(other.longestName()) && meaning(one).equals(meaning(other));
    }

    private static String meaning(OptionSpec option) {
        return String.join(" ", option.description())
                .replace("${DEFAULT-VALUE}", String.valueOf(option.defaultValue()));
    }

    private static Env silentEnv() {
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        return new Env(
                new ByteArrayInputStream(new byte[0]),
                nowhere,
                nowhere,
                false,
                false,
                false,
                Map.of(),
                Clock.systemUTC());
    }
}
