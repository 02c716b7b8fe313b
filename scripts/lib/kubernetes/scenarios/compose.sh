# The Compose file starts a cluster of three nodes that keeps its jobs. Podman on the cluster's node is the engine.
# shellcheck shell=sh
export CONTAINERS_CONF="$SCRATCH/containers.conf" DOCKER_HOST=unix:///run/podman.sock DOCKER_CONFIG="$SCRATCH/docker"

compose() {
  timeout 300 docker-compose --file "$ROOT/examples/compose/compose.yaml" "$@"
}

count_members() {
  curl --silent --max-time 10 http://127.0.0.1:8080/debug/cluster | json 'len(it["servers"])'
}

# Without systemd, Podman doesn't run health checks by itself.
await_health() {
  for node in n1 n2 n3; do
    await 120 "$node to be healthy" podman healthcheck run "scheduled-db-$node-1"
  done
}

cat >containers.conf <<EOF
[containers]
# Podman's default limits would require CAP_SYS_RESOURCE.
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
[network]
network_backend = "netavark"
network_config_dir = "$SCRATCH/networks"
EOF
ctr --namespace k8s.io images export image.tar "docker.io/library/scheduled-db:$(project_version)"
podman load --input image.tar
podman tag "scheduled-db:$(project_version)" docker.io/library/scheduled-db:compose
in_background podman system service --time 0 "$DOCKER_HOST"
await 60 Podman compose down --volumes

compose up --detach --no-build
await_health
await 60 "three members" prints 3 count_members
curl --silent --fail --json '{"id":"kept","delay":"24h"}' http://127.0.0.1:8081/jobs
compose down
compose up --detach --no-build
await_health
for port in 8080 8081 8082; do
  curl --silent --show-error --fail "http://127.0.0.1:$port/jobs/kept" || fail "port $port doesn't serve the job"
done
compose down --volumes
