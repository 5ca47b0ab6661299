package org.hito.register;

import java.util.UUID;
import org.hito.annulment.AnyRecords;
import org.hito.initiative.TeamAccess;
import org.hito.platform.list.ListedRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reports to list pages which of their records can be corrected and annulled. Only the team and auditors get the links. */
@Component
class ListedRegisters implements ListedRecords {

    private final AnyRecords records;
    private final TeamAccess team;

    ListedRegisters(AnyRecords records, TeamAccess team) {
        this.records = records;
        this.team = team;
    }

    @Override
    public boolean offers(String type, @Nullable UUID initiative) {
        return records.types().stream().anyMatch(it -> it.type().equals(type))
                && (initiative == null || team.readsConfidential(initiative));
    }

    @Override
    public boolean showsAnnulled(String type, UUID initiative) {
        return offers(type, initiative);
    }
}
