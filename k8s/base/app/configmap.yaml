# Settings shared by all nodes; `scheduled-db help settings` lists the available ones. The rendered name ends in a hash of
# the content, so a change restarts the pods.
apiVersion: v1
kind: ConfigMap
metadata:
  name: scheduled-db-config
data:
  DISCOVERY_STRATEGY: kubernetes
  RAFT_PORT: "7000"
  HTTP_PORT: "8080"
  DATA_DIR: /data
  # Can't be changed after the cluster's first start.
  SLOT_GAP: 10s
  # The number of nodes that bootstrap the cluster. Must match the overlay's replicas.
  BOOTSTRAP_EXPECT: "3"
  # The pod's terminationGracePeriodSeconds must allow for this timeout.
  SHUTDOWN_TIMEOUT: 20s
  LOG_LEVEL: info
  LOG_FORMAT: json
