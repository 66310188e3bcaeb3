package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.LineCopyHolder;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.VisibleText;
import io.aion.avis.logs.store.LineErasure;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.ProblemException;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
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

/**
 * Erases the log lines that contain a person's ID, or that a microservice wrote in a time range.
 *
 * @param copyHolders the other components that keep log text
 */
@RestController
public record LineErasureController(LogWriter writer, LineErasure erasure, List<LineCopyHolder> copyHolders) {

    private static final Logger LOG = LoggerFactory.getLogger(LineErasureController.class);

    /** Erases the matching log lines, and responds when it has finished. Searching all lines can take a while. */
    @PostMapping(ErasureCriteria.LOG_LINES_PATH)
    ErasureResponse erase(@RequestBody ErasureCriteria criteria) throws InterruptedException {
        if (!writer.indexLoaded().isDone() || !writer.problem().isEmpty()) {
            throw ProblemException.unavailable("MongoDB does not answer");
        }
        Predicate<LogLine> isErased = lineFilter(criteria);
        // A line that arrived before the request goes whatever its date, because its sender's clock may be ahead.
        Predicate<Block> arrivedEarlier = block -> criteria.person() != null
                && block.arrivedAt() < criteria.until().toEpochMilli();
        try {
            long count = erasure.erase(arrivedEarlier, lineFilter(criteria.ofAnyDate()), criteria.dryRun())
                    + erasure.erase(
                            arrivedEarlier.negate().and(block -> mayContain(block, criteria)),
                            isErased,
                            criteria.dryRun());
            if (!criteria.dryRun()) {
                // Do this even if no line matched, because copies can outlive their lines.
                copyHolders.forEach(holder -> holder.erase(isErased));
                if (criteria.person() != null) {
                    copyHolders.forEach(holder -> holder.erasePerson(criteria::isBeforeCutoff));
                }
            }
            return new ErasureResponse(count, "");
        } catch (DataAccessException | ExecutionException | TimeoutException e) {
            LOG.warn("could not erase log lines: {}", e.getMessage());
            throw ProblemException.unavailable("MongoDB does not answer");
        }
    }

    private static Predicate<LogLine> lineFilter(ErasureCriteria criteria) {
        ErasureCriteria.ItemMatcher matcher = criteria.new ItemMatcher();
        return line -> Person.matchesRawOrUnescaped(
                line.text(),
                spelling -> VisibleText.matchesRawOrVisible(
                        spelling,
                        text -> matcher.matchesLine(text, line.service(), Instant.ofEpochMilli(line.timestamp()))));
    }

    /**
     * Returns whether a block of stored log lines must be searched.
     *
     * <p>For a time range, the block must belong to the microservice and overlap the range.
     *
     * <p>For a person, the block's earliest or latest timestamp must count as before the erasure request. The latest
     * one matters because {@code isBeforeCutoff} may also accept timestamps in the future, from a clock that was ahead.
     */
    private static boolean mayContain(Block block, ErasureCriteria criteria) {
        ServiceTimeRange span = criteria.span();
        return span == null
                ? criteria.person() != null
                        && (criteria.isBeforeCutoff(Instant.ofEpochMilli(block.minTimestamp()))
                                || criteria.isBeforeCutoff(Instant.ofEpochMilli(block.maxTimestamp())))
                : block.service().equals(span.service())
                        && block.maxTimestamp() >= span.from().toEpochMilli()
                        && block.minTimestamp() < span.to().toEpochMilli();
    }
}
