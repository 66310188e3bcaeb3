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

/** Its pod sees only some parts of the home. */
class PodMountsTest {

    /** Otherwise windows close before the kanban of a spill come, and the board does not count those as waiting. */
    @Test
    void itSeesTheSpillsThatTheServiceBrokerNotes(@TempDir Path node, @TempDir Path pod) throws IOException {
        Matcher mount = Pattern.compile("name: home, mountPath: /var/lib/aion/(\\w+), subPath: (\\w+)")
                .matcher(Files.readString(Path.of("../k8s/base/status-kanban/deployment.yaml")));
        while (mount.find()) {
            Files.createSymbolicLink(pod.resolve(mount.group(1)), node.resolve(mount.group(2)));
        }
        SpillFile.State noted = new SpillFile.State(List.of(), true);

        new SpillFile(new AionHome(node)).write(noted);

        assertThat(new SpillFile(new AionHome(pod)).read()).isEqualTo(noted);
    }
}
