package io.scheduleddb.client;

import java.util.regex.Pattern;

/** Validates the names of queues and handlers. */
final class Names {
  private static final Pattern QUEUE = Pattern.compile("[A-Za-z0-9._~-]{1,128}");
  private static final Pattern HANDLER = Pattern.compile("[A-Za-z0-9._~:-]{1,128}");

  private Names() {}

  static String queue(String name) {
    return checked("queue", name, QUEUE, ". _ ~ -");
  }

  static String handler(String name) {
    return checked("handler", name, HANDLER, ". _ ~ - :");
  }

  private static String checked(String kind, String name, Pattern valid, String symbols) {
    if (!valid.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "invalid %s name \"%s\": expected 1 to 128 characters from A-Z a-z 0-9 %s"
              .formatted(kind, name, symbols));
    }
    return name;
  }
}
