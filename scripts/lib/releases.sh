# Sourced from the top of the project: builds the releases in releases.txt from the Git history, for the upgrade tests.
# shellcheck shell=sh

RELEASED=$PWD/target/released

# Prints the versions of the releases, oldest first.
release_versions() {
  awk '/^[0-9]/ { print $1 }' scripts/lib/releases.txt
}

previous_release() {
  release_versions | tail -n 1
}

# Prints the commit of the release with the version $1.
release_commit() {
  # Compares text, because 1.1 and 1.10 are equal as numbers.
  awk -v version="$1" '$1 "" == version { print $2; found = 1 } END { exit !found }' scripts/lib/releases.txt || {
    echo "There is no release $1; expected one of: $(release_versions | xargs)" >&2
    return 2
  }
}

has_release() {
  git rev-parse --quiet --verify "$(release_commit "$1")^{commit}" >/dev/null 2>&1
}

# Writes the sources of release $1 to the directory $2.
extract_release() (
  commit=$(release_commit "$1") || exit
  has_release "$1" || {
    echo "This clone lacks the commit $commit of release $1; run git fetch --unshallow" >&2
    exit 2
  }
  mkdir -p "$2" && git archive "$commit" | tar -x -C "$2"
)

# Builds release $1, with its outbox and TypeScript SDK, unless an earlier run has.
build_release() (
  [ ! -e "$RELEASED/$1/built" ] || exit 0
  # No test reads the bill of materials of an earlier release.
  export MAVEN_ARGS="-Dcyclonedx.skip ${MAVEN_ARGS:-}"
  export MAVEN_OPTS="-XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=400m ${MAVEN_OPTS:-}"
  # The rolling upgrade starts the previous release often enough to repay an AOT cache.
  if [ "$1" = "$(previous_release)" ]; then aot=; else aot=--no-aot; fi
  extract_release "$1" "$RELEASED/$1" && find_linking_jdk25 && cd "$RELEASED/$1" && scripts/build ${aot:+"$aot"} || exit
  # Before 1.3, the libraries had no folder of their own.
  if [ -d modules/sdks ]; then sdks=modules/sdks; else sdks=modules; fi
  if [ -d $sdks/outbox ]; then
    maven --quiet compile -pl $sdks/outbox -am && install_node_packages &&
      node_modules/.bin/tsc --project $sdks/typescript/tsconfig.package.json || exit
  fi
  touch built
)
