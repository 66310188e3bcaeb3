package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which API paths remote programs may call without a token, for backward compatibility: some read-only paths, and
 * those for static kanban (messages retained under a topic).
 */
class LegacyOpenPathsTest {

    @Test
    void onlyTheLegacyPathsAreOpen() {
        for (String legacyPath : List.of(
                "/api/board",
                "/api/board/events",
                "/api/dead/x",
                "/api/file/revisions/x",
                "/api/kanban",
                "/api/services/x/explain",
                "/api/services/x/1/log",
                "/api/trace/x")) {
            assertThat(LegacyOpenPaths.isReadOnly(legacyPath)).as(legacyPath).isTrue();
        }
        for (String newerPath :
                List.of("/api/kanban/x", "/api/data", "/api/logs", "/api/picks", "/api/trust", "/api/users")) {
            assertThat(LegacyOpenPaths.isReadOnly(newerPath)).as(newerPath).isFalse();
        }
        assertThat(LegacyOpenPaths.isStaticKanban("/api/static/lamp")).isTrue();
        assertThat(LegacyOpenPaths.isStaticKanban("/api/output/lines")).isFalse();
    }
}
