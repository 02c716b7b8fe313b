# Reads JUnit XML reports. Prints the skipped tests by class and reason, the totals, and the failed tests.
function unescape(text) {
  sub(/(&#10;|\]\]>|<\/skipped>).*/, "", text)
  gsub(/&apos;/, "'", text)
  gsub(/&quot;/, "\"", text)
  gsub(/&lt;/, "<", text)
  gsub(/&gt;/, ">", text)
  gsub(/&amp;/, "\\&", text)
  return text
}

function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return unescape(substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4))
}

function count(result) {
  counts[module, result]++
  counts["Total", result]++
}

function print_counts(name) {
  printf "%-10s Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n",
    name, counts[name, "run"], counts[name, "failure"], counts[name, "error"], counts[name, "skipped"]
}

FNR == 1 {
  module = FILENAME
  sub(/\/target\/.*/, "", module)
  sub(/.*\//, "", module)
  in_output = 0
}

!in_output && /^[ \t]*<testcase / {
  if (!counts[module, "run"]) modules[++module_count] = module
  count("run")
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
  for (i = 1; i <= module_count; i++) print_counts(modules[i])
  print_counts("Total")
  if (failure_count) print "Failed tests:"
  for (i = 1; i <= failure_count; i++) print "  " failures[i]
}
