package org.hito.operation.outreach;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.register.RecordStore;
import org.hito.register.Register;
import org.springframework.stereotype.Component;

/** Reads an initiative's past and planned communications, for anyone who sees it. */
@Component
public class Communications {

    private final RecordStore<Communication> store;
    private final CommunicationPlan plan;
    private final InitiativeAccess access;

    Communications(Register<Communication> register, CommunicationPlan plan, InitiativeAccess access) {
        this.store = register.store();
        this.plan = plan;
        this.access = access;
    }

    /** The latest first. */
    public List<Communication> of(UUID initiative) {
        return store.where(
                "it.initiative = ? ORDER BY it.on_day DESC, it.recorded_at DESC",
                access.visible(initiative).id());
    }

    public List<PlannedCommunication> planned(UUID initiative) {
        return plan.next(initiative, of(initiative));
    }
}
