package io.aion.ctl.output;

/** The output formats of {@code --output}. */
public enum OutputFormat {
    table,
    /** A table that is not truncated to the terminal's width. */
    wide,
    json,
    yaml
}
