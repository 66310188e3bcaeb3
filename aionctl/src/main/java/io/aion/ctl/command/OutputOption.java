package io.aion.ctl.command;

import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.json.YamlWriter;
import io.aion.ctl.output.Format;
import io.aion.ctl.output.Terminal;
import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Option;

/** The option {@code --output}. JSON and YAML contain AION's complete response, for use in scripts. */
public final class OutputOption {

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            order = 80,
            defaultValue = "table",
            description =
                    "table, wide (a table that is not cut to the terminal), json or yaml. Default: ${DEFAULT-VALUE}.")
    private Format format = Format.table;

    /**
     * Prints a response in the selected format.
     *
     * @param table renders the table's lines for a given width
     */
    public void show(Env env, Json answer, IntFunction<List<String>> table) {
        env.out().print(render(env, answer, table, false));
        env.out().flush();
    }

    /**
     * Formats a response, with a final line break. With {@code stream}, more responses follow, so JSON is written on a
     * single line, and YAML starts with a document separator.
     */
    String render(Env env, Json answer, IntFunction<List<String>> table, boolean stream) {
        return switch (format) {
            case json -> (stream ? JsonWriter.line(answer) : JsonWriter.indented(answer)) + "\n";
            case yaml -> (stream ? "---\n" : "") + YamlWriter.write(answer);
            case table, wide -> {
                boolean fitToTerminal = env.outIsTerminal() && format == Format.table;
                int width = fitToTerminal ? Terminal.size(env.variables()).width() : Terminal.UNLIMITED;
                yield String.join("\n", table.apply(width)) + "\n";
            }
        };
    }

    public boolean isTable() {
        return format == Format.table || format == Format.wide;
    }
}
