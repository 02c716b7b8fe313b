# Sourced from the top of the project: finds the environment with the tools that test and lint the Python code.
# shellcheck shell=sh

# Any environment with the packages of environment.yml will do, also a virtual one.
export PYTHON_TOOLS="${PYTHON_TOOLS:-$PWD/target/python}"

# The tests of steps depend on asyncio, so they also run on the oldest and the newest supported version. Each has its
# environment in $PYTHON_TOOLS-VERSION.
export OTHER_PYTHON_VERSIONS='3.11 3.15'
export OTHER_PYTHON_PACKAGES='pytest=9'

# Succeeds if the environment exists. Otherwise reports that $1 are skipped, which is a failure if CI is set.
has_python_tools() {
  if [ -x "$PYTHON_TOOLS/bin/python" ]; then return; fi
  echo "$1 are skipped, because they need the Python tools. To install them:"
  echo "  micromamba create -p $PYTHON_TOOLS -f modules/sdks/python/environment.yml"
  if [ -n "${CI:-}" ]; then exit 1; fi
  return 1
}
