package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.ZoneParser;
import java.time.ZoneId;

/// Parses the name of a time zone in a request.
final class ZoneNameParser {
  private ZoneNameParser() {}

  /// Returns the zone with this name.
  ///
  /// @param pointer the JSON pointer of the field
  /// @throws io.scheduleddb.api.ProblemException if the zone doesn't exist
  static ZoneId read(String pointer, String name) {
    ZoneId zone = ZoneParser.parse(name);
    if (zone == null) {
      throw JobAdmission.bad(pointer, ZoneParser.rejectionReason(name));
    }
    return zone;
  }
}
