package org.hito.onboarding.workbook;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.project.register.Projects;
import org.hito.results.indicator.Indicators;
import org.springframework.stereotype.Component;

/**
 * Undoes a workbook import by annulling the initiative that it created. An initiative that still has a project, an indicator
 * or a plan is kept, because annulling it would end them.
 */
@Component
class InitiativeImportReversal implements ImportReversal {

    static final String TYPE = "initiative";

    private final ImportedRecordAnnuller annuller;
    private final Projects projects;
    private final Indicators indicators;
    private final OperatingYearRepository operatingYearRepository;

    InitiativeImportReversal(
            ImportedRecordAnnuller annuller,
            Projects projects,
            Indicators indicators,
            OperatingYearRepository operatingYearRepository) {
        this.annuller = annuller;
        this.projects = projects;
        this.indicators = indicators;
        this.operatingYearRepository = operatingYearRepository;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        UUID id = items.get(0).record();
        boolean used = !projects.names(id).isEmpty()
                || !indicators.all(id).isEmpty()
                || operatingYearRepository.of(id).stream().anyMatch(it -> it.approvedAt() != null || it.goal() != null);
        return used ? Map.of(id, KeptReason.USED) : annuller.annul(items, grounds);
    }

    @Override
    public Optional<String> warning() {
        return Optional.of("past.annuls-initiative");
    }
}
