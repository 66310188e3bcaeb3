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

/** Passwords and the like that a person has written to {@code AION_HOME/secrets}, one a file. */
public final class SecretFiles {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([A-Za-z0-9._-]{1,100})}");
    /** In bytes. */
    private static final int LARGEST = 64 * 1024;

    private final Path folder;
    private final List<Path> folders;
    private final @Nullable String place;

    /** @param folder of the files, which may not exist yet */
    public SecretFiles(Path folder) {
        this(folder, System.getenv());
    }

    /**
     * The manifests for Kubernetes set two variables. {@code SECRETS_MOUNT} is a mounted Secret, which goes before the folder.
     * {@code SECRETS_PLACE} says where a person puts the secret {@code {}}, because a path in the pod is of no use outside it.
     */
    SecretFiles(Path folder, Map<String, String> environment) {
        this.folder = folder;
        folders = environment.get("SECRETS_MOUNT") instanceof String mount
                ? List.of(Path.of(mount), folder)
                : List.of(folder);
        place = environment.get("SECRETS_PLACE");
    }

    /** The names of all secrets; none if the folder can't be read. */
    public Set<String> names() {
        return folders.stream()
                .flatMap(one -> Stream.ofNullable(one.toFile().listFiles(File::isFile)))
                .flatMap(Arrays::stream)
                .map(File::getName)
                .filter(name -> !name.startsWith("."))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The text with every {@code ${secret:name}} replaced by the content of the file of that name.
     *
     * @param used gets those contents
     * @throws IOException if one is not there or is no text, with what to do about it
     */
    public String fill(String text, Collection<String> used) throws IOException {
        Matcher reference = REFERENCE.matcher(text);
        StringBuilder filled = new StringBuilder();
        while (reference.find()) {
            String content = read(reference.group(1));
            used.add(content);
            reference.appendReplacement(filled, Matcher.quoteReplacement(content));
        }
        return reference.appendTail(filled).toString();
    }

    /**
     * The text in the file of that name, in UTF-8 or UTF-16, without a byte order mark and without white space at its end.
     *
     * @throws IOException if it is not there, can't be read or is no text, with what to do about it
     */
    public String read(String name) throws IOException {
        Path file = folders.stream()
                .map(one -> one.resolve(name))
                .filter(Files::exists)
                .findFirst()
                .orElse(folder.resolve(name));
        if (place != null && !Files.isReadable(file)) {
            throw new IOException("the secret " + name + (Files.notExists(file) ? " does not exist" : " can't be read")
                    + "; write it to " + place.replace("{}", name));
        }
        if (!Files.notExists(file) && !Files.isReadable(file)) {
            String user = System.getProperty("user.name");
            throw new IOException("AION runs as the user " + user + ", who can't read the secret in " + file
                    + "; to give it to that user: sudo chown " + user + " " + file);
        }
        if (name.startsWith(".") || !Files.isRegularFile(file) || Files.size(file) > LARGEST) {
            throw new IOException(
                    "the secret " + name + " does not exist; write it to " + file + " (mode 0600, at most 64 KiB)");
        }
        String content;
        try {
            content = TextEncoding.text(Files.readAllBytes(file)).stripTrailing();
        } catch (CharacterCodingException e) {
            content = "\0";
        }
        if (content.indexOf('\0') >= 0) {
            throw new IOException("the secret in " + file
                    + " is not text, and nothing else can be passed on; write it in Base64, for example");
        }
        return content;
    }
}
