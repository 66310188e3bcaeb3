package io.aion.broker.reconciler;

import io.aion.broker.instances.DesiredInstance;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the saved state of a renamed microservice to its new name. AION's client libraries read that state only at
 * startup, so the move must happen after the old instance has exited and before the new one starts.
 *
 * @param dataFolder AION's {@code Data} folder
 */
public record StateHandover(Path dataFolder) {

    private static final Logger LOG = LoggerFactory.getLogger(StateHandover.class);

    /**
     * Moves the saved state of each renamed instance whose old program has exited. Returns the desired instances,
     * except those that are still waiting for their state.
     */
    List<DesiredInstance> handOver(ResolvedServicesFile file, List<Run> runs) {
        List<DesiredInstance> desired = new ArrayList<>(file.desiredInstances());
        file.newNamesByOldName()
                .forEach((oldName, newName) -> desired.removeIf(instance -> instance.key()
                                .service()
                                .equals(newName)
                        && !moveState(new InstanceNumber(oldName, instance.key().number()), instance.key(), runs)));
        return desired;
    }

    /**
     * Moves the state of one instance if necessary. Returns false if the new instance must wait, because the old one
     * still runs.
     */
    private boolean moveState(InstanceNumber from, InstanceNumber to, List<Run> runs) {
        if (!Files.exists(statePath(from)) || Files.exists(statePath(to)) || isAlive(to, runs)) {
            return true;
        }
        if (isAlive(from, runs)) {
            return false;
        }
        try {
            Files.createDirectories(statePath(to).getParent());
            Files.move(statePath(from), statePath(to), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.error(
                    "{} begins with an empty state, because {} can't be moved: {}",
                    to.service(),
                    statePath(from),
                    e.toString());
        }
        return true;
    }

    private static boolean isAlive(InstanceNumber instance, List<Run> runs) {
        return runs.stream()
                .anyMatch(run -> run.isAlive() && run.id().withoutCopy().equals(instance));
    }

    private Path statePath(InstanceNumber instance) {
        return dataFolder.resolve(instance.service() + "_" + instance.number()).resolve(".state");
    }
}
