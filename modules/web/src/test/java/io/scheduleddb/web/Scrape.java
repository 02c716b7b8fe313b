package io.scheduleddb.web;

import java.util.Map;
import java.util.TreeMap;

/// The result of `GET /metrics`: values by series, written as `name` or `name{label="value"}`.
record Scrape(String text, Map<String, Double> values) {

  static Scrape of(RunningServer server) {
    String text = server.get("/metrics").body();
    Map<String, Double> values = new TreeMap<>();
    text.lines()
        .filter(line -> !line.startsWith("#"))
        .forEach(line -> {
          int end = line.lastIndexOf(' ');
          values.put(
              line.substring(0, end).replace(",}", "}"), Double.valueOf(line.substring(end + 1)));
        });
    return new Scrape(text, values);
  }

  /// Returns the value of a series, or NaN if it doesn't exist.
  double value(String series) {
    return values.getOrDefault(series, Double.NaN);
  }
}
