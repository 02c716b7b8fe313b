package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.terminal.SourceValue;
import jakarta.json.JsonObject;

/// A job, queue or calendar that is defined in a file.
///
/// @param name its name or ID on the server
/// @param source its definition in a file
record Resource(Kind kind, String name, JsonObject body, SourceValue source) {

  /// The kinds of resources, in the order in which they are applied. Jobs depend on the others.
  enum Kind {
    CALENDAR("calendar", "calendars", "name"),
    QUEUE("queue", "queues", "name"),
    JOB("job", "jobs", "id");

    /// The singular name, for messages.
    final String word;

    /// The plural name, used in files and URL paths.
    final String list;

    /// The field that identifies a resource.
    final String id;

    Kind(String word, String list, String id) {
      this.word = word;
      this.list = list;
      this.id = id;
    }
  }

  /// Returns the name used in output, such as `job/report`.
  String title() {
    return kind.word + "/" + name;
  }

  Resource with(JsonObject other) {
    return new Resource(kind, name, other, source);
  }
}
