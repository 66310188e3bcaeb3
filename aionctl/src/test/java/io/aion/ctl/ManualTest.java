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

/** {@code docs/reference/aionctl.md}: its exit codes and commands are those of the program. */
class ManualTest {

    private static final Path MANUAL = Path.of("..", "docs", "reference", "aionctl.md");
    /** The usage line with those that continue it. */
    private static final Pattern SYNOPSIS = Pattern.compile("Usage: .*\\R(?: .*\\R)*");

    /** The manual shows these options as {@code [CONNECTION]}. */
    private static final List<String> CONNECTION =
            List.of("--url", "--status-url", "--log-url", "--token-file", "--timeout");

    @Test
    void itsExitCodesAreTheProgramsOwn() throws IOException {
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
    void itsCommandsAreTheProgramsHelp() throws IOException {
        StringBuilder help = new StringBuilder();
        describe(CommandTree.build(nobody()), CommandTree.build(nobody()), shared(), help);
        Generated.part(MANUAL, "commands", help.toString());
    }

    @Test
    void itsSharedOptionsAreThoseOfACommandThatShowsSomething() throws IOException {
        StringBuilder table = new StringBuilder("| option | meaning |\n|---|---|\n");
        for (OptionSpec option : shared()) {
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

    /** As much of the command line as is needed must not differ from the whole. */
    @Test
    void theShortCutKnowsTheSameCommands() {
        compare(CommandTree.build(nobody()));
    }

    private static void compare(CommandLine line) {
        String[] words = line.getCommandSpec()
                .qualifiedName()
                .replaceFirst("^aionctl ?", "")
                .split(" ");
        if (!words[0].isEmpty()) {
            CommandLine found = CommandTree.build(nobody(), words);
            for (String word : words) {
                found = Objects.requireNonNull(found.getSubcommands().get(word), word);
            }
            assertThat(found.getUsageMessage(Ansi.OFF)).isEqualTo(line.getUsageMessage(Ansi.OFF));
        }
        line.getSubcommands().values().forEach(ManualTest::compare);
    }

    /**
     * The help of a command and those below it, each with the synopsis that it prints and only the options of its own.
     *
     * @param line as it is
     * @param own the same, which loses its shared options here
     */
    private static void describe(CommandLine line, CommandLine own, List<OptionSpec> shared, StringBuilder help) {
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
                .forEach((name, sub) -> describe(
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

    /** Those that each command has which talks to AION, or shows something. */
    private static List<OptionSpec> shared() {
        CommandLine get = Objects.requireNonNull(
                CommandTree.build(nobody()).getSubcommands().get("get"));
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

    private static Env nobody() {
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
