package org.hito.creation.phase;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Notifies the director and the chair that a phase has passed its planned date, once per date. It blocks nothing. */
@Component
public class NotifyDelay {

    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final JdbcClient jdbc;
    private final AuditLog auditLog;

    NotifyDelay(Initiatives initiatives, InAppNotifications inAppNotifications, JdbcClient jdbc, AuditLog auditLog) {
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.jdbc = jdbc;
        this.auditLog = auditLog;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, Phase phase) {
        Initiative initiative = initiatives.get(id);
        LocalDate planned = initiative.milestone(phase).planned();
        if (!first(id, phase, planned)) {
            return;
        }
        List<String> readers = new ArrayList<>(List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), id)));
        if (initiative.body() != null) {
            readers.add(InAppNotifications.key("chair", initiative.body()));
        }
        inAppNotifications.put(
                readers,
                SharedAuditEvents.INITIATIVE_DELAYED,
                Map.of("name", initiative.name(), "milestone", phase.milestone(), "planned", planned.toString()),
                id);
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_DELAYED)
                .with("milestone", phase.milestone())
                .with("planned", planned.toString()));
    }

    /** Withdraws the notification, because the milestone was submitted or turns out to have been reached earlier. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void submitted(UUID id, Phase phase) {
        inAppNotifications.withdraw(SharedAuditEvents.INITIATIVE_DELAYED, id, Map.of("milestone", phase.milestone()));
    }

    private boolean first(UUID initiative, Phase phase, LocalDate planned) {
        return jdbc.sql(
                                "INSERT INTO creation_delay (initiative, phase, planned) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                        .params(initiative, phase.name(), planned)
                        .update()
                == 1;
    }
}
