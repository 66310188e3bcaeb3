package io.aion.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The longest sample of a valid services.yml: a chain of 300 microservices. It is generated, because it has 1,500 lines. */
public final class LongServicesFile {

    private static final int SERVICES = 300;

    private LongServicesFile() {}

    /** Writes the file into a temporary folder, which is deleted when the JVM exits. */
    public static Path write() throws IOException {
        StringBuilder text = new StringBuilder("microservices:\n");
        for (int i = 0; i < SERVICES - 1; i++) {
            text.append("""
                      %s:
                        scale: 1
                        nextService:
                          default:
                            - name: %s
                    """.formatted(name(i), name(i + 1)));
        }
        text.append("  ").append(name(SERVICES - 1)).append(":\n    always: yes\n");
        Path folder = Files.createTempDirectory("aion-sample");
        Path file = Files.writeString(folder.resolve("31-long-but-right.yml"), text);
        folder.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        return file;
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "service-%03d", number);
    }
}
