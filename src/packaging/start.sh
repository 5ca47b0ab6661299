#!/bin/sh
# Starts Hito like `java -jar hito.jar`, in about 20 % less time. The jar is extracted once after each update, and the first run
# writes a class data sharing (CDS) archive when it exits. HITO_JAVA has the JVM options. HITO_READY is the folder for these files.
set -u
jar=${HITO_JAR:-$(dirname "$0")/hito.jar}
ready=${HITO_READY:-ready}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# Java cannot open a folder whose name has accents if the locale is unset, not installed or not UTF-8. macOS always uses UTF-8
if [ "$(uname)" != Darwin ]; then
  export LC_ALL=C.UTF-8
fi
# glibc gives threads separate malloc arenas; a limit of two reduces memory use
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
# A server without memory answers nobody. It exits, so that systemd or the container's runtime starts it again
options="-XX:+ExitOnOutOfMemoryError ${HITO_JAVA:-}"

version=$("$java" -version 2>&1)
case $version in
  *'version "'2[5-9]* | *'version "'[3-9][0-9]*) ;;
  *)
    echo "Hito needs Java 25 or newer. Install it, for example from https://adoptium.net, and start Hito again." >&2
    exit 1
    ;;
esac

# the extracted files and the archive are rebuilt when the jar, the Java version or the JVM options change
made_of=$(cksum < "$jar"; echo "$version"; echo "$options")
if [ "$(cat "$ready/made-of" 2> /dev/null)" != "$made_of" ]; then
  rm -rf "$ready"
  if "$java" -Djarmode=tools -jar "$jar" extract --destination "$ready" > /dev/null; then
    echo "$made_of" > "$ready/made-of"
  fi
fi
if [ ! -f "$ready/made-of" ]; then
  echo "Hito starts from its jar, which takes longer: $ready cannot be written" >&2
  exec "$java" $options -jar "$jar" "$@"
fi
if [ -f "$ready/classes.jsa" ]; then
  exec "$java" $options -XX:SharedArchiveFile="$ready/classes.jsa" -Xlog:cds=off -Xlog:cds+dynamic=off -jar "$ready/hito.jar" "$@"
fi
exec "$java" $options -XX:ArchiveClassesAtExit="$ready/classes.jsa" -Xlog:cds=off -Xlog:cds+dynamic=off -jar "$ready/hito.jar" "$@"
