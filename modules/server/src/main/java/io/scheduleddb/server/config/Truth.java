package io.scheduleddb.server.config;

/// The values of a setting that is true or false.
enum Truth {
  TRUE,
  FALSE
}
