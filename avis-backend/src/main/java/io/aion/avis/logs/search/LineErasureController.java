package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.LineCopies;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.VisibleText;
import io.aion.avis.logs.store.LineErasure;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.ProblemException;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.Span;
import io.aion.spring.erase.Wanted;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Erases the log lines that contain a person's ID, or that a microservice wrote in a time range. */
@RestController
public final class LineErasureController {

    private static final Logger LOG = LoggerFactory.getLogger(LineErasureController.class);

    private final LogWriter writer;
    private final LineErasure lines;
    private final List<LineCopies> copies;

    /** Creates the controller. {@code copies} are the other components that keep log text. */
    public LineErasureController(LogWriter writer, LineErasure lines, List<LineCopies> copies) {
        this.writer = writer;
        this.lines = lines;
        this.copies = copies;
    }

    /** Erases the matching log lines, and responds when it has finished. Searching all lines can take a while. */
    @PostMapping(Wanted.LINES)
    Erased erase(@RequestBody Wanted wanted) throws InterruptedException {
        if (!writer.loaded().isDone() || !writer.problem().isEmpty()) {
            throw ProblemException.unavailable("MongoDB does not answer");
        }
        Wanted.ItemMatcher matcher = wanted.new ItemMatcher();
        Predicate<LogLine> isErased = line -> VisibleText.rawOrVisible(
                line.text(), text -> matcher.matchesLine(text, line.service(), Instant.ofEpochMilli(line.at())));
        try {
            long count = lines.erase(block -> mayContain(block, wanted), isErased, wanted.dryRun());
            if (!wanted.dryRun()) {
                // Do this even if no line matched, because copies can outlive their lines.
                copies.forEach(copy -> copy.erase(isErased));
                if (wanted.person() != null) {
                    copies.forEach(copy -> copy.erasePerson(wanted::isBefore));
                }
            }
            return new Erased(count, "");
        } catch (DataAccessException | ExecutionException | TimeoutException e) {
            LOG.warn("no lines can be erased now: {}", e.getMessage());
            throw ProblemException.unavailable("MongoDB does not answer");
        }
    }

    /**
     * Returns whether a block (stored consecutive lines of one service) must be searched. For a time range, the block
     * must belong to the microservice and overlap the range. For a person, the block must have lines from before the
     * request. That test also accepts future timestamps from a clock that was ahead, so it is applied to both the
     * earliest and the latest timestamp.
     */
    private static boolean mayContain(Block block, Wanted wanted) {
        Span span = wanted.span();
        return span == null
                ? wanted.person() != null
                        && (wanted.isBefore(Instant.ofEpochMilli(block.from()))
                                || wanted.isBefore(Instant.ofEpochMilli(block.to())))
                : block.service().equals(span.service())
                        && block.to() >= span.from().toEpochMilli()
                        && block.from() < span.to().toEpochMilli();
    }
}
