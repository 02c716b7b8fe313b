import org.jspecify.annotations.NullMarked;

/// The domain model of Scheduled-DB, and the ports that its modules implement for each other.
@NullMarked
module io.scheduleddb.api {
  requires static transitive org.jspecify;

  exports io.scheduleddb.api;
  exports io.scheduleddb.api.access;
  exports io.scheduleddb.api.audit;
  exports io.scheduleddb.api.cluster;
  exports io.scheduleddb.api.codec;
  exports io.scheduleddb.api.delivery;
  exports io.scheduleddb.api.dependency;
  exports io.scheduleddb.api.http;
  exports io.scheduleddb.api.job;
  exports io.scheduleddb.api.lease;
  exports io.scheduleddb.api.log;
  exports io.scheduleddb.api.namespace;
  exports io.scheduleddb.api.proxy;
  exports io.scheduleddb.api.schedule;
  exports io.scheduleddb.api.schema;
  exports io.scheduleddb.api.secret;
  exports io.scheduleddb.api.service;
  exports io.scheduleddb.api.step;
  exports io.scheduleddb.api.store;
  exports io.scheduleddb.api.telemetry;
}
