package io.aion.avis.page;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the web page's files from the jar. Each file is read and compressed on its first request, so an unused page
 * costs nothing.
 */
public final class PageFiles {

    /** The class path folder of the files. It contains nothing else, because the build replaces it completely. */
    public static final String FOLDER = "/io/aion/avis/web/";

    private static final String INDEX_FILE = "index.html";
    /** The folder in which Vite puts a content hash into each file name. */
    private static final String HASHED_FOLDER = "assets/";
    /**
     * Matches a file path without {@code ..} segments. Possessive quantifiers prevent a stack overflow on long paths.
     */
    private static final Pattern FILE_PATH =
            Pattern.compile("(?:[\\w-][\\w.-]*+/)*+[\\w-][\\w.-]*\\.(?<ending>[a-z0-9]+)");

    private static final Map<String, String> CONTENT_TYPES = Map.ofEntries(
            Map.entry("html", "text/html;charset=UTF-8"),
            Map.entry("js", "text/javascript;charset=UTF-8"),
            Map.entry("css", "text/css;charset=UTF-8"),
            Map.entry("json", "application/json"),
            Map.entry("webmanifest", "application/manifest+json"),
            Map.entry("txt", "text/plain;charset=UTF-8"),
            Map.entry("svg", "image/svg+xml"),
            Map.entry("png", "image/png"),
            Map.entry("ico", "image/x-icon"),
            Map.entry("woff2", "font/woff2"));

    private final String folder;
    /** Caches only existing files, so that requests for invented names can't fill the memory. */
    private final Map<String, PageFile> cache = new ConcurrentHashMap<>();

    /** Creates a loader for a class path folder, which must start and end with a slash. */
    public PageFiles(String folder) {
        this.folder = folder;
    }

    /** Returns whether this build includes the web page. */
    public boolean isBundled() {
        return find("/").isPresent();
    }

    /** Returns whether a raw request path refers to the page or one of its files. */
    public boolean contains(String path) {
        return path.equals("/") || path.startsWith("/") && find(path).isPresent();
    }

    /** Sends the file for a path. Returns false without sending anything if there is no such file. */
    public boolean send(String path, HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<PageFile> file = find(path);
        if (file.isPresent()) {
            new PageFileHandler(file.get()).handleRequest(request, response);
        }
        return file.isPresent();
    }

    /** Returns a hash of a file's content, or an empty string if there is no such file. */
    public String contentHash(String path) {
        return find(path)
                .map(file -> Integer.toHexString(Arrays.hashCode(file.content())))
                .orElse("");
    }

    /** Returns the file for a path. {@code /} maps to {@code index.html}. */
    Optional<PageFile> find(String path) {
        String name = path.equals("/") ? INDEX_FILE : path.substring(1);
        return Optional.ofNullable(cache.computeIfAbsent(name, this::load));
    }

    private @Nullable PageFile load(String name) {
        Matcher matcher = FILE_PATH.matcher(name);
        String contentType = matcher.matches() ? CONTENT_TYPES.get(matcher.group("ending")) : null;
        if (contentType == null) {
            return null;
        }
        try (InputStream in = PageFiles.class.getResourceAsStream(folder + name)) {
            if (in == null) {
                return null;
            }
            byte[] content = in.readAllBytes();
            byte[] gzipped = gzip(content);
            return new PageFile(
                    contentType,
                    content,
                    gzipped.length < content.length ? gzipped : new byte[0],
                    name.startsWith(HASHED_FOLDER));
        } catch (IOException e) {
            throw new UncheckedIOException("the web page's file " + name + " can't be read from the jar", e);
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(content);
        }
        return out.toByteArray();
    }
}
