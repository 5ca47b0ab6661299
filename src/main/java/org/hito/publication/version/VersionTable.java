package org.hito.publication.version;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.initiative.Exclusion;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.CanonicalJson;
import org.hito.publication.page.PublicPage;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** SQL access to the versions of public pages. */
@Component
class VersionTable {

    static final String NOT_FOUND = "problem.publication-not-found";

    private static final Rows<PageVersion> ROW = Rows.of(PageVersion.class);
    private static final Rows<CacheKey> STANDING = Rows.of(CacheKey.class);

    private static final String PUBLISHED = """
            SELECT %s FROM publication_version v JOIN initiative_view i ON i.id = v.initiative
            WHERE v.status = 'PUBLISHED' AND i.exclusion IS NULL ORDER BY i.name, i.id
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json;

    private volatile List<PageVersion> lastRead = List.of();
    private final InitiativeLocks locks;

    VersionTable(JdbcClient jdbc, JsonMapper json, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.json = json;
        this.locks = locks;
    }

    /** Newest first. */
    List<PageVersion> of(UUID initiative) {
        return jdbc.sql("SELECT * FROM publication_version WHERE initiative = ? ORDER BY number DESC")
                .param(initiative)
                .query(ROW)
                .list();
    }

    PageVersion get(UUID id) {
        return jdbc.sql("SELECT * FROM publication_version WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /**
     * Returns all published versions by initiative name, including those of ended initiatives. The totals need them all and
     * a version never changes, so they are cached until the set of published versions changes.
     */
    List<PageVersion> published() {
        return RequestCache.read(new Published(), () -> {
            List<PageVersion> known = lastRead;
            List<CacheKey> now = jdbc.sql(PUBLISHED.formatted("v.id, v.ended_at"))
                    .query(STANDING)
                    .list();
            if (!now.equals(known.stream().map(CacheKey::of).toList())) {
                known = List.copyOf(
                        jdbc.sql(PUBLISHED.formatted("v.*")).query(ROW).list());
                lastRead = known;
            }
            return known;
        });
    }

    private record Published() {}

    /** A published version's id and the only field that can still change. */
    private record CacheKey(UUID id, @Nullable Instant endedAt) {

        static CacheKey of(PageVersion it) {
            return new CacheKey(it.id(), it.endedAt());
        }
    }

    Optional<PageVersion> published(UUID initiative) {
        return jdbc.sql("SELECT * FROM publication_version WHERE initiative = ? AND status = 'PUBLISHED' AND "
                        + Exclusion.reported("initiative"))
                .param(initiative)
                .query(ROW)
                .optional();
    }

    /** Locks the initiative, so that only one request at a time changes its versions. */
    void lock(UUID initiative) {
        locks.lock(initiative);
    }

    /** Stores a new draft, replacing the existing one if any. */
    PageVersion prepare(UUID initiative, PublicPage page, ObjectNode answers, UUID by, Instant at) {
        String text = CanonicalJson.of(json.valueToTree(page));
        UUID id = UUID.randomUUID();
        jdbc.sql("DELETE FROM publication_version WHERE initiative = ? AND status = 'PREPARED'")
                .param(initiative)
                .update();
        jdbc.sql("""
                        INSERT INTO publication_version (id, initiative, number, status, page, digest, answers, prepared_by, prepared_at)
                        SELECT :id, :initiative, coalesce(max(number), 0) + 1, 'PREPARED', :page, :digest, :answers, :by, :at
                        FROM publication_version WHERE initiative = :initiative
                        """)
                .param("id", id)
                .param("initiative", initiative)
                .param("page", text)
                .param("digest", DigestUtils.sha256Hex(text))
                .param("answers", answers.toString())
                .param("by", by)
                .param("at", Timestamp.from(at))
                .update();
        return get(id);
    }

    void end(UUID id, Instant at) {
        jdbc.sql("UPDATE publication_version SET ended_at = ? WHERE id = ?")
                .params(Timestamp.from(at), id)
                .update();
    }

    /** @param by null if no person decided the change */
    void updateStatus(UUID id, VersionStatus status, @Nullable UUID by, Instant at, @Nullable String remark) {
        jdbc.sql("""
                        UPDATE publication_version
                        SET status = :status, decided_by = coalesce(:by, decided_by), decided_at = :at, remark = coalesce(:remark, remark)
                        WHERE id = :id
                        """)
                .param("status", status.name())
                .param("by", by)
                .param("at", Timestamp.from(at))
                .param("remark", remark)
                .param("id", id)
                .update();
    }
}
