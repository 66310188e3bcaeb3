package io.aion.ctl;

import io.aion.ctl.output.Table;
import io.aion.services.ParsedServices;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Validates a services.yml without a running AION. {@code scripts/run} calls it before starting any server. */
public final class ServicesFileCheck {

    private ServicesFileCheck() {}

    /**
     * Prints the file's errors to standard error, and exits with {@link ExitCode#WRONG_FILE} if there are any.
     *
     * @param arguments the path of the file
     * @throws IOException if the file can't be read
     */
    public static void main(String[] arguments) throws IOException {
        List<String> lines = errorLines(Path.of(arguments[0]));
        lines.forEach(System.err::println);
        System.exit((lines.isEmpty() ? ExitCode.OK : ExitCode.WRONG_FILE).code());
    }

    /**
     * Returns the error lines to print. Returns an empty list if the file has only warnings, which {@code apply} prints
     * later. Also returns an empty list if the file assigns microservices to nodes: a node may be a worker device, and
     * only a running master can validate such a file.
     */
    static List<String> errorLines(Path file) throws IOException {
        byte[] content = TextEncoding.toUtf8(Files.readAllBytes(file));
        ParsedServices parsed = ServicesParser.parse(content, file.toString());
        if (parsed.file().isPresent() || ServicesSplitter.mayBeMultiDevice(content)) {
            return List.of();
        }
        return Stream.concat(
                        parsed.faults().stream().map(fault -> Table.printable(fault.toString())),
                        Stream.of(file + " has errors; nothing was started"))
                .toList();
    }
}
