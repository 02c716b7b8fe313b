# Sourced by run-scenario: runs the commands of the manual as they are written.
# shellcheck shell=sh

# Runs the shell block of page k8s/$1 that contains the text $2. ReadmeTest checks that the scenarios cover all blocks.
documented() {
  block=$(awk -v text="$2" '
    /^```(bash|sh)/ { inside = 1; block = ""; next }
    /^```/ { if (inside && index(block, text)) { printf "%s", block; found++ }; inside = 0 }
    inside { block = block $0 "\n" }
    END { exit found != 1 }' "$SCRATCH/k8s/$1") || fail "k8s/$1 must have exactly one block with \"$2\""
  as_user "$block"
}

# Runs the commands $1 in Bash, with the stand-ins of user.sh.
as_user() {
  # -e ignores a failure inside a list with &&, so the last command's status must be the exit code.
  bash -eu -o pipefail -c ". '$ROOT/scripts/lib/kubernetes/user.sh'; set -v
$1" || fail "a command of the manual failed, in the block that starts with: $(echo "$1" | head -n 1)"
}

# Types the answer to the next confirmation of `scripts/deploy restore`.
confirm_next() {
  exec <<EOF
$SET
EOF
}
