# Sourced by scripts/test: finds Java tests by their names, and runs only those. Needs reports.sh and stages.sh.
# shellcheck shell=sh

. scripts/lib/recompile.sh

# Prints the source files of the Java tests that Maven builds.
test_files() {
  find modules jlink examples -name target -prune -o -name node_modules -prune -o -path modules/testing/installation \
    -prune -o -path '*/src/test/java/*' -name '*.java' -print 2>/dev/null | sort
}

# Prints the modules that have the test $1, which is Class or Class#method, with or without a package.
modules_of_test() (
  class=${1%%#*}
  files=$(test_files | grep -E '(Test|IT)\.java$' | grep -F "/$(echo "$class" | tr . /).java") || {
    echo "There is no test class \"$class\"; expected the name of a *Test or *IT class, such as UnixCronTest." >&2
    similar=$(test_files | sed -n -E 's/.*\/(.*(Test|IT))\.java$/\1/p' |
      grep -i -F -- "$(echo "${class##*.}" | cut -c 1-5)" | sort -u | head -n 8 | xargs)
    if [ -n "$similar" ]; then echo "Similar names: $similar" >&2; fi
    exit 2
  }
  # The system tests include the examples' tests.
  echo "$files" | sed 's|/src/test/java/.*||; s|^examples/.*|modules/testing/system|' | sort -u
)

# Succeeds if the image is complete, was built here, and is newer than its sources.
is_image_current() {
  [ -d jlink/image/target/modules ] || return
  [ -e "$IMAGE/lib/scheduled-db.aot" ] && [ -z "$(find pom.xml modules jlink -name target -prune -o \
    -path '*/src/test' -prune -o \( -path '*/src/main/*' -o -path 'jlink/*/src/*' -o -name pom.xml \) \
    -newer "$IMAGE/release" -print)" ]
}

# Fails unless the reports have a result for each of the given tests.
require_results() (
  # shellcheck disable=SC2046 # the paths contain no spaces
  results=$(test_results $(reports) | cut -f 4,6)
  for test; do
    class=${test%%#*} method=
    # Maven accepts patterns for methods, of which this checks the literal start.
    case $test in *'#'*) method=$(echo "${test#*#}" | sed 's/[^A-Za-z0-9_].*//') ;; esac
    echo "$results" | grep -q -E "(^|\\.)${class}[[:space:]](-\$|.*\\.$method)" || {
      echo "[ERROR] No test matches $test."
      exit 1
    }
  done
)

# Runs the tests in the list $1. The remaining arguments go to Maven.
run_named_tests() (
  set -f
  tests=$1 modules='' unit='' integration=''
  shift
  for test in $tests; do
    modules="$modules $(modules_of_test "$test")" || exit 1
    case ${test%%#*} in *IT) integration=$integration,$test ;; *) unit=$unit,$test ;; esac
  done
  unit=${unit#,}
  set -- -T 2 -pl "$(echo "$modules" | xargs | tr ' ' ,)" -am "-Dtest=${unit:-None}" \
    -Dsurefire.failIfNoSpecifiedTests=false "$@"
  set +f
  if [ -z "$integration" ]; then
    set -- test "$@"
  else
    # shellcheck disable=SC2086 # word splitting is intended
    if is_image_current; then set -- $KEEP_IMAGE "$@"; fi
    set -- verify "-Dit.test=${integration#,}" -Dfailsafe.failIfNoSpecifiedTests=false "$@"
  fi
  with_changed_classes "$modules" run_afresh "$@" || exit
  # shellcheck disable=SC2086 # word splitting is intended
  require_results $tests
)

run_afresh() {
  remove_reports
  maven_tests '.*' "$@"
}
