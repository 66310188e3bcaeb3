package io.aion.spring;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NestedExceptionUtils;

/**
 * Keeps the heap small, and keeps the process from running half alive. The process ends after an uncaught
 * {@link OutOfMemoryError}, or if the heap is exhausted again and again. A thread that dies of another exception fails
 * liveness. The JVM's {@code ExitOnOutOfMemoryError} does not fit, because it also exits where AION recovers.
 */
public final class ProcessWatch implements ApplicationListener<ApplicationStartedEvent> {

    /** The exit code after running out of memory, as with {@code ExitOnOutOfMemoryError}. */
    public static final int OUT_OF_MEMORY_EXIT_CODE = 3;

    /** Tells the operator how to get a larger heap. */
    public static final String ADVICE = "Give the device or pod more memory, or raise the heap's share of it, as with "
            + "JDK_JAVA_OPTIONS=-XX:MaxRAMPercentage=40 (the default is 25).";

    private static final Logger LOG = LoggerFactory.getLogger(ProcessWatch.class);
    /** The number of failed checks that ends the process. Finding a kanban that exhausts the heap takes about six. */
    private static final int MAX_FAILED_CHECKS = 15;
    /** The number of passed checks in a row after which the process counts as recovered. */
    private static final int RECOVERY_CHECKS = 120;
    /** The number of checks without a garbage collection after which a cleared canary proves nothing. */
    private static final int MAX_IDLE_CHECKS = 5;

    private final AionHome home;
    private Runnable publishNotice = () -> {};
    /** The JVM clears this reference before it throws an {@link OutOfMemoryError}, wherever that error is caught. */
    private SoftReference<Object> canary = new SoftReference<>(new Object());

    private long collections;
    private int idleChecks;
    private int failedChecks;
    private int passedChecks;

    ProcessWatch(AionHome home) {
        this.home = home;
    }

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        var application = event.getSpringApplication();
        // An application that a test starts does not own its JVM.
        if (!application.getAllSources().contains(application.getMainApplicationClass())) {
            return;
        }
        ApplicationContext context = event.getApplicationContext();
        // A pod can't write notices. The service broker sees its exit code instead.
        if (!context.getEnvironment().containsProperty("KUBERNETES_SERVICE_HOST")) {
            String text = "its heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB was full. " + ADVICE;
            publishNotice = new Notices(home).prepare("restarted." + context.getId(), text);
        }
        Thread.setDefaultUncaughtExceptionHandler((thread, cause) -> onThreadDeath(context, thread, cause));
        var scheduler = new SerialScheduler(Thread.ofPlatform().daemon().name("heap"), _ -> countCheck(true));
        var oldGeneration = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .findAny();
        scheduler.repeat(Duration.ofSeconds(1), () -> {
            boolean hasRunOut = hasRunOut();
            countCheck(oldGeneration.filter(ProcessWatch::staysFull).isPresent() || hasRunOut);
        });
    }

    /**
     * Returns whether memory has run out since the last check. The JVM also clears a soft reference that is older in
     * seconds than the heap has free megabytes, and it counts that age from the collection before the reference's creation.
     */
    private boolean hasRunOut() {
        boolean hasRunOut = canary.get() == null && idleChecks < MAX_IDLE_CHECKS;
        long previous = collections;
        collections = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
        idleChecks = collections == previous ? idleChecks + 1 : 0;
        canary = new SoftReference<>(new Object());
        return hasRunOut;
    }

    /**
     * Collects the old generation if it is due, and returns whether it is still 95 % full. The serial collector by
     * itself lets garbage grow to the heap's maximum, and all of that memory would stay resident.
     */
    private static boolean staysFull(MemoryPoolMXBean pool) {
        long fullBytes = pool.getUsage().getMax() / 20 * 19;
        // With up to 64 MiB of live objects, the heap stays below 96 MiB. More live objects get more room for garbage.
        long dueBytes = Math.max(72 << 20, 2 * pool.getCollectionUsage().getUsed() - (56 << 20));
        if (pool.getUsage().getUsed() > Math.min(fullBytes, dueBytes)) {
            System.gc();
        }
        // With DisableExplicitGC, the current usage still includes garbage.
        return pool.getCollectionUsage().getUsed() > fullBytes;
    }

    private void countCheck(boolean hasFailed) {
        passedChecks = hasFailed ? 0 : passedChecks + 1;
        failedChecks = passedChecks >= RECOVERY_CHECKS ? 0 : failedChecks + (hasFailed ? 1 : 0);
        if (failedChecks >= MAX_FAILED_CHECKS) {
            exit();
        }
    }

    private void onThreadDeath(ApplicationContext context, Thread thread, Throwable cause) {
        try {
            LOG.error("the thread '{}' has died", thread.getName(), cause);
            if (NestedExceptionUtils.getMostSpecificCause(cause) instanceof OutOfMemoryError) {
                exit();
            }
            // A thread pool replaces its worker.
            if (Arrays.stream(cause.getStackTrace())
                    .noneMatch(frame -> frame.getMethodName().equals("runWorker"))) {
                AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            }
        } catch (OutOfMemoryError _) {
            exit();
        }
    }

    /** Ends the process without shutdown hooks, which would need memory. AION recovers from that as from a kill. */
    private void exit() {
        try {
            publishNotice.run();
            LOG.error("AION has run out of memory, and exits. {}", ADVICE);
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY_EXIT_CODE);
        }
    }
}
