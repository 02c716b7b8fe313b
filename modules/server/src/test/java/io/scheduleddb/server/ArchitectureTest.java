package io.scheduleddb.server;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Requires;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Checks the architecture against the descriptors of the modules that the server runs with.
class ArchitectureTest {
  private static final String OURS = "io.scheduleddb.";

  private static final Map<String, ModuleDescriptor> ALL =
      ModuleLayer.boot().modules().stream()
          .map(Module::getDescriptor)
          .collect(toMap(ModuleDescriptor::name, d -> d, (a, b) -> a, TreeMap::new));

  private static final List<ModuleDescriptor> OWN =
      ALL.values().stream().filter(d -> d.name().startsWith(OURS)).toList();

  @Test
  void everyShippedModuleIsHere() {
    assertEquals(
        Set.of(
            "api",
            "schedule",
            "scheduler",
            "storage",
            "consensus",
            "delivery",
            "discovery",
            "identity",
            "cli",
            "client",
            "cluster",
            "link",
            "outbox",
            "tracing",
            "web",
            "server"),
        Set.copyOf(OWN.stream().map(d -> d.name().substring(OURS.length())).toList()));
  }

  /// Third-party modules may require automatic modules here, where Helidon's Micrometer provider
  /// finds the original jars. In the image, no module may.
  @Test
  void noneOfOursRequiresAnAutomaticModule() {
    assertEquals(Set.of(), ownersOf(r -> ALL.containsKey(r) && ALL.get(r).isAutomatic()));
  }

  @Test
  void nothingOfOursIsOpen() {
    assertAll(
        OWN.stream()
            .map(d -> () -> assertTrue(!d.isOpen() && d.opens().isEmpty(), d.name() + " opens")));
  }

  /// A module exports only its root package. The exceptions are the api module, which all others
  /// share, packages for options and node state, which must be below the classes that use them, and
  /// the further entry points of the scheduler.
  @Test
  void modulesExportTheirRootAlone() {
    Set<String> others =
        OWN.stream()
            .filter(d -> !d.name().equals(OURS + "api"))
            .flatMap(d ->
                d.exports().stream()
                    .filter(each -> !each.isQualified())
                    .map(Exports::source)
                    .filter(each -> !each.equals(d.name())))
            .collect(toCollection(TreeSet::new));
    assertEquals(
        Set.of(
            OURS + "cluster.node",
            OURS + "consensus.config",
            OURS + "delivery.egress",
            OURS + "scheduler.config",
            OURS + "scheduler.restore",
            OURS + "scheduler.simulation",
            OURS + "scheduler.testclock"),
        others);
  }

  @Test
  void theApiNeedsOnlyTheLanguage() {
    assertEquals(Set.of("java.base"), requiredBy(ALL.get(OURS + "api")));
  }

  /// Two exceptions: the scheduler depends on the schedule module, which is pure logic and not an
  /// adapter, and the CLI is built on the Java client and its outbox.
  @Test
  void modulesOtherThanTheServerDependOnlyOnTheApi() {
    assertAll(
        OWN.stream()
            .filter(d -> !d.name().equals(OURS + "server"))
            .flatMap(d -> requiredBy(d).stream().map(r -> Map.entry(d.name(), r)))
            .filter(arrow -> arrow.getValue().startsWith(OURS))
            .filter(arrow -> !arrow.equals(Map.entry(OURS + "scheduler", OURS + "schedule")))
            .filter(arrow -> !arrow.equals(Map.entry(OURS + "cli", OURS + "client")))
            .filter(arrow -> !arrow.equals(Map.entry(OURS + "cli", OURS + "outbox")))
            .filter(arrow -> !arrow.equals(Map.entry(OURS + "outbox", OURS + "client")))
            .map(arrow -> () -> assertEquals(OURS + "api", arrow.getValue(), arrow.getKey())));
  }

  @Test
  void onlyTheCliAndItsOutboxUseTheClientWhichNeedsOnlyJackson() {
    assertEquals(Set.of(OURS + "cli", OURS + "outbox"), ownersOf(r -> r.equals(OURS + "client")));
    assertEquals(
        Set.of("java.base", "java.net.http", "tools.jackson.core"),
        requiredBy(ALL.get(OURS + "client")));
  }

  @Test
  void onlyStorageAndTheRelayKnowSql() {
    assertEquals(Set.of(OURS + "storage", OURS + "outbox"), ownersOf(r -> r.equals("java.sql")));
    assertEquals(Set.of(OURS + "storage"), ownersOf(r -> r.equals("org.xerial.sqlitejdbc")));
    assertEquals(Set.of(OURS + "cli"), ownersOf(r -> r.equals("org.postgresql.jdbc")));
  }

  /// `DriverManager` would load a provided driver in every node.
  @Test
  void theRelaysDriverProvidesNoService() {
    assertEquals(Set.of(), ALL.get("org.postgresql.jdbc").provides());
  }

  @Test
  void onlyConsensusKnowsRatis() {
    assertEquals(Set.of(OURS + "consensus"), ownersOf(r -> r.equals("org.apache.ratis")));
  }

  @Test
  void onlyTracingKnowsOpenTelemetry() {
    assertEquals(Set.of(OURS + "tracing"), ownersOf(r -> r.equals("io.opentelemetry")));
  }

  @Test
  void onlyWebKnowsTheHttpServer() {
    assertEquals(Set.of(OURS + "web"), ownersOf(r -> r.startsWith("io.helidon.webserver")));
  }

  @Test
  void deliveryReachesNothingButTheApiAndJson() {
    assertEquals(
        Set.of("java.base", "jakarta.json", OURS + "api"), requiredBy(ALL.get(OURS + "delivery")));
  }

  @Test
  void theScheduleModuleReachesNothingButTheApi() {
    assertEquals(Set.of("java.base", OURS + "api"), requiredBy(ALL.get(OURS + "schedule")));
  }

  @Test
  void theSchedulerReachesNothingButTheApiTheScheduleModuleAndJson() {
    assertEquals(
        Set.of("java.base", "jakarta.json", OURS + "api", OURS + "schedule"),
        requiredBy(ALL.get(OURS + "scheduler")));
  }

  @Test
  void theDescriptorsAreTheGoldenOnes() throws Exception {
    assertEquals(
        ModuleListGenerator.render(),
        Files.readString(ModuleListGenerator.FILE),
        "run scripts/generate");
  }

  /// Returns our modules that have a run-time dependency matching `foreign`.
  private static Set<String> ownersOf(Predicate<String> foreign) {
    return namesOf(d -> d.name().startsWith(OURS) && requiredBy(d).stream().anyMatch(foreign));
  }

  private static Set<String> namesOf(Predicate<ModuleDescriptor> which) {
    return ALL.values().stream()
        .filter(which)
        .map(ModuleDescriptor::name)
        .collect(toCollection(TreeSet::new));
  }

  private static Set<String> requiredBy(ModuleDescriptor module) {
    return module.requires().stream()
        .filter(r -> !r.modifiers().contains(Requires.Modifier.STATIC))
        .map(Requires::name)
        .collect(toCollection(TreeSet::new));
  }
}
