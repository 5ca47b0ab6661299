package org.hito.organisation.correction;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.register.Organisations;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tracks and undoes an import's changes to the directory of organisations. Undoing works in batches: it annuls the
 * organisations that the import created and restores the values that it replaced.
 */
@Component
public class ImportedOrganisations implements ImportReversal {

    record Change(Organisation before, Organisation after) {}

    /** The first change that was logged holds the data as it was imported. */
    private static final String EDITED = """
            SELECT o.id FROM organisation o JOIN (
              SELECT DISTINCT ON (1) data ->> 'organisation' AS id, data -> 'facts' -> 'before' AS facts FROM (
                SELECT e.seq, audit_readable(v.data)::jsonb AS data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                WHERE e.stream = :stream AND e.event = 'actor.organisation-changed' OFFSET 0) changes
              ORDER BY 1, seq) imported ON imported.id = o.id::text
            WHERE o.id = ANY (:ids) AND imported.facts <> jsonb_build_object('name', name, 'taxId', tax_id, 'kind', kind,
              'size', size, 'chainLinks', to_jsonb(chain_links), 'anchor', anchor, 'constituted', constituted,
              'municipality', municipality)
            """;

    private static final String MERGED_OR_CLASSIFIED = """
            SELECT id FROM organisation WHERE id = ANY (:ids) AND merged_into IS NOT NULL
            UNION SELECT merged_into FROM organisation WHERE merged_into = ANY (:ids)
            UNION SELECT id FROM organisation_activity WHERE id = ANY (:ids) AND main_code || other_codes <> ''
            """;

    private final Organisations organisations;
    private final OrganisationBatches batches;
    private final OrganisationRows rows;
    private final ImportedOrganisationUses uses;
    private final Annulments annulments;
    private final ImportProgress progress;
    private final MessageSource texts;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    ImportedOrganisations(
            Organisations organisations,
            OrganisationBatches batches,
            OrganisationRows rows,
            ImportedOrganisationUses uses,
            Annulments annulments,
            ImportProgress progress,
            MessageSource texts,
            JdbcClient jdbc,
            JsonMapper json) {
        this.organisations = organisations;
        this.batches = batches;
        this.rows = rows;
        this.uses = uses;
        this.annulments = annulments;
        this.progress = progress;
        this.texts = texts;
        this.jdbc = jdbc;
        this.json = json;
    }

    public ImportItem created(Organisation organisation) {
        return ImportItem.created(type(), organisation.id());
    }

    /** Changes a registered organisation, and returns the item that restores it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportItem correct(Organisation before, Organisation after) {
        batches.correct(before, after);
        return new ImportItem(type(), before.id(), json.writeValueAsString(new Change(before, after)));
    }

    @Override
    public String type() {
        return Organisations.AMENDABLE.name();
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        batches.lock();
        List<UUID> created = items.stream()
                .filter(it -> it.replaced() == null)
                .map(ImportItem::record)
                .toList();
        Map<UUID, KeptReason> kept = new HashMap<>();
        if (!created.isEmpty()) {
            jdbc.sql(EDITED)
                    .param("stream", AuditStream.SYSTEM.name())
                    .param("ids", created.toArray(UUID[]::new))
                    .query(UUID.class)
                    .list()
                    .forEach(it -> kept.put(it, KeptReason.CHANGED));
        }
        try (ImportProgress.Task task =
                progress.track(Message.of("actor.import.annulling").in(texts))) {
            task.expect(items.size());
            task.inBatches(items.stream().filter(it -> it.replaced() != null).toList(), some -> restore(some, kept));
            task.inBatches(created, some -> annul(some, grounds, kept));
        }
        return kept;
    }

    private void restore(List<ImportItem> items, Map<UUID, KeptReason> kept) {
        Map<UUID, Organisation> stored =
                batches.current(items.stream().map(ImportItem::record).toList());
        for (ImportItem item : items) {
            Organisation now = stored.get(item.record());
            Change change = json.readValue(item.replaced(), Change.class);
            if (change.after().equals(now)) {
                batches.correct(change.after(), change.before());
            } else if (now != null && !change.before().equals(now)) {
                kept.put(item.record(), KeptReason.CHANGED);
            }
        }
    }

    private void annul(List<UUID> created, String grounds, Map<UUID, KeptReason> kept) {
        UUID[] ids = created.toArray(UUID[]::new);
        rows.lock(ids);
        jdbc.sql(MERGED_OR_CLASSIFIED)
                .param("ids", ids)
                .query(UUID.class)
                .list()
                .forEach(it -> kept.put(it, KeptReason.CHANGED));
        uses.used(ids).forEach(it -> kept.putIfAbsent(it, KeptReason.USED));
        Map<UUID, AuditEntry> entries = new LinkedHashMap<>();
        organisations
                .known(created.stream().filter(it -> !kept.containsKey(it)).toList())
                .forEach(it -> entries.put(it.id(), OrganisationCorrections.annulled(it)));
        rows.delete(entries.keySet().toArray(UUID[]::new));
        annulments.addAll(type(), entries, grounds);
    }
}
