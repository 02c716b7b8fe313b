# Reads JUnit XML reports. Prints the skipped tests by class and reason, the slowest classes, each suite's totals and
# time, and the failed tests. A time is the sum over the tests' classes, some of which run concurrently.
# Needs junit.awk.
function count(result) {
  counts[module, result]++
  counts["Total", result]++
}

function print_counts(name) {
  printf "%-12s Tests run: %d, Failures: %d, Errors: %d, Skipped: %d, Time: %s\n", name, counts[name, "run"],
    counts[name, "failure"], counts[name, "error"], counts[name, "skipped"], minutes(times[name])
}

function minutes(seconds) {
  return sprintf("%d:%02d", (seconds + 0.5) / 60, (seconds + 0.5) % 60)
}

function add_time(name) {
  seconds = attribute("time")
  times[module] += seconds
  times["Total"] += seconds
  if (name != "") class_times[name] += seconds
}

function print_slowest(    rank, name, slowest) {
  for (rank = 1; rank <= 5; rank++) {
    slowest = ""
    for (name in class_times) if (slowest == "" || class_times[name] > class_times[slowest]) slowest = name
    if (slowest == "" || class_times[slowest] < 10) return
    if (rank == 1) print "Slowest classes:"
    printf "  %6s %s\n", minutes(class_times[slowest]), slowest
    delete class_times[slowest]
  }
}

FNR == 1 {
  module = FILENAME
  sub(/\/target\/.*/, "", module)
  sub(/.*\//, "", module)
  in_output = 0
  is_timed = 0
}

# Maven times a class with its setup. Node.js has a report without classes, whose tests are timed below.
!in_output && /^<testsuite / {
  is_timed = 1
  name = attribute("name")
  sub(/.*\./, "", name)
  add_time(name)
}

!in_output && /^[ \t]*<testcase / {
  if (!counts[module, "run"]) modules[++module_count] = module
  count("run")
  if (!is_timed) add_time("")
  test = attribute("name")
  class = attribute("classname")
  sub(/.*\./, "", class)
  # Node.js gives all tests the same class name.
  if (class == "test") class = module
}

!in_output && /^[ \t]*<(failure|error)[ >]/ {
  count(/^[ \t]*<error/ ? "error" : "failure")
  message = attribute("message") != "" ? attribute("message") : attribute("type")
  failures[++failure_count] = class (test == "" ? "" : "." test) ": " substr(message, 1, 200)
}

# The reason is in an attribute for a disabled test, and in the stack trace for a failed assumption.
!in_output && /^[ \t]*<skipped/ {
  count("skipped")
  reason = attribute("message") != "" ? attribute("message") : /Exception: / ? unescape($0) : "no reason given"
  sub(/.*TestAbortedException: /, "", reason)
  sub(/^Assumption failed: /, "", reason)
  if (!skipped[class ": " reason]++) reasons[++reason_count] = class ": " reason
}

# A test's own output can look like a report.
/<!\[CDATA\[/ { in_output = 1 }
/\]\]><\// { in_output = 0 }

END {
  if (reason_count) print "Skipped tests:"
  for (i = 1; i <= reason_count; i++) printf "  %3d in %s\n", skipped[reasons[i]], reasons[i]
  print_slowest()
  for (i = 1; i <= module_count; i++) print_counts(modules[i])
  print_counts("Total")
  if (failure_count) print "Failed tests:"
  for (i = 1; i <= failure_count && i <= 30; i++) print "  " failures[i]
  if (failure_count > 30) print "  and " failure_count - 30 " more"
}
