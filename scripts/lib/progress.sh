# Sourced from the top of the project: shows the stages of a build, and why it failed.
# shellcheck shell=sh

started=$(date +%s)

# Prints the time since the script started, as minutes and seconds.
elapsed() {
  seconds=$(($(date +%s) - started))
  printf '%d:%02d' $((seconds / 60)) $((seconds % 60))
}

stage() {
  echo "[$(elapsed)] $1"
}

announce_training() {
  stage 'Training the AOT cache, which takes about a minute'
}

# Reads Maven's output, and prints a stage for each module, and for training the AOT cache. Also copies the lines
# that match the extended regular expression $1, unless it is empty.
show_stages() {
  grep -a --line-buffered -E "^\[INFO\] (Building Scheduled-DB |--- exec:.*\(train\))${1:+|$1}" |
    while IFS= read -r line; do
      case $line in
        '[INFO] Building '*) stage "$(echo "$line" | sed 's/.INFO. Building //; s/.* :: //; s/\(.*\) [0-9][^ ]* *\[\(.*\)\]$/Module \2: \1/')" ;;
        '[INFO] --- '*'(train)'*) announce_training ;;
        *) printf '%s\n' "$line" ;;
      esac
    done
}

# Prints the first errors in the Maven log $1, without Maven's general advice, and a remedy if the machine is the cause.
show_cause() {
  grep -a -E '^(\[ERROR\] +[^ ]|Exception in thread|Error:|Error occurred)' "$1" |
    grep -a -v -E 'ERROR\] +(-> \[Help|\[Help|To see the full|Re-run Maven|For more information|After correcting|mvn <args>)' |
    cut -c 1-600 | awk '!seen[$0]++ && ++count <= 8 { print "  " $0 }'
  if grep -a -q -E '^\[(ERROR|FATAL)\].*PKIX path' "$1"; then
    echo "Maven doesn't trust the certificate of its repository. If your network inspects TLS, set SSL_CERT_FILE to a"
    echo "PEM file with its CA certificate."
  elif grep -a -q -E '^\[(ERROR|FATAL)\].*Could not transfer' "$1"; then
    echo "Maven could not download a library. Check the network connection and https_proxy. For a mirror, or a proxy"
    echo "with a password, use ~/.m2/settings.xml: https://maven.apache.org/settings.html"
  elif grep -a -q 'No space left on device' "$1"; then
    echo "The disk is full. Free some space, and try again."
  fi
}
