package io.aion.fleet.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.master.FleetStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a services file (the desired state of a device) that comes from a read-only source, such as a ConfigMap. Each
 * valid text is stored as a revision in a local folder.
 */
class DesiredFromElsewhereTest {

    private static final String SERVICE_A = "microservices:\n  a:\n    always: yes\n";

    @TempDir
    private Path folder;

    private ServicesSource.SourceContent sourceContent = new ServicesSource.SourceContent.NotLoaded();
    private boolean readable = true;
    private boolean isLeader = true;
    private Runnable sourceListener = () -> {};

    /** Returns the content that the test sets. */
    private final class StubSource implements ServicesSource {
        @Override
        public String name() {
            return "project.yml";
        }

        @Override
        public String location() {
            return "the place";
        }

        @Override
        public SourceContent readContent(long limit) throws IOException {
            if (!readable) {
                throw new IOException("it may not be asked for");
            }
            return sourceContent;
        }

        @Override
        public void replace(byte[] content) throws ApplyException {
            throw new ApplyException("change it there");
        }

        @Override
        public void watch(Runnable listener) {
            sourceListener = listener;
        }

        @Override
        public void close() {}
    }

    private DesiredFile open() throws IOException {
        // At most 100 bytes and 20 revisions.
        DesiredSettings settings = new DesiredSettings(folder, 100, 20, Duration.ofMinutes(10));
        return DesiredFile.open(
                new StubSource(),
                settings,
                new FleetStore(settings.folder()),
                services -> List.of(),
                () -> isLeader,
                Clock.systemUTC());
    }

    private void changeSource(ServicesSource.SourceContent now) {
        sourceContent = now;
        sourceListener.run();
    }

    private static ServicesSource.SourceContent text(String text) {
        return new ServicesSource.SourceContent.Text(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void sourceIsFollowedAndStoredAsARevisionButNeverWritten() throws Exception {
        DesiredFile file = open();
        assertThat(file.isLoaded()).isFalse();
        changeSource(text(SERVICE_A));
        assertThat(file.current().microservices()).containsKey("a");
        assertThat(file.revisions()).hasSize(1);
        byte[] other = SERVICE_A.replace("a:", "b:").getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> file.apply(other))
                .isInstanceOf(ApplyException.class)
                .hasMessage("change it there");
        assertThat(file.current().microservices()).containsOnlyKeys("a");
        // A preview still reports the changes.
        assertThat(file.preview(other).changes()).isNotEmpty();
    }

    @Test
    void missingInvalidOrUnreadableSourceIsReportedAndChangesNothing() throws Exception {
        DesiredFile file = open();
        changeSource(text(SERVICE_A));
        // The argument is the source's hint for the user.
        changeSource(new ServicesSource.SourceContent.Missing("make one"));
        assertThat(file.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.message()).isEqualTo("the place does not exist");
            assertThat(fault.toString()).contains("make one");
        });
        changeSource(text("microservices: [" + "x"));
        assertThat(file.faults().getFirst().file()).isEqualTo("project.yml");
        changeSource(text(SERVICE_A + " ".repeat(100)));
        assertThat(file.faults().getFirst().message()).contains("more than 100 bytes");
        readable = false;
        sourceListener.run();
        assertThat(file.faults().getFirst().message()).contains("it may not be asked for");
        assertThat(file.current().microservices()).containsKey("a");
        readable = true;
        changeSource(text(SERVICE_A));
        assertThat(file.faults()).isEmpty();
    }

    @Test
    void startBeforeTheSourceIsLoadedUsesTheNewestRevision() throws Exception {
        open();
        changeSource(text(SERVICE_A));
        sourceContent = new ServicesSource.SourceContent.NotLoaded();
        DesiredFile next = open();
        assertThat(next.current().microservices()).containsKey("a");
        changeSource(text(SERVICE_A.replace("a:", "b:")));
        assertThat(next.current().microservices()).containsOnlyKeys("b");
    }

    /** AION's other services follow the newest revision. */
    @Test
    void revisionThatCouldNotBeWrittenIsStoredAtTheNextCheck() throws Exception {
        // A file blocks the folder of the revisions.
        Path inTheWay = Files.createFile(folder.resolve("revisions"));
        DesiredFile file = open();
        changeSource(text(SERVICE_A));
        assertThat(file.current().microservices()).containsKey("a");
        assertThat(file.revisions()).isEmpty();
        Files.delete(inTheWay);
        sourceListener.run();
        assertThat(file.revisions()).hasSize(1);
    }

    /** Two processes that read the same source would otherwise store each revision twice. */
    @Test
    void onlyTheLeaderStoresRevisions() throws Exception {
        isLeader = false;
        DesiredFile file = open();
        changeSource(text(SERVICE_A));
        file.storeRevision();
        assertThat(file.revisions()).isEmpty();
        isLeader = true;
        file.storeRevision();
        file.storeRevision();
        assertThat(file.revisions()).hasSize(1);
    }
}
