package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormOption;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/** Finds the networks that the current user may see. */
@Component
@LocksInitiative(FirmNetworkTable.INITIATIVE)
public class FirmNetworks implements SubjectLoader<FirmNetwork> {

    static final String UNKNOWN = "problem.firm-network-not-found";

    private final FirmNetworkTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final AsOfReader asOfReader;

    FirmNetworks(
            FirmNetworkTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            TeamAccess team,
            AsOfReader asOfReader) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.asOfReader = asOfReader;
    }

    /** Newest first. */
    public List<FirmNetwork> of(UUID initiative) {
        access.visible(initiative);
        return table.of(initiative);
    }

    /** Returns the firm's networks that the current user may see. */
    List<FirmNetwork> ofFirm(UUID organisation) {
        return table.ofFirm(organisation).stream()
                .filter(it -> access.seesMoreThanName(initiatives.get(it.initiative())))
                .toList();
    }

    /** Returns all networks of a firm, for its own view. */
    List<FirmNetwork> allOfFirm(UUID organisation) {
        return table.ofFirm(organisation);
    }

    /** Users who may not see its initiative get "not found". */
    public FirmNetwork get(UUID id) {
        return asOfReader.readExisting("business_network", id, () -> known(id));
    }

    private FirmNetwork known(UUID id) {
        FirmNetwork network = table.find(id).orElseThrow(() -> new NotFound(UNKNOWN));
        team.requireVisible(network.initiative(), UNKNOWN);
        return network;
    }

    @Override
    public FirmNetwork find(Target target) {
        return get(target.id(UNKNOWN));
    }

    @Override
    public FirmNetwork lock(Target target) {
        FirmNetwork network = table.lock(target.id(UNKNOWN)).orElseThrow(() -> new NotFound(UNKNOWN));
        team.requireVisible(network.initiative(), UNKNOWN);
        return network;
    }

    @Override
    public String page(FirmNetwork network) {
        return "/networks/" + network.id();
    }

    @Override
    public String title(FirmNetwork network) {
        return network.name();
    }

    @Override
    public UUID initiative(FirmNetwork network) {
        return network.initiative();
    }

    static FormOption option(FirmNetwork.Member it) {
        return new FormOption(it.firm().id().toString(), it.firm().name());
    }
}
