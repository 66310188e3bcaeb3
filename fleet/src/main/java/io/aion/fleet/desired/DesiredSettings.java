package io.aion.fleet.desired;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of {@link DesiredFile}.
 *
 * @param folder the folder that holds the revisions. Unless another source is used, it also holds {@code services.yml}
 *     or {@code project.yml}
 * @param limit the maximum file size in bytes
 * @param revisions the number of files to keep in the subfolder {@code revisions}
 * @param poll the polling interval, for file systems without change notifications
 */
public record DesiredSettings(Path folder, long limit, int revisions, Duration poll) {

    /** Returns a source for the file in the folder. */
    public ServicesSource file() {
        return new FolderSource(folder, limit, poll);
    }
}
