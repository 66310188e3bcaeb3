package io.aion.avis.signin.access;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A user who signs in with a password. Stored as one line of the users file.
 *
 * @param name the name, made of letters in any script, digits and {@code . _ - @}
 * @param role the user's permissions
 * @param hash the password's hash, prefixed with its algorithm
 */
public record User(String name, Role role, String hash) {

    private static final Pattern VALID_NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N}._@-]{1,64}");
    /** Matches a line such as <code>anna:viewer:{bcrypt}$2a$...</code>. */
    private static final Pattern LINE_FORMAT = Pattern.compile("(?<name>[^:]+):(?<role>[a-z]+):(?<hash>\\{[^:]+)");

    /** Trims and Unicode-normalizes a typed name. Returns empty if it is not a valid name. */
    public static Optional<String> name(String typedName) {
        // Skip the normalization of input that is far too long to be a name.
        String name = Normalizer.normalize(typedName.length() > 200 ? "" : typedName.strip(), Normalizer.Form.NFC);
        return VALID_NAME.matcher(name).matches() ? Optional.of(name) : Optional.empty();
    }

    /**
     * Parses a users file.
     *
     * @throws IllegalArgumentException for an invalid line; the message has only the line's number, and not its content
     */
    public static List<User> parse(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(index -> !lines.get(index).isBlank())
                .mapToObj(index -> parse(lines.get(index), index + 1))
                .toList();
    }

    private static User parse(String line, int lineNumber) {
        Matcher parts = LINE_FORMAT.matcher(line);
        Optional<Role> role = parts.matches() ? Role.fromName(parts.group("role")) : Optional.empty();
        return role.map(validRole -> new User(parts.group("name"), validRole, parts.group("hash")))
                .orElseThrow(() ->
                        new IllegalArgumentException("line " + lineNumber + " does not have the form NAME:ROLE:HASH"));
    }

    /** Formats the user as a line of the file. */
    public String toLine() {
        return name + ":" + role + ":" + hash + "\n";
    }

    /** Omits the hash. */
    @Override
    public String toString() {
        return "User[" + name + ", " + role + "]";
    }
}
