package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.log.LogPosition;
import io.aion.sweeper.waiting.LastUses;
import io.aion.sweeper.waiting.QueueTracker;
import io.aion.sweeper.waiting.SafetyMargins;
import io.aion.sweeper.waiting.TargetQueues;
import io.aion.sweeper.waiting.WaitingKanbanIndex;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the file in which the data-sweeper saves, across restarts, how far it has read the log of messages (kanban) and
 * when each file was last used. The numbers 1 and 2 stand for the hashes of two paths.
 */
class KanbanCheckpointTest {

    private static final long NOW_MILLIS = 1_800_000_000_000L;
    /** Arbitrary values: the offset and ID of the last entry read, and the time of the last gap in the log. */
    private static final KanbanCheckpoint.ReadProgress PROGRESS =
            new KanbanCheckpoint.ReadProgress(new LogPosition(7, "k"), 5);

    private static WaitingKanbanIndex emptyIndex() {
        return new WaitingKanbanIndex(new QueueTracker(new SafetyMargins(10, 10), new TargetQueues(0)), path -> {});
    }

    @Test
    void keepsWhenFilesWereLastUsed(@TempDir Path folder) throws IOException {
        KanbanCheckpoint checkpoint = new KanbanCheckpoint(folder.resolve("waiting"));
        LastUses uses = new LastUses();
        uses.recordUse(1, NOW_MILLIS);
        checkpoint.writeTempFile(PROGRESS, emptyIndex(), uses);
        checkpoint.commit();
        LastUses read = new LastUses();
        assertThat(checkpoint.read(emptyIndex(), read, 0, NOW_MILLIS)).isEqualTo(PROGRESS);
        assertThat(read.lastUse(1)).isEqualTo(uses.lastUse(1)).isGreaterThanOrEqualTo(NOW_MILLIS);
        assertThat(read.lastUse(2)).isZero();
    }

    /** The first format has no last-use times, so any file may have been used until now. */
    @Test
    void readsTheFirstVersion(@TempDir Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream data = new DataOutputStream(bytes);
        // The format version.
        data.writeInt(1);
        data.writeLong(PROGRESS.position().offset());
        data.writeUTF(PROGRESS.position().id());
        data.writeLong(PROGRESS.unseenBefore());
        emptyIndex().write(data);
        CRC32 sum = new CRC32();
        sum.update(bytes.toByteArray());
        data.writeLong(sum.getValue());
        Files.write(folder.resolve("waiting"), bytes.toByteArray());
        LastUses read = new LastUses();
        assertThat(new KanbanCheckpoint(folder.resolve("waiting")).read(emptyIndex(), read, 0, NOW_MILLIS))
                .isEqualTo(PROGRESS);
        assertThat(read.lastUse(2)).isEqualTo(NOW_MILLIS);
    }
}
