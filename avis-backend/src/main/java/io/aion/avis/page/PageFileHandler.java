package io.aion.avis.page;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.HttpRequestMethodNotSupportedException;

/** Serves one file of the web page, with caching, compression and security headers. */
record PageFileHandler(PageFile file) implements HttpRequestHandler {

    /** Allows only same-origin resources, no inline code, and no embedding in frames. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private static final String CACHE_ONE_YEAR = "public, max-age=31536000, immutable";

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        boolean isHead = request.getMethod().equals("HEAD");
        if (!isHead && !request.getMethod().equals("GET")) {
            throw new HttpRequestMethodNotSupportedException(request.getMethod(), List.of("GET", "HEAD"));
        }
        boolean hasGzip = file.gzipped().length > 0;
        boolean useGzip = hasGzip && acceptsGzip(request.getHeader("Accept-Encoding"));
        byte[] content = useGzip ? file.gzipped() : file.content();
        response.setContentType(file.contentType());
        response.setContentLength(content.length);
        response.setHeader("Cache-Control", file.isImmutable() ? CACHE_ONE_YEAR : "no-store");
        response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "no-referrer");
        if (hasGzip) {
            response.setHeader("Vary", "Accept-Encoding");
        }
        if (useGzip) {
            response.setHeader("Content-Encoding", "gzip");
        }
        if (!isHead) {
            response.getOutputStream().write(content);
        }
    }

    /** Returns whether the header lists gzip without refusing it with {@code q=0}. */
    private static boolean acceptsGzip(@Nullable String acceptEncoding) {
        return acceptEncoding != null
                && Stream.of(acceptEncoding.toLowerCase(Locale.ROOT).split(","))
                        .map(coding -> coding.replace(" ", ""))
                        .anyMatch(coding -> coding.startsWith("gzip") && !coding.matches("gzip;q=0(\\.0*)?"));
    }
}
