package org.hito.modelling.release;

import java.sql.Timestamp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access to model releases (versions of the chamber's processes and forms), their files and their Camunda
 * deployments.
 */
@Component
class ReleaseTable {

    private static final Rows<ModelRelease> ROW = Rows.of(ModelRelease.class);

    private final JdbcClient jdbc;

    ReleaseTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<ModelRelease> find(UUID id) {
        return newest("id = ?", id);
    }

    Optional<ModelRelease> active() {
        return newest("status = 'ACTIVE'");
    }

    Optional<ModelRelease> ofItem(UUID item) {
        return newest("item = ?", item);
    }

    Optional<ModelRelease> ofDeployment(String deployment) {
        return newest("id = (SELECT release FROM modelling_deployment WHERE deployment = ?)", deployment);
    }

    Optional<ModelRelease> superseded(String hash) {
        return newest("status = 'SUPERSEDED' AND hash = ?", hash);
    }

    private Optional<ModelRelease> newest(String condition, Object... values) {
        return jdbc.sql("SELECT * FROM modelling_release WHERE " + condition + " ORDER BY number DESC LIMIT 1")
                .params(values)
                .query(ROW)
                .optional();
    }

    List<ModelRelease> all() {
        return jdbc.sql("SELECT * FROM modelling_release ORDER BY number DESC")
                .query(ROW)
                .list();
    }

    /** The caller holds the deployment lock, so the next number is free. */
    ModelRelease addDraft(String description, @Nullable UUID base, SortedMap<String, byte[]> files) {
        ModelRelease draft = jdbc.sql("""
                        INSERT INTO modelling_release (id, number, description, status, hash, revision, base)
                        VALUES (?, (SELECT coalesce(max(number), 0) + 1 FROM modelling_release), ?, 'DRAFT', ?, 1, ?) RETURNING *
                        """)
                .params(UUID.randomUUID(), description, ReleaseFiles.hash(files))
                .param(base)
                .query(ROW)
                .single();
        replaceFiles(draft.id(), files.keySet(), files);
        return draft;
    }

    void update(ModelRelease it) {
        jdbc.sql(
                        "UPDATE modelling_release SET status = ?, hash = ?, revision = ?, item = ?, activated_at = ? WHERE id = ?")
                .params(it.status().name(), it.hash(), it.revision())
                .param(it.item())
                .param(it.activatedAt() == null ? null : Timestamp.from(it.activatedAt()))
                .param(it.id())
                .update();
    }

    SortedMap<String, byte[]> files(UUID release) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        jdbc.sql("SELECT name, content FROM modelling_file WHERE release = ?")
                .param(release)
                .query(row -> {
                    files.put(row.getString(1), row.getBytes(2));
                });
        return files;
    }

    /** Stores the files with these names, and deletes those that the map lacks. */
    void replaceFiles(UUID release, Set<String> names, Map<String, byte[]> files) {
        jdbc.sql("DELETE FROM modelling_file WHERE release = ? AND name = ANY (?)")
                .param(release)
                .param(names.toArray(String[]::new))
                .update();
        String[] stored = names.stream().filter(files::containsKey).toArray(String[]::new);
        jdbc.sql(
                        "INSERT INTO modelling_file (release, name, content) SELECT ?, * FROM unnest(CAST(? AS text[]), CAST(? AS bytea[]))")
                .param(release)
                .param(stored)
                .param(Stream.of(stored).map(files::get).toArray(byte[][]::new))
                .update();
    }

    Map<String, UUID> releasesByDeployment() {
        Map<String, UUID> releases = new HashMap<>();
        jdbc.sql("SELECT deployment, release FROM modelling_deployment").query(row -> {
            releases.put(row.getString(1), row.getObject(2, UUID.class));
        });
        return releases;
    }

    void addDeployment(String deployment, UUID release) {
        jdbc.sql("INSERT INTO modelling_deployment (deployment, release) VALUES (?, ?)")
                .params(deployment, release)
                .update();
    }
}
