package io.aion.testing;

import java.util.stream.Collectors;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Records which test class runs in which thread. JUnit discovers this listener automatically. */
public final class RunningClass implements TestExecutionListener {

    @Override
    public void executionStarted(TestIdentifier test) {
        test.getSource()
                .filter(ClassSource.class::isInstance)
                .ifPresent(source -> ServerUse.running(
                        ((ClassSource) source).getClassName(),
                        test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet())));
    }
}
