package org.hito.onboarding.workbook;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.organisation.register.Organisations;
import org.springframework.stereotype.Component;

/**
 * Undoes a workbook import by annulling the organisations that it registered. It annuls them one by one rather than in
 * bulk, because only that also removes their annulled pledges and their participation in an annulled initiative.
 */
@Component
class NewOrganisationReversal implements ImportReversal {

    static final String TYPE = "new-organisation";

    private static final String ANNULLABLE = "organisation";

    private final ImportedRecordAnnuller annuller;
    private final Organisations organisations;

    NewOrganisationReversal(ImportedRecordAnnuller annuller, Organisations organisations) {
        this.annuller = annuller;
        this.organisations = organisations;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        return annuller.annul(
                items.stream()
                        .map(it -> ImportItem.created(ANNULLABLE, it.record()))
                        .toList(),
                grounds);
    }

    @Override
    public Optional<Link> link(UUID id) {
        return organisations.known(List.of(id)).stream().findFirst().map(it -> new Link(it.name(), "/actors/" + id));
    }
}
