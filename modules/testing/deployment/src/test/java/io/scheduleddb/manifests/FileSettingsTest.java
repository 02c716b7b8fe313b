package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/// Every setting that names a file can be mounted.
class FileSettingsTest {
  private static final String DIRECTORY = "/etc/scheduled-db/files";

  @TempDir Path folder;

  /// Reads the settings from the reference, which another test compares with the server's.
  private static List<String> fileSettings() throws IOException {
    return Files.readAllLines(Kustomize.K8S.resolveSibling("docs/reference/configuration.md"))
        .stream()
        .filter(line -> line.matches("\\| `[A-Z0-9_]+` \\|.*"))
        .map(line -> line.replace("`", "").split(" ?\\| ", -1))
        .filter(cells -> cells[1].endsWith("_FILE") || cells[4].matches("a path|.*\\bfile\\b.*"))
        .map(cells -> cells[1])
        .filter(name -> !name.equals("DATA_DIR"))
        .toList();
  }

  @Test
  void theChartMountsTheFileOfEverySetting() throws IOException {
    Map<String, String> mountedBy =
        new Yaml().load(Files.readString(Helm.CHART.resolve("file-settings.yaml")));
    assertEquals(new TreeSet<>(fileSettings()), mountedBy.keySet(), "file-settings.yaml");

    for (String source : List.of("secret", "configMap")) {
      StringBuilder values =
          new StringBuilder("apiKeys=true,secretName=a,certificatesSecretName=b");
      mountedBy.forEach((setting, value) -> {
        if (value.equals("files")) {
          values.append(",files.%1$s.key=file,files.%1$s.%2$sName=c".formatted(setting, source));
        }
      });
      Rendering chart = Helm.chart(values.toString());
      assertEquals(List.of(), StrictModels.problems(chart.database().manifest()));
      List<String> mounted = mountedFiles(chart.database().pod(), source);
      Map<String, String> variables = PodEnvironment.of(chart, 0, Map.of("CLUSTER_TOKEN", "t"));
      mountedBy.keySet().forEach(each -> assertTrue(mounted.contains(variables.get(each)), each));
    }
  }

  private static List<String> mountedFiles(Manifest pod, String source) {
    List<String> files = new ArrayList<>();
    for (Manifest volume : pod.parts("volumes.*")) {
      List<String> names = new ArrayList<>(volume.texts("secret.items.*.path"));
      names.addAll(volume.texts("projected.sources.*." + source + ".items.*.path"));
      if (volume.text("name").equals("certificates")) {
        names.addAll(List.of("tls.crt", "tls.key", "ca.crt"));
      }
      pod.parts("containers.*.volumeMounts.*").stream()
          .filter(mount -> mount.text("name").equals(volume.text("name")))
          .forEach(mount -> names.forEach(name -> files.add(mount.text("mountPath") + "/" + name)));
    }
    return files;
  }

  @Test
  void theHardenedOverlayMountsAnyFileAndRequiresNone() {
    Manifest pod = Renderings.of("hardened").database().pod();
    assertTrue(pod.texts("containers.*.volumeMounts.*.mountPath").contains(DIRECTORY));
    for (String source : List.of("secret", "configMap")) {
      assertEquals(
          Map.of("name", "scheduled-db-files", "optional", "true"),
          pod.map("volumes.*.projected.sources.*." + source));
    }
  }

  @Test
  void theHardenedOverlayUsesTheKeysThatExistUnlessASettingNamesOthers() throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("scheduled-db"),
            "#!/bin/sh\necho $SECRETS_KEY_FILE,$SIGNING_KEY_FILE\n");
    assertTrue(program.toFile().setExecutable(true));
    assertEquals(",", startContainer(""));
    Path secrets = Files.createFile(folder.resolve("secrets.key"));
    assertEquals(secrets + ",", startContainer(""));
    Path signing = Files.createFile(folder.resolve("signing.pem"));
    assertEquals("/mine," + signing, startContainer("/mine"));
  }

  private String startContainer(String secretsKeyFile) {
    String[] command =
        Renderings.of("hardened").database().pod().texts("containers.*.command.*").stream()
            .map(each -> each.replace(DIRECTORY, folder.toString()))
            .toArray(String[]::new);
    return Shell.run(
            folder, Map.of("PATH", folder.toString(), "SECRETS_KEY_FILE", secretsKeyFile), command)
        .strip();
  }
}
