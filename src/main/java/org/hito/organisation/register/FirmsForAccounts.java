package org.hito.organisation.register;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.FirmNames;
import org.hito.platform.colombia.TaxId;
import org.springframework.stereotype.Component;

/** Finds organisations by tax id or name when an account is created for a firm. */
@Component
class FirmsForAccounts implements FirmNames {

    private final OrganisationTable table;

    FirmsForAccounts(OrganisationTable table) {
        this.table = table;
    }

    @Override
    public Optional<Firm> find(String typed) {
        return TaxId.read(typed)
                .filter(TaxId.Typed::hasValidCheckDigit)
                .map(TaxId.Typed::taxId)
                .flatMap(table::byTaxId)
                .or(() -> table.byName(ClusterParticipant.normalised(typed)))
                .map(it -> new Firm(it.id(), it.name()));
    }

    @Override
    public Map<UUID, String> names(Collection<UUID> ids) {
        return table.names(ids);
    }
}
