package org.hito.creation.dossier;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.creation.phase.FormTitles;
import org.springframework.stereotype.Component;

/**
 * Declares the live table (a flat table for Excel and Power BI) of the forms filled in during an initiative's four creation
 * phases, each in its latest version.
 */
@Component
class DossierLiveTable implements RecordDeclaration {

    private final FormTitles titles;

    DossierLiveTable(FormTitles titles) {
        this.titles = titles;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("dossier-form")
                .readableBy(ReadRule.TEAM)
                .liveTable(table()));
    }

    private LiveTable table() {
        return LiveTable.of("dossier-forms", """
                        (SELECT *, upper(substring(coalesce(part_of, process) from '^phase-(.*)')) AS phase FROM inbox_entry_view) it
                        """, "/initiatives/{it.initiative}/dossier?phase={it.phase}#{it.form}")
                .where("""
                        it.phase IN ('MOBILISATION', 'STRATEGY', 'STRUCTURING', 'IMPLEMENTATION') AND it.id = (
                          SELECT e.id FROM inbox_entry_view e WHERE e.initiative = it.initiative AND e.form = it.form
                            AND coalesce(e.part_of, e.process) = coalesce(it.part_of, it.process) ORDER BY e.at DESC, e.id LIMIT 1)
                        """)
                .files("it.data")
                .initiative("it.initiative")
                .text("name", "concat(it.deployment, ' ', it.form)", this::title)
                .code("phase", "it.phase", "Phase")
                .text("form", "it.form")
                .time("submittedAt", "it.at");
    }

    private String title(String deploymentAndForm) {
        String[] parts = deploymentAndForm.split(" ", 2);
        return titles.schema(parts[0], parts[1]).title();
    }
}
