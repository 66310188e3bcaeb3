package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import io.aion.spring.SpillFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the Kubernetes pod of the service status-kanban mounts the folders of AION's home that it needs. Symbolic
 * links simulate the mounts in its deployment.
 */
class PodMountsTest {

    /**
     * The file tells which messages wait in disk buffers (spills). Without it, time windows would close before those
     * messages arrive, and the live status would not count them as waiting.
     */
    @Test
    void podCanReadTheSpillFileOfTheServiceBroker(@TempDir Path node, @TempDir Path pod) throws IOException {
        Matcher mount = Pattern.compile("name: home, mountPath: /var/lib/aion/(\\w+), subPath: (\\w+)")
                .matcher(Files.readString(Path.of("../k8s/base/status-kanban/deployment.yaml")));
        while (mount.find()) {
            Files.createSymbolicLink(pod.resolve(mount.group(1)), node.resolve(mount.group(2)));
        }
        SpillFile.State written = new SpillFile.State(List.of(), true);

        new SpillFile(new AionHome(node)).write(written);

        assertThat(new SpillFile(new AionHome(pod)).read()).isEqualTo(written);
    }
}
