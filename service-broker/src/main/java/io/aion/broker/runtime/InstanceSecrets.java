package io.aion.broker.runtime;

import io.aion.services.Secrets;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the secret values of an instance and masks them in its output. */
final class InstanceSecrets {

    /** The minimum length of a masked value. Shorter values would match too much ordinary text. */
    private static final int MIN_LENGTH = 4;
    /**
     * The minimum length of a separately masked line of a multi-line value. Shorter lines reveal little and occur in
     * any text.
     */
    private static final int MIN_LINE_LENGTH = 8;

    private InstanceSecrets() {}

    /**
     * Returns the values of an environment that must be masked, longest first.
     *
     * @param substitutedSecrets the secrets that were substituted into any variable
     */
    static List<String> findAll(Map<String, String> environment, Collection<String> substitutedSecrets) {
        List<String> values = new ArrayList<>(substitutedSecrets);
        environment.forEach((name, value) -> {
            if (Secrets.isSecret(name)) {
                values.add(value);
            } else if (value.contains("://") && value.contains("@")) {
                addUrlPassword(value, values);
            }
        });
        return stringsToMask(values);
    }

    /**
     * Returns the strings to mask, longest first. The lines of a multi-line value are included separately, because a
     * program may print text between them and a reader may see only some of them.
     */
    static List<String> stringsToMask(Collection<String> values) {
        Stream<String> lines = values.stream()
                .filter(value -> value.contains("\n"))
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= MIN_LINE_LENGTH);
        return Stream.concat(values.stream(), lines)
                .filter(value -> value.length() >= MIN_LENGTH)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    private static void addUrlPassword(String url, List<String> values) {
        String userInfo;
        try {
            userInfo = URI.create(url).getRawUserInfo();
        } catch (IllegalArgumentException e) {
            userInfo = null;
        }
        int authorityStart = url.indexOf("://") + 3;
        if (userInfo == null && url.lastIndexOf('@') > authorityStart) {
            // URI finds no user info if the password contains an unencoded /, ?, # or @.
            userInfo = url.substring(authorityStart, url.lastIndexOf('@'));
        }
        if (userInfo != null && userInfo.contains(":")) {
            values.add(userInfo.substring(userInfo.indexOf(':') + 1));
        }
    }

    /** Replaces the given values and the credentials of URLs with {@code ***}. */
    static String mask(String text, List<String> values) {
        String masked = Secrets.mask(text);
        for (String value : values) {
            masked = masked.replace(value, Secrets.MASK);
        }
        return masked;
    }
}
