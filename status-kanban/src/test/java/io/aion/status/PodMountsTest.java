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

/** The pod of status-kanban mounts only some folders of AION's home. Checks that they are sufficient. */
class PodMountsTest {

    /** Otherwise windows close before spilled kanban arrive, and the live status does not count them as waiting. */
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
