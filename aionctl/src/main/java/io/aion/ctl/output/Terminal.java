package io.aion.ctl.output;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Detects the terminal and its size. */
public final class Terminal {

    /** The width to use when tables must not be truncated. */
    public static final int UNLIMITED_WIDTH = 100_000;

    private static final int DEFAULT_WIDTH = 80;
    private static final int DEFAULT_HEIGHT = 24;

    /**
     * A terminal's size in characters.
     *
     * @param width the number of columns, at least 20
     * @param height the number of rows, at least 5
     */
    public record Size(int width, int height) {
        public Size {
            width = Math.max(20, width);
            height = Math.max(5, height);
        }
    }

    private Terminal() {}

    /** Returns whether a file descriptor of this process is connected to a terminal. */
    public static boolean isTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.startsWith("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null && System.console().isTerminal();
        }
    }

    /** Returns the terminal's current size. Falls back to {@code COLUMNS} and {@code LINES}, and then to 80 x 24. */
    public static Size size(Map<String, String> variables) {
        int width = parsePositive(variables.getOrDefault("COLUMNS", ""), DEFAULT_WIDTH);
        int height = parsePositive(variables.getOrDefault("LINES", ""), DEFAULT_HEIGHT);
        // In a systemd service or a container, the terminal may not be the controlling terminal /dev/tty.
        for (String terminal : new String[] {"/dev/tty", "/dev/stderr", "/dev/stdout"}) {
            String[] rowsAndColumns = sttySize(new File(terminal));
            if (rowsAndColumns.length == 2 && parsePositive(rowsAndColumns[1], 0) > 0) {
                return new Size(parsePositive(rowsAndColumns[1], width), parsePositive(rowsAndColumns[0], height));
            }
        }
        return new Size(width, height);
    }

    /** Returns the rows and columns from {@code stty size}, or fewer than two values on failure. */
    private static String[] sttySize(File terminal) {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(terminal)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return stty.waitFor(1, TimeUnit.SECONDS) ? output.strip().split(" ") : new String[0];
        } catch (IOException e) {
            // No terminal, or no stty.
            return new String[0];
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new String[0];
        }
    }

    private static int parsePositive(String text, int fallback) {
        try {
            int number = Integer.parseInt(text.strip());
            return number > 0 ? number : fallback;
        } catch (NumberFormatException e) {
            return fallback;
        }
    }
}
