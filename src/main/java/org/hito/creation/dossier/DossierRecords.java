package org.hito.creation.dossier;

import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the retention, attached files and integrity warnings of dossiers (the form answers that an initiative
 * submits for a phase). The page of the council's vote warns if the dossier or its answers differ from the audit log.
 */
@Component
class DossierRecords implements RecordDeclaration {

    private static final PagePath ROUND = new PagePath("/rounds/{id}");
    private static final String DOSSIER = "dossier";

    private static final String ANSWERS = "SELECT data FROM inbox_entry WHERE initiative = CAST(:id AS uuid)";

    /** The current answers of the requested phase, and its dossiers as they were submitted. */
    private static final String OF_PHASE = """
            SELECT data FROM inbox_entry WHERE initiative = CAST(:id AS uuid) AND business_key = :id
              AND (:phase = '' OR process = 'phase-' || lower(:phase) OR process NOT LIKE 'phase-%')
            UNION ALL SELECT content FROM creation_dossier WHERE initiative = CAST(:id AS uuid) AND upper(:phase) IN ('', phase)
            """;

    private static final String PLACES = """
            SELECT 2, '/initiatives/' || :id || '/dossier'
              || coalesce('?phase=' || upper(substring(coalesce(part_of, process) from '^phase-(mobilisation|strategy|structuring|implementation)$')), ''), data
            FROM inbox_entry WHERE initiative = :id AND business_key = CAST(:id AS text)
            """;

    private final JdbcClient jdbc;

    DossierRecords(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("dossier", "creation_dossier")
                .comparedAs("dossier")
                .retainedAs(DECISIONS)
                .files(PageFiles.onPage("/initiatives/{id}/dossier", OF_PHASE))
                .files(PageFiles.onPage("/initiatives/{id}/dossier/print", OF_PHASE))
                .files(PageFiles.onPage("/initiatives/{id}/dossier/{form}/correction", ANSWERS + " AND form = :form"))
                .files(PageFiles.onPage("/initiatives/{id}/map", ANSWERS + " AND form = 'map-cluster'"))
                .files(PageFiles.places(PLACES))
                .shownOn(PageContent.attached("/rounds/{id}", "dossier"))
                .shownOn(PageContent.attached("/opinions/{id}", "dossier"))
                .shownOn(this::summary));
    }

    private record Voted(UUID initiative, Phase phase) {}

    private Optional<DisplayedRecords> summary(String page) {
        return ROUND.thing(page)
                .flatMap(round -> jdbc.sql("""
                                SELECT d.initiative, d.phase FROM creation_dossier d JOIN council_round r ON r.item = d.item
                                WHERE r.id = ? LIMIT 1
                                """).param(round).query(Voted.class).optional())
                .map(it -> new DisplayedRecords(
                        AuditStream.initiative(it.initiative), Set.of("answer", DOSSIER), differs -> of(it, differs)));
    }

    /** Steps are looked up only if there is a difference. */
    private boolean of(Voted it, Difference differs) {
        if (differs.kind().equals(DOSSIER)) {
            return it.phase.milestone().equals(differs.ids().get("milestone"));
        }
        Set<String> processes = new HashSet<>(Set.of(PhaseModels.process(it.phase)));
        if (it.phase == Phase.IMPLEMENTATION) {
            processes.add(PhaseModels.LIFECYCLE);
        }
        return jdbc.sql(
                        "SELECT EXISTS (SELECT 1 FROM inbox_task WHERE id = ? AND coalesce(part_of, process) = ANY (?))")
                .params(differs.ids().getOrDefault("task", ""), processes.toArray(String[]::new))
                .query(Boolean.class)
                .single();
    }
}
