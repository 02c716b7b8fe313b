# Reads the facts that scripts/affected collects, as "MODULE RELATION VALUE", and prints the affected suites.
BEGIN {
  # The files that suites read without naming them in a relative path. A suite's own files are not listed.
  reads["modules/testing/system"] = "\\.md$|^(docs|examples|k8s|scripts)/|^jlink/packages/|^(Makefile|Dockerfile)$|^modules/sdks/python/src/"
  reads["modules/testing/deployment"] = "^(k8s|scripts)/|^Makefile$|^docs/(alerts|reference/metrics)"
  reads["modules/testing/sdk"] = "^modules/sdks/(python|typescript)/src/|^package"
  reads["modules/testing/testkit"] = "^modules/scheduler/src/main/"
  reads["modules/server"] = "\\.java$"
  reads["typescript"] = "^modules/sdks/typescript/|^(docs|examples)/|^README|^package|^scripts/test-typescript|/guide-scenarios"
  reads["python"] = "^modules/sdks/python/|^scripts/(test-python|lib/python)|^docs/guides/|/guide-scenarios"
  reads["installation"] = "^modules/(sdks|testing/installation)/|^(docs|examples/three-services|site|scripts|k8s/helm|jlink/(packages|portable|dev))/|^package"
  reads["faults"] = "^modules/(scheduler|testing/testkit)/src/|^scripts/mutate"
  # The suites outside Maven, and the modules that they run.
  needs["python", "scheduled-db-image"]
  needs["typescript", "scheduled-db-image"]
  needs["installation", "scheduled-db-image"]
  needs["installation", "scheduled-db-spring-boot-starter"]
  needs["faults", "scheduled-db-scheduler"]
}

# Resolves a path that begins with ../ against a module's directory.
function resolve(module, path) {
  module = module "/"
  while (sub(/^\.\.\//, "", path)) sub(/[^\/]*\/$/, "", module)
  return module path
}

$2 == "is" { artifact[$1] = $3 }
$2 == "needs" { needs[$1, $3] }
$2 == "reads" { paths[$1, resolve($1, $3)] }

$2 == "changed" {
  file = substr($0, length("- changed ") + 1)
  for (module in artifact) {
    is_own = index(file, module "/") == 1 && file !~ /\.md$/
    if (is_own || file ~ /^(pom\.xml|mvnw|LICENSE|NOTICE|\.mvn\/.*|scripts\/(train|lib\/(project|jdk|maven)\.sh))$/) {
      affected[module]
      if (index(file, module "/src/test/") != 1) rebuilt[artifact[module]]
    }
  }
  for (suite in reads) if (file ~ reads[suite]) affected[suite]
  for (pair in paths) {
    split(pair, part, SUBSEP)
    if (index(file, part[2]) == 1) affected[part[1]]
  }
}

END {
  do {
    has_grown = 0
    for (pair in needs) {
      split(pair, part, SUBSEP)
      if (!(part[2] in rebuilt)) continue
      affected[part[1]]
      if (part[1] in artifact && !(artifact[part[1]] in rebuilt)) has_grown = rebuilt[artifact[part[1]]] = 1
    }
  } while (has_grown)
  for (suite in affected) print suite
}
