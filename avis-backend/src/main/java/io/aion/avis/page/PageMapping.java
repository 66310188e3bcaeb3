package io.aion.avis.page;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.handler.AbstractHandlerMapping;

/** Maps requests to the web page's files. The API and Actuator take precedence, and unknown paths are not handled. */
public final class PageMapping extends AbstractHandlerMapping {

    /** The page to serve if this build does not include the web page. */
    private static final String FALLBACK_PAGE = "/io/aion/avis/without-page.html";

    private final PageFiles files;

    /** Creates a mapping that serves the given files. */
    public PageMapping(PageFiles files) {
        this.files = files;
        // Run just before Spring's static resource mapping, which matches every path.
        setOrder(Ordered.LOWEST_PRECEDENCE - 10);
    }

    @Override
    protected @Nullable Object getHandlerInternal(HttpServletRequest request) {
        String path = initLookupPath(request);
        Optional<PageFile> file = files.find(path);
        if (file.isEmpty() && path.equals("/")) {
            file = Optional.of(fallbackPage());
        }
        return file.map(PageFileHandler::new).orElse(null);
    }

    private static PageFile fallbackPage() {
        try (InputStream in =
                Objects.requireNonNull(PageMapping.class.getResourceAsStream(FALLBACK_PAGE), FALLBACK_PAGE)) {
            // No gzipped version, and not cacheable.
            return new PageFile("text/html;charset=UTF-8", in.readAllBytes(), new byte[0], false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
