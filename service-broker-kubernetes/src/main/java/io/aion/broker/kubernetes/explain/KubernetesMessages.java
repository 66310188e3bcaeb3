package io.aion.broker.kubernetes.explain;

import io.aion.broker.kubernetes.objects.Containers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Words of Kubernetes in one sentence of ours. */
final class KubernetesMessages {

    private KubernetesMessages() {}

    /** In one line, of bounded length; empty where there is none. */
    static String of(@Nullable String text) {
        return text == null ? "" : Containers.shortened(text.strip().replaceAll("\\s*\\R\\s*", " | "));
    }

    /** The end of what it printed, as a clause. */
    static String lastLines(@Nullable String text) {
        String last = text == null ? "" : Containers.last(text);
        return last.isEmpty() ? "; it printed nothing" : "; last lines: " + last;
    }

    /** What the first group of the pattern matches; empty where it does not. */
    static String group(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }
}
