package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Collects the results of an import. Each entry either becomes a job or is skipped with a reason.
/// An error in one entry doesn't affect the others.
public final class ImportResult {
  private static final int MAX_ENTRIES = 100_000;

  private final ImportOptions options;

  /// All entries. Skipped entries also take part in assigning IDs, so that repairing one later
  /// doesn't change the IDs of the others.
  private final List<ImportedJob> entries = new ArrayList<>();

  private final Set<ImportedJob> jobs = new LinkedHashSet<>();
  private final List<String> skipped = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();

  public ImportResult(ImportOptions options) {
    this.options = options;
  }

  public ImportOptions options() {
    return options;
  }

  /// Imports an entry, or skips it if `converter` throws [CliException].
  ///
  /// @param origin the entry's location, such as `line 4`
  public void add(String origin, Consumer<ImportedJob> converter) {
    if (entries.size() == MAX_ENTRIES) {
      throw CliException.badData("the input has more than " + MAX_ENTRIES + " entries");
    }
    ImportedJob job = new ImportedJob(origin, options);
    entries.add(job);
    try {
      converter.accept(job);
      job.schedule().checkDue();
      jobs.add(job);
    } catch (CliException e) {
      skip(origin, e.text());
    }
  }

  /// Imports an entry that is an object, and notes each field that `converter` doesn't consume.
  public void add(String origin, JsonValue entry, BiConsumer<SourceFields, ImportedJob> converter) {
    add(
        origin,
        job -> {
          if (!(entry instanceof JsonObject object)) {
            throw CliException.badData("it is not an object");
          }
          SourceFields fields = new SourceFields(object);
          converter.accept(fields, job);
          fields.unread().forEach(path -> job.note(notImported(path)));
        });
  }

  /// Notes the unconsumed fields of an object that contains entries.
  public void reportUnread(String origin, SourceFields container) {
    container.unread().forEach(path -> note(origin + ": " + notImported(path)));
  }

  public static String notImported(String path) {
    return path + " is not imported";
  }

  /// Records that something is missing from the output, which makes the import partial.
  public void skip(String origin, String reason) {
    skipped.add(origin + " skipped: " + reason);
  }

  /// Removes a job from the output.
  public void reject(ImportedJob job, String reason) {
    jobs.remove(job);
    skip(job.origin(), reason);
  }

  /// Records a remark on the input as a whole. Duplicates are shown once.
  public void note(String note) {
    notes.add(note);
  }

  /// Returns the zone for a schedule that doesn't specify one. This is the value of `--zone`.
  /// Without that option, it is `assumed`, and a note reports the assumption.
  ///
  /// @param owner whose time zone the source scheduler uses
  public ZoneId defaultZone(ZoneId assumed, String owner) {
    if (options.zone() != null) {
      return options.zone();
    }
    note(
        "Schedules without a time zone are assumed to be in %s. If %s uses another, pass --zone."
            .formatted(assumed.getId(), owner));
    return assumed;
  }

  /// Assigns the IDs. Call it once, after the last entry.
  public void finish() {
    ImportedIds.assign(entries);
    linkParents();
  }

  /// Makes jobs depend on their parents, and rejects those whose parent is missing or rejected.
  public void linkParents() {
    ImportedParents.link(this);
  }

  public List<ImportedJob> jobs() {
    return List.copyOf(jobs);
  }

  public List<String> skipped() {
    return List.copyOf(skipped);
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }
}
