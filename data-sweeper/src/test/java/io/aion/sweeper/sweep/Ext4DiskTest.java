package io.aion.sweeper.sweep;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link FullDiskTest} on ext4, the journaling file system that most devices use. */
@Tag("more")
class Ext4DiskTest extends FullDiskTest {

    @Override
    void mount(Mounts mounts, Path here) throws Exception {
        Path image = folder.resolve("image");
        // 17 MB with 1,000 inodes
        Mounts.ext4(image, 17, 1_000);
        mounts.image(image, here);
    }
}
