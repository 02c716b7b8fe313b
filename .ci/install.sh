# Sourced by .ci/run: installs the tools that a new Debian machine lacks.
# shellcheck shell=sh

. scripts/lib/python.sh
. scripts/lib/tools.sh

PATH=$PATH:$PWD/target/tools/bin

# Installs Debian packages without starting their services, because the tests start their own servers. A machine's own
# policy for services is left alone.
install_without_services() (
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ]; then
    trap 'rm -f $policy' EXIT
    trap 'exit 1' HUP INT TERM
    printf '#!/bin/sh\nexit 101\n' >$policy
    chmod +x $policy
  fi
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"
)

# Debian 12's Node.js is too old.
install_node() {
  if ! { has_tool node && has_tool npm; } && command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$PWD/target/node" -c conda-forge 'nodejs>=26'
    PATH=$PWD/target/node/bin:$PATH
  fi
}

install_python_tools() {
  packages=modules/sdks/python/environment.yml
  # The copy shows which list an environment has. A virtual environment is left alone.
  if command -v micromamba >/dev/null && ! cmp -s $packages "$PYTHON_TOOLS/environment.yml"; then
    if [ ! -x "$PYTHON_TOOLS/bin/python" ]; then
      micromamba create -q -y -p "$PYTHON_TOOLS" -f $packages || return
    elif [ -d "$PYTHON_TOOLS/conda-meta" ]; then
      micromamba install -q -y -p "$PYTHON_TOOLS" -f $packages || return
    fi
    if [ -d "$PYTHON_TOOLS/conda-meta" ]; then cp $packages "$PYTHON_TOOLS/environment.yml"; fi
  fi
  for version in $OTHER_PYTHON_VERSIONS; do
    if [ ! -x "$PYTHON_TOOLS-$version/bin/python" ] && command -v micromamba >/dev/null; then
      # shellcheck disable=SC2086 # word splitting is intended
      micromamba create -q -y -p "$PYTHON_TOOLS-$version" -c conda-forge "python=$version" $OTHER_PYTHON_PACKAGES
    fi
  done
}

# Installs the Python tools, and the programs in the given lists, such as tools.txt.
install_tools() {
  install_python_tools &
  python_tools=$!
  packages=$(missing_packages "$@")
  if [ -n "$packages" ]; then
    # shellcheck disable=SC2086 # word splitting is intended
    install_without_services $packages
  fi
  wait $python_tools
  # Debian's kubectl and rclone are too old, and Debian lacks actionlint, Helm and SeaweedFS.
  packages=$(missing_conda_packages "$@")
  if [ -n "$packages" ] && command -v micromamba >/dev/null; then
    # Creating the environment again would remove the tools of an earlier stage.
    if [ -d target/tools/conda-meta ]; then action=install; else action=create; fi
    # shellcheck disable=SC2086 # word splitting is intended
    micromamba $action -q -y -p "$PWD/target/tools" -c conda-forge $packages
  fi
}
