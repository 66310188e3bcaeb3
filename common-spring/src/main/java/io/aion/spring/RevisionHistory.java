package io.aion.spring;

import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads this device's past versions of services.yml from the service broker's revisions. Not thread-safe. */
public final class RevisionHistory {

    private static final Logger LOG = LoggerFactory.getLogger(RevisionHistory.class);

    /** The latest result of {@link #parse}, by file name and content. */
    private static final Map<List<Object>, ParsedServices> LAST_PARSED = new HashMap<>();

    private final Path folder;
    private final Pattern startPattern;
    private String lastReadName = "";

    /**
     * Creates a reader.
     *
     * @param startPattern selects the first revision to return: the oldest whose text matches. Earlier revisions are not
     *     parsed
     */
    public RevisionHistory(Path folder, Pattern startPattern) {
        this.folder = folder;
        this.startPattern = startPattern;
    }

    /** Returns the valid revisions that were not returned before, oldest first, up to the one in effect. */
    public List<ServicesFile> readNew() {
        List<ServicesFile> files = new ArrayList<>();
        String currentName = nameInEffect(folder).orElse("");
        for (String name : revisionNames(folder)
                .filter(revision -> revision.compareTo(lastReadName) > 0 && revision.compareTo(currentName) <= 0)
                .sorted()
                .toList()) {
            try {
                byte[] content = Files.readAllBytes(ownPartFile(folder, name));
                // After the first match, every later revision is returned, whatever its text.
                if (!lastReadName.isEmpty()
                        || startPattern
                                .matcher(new String(content, StandardCharsets.UTF_8))
                                .find()) {
                    lastReadName = name;
                    parse(content, name).file().ifPresent(files::add);
                }
            } catch (IOException e) {
                LOG.debug(
                        "the services.yml revision {} has just been deleted, or can't be read: {}", name, e.toString());
            }
        }
        return files;
    }

    /**
     * Returns the name of the newest revision that is not pending. A pending revision is stored, but still waits to
     * take effect.
     */
    public static Optional<String> nameInEffect(Path folder) {
        return revisionNames(folder)
                .sorted(Comparator.reverseOrder())
                .filter(name -> !isPending(folder, name))
                .findFirst();
    }

    /**
     * Parses a revision, or returns the previous result if it is the same one. All-in-one has about ten readers of each
     * revision, and parsing hundreds of rules that often would delay alarms.
     */
    static synchronized ParsedServices parse(byte[] content, String name) {
        List<Object> key = List.of(name, ByteBuffer.wrap(content));
        LAST_PARSED.keySet().retainAll(List.of(key));
        return LAST_PARSED.computeIfAbsent(key, _ -> ServicesParser.parseAccepted(content, name));
    }

    static boolean isPending(Path folder, String name) {
        return Files.exists(folder.resolve(name + ServicesView.PENDING_SUFFIX));
    }

    static Stream<String> revisionNames(Path folder) {
        return Stream.ofNullable(folder.toFile()
                        .list((_, name) ->
                                ServicesView.REVISION_NAME.matcher(name).matches()))
                .flatMap(Arrays::stream);
    }

    /**
     * Returns the file that applies to this device. A revision for several devices has a separate file with this
     * device's part. Any other revision applies as it is.
     */
    static Path ownPartFile(Path folder, String name) {
        Path part = folder.resolve(name + ServicesView.OWN_PART_SUFFIX);
        return Files.exists(part) ? part : folder.resolve(name);
    }
}
