# Sourced by jdk.sh, in a subshell: downloads the JDK that temurin.txt pins, verifies it, and keeps it in a cache.
#   JDK_MIRROR_URL   the URL of a directory that has the same archive under the same name
#   JDK_DOWNLOAD     off forbids the download
# shellcheck shell=sh

. scripts/lib/machine.sh

# Prints the problem $1 with the remedy $2, and ends the subshell.
no_jdk() {
  printf '%s\n%s install Eclipse Temurin 25 from https://adoptium.net/installation/ and set JAVA_HOME to it.\n' \
    "$1" "${2:-To continue,}" >&2
  exit 1
}

jdk_platform() {
  case $(uname -s) in
    Linux) if ldd --version 2>&1 | grep -q musl; then system=linux-musl; else system=linux; fi ;;
    Darwin) system=macos ;;
    *) system=$(uname -s) ;;
  esac
  case $(uname -m) in
    x86_64 | amd64) echo "$system-x64" ;;
    aarch64 | arm64) echo "$system-arm64" ;;
    *) echo "$system-$(uname -m)" ;;
  esac
}

user_cache() {
  case $(uname -s) in
    Darwin) echo "${XDG_CACHE_HOME:-${HOME:-$PWD/target}/Library/Caches}/scheduled-db" ;;
    *) echo "${XDG_CACHE_HOME:-${HOME:-$PWD/target}/.cache}/scheduled-db" ;;
  esac
}

without_password() {
  echo "$1" | sed 's|//[^/]*@|//|'
}

# Copies the URL $1 to the file $2. Gives up if the server stalls for a minute.
fetch() {
  if command -v curl >/dev/null; then
    if [ -t 2 ]; then meter=--progress-bar; else meter=--silent; fi
    curl --fail --location --show-error $meter --connect-timeout 20 --speed-limit 1000 --speed-time 60 \
      --output "$2" --url "$1"
  else
    problem=$(wget --no-verbose --tries=1 --timeout=60 --output-document="$2" -- "$1" 2>&1) && return
    without_password "$problem"
    return 1
  fi
}

sha256() {
  if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1
}

# Downloads the archive $1, whose SHA-256 must be $2, and unpacks it as the directory $3. That directory appears only
# when it is complete, so an interrupted or concurrent run leaves nothing that a later run could mistake for a JDK.
install_archive() {
  source=$(without_password "$1")
  command -v curl >/dev/null || command -v wget >/dev/null ||
    no_jdk "Downloading a JDK needs curl or wget." "Install one of them, or"
  cache=$(dirname "$3")
  find "$cache" -maxdepth 1 -name 'partial.*' -mmin +600 -exec rm -rf {} +
  require_space "$cache" 500 "set XDG_CACHE_HOME to another directory"
  echo "No suitable JDK 25 is installed. Downloading Eclipse Temurin (about 140 MB; JDK_DOWNLOAD=off forbids this)
  from $source
  into $3" >&2
  partial=$(mktemp -d "$cache/partial.XXXXXX") || no_jdk "Can't write to $cache."
  trap 'rm -rf "$partial"' EXIT
  trap 'exit 130' HUP INT TERM
  proxy=${https_proxy:-${HTTPS_PROXY:-}}
  fetch "$1" "$partial/archive" >&2 ||
    no_jdk "The download from $source failed.${proxy:+ Check the proxy in https_proxy or HTTPS_PROXY.}" \
      "Try again, set JDK_MIRROR_URL to a directory that has this file, or"
  actual=$(sha256 "$partial/archive")
  [ "$actual" = "$2" ] ||
    no_jdk "The file from $source was discarded, because its SHA-256 is $actual instead of $2." \
      "Try again, set JDK_MIRROR_URL to a directory that has the original file, or"
  unpacked=$partial/$(basename "$3")
  mkdir "$unpacked"
  tar -x -z -o -f "$partial/archive" -C "$unpacked" --strip-components=1 >&2 ||
    no_jdk "Can't unpack the JDK in $cache." "Free 500 MB there, set XDG_CACHE_HOME to another directory, or"
  [ -d "$3" ] || mv "$unpacked" "$cache/" 2>/dev/null || [ -d "$3" ] || no_jdk "Can't create $3."
  echo "Verified its SHA-256: $actual" >&2
}

# Prints the home directory of the pinned JDK. Downloads it first if necessary, provided that $1 is true.
temurin_home() {
  platform=$(jdk_platform)
  read -r _ checksum url <<EOF
$(awk -v platform="$platform" '$1 == platform' scripts/lib/temurin.txt)
EOF
  [ -n "$url" ] || no_jdk "No suitable JDK 25 is installed, and the scripts can't download one for $platform."
  name=temurin-25-$(echo "$checksum" | cut -c 1-12)
  # The project's own cache serves users whose home directory is read-only.
  installed=$(user_cache)/$name
  [ -d "$installed" ] || installed=$PWD/target/cache/$name
  if [ ! -d "$installed" ]; then
    $1 || no_jdk "No suitable JDK 25 is installed, and JDK_DOWNLOAD=$JDK_DOWNLOAD forbids downloading one." "Unset it, or"
    installed=$(first_writable "$(user_cache)" "$PWD/target/cache")/$name || exit 1
    case ${JDK_MIRROR_URL:-} in
      '') ;;
      *"/${url##*/}") url=$JDK_MIRROR_URL ;;
      *) url=${JDK_MIRROR_URL%/}/${url##*/} ;;
    esac
    install_archive "$url" "$checksum" "$installed"
  fi
  home=$installed
  if [ -d "$installed/Contents/Home" ]; then home=$installed/Contents/Home; fi
  is_jdk25 "$home" ||
    no_jdk "The downloaded JDK in $installed doesn't run." "Delete that directory and try again, or"
  echo "$home"
}
