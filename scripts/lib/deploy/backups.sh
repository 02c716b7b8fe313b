# Sourced by scripts/deploy: keeps an apply from dropping the archive or the bucket, and waits for the first backup.
# shellcheck shell=sh disable=SC2154,SC2016 # scripts/deploy and overlay.sh set the variables, and kubectl the quoted ones

FIRST_BACKUP_SECONDS=600
# Holds the image of a first installation until it has stored a backup, so that repeating the command waits again.
AWAITING_BACKUP=scheduled-db/awaiting-backup
BACKUP_CONTAINER='.spec.template.spec.containers[?(@.name=="backup")]'

# Prints the installed backup Deployment's field $1, or nothing if either doesn't exist.
installed_backup() {
  kube get deployment "$set-backup" --ignore-not-found --output "jsonpath={$1}"
}

rendered_backup() {
  rendered Deployment "$set-backup" | query - "jsonpath={$1}"
}

# Prints the backup pod's variable $2. Function $1 is installed_backup or rendered_backup.
backup_setting() {
  "$1" "$BACKUP_CONTAINER.env[?(@.name==\"$2\")].value"
}

has_archive() {
  days=$(backup_setting "$1" BACKUP_ARCHIVE_DAYS) || exit
  [ "${days:-0}" != 0 ]
}

# A destination that isn't in the manifest comes from the bucket's Secret.
has_bucket() {
  destination=$(backup_setting "$1" BACKUP_DESTINATION) || exit
  case $destination in /*) return 1 ;; esac
}

# Succeeds if the installation has setting $1, the overlay lacks it, and the user hasn't asked for that. Function $2 tests
# for the setting, and $3 describes it.
must_keep() {
  case ,${DEPLOY_ALLOW_REMOVING:-}, in *",$1,"*) return 1 ;; esac
  "$2" installed_backup && ! "$2" rendered_backup || return 1
  echo "Keeping $3 of $set, which $overlay lacks. To remove it, set DEPLOY_ALLOW_REMOVING=$1."
}

# Adds the installation's archive and bucket to an overlay that lacks them. An apply never deletes the backup pod itself.
keep_backups() {
  [ -n "$(rendered Deployment "$set-backup")" ] || return 0
  found=$(installed_backup .metadata.name)
  [ -n "$found" ] || return 0
  components='' kept='' sources=
  if must_keep BACKUP_ARCHIVE_DAYS has_archive "the continuous archive"; then
    components=../../../k8s/components/backups-archive, kept=BACKUP_ARCHIVE_DAYS
  fi
  if must_keep BACKUP_DESTINATION has_bucket "the bucket"; then
    components=$components../../../k8s/components/backups-s3 kept="${kept:+$kept|}BACKUP_DESTINATION|RCLONE_.*"
    sources="envFrom: $(installed_backup "$BACKUP_CONTAINER.envFrom"),"
  fi
  [ -n "$kept" ] || return 0
  variables=$(installed_backup "range $BACKUP_CONTAINER.env[*]}{@}{\",\\n\"}{end" | grep -E "^.\"name\":\"($kept)\"" | tr -d '\n')
  cat >"$folder/kept.yaml" <<END
{apiVersion: apps/v1, kind: Deployment, metadata: {name: any},
  spec: {template: {spec: {containers: [{name: backup, $sources env: [$variables]}]}}}}
END
  printf '%s\n' "components: [$components]" "patches: [{path: kept.yaml, target: {kind: Deployment, name: $set-backup}}]" \
    >>"$folder/kustomization.yaml"
  render
}

# Succeeds if the overlay has backups, and nothing of $set exists yet or its first installation hasn't succeeded.
is_first_installation() {
  [ -n "$(rendered Deployment "$set-backup")" ] || return 1
  running=$(installed .spec.replicas) || exit
  if [ -z "$running" ]; then
    [ -z "$(claims 2>/dev/null)" ]
  else
    [ "$running" -gt 0 ] && [ "$(installed ".metadata.annotations.$AWAITING_BACKUP")" = "$image" ]
  fi
}

in_backup_pod() {
  kube exec "deployment/$set-backup" --container backup --pod-running-timeout 1s -- "$@" 2>/dev/null
}

# Prints the Unix time of the newest backup that the running backup pod has stored. Fails if there is none.
newest_backup() {
  in_backup_pod sed -n 's/^scheduled_db_backup_last_success_timestamp_seconds.* //p' /work/public/metrics.txt | grep -x '[1-9][0-9]*'
}

# Succeeds if the destination has an archive from before this installation, which is therefore a recovery.
has_earlier_archive() {
  in_backup_pod timeout 5 sh /scripts/backups.sh archives |
    awk -v created="$(installed .metadata.creationTimestamp)" '$2 == "from" && $3 < created { found = 1 } END { exit !found }'
}

# Prints the label selector of the pods of Deployment $1.
selector_of() {
  kube get deployment "$1" --output 'go-template={{range $name, $value := .spec.selector.matchLabels}}{{$name}}={{$value}},{{end}}' |
    sed 's/,$//'
}

# Prints why Deployment $1 isn't working: the reason why its pod doesn't run, or else the last error in its log.
trouble_of() {
  selector=$(selector_of "$1")
  {
    kube get deployment "$1" --output 'jsonpath={.status.conditions[?(@.type=="ReplicaFailure")].message}{"\n"}'
    kube get pod --selector "$selector" --output go-template-file=scripts/lib/deploy/trouble.tmpl
    kube logs --selector "$selector" --tail 50 2>/dev/null | grep -v 'is retried in' |
      grep -Ei '^(backups|alerts|scheduled-db):|error|failed|"level":"warn"' | tail -n 1
  } | grep -m 1 . || echo "it has reported no error"
}

# Prints why the destination can't be listed. Fails if it can. S3 explains a rejected listing, but not a rejected upload.
destination_error() {
  in_backup_pod sh -c 'timeout 10 sh /scripts/backups.sh archives 2>&1' | sed -En 's/^.* (ERROR |CRITICAL): //p' | grep -m 1 .
}

backup_trouble() {
  destination_error || trouble_of "$set-backup"
}

await_first_backup() {
  echo "Waiting for the first backup."
  limit=$(timeout_seconds) started=$(date +%s) reported=
  [ "$limit" -gt 0 ] && [ "$limit" -lt $FIRST_BACKUP_SECONDS ] || limit=$FIRST_BACKUP_SECONDS
  until newest_backup >/dev/null || has_earlier_archive; do
    waited=$(($(date +%s) - started))
    [ $waited -lt "$limit" ] || fail "$set is running, but has stored no backup in $limit seconds: $(backup_trouble)
Correct that, and run the same command again"
    # Earlier errors are normal, because the pod starts before the nodes are ready.
    if [ $((waited - ${reported:-0})) -ge 60 ]; then
      echo "Still waiting: $(backup_trouble)"
      reported=$waited
    fi
    sleep 3
  done
}

# Follows the apply. $first_sets lists the StatefulSets for which is_first_installation was true before it.
prepare_first_backup() {
  if ! echo "$first_sets " | grep -qF " $set " || ! runs_nodes; then
    kube annotate statefulset "$set" "$AWAITING_BACKUP-" >/dev/null
    return
  fi
  # A pod reads its Secret only when it starts.
  if [ -n "$(installed ".metadata.annotations.$AWAITING_BACKUP")" ] && ! newest_backup >/dev/null; then
    kube rollout restart "deployment/$set-backup"
  fi
  kube annotate statefulset "$set" --overwrite "$AWAITING_BACKUP=$image" >/dev/null
}

require_first_backup() {
  [ -n "$(installed ".metadata.annotations.$AWAITING_BACKUP")" ] || return 0
  await_first_backup
  kube annotate statefulset "$set" "$AWAITING_BACKUP-" >/dev/null
}
