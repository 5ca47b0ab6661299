package org.hito.organisation.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.springframework.stereotype.Component;

/** Gives other modules the names and ids of the firms among an initiative's participants. */
@Component
class ParticipantFirmNames implements FirmsOfCluster {

    private final ParticipantTable participantTable;

    ParticipantFirmNames(ParticipantTable participantTable) {
        this.participantTable = participantTable;
    }

    @Override
    public List<String> names(UUID initiative) {
        return participantTable.firms(initiative);
    }

    /** Includes former names. If two firms have had the same name, the one that has it today wins. */
    @Override
    public KnownFirms known(UUID initiative) {
        Map<String, UUID> byName = new HashMap<>();
        Map<UUID, UUID> byId = new HashMap<>();
        for (ParticipantTable.FirmName it : participantTable.firmNames(initiative)) {
            byName.put(FirmsOfCluster.normalise(it.name()), it.living());
            byId.put(it.known(), it.living());
        }
        return new KnownFirms(byName, byId);
    }
}
