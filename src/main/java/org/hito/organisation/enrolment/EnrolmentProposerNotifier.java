package org.hito.organisation.enrolment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Notifies the person who proposed a firm of the decision and its reason in the task list, unless they decided it or have
 * left the team.
 */
@Component
class EnrolmentProposerNotifier {

    private final InAppNotifications inAppNotifications;
    private final Initiatives initiatives;
    private final Team team;
    private final CurrentUser currentUser;

    EnrolmentProposerNotifier(
            InAppNotifications inAppNotifications, Initiatives initiatives, Team team, CurrentUser currentUser) {
        this.inAppNotifications = inAppNotifications;
        this.initiatives = initiatives;
        this.team = team;
        this.currentUser = currentUser;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(EnrolmentDecided event) {
        boolean inTeam =
                team.of(event.initiative()).stream().anyMatch(it -> it.person().equals(event.requestedBy()));
        if (!inTeam || event.requestedBy().equals(currentUser.get().person())) {
            return;
        }
        Map<String, Object> args = new LinkedHashMap<>();
        args.put("firm", event.firm());
        args.put("name", initiatives.get(event.initiative()).name());
        if (event.grounds() != null) {
            args.put("grounds", event.grounds());
        }
        inAppNotifications.put(
                List.of(InAppNotifications.key("person", event.requestedBy())),
                event.enrolled() ? "actor.firm-enrolled" : "actor.enrolment-declined",
                args,
                event.initiative());
    }
}
