package io.aion.avis.userpages.server;

import io.aion.spring.ApiGuard;
import io.aion.spring.ProblemException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/** Serves the static files in a page's folder. Spring's handler provides media types, caching and ranges. */
final class PageFolder extends ResourceHttpRequestHandler {

    /** The request attribute that passes the resolved file to {@link #getResource}. */
    private static final String FILE_ATTRIBUTE = PageFolder.class.getName();
    /** Media types that are missing or outdated in Spring and Tomcat. */
    private static final Map<String, String> MEDIA_TYPES_BY_EXTENSION = Map.of(
            "webmanifest", "application/manifest+json",
            "map", "application/json",
            "cjs", "text/javascript",
            "vtt", "text/vtt",
            "glb", "model/gltf-binary",
            "gltf", "model/gltf+json");

    private final Path folder;

    PageFolder(Path folder) {
        this.folder = folder;
        // Use an ETag instead, because Last-Modified misses two changes within one second.
        setUseLastModified(false);
        setEtagGenerator(resource -> {
            try {
                return resource.lastModified() + "-" + resource.contentLength();
            } catch (IOException e) {
                return "gone";
            }
        });
        try {
            afterPropertiesSet();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Serves the file for a decoded path, which must start with a slash. */
    void serve(String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (!ApiGuard.isReadOnly(request)) {
            throw new ProblemException(HttpStatus.METHOD_NOT_ALLOWED, "the files of a page are read-only");
        }
        Path file = find(path.endsWith("/") ? path + "index.html" : path)
                .or(() -> isClientSideRoute(path, request) ? find("/index.html") : Optional.empty())
                .orElseThrow(() -> ProblemException.notFound("the folder of this page has no such file"));
        if (Files.isDirectory(file)) {
            // Add the slash that relative links in index.html need. The redirect is relative, so it can't lead to
            // another host.
            String uri = request.getRequestURI();
            String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
            response.sendRedirect("./" + uri.substring(uri.lastIndexOf('/') + 1) + "/" + query);
            return;
        }
        request.setAttribute(FILE_ATTRIBUTE, file);
        handleRequest(request, response);
    }

    @Override
    protected Resource getResource(HttpServletRequest request) {
        return new FileSystemResource((Path) request.getAttribute(FILE_ATTRIBUTE));
    }

    @Override
    protected @Nullable MediaType getMediaType(HttpServletRequest request, Resource resource) {
        String name = String.valueOf(resource.getFilename()).toLowerCase(Locale.ROOT);
        String type = MEDIA_TYPES_BY_EXTENSION.get(name.substring(name.lastIndexOf('.') + 1));
        return type == null
                ? Objects.requireNonNullElse(super.getMediaType(request, resource), MediaType.APPLICATION_OCTET_STREAM)
                : MediaType.valueOf(type);
    }

    /**
     * Returns whether a browser navigates to a path that a client-side router may handle. Such a path gets index.html.
     * A missing asset, such as an image, stays a 404.
     */
    private static boolean isClientSideRoute(String path, HttpServletRequest request) {
        return String.valueOf(request.getHeader("Accept")).contains(MediaType.TEXT_HTML_VALUE)
                && !path.contains("/.")
                && MediaTypeFactory.getMediaType(path).isEmpty();
    }

    /**
     * Resolves a path. Excludes hidden files such as {@code .env} and {@code .git}, and links that leave the folder.
     */
    private Optional<Path> find(String path) {
        try {
            Path file = folder.resolve(path.substring(1));
            return Optional.of(file)
                    .filter(_ -> !path.contains("/."))
                    .filter(_ -> Files.isReadable(file) && (Files.isRegularFile(file) || Files.isDirectory(file)))
                    .filter(_ -> isInside(file));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private boolean isInside(Path file) {
        try {
            return file.toRealPath().startsWith(folder.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }
}
