package io.aion.avis.userpages;

import io.aion.avis.series.Curve;
import io.aion.avis.series.SeriesStore;
import io.aion.services.ShowItem.FieldPath;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What AION's own page needs to know of the pages of {@code services.yml}. */
@RestController
public final class PagesController {

    private final UserPages pages;
    private final SeriesStore series;

    PagesController(UserPages pages, SeriesStore series) {
        this.pages = pages;
        this.series = series;
    }

    /** Each page, and why it is not served. */
    @GetMapping("/api/pages")
    List<UserPages.State> pages() {
        return pages.states();
    }

    /** The history of a field that a page shows as a {@code curve}, for {@code span} milliseconds until now. */
    @GetMapping("/api/curve")
    Curve curve(
            @RequestParam String service,
            @RequestParam String field,
            @RequestParam(defaultValue = "3600000") String span) {
        return series.curve(new FieldPath(service, field), span);
    }
}
