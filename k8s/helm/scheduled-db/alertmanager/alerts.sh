#!/bin/sh
# Runs an Alertmanager that sends every alert to every receiver in the mounted Secret. It never prints their values.
#   alerts.sh run    writes the configuration, and becomes Alertmanager
#   alerts.sh test   raises a test alert, and fails unless every receiver accepts a notification
set -eu
umask 077

TEST_TIMEOUT_SECONDS=40
secret=${ALERTS_SECRET_DIR:-/receivers}
work=${ALERTS_WORK_DIR:-/alertmanager}
address=${ALERTS_ADDRESS:-:9093}
url=http://127.0.0.1:${address##*:}

fail() {
  echo "alerts: $1" >&2
  exit 1
}

# Fails unless the Secret's key $1 is one line that matches the regular expression $2. $3 describes the allowed values.
require() {
  if [ "$(grep -c . "$secret/$1")" -ne 1 ] || ! grep -Eqx "$2" "$secret/$1"; then fail "$1 must be $3"; fi
}

validate() {
  expected='SLACK_WEBHOOK_URL, PAGERDUTY_ROUTING_KEY or WEBHOOK_URL'
  for file in "$secret"/*; do
    key=${file##*/}
    case $key in
      SLACK_WEBHOOK_URL | WEBHOOK_URL | PAGERDUTY_URL) require "$key" 'https?://[^[:space:]]+' 'an http or https URL' ;;
      PAGERDUTY_ROUTING_KEY) require "$key" '[[:graph:]]+' 'an integration key of the Events API v2' ;;
      '*') fail "the Secret is empty, but must have $expected" ;;
      *) fail "the Secret has the unknown key $key; expected $expected" ;;
    esac
  done
  ! has PAGERDUTY_URL || has PAGERDUTY_ROUTING_KEY || fail "the Secret has PAGERDUTY_URL, but no PAGERDUTY_ROUTING_KEY"
}

has() {
  [ -e "$secret/$1" ]
}

# Prints the Secret's key $1 as a YAML string.
quoted() {
  sed "/^\$/d; s/'/''/g; s/.*/'&'/" "$secret/$1"
}

print_configuration() {
  cat <<END
route:
  receiver: everyone
  group_by: [alertname, severity, namespace, job]
  group_wait: 10s
receivers:
  - name: everyone
END
  ! has SLACK_WEBHOOK_URL || cat <<END
    slack_configs:
      - api_url: $(quoted SLACK_WEBHOOK_URL)
        send_resolved: true
        text: "{{ range .Alerts }}*{{ .Annotations.summary }}*\n{{ .Annotations.description }} {{ .Annotations.runbook }}\n{{ end }}"
END
  ! has WEBHOOK_URL || cat <<END
    webhook_configs:
      - url: $(quoted WEBHOOK_URL)
END
  ! has PAGERDUTY_ROUTING_KEY || cat <<END
    pagerduty_configs:
      - routing_key: $(quoted PAGERDUTY_ROUTING_KEY)
        description: '{{ .CommonLabels.alertname }}: {{ (index .Alerts 0).Annotations.summary }}'
        severity: '{{ if eq .CommonLabels.severity "critical" }}critical{{ else }}warning{{ end }}'
END
  ! has PAGERDUTY_URL || echo "        url: $(quoted PAGERDUTY_URL)"
}

run() {
  validate
  print_configuration >"$work/alertmanager.yml"
  exec alertmanager --config.file="$work/alertmanager.yml" --storage.path="$work" --web.listen-address="$address" \
    --cluster.listen-address=
}

# Prints the number of notifications that the receiver of type $1 has accepted.
accepted() {
  wget -qO- "$url/metrics" | awk -v type="integration=\"$1\"" '
    index($1, type) && /^alertmanager_notification_requests_total/ { count += $2 }
    index($1, type) && /^alertmanager_notification_requests_failed_total/ { count -= $2 }
    END { print count + 0 }'
}

send_test() {
  counts=$(sed -n 's/^    \([a-z]*\)_configs:$/\1/p' "$work/alertmanager.yml" | while read -r type; do
    echo "$type=$(accepted "$type")"
  done)
  # Each test has its own group, because Alertmanager wouldn't repeat a notification.
  amtool --alertmanager.url="$url" alert add alertname=ScheduledDbTest severity=critical "job=test-$(date +%s)-$$" \
    --annotation='summary="Test alert"' --annotation='description="Alerts of Scheduled-DB reach you. No action is needed."'
  deadline=$(($(date +%s) + TEST_TIMEOUT_SECONDS)) failed=
  for count in $counts; do
    type=${count%=*}
    until [ "$(accepted "$type")" -gt "${count#*=}" ]; do
      [ "$(date +%s)" -lt $deadline ] || { failed="$failed $type" && continue 2; }
      sleep 1
    done
    echo "The $type receiver has accepted the test alert."
  done
  [ -z "$failed" ] ||
    fail "these receivers haven't accepted the test alert:$failed. This pod's log has the cause. If you change the Secret, restart the pod"
}

case ${1:-} in
  run) run ;;
  test) send_test ;;
  *) fail "unknown action \"${1:-}\"; expected run or test" ;;
esac
