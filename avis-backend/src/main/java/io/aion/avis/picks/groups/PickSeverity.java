package io.aion.avis.picks.groups;

import java.util.Locale;

/** The severity of a pick (an important log line), most severe first. */
public enum PickSeverity {
    ERROR,
    WARNING,
    NOTICE;

    /** Returns the name in the HTTP API and in the rules file. */
    public String apiName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
