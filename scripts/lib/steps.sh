# Sourced by scripts/test: runs the steps of a test run, and summarizes their reports, times and failures.
# shellcheck shell=sh

. scripts/lib/reports.sh

TEST_LOG=target/test.log
# Files instead of variables, because steps run in pipelines and in the background.
failed_steps=target/test.failed
# The failed steps that may have left tests unrun, or whose failure no test class accounts for.
broken_steps=target/test.broken
step_times=target/test.times

begin_steps() {
  mkdir -p target
  rm -f $failed_steps $broken_steps
  remove_reports
  : >$TEST_LOG
  : >$step_times
}

# Records that the step $1 ended with the exit status $2.
record_failure() {
  echo "$1" >>$failed_steps
  if [ "$2" != "$TESTS_FAILED" ] || [ -z "$(failed_classes "$1")" ]; then echo "$1" >>$broken_steps; fi
}

# Runs the command after $1, copies its output to the log, and records its time and failure under the name $1.
step() {
  (
    name=$1 began=$(date +%s)
    shift
    ("$@") 2>&1 || record_failure "$name" $?
    # In a pipeline, times would report on a new process. Its second line is for the children: "1m2.5s 0m0.1s".
    times >"$step_times.$name"
    awk -v name="$name" -v seconds=$(($(date +%s) - began)) -F '[ms ]+' 'NR == 2 {
      cpu = ($1 + $3) * 60 + $2 + $4
      printf "  %-18s %3d:%02d, CPU %3d:%02d\n", name, seconds / 60, seconds % 60, cpu / 60, cpu % 60
    }' "$step_times.$name" >>$step_times
    rm "$step_times.$name"
  ) | tee -a $TEST_LOG
}

# Succeeds if a step whose name matches $1 has failed.
has_failed() {
  grep -q -s -x "$1" $failed_steps
}

# Succeeds if a step whose name matches $1 has failed for another reason than failed tests.
is_broken() {
  grep -q -s -x "$1" $broken_steps
}

# Prints the summary, with the cause of a failure at its end, and fails if a step has: with TESTS_FAILED if no
# step is broken.
summarize_steps() {
  printf 'Steps, which took %s in total:\n' "$(elapsed)"
  cat $step_times
  # shellcheck disable=SC2046 # the paths contain no spaces
  summary=$(LC_ALL=C awk -f scripts/lib/junit.awk -f scripts/lib/test-summary.awk $(reports) </dev/null)
  printf '%s\n' "$summary"
  if ! has_failed '.*'; then
    echo "test: passed"
    return
  fi
  case $summary in
    *'Failed tests:'*) ;;
    *) printf 'Errors:\n%s\n' "$(show_cause $TEST_LOG)" ;;
  esac
  echo "test: failed: $(paste -s -d , $failed_steps | sed 's/,/, /g')"
  if is_broken '.*'; then return 1; fi
  return "$TESTS_FAILED"
}
