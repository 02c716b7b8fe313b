# Sourced by scripts/test: regenerates the generated files. Needs named-tests.sh and steps.sh.
# shellcheck shell=sh

# One generator can read what another one writes, as the API reference does with openapi.yaml.
MAX_GENERATOR_PASSES=4

# Prints the Java tests whose names end in $1, and that read the property golden.update, directly or through a helper.
generators() (
  readers=$(test_files | xargs grep -l -F '"golden.update"')
  {
    echo "$readers"
    for helper in $(echo "$readers" | grep -v -E '(Test|IT)\.java$'); do
      test_files | xargs grep -l -w "$(basename "$helper" .java)"
    done
  } | sed -n "s|.*/src/test/java/\\(.*$1\\)\\.java\$|\\1|p" | tr / . | sort -u | xargs
)

source_checksum() {
  find . \( -name target -o -name node_modules -o -name .git -o -path ./data \) -prune -o -type f -exec cksum {} + | sort | cksum
}

# Runs the unit tests that generate files until they change nothing. Only the result of the last pass counts.
run_unit_generators() (
  before=$(source_checksum)
  for pass in $(seq $MAX_GENERATOR_PASSES); do
    status=0
    run_named_tests "$(generators Test)" -Dgolden.update || status=$?
    after=$(source_checksum)
    if [ "$after" = "$before" ]; then exit $status; fi
    echo "[WARNING] Pass $pass has changed files, which other generators may read."
    before=$after
  done
  echo "[ERROR] The generated files still change after $MAX_GENERATOR_PASSES passes."
  exit 1
)

# Runs the generators that need the image, and then those of the TypeScript SDK, whose output no generator reads.
run_image_generators() {
  run_named_tests "$(generators IT)" -Dgolden.update && GOLDEN_UPDATE=true scripts/test-typescript schemas
}
