package io.aion.status.rules;

import io.aion.rules.Limit;
import io.aion.rules.LimitTable;
import io.aion.rules.LimitTerms;
import io.aion.spring.AionHome;
import io.aion.spring.AtomicFile;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditLog;
import io.aion.status.rules.plan.RuleDefinition;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records each change of an alarm limit in the audit log. The limits come from the {@code limits} files of alarm rules.
 * Each file is compared with a saved copy, because it may change while AION is stopped.
 */
final class LimitAudit {

    private static final Logger LOG = LoggerFactory.getLogger(LimitAudit.class);

    /** Caps the entries per change, so that replacing a whole file can't exhaust the audit log's daily quota. */
    private static final int MAX_ENTRIES = 200;

    private final Path auditDir;
    private final AuditLog audit;
    private final Map<String, LimitTable> lastLimitsByFile = new HashMap<>();

    LimitAudit(AionHome home, Clock clock) {
        auditDir = home.root().resolve("audit");
        audit = new AuditLog(home, clock);
    }

    /** Records the changes of a rule's limits file, if the rule has one. */
    void recordChanges(RuleDefinition rule) {
        if (rule.readyMade().settings().get("limits") instanceof String fileName) {
            // With a mapping, each rule may read other limits from the file.
            String reader = rule.readyMade().settings().containsKey("columns")
                    ? " of " + rule.instance().service()
                    : "";
            recordChanges(fileName + reader, rule.context().limits());
        }
    }

    /** Records the differences between a file's current limits and its previous ones. */
    void recordChanges(String fileName, LimitTable limits) {
        // Skip a file that has errors, or is unchanged since the last call.
        if (!limits.isComplete() || limits.equals(lastLimitsByFile.put(fileName, limits))) {
            return;
        }
        Properties current = new Properties();
        limits.byMachine()
                .forEach((machine, rows) -> rows.forEach((tag, limit) ->
                        current.setProperty((machine.isEmpty() ? "" : machine + ", ") + tag, describe(limit))));
        AtomicFile savedCopy = new AtomicFile(
                auditDir.resolve("limits-" + UUID.nameUUIDFromBytes(fileName.getBytes(StandardCharsets.UTF_8))));
        try {
            Properties previous = new Properties();
            previous.load(new StringReader(savedCopy.read()));
            if (!previous.equals(current)) {
                describeChanges(previous, current)
                        .forEach(change -> audit.add("limit", "", "file", fileName + ": " + change, AuditEntry.DONE));
                StringWriter text = new StringWriter();
                current.store(text, fileName);
                savedCopy.write(text.toString());
            }
        } catch (IOException e) {
            LOG.warn(
                    "the audit log may miss or duplicate changes to the limits file {}, because {} can't be read or written: {}",
                    fileName,
                    savedCopy,
                    e.toString());
        }
    }

    private static Stream<String> describeChanges(Properties previous, Properties current) {
        if (previous.isEmpty()) {
            return Stream.of("first read, limits: " + current.size());
        }
        List<String> changedRows = Stream.of(previous, current)
                .flatMap(properties -> properties.stringPropertyNames().stream())
                .filter(row -> !Objects.equals(previous.get(row), current.get(row)))
                .distinct()
                .sorted()
                .toList();
        return Stream.concat(
                changedRows.stream()
                        .limit(MAX_ENTRIES)
                        .map(row -> row + ": " + previous.getProperty(row, "none") + " -> "
                                + current.getProperty(row, "none")),
                changedRows.size() > MAX_ENTRIES
                        ? Stream.of(changedRows.size() - MAX_ENTRIES + " more limits changed")
                        : Stream.empty());
    }

    /**
     * Formats a limit, as in {@code high 80.0 (clears at 78.0), delay 5000 ms}. Each part is built with a leading ", ",
     * which is then removed from the first part.
     */
    private static String describe(Limit limit) {
        LimitTerms terms = limit.terms();
        // A limit that depends on other tags, or tests for a single value, is shown as its condition instead of as low
        // and high.
        String condition = terms.referencedTags().findAny().isPresent() || terms.isDiscrete()
                ? ", " + limit.triggerText()
                        + (terms.hysteresis().signum() > 0 ? ", hysteresis " + terms.hysteresis() : "")
                : describeBound("low", limit.low(), limit.lowClear())
                        + describeBound("high", limit.high(), limit.highClear());
        return condition.isEmpty()
                ? "off"
                : condition.substring(2)
                        + (limit.delayMillis() > 0 ? ", delay " + limit.delayMillis() + " ms" : "")
                        + (terms.clearDelayMillis() > 0 ? ", clear delay " + terms.clearDelayMillis() + " ms" : "")
                        + (limit.priority().isEmpty() ? "" : ", priority " + limit.priority());
    }

    private static String describeBound(String name, double limit, double clearsAt) {
        return Double.isFinite(limit)
                ? ", " + name + " " + limit + (clearsAt == limit ? "" : " (clears at " + clearsAt + ")")
                : "";
    }
}
