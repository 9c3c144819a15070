package io.pgbaton.fleet.junit;

import io.pgbaton.fleet.process.TestDirectories;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Publishes the name of the running test class, under which [TestDirectories#keepLogs] stores logs. It uses a system
/// property, because Quarkus loads the fixtures with another class loader.
public final class RunningTestClass implements TestExecutionListener {

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source) {
            System.setProperty(TestDirectories.RUNNING_TEST, source.getClassName());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.getSource().orElse(null) instanceof ClassSource) {
            System.clearProperty(TestDirectories.RUNNING_TEST);
        }
    }
}
