package org.hito.audit;

import java.security.SecureRandom;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.audit.AuditLog.EngineRow;
import org.hito.audit.ChainedAuditLog.Pending;
import org.hito.audit.StreamHeadLog.Step;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.audit.commit.CheckpointKey;
import org.hito.audit.commit.Commit;
import org.hito.audit.commit.ConsecutiveCommits;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * Appends entries to their audit streams. It locks the stream heads in name order, then writes each stream's entries, values
 * and new head in one statement, signed with a key that is stored outside the database.
 */
@Component
class ChainWriter {

    private static final String LOCK_HEADS = """
            INSERT INTO audit_stream AS head (name) SELECT * FROM (SELECT unnest(?::text[]) ORDER BY 1) AS wanted
            ON CONFLICT (name) DO UPDATE SET seq = head.seq
            RETURNING name, seq, hash
            """;

    private static final String APPEND = """
            WITH entries AS (
              INSERT INTO audit_entry (stream, seq, at, actor_kind, actor, event, leaf, prev, hash)
              SELECT * FROM unnest(?::text[], ?::bigint[], ?::timestamptz[], ?::text[], ?::uuid[], ?::text[], ?::text[], ?::bytea[], ?::bytea[])
              RETURNING stream, seq, event
            ), queued AS (
              INSERT INTO audit_outbox (stream, seq) SELECT stream, seq FROM entries WHERE event = ANY (?::text[])
            ), data AS (
              INSERT INTO audit_value (stream, seq, salt, data)
              SELECT * FROM unnest(?::text[], ?::bigint[], ?::bytea[], ?::text[])
            ), appended AS (
              SELECT * FROM unnest(?::text[], ?::bigint[], ?::bigint[], ?::bytea[], ?::bytea[]) AS one(name, first, last, hash, signature)
            ), signed AS (
              INSERT INTO audit_commit (stream, first, last, public_key, signature) SELECT name, first, last, ?, signature FROM appended
            )
            UPDATE audit_stream AS head SET seq = appended.last, hash = appended.hash FROM appended WHERE head.name = appended.name
            """;

    private final JdbcTemplate jdbc;
    private final CachedSigningKey key;
    private final ConsecutiveCommits runs = new ConsecutiveCommits();
    private final SecureRandom random = new SecureRandom();
    private volatile Set<String> queuedEvents = Set.of();

    ChainWriter(JdbcTemplate jdbc, CachedSigningKey key) {
        this.jdbc = jdbc;
        this.key = key;
    }

    /** Sets the events whose entries also go into the {@link AuditOutbox}. */
    void queue(Collection<String> events) {
        queuedEvents = Set.copyOf(events);
    }

    /** Returns the positions that the streams will have after the commit. */
    List<Step> append(List<Pending> pending) {
        if (pending.isEmpty()) {
            return List.of();
        }
        Map<String, Head> heads = lock(pending.stream()
                .map(it -> it.entry().stream().name())
                .distinct()
                .sorted()
                .toArray(String[]::new));
        Map<String, Head> before = new TreeMap<>(heads);
        List<Row> rows = new ArrayList<>();
        for (Pending next : pending) {
            Head head = heads.get(next.entry().stream().name());
            Row row = chained(next, java.util.Objects.requireNonNull(head));
            heads.put(row.stream, new Head(row.seq, row.hash));
            rows.add(row);
        }
        write(
                rows,
                heads.entrySet().stream()
                        .map(it -> written(
                                it.getKey(), java.util.Objects.requireNonNull(before.get(it.getKey())), it.getValue()))
                        .toList());
        return heads.entrySet().stream()
                .map(it -> new Step(
                        it.getKey(),
                        java.util.Objects.requireNonNull(before.get(it.getKey()))
                                .pin(),
                        it.getValue().pin()))
                .toList();
    }

    private Map<String, Head> lock(String[] names) {
        Map<String, Head> heads = new TreeMap<>();
        jdbc.query(
                LOCK_HEADS,
                result -> {
                    heads.put(result.getString(1), new Head(result.getLong(2), result.getBytes(3)));
                },
                (Object) names);
        return heads;
    }

    private Commit written(String stream, Head before, Head last) {
        return runs.with(new Commit(stream, before.seq + 1, last.seq, last.hash), before.hash);
    }

    private Row chained(Pending pending, Head head) {
        AuditEntry entry = pending.entry();
        String data = HashChain.canonical(entry.data());
        Map<String, String> values = JsonMembers.of(data);
        byte[] salts = SaltedValues.salts(random, values.size());
        Map<String, @Nullable Object> leaf = new LinkedHashMap<>();
        leaf.put("stream", entry.stream().name());
        leaf.put("seq", head.seq + 1);
        leaf.put("at", pending.at().toString());
        leaf.put("actorKind", pending.actor().kind().name());
        leaf.put(
                "actor",
                pending.actor().person() == null
                        ? null
                        : pending.actor().person().toString());
        leaf.put("event", entry.event());
        leaf.put("reference", entry.reference());
        leaf.put("evidence", entry.evidence());
        if (!pending.engine().isEmpty()) {
            leaf.put("engine", byInstance(pending.engine()));
        }
        leaf.put(ValueCheck.VALUES, SaltedValues.commitment(salts, values));
        String canonical = HashChain.canonical(leaf);
        return new Row(
                pending,
                entry.stream().name(),
                head.seq + 1,
                canonical,
                head.hash,
                HashChain.link(head.hash, canonical),
                salts,
                data);
    }

    /** One object for each process instance; a later value of the same row replaces an earlier one. */
    private static List<Instance> byInstance(List<EngineRow> rows) {
        Map<String, Instance> instances = new LinkedHashMap<>();
        for (EngineRow row : rows) {
            instances
                    .computeIfAbsent(row.process(), it -> new Instance(row.root(), it, new TreeMap<>()))
                    .rows
                    .computeIfAbsent(row.id(), it -> new TreeMap<>())
                    .putAll(row.values());
        }
        return List.copyOf(instances.values());
    }

    private void write(List<Row> rows, List<Commit> commits) {
        CheckpointKey now = key.current();
        int n = rows.size();
        String[] streams = rows.stream().map(Row::stream).toArray(String[]::new);
        Long[] seqs = rows.stream().map(Row::seq).toArray(Long[]::new);
        Timestamp[] at =
                rows.stream().map(it -> Timestamp.from(it.pending.at())).toArray(Timestamp[]::new);
        String[] kinds =
                rows.stream().map(it -> it.pending.actor().kind().name()).toArray(String[]::new);
        @Nullable UUID[] actingUserIds = new UUID[n];
        for (int i = 0; i < n; i++) {
            actingUserIds[i] = rows.get(i).pending.actor().person();
        }
        jdbc.update(
                APPEND,
                streams,
                seqs,
                at,
                kinds,
                actingUserIds,
                rows.stream().map(it -> it.pending.entry().event()).toArray(String[]::new),
                rows.stream().map(Row::leaf).toArray(String[]::new),
                rows.stream().map(Row::prev).toArray(byte[][]::new),
                rows.stream().map(Row::hash).toArray(byte[][]::new),
                rows.stream()
                        .map(it -> it.pending.entry().event())
                        .filter(queuedEvents::contains)
                        .toArray(String[]::new),
                streams,
                seqs,
                rows.stream().map(Row::salts).toArray(byte[][]::new),
                rows.stream().map(Row::data).toArray(String[]::new),
                commits.stream().map(Commit::stream).toArray(String[]::new),
                commits.stream().map(Commit::first).toArray(Long[]::new),
                commits.stream().map(Commit::last).toArray(Long[]::new),
                commits.stream().map(Commit::hash).toArray(byte[][]::new),
                commits.stream().map(now::sign).toArray(byte[][]::new),
                now.encodedPublicKey());
    }

    /** Its component names are stored in the leaf. */
    record Instance(String root, String process, Map<String, Map<String, String>> rows) {}

    private record Head(long seq, byte[] hash) {

        StreamHead pin() {
            return StreamHead.of(seq, hash);
        }
    }

    private record Row(
            Pending pending,
            String stream,
            long seq,
            String leaf,
            byte[] prev,
            byte[] hash,
            byte[] salts,
            String data) {}
}
