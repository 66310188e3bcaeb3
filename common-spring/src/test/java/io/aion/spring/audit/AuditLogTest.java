package io.aion.spring.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit log, which has one JSON Lines file per month. The tests identify entries by their person field. */
class AuditLogTest {

    private static final Instant MARCH = Instant.parse("2026-03-02T08:00:00Z");

    @TempDir
    Path home;

    @Test
    void keepsAYearOfEntriesEvenAfterAWrongClock() throws IOException {
        for (int month = 0; month < 24; month++) {
            add(MARCH.atZone(ZoneOffset.UTC).plusMonths(month).toInstant(), "month " + month);
        }
        add(Instant.parse("2099-01-01T00:00:00Z"), "ahead");
        add(Instant.EPOCH, "behind");

        // The log keeps 15 files: months 11 to 23, and the two with a wrong date.
        assertThat(personsSince(Instant.EPOCH))
                .contains("month 11", "month 23", "ahead", "behind")
                .doesNotContain("month 10");
    }

    @Test
    void truncatedLineDoesNotDamageOtherEntries() throws IOException {
        add(MARCH, "佐藤");
        Files.writeString(home.resolve("audit/2026-03.jsonl"), "{\"at\":\"2026-\0\0", StandardOpenOption.APPEND);
        add(MARCH.plusSeconds(1), "a\n{\"at\":1}");

        assertThat(personsSince(MARCH)).containsExactly("佐藤", "a\n{\"at\":1}");
        assertThat(personsSince(MARCH.plusSeconds(1))).hasSize(1);
    }

    @Test
    void floodFromAProgramDoesNotDisplaceEntriesOfPeople() throws IOException {
        AuditLog log = new AuditLog(new AionHome(home), Clock.fixed(MARCH, ZoneOffset.UTC));
        for (int i = 0; i < 2 * AuditLog.MAX_PER_DAY; i++) {
            // Action, person (none for a program), source, subject, result
            log.add("send", "", "api", "", "sent");
        }
        log.add("send", "sato", "aionctl", "", "sent");

        // The two extra entries are the notice that the limit was reached, and the person's entry.
        assertThat(personsSince(MARCH)).hasSize(AuditLog.MAX_PER_DAY + 2).endsWith("sato");
    }

    private void add(Instant at, String person) {
        new AuditLog(new AionHome(home), Clock.fixed(at, ZoneOffset.UTC)).add("apply", person, "page", "", "done");
    }

    private List<String> personsSince(Instant since) throws IOException {
        List<String> found = new ArrayList<>();
        new AuditLog(new AionHome(home), Clock.systemUTC()).read(since, entry -> found.add(entry.person()));
        return found;
    }
}
