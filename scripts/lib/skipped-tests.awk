# Reads the XML reports of Surefire and Failsafe, and prints the skipped tests by class and reason.
function attribute(name,    value) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  value = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
  return value
}

function record(reason) {
  sub(/.*TestAbortedException: /, "", reason)
  sub(/^Assumption failed: /, "", reason)
  sub(/(&#10;|\]\]>|<\/skipped>).*/, "", reason)
  gsub(/&apos;/, "'", reason)
  gsub(/&quot;/, "\"", reason)
  line = class ": " (reason == "" ? "no reason given" : reason)
  if (!count[line]++) order[++lines] = line
}

/<testcase / {
  class = attribute("classname")
  sub(/.*\./, "", class)
}

# The reason is in an attribute for a disabled test, and in the stack trace for a failed assumption.
/<skipped/ { record(attribute("message") != "" ? attribute("message") : /Exception: / ? $0 : "") }

END {
  if (lines) print "Skipped tests:"
  for (i = 1; i <= lines; i++) printf "  %3d in %s\n", count[order[i]], order[i]
}
