package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how `apply` and `import` handle dependencies, against a real node.
class DependenciesIT {
  private static final String FILES =
      """
      cat > child.yaml <<END
      - {id: c, after: [b], delay: 1m}
      - {id: b, after: [a], after_outcome: any}
      END
      echo '{id: a, interval: 1h}' > root.yaml
      """;

  @TempDir private Path folder;

  @Test
  void applyAndImportKeepAGraphIntact() throws Exception {
    String commands =
        FILES
            + """
            set +e
            apply() { scheduled-db apply --set s --prune "$@" 2>&1 | grep -v 'has no webhook_url'; }
            apply -f child.yaml -f root.yaml
            apply -f child.yaml -f root.yaml
            apply -f child.yaml
            echo '{id: a, after: [c]}' | apply -f child.yaml -f -
            scheduled-db jobs delete a
            apply -f child.yaml -f root.yaml
            scheduled-db jobs list --after a -o name
            echo '[{id: a, after: [b]}, {id: b, manual: true}, {id: c, after: [a]}]' | apply -f - | grep job/
            echo '{id: other, manual: true}' | apply -f -
            http='executor: http, executor_config: {method: GET, url: "http://example.com/"}'
            { echo "- {name: load it, parent_job: dump it, $http}"
              echo "- {name: dump it, schedule: '@manually', $http}"; } |
              scheduled-db import dkron - 2>/dev/null | scheduled-db apply -f -
            scheduled-db jobs list --after dump-it -o name
            """;
    try (NodeUnderTest node = new NodeUnderTest(folder)) {
      Process shell =
          UserShell.of(commands, folder, node.node.url()).redirectErrorStream(true).start();
      assertEquals(
          """
          job/a created
          job/b created
          job/c created
          job/a unchanged
          job/b unchanged
          job/c unchanged
          scheduled-db: job/b runs after a, which --prune would delete; nothing was changed
          scheduled-db: the dependencies form a cycle: c after b after a after c; nothing was changed
          Warning: the schedule of job b ends, because it depends on a; if you create a again, also store its dependents again, with PUT or apply
          Warning: the schedule of job c ends, because it depends on a; if you create a again, also store its dependents again, with PUT or apply
          job/a deleted
          job/a created
          job/b changed
          job/c unchanged
          b
          job/b changed
          job/a changed
          job/c changed
          job/other created
          job/c deleted
          job/a deleted
          job/b deleted
          job/dump-it created
          job/load-it created
          load-it
          """,
          new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void applyChangesATypeOnlyAfterItHasDetachedTheDependents() throws Exception {
    String commands =
        """
        set +e
        apply() { echo "$1" | scheduled-db apply -f - 2>&1 | grep -o -E '^job/.*|can.t change between'; }
        apply '[{id: a, interval: 1h}, {id: b, after: [a]}]'
        apply '[{id: a, timestamp: "2035-01-01T00:00:00Z"}]'
        apply '[{id: b, manual: true}, {id: a, timestamp: "2035-01-01T00:00:00Z"}]'
        scheduled-db jobs list --type one_time -o name
        """;
    try (NodeUnderTest node = new NodeUnderTest(folder)) {
      Process shell =
          UserShell.of(commands, folder, node.node.url()).redirectErrorStream(true).start();
      assertEquals(
          """
          job/a created
          job/b created
          can't change between
          job/b changed
          job/a changed
          a
          """,
          new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
