package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.lists.LimitsFile;
import io.aion.spring.AionHome;
import io.aion.spring.audit.AuditLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that changes to a CSV file of alarm limits are recorded in the audit log. */
class LimitAuditTest {

    @Test
    void recordsEachChangeOnceAlsoAcrossRestarts(@TempDir Path folder) throws IOException {
        AionHome home = new AionHome(folder);
        // Four versions, each read by a new LimitAudit as after a restart: the first, the same again, a truncated one
        // that is ignored, and one that changes a limit and removes the row of the machine 炉.
        for (String rows : List.of(",heat,80\n炉,bar,8", ",heat,80\n炉,bar,8", ",heat,\"8", ",heat,800")) {
            byte[] list = ("machine,tag,high\n" + rows + "\n").getBytes(StandardCharsets.UTF_8);
            new LimitAudit(home, Clock.systemUTC())
                    .recordChanges(
                            "limits.csv", LimitsFile.of("limits.csv", list).limits());
        }
        List<String> subjects = new ArrayList<>();
        new AuditLog(home, Clock.systemUTC()).read(Instant.EPOCH, entry -> subjects.add(entry.subject()));
        assertThat(subjects)
                .containsExactly(
                        "limits.csv: first read, limits: 2",
                        "limits.csv: heat: high 80.0 -> high 800.0",
                        "limits.csv: 炉, bar: high 8.0 -> none");
    }
}
