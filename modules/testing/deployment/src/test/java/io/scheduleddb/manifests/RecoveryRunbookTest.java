package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the manual's recovery from a lost majority with a stand-in for `kubectl`.
class RecoveryRunbookTest {
  /// Records each step, and truncates the copy or fails the recovery that `FAULT` names.
  private static final String KUBECTL =
      """
      printf start >steps
      kubectl() {
        [ "$1" = exec ] || { printf 'pod/prod-scheduled-db-%s\\n' 0 1 2 backup-a; return; }
        case $* in *' tar '*) step=copy ;; *recover) step=recover ;; *) step=empty ;; esac
        step=$step${2##*-}
        printf ' %s' "$step" >>steps
        case $step,$FAULT in
          copy2,copy2) echo data | gzip | head -c 12 ;;
          copy*) echo data | gzip ;;
          *) [ "$step" != "$FAULT" ] ;;
        esac
      }
      sync() { :; }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "1, none, start copy0 copy1 copy2 recover1 empty0 empty2",
    "1, copy2, start copy0 copy1 copy2",
    "1, recover1, start copy0 copy1 copy2 recover1",
    "7, none, start",
  })
  void noVolumeIsEmptiedWithoutACopyAndARecoveredSurvivor(int survivor, String fault, String steps)
      throws IOException {
    String page = Files.readString(Kustomize.K8S.resolve("backups.md"));
    String block =
        Stream.of(page.split("```.*"))
            .filter(each -> each.contains("-- scheduled-db recover"))
            .findFirst()
            .orElseThrow();
    var variables = Map.of("SURVIVOR", "prod-scheduled-db-" + survivor, "FAULT", fault);
    Shell.run(folder, variables, "sh", "-c", KUBECTL + block + "true");
    assertEquals(steps, Files.readString(folder.resolve("steps")));
  }
}
