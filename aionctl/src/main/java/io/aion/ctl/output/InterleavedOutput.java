package io.aion.ctl.output;

import java.io.PrintStream;

/**
 * Merges the output of several instances, and prefixes each line with its instance's name. A partial line is printed at
 * once, and is terminated early if another instance prints.
 */
public final class InterleavedOutput {

    private final PrintStream out;
    /** The prefix of the source that printed last, whose line may be incomplete. */
    private String lastPrefix = "";

    private boolean midLine;

    public InterleavedOutput(PrintStream out) {
        this.out = out;
    }

    /** The output of one instance. Not thread-safe. */
    public final class Source {
        private final String prefix;
        private boolean afterCr;

        private Source(String prefix) {
            this.prefix = prefix;
        }

        /** Prints a chunk of output, converting line breaks to Unix style. */
        public void add(String chunk) {
            // A CRLF may be split across two chunks. Its CR has already ended the line, so drop the LF.
            String rest = afterCr && chunk.startsWith("\n") ? chunk.substring(1) : chunk;
            afterCr = chunk.endsWith("\r");
            print(prefix, rest.replace("\r\n", "\n").replace('\r', '\n'));
        }

        /** Terminates this source's partial line, because a reconnected stream repeats that line. */
        public void onReconnect() {
            synchronized (InterleavedOutput.this) {
                if (lastPrefix.equals(prefix)) {
                    endLine();
                }
            }
        }
    }

    /** Creates a source whose lines get the given prefix. */
    public Source source(String prefix) {
        return new Source(prefix);
    }

    /** Terminates the last line if it is incomplete. */
    public synchronized void endLine() {
        if (midLine) {
            out.println();
            midLine = false;
        }
    }

    private synchronized void print(String prefix, String text) {
        int from = 0;
        while (from < text.length()) {
            int end = text.indexOf('\n', from);
            String line = text.substring(from, end < 0 ? text.length() : end);
            if (!lastPrefix.equals(prefix)) {
                endLine();
            }
            out.print(midLine ? line : prefix + line);
            lastPrefix = prefix;
            midLine = end < 0;
            if (!midLine) {
                out.println();
            }
            from = end < 0 ? text.length() : end + 1;
        }
    }
}
