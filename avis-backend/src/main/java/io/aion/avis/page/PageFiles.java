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
 * The files that the build has packed into the jar. Each is read and compressed when a browser first asks for it, so that a
 * device that nobody looks at pays nothing.
 */
public final class PageFiles {

    /** Where the build puts them; a folder of their own, because it replaces the whole of it. */
    public static final String FOLDER = "/io/aion/avis/web/";

    private static final String FIRST = "index.html";
    /** Vite names what lies here by its content. */
    private static final String LASTING = "assets/";
    /** A file, not a folder, and no way out of this one. Possessive, so that a long path takes no deep stack. */
    private static final Pattern NAME = Pattern.compile("(?:[\\w-][\\w.-]*+/)*+[\\w-][\\w.-]*\\.(?<ending>[a-z0-9]+)");

    private static final Map<String, String> TYPES = Map.ofEntries(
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
    /** Only what is there: names that a caller makes up must not fill the memory. */
    private final Map<String, PageFile> read = new ConcurrentHashMap<>();

    /** @param folder on the class path, with a slash at both ends */
    public PageFiles(String folder) {
        this.folder = folder;
    }

    /** Whether this AION was built with its page. */
    public boolean any() {
        return file("/").isPresent();
    }

    /** Whether a path, as it was sent, is the page or one of its files. */
    public boolean has(String path) {
        return path.equals("/") || path.startsWith("/") && file(path).isPresent();
    }

    /** Sends the file under a path. Returns false, and sends nothing, if there is none. */
    public boolean send(String path, HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<PageFile> file = file(path);
        if (file.isPresent()) {
            new PageAnswer(file.get()).handleRequest(request, response);
        }
        return file.isPresent();
    }

    /** A text that changes with the content under a path; empty if there is none. */
    public String version(String path) {
        return file(path)
                .map(file -> Integer.toHexString(Arrays.hashCode(file.content())))
                .orElse("");
    }

    /** What stands under a path; {@code /} is the page itself. */
    Optional<PageFile> file(String path) {
        String name = path.equals("/") ? FIRST : path.substring(1);
        return Optional.ofNullable(read.computeIfAbsent(name, this::load));
    }

    private @Nullable PageFile load(String name) {
        Matcher parts = NAME.matcher(name);
        String type = parts.matches() ? TYPES.get(parts.group("ending")) : null;
        if (type == null) {
            return null;
        }
        try (InputStream in = PageFiles.class.getResourceAsStream(folder + name)) {
            if (in == null) {
                return null;
            }
            byte[] content = in.readAllBytes();
            byte[] packed = packed(content);
            return new PageFile(
                    type, content, packed.length < content.length ? packed : new byte[0], name.startsWith(LASTING));
        } catch (IOException e) {
            throw new UncheckedIOException("the web page's file " + name + " can't be read from the jar", e);
        }
    }

    private static byte[] packed(byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(content);
        }
        return out.toByteArray();
    }
}
