/// Forms and joins the cluster, and manages its membership. It opens no sockets or files.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.cluster {
  requires transitive io.scheduleddb.api;
  requires static org.jspecify;

  exports io.scheduleddb.cluster;
  exports io.scheduleddb.cluster.node;
}
