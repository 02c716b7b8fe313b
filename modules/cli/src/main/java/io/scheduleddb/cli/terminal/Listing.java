package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/// Describes how to print one kind of resource.
///
/// @param name the name of the list in server responses
/// @param id the field that identifies an item
public record Listing(String name, String id, List<TableColumn> columns) {
  public Listing {
    columns =
        Stream.concat(
                columns.stream().limit(1).map(first -> first.as(TableColumn.Role.KEY)),
                columns.stream().skip(1))
            .toList();
  }

  /// Returns a copy with an additional first column.
  public Listing startingWith(TableColumn first) {
    return new Listing(name, id, Stream.concat(Stream.of(first), columns.stream()).toList());
  }

  /// Returns an item's identifier, for use as an argument of another command. A job ID that starts
  /// with `-` gets the prefix `job/`, so that it is not parsed as an option.
  String word(JsonObject item) {
    String word = JsonFields.text(item, id);
    boolean job = name.equals("jobs") || id.equals("job_id");
    return job && word.startsWith("-") ? "job/" + word : word;
  }
}
