package io.aion.spring;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;

/** Keeps the heap small. */
public final class ProcessWatch implements ApplicationListener<ApplicationStartedEvent> {

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        var application = event.getSpringApplication();
        // An application that a test starts does not own its JVM.
        if (!application.getAllSources().contains(application.getMainApplicationClass())) {
            return;
        }
        var scheduler = new SerialScheduler(Thread.ofPlatform().daemon().name("heap"));
        var oldGeneration = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .findAny();
        scheduler.repeat(Duration.ofSeconds(1), () -> oldGeneration.ifPresent(ProcessWatch::staysFull));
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
        return pool.getUsage().getUsed() > fullBytes;
    }
}
