package org.hito.firms.leaving;

import java.util.List;
import org.hito.firms.leaving.LeavingFirms.LeavingSign;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.Organisations;
import org.springframework.stereotype.Component;

/** Shows at the top of a firm's page why it may leave, to users who can act on that. */
@Component
class LeavingRiskOfFirm implements OrganisationProfileSource {

    private final LeavingFirms leaving;
    private final Organisations organisations;
    private final InitiativeAccess access;

    LeavingRiskOfFirm(LeavingFirms leaving, Organisations organisations, InitiativeAccess access) {
        this.leaving = leaving;
        this.organisations = organisations;
        this.access = access;
    }

    @Override
    public List<String> signs(Organisation organisation) {
        return organisations.initiatives(organisation).stream()
                .filter(it -> access.sight(it) == Sight.TEAM || access.sight(it) == Sight.AUDIT)
                .flatMap(it -> leaving.of(it.id()).stream())
                .filter(it -> it.firm().id().equals(organisation.id()))
                .flatMap(it -> it.reasons().stream())
                .map(LeavingSign::text)
                .distinct()
                .toList();
    }
}
