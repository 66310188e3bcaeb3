package io.aion.broker.kubernetes.explain;

import io.aion.broker.instances.Exit;
import io.aion.broker.kubernetes.objects.Containers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats Kubernetes messages for use inside AION's own messages. */
final class KubernetesMessages {

    private KubernetesMessages() {}

    /** Returns the text as one line of limited length, or an empty string for {@code null}. */
    static String oneLine(@Nullable String text) {
        return text == null ? "" : Containers.truncate(text.strip().replaceAll("\\s*\\R\\s*", " | "));
    }

    /** Returns a clause that quotes the last lines of a container's output. */
    static String lastLines(@Nullable String text) {
        String lines = text == null ? "" : Exit.summarize(text);
        return lines.isEmpty() ? "; it printed nothing" : "; last lines: " + lines;
    }

    /** Returns the first group of the first match, or an empty string if there is no match. */
    static String firstGroup(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }
}
