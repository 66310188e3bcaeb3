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

    private boolean isMidLine;

    public InterleavedOutput(PrintStream out) {
        this.out = out;
    }

    /** The output of one instance. Not thread-safe. */
    public final class Source {
        private final String prefix;
        private boolean endedWithCr;

        private Source(String prefix) {
            this.prefix = prefix;
        }

        /** Prints a chunk of output, converting line breaks to Unix style. */
        public void write(String chunk) {
            // A CRLF may be split across two chunks. Its CR has already ended the line, so drop the LF.
            String text = endedWithCr && chunk.startsWith("\n") ? chunk.substring(1) : chunk;
            endedWithCr = chunk.endsWith("\r");
            print(prefix, text.replace("\r\n", "\n").replace('\r', '\n'));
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
    public Source createSource(String prefix) {
        return new Source(prefix);
    }

    /** Terminates the last line if it is incomplete. */
    public synchronized void endLine() {
        if (isMidLine) {
            out.println();
            isMidLine = false;
        }
    }

    private synchronized void print(String prefix, String text) {
        int start = 0;
        while (start < text.length()) {
            int newlineIndex = text.indexOf('\n', start);
            String line = text.substring(start, newlineIndex < 0 ? text.length() : newlineIndex);
            if (!lastPrefix.equals(prefix)) {
                endLine();
            }
            out.print(isMidLine ? line : prefix + line);
            lastPrefix = prefix;
            isMidLine = newlineIndex < 0;
            if (!isMidLine) {
                out.println();
            }
            start = newlineIndex < 0 ? text.length() : newlineIndex + 1;
        }
    }
}
