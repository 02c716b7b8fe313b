# Reads JUnit XML reports, and prints a line for each test, with these fields between tabs:
#   1. the result: passed, skipped, failed, or crashed if a process ended without naming the failed test
#   2. the stage, or "none" for a report that can't be traced to test classes
#   3. the module's directory
#   4. the class: a top-level Java class with its package, or a test file without its extension. A Python file has the
#      suffix @VERSION unless it ran on the default version
#   5. the report
#   6. the test, or "-" for the setup or teardown of a class
#   7. the first line of the failure's message
# Needs junit.awk.
function flush() {
  if (result != "") print result "\t" stage "\t" module "\t" class "\t" report "\t" test "\t" message
  result = message = ""
}

FNR == 1 {
  flush()
  in_output = 0
  report = module = name = FILENAME
  sub(/\/target\/.*/, "", module)
  sub(/.*\/TEST-/, "", name)
  sub(/(\$.*)?\.xml$/, "", name)
  if (report ~ /\/surefire-reports\//) stage = "unit"
  else if (report ~ /\/failsafe-reports\//) stage = name ~ /UpgradeIT$/ ? "upgrade" : "integration"
  else if (module == "modules/sdks/typescript") stage = "typescript"
  else if (module == "modules/sdks/python") stage = "python"
  else stage = "none"
}

!in_output && /^[ \t]*<testcase / {
  flush()
  result = "passed"
  class = name
  test = attribute("name") == "" ? "-" : attribute("classname") "." attribute("name")
  gsub(/\t/, " ", test)
  if (stage == "python") {
    split(attribute("classname"), parts, ".")
    class = parts[2] (name == "python" ? "" : "@" substr(name, length("python-") + 1))
  }
}

!in_output && /^[ \t]*<skipped/ && result == "passed" { result = "skipped" }

!in_output && /^[ \t]*<(failure|error)[ >]/ {
  # Node.js reports the file itself as a test if its process fails.
  result = stage == "typescript" && test ~ /\.test\.js$/ ? "crashed" : "failed"
  message = substr(attribute("message") != "" ? attribute("message") : attribute("type"), 1, 300)
}

# A test's own output can look like a report.
/<!\[CDATA\[/ { in_output = 1 }
/\]\]><\// { in_output = 0 }

END { flush() }
