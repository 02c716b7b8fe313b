# Sourced by project.sh: runs Maven.
# shellcheck shell=sh

# Prints the JVM options that make Maven follow https_proxy and no_proxy, as curl does. Maven itself reads only
# settings.xml, which takes precedence, and which is the only place for a proxy's password.
maven_proxy_options() {
  proxy=$(echo "${https_proxy:-${HTTPS_PROXY:-}}" | sed -n 's|^\(http://\)\{0,1\}\([A-Za-z0-9._-]*:[0-9][0-9]*\)/*$|\2|p')
  [ -n "$proxy" ] || return 0
  direct=$(echo "localhost,127.0.0.1,${no_proxy:-${NO_PROXY:-}}" | tr ', ' '\n' |
    awk '/^[A-Za-z0-9.*_-]+$/ { sub(/^\*?\./, ""); printf "%s|*.%s|", $0, $0 }')
  echo "-Daether.connector.http.useSystemProperties=true -Dhttps.proxyHost=${proxy%:*} -Dhttps.proxyPort=${proxy#*:}" \
    "-Dhttp.nonProxyHosts=${direct%|}"
}

# Prints the JVM option that makes Maven also trust the system's CA certificates, as curl does. A downloaded JDK lacks
# those of a network that inspects TLS. The path is relative, because MAVEN_OPTS can't contain spaces.
maven_trust_option() {
  case "${MAVEN_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in *javax.net.ssl.trustStore*) return 0 ;; esac
  for bundle in "${SSL_CERT_FILE:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt \
    /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
    [ -r "$bundle" ] || continue
    store=target/cache/trust-$(cat "$bundle" "${JAVA_HOME:-}/lib/security/cacerts" 2>/dev/null | cksum | tr ' ' -).jks
    if [ ! -e "$store" ] && mkdir -p target/cache && draft=$(mktemp "$store.XXXXXX"); then
      if "${JAVA_HOME:-}/bin/java" -XX:TieredStopAtLevel=1 scripts/lib/MergeTrust.java "$bundle" "$draft" >/dev/null 2>&1 &&
        [ -s "$draft" ]; then mv "$draft" "$store"; else rm "$draft"; fi
    fi
    if [ -e "$store" ]; then echo "-Djavax.net.ssl.trustStore=$store"; fi
    return 0
  done
}

# Runs the Maven wrapper, or the installed Maven if the wrapper can't download it.
maven() (
  # If the home directory is read-only, downloads go to the project. Java takes the home directory from the user's
  # account, which HOME doesn't have to match.
  account=$(eval "echo ~$(id -un 2>/dev/null | grep -x '[A-Za-z0-9._-]*')")
  case $account in /*) ;; *) account=${HOME:-$PWD/target/cache} ;; esac
  MAVEN_USER_HOME=${MAVEN_USER_HOME:-$(first_writable "${HOME:-$account}/.m2" "$PWD/target/cache/maven")}
  export MAVEN_USER_HOME
  if ! grep -qs '<localRepository>' "$account/.m2/settings.xml" && ! first_writable "$account/.m2/repository" >/dev/null 2>&1; then
    case "$* ${MAVEN_OPTS:-} ${MAVEN_ARGS:-}" in
      *maven.repo.local*) ;;
      *) set -- "-Dmaven.repo.local=$MAVEN_USER_HOME/repository" "-Dmaven.repo.local.tail=$account/.m2/repository" "$@" ;;
    esac
  fi
  if problem=$(./mvnw --version 2>&1); then
    mvn=./mvnw
  elif command -v mvn >/dev/null; then
    mvn=mvn
  else
    cat >&2 <<EOF
[ERROR] The Maven wrapper could not download or start Maven: $problem
[ERROR] Check the network connection and https_proxy, or set MVNW_REPOURL to a mirror of Maven Central.
EOF
    exit 1
  fi
  network="$(maven_proxy_options) $(maven_trust_option)"
  MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED $network ${MAVEN_OPTS:-}" \
    "$mvn" --batch-mode --no-transfer-progress "$@"
)
