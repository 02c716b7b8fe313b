# Sourced from the top of the project: finds the optional test tools that this machine lacks.
# shellcheck shell=sh

# Prints the lines of tools.txt whose program is not on the path.
missing_tools() {
  grep -v '^#' scripts/lib/tools.txt | while read -r program rest; do
    command -v "$program" >/dev/null || echo "$program $rest"
  done
}

# Prints the Debian packages of the missing tools on one line.
missing_packages() {
  missing_tools | awk '$2 != "-" && !seen[$2]++ { printf "%s%s", separator, $2; separator = " " }'
}

# Lists the missing tools and the command that installs them.
describe_missing_tools() {
  missing_tools | while read -r program _ purpose; do printf '  %-15s tests %s\n' "$program" "$purpose"; done
  packages=$(missing_packages)
  if [ -n "$packages" ]; then echo "To install them on Debian or Ubuntu: sudo apt-get install $packages"; fi
}
