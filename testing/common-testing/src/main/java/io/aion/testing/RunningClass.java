package io.aion.testing;

import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Hears from JUnit, which finds it by itself, which test class runs in which thread. */
public final class RunningClass implements TestExecutionListener {

    @Override
    public void executionStarted(TestIdentifier test) {
        test.getSource()
                .filter(ClassSource.class::isInstance)
                .ifPresent(source -> BrokerUse.running(
                        ((ClassSource) source).getClassName(),
                        test.getTags().contains(TestTag.create(OnRabbitMq.TAG))));
    }
}
