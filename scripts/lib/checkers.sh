# Sourced from the top of the project: recognizes the simulation and the checkers of guarantees by checkers.txt.
# shellcheck shell=sh

# Prints the Java file $1, and the files among the same tests that it refers to, directly or indirectly. A reference is
# a class name outside a comment.
with_helpers() {
  case $1 in */src/test/java/*) ;; *) echo "$1" && return ;; esac
  find "${1%%/src/test/java/*}/src/test/java" -name '*.java' | awk -v first="$1" '
    { name = $0; sub(/.*\//, "", name); sub(/\.java$/, "", name); paths[name] = paths[name] " " $0 }
    END {
      queue[count = 1] = first
      seen[first] = 1
      for (next_file = 1; next_file <= count; next_file++) {
        print queue[next_file]
        while ((getline line <queue[next_file]) > 0) {
          if (line ~ /^ *\/\//) continue
          for (word = split(line, words, /[^A-Za-z0-9_]+/); word > 0; word--) {
            if (!(words[word] in paths)) continue
            for (i = split(paths[words[word]], found, " "); i > 0; i--) if (!seen[found[i]]++) queue[++count] = found[i]
          }
        }
        close(queue[next_file])
      }
    }'
}

# Prints why the test in the file $1 must not be rerun, or nothing if it may be.
rerun_objection() (
  if [ ! -f "$1" ]; then echo 'has no source file that could be examined' && exit; fi
  # Most tests of clusters use this helper without its trials. It runs none unless its caller starts or passes one.
  used=$(with_helpers "$1" | grep -v '/system/Clusters\.java$')
  grep -v '^#' scripts/lib/checkers.txt | while read -r scope pattern reason; do
    # shellcheck disable=SC2086 # the paths contain no spaces
    case $scope in
      name) echo "${1##*/}" | grep -q -E "$pattern" ;;
      source) grep -q -E "$pattern" "$1" ;;
      uses) grep -q -E "$pattern" $used ;;
    esac || continue
    echo "$reason"
    break
  done
)
