package io.scheduleddb.server.config;

import io.scheduleddb.server.credentials.HostNames;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Reads a setting that lists host names.
final class HostList {
  /// The entry that matches every host.
  static final String ANY = "*";

  private static final Pattern ENTRY =
      Pattern.compile(
          "\\*|(\\*\\.)?[a-z0-9_-][a-z0-9_.-]{0,252}|\\[?[0-9a-f.]*:[0-9a-f.]*:[0-9a-f:.]*]?");

  private HostList() {}

  /// Returns the normalized entries, or none if the setting is not set.
  ///
  /// @throws InvalidSettingException if an entry is invalid
  static List<String> read(SettingSource settings, Setting setting) {
    List<String> entries = entries(settings, setting);
    for (String entry : entries) {
      if (!ENTRY.matcher(entry).matches()) {
        throw InvalidSettingException.of(
            setting,
            entry,
            "hosts without a scheme or port, such as jobs.example.com or *.example.com, separated by commas; or *");
      }
    }
    return entries.stream().map(HostNames::of).toList();
  }

  /// Splits a comma-separated setting into lowercase entries.
  static List<String> entries(SettingSource settings, Setting setting) {
    String list = settings.get(setting);
    return Arrays.stream((list == null ? "" : list).toLowerCase(Locale.ROOT).split(",", -1))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }
}
