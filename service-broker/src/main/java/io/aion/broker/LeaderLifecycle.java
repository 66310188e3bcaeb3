package io.aion.broker;

import io.aion.broker.dead.DeadLetters;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.fleet.desired.DesiredFile;
import io.aion.spring.leadership.Leadership;
import io.aion.threads.Threads;
import org.springframework.context.SmartLifecycle;

/**
 * Joins the leader election once the rest of the application has started. On shutdown, it stops all work before it
 * gives up the leadership.
 */
final class LeaderLifecycle implements SmartLifecycle {

    private final Leadership leadership;
    private final InstanceReconciler instances;
    private final InstanceRuntime runtime;
    private final TopologyReconciler topology;
    private final NamedQueuesReconciler namedQueues;
    private final DesiredFile servicesFile;
    private final DeadLetters deadLetters;
    private final boolean shouldStopInstances;
    private volatile boolean running;

    LeaderLifecycle(
            Leadership leadership,
            InstanceReconciler instances,
            InstanceRuntime runtime,
            TopologyReconciler topology,
            NamedQueuesReconciler namedQueues,
            DesiredFile servicesFile,
            DeadLetters deadLetters,
            ServiceBrokerProperties properties) {
        this.leadership = leadership;
        this.instances = instances;
        this.runtime = runtime;
        this.topology = topology;
        this.namedQueues = namedQueues;
        this.servicesFile = servicesFile;
        this.deadLetters = deadLetters;
        this.shouldStopInstances = properties.stopInstances();
    }

    @Override
    public void start() {
        instances.start();
        leadership.start(() -> Thread.ofVirtual().name("leadership").start(this::onLeaderChange));
        running = true;
    }

    private void onLeaderChange() {
        topology.wake();
        namedQueues.wake();
        instances.wake();
        if (leadership.isLeader()) {
            // Record the last valid services.yml in the revision history, which only the leader may write.
            servicesFile.storeRevision();
        } else {
            // The new leader can't list dead letters while this process holds them unacknowledged.
            deadLetters.release();
        }
    }

    @Override
    public void stop() {
        running = false;
        instances.close();
        if (shouldStopInstances && leadership.isLeader()) {
            Threads.runUntilInterrupted(runtime::stopAll);
        }
        namedQueues.stop();
        topology.stop();
        deadLetters.release();
        leadership.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
