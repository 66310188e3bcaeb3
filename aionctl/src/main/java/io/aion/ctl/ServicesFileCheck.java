package io.aion.ctl;

import io.aion.ctl.output.Table;
import io.aion.services.Parsed;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks a services.yml without AION. {@code scripts/run} calls it before it starts any server. */
public final class ServicesFileCheck {

    private ServicesFileCheck() {}

    /**
     * Prints the faults of a wrong file to standard error, and then ends with {@link ExitCode#WRONG_FILE}.
     *
     * @param arguments the path of the file
     * @throws IOException if it can't be read
     */
    public static void main(String[] arguments) throws IOException {
        List<String> lines = refusal(Path.of(arguments[0]));
        lines.forEach(System.err::println);
        System.exit((lines.isEmpty() ? ExitCode.OK : ExitCode.WRONG_FILE).code());
    }

    /** Empty for a file that has only warnings, since {@code apply} prints those, and for one that may be for workers. */
    static List<String> refusal(Path file) throws IOException {
        byte[] content = TextEncoding.toUtf8(Files.readAllBytes(file));
        Parsed parsed = ServicesParser.parse(content, file.toString());
        if (parsed.file().isPresent() || ServicesSplitter.namesNodes(content)) {
            return List.of();
        }
        return Stream.concat(
                        parsed.faults().stream().map(fault -> Table.printable(fault.toString())),
                        Stream.of(file + " has errors; nothing was started"))
                .toList();
    }
}
