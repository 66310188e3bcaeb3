package io.aion.ctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stands in for aionctl's class of this name, together with StandIn. Rejects a file that starts with "wrong". */
final class ServicesFileCheck {

    public static void main(String[] arguments) throws IOException {
        if (Files.readString(Path.of(arguments[0])).startsWith("wrong")) {
            System.err.println(arguments[0] + ":1:1: error: it says so itself");
            System.exit(3);
        }
    }
}
