package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the script of `examples/kubernetes-job` without an API server. Each `kubectl get` sees the
/// next state of a list, which the real kubectl formats.
class JobExampleTest {
  private static final String SCRIPT =
      Kustomize.K8S.resolveSibling("examples/kubernetes-job/run-job.sh").toString();
  private static final String KUBECTL =
      """
      #!/bin/sh
      if [ "$1" != get ]; then printf '%s ' "$1" >> calls; exit; fi
      state=$(head -n 1 states) && sed -i 1d states
      for output; do :; done
      case $state in
        absent) ;;
        unreachable) exit 1 ;;
        cancelled) kill "$(cat pid)"; exit 1 ;;
        *) "$REAL_KUBECTL" patch --local --type merge --patch '{}' --filename "$state.json" --output "$output" ;;
      esac
      """;
  private static final Map<String, String> CONDITIONS =
      Map.of(
          "running", "",
          "failing",
              "'conditions':[{'type':'Failed','status':'False'},{'type':'FailureTarget','status':'True'}]",
          "failed",
              "'conditions':[{'type':'FailureTarget','status':'True'},{'type':'Failed','status':'True','reason':'DeadlineExceeded'}]",
          "complete", "'conditions':[{'type':'Complete','status':'True'}]");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "absent running unreachable complete, create logs, completed, 0",
    "absent failing failed, create logs, 'failed: DeadlineExceeded', 1",
    "running complete, logs, completed, 0",
    "failed complete, delete create logs, completed, 0",
    "absent absent, create logs, was deleted, 1",
    "absent cancelled, create delete, '', 1",
  })
  void theExitCodeIsTheOutcomeOfTheJob(String states, String calls, String message, int exitCode)
      throws Exception {
    Kustomize.require();
    assertTrue(Files.writeString(folder.resolve("kubectl"), KUBECTL).toFile().setExecutable(true));
    Files.writeString(folder.resolve("states"), states.replace(' ', '\n') + "\n");
    for (var each : CONDITIONS.entrySet()) {
      String job =
          "{'apiVersion':'batch/v1','kind':'Job','metadata':{'name':'j'},'status':{%s}}"
              .formatted(each.getValue());
      Files.writeString(folder.resolve(each.getKey() + ".json"), job.replace('\'', '"'));
    }
    Map<String, String> environment =
        Map.of(
            "PATH",
            folder + ":" + System.getenv("PATH"),
            "REAL_KUBECTL",
            ExternalProgram.KUBECTL.find().orElseThrow().toString(),
            "SCHEDULED_EXECUTION_ID",
            "execution-1",
            "POLL_SECONDS",
            "0");
    String run =
        "timeout 60 sh -c 'echo $$ > pid; exec sh \"$0\" cleanup' \"$0\"; echo \"exit $?\"";
    String output = Shell.run(folder, environment, "sh", "-c", run, SCRIPT);
    assertTrue(output.contains(message) && output.endsWith("exit " + exitCode + "\n"), output);
    assertEquals(calls, Files.readString(folder.resolve("calls")).strip());
  }
}
