package io.scheduleddb.api.codec;

/// A name and value, such as a header or label: the `Pair` message of `log.proto`.
public record NamedText(String name, String text) {

  /// Writes the fields of `named` to the current message.
  public static void write(ProtoWriter out, NamedText named) {
    out.text(1, named.name);
    out.text(2, named.text);
  }

  /// Reads the remaining fields of the current message.
  public static NamedText read(ProtoReader in) {
    String name = "";
    String text = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> text = in.text();
        default -> in.skip();
      }
    }
    return new NamedText(name, text);
  }
}
