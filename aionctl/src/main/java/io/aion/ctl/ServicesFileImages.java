package io.aion.ctl;

import io.aion.ctl.output.Table;
import io.aion.services.split.ServiceImages;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lists the images of a services.yml without AION. {@code scripts/bundle} packs them. */
public final class ServicesFileImages {

    private ServicesFileImages() {}

    /**
     * Prints a line for each image. For a wrong file it prints why to standard error, and ends with {@link ExitCode#WRONG_FILE}.
     *
     * @param arguments the path of the file
     * @throws IOException if it can't be read
     */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        List<String> faults = ServicesFileCheck.refusal(file);
        try {
            if (faults.isEmpty()) {
                ServiceImages.of(TextEncoding.toUtf8(Files.readAllBytes(file))).forEach(System.out::println);
                return;
            }
            // The last line is about a start.
            faults.subList(0, faults.size() - 1).forEach(System.err::println);
        } catch (IllegalArgumentException e) {
            System.err.println(Table.printable(file + ": " + e.getMessage()));
        }
        System.exit(ExitCode.WRONG_FILE.code());
    }
}
