/// Reads and runs the files in `k8s/base/monitoring`, for tests. Not shipped.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.monitoring {
  requires transitive io.scheduleddb.testkit;
  requires static transitive org.jspecify;
  requires org.yaml.snakeyaml;

  exports io.scheduleddb.monitoring;
}
