# Sourced from the top of the project: finds the optional tools that this machine lacks.
# shellcheck shell=sh

# Succeeds if $1 is an existing file or a program on the path. Node.js counts only from version 26.
has_tool() {
  case $1 in
    /*) [ -e "$1" ] ;;
    node) node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

# Prints the lines of the given lists, such as tools.txt, whose tool is missing.
missing_tools() {
  grep -hv '^#' "$@" | while read -r program rest; do
    has_tool "$program" || echo "$program $rest"
  done
}

# Prints the Debian packages of the missing tools in the given lists on one line.
missing_packages() {
  missing_tools "$@" | awk '$2 != "-" && $2 !~ /^conda:/ && !seen[$2]++ { printf "%s%s", separator, $2; separator = " " }'
}

# Prints the conda-forge packages of the missing tools in the given lists on one line.
missing_conda_packages() {
  missing_tools "$@" | awk 'sub(/^conda:/, "", $2) && !seen[$2]++ { printf "%s%s", separator, $2; separator = " " }'
}

# Describes the missing tools in the given lists, and the commands that install them.
describe_missing_tools() {
  missing_tools "$@" | while read -r program _ purpose; do printf '  %-15s for %s\n' "$program" "$purpose"; done
  packages=$(missing_packages "$@")
  if [ -n "$packages" ]; then echo "To install them on Debian or Ubuntu: sudo apt-get install $packages"; fi
  packages=$(missing_conda_packages "$@")
  if [ -n "$packages" ]; then
    echo "To install those that Debian lacks: micromamba create -p ~/test-tools -c conda-forge $packages"
    echo "Then add ~/test-tools/bin to PATH."
  fi
}
