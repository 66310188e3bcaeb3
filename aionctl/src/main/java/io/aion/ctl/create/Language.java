package io.aion.ctl.create;

import io.aion.services.Spelling;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The languages that have a client library in {@code clients/}. */
public enum Language {
    PYTHON,
    GO,
    NODE,
    JAVA;

    /** Returns the name that is used on the command line and for folders. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the labels of all languages. */
    public static List<String> labels() {
        return Arrays.stream(values()).map(Language::label).toList();
    }

    /** Returns the language with this label. */
    public static Optional<Language> of(String label) {
        return Arrays.stream(values())
                .filter(language -> language.label().equals(label))
                .findFirst();
    }

    /** Returns the error message for an unknown language, with a spelling suggestion. */
    public static String unknownMessage(String label) {
        return "there is no client library for the language '" + label + "'" + Spelling.suggestion(label, labels())
                + "; --lang takes " + String.join(", ", labels());
    }
}
