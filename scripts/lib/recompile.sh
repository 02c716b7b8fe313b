# Sourced by named-tests.sh: makes Maven compile only the changed sources, without leaving stale classes.
#
# After any change, Maven compiles the whole module, its tests, and the modules that depend on it. Without its
# "incremental" mode, it compiles only the sources that are newer than their classes. That is correct unless a signature
# or a constant has changed. So the previous classes are set aside, and compared with the new ones afterward. If they
# differ, each class that depends on them gets an old timestamp, in every module, so that any later build compiles it.
# shellcheck shell=sh

PREVIOUS_CLASSES=target/previous-classes

# Prints the given modules, and those that they depend on.
with_dependencies() {
  # shellcheck disable=SC2046 # the paths contain no spaces
  awk -v wanted="$*" '
    FNR == 1 { module = FILENAME; sub(/\/pom\.xml$/, "", module); is_named = 0 }
    /<parent>/, /<\/parent>/ { next }
    sub(/.*<artifactId>/, "") && sub(/<.*/, "") {
      if (is_named++) needs[module] = needs[module] " " $0
      else directory[$0] = module
    }
    END {
      count = split(wanted, queue, " ")
      for (i = 1; i <= count; i++) {
        if (seen[queue[i]]++) continue
        print queue[i]
        for (j = split(needs[queue[i]], names, " "); j > 0; j--) if (names[j] in directory) queue[++count] = directory[names[j]]
      }
    }' $(find modules jlink -name target -prune -o -name src -prune -o -name pom.xml -print) </dev/null
}

# Moves the class file $1, and those of its nested classes, to PREVIOUS_CLASSES.
set_aside() {
  [ -e "$1" ] || return 0
  mkdir -p "$PREVIOUS_CLASSES/${1%/*}"
  rm -f "$PREVIOUS_CLASSES/${1%.class}\$"*.class
  for moved in "$1" "${1%.class}\$"*.class; do
    if [ -e "$moved" ]; then mv "$moved" "$PREVIOUS_CLASSES/$moved"; fi
  done
}

# Sets aside the classes of the changed and the removed sources in $1/src/$2/java, which Maven's goal $4 compiles to
# $1/target/$3. Fails if sources were added or removed, which only Maven's default mode keeps track of.
set_aside_changed() (
  sources=$1/src/$2/java classes=$1/target/$3
  [ -d "$sources" ] || exit 0
  present=$(find "$sources" -name '*.java' | sort)
  compiled=$(sed -n "s|.*/\\($sources/.*\\)|\\1|p" "$1/target/maven-status/maven-compiler-plugin/$4/default-$4/inputFiles.lst" \
    2>/dev/null | sort)
  for source in $compiled; do
    class=$classes/${source#"$sources"/}
    class=${class%.java}.class
    # shellcheck disable=SC3013 # every sh on Linux and macOS has -nt
    if [ ! -e "$source" ] || [ "$source" -nt "$class" ]; then set_aside "$class"; fi
  done
  [ "$present" = "$compiled" ]
)

# Prints a checksum of the class file $1 and its nested classes, which takes much less time than their signatures.
class_checksum() {
  cat "$1" "${1%.class}\$"*.class 2>/dev/null | cksum
}

# Prints what other classes can depend on in the class file $1 and in its named nested classes.
signatures() (
  class=$1
  set --
  for file in "$class" "${class%.class}\$"[!0-9]*.class; do
    if [ -e "$file" ]; then set -- "$@" "$file"; fi
  done
  [ $# -gt 0 ] || exit 0
  "$JAVA_HOME/bin/javap" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -constants -v "$@" |
    awk '/^[a-zA-Z{}]/ { is_kept = /^PermittedSubclasses/ } is_kept || /^(  )?[a-zA-Z<].*;$|^([a-z]+ )*(class|interface) /'
)

# Prints the class files that depend on those in the list $1, directly or indirectly. A class file names each class
# that it uses, even if only for a constant.
dependents() (
  found=$1 newest=$1
  while [ -n "$newest" ]; do
    echo "$newest" | sed -E 's/.*\/target\/(test-)?classes\///; s/(\$.*)?\.class$//' | sort -u >$PREVIOUS_CLASSES/.names
    newest=$(LC_ALL=C grep -r -l -s -w -F -f $PREVIOUS_CLASSES/.names --include='*.class' modules/*/target/*classes \
      modules/*/*/target/*classes jlink/*/target/test-classes | sed 's/\$.*\.class$/.class/' | sort -u)
    newest=$(printf '%s\n' "$found" "$found" "$newest" | sort | uniq -u | grep .) || break
    found=$(printf '%s\n' "$found" "$newest")
    echo "$newest"
  done
)

# Compares the classes that were set aside with their successors, outdates the classes that depend on a difference and
# weren't compiled in this run, and prints their paths.
outdate_dependents() (
  different=$(find $PREVIOUS_CLASSES -name '*.class' ! -name '*$*' | while read -r previous; do
    class=${previous#"$PREVIOUS_CLASSES"/}
    source=$(echo "${class%.class}.java" | sed 's|/target/classes/|/src/main/java/|; s|/target/test-classes/|/src/test/java/|')
    # After a compile error, the comparison has to wait.
    if [ ! -e "$class" ] && [ -e "$source" ]; then continue; fi
    if [ "$(class_checksum "$previous")" != "$(class_checksum "$class")" ]; then
      signatures "$previous" >$PREVIOUS_CLASSES/.before &
      after=$(signatures "$class")
      wait
      if [ -z "$after" ] || [ "$after" != "$(cat $PREVIOUS_CLASSES/.before)" ]; then echo "$class"; fi
    fi
    rm -f "$previous" "${previous%.class}\$"*.class
  done)
  for class in $(dependents "$different"); do
    # shellcheck disable=SC3013 # every sh on Linux and macOS has -nt
    if [ ! "$class" -nt $PREVIOUS_CLASSES/.started ]; then echo "$class"; fi
  done >$PREVIOUS_CLASSES/.outdated
  if [ -s $PREVIOUS_CLASSES/.outdated ]; then xargs touch -c -t 200001010000 <$PREVIOUS_CLASSES/.outdated; fi
  cat $PREVIOUS_CLASSES/.outdated
)

# Runs the Maven command after $1, which builds the modules in the list $1, with the option that compiles only what
# changed. Runs it again if it used stale classes.
with_changed_classes() (
  # shellcheck disable=SC2086 # word splitting is intended
  reactor=$(with_dependencies $1)
  shift
  mkdir -p $PREVIOUS_CLASSES
  touch $PREVIOUS_CLASSES/.started
  trap 'outdate_dependents >/dev/null; exit 1' HUP INT TERM
  whole_modules=false
  for module in $reactor; do
    set_aside_changed "$module" main classes compile || whole_modules=true
    set_aside_changed "$module" test test-classes testCompile || whole_modules=true
  done
  status=0
  "$@" -Dmaven.compiler.useIncrementalCompilation=$whole_modules || status=$?
  outdated=$(outdate_dependents | sed 's|/target/.*||' | sort -u)
  if [ -z "$(printf '%s\n' "$reactor" "$outdated" | sort | uniq -d)" ]; then exit $status; fi
  echo "[WARNING] A signature or a constant has changed. Compiling the classes that use it, and testing again."
  "$@" -Dmaven.compiler.useIncrementalCompilation=false
)
