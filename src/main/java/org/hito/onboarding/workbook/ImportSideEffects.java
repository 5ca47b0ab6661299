package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the records that an initiative's import creates indirectly, such as organisations and pledges, so that undoing the
 * import covers them too.
 */
@Component
class ImportSideEffects {

    private final JdbcClient jdbc;
    private final ParticipantRegister participants;
    private final Contributions contributions;

    ImportSideEffects(JdbcClient jdbc, ParticipantRegister participants, Contributions contributions) {
        this.jdbc = jdbc;
        this.participants = participants;
        this.contributions = contributions;
    }

    /** The ids of all registered organisations. */
    Set<UUID> organisations() {
        return Set.copyOf(jdbc.sql("SELECT id FROM organisation_view")
                .query((row, n) -> row.getObject(1, UUID.class))
                .list());
    }

    /** The participants and contributors of the initiative that were not registered before. */
    List<ImportItem> organisationsSince(UUID initiative, Set<UUID> before) {
        return participants.of(initiative).stream()
                .map(RegisteredParticipant::organisation)
                .filter(it -> !before.contains(it))
                .distinct()
                .map(it -> ImportItem.created(NewOrganisationReversal.TYPE, it))
                .toList();
    }

    /** The initiative, with the pledges and receipts that its form recorded. */
    List<ImportItem> ofNewInitiative(UUID initiative) {
        List<ImportItem> items =
                new ArrayList<>(List.of(ImportItem.created(InitiativeImportReversal.TYPE, initiative)));
        List<Contribution> pledges = contributions.of(initiative);
        pledges.forEach(it -> items.add(ImportItem.created(Contribution.TYPE, it.id())));
        pledges.stream()
                .flatMap(it -> contributions.movements(it.id()).stream())
                .forEach(it -> items.add(ImportItem.created(LedgerEntry.TYPE, it.id())));
        return items;
    }
}
