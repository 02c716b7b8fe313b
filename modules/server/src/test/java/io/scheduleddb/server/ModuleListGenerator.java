package io.scheduleddb.server;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/// Generates `modules.txt`, which holds the descriptors of the server's modules, so that a new
/// dependency shows up in review.
final class ModuleListGenerator {
  static final Path FILE = Path.of("src/test/golden/modules.txt");

  private ModuleListGenerator() {}

  static void main() throws IOException {
    Files.writeString(FILE, render());
  }

  static String render() {
    return ModuleLayer.boot().modules().stream()
        .map(Module::getDescriptor)
        .filter(module -> module.name().startsWith("io.scheduleddb."))
        .sorted()
        .map(ModuleListGenerator::text)
        .collect(joining("\n"));
  }

  private static String text(ModuleDescriptor module) {
    Stream<String> requires =
        module.requires().stream()
            .filter(r -> !r.modifiers().contains(Requires.Modifier.MANDATED))
            .map(r -> "requires " + modifiers(r) + r.name());
    Stream<String> exports =
        module.exports().stream()
            .map(e ->
                "exports " + e.source() + (e.isQualified() ? " to " + sorted(e.targets()) : ""));
    Stream<String> uses = module.uses().stream().map(u -> "uses " + u);
    Stream<String> provides =
        module.provides().stream()
            .map(p -> "provides " + p.service() + " with " + String.join(" ", p.providers()));
    return Stream.of(requires, exports, uses, provides)
        .flatMap(Stream::sorted)
        .map(line -> "  " + line + "\n")
        .collect(joining("", module.name() + "\n", ""));
  }

  private static String modifiers(Requires requires) {
    return requires.modifiers().stream()
        .map(m -> m.name().toLowerCase(java.util.Locale.ROOT) + " ")
        .sorted()
        .collect(joining());
  }

  private static String sorted(Set<String> names) {
    return names.stream().sorted().collect(joining(" "));
  }
}
