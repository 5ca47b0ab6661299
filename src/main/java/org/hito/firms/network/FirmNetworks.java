package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.NotFound;
import org.hito.platform.past.Past;
import org.springframework.stereotype.Component;

/** Networks as whoever sees their initiative reads them. */
@Component
public class FirmNetworks {

    static final String UNKNOWN = "problem.firm-network-not-found";

    private final FirmNetworkTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Past past;

    FirmNetworks(FirmNetworkTable table, Initiatives initiatives, InitiativeAccess access, TeamAccess team, Past past) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.past = past;
    }

    /** Newest first. */
    public List<FirmNetwork> of(UUID initiative) {
        access.visible(initiative);
        return table.of(initiative);
    }

    /** Those of a firm that the acting person sees. */
    List<FirmNetwork> ofFirm(UUID organisation) {
        return table.ofFirm(organisation).stream()
                .filter(it -> access.seesMoreThanName(initiatives.get(it.initiative())))
                .toList();
    }

    /** All of a firm, for the firm itself. */
    List<FirmNetwork> allOfFirm(UUID organisation) {
        return table.ofFirm(organisation);
    }

    /** For those who do not see its initiative it does not exist. */
    public FirmNetwork get(UUID id) {
        return past.there("business_network", id, () -> known(id));
    }

    private FirmNetwork known(UUID id) {
        FirmNetwork network = table.find(id).orElseThrow(() -> new NotFound(UNKNOWN));
        team.mustSee(network.initiative(), UNKNOWN);
        return network;
    }

    /** The same for somebody who records something about it. */
    FirmNetwork recorded(UUID id) {
        FirmNetwork network = get(id);
        team.mustRecord(network.initiative());
        return network;
    }

    /** Whether the acting person records what networks do there. */
    public boolean records(UUID initiative) {
        return team.permission(initiative).isGranted();
    }

    static FormOption option(FirmNetwork.Member it) {
        return new FormOption(it.firm().id().toString(), it.firm().name());
    }
}
