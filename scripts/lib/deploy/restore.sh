# Sourced by scripts/deploy: restores a backup or an archive into the live StatefulSet of an overlay or a Helm release.
#
# All work happens in temporary pods that are made from the StatefulSet's template, so the installation's settings apply
# and never change. A trial restore comes first. The pods that then mount the volumes take the nodes' names, so that
# neither the autoscaler nor a GitOps tool can start a node too early, even after an interruption.
# shellcheck shell=sh disable=SC2154,SC2016 # scripts/deploy sets the variables, and pods expand the quoted ones

# Holds the number of replicas, the time at which the nodes stopped and, once the data is in place, the request's hash.
PROGRESS=scheduled-db/restore

parse_restore() {
  set=$1 namespace=$2 source=$3 until='' ran_until='' trial=$1-restore
  request=$(echo "$*" | cksum | cut -d ' ' -f 1)
  shift 3
  while [ $# -gt 0 ]; do
    case $1 in
      --check) trial=$set-check ;;
      --until | --ran-until)
        echo "$1 ${2:-}" | grep -Eqx -e '--ran-until now|[a-z-]+ [0-9-]{10}T[0-9:.]{5,}(Z|[+-][0-9:]{5})' ||
          fail "$1 is \"${2:-}\", but must be a time with an offset, such as 2027-03-05T14:29Z"
        if [ "$1" = --until ]; then until=$2; else ran_until=$2; fi
        shift
        ;;
      *) fail "unknown option $1; expected --check, --until or --ran-until" ;;
    esac
    shift
  done
  case $source in
    archive | archive/*) return ;;
    /*) ;;
    *) source=$caller/$source ;;
  esac
  [ -r "$source" ] || fail "$source can't be read; expected a file, a directory, archive or archive/CLUSTER"
  [ -z "$until" ] || [ -d "$source" ] || fail "--until requires an archive, but $source is a single backup"
}

# Creates the idle pod $1 with the role $2 from the nodes' template. $3 is the JSON member that defines its data volume.
# $4 is its request for ephemeral storage, if any.
create_pod() {
  resources=${4:+'"resources": {"requests": {"ephemeral-storage": "'$4'"}},'}
  installed .spec.template | sed 's/^{/{"apiVersion": "v1", "kind": "Pod",/' |
    kubectl patch --local --filename - --output json --patch '{
      "metadata": {"name": "'"$1"'", "labels": {"app": "scheduled-db-restore", "scheduled-db/'"$2"'": "'"$set"'"},
        "annotations": {"prometheus.io/scrape": "false"}},
      "spec": {"affinity": {"podAntiAffinity": null}, "topologySpreadConstraints": null, "restartPolicy": "Never",
        "volumes": [{"name": "data", '"$3"'}, {"name": "restore", "emptyDir": {}}],
        "containers": [{"name": "scheduled-db", "command": ["sh", "-c", "trap exit TERM; sleep infinity & wait"],
          "startupProbe": null, "livenessProbe": null, "readinessProbe": null, "lifecycle": null, "ports": null, '"$resources"'
          "volumeMounts": [{"name": "restore", "mountPath": "/restore"}]}]}}' | kube create --filename - >/dev/null
}

await_pod() {
  kube wait "pod/$1" --for 'jsonpath={.status.phase}=Running' --timeout 10m >/dev/null ||
    fail "$1 hasn't started; see kubectl describe pod $1"
}

# Runs the shell commands $2 in pod $1, with this standard input. Like components/files, it looks for secrets.key.
pipe_to() {
  kube exec --stdin "$1" --container scheduled-db -- sh -ec 'key=/etc/scheduled-db/files/secrets.key
    [ ! -e $key ] || export SECRETS_KEY_FILE="${SECRETS_KEY_FILE:-$key}"
    '"$2"
}

run_in() {
  kube exec "$1" --container scheduled-db -- sh -ec "$2"
}

# Puts the state to restore into /restore/backup.db of the trial pod.
stage_backup() {
  case $source in
    archive*) set -- kube exec "deployment/$set-backup" --container backup -- sh /scripts/backups.sh fetch "$source" "$until" ;;
    *) if [ -d "$source" ]; then set -- tar -C "$source" -cf - .; else set --; fi ;;
  esac
  if [ $# -eq 0 ]; then
    pipe_to "$trial" 'cat >/restore/backup.db' <"$source"
    return
  fi
  { "$@" && touch "$folder/sent"; } | pipe_to "$trial" 'cat >/restore/archive.tar'
  [ -e "$folder/sent" ] || fail "$source couldn't be read"
  pipe_to "$trial" "cd /restore; mkdir archive; tar -C archive -xf archive.tar; rm archive.tar
    scheduled-db restore archive ${until:+--until $until} --output backup.db; rm -r archive" </dev/null >"$folder/staged"
}

# Prints the command that restores file $1. $2 is the time that `--ran-until now` stands for.
restore_command() {
  echo "scheduled-db restore --paused ${ran_until:+--ran-until $(echo "$ran_until" | sed "s/^now\$/$2/")} $1"
}

# Prints the end of the current second. It uses a pod's clock, as the nodes do.
cluster_time() {
  run_in "$trial" 'sleep 1; date -u +%Y-%m-%dT%H:%M:%SZ'
}

# Fails if the volume of pod $1 would be too small even without its data. Returns 1 if the pod isn't running.
require_room() {
  room=$(run_in "$1" 'echo $(($(df -m --output=avail /data | tail -n 1) + $(du -sm /data | cut -f 1)))' 2>/dev/null) ||
    return 1
  [ "$room" -ge "$needed" ] ||
    fail "the volume of $1 has room for $room MiB, but the restore needs $needed MiB; see scripts/deploy resize"
}

# Prints the report of `scheduled-db restore` without its instructions, which don't apply here.
print_report() {
  grep -Ev 'is the only node|^Start the node|^directories, so|^Deliveries are paused' "$folder/report"
}

# Prints the backup pod's request for ephemeral storage, unless the nodes have their own. GKE Autopilot evicts a pod that
# exceeds its request, and a trial handles the same files as that pod.
trial_storage() {
  [ -n "$(installed '.spec.template.spec.containers[*].resources.*.ephemeral-storage')" ] ||
    installed_backup "$BACKUP_CONTAINER.resources.requests.ephemeral-storage"
}

verify_backup() {
  echo "Verifying $source with a trial restore in the temporary pod $trial."
  kube delete pod "$trial" --ignore-not-found >/dev/null
  create_pod "$trial" trial '"emptyDir": {}' "$(trial_storage)"
  await_pod "$trial"
  : >"$folder/staged"
  stage_backup
  pipe_to "$trial" "$(restore_command /restore/backup.db "${stopped:-$(cluster_time)}")" </dev/null >"$folder/report"
  print_report
  # Only the archive knows what came after --until.
  sed -n '/^discarded jobs:/p' "$folder/staged"
  # The margin is for the write-ahead log.
  needed=$(($(run_in "$trial" 'du -sm /data /restore | sort -n | tail -n 1 | cut -f 1') * 9 / 8 + 16))
  [ "$replicas" -gt 0 ] || replicas=$(stopped_replicas)
  [ "$replicas" -gt 0 ] || replicas=$(run_in "$trial" 'echo "$BOOTSTRAP_EXPECT"')
  for ordinal in $(seq 0 $((replicas - 1))); do
    require_room "$set-$ordinal" || echo "$set-$ordinal isn't running, so the size of its volume isn't verified yet."
  done
}

# Prints the first node, and all others that have a volume, including those that a scale-down has removed.
nodes_with_volumes() {
  echo "$set-0"
  volumes=$(kube get pvc --output 'jsonpath={range .items[?(@.spec.volumeName)]}{.metadata.name}{"\n"}{end}')
  echo "$volumes" | sed -n "s/^data-\($set-[1-9][0-9]*\)\$/\1/p"
}

# Succeeds if the trial restore has found stored secrets, but had no key to verify them with.
lacks_secrets_key() {
  grep -q '^warning: .*SECRETS_KEY_FILE' "$folder/report"
}

warn_of_missing_key() {
  echo "WARNING: the backup has stored secrets, but $set has no SECRETS_KEY_FILE. After the restore, NO NODE BECOMES READY"
  echo 'until you add the key that encrypted them, or delete them; see "Restoring without the key" in k8s/backups.md.'
}

confirm_restore() {
  nodes=$(nodes_with_volumes)
  printf '\nThis stops %s in namespace %s, and DELETES ALL DATA of these nodes:\n%s\n' "$set" "$namespace" "$nodes"
  if lacks_secrets_key; then warn_of_missing_key; fi
  printf 'To continue, type %s: ' "$set"
  read -r answer || true
  [ "$answer" = "$set" ] || fail "the answer is \"$answer\", but must be \"$set\""
}

# Takes further selectors. kubectl's own wait can hang if the StatefulSet reuses a pod's name at once.
delete_volume_pods() {
  kube delete pod --selector "scheduled-db/volume=$set" "$@" --wait=false >/dev/null
  for _ in $(seq 600); do
    remaining=$(kube get pod --selector "scheduled-db/volume=$set" "$@" --output name)
    [ -n "$remaining" ] || return 0
    sleep 1
  done
  fail "$remaining hasn't stopped; check its machine"
}

record_progress() {
  kube annotate statefulset "$set" --overwrite "$PROGRESS=$*" >/dev/null
}

# Prints the record of an unfinished restore. It is outdated if the operator has given up, and started the nodes.
restore_progress() {
  if [ "$(installed .spec.replicas)" = 0 ] || [ -n "$(kube get pod -l "scheduled-db/volume=$set" -o name)" ]; then
    installed ".metadata.annotations.$PROGRESS"
  fi
}

stop_nodes() {
  record_progress "$replicas" "$stopped"
  kube scale statefulset "$set" --replicas 0
  delete_volume_pods
  await_stopped
  [ -n "$stopped" ] || stopped=$(cluster_time)
  record_progress "$replicas" "$stopped"
  [ "$(nodes_with_volumes | grep -cvFx "$nodes")" -eq 0 ] || fail "a node was added after the confirmation"
}

replace_data() {
  [ -n "$(kube get pvc "data-$set-0" --ignore-not-found --output name)" ] ||
    printf '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "%s", "labels": %s}, "spec": %s}' \
      "data-$set-0" "$(installed .spec.selector.matchLabels)" "$(installed '.spec.volumeClaimTemplates[0].spec')" |
    kube create --filename -
  nodes=$(nodes_with_volumes)
  for node in $nodes; do create_pod "$node" volume '"persistentVolumeClaim": {"claimName": "data-'"$node"'"}'; done
  for node in $nodes; do
    await_pod "$node"
    [ "${node##*-}" -ge "$replicas" ] || require_room "$node" || fail "the volume of $node can't be measured"
  done
  outcome="the restore is incomplete; run the same command again"
  for node in $nodes; do
    run_in "$node" 'find /data -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} +; sync -f /data'
    echo "Deleted the data of $node."
  done
  mv "$folder/report" "$folder/trial-report"
  run_in "$trial" 'cat /restore/backup.db' | pipe_to "$set-0" "$(restore_command - "$stopped")" >"$folder/report"
  record_progress "$replicas" "$stopped" "$request"
  # With `--ran-until now`, the counts can have grown since the trial.
  print_report | grep -Fvx -f "$folder/trial-report" || true
}

# Prints the node's own explanation whenever it changes.
await_first_node() {
  echo "Waiting for $set-0 to become ready."
  limit=$(timeout_seconds) started=$(date +%s) checked=$(date +%s) reported=
  until [ -n "$(installed .status.readyReplicas)" ]; do
    now=$(date +%s)
    [ "$limit" -eq 0 ] || [ $((now - started)) -lt "$limit" ] || fail "$set-0 isn't ready; check its log"
    if [ $((now - checked)) -ge 15 ]; then
      health=$(run_in "$set-0" 'scheduled-db health' 2>&1 | grep -v '^command terminated') || true
      [ "$health" = "$reported" ] || printf '%s\n' "$health" | sed "s/^/  /"
      reported=$health checked=$now
    fi
    sleep 1
  done
}

# Starts the first node alone, because enough empty nodes would form a cluster of their own.
start_nodes() {
  outcome="the data is restored; run the same command again to start the nodes"
  for ordinal in $(seq 0 $((replicas - 1))); do
    [ "$ordinal" -eq 0 ] || [ -n "$(kube get pod "$set-$ordinal" --ignore-not-found --output name)" ] ||
      create_pod "$set-$ordinal" volume '"emptyDir": {}'
  done
  delete_volume_pods --field-selector "metadata.name=$set-0"
  kube scale statefulset "$set" --replicas "$replicas"
  await_first_node
  delete_volume_pods
  # This change also makes Kubernetes create the other pods without a backoff.
  kube annotate statefulset "$set" "$PROGRESS-" "$STOPPED_REPLICAS-" >/dev/null
  outcome="the data is restored, deliveries are paused, and the other nodes are still joining"
  await_rollout
}

# Runs in a subshell, which has its own traps.
restore() (
  parse_restore "$@"
  replicas=$(installed .spec.replicas) stopped='' restored='' outcome="this run has changed nothing"
  [ -n "$replicas" ] || fail "namespace $namespace has no StatefulSet $set; install it first, with the same Secrets"
  progress=$(restore_progress)
  if [ -n "$progress" ]; then
    read -r replicas stopped restored <<EOF
$progress
EOF
  fi
  trap '[ $? -eq 0 ] || echo "deploy: $outcome" >&2; kube delete pod "$trial" --ignore-not-found --wait=false >/dev/null' EXIT
  trap 'exit 130' HUP INT PIPE TERM
  if [ "$restored" != "$request" ]; then
    verify_backup
    lacks_secrets_key || echo "The backup can be restored."
    if [ "$trial" = "$set-check" ]; then
      lacks_secrets_key || exit 0
      warn_of_missing_key
      exit 1
    fi
    confirm_restore
    outcome="the nodes are stopped, but this run has deleted no data; run the same command again"
    stop_nodes
    replace_data
  fi
  start_nodes
  echo "Restored. Deliveries are paused until you run:"
  echo "  kubectl exec --namespace $namespace $set-0 -- scheduled-db deliveries resume"
)
