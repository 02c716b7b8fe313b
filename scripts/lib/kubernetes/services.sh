# Sourced by run-scenario: the outside services that an installation needs, on the test cluster's node.
# shellcheck shell=sh

S3_ENDPOINT=http://$NODE_ADDRESS:8333

s3() {
  timeout 60 rclone --config /dev/null --s3-provider Other --s3-endpoint "$S3_ENDPOINT" --s3-access-key-id access \
    --s3-secret-access-key secret "$@"
}

# Starts an S3 server with the manual's bucket, and exports its credentials.
start_s3() {
  export ACCESS_KEY_ID=access SECRET_ACCESS_KEY=secret
  mkdir s3
  cat >s3.json <<END
{"identities": [{"name": "backups", "actions": ["Admin", "Read", "Write", "List"],
  "credentials": [{"accessKey": "$ACCESS_KEY_ID", "secretKey": "$SECRET_ACCESS_KEY"}]}]}
END
  in_background weed server -dir=s3 -ip="$NODE_ADDRESS" -master.telemetry=false -master.peers=none -volume.port=8334 \
    -master.volumeSizeLimitMB=16 -volume.max=32 -volume.minFreeSpace=0 -s3 -s3.config=s3.json >weed.log 2>&1
  await 60 "the S3 server" s3 mkdir :s3:my-bucket
  sed -i "s|https://s3.example.com|$S3_ENDPOINT|" k8s/production.md
}

backups() {
  kubectl exec "deployment/$SET-backup" -- sh /scripts/backups.sh "$@"
}

# Succeeds if the backup pod reports that its destination has the state at Unix time $1.
has_stored() {
  [ "$(kubectl exec "deployment/$SET-backup" -- sed -n 's/^scheduled_db_backup_last_success.* //p' /work/public/metrics.txt)" -gt "$1" ]
}

# Starts a stand-in for Slack, which writes each message as a line of slack.log, and exports its URL.
start_slack() {
  : >slack.log
  in_background python3 -Buc "import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open('slack.log', 'ab') as log:
            log.write(self.rfile.read(int(self.headers['Content-Length'])).strip() + b'\n')
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'ok')
server = http.server.HTTPServer(('$NODE_ADDRESS', 0), Handler)
print(server.server_port)
server.serve_forever()" >slack.port
  await 60 "the stand-in for Slack" test -s slack.port
  SLACK_WEBHOOK_URL=http://$NODE_ADDRESS:$(cat slack.port)/
  export SLACK_WEBHOOK_URL
}
