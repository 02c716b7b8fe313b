# Sourced by scripts/k8s-test: creates, enters and destroys the namespaces and cgroups of the test cluster's node.
# shellcheck shell=sh

# Prints the PID of the node's init process as seen from outside. The start time guards against a reused PID.
init_pid() {
  read -r pid started 2>/dev/null <"$STATE/init" || return 1
  [ "$(start_time "$pid")" = "$started" ] && echo "$pid"
}

start_time() {
  cut -d ' ' -f 22 "/proc/$1/stat" 2>/dev/null
}

is_running() {
  init_pid >/dev/null
}

# Creates the cgroups below the caller's own, so that the caller's limits still apply.
create_cgroups() {
  for controller in $CONTROLLERS; do
    parent=/sys/fs/cgroup/$controller$(awk -F : -v name="$controller" \
      '$2 ~ "(^|[,=])" name "(,|$)" { print $3 }' /proc/self/cgroup)
    group=$(realpath "$parent")/scheduled-db-k8s-test-$$
    # Some systems mount several controllers in one hierarchy.
    [ ! -d "$group" ] || continue
    mkdir "$group"
    echo "$group" >>"$STATE/cgroups"
    if [ "$controller" = cpuset ]; then
      cat "$parent/cpuset.cpus" >"$group/cpuset.cpus"
      cat "$parent/cpuset.mems" >"$group/cpuset.mems"
      echo 1 >"$group/cgroup.clone_children"
    fi
    # By default, the whole cluster would get no more CPU time than one thread outside it.
    if [ "$controller" = cpu ]; then echo "${K8S_TEST_CPU_SHARES:-10240}" >"$group/cpu.shares"; fi
    mkdir "$group/system" "$group/pods"
  done
}

# Moves its own process into subgroup $2 of each cgroup that file $1 lists, and then becomes the command $3...
# shellcheck disable=SC2016 # expanded by the shell that runs it
JOIN_CGROUPS='while read -r group; do echo $$ >"$group/$2/cgroup.procs"; done <"$1"; shift 2; exec "$@"'

create_namespaces() {
  create_cgroups
  mkdir -p "$STATE/logs"
  K8S_TEST_DIR=$WORK setsid sh -ec "$JOIN_CGROUPS" join "$STATE/cgroups" . \
    unshare --net --mount --pid --cgroup --uts --ipc --fork --kill-child --mount-proc --propagation private \
    scripts/lib/kubernetes/init </dev/null >"$STATE/logs/init.log" 2>&1 &
  await 30 "the namespaces; see $STATE/logs/init.log" test -s "$STATE/init"
}

# Runs a command in the node's namespaces, with the test cluster as its only kubeconfig.
on_node() {
  pid=$(init_pid) || fail "the cluster isn't running; start it with scripts/k8s-test up"
  env -u http_proxy -u https_proxy -u all_proxy -u HTTP_PROXY -u HTTPS_PROXY -u ALL_PROXY \
    K8S_TEST_DIR="$WORK" KUBECONFIG="$STATE/admin.conf" KUBECACHEDIR="$STATE/cache" \
    sh -ec "$JOIN_CGROUPS" join "$STATE/cgroups" system \
    nsenter --target "$pid" --mount --net --pid --uts --ipc --cgroup --wdns="$PWD" "$@"
}

# Killing the init process also removes the node's other processes, mounts, network devices and firewall rules.
destroy_namespaces() {
  if pid=$(init_pid); then kill -9 "$pid"; fi
  [ -e "$STATE/cgroups" ] || return 0
  while read -r group; do
    [ ! -d "$group" ] || await 60 "the processes in $group to exit" find "$group" -depth -type d -exec rmdir {} +
  done <"$STATE/cgroups"
}
