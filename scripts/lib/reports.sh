# Sourced from the top of the project: reads the tests' reports, and tells failed tests from other failures.
# shellcheck shell=sh

# The exit status of a command that ran all of its tests, and whose every failure is in a report. Any other failure,
# such as a compile error or a crash, may have left tests unrun, so no rerun can make up for it.
TESTS_FAILED=3

# Prints the paths of the JUnit XML reports.
reports() {
  for report in modules/*/target/*-reports/TEST-*.xml modules/*/*/target/*-reports/TEST-*.xml \
    jlink/*/target/*-reports/TEST-*.xml; do
    if [ -e "$report" ]; then echo "$report"; fi
  done
}

remove_reports() {
  rm -rf modules/*/target/*-reports modules/*/*/target/*-reports jlink/*/target/*-reports
}

# Prints the result of each test in the given reports, as test-results.awk describes.
test_results() {
  LC_ALL=C awk -f scripts/lib/junit.awk -f scripts/lib/test-results.awk "$@" </dev/null
}

# Prints the stage, the module and the name of each class that failed in the stages that match $1.
failed_classes() {
  # shellcheck disable=SC2046 # the paths contain no spaces
  test_results $(reports) |
    awk -F '\t' -v stages="^($1)\$" '$1 == "failed" && $2 ~ stages && !seen[$3, $4]++ { print $2, $3, $4 }'
}

# Succeeds if the report $1 has a failed test, and no crash.
explains_failure() {
  [ -e "$1" ] && test_results "$1" | awk '{ seen[$1] = 1 } END { exit !("failed" in seen) || "crashed" in seen }'
}

# Prints the exit status of a command whose parts ended with the given statuses.
combined_status() (
  combined=0
  for part; do
    case $part in 0) ;; "$TESTS_FAILED") combined=$part ;; *) combined=1 && break ;; esac
  done
  echo "$combined"
)

# Runs the tests of the stages that match $1, with the remaining arguments for Maven. Maven is told to ignore failed
# tests, because it would skip the modules that depend on theirs. The verdict therefore comes from the reports.
maven_tests() (
  stages=$1 log=target/maven-tests.log
  shift
  mkdir -p target && rm -f $log.passed
  { maven -Dmaven.test.failure.ignore "$@" 2>&1 && : >$log.passed; } | tee $log
  [ -e $log.passed ] || exit 1
  if grep -a -q -E '^\[ERROR\].*(timeout in the fork|error in the forked process|forked VM terminated)' $log; then exit 1; fi
  # Maven names the reports of each module whose failure it ignored.
  ignored=$(grep -a -c ' for the individual test results' $log || true)
  explained=$(failed_classes "$stages" | cut -d ' ' -f 1,2 | sort -u | wc -l)
  if [ "$ignored" -gt "$explained" ]; then
    echo "[ERROR] Tests failed in $ignored modules, but only $explained have a report of a failure."
    exit 1
  fi
  [ "$explained" -eq 0 ] || exit $TESTS_FAILED
)
