# Sourced by the scripts: handles --help, changes to the project root and defines shared functions.
# shellcheck shell=sh

script_path=$(cd "$(dirname "$0")" && pwd)/${0##*/}

# Prints the comment at the top of the script.
print_usage() {
  sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p;}' "$script_path"
}

# A script sets has_own_help if it passes the flag on to another program.
if [ -z "${has_own_help:-}" ]; then
  for argument; do
    case $argument in -h | --help) print_usage && exit ;; esac
  done
fi

cd "$(dirname "$0")/.." || exit 1

# shellcheck disable=SC2034 # used by the scripts that source this file
IMAGE=target/scheduled-db JAR=target/scheduled-db.jar

. scripts/lib/jdk.sh
. scripts/lib/maven.sh

project_version() {
  sed -n '/<artifactId>scheduled-db</,/<version>/s|.*<version>\(.*\)</version>.*|\1|p' pom.xml
}

# Prints the first of the given directories that this user can write to, and creates it if necessary.
first_writable() {
  for candidate in "$@"; do
    if mkdir -p "$candidate" 2>/dev/null && [ -w "$candidate" ]; then
      echo "$candidate"
      return
    fi
  done
  echo "Can't write to $candidate. Copy the project to a directory that you can write to." >&2
  return 1
}

# Prints the module path or class path for the testkit, which must have been compiled.
simulation_path() {
  path=
  for module in api schedule scheduler testing/testkit; do path=$path:modules/$module/target/classes; done
  for jar in modules/testing/testkit/target/lib/*.jar; do path=$path:$jar; done
  echo "${path#:}"
}

# Installs the packages in package-lock.json, unless they are up to date.
install_node_packages() {
  installed=node_modules/.package-lock.json
  if [ ! -e $installed ] || [ -n "$(find package-lock.json -newer $installed)" ]; then
    npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
  fi
}
