package org.hito.register;

import java.util.UUID;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.initiative.TeamAccess;
import org.hito.platform.list.ListedRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides whether a list page shows links to correct and annul its records. Only the initiative's team and auditors get them. */
@Component
class RegisterListLinks implements ListedRecords {

    private final AnnullableRecordLoader records;
    private final TeamAccess team;

    RegisterListLinks(AnnullableRecordLoader records, TeamAccess team) {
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
