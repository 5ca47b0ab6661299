#!/usr/bin/env bash
# Records the fixture of a release in src/test/resources/released/COMMIT, whose parent's README describes the result.
#   src/build/record-release.sh COMMIT [JAR]
# JAR is the unmodified jar of that commit. Without it, the commit is built from the Git history.
# It needs Linux, curl, jq, Node.js and PostgreSQL 15. Set PG_BIN if the latter is not where Debian installs it.
#
# The stages "demonstration" and "scenario" keep their database and data folder in target/recording/COMMIT.
# A second run continues after the last finished stage. Delete a stage's folder to repeat it.
set -euo pipefail

fail() {
  echo "$*" >&2
  exit 1
}

free_port() {
  node -e 'const s = net.createServer().listen(0, "127.0.0.1", () => { console.log(String(s.address().port)); s.close(); })'
}

# PostgreSQL refuses to run as root.
as_postgres() {
  if [ "$(id -u)" -eq 0 ]; then (cd / && runuser -u postgres -- "$@"); else "$@"; fi
}

sql() {
  "$PG_BIN/psql" -X -q -At -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$db_port" -U postgres "$@"
}

start_database() {
  db_port=$(free_port)
  as_postgres "$PG_BIN/pg_ctl" -s -w -D "$live/postgres" -l "$live/postgres/server.log" \
    -o "-p $db_port -c listen_addresses=127.0.0.1 -c unix_socket_directories='' -c fsync=off" start
}

stop_database() {
  if [ -f "$live/postgres/postmaster.pid" ]; then
    as_postgres "$PG_BIN/pg_ctl" -s -w -D "$live/postgres" stop
  fi
}

# Private addresses are allowed because the webhook receiver is on this machine.
start_hito() {
  port=$(free_port)
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$jar" --spring.profiles.active=demo --hito.data-dir="$live/data" \
    --server.address=127.0.0.1 --server.port="$port" --hito.network.private-addresses=true \
    --spring.datasource.url="jdbc:postgresql://127.0.0.1:$db_port/hito" \
    --spring.datasource.username=hito_app --spring.datasource.password=app \
    --spring.flyway.user=hito_owner --spring.flyway.password=owner >"$work/hito.log" 2>&1 &
  hito=$!
  until curl -sf -o /dev/null "http://127.0.0.1:$port/actuator/health"; do
    kill -0 "$hito" 2>/dev/null || fail "Hito did not start. See $work/hito.log."
    sleep 2
  done
}

stop_hito() {
  if [ -n "${hito:-}" ]; then
    kill "$hito" 2>/dev/null || true
    wait "$hito" || true
    hito=""
  fi
}

stop() {
  stop_hito
  stop_database
}

# Continues on a copy of a finished stage.
resume() {
  rm -rf "$live"
  cp -a "$work/$1" "$live"
  start_database
}

finish() {
  stop
  mv "$live" "$work/$1"
}

build_jar() {
  rm -rf "$work/checkout"
  git clone -q --no-checkout . "$work/checkout"
  (cd "$work/checkout" && git checkout -q "$commit" && mvn -B -q -DskipTests -Dmaven.test.skip package)
  mv "$work/checkout/target/hito.jar" "$jar"
  rm -rf "$work/checkout"
}

create_demonstration() {
  echo "Creating the demonstration, which takes a few minutes"
  rm -rf "$live"
  mkdir -p "$live/postgres"
  if [ "$(id -u)" -eq 0 ]; then chown postgres "$live/postgres"; fi
  as_postgres "$PG_BIN/initdb" -D "$live/postgres" -U postgres -A trust -E UTF8 --locale=C.UTF-8 --no-sync >/dev/null
  start_database
  sql -c "CREATE ROLE hito_owner LOGIN PASSWORD 'owner'" -c "CREATE ROLE hito_app LOGIN PASSWORD 'app'" \
    -c "CREATE DATABASE hito OWNER hito_owner"
  start_hito
  finish demonstration
}

play_scenario() {
  echo "Adding the scenario's records"
  resume demonstration
  start_hito
  mkdir "$live/fixture"
  java -XX:TieredStopAtLevel=1 -Dhito.test.date=now -cp "target/test-classes:target/classes:$(cat "$work/classpath")" \
    org.hito.journey.recording.Scenario "$port" "$live/fixture"
  stop_hito
  "$PG_BIN/pg_dump" -h 127.0.0.1 -p "$db_port" -U postgres hito | gzip -9n >"$live/fixture/hito.sql.gz"
  mkdir "$live/fixture/data"
  cp -R "$live"/data/{checkpoints,secret-votes,erasures.jsonl} "$live/fixture/data"
  date -u +%Y-%m-%dT%H:%M:%SZ >"$live/written"
  finish scenario
}

copy_interfaces() {
  local settings
  git show "$commit:src/docs/openapi.json" >"$folder/openapi.json"
  git archive --format=zip -9 "$commit" bpmn forms >"$folder/region.zip"
  mapfile -t settings < <(git show "$commit:src/docs/reference/settings.md" | sed -n 's/^| `\(hito\.[a-z0-9.-]*[a-z0-9]\).*/\1/p' | sort -u)
  git archive "$commit" forms | tar -xO | jq -cn '
    def fields($at): .components[]? |
      (select(.key // .path) | {($at + (.key // .path)): [.type, .values[]?.value]}),
      fields($at + (if .path then .path + "." else "" end));
    {settings: $ARGS.positional, forms: ([inputs | {(.id): ([fields("")] | add)}] | add)}' \
    --args "${settings[@]}" >"$folder/forms-and-settings.json"
}

configure() {
  [ $# -eq 1 ] || [ $# -eq 2 ] || fail "Usage: src/build/record-release.sh COMMIT [JAR]"
  [ $# -eq 1 ] || [ -f "$2" ] || fail "There is no jar at $2."
  jar=${2:+$(realpath "$2")}
  cd "$(dirname "${BASH_SOURCE[0]}")/../.."
  commit=$(git rev-parse --verify --quiet "$1^{commit}") || fail "$1 is not a commit of this repository."
  commit=${commit:0:8}
  PG_BIN=${PG_BIN:-/usr/lib/postgresql/15/bin}
  folder=src/test/resources/released/$commit
  work=$PWD/target/recording/$commit
  live=$work/live
  jar=${jar:-$work/hito.jar}
  [ ! -e "$folder" ] || fail "$folder exists, and a fixture is never regenerated. Delete it only if it was not committed."
  [ -x "$PG_BIN/initdb" ] || fail "There is no PostgreSQL in $PG_BIN. Install version 15, or set PG_BIN."
  for tool in curl jq node; do
    command -v "$tool" >/dev/null || fail "Install $tool."
  done
  # The scenario builds the chamber's own model from the one in this checkout.
  git diff --quiet "$commit" -- bpmn || fail "The models have changed since $commit. Run this script in a checkout that has its models."
  mkdir -p "$work"
}

main() {
  configure "$@"
  trap stop EXIT
  [ -f "$jar" ] || build_jar
  mvn -B -q process-test-classes dependency:build-classpath -Dhito.test.skip-servers=false -Dmdep.outputFile="$work/classpath"
  [ -d "$work/demonstration" ] || create_demonstration
  [ -d "$work/scenario" ] || play_scenario
  cp -R "$work/scenario/fixture" "$folder"
  copy_interfaces
  echo "Recorded $folder. Its upgrade test opens it at $(cat "$work/scenario/written")."
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  main "$@"
fi
