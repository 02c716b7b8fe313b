package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import jakarta.json.stream.JsonGenerator;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Streams a list of any length in the requested format.
public final class ResultPrinter implements AutoCloseable {
  private static final int CHECKED_EVERY = 500;

  private final OutputFormat format;
  private final PrintStream out;
  private final Listing listing;
  private final TableWriter table;
  private @Nullable JsonGenerator json;
  private boolean empty = true;
  private long count;

  public ResultPrinter(OutputFormat format, PrintStream out, Listing listing) {
    this.format = format;
    this.out = out;
    this.listing = listing;
    boolean wide = format == OutputFormat.WIDE;
    this.table =
        new TableWriter(
            out, listing.columns().stream().filter(each -> wide || !each.wide()).toList());
  }

  /// Prints a single document in a machine-readable format.
  public static void document(OutputFormat format, JsonObject document, PrintStream out) {
    switch (format) {
      case YAML -> out.print(YamlDocuments.write(YamlDocuments.plain(document)));
      case JSONL, NAME -> out.println(document);
      case JSON, TABLE, WIDE -> out.print(JsonDocuments.pretty(document));
    }
  }

  public void add(JsonObject item) {
    switch (format) {
      case TABLE, WIDE -> table.add(item);
      case JSON -> json().write(item);
      case JSONL -> out.println(item);
      case YAML -> {
        if (empty) {
          out.println(listing.name() + ":");
        }
        out.print(YamlDocuments.write(List.of(YamlDocuments.plain(item))));
      }
      case NAME -> out.println(listing.word(item));
    }
    empty = false;
    if (++count % CHECKED_EVERY == 0 && out.checkError()) {
      throw CliException.outputClosed();
    }
  }

  private JsonGenerator json() {
    if (json == null) {
      json = JsonDocuments.generator(out);
      json.writeStartObject().writeStartArray(listing.name());
    }
    return json;
  }

  /// Prints the buffered items.
  ///
  /// @throws CliException if standard output is closed
  public void flush() {
    table.flush();
    if (out.checkError()) {
      throw CliException.outputClosed();
    }
  }

  /// Ends the list.
  @Override
  public void close() {
    switch (format) {
      case JSON -> {
        json().writeEnd().writeEnd().flush();
        out.println();
      }
      case YAML -> {
        if (empty) {
          out.println(listing.name() + ": []");
        }
      }
      case TABLE, WIDE, JSONL, NAME -> {}
    }
    flush();
  }
}
