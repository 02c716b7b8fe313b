# A local three-node cluster: docker compose --file examples/compose/compose.yaml up --build
# The nodes serve the API and the dashboard on localhost:8080, 8081 and 8082.
name: scheduled-db

x-settings: &settings
  DISCOVERY_STRATEGY: static
  PEERS: n1:8080,n2:8080,n3:8080
  BOOTSTRAP_EXPECT: "3"
  LOG_FORMAT: text

x-node: &node
  image: scheduled-db:compose
  pull_policy: never
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  mem_limit: 512m
  # Leaves time to transfer the leadership and to finish the calls in flight.
  stop_grace_period: 60s
  healthcheck:
    test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8080/health/ready"]
    interval: 5s
    start_period: 60s

services:
  n1:
    <<: *node
    build: ../..
    environment: {<<: *settings, NODE_ID: n1, RAFT_ADVERTISE_HOST: n1}
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment: {<<: *settings, NODE_ID: n2, RAFT_ADVERTISE_HOST: n2}
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment: {<<: *settings, NODE_ID: n3, RAFT_ADVERTISE_HOST: n3}
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["n3:/data"]

volumes:
  n1:
  n2:
  n3:
