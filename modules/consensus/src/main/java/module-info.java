import io.scheduleddb.consensus.ratis.RatisMeters;
import org.apache.ratis.metrics.MetricRegistries;

/// The replicated log, implemented with Apache Ratis.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.consensus {
  requires transitive io.scheduleddb.api;
  requires org.apache.ratis;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.scheduleddb.consensus;
  exports io.scheduleddb.consensus.config;
  exports io.scheduleddb.consensus.ratis to
      org.apache.ratis;

  provides MetricRegistries with
      RatisMeters;
}
