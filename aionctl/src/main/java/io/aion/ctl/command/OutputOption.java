package io.aion.ctl.command;

import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.json.YamlWriter;
import io.aion.ctl.output.OutputFormat;
import io.aion.ctl.output.Terminal;
import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Option;

/** The option {@code --output}. JSON and YAML contain AION's complete response, for use in scripts. */
public final class OutputOption {

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description =
                    "Output format: table, wide (a table that is not truncated to the terminal width), json or yaml. Default: ${DEFAULT-VALUE}.")
    private OutputFormat format = OutputFormat.table;

    /**
     * Prints a response in the selected format.
     *
     * @param tableRenderer renders the table's lines for a given width
     */
    public void show(Env env, Json response, IntFunction<List<String>> tableRenderer) {
        env.out().print(render(env, response, tableRenderer, false));
        env.out().flush();
    }

    /**
     * Formats a response, with a final line break. With {@code isStream}, more responses follow, so JSON is written on a
     * single line, and YAML starts with a document separator.
     */
    String render(Env env, Json response, IntFunction<List<String>> tableRenderer, boolean isStream) {
        return switch (format) {
            case json -> (isStream ? JsonWriter.compact(response) : JsonWriter.indented(response)) + "\n";
            case yaml -> (isStream ? "---\n" : "") + YamlWriter.write(response);
            case table, wide -> {
                boolean fitToTerminal = env.outIsTerminal() && format == OutputFormat.table;
                int width = fitToTerminal ? Terminal.size(env.variables()).width() : Terminal.UNLIMITED_WIDTH;
                yield String.join("\n", tableRenderer.apply(width)) + "\n";
            }
        };
    }

    public boolean isTable() {
        return format == OutputFormat.table || format == OutputFormat.wide;
    }
}
