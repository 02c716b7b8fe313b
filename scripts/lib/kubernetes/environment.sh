# Sourced by scripts/k8s-test and its helpers: the test cluster's directories, addresses and tools.
# shellcheck shell=sh disable=SC2034 # the variables are used by the scripts that source this file

# WORK holds the tools and cached images, which outlive a cluster. STATE holds one cluster.
WORK=$(realpath -m "${K8S_TEST_DIR:-target/k8s-test}")
STATE=$WORK/cluster
RELEASES=$(realpath -m "${K8S_TEST_RELEASES:-$WORK/releases}")
NODE_ADDRESS=10.200.0.1
CONTROLLERS='cpu cpuacct cpuset memory devices freezer blkio pids systemd'
CONDA_PACKAGES='kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 kubernetes-helm etcd coredns
  prometheus rclone seaweedfs traefik docker-compose'
PATH=$WORK/tools/bin:$PATH

fail() {
  echo "k8s-test: $1" >&2
  exit 1
}

# Reports what this machine lacks, and downloads the Kubernetes programs into WORK on first use.
require_tools() {
  [ "$(id -u)" = 0 ] || fail "the test must run as root, because it creates namespaces and cgroups"
  for controller in $CONTROLLERS; do
    [ -e "/sys/fs/cgroup/$controller/tasks" ] ||
      fail "the cgroup v1 controller $controller isn't mounted; boot with systemd.unified_cgroup_hierarchy=0"
  done
  missing=$(describe_missing_tools scripts/lib/kubernetes/tools.txt)
  [ -z "$missing" ] || fail "these tools are missing:
$missing"
  if [ ! -x "$WORK/tools/bin/kubelet" ]; then
    has_tool micromamba || fail "micromamba is missing; it installs Kubernetes from conda-forge"
    # shellcheck disable=SC2086 # word splitting is intended
    micromamba create --quiet --yes --prefix "$WORK/tools" --channel conda-forge $CONDA_PACKAGES
  fi
}

# Runs the command $3... until it succeeds. Fails after $1 seconds, and names $2 as the reason.
await() {
  deadline=$(($(date +%s) + $1)) description=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt $deadline ] || fail "timed out waiting for $description"
    sleep 2
  done
}
