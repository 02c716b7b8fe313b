/// Makes HTTP calls to receivers.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.delivery {
  requires transitive io.scheduleddb.api;
  requires jakarta.json;
  requires static org.jspecify;

  exports io.scheduleddb.delivery;
  exports io.scheduleddb.delivery.egress;
}
