# shellcheck shell=bash
# Sourced by ./inorder in a checkout: builds the jars and class archives that a command needs.
set -o pipefail
: "${home:?}" "${java:?}"

services=(producer-service consumer-service relay-worker)
lock=$home/launcher/target/lock

# Whether the runtime modules and the given ones have jars that are newer than their sources.
is_built() {
  local module jar each
  [ "${1:-}" != node ] || set -- node internal/node-api # only the node's build includes it
  for module in event-contract libraries/flow-rules launcher \
    internal/{checker,console,flow-types,kafka-settings,node-file,service-client,service-kit,storage} "${services[@]}" "$@"; do
    # The newest jar counts, because Maven leaves those of earlier versions.
    jar=
    for each in "$home/$module"/target/*.jar; do
      [ ! "$each" -nt "$jar" ] || jar=$each
    done
    [ -n "$jar" ] || return 1
    [ -z "$(find "$home/$module/src/main" -type f -newer "$jar" -print -quit)" ] || return 1
  done
}

# Most commands do not rebuild, so the jars may be older than the commit.
describe_commit() {
  echo "$("$home/build/commit")$(is_built || echo ', not built yet')"
}

# Runs a command in a subshell that holds the build lock.
with_lock() (
  mkdir -p "${lock%/*}" 2>/dev/null || true
  [ -w "${lock%/*}" ] || fail "cannot build, because ${lock%/*} is not writable"
  local seconds=0
  until mkdir "$lock" 2>/dev/null; do
    [ $((seconds++)) -ne 3 ] ||
      echo "Waiting for another build. If none is running, remove $lock" >&2
    sleep 1
  done
  trap 'rmdir "$lock"' EXIT
  "$@"
)

# Reduces Maven's output to one line per module.
show_progress() {
  local line count=1 started='Building Inorder: (.*) [0-9][^ ]* +\[[0-9]+/([0-9]+)\]'
  while IFS= read -r line; do
    [[ ! $line =~ $started ]] || echo "  [$((++count))/${BASH_REMATCH[2]}] ${BASH_REMATCH[1]}" >&2
  done
}

build() { # MODULE, besides the services and the launcher
  ! is_built "$1" || return 0
  command -v mvn >/dev/null || fail "building requires Maven 3.10 or newer; install it and try again"
  echo "Building Inorder (the first build also downloads libraries) ..." >&2
  local jar log=${lock%/*}/build.log
  # Maven overwrites jars in place. Give it copies, so that running services keep their files.
  for jar in "$home"/{.,testing}/*/target/{*,lib/*-SNAPSHOT}.jar; do
    [ ! -e "$jar" ] || { cp -p "$jar" "$jar.copy" && mv "$jar.copy" "$jar"; }
  done
  if ! (cd "$home" && mvn -B package -Dquick -am -pl "$(printf %s, "${services[@]}")launcher,$1") \
    </dev/null 2>&1 | tee "$log" | show_progress; then
    grep -v '^\[INFO\]' "$log" >&2 || true
    fail "the build failed; the full log is in $log"
  fi
}

is_archived() { # MODULE, by this java
  local folder=$home/$1/target
  local archive=$folder/$1.jsa
  [ -e "$archive" ] && [ "$(cat "$archive.java" 2>/dev/null)" = "$java" ] &&
    [ -z "$(find -L "$java" "$folder/$1.jar" "$folder/lib" -type f -cnewer "$archive" -print -quit)" ]
}

lacks_archive() { # MODULE...
  local module
  [ -w "${lock%/*}" ] || return 1
  for module in "$@"; do
    is_archived "$module" || return 0
  done
  return 1
}

# Class archives only speed up starts, so a failure here is not fatal.
archive() { # SCRIPT MODULE...
  local module jar
  for module in "${@:2}"; do
    jar=$home/$module/target/$module.jar
    if ! is_archived "$module" && [ -w "${jar%/*}" ]; then
      echo "Archiving the classes of $module for faster starts ..." >&2
      rm -f "${jar%.jar}.jsa".[0-9]* # left by an interrupted run
      "$home/build/$1" "$java" "$jar" "${jar%.jar}.jsa" && echo "$java" >"${jar%.jar}.jsa.java" &
    fi
  done
  wait
}

list_and_archive() { # the three services, or the node
  lacks_archive "$@" || return 0 # another process may have held the lock for this
  local module jars=()
  for module in "$@"; do
    jars+=("$home/$module/target/$module.jar")
  done
  echo "Sending a test event to list the services' classes ..." >&2
  "$home/build/image/list-classes" "$java" "${jars[@]}" || return 0
  archive image/archive-classes "$@"
}

archive_services() { # MODULE...
  ! lacks_archive "$@" || with_lock list_and_archive "$@"
}

# A command does not wait for a running build; it starts without the archive.
archive_commands() {
  [ -e "$lock" ] || ! lacks_archive launcher || with_lock archive archive-commands launcher
}

prepare() { # COMMAND MODULE
  case $1:$2 in
    bench:*)
      is_built "$2" || with_lock build "$2"
      is_built node || with_lock build node
      archive_services "${services[@]}"
      archive_services node
      ;;
    up:* | demo:*)
      is_built "$2" || with_lock build "$2"
      archive_services "${services[@]}"
      ;;
    node:node) # not its help, which the launcher prints
      is_built node || with_lock build node
      archive_services node
      ;;
    experiment:* | load:* | microbench:*)
      is_built "$2" || with_lock build "$2"
      ;;
    archive-classes:*) # for the system tests
      archive_services "${services[@]}"
      archive_services node
      archive_commands
      exit
      ;;
    *) # No rebuild: services may be running from these jars.
      [ -e "$home/$2/target/${2##*/}.jar" ] || with_lock build "$2"
      [ "$2" != launcher ] || archive_commands
      ;;
  esac
}
