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

class KanbanCheckpointTest {

    private static final long DATE = 1_800_000_000_000L;
    private static final KanbanCheckpoint.ReadProgress PAGE =
            new KanbanCheckpoint.ReadProgress(new LogPosition(7, "k"), 5);

    private static WaitingKanbanIndex waiting() {
        return new WaitingKanbanIndex(new QueueTracker(new SafetyMargins(10, 10), new TargetQueues(0)), path -> {});
    }

    @Test
    void keepsWhenFilesWereLastUsed(@TempDir Path folder) throws IOException {
        KanbanCheckpoint checkpoint = new KanbanCheckpoint(folder.resolve("waiting"));
        LastUses uses = new LastUses();
        uses.recordUse(1, DATE);
        checkpoint.writeTempFile(PAGE, waiting(), uses);
        checkpoint.commit();
        LastUses read = new LastUses();
        assertThat(checkpoint.read(waiting(), read, 0, DATE)).isEqualTo(PAGE);
        assertThat(read.lastUse(1)).isEqualTo(uses.lastUse(1)).isGreaterThanOrEqualTo(DATE);
        assertThat(read.lastUse(2)).isZero();
    }

    /** The first format has no last-use times, so any file may have been used until now. */
    @Test
    void readsTheFirstVersion(@TempDir Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream data = new DataOutputStream(bytes);
        data.writeInt(1);
        data.writeLong(PAGE.position().offset());
        data.writeUTF(PAGE.position().id());
        data.writeLong(PAGE.unseenBefore());
        waiting().write(data);
        CRC32 sum = new CRC32();
        sum.update(bytes.toByteArray());
        data.writeLong(sum.getValue());
        Files.write(folder.resolve("waiting"), bytes.toByteArray());
        LastUses read = new LastUses();
        assertThat(new KanbanCheckpoint(folder.resolve("waiting")).read(waiting(), read, 0, DATE))
                .isEqualTo(PAGE);
        assertThat(read.lastUse(2)).isEqualTo(DATE);
    }
}
