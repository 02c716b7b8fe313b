package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the statements of the Kubernetes manual against the manifests.
class ReadmeTest {
  private static final Readme README = Readme.read();
  private static final Pattern KUSTOMIZATION = Pattern.compile("-k (k8s[\\w/]*)");
  private static final Pattern OURS =
      Pattern.compile("(?:(\\w+)[/ ])?((?:data-)?(?:dev|staging|prod)-[\\w-]*[a-z0-9])");
  private static final Pattern TARGET = Pattern.compile("make ((?:[a-z0-9-]+ ?)+)");
  private static final Pattern SELECTOR = Pattern.compile("(?m)^ *documented (\\S+) '([^']+)'");
  private static final Set<String> TARGETS =
      Set.of("docker-build", "docker-push", "k8s-deploy", "k8s-status");
  private static final Map<String, String> KINDS =
      Map.of(
          "svc",
          "Service",
          "deployment",
          "Deployment",
          "statefulset",
          "StatefulSet",
          "hpa",
          "HorizontalPodAutoscaler");

  @TempDir Path folder;

  static Stream<Readme.Block> here() {
    return README.shell("here");
  }

  static Stream<Readme.Block> cluster() {
    return README.shell("cluster");
  }

  @Test
  void everyCommandBlockDeclaresWhereItRuns() {
    for (Readme.Block each : README.blocks()) {
      boolean commands = Set.of("bash", "sh").contains(each.language());
      assertEquals(commands, Set.of("here", "cluster").contains(each.where() + ""), each + "");
    }
    assertTrue(here().count() >= 4 && cluster().count() >= 15, "blocks are missed");
  }

  /// Runs the commands in a copy of the manifests and validates what they render.
  @ParameterizedTest
  @MethodSource("here")
  void commandsThatNeedNoClusterSucceed(Readme.Block block) throws IOException {
    Kustomize.require();
    Kustomize.copy(Files.createDirectories(folder.resolve("k8s")));
    String out = Shell.run(folder, Map.of("OVERLAY", "secure"), "bash", "-euc", block.text());
    Rendering all = Rendering.of(out.replaceAll("(?m)^(---\n)?apiVersion:", "---\napiVersion:"));
    assertTrue(all.manifests().size() > 10, out);
    all.manifests().forEach(each -> assertEquals(List.of(), StrictModels.problems(each)));
    for (Path each : overlaysMadeBy(block)) {
      assertEquals(List.of(), References.broken(Kustomize.render(each)), each.toString());
    }
  }

  private List<Path> overlaysMadeBy(Readme.Block block) {
    return Pattern.compile("mkdir -p (\\S+)")
        .matcher(block.text())
        .results()
        .map(each -> folder.resolve(each.group(1)))
        .toList();
  }

  @Test
  void theNewEnvironmentFormsAClusterOfItsOwn() throws IOException {
    Readme.Block block =
        here().filter(each -> each.text().contains("qa")).findFirst().orElseThrow();
    Kustomize.copy(Files.createDirectories(folder.resolve("k8s")));
    Shell.run(folder, "bash", "-euc", block.text());
    Rendering qa = Kustomize.render(folder.resolve("k8s/overlays/qa"));
    Map<String, String> environment = PodEnvironment.of(qa, 0, Map.of());
    assertEquals("2", environment.get("BOOTSTRAP_EXPECT"));
    assertEquals("2", qa.database().manifest().text("spec.replicas"));
    assertEquals(0, qa.all("HorizontalPodAutoscaler").count(), "it would want three");
    assertEquals(
        "qa-scheduled-db-0.qa-scheduled-db.qa.svc", environment.get("RAFT_ADVERTISE_HOST"));
    assertEquals("scheduled-db:qa-latest", qa.database().containers().getFirst().text("image"));
    assertEquals("qa", qa.database().labels().get("environment"));
  }

  /// Every object, directory and make target that the commands name exists.
  @ParameterizedTest
  @MethodSource("cluster")
  void commandsThatNeedAClusterReferToExistingObjects(Readme.Block block) {
    KUSTOMIZATION
        .matcher(block.text())
        .results()
        .map(each -> Kustomize.K8S.resolveSibling(each.group(1)).resolve("kustomization.yaml"))
        .forEach(each -> assertTrue(Files.exists(each), each.toString()));
    OURS.matcher(block.text())
        .results()
        .filter(each -> !each.group(2).endsWith("-latest"))
        .forEach(each -> assertTrue(exists(block, each.group(1), each.group(2)), each.group()));
    TARGET
        .matcher(block.text())
        .results()
        .flatMap(each -> Stream.of(each.group(1).strip().split(" ")))
        .forEach(each -> assertTrue(TARGETS.contains(each), each));
  }

  /// A scenario of `scripts/k8s-test` selects a block by its page and a part of its text.
  record Selector(String page, String text) {
    boolean selects(Readme.Block block) {
      return page.equals(block.page()) && block.text().contains(text);
    }
  }

  static Stream<Selector> selectors() throws IOException {
    StringBuilder scripts = new StringBuilder();
    try (Stream<Path> files = Files.walk(Kustomize.K8S.resolveSibling("scripts/lib/kubernetes"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".sh")).sorted().toList()) {
        scripts.append(Files.readString(file));
      }
    }
    return SELECTOR
        .matcher(scripts)
        .results()
        .map(each -> new Selector(each.group(1), each.group(2)))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("cluster")
  void aScenarioRunsTheCommandsThatNeedACluster(Readme.Block block) throws IOException {
    assertTrue(selectors().anyMatch(each -> each.selects(block)), "no scenario runs " + block);
  }

  /// CI doesn't run the scenarios, so it wouldn't otherwise notice an edit that breaks one.
  @ParameterizedTest
  @MethodSource("selectors")
  void aScenarioSelectsExactlyOneBlock(Selector selector) {
    List<Readme.Block> selected =
        Stream.concat(here(), cluster()).filter(selector::selects).toList();
    assertEquals(1, selected.size(), selector + " selects " + selected);
  }

  /// The chart's page must name the chart's objects, and the other pages those of an overlay.
  private static boolean exists(Readme.Block block, @Nullable String kind, String name) {
    Stream<Rendering> renderings =
        block.page().equals("helm.md")
            ? Stream.of(Helm.chart("autoscaling.enabled=false"))
            : Stream.concat(
                    Renderings.OVERLAYS.stream(), Stream.of("hardened", Renderings.RECOMMENDED))
                .map(Renderings::of);
    return renderings.anyMatch(each -> exists(each, kind == null ? "" : kind, name));
  }

  private static boolean exists(Rendering rendering, String kind, String name) {
    if (KINDS.containsKey(kind)) {
      return rendering.maybe(KINDS.get(kind), name).isPresent();
    }
    Manifest set = rendering.database().manifest();
    return name.equals("data-" + set.name())
        || IntStream.range(0, set.number("spec.replicas"))
            .anyMatch(i -> name.equals(set.name() + "-" + i))
        || rendering.manifests().stream().anyMatch(each -> each.name().equals(name));
  }

  @Test
  void theManuallyCreatedSecretsMatchTheManifests() {
    Set<String> made = new TreeSet<>();
    cluster()
        .flatMap(
            each -> Pattern.compile("create secret \\w+ ([\\w-]+)").matcher(each.text()).results())
        .forEach(each -> made.add(each.group(1)));
    assertEquals(new TreeSet<>(References.BY_HAND), made);
  }

  @ParameterizedTest
  @ValueSource(strings = {"overlays", "components"})
  void theTablesListEveryDirectory(String parent) throws IOException {
    Set<String> listed = new TreeSet<>();
    Pattern.compile("(?m)^\\| `" + parent + "/([\\w-]+)` \\|")
        .matcher(README.text())
        .results()
        .forEach(each -> listed.add(each.group(1)));
    try (Stream<Path> folders = Files.list(Kustomize.K8S.resolve(parent))) {
      assertEquals(
          new TreeSet<>(folders.map(each -> each.getFileName().toString()).toList()), listed);
    }
  }

  /// Kustomize accepts a repeated key, and silently ignores all but its last value.
  @Test
  void noSnippetReplacesAListOfTheOverlayThatItIsPastedInto() {
    Pattern key = Pattern.compile("(?m)^(components|patches|resources|labels|images):");
    for (Readme.Block each : README.blocks()) {
      boolean wholeFile = each.text().contains("kind: Kustomization\n");
      assertTrue(wholeFile || !key.matcher(each.text()).find(), each.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dev", "staging", "production", "secure", "hardened", "minimal"})
  void eachOverlayEndsWithItsComponents(String overlay) throws IOException {
    String text =
        Files.readString(Kustomize.K8S.resolve("overlays/" + overlay + "/kustomization.yaml"));
    assertTrue(text.matches("(?s).*\ncomponents:\n(  - \\S+\n)*"), text);
  }

  @Test
  void theTableOfEnvironmentsMatchesTheOverlays() {
    for (int i = 0; i < Renderings.OVERLAYS.size(); i++) {
      Rendering rendering = Renderings.of(Renderings.OVERLAYS.get(i));
      Manifest container = rendering.database().containers().getFirst();
      assertEquals(
          rendering.database().manifest().text("spec.replicas"), README.row("Replicas").get(i));
      for (String each : List.of("Memory", "CPU")) {
        String name = each.toLowerCase(Locale.ROOT);
        String range =
            container.text("resources.requests." + name)
                + "-"
                + container.text("resources.limits." + name);
        assertEquals(range, README.row(each).get(i));
      }
      assertEquals(
          rendering
              .all("HorizontalPodAutoscaler")
              .map(h -> h.text("spec.minReplicas") + "-" + h.text("spec.maxReplicas") + " replicas")
              .findFirst()
              .orElse("none"),
          README.row("HPA").get(i));
      assertEquals(container.text("image"), "scheduled-db:" + README.row("Image tag").get(i));
      Map<String, String> environment = PodEnvironment.of(rendering, 0, Map.of());
      assertEquals(environment.get("LOG_LEVEL"), README.row("Log level").get(i));
    }
  }
}
