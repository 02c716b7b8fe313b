package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import java.io.PrintStream;

/// Streams a list of any length in the requested format.
public final class ResultPrinter implements AutoCloseable {
  private static final int CHECKED_EVERY = 500;
  private static final int UNLIMITED = 1_000_000;
  private static final String ITEM_INDENT = " ".repeat(8);

  private final OutputFormat format;
  private final Terminal terminal;
  private final PrintStream out;
  private final Listing listing;
  private final TableWriter table;
  private boolean empty = true;
  private long count;

  public ResultPrinter(OutputFormat format, Terminal terminal, Listing listing) {
    this.format = format;
    this.terminal = terminal;
    this.out = terminal.out();
    this.listing = listing;
    boolean wide = format == OutputFormat.WIDE;
    int columns = format.isTable() ? terminal.screen().columns() : 0;
    this.table =
        new TableWriter(
            out,
            listing.columns().stream().filter(each -> wide || !each.wide()).toList(),
            wide && columns > 0 ? UNLIMITED : columns);
  }

  /// Prints a single document in a machine-readable format.
  public static void document(OutputFormat format, JsonObject document, PrintStream out) {
    switch (format) {
      case YAML -> out.print(YamlDocuments.write(document));
      case JSONL, NAME -> out.println(JsonDocuments.compact(document));
      case JSON, TABLE, WIDE -> out.print(JsonDocuments.pretty(document));
    }
  }

  public void add(JsonObject item) {
    switch (format) {
      case TABLE, WIDE -> table.add(item);
      case JSON -> {
        out.print(empty ? jsonStart() : ",");
        out.print(("\n" + JsonDocuments.pretty(item).strip()).replace("\n", "\n" + ITEM_INDENT));
      }
      case JSONL -> out.println(JsonDocuments.compact(item));
      case YAML -> {
        if (empty) {
          out.println(listing.name() + ":");
        }
        out.print(YamlDocuments.write(JsonDocuments.JSON.createArrayBuilder().add(item).build()));
      }
      case NAME -> out.println(CellText.clean(listing.word(item)));
    }
    empty = false;
    if (++count % CHECKED_EVERY == 0 && out.checkError()) {
      throw CliException.outputClosed();
    }
  }

  private String jsonStart() {
    return "{\n    \"" + listing.name() + "\": [";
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
      case JSON -> out.println((empty ? jsonStart() : "") + "\n    ]\n}");
      case YAML -> {
        if (empty) {
          out.println(listing.name() + ": []");
        }
      }
      case TABLE, WIDE, JSONL, NAME -> {}
    }
    flush();
    if (!table.hidden().isEmpty()) {
      String note = "Not shown: " + String.join(", ", table.hidden()) + ". Use -o wide.";
      ScreenText.wrap(note, terminal.screen().columns()).forEach(terminal::say);
    }
  }
}
