package org.hito.annulment.batch;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores what each import created and replaced, so that {@code /records/import/<id>/annul} can undo it.
 *
 * <p>An importer declares an {@link ImportKind}. When it confirms, it calls {@link #open} and {@link #add}, and returns the id as
 * {@code import}. Its upload page includes the fragment {@code annulment/imports :: earlier(kind, initiative)}.
 */
@Component
public class ImportBatches {

    /** @param kept how many of them stayed when the import was annulled */
    public record Count(UUID batch, String type, long created, long replaced, long kept) {}

    public record Listed(ImportBatch batch, boolean annulled) {}

    record KeptItem(String type, UUID record, KeptReason kept) {}

    private static final int RECENT = 20;
    private static final int MAX_FILE_NAME = 300;
    private static final Rows<ImportBatch> ROW = Rows.of(ImportBatch.class);

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final InitiativeLocks locks;

    ImportBatches(JdbcClient jdbc, AuditLog auditLog, CurrentUser currentUser, Clock clock, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.locks = locks;
    }

    /**
     * @param fileName empty for pasted text
     * @param sha256 of each file as it was uploaded, for the audit log
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportBatch open(String kind, @Nullable UUID initiative, String fileName, String sha256) {
        String name = fileName.length() > MAX_FILE_NAME ? fileName.substring(0, MAX_FILE_NAME) + "…" : fileName;
        ImportBatch batch =
                new ImportBatch(UUID.randomUUID(), kind, initiative, name, currentUser.person(), clock.instant());
        jdbc.sql("INSERT INTO import_batch (id, kind, initiative, file_name, person, at) VALUES (?, ?, ?, ?, ?, ?)")
                .params(batch.id(), kind)
                .param(initiative)
                .params(name, batch.person(), Timestamp.from(batch.at()))
                .update();
        auditLog.record(ImportBatchRecords.entry(AnnulmentAuditEvents.IMPORT_CONFIRMED, batch)
                .with("sha256", sha256)
                .with("recordedAt", batch.at().toString()));
        return batch;
    }

    /** Add a record after those that it depends on, because an annulment goes through them in reverse. One statement stores them all. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(UUID batch, List<ImportItem> items) {
        jdbc.sql("""
                        INSERT INTO import_item (batch, type, record, replaced)
                        SELECT ?, type, record, replaced
                        FROM unnest(?::text[], ?::uuid[], ?::text[]) WITH ORDINALITY it (type, record, replaced, n) ORDER BY n
                        """)
                .param(batch)
                .param(items.stream().map(ImportItem::type).toArray(String[]::new))
                .param(items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .param(items.stream().map(ImportItem::replaced).toArray(String[]::new))
                .update();
    }

    /** The caller applies the read rule. */
    public Optional<ImportBatch> find(UUID id) {
        return jdbc.sql("SELECT * FROM import_batch WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** The latest imports of a kind, the newest first. The caller applies the read rule. */
    public List<Listed> recent(String kind, @Nullable UUID initiative) {
        return jdbc.sql("""
                        SELECT *, NOT (%s) AS annulled FROM import_batch it
                        WHERE kind = ? AND initiative IS NOT DISTINCT FROM ?::uuid ORDER BY at DESC, id LIMIT ?
                        """.formatted(Annulments.notAnnulled(ImportBatch.TYPE, "it.id")))
                .param(kind)
                .param(initiative)
                .param(RECENT)
                .query((row, n) -> new Listed(Objects.requireNonNull(ROW.mapRow(row, n)), row.getBoolean("annulled")))
                .list();
    }

    /** In the order of the import. */
    public List<Count> counts(UUID batch) {
        return counts(List.of(batch)).getOrDefault(batch, List.of());
    }

    public Map<UUID, List<Count>> counts(Collection<UUID> batches) {
        return jdbc.sql("""
                        SELECT batch, type, count(*) - count(replaced) AS created, count(replaced) AS replaced, count(kept) AS kept
                        FROM import_item WHERE batch = ANY (?) GROUP BY batch, type ORDER BY min(position)
                        """).param(batches.toArray(UUID[]::new)).query(Rows.of(Count.class)).list().stream()
                .collect(Collectors.groupingBy(Count::batch));
    }

    /** Those of these imports that were annulled as a whole. */
    public Set<UUID> annulled(Collection<UUID> batches) {
        return jdbc.sql("SELECT record FROM annulment WHERE type = ? AND record = ANY (?)")
                .param(ImportBatch.TYPE)
                .param(batches.toArray(UUID[]::new))
                .query((row, n) -> row.getObject(1, UUID.class))
                .set();
    }

    void lock(UUID id) {
        locks.lockOwner("SELECT initiative FROM import_batch WHERE id = :id", id);
        jdbc.sql("SELECT id FROM import_batch WHERE id = ? FOR UPDATE")
                .param(id)
                .query()
                .listOfRows();
    }

    List<ImportItem> lastFirst(UUID batch) {
        return jdbc.sql("SELECT type, record, replaced FROM import_item WHERE batch = ? ORDER BY position DESC")
                .param(batch)
                .query(Rows.of(ImportItem.class))
                .list();
    }

    void keep(UUID batch, Map<ImportItem, KeptReason> kept) {
        List<ImportItem> items = List.copyOf(kept.keySet());
        jdbc.sql("""
                        UPDATE import_item it SET kept = sent.reason FROM unnest(?::text[], ?::uuid[], ?::text[]) sent (type, record, reason)
                        WHERE it.batch = ? AND it.type = sent.type AND it.record = sent.record
                        """)
                .param(items.stream().map(ImportItem::type).toArray(String[]::new))
                .param(items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .param(items.stream().map(it -> String.valueOf(kept.get(it))).toArray(String[]::new))
                .param(batch)
                .update();
    }

    /** The values were needed only to restore them, and may be personal data. */
    void forgetReplacedValues(UUID batch) {
        jdbc.sql("UPDATE import_item SET replaced = '' WHERE batch = ? AND replaced <> ''")
                .param(batch)
                .update();
    }

    List<KeptItem> kept(UUID batch, int limit) {
        return jdbc.sql(
                        "SELECT type, record, kept FROM import_item WHERE batch = ? AND kept IS NOT NULL ORDER BY position LIMIT ?")
                .params(batch, limit)
                .query(Rows.of(KeptItem.class))
                .list();
    }

    /** Those of the records that belong to an import which was annulled as a whole. */
    public Set<UUID> ofAnnulledImports(Collection<UUID> records) {
        return records.isEmpty()
                ? Set.of()
                : jdbc.sql(
                                "SELECT it.record FROM annulment a JOIN import_item it ON it.batch = a.record WHERE a.type = ? AND it.record = ANY (?)")
                        .param(ImportBatch.TYPE)
                        .param(records.toArray(UUID[]::new))
                        .query((row, n) -> row.getObject(1, UUID.class))
                        .set();
    }
}
