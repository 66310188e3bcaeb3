package io.aion.spring;

import io.aion.services.yaml.TextEncoding;
import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the secrets, such as passwords, that the operator stores one per file in {@code AION_HOME/secrets}. */
public final class SecretFiles {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([A-Za-z0-9._-]{1,100})}");
    private static final int MAX_BYTES = 64 * 1024;

    private final Path folder;
    private final List<Path> searchFolders;
    private final @Nullable String locationHint;

    /** Creates a reader for a folder, which need not exist yet. */
    public SecretFiles(Path folder) {
        this(folder, System.getenv());
    }

    /**
     * Creates a reader that honors two variables, which the Kubernetes manifests set. {@code SECRETS_MOUNT} is the
     * folder of a mounted Secret, which takes precedence over {@code folder}. {@code SECRETS_PLACE} is a text for error
     * messages that tells the operator where to put a secret, with {@code {}} for the secret's name. A path inside the
     * pod would not help the operator.
     */
    SecretFiles(Path folder, Map<String, String> environment) {
        this.folder = folder;
        searchFolders = environment.get("SECRETS_MOUNT") instanceof String mount
                ? List.of(Path.of(mount), folder)
                : List.of(folder);
        locationHint = environment.get("SECRETS_PLACE");
    }

    /** Returns the names of all secrets. An unreadable folder is skipped. */
    public Set<String> names() {
        return searchFolders.stream()
                .flatMap(dir -> Stream.ofNullable(dir.toFile().listFiles(File::isFile)))
                .flatMap(Arrays::stream)
                .map(File::getName)
                .filter(name -> !name.startsWith("."))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Replaces every {@code ${secret:name}} in the text with that secret.
     *
     * @param insertedValues receives the inserted values
     * @throws IOException with advice, if a secret is missing or is not text
     */
    public String substitute(String text, Collection<String> insertedValues) throws IOException {
        Matcher reference = REFERENCE.matcher(text);
        StringBuilder result = new StringBuilder();
        while (reference.find()) {
            String content = read(reference.group(1));
            insertedValues.add(content);
            reference.appendReplacement(result, Matcher.quoteReplacement(content));
        }
        return reference.appendTail(result).toString();
    }

    /**
     * Reads a secret file in UTF-8 or UTF-16, and removes its byte order mark and trailing whitespace.
     *
     * @throws IOException with advice, if the secret is missing, unreadable, larger than 64 KiB or not text
     */
    public String read(String name) throws IOException {
        Path file = searchFolders.stream()
                .map(dir -> dir.resolve(name))
                .filter(Files::exists)
                .findFirst()
                .orElse(folder.resolve(name));
        if (locationHint != null && !Files.isReadable(file)) {
            throw new IOException("the secret " + name + (Files.notExists(file) ? " does not exist" : " can't be read")
                    + "; write it to " + locationHint.replace("{}", name));
        }
        if (!Files.notExists(file) && !Files.isReadable(file)) {
            String user = System.getProperty("user.name");
            throw new IOException("AION runs as the user " + user + ", who can't read the secret in " + file
                    + ". To make that user the file's owner, run: sudo chown " + user + " " + file);
        }
        if (name.startsWith(".") || !Files.isRegularFile(file)) {
            throw new IOException(
                    "the secret " + name + " does not exist; write it to " + file + " (mode 0600, at most 64 KiB)");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("the secret in " + file + " is larger than the limit of 64 KiB");
        }
        String content;
        try {
            content = TextEncoding.decode(Files.readAllBytes(file)).stripTrailing();
        } catch (CharacterCodingException e) {
            // Reported below, like any other binary content.
            content = "\0";
        }
        if (content.indexOf('\0') >= 0) {
            throw new IOException("the secret in " + file
                    + " is not text, and AION can pass on only text; encode it, for example in Base64");
        }
        return content;
    }
}
