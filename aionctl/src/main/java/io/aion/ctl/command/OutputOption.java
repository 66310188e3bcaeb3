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

/** How an answer is shown. JSON and YAML are AION's answer as it came, so that scripts see everything. */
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
     * Shows it.
     *
     * @param table lines for a person, given a width
     */
    public void show(Env env, Json answer, IntFunction<List<String>> table) {
        env.out().print(text(env, answer, table, false));
        env.out().flush();
    }

    /** As text with a line end; in a stream JSON is one line each. */
    String text(Env env, Json answer, IntFunction<List<String>> table, boolean stream) {
        return switch (format) {
            case json -> (stream ? JsonWriter.line(answer) : JsonWriter.indented(answer)) + "\n";
            case yaml -> (stream ? "---\n" : "") + YamlWriter.write(answer);
            case table, wide -> {
                boolean fits = env.outIsTerminal() && format == Format.table;
                int width = fits ? Terminal.size(env.variables()).width() : Terminal.UNLIMITED;
                yield String.join("\n", table.apply(width)) + "\n";
            }
        };
    }

    public boolean forPeople() {
        return format == Format.table || format == Format.wide;
    }
}
