package io.scheduleddb.scheduler.replay;

import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.testkit.fuzzing.Simulate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs tests and simulated histories, and saves their logs. The log of a failed test is saved too,
/// because a test of a new rule is expected to fail in an older format.
public final class CaptureRunner implements TestExecutionListener {
  private static final String PACKAGE = "io.scheduleddb.scheduler.";

  private final List<RecordedLog> logs = new ArrayList<>();

  private CaptureRunner() {}

  /// Takes the output file, followed by seeds and simple names of test classes.
  public static void main(String[] arguments) throws IOException {
    CaptureRunner runner = new CaptureRunner();
    LogCapture.start();
    Stream.of(arguments).skip(1).forEach(runner::run);
    LogFiles.write(Path.of(arguments[0]), runner.logs);
  }

  private void run(String source) {
    if (Character.isDigit(source.charAt(0))) {
      var _ = Simulate.run(new TestSchedulers(), "--seed", source);
      logs.addAll(LogCapture.drain("seed " + source));
    } else {
      var tests = DiscoverySelectors.selectClass(PACKAGE + source);
      LauncherFactory.create()
          .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), this);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String testClass = test.getUniqueId().replaceAll(".*\\[class:[\\w.]*\\.(\\w+).*", "$1");
    String name = testClass + " " + test.getDisplayName().replaceAll("\\s+", " ");
    result.getThrowable().ifPresent(failure -> System.out.println(name + " failed: " + failure));
    logs.addAll(LogCapture.drain(name));
  }
}
