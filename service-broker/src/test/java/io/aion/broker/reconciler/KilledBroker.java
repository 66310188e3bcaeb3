package io.aion.broker.reconciler;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A broker in a separate process, for a test to kill. Takes the arguments {@code HOME SERVICES_YML}, and prints
 * {@code running} once an instance runs.
 */
final class KilledBroker {

    private KilledBroker() {}

    public static void main(String[] args) throws Exception {
        Fixture fixture = new Fixture(Path.of(args[0]), new NoQueues(), Duration.ofSeconds(2));
        fixture.apply(Files.readString(Path.of(args[1])));
        while (fixture.reconciler.instances().stream()
                .noneMatch(instance -> instance.state().equals("running"))) {
            Thread.sleep(10);
        }
        System.out.println("running");
        Thread.sleep(Duration.ofMinutes(5));
    }
}
