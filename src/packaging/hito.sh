#!/bin/sh
# Runs a command such as backup, check or restore with the user, working directory and settings of hito.service.
# Give absolute paths. Settings on the command line override those of the service.
set -eu
jar=${HITO_JAR:-$(cd "$(dirname "$0")" && pwd)/hito.jar}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if [ $# -eq 0 ]; then
  set -- --help
fi
export LC_ALL=C.UTF-8
export SPRING_CONFIG_ADDITIONAL_LOCATION=optional:file:/etc/hito/
export HITO_DATA_DIR=/var/lib/hito/data
if [ ! -d /var/lib/hito ]; then
  echo "This script is for the installed service, and /var/lib/hito is missing. Without the service, run: java -jar $jar $*" >&2
  exit 2
fi
cd /var/lib/hito
if [ "$(id -u)" -eq 0 ]; then
  exec runuser -u hito -- "$java" -jar "$jar" "$@"
fi
exec "$java" -jar "$jar" "$@"
