package io.scheduleddb.cli.importer.entry;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;

/// Assigns IDs that don't depend on the order of the entries, so that a later import updates the
/// same jobs. All entries that propose the same ID move on to their next candidate.
public final class ImportedIds {
  private static final int MAX_LENGTH = 100;

  private ImportedIds() {}

  /// Returns a candidate that distinguishes entries of the same name by their content.
  public static String withHash(String name, String content) {
    CRC32 hash = new CRC32();
    hash.update(content.getBytes(StandardCharsets.UTF_8));
    String clean = clean(name);
    return "%s-%06x"
        .formatted(
            clean.substring(0, Math.min(clean.length(), MAX_LENGTH - 7)), hash.getValue() >>> 8);
  }

  static void assign(List<ImportedJob> jobs) {
    List<ImportedJob> open = new ArrayList<>(jobs);
    open.removeIf(job -> job.names().isEmpty());
    Set<String> taken = new HashSet<>();
    int levels = open.stream().mapToInt(job -> job.names().size()).max().orElse(0);
    for (int level = 0; level < levels; level++) {
      Map<String, List<ImportedJob>> proposals = new HashMap<>();
      for (ImportedJob job : open) {
        String name = job.names().get(Math.min(level, job.names().size() - 1));
        proposals.computeIfAbsent(clean(name), _ -> new ArrayList<>()).add(job);
      }
      proposals.forEach((id, proposers) -> {
        if (proposers.size() == 1 && taken.add(id)) {
          proposers.getFirst().assignId(id);
        }
      });
      open.removeIf(job -> !job.id().isEmpty());
    }
    // Entries whose candidate IDs are all identical get a numeric suffix.
    Map<String, Integer> counts = new HashMap<>();
    for (ImportedJob job : open) {
      String name = clean(job.names().getLast());
      String id = name;
      while (!taken.add(id)) {
        id = name + "-" + (counts.merge(name, 1, Integer::sum) + 1);
      }
      job.assignId(id);
    }
  }

  private static String clean(String name) {
    String clean = name.replaceAll("[^A-Za-z0-9._~-]+", "-").replaceAll("^-+|-+$", "");
    return clean.matches("\\.*") ? "job" : clean.substring(0, Math.min(clean.length(), MAX_LENGTH));
  }
}
