package io.aion.fleet.desired;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of {@link DesiredFile}.
 *
 * @param folder the folder that holds the revisions. Unless another source is used, it also holds {@code services.yml}
 *     or {@code project.yml}
 * @param maxBytes the maximum file size in bytes
 * @param maxRevisions the number of revisions to keep in the subfolder {@code revisions}
 * @param pollInterval the polling interval, for file systems without change notifications
 */
public record DesiredSettings(Path folder, long maxBytes, int maxRevisions, Duration pollInterval) {

    /** Returns a source for the file in the folder. */
    public ServicesSource createFolderSource() {
        return new FolderSource(folder, maxBytes, pollInterval);
    }
}
