# Sourced by .ci/run: runs each failed test class once more, to tell flaky tests from failing ones.
# Needs releases.sh, reports.sh, stages.sh and tools.sh.
# shellcheck shell=sh

. scripts/lib/checkers.sh

MAX_FLAKY_CLASSES=3
# Holds the reports of the first run under their own paths, the output of the reruns, and a verdict for each class.
RERUNS=target/reruns

# Prints the source file of the class $3 of the stage $1 in the module $2.
test_source() {
  case $1 in
    typescript) echo "$2/test/$3.test.ts" ;;
    python) echo "$2/tests/${3%@*}.py" ;;
    # A module can compile the tests of another one, or of an example.
    *) find "$2" modules examples -name target -prune -o -path "*/src/test/java/$(echo "$3" | tr . /).java" -print 2>/dev/null | sed -n 1p ;;
  esac
}

# Prints the name by which people know the class $3 of the stage $1 in the module $2.
display_name() {
  case $1 in
    typescript) echo "$3.test.ts" ;;
    python) echo "$3" | sed 's/@/.py on Python /; t
      s/$/.py/' ;;
    *) echo "${3##*.} in ${2##*/}" ;;
  esac
}

# Runs the class $3 of the stage $1 in the module $2, with the options of that stage.
run_class() (
  case $1 in
    unit) find_linking_jdk25 && test_built unit -pl "$2" -am "-Dtest=$3" ;;
    integration) find_linking_jdk25 && test_built integration -pl "$2" -am "-Dit.test=$3" ;;
    upgrade) find_linking_jdk25 && test_upgrade ;;
    typescript) scripts/test-typescript "$3" ;;
    python) TEST_PYTHON=$(echo "$3" | sed -n 's/.*@//p') scripts/test-python "tests/${3%@*}.py" ;;
    *) false ;;
  esac
)

# Filters test results by the module $1 and the class $2.
results_of() {
  awk -F '\t' -v module="$1" -v class="$2" '$3 == module && $4 == class'
}

# Succeeds if the current reports show that the class $2 in the module $1 has passed: no test failed, at least one
# passed, and so did each test that had failed.
has_recovered() {
  # shellcheck disable=SC2046 # the paths contain no spaces
  test_results $(reports) | results_of "$1" "$2" >$RERUNS/second-results
  results_of "$1" "$2" <$RERUNS/first-results | awk -F '\t' -v second=$RERUNS/second-results '
    BEGIN {
      while ((getline <second) > 0) {
        if ($1 == "passed") passed[$6] = passed["-"] = 1
        else if ($1 != "skipped") unresolved = 1
      }
    }
    $1 == "failed" && !($6 in passed) { unresolved = 1 }
    END { exit unresolved }'
}

# Reruns the class $3 of the stage $1 in the module $2 if that is allowed. Prints the verdict, and succeeds if the
# class is flaky.
judge_class() (
  name=$(display_name "$@")
  objection=$(rerun_objection "$(test_source "$@")")
  if [ -n "$objection" ]; then echo "not rerun: $name, which $objection" && exit 1; fi
  log=$RERUNS/${2##*/}-$3.log
  # A rerun that writes no report must not be judged by an earlier one.
  remove_reports
  if ! { run_class "$@" </dev/null >"$log" 2>&1 && has_recovered "$2" "$3"; }; then
    printf 'failed again: %s\n  Output: %s\n' "$name" "$log"
    exit 1
  fi
  echo "flaky: $name"
  results_of "$2" "$3" <$RERUNS/first-results | awk -F '\t' -v kept=$RERUNS '$1 == "failed" {
    printf "  First failure: %s%s\n  Report: %s/%s\n", $6 == "-" ? "" : $6 ": ", $7, kept, $5
    exit
  }'
)

# Reruns the classes that have failed according to the reports, one at a time, and prints the verdicts. Afterward, the
# reports are those of the first run again.
rerun_failed_classes() {
  mkdir -p $RERUNS
  : >$RERUNS/verdicts
  classes=$(failed_classes '.*')
  count=$(echo "$classes" | grep -c . || true)
  if [ "$count" -gt $MAX_FLAKY_CLASSES ]; then
    echo "not rerun: $count classes failed, and at most $MAX_FLAKY_CLASSES may be flaky"
    return
  fi
  [ "$count" -gt 0 ] || return 0
  # shellcheck disable=SC2046 # the paths contain no spaces
  test_results $(reports) >$RERUNS/first-results
  reports | sed 's|/[^/]*$||' | sort -u | tar -c -f $RERUNS/reports.tar -T -
  cut -f 1,5 $RERUNS/first-results | sed -n 's/^failed.//p' | sort -u | tar -c -f - -T - | tar -x -f - -C $RERUNS
  echo "Rerunning the failed classes, one at a time"
  echo "$classes" | while read -r stage module class; do
    if judge_class "$stage" "$module" "$class"; then verdict=flaky; else verdict=failed; fi
    echo "$stage $verdict" >>$RERUNS/verdicts
  done
  # Without a verdict for each class, no stage may count as flaky.
  [ "$(grep -c . $RERUNS/verdicts)" = "$count" ] || : >$RERUNS/verdicts
  remove_reports
  tar -x -f $RERUNS/reports.tar && rm $RERUNS/reports.tar
}

# Succeeds if every class that failed in the stage $1 has passed its rerun.
is_only_flaky() {
  grep -q -x "$1 flaky" $RERUNS/verdicts && ! grep -q -x "$1 failed" $RERUNS/verdicts
}
