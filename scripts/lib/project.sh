# Sourced by the scripts: changes to the project root and defines shared functions.
# shellcheck shell=sh

cd "$(dirname "$0")/.." || exit 1

# shellcheck disable=SC2034 # used by the scripts that source this file
IMAGE=target/scheduled-db JAR=target/scheduled-db.jar

project_version() {
  sed -n '/<artifactId>scheduled-db</,/<version>/s|.*<version>\(.*\)</version>.*|\1|p' pom.xml
}

# Succeeds if $1 is the home directory of a full JDK 25, not just a runtime.
is_jdk25() {
  [ -x "$1/bin/javac" ] && grep -q '^JAVA_VERSION="25[."]' "$1/release" 2>/dev/null
}

find_jdk25() {
  on_path=$(command -v javac || true)
  if [ -n "$on_path" ]; then on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")"); fi
  for home in "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /opt/java/* /opt/jdk* "$HOME"/.jdks/* \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.local/share/mise/installs/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if is_jdk25 "$home"; then
      JAVA_HOME=$home
      export JAVA_HOME
      return
    fi
  done
  cat >&2 <<EOF
No JDK 25 found. Set JAVA_HOME to one, or install one:
  Debian 13 or Ubuntu  sudo apt-get install openjdk-25-jdk-headless
  other systems        https://adoptium.net/installation/
EOF
  exit 1
}

# Prints the module path or class path for the testkit, which must have been compiled.
simulation_path() {
  path=
  for module in api schedule scheduler testing/testkit; do path=$path:modules/$module/target/classes; done
  for jar in modules/testing/testkit/target/lib/*.jar; do path=$path:$jar; done
  echo "${path#:}"
}

# Runs the Maven wrapper, or the installed Maven if the wrapper can't download it.
maven() {
  if problem=$(./mvnw --version 2>&1); then
    mvn=./mvnw
  elif command -v mvn >/dev/null; then
    mvn=mvn
  else
    cat >&2 <<EOF
[ERROR] The Maven wrapper could not download or start Maven: $problem
[ERROR] Check the network connection, or install Maven. On Debian or Ubuntu: sudo apt-get install maven
EOF
    return 1
  fi
  MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}" \
    "$mvn" --batch-mode --no-transfer-progress "$@"
}

# Installs the packages in package-lock.json, unless they are up to date.
install_node_packages() {
  installed=node_modules/.package-lock.json
  if [ ! -e $installed ] || [ -n "$(find package-lock.json -newer $installed)" ]; then
    npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
  fi
}
