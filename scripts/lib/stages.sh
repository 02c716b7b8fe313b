# Sourced from the top of the project: the stages of the complete test suite, which scripts/test and .ci/run select.
# shellcheck shell=sh

# shellcheck disable=SC2034 # used by the scripts that source this file
TEST_STAGES='unit integration upgrade typescript python installation faults'

# Succeeds if $1 is one of the words in $2.
is_among() {
  case " $2 " in *" $1 "*) ;; *) return 1 ;; esac
}

# Exits unless $1 is one of the stages in $2.
require_stage() {
  if [ -z "$1" ] || ! is_among "$1" "$2"; then
    echo "There is no stage \"$1\"; expected one of: $2" >&2
    exit 2
  fi
}

# The Maven options that keep the image as it is.
KEEP_IMAGE='-Dmaven.clean.skip -Dexec.skip -Dmaven.antrun.skip -Dcyclonedx.skip'

# Runs tests of the stage $1 with the remaining Maven options, after a build. Maven must keep the classes and the image
# as they are, or it would compile the tests again. Needs reports.sh.
test_built() (
  stage=$1
  shift
  case $stage in unit) others=-DskipITs ;; *) others=-Dtest=None ;; esac
  # shellcheck disable=SC2086 # word splitting is intended
  maven_tests "$stage" verify -Dmaven.main.skip $KEEP_IMAGE $others -Dsurefire.failIfNoSpecifiedTests=false \
    -Dfailsafe.failIfNoSpecifiedTests=false "$@"
)

# Upgrades a cluster of the previous release to the image that has just been built. Needs releases.sh and tools.sh.
test_upgrade() {
  if ! { has_tool node && has_tool npm && has_tool python3 && has_tool psql && has_release "$(previous_release)"; }; then
    echo "The upgrade test was skipped, because it needs Node.js, Python, PostgreSQL and the complete Git history."
    [ -z "${CI:-}" ]
    return
  fi
  build_release "$(previous_release)" &&
    test_built upgrade -pl modules/testing/system -am -Dit.test=RollingUpgradeIT "-Dsoak.released=$RELEASED"
}
