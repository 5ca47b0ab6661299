package org.hito.publication.version;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.SharedAuditEvents;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Publishes a submitted version of a public page, or returns it with a remark. The approver is never the person who prepared
 * it.
 */
@Component
public class DecideOnPublicPage {

    private final VersionTable table;
    private final VersionAuditWriter auditLog;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final OutdatedNarrative outdatedNarrative;

    DecideOnPublicPage(
            VersionTable table,
            VersionAuditWriter auditLog,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            Clock clock,
            OutdatedNarrative outdatedNarrative) {
        this.table = table;
        this.auditLog = auditLog;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.clock = clock;
        this.outdatedNarrative = outdatedNarrative;
    }

    /** Publishes the version, replacing the one that was public. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void publish(UUID id) {
        PageVersion it = submitted(id);
        Instant now = clock.instant();
        table.published(it.initiative()).ifPresent(before -> {
            table.updateStatus(before.id(), VersionStatus.REPLACED, null, now, null);
            outdatedNarrative.replaced(before);
        });
        table.updateStatus(id, VersionStatus.PUBLISHED, currentUser.person(), now, null);
        auditLog.record(SharedAuditEvents.PUBLICATION_PUBLISHED, it, now);
        notifyDirector("publication.published", it, "/public/initiatives/" + it.initiative());
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void sendBack(UUID id, String remark) {
        PageVersion it = submitted(id);
        Instant now = clock.instant();
        table.updateStatus(id, VersionStatus.RETURNED, currentUser.person(), now, remark);
        auditLog.returned(it, remark, now);
        notifyDirector("publication.returned", it, "/initiatives/" + it.initiative() + "/publications");
    }

    private PageVersion submitted(UUID id) {
        table.lock(table.get(id).initiative());
        PageVersion it = table.get(id);
        if (it.status() != VersionStatus.TO_APPROVE) {
            throw new StateConflict("problem.publication-is." + it.status());
        }
        if (it.preparedBy().equals(currentUser.person())) {
            throw new NotAllowed("problem.publication-own");
        }
        return it;
    }

    private void notifyDirector(String event, PageVersion it, String path) {
        inAppNotifications.put(
                List.of(InAppNotifications.key("director", it.initiative())),
                event,
                Map.of("number", it.number(), "path", path),
                it.initiative());
    }
}
