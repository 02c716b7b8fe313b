# Sourced by project.sh: chooses the JDK. An installed JDK 25 is preferred, and temurin.sh downloads one otherwise.
# shellcheck shell=sh

# Prints the directories that may contain a JDK, one per line, in order of preference.
installed_jdks() {
  on_path=$(command -v javac || true)
  if [ -n "$on_path" ]; then on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")"); fi
  printf '%s\n' "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /usr/lib64/jvm/* /opt/java/* /opt/jdk* "${HOME:-}"/.jdks/* \
    "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.local/share/mise/installs/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# Succeeds if $1 is the home directory of a full JDK 25 that runs on this machine.
is_jdk25() {
  [ -x "$1/bin/javac" ] && grep -q '^JAVA_VERSION="25[."]' "$1/release" 2>/dev/null &&
    "$1/bin/java" -version >/dev/null 2>&1
}

# Succeeds if the JDK in $1 can link an image, and otherwise prints why not. Only an attempt tells: a JDK can lack its
# modules, or have a modified file that jlink refuses. That takes seconds, so a success is remembered.
can_link() (
  identity="$1 $(cksum <"$1/release")"
  [ "$(cat target/linking-jdk 2>/dev/null)" != "$identity" ] || exit 0
  mkdir -p target
  trial=target/trial-image-$$
  trap 'rm -rf "$trial"' EXIT
  if ! problem=$("$1/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-Duser.language=en --add-modules java.base --output "$trial" 2>&1); then
    echo "The JDK in $1 can't link the program: $(echo "$problem" | grep -v '^Picked up ' | head -n 1)" >&2
    exit 1
  fi
  echo "$identity" >target/linking-jdk
)

# Prints the first installed JDK 25 that passes the test $1.
first_installed_jdk() {
  installed_jdks | awk 'NF && !seen[$0]++' | while IFS= read -r home; do
    if is_jdk25 "$home" && "$1" "$home"; then
      echo "$home"
      break
    fi
  done
}

# Sets JAVA_HOME to a JDK 25 that passes the test $1, or explains the problem and fails.
use_jdk() {
  case $(echo "${JDK_DOWNLOAD:-on}" | tr '[:upper:]' '[:lower:]') in
    on | true | yes | 1) jdk_download=true ;;
    off | false | no | 0) jdk_download=false ;;
    *)
      echo "JDK_DOWNLOAD is \"$JDK_DOWNLOAD\"; expected on or off" >&2
      exit 2
      ;;
  esac
  first_writable "$PWD/target" >/dev/null || exit 1
  jdk=$(first_installed_jdk "$1")
  if [ -z "$jdk" ]; then
    if [ -n "${JAVA_HOME:-}" ] && ! is_jdk25 "$JAVA_HOME"; then echo "JAVA_HOME is $JAVA_HOME, which isn't a JDK 25." >&2; fi
    jdk=$(. scripts/lib/temurin.sh && temurin_home $jdk_download) || return 1
  fi
  export JAVA_HOME="$jdk"
}

find_jdk25() {
  use_jdk true
}

find_linking_jdk25() {
  use_jdk can_link
}
