# Sourced from the top of the project: builds earlier releases from the Git history, for the upgrade tests.
# shellcheck shell=sh

# The commits of the releases, oldest first. Release.java in modules/testing/system also lists them.
RELEASES='0d44524 ac57579b 8b1d8f01 1f93f4fc'
RELEASED=$PWD/target/released

has_release() {
  git rev-parse --quiet --verify "$1^{commit}" >/dev/null 2>&1
}

# Builds the release with the commit $1, with its outbox and TypeScript SDK, unless an earlier run has.
build_release() (
  [ ! -e "$RELEASED/$1/built" ] || exit 0
  has_release "$1" || {
    echo "This clone lacks the commit $1 of an earlier release; run git fetch --unshallow" >&2
    exit 2
  }
  # No test reads the bill of materials of an earlier release.
  export MAVEN_ARGS="-Dcyclonedx.skip ${MAVEN_ARGS:-}"
  export MAVEN_OPTS="-XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=400m ${MAVEN_OPTS:-}"
  find_linking_jdk25 && mkdir -p "$RELEASED/$1" && git archive "$1" | tar -x -C "$RELEASED/$1" &&
    cd "$RELEASED/$1" && scripts/build --no-aot || exit
  if [ -d modules/outbox ]; then
    maven --quiet compile -pl modules/outbox -am && install_node_packages &&
      node_modules/.bin/tsc --project modules/typescript/tsconfig.package.json || exit
  fi
  touch built
)

# Upgrades a cluster of the previous release to the image that has just been built. Needs tools.sh.
test_upgrade() {
  if ! { has_tool node && has_tool npm && has_tool psql && has_release "${RELEASES##* }"; }; then
    echo "The upgrade test was skipped, because it needs Node.js, PostgreSQL and the complete Git history."
    [ -z "${CI:-}" ]
    return
  fi
  # Maven must keep the classes and the image as they are, or it would compile the tests again.
  build_release "${RELEASES##* }" &&
    maven verify -pl modules/testing/system -am -Dmaven.main.skip -Dmaven.clean.skip -Dexec.skip \
      -Dmaven.antrun.skip -Dcyclonedx.skip -Dtest=None -Dit.test=RollingUpgradeIT \
      -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "-Dsoak.released=$RELEASED"
}
