package org.hito.council.session.officer;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.hito.council.body.Bodies;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionTable;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.account.PeopleRegister;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.team.TeamChanged;
import org.hito.platform.ListenerOrder;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Removes the secretary from a convened session when that person leaves the team or loses the role. The chair names another
 * when the session begins.
 */
@Component
class DepartedSecretaryListener {

    private final SessionTable table;
    private final SessionAccess access;
    private final SessionProcess process;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final People people;
    private final InAppNotifications inAppNotifications;

    DepartedSecretaryListener(
            SessionTable table,
            SessionAccess access,
            SessionProcess process,
            Bodies bodies,
            Initiatives initiatives,
            People people,
            InAppNotifications inAppNotifications) {
        this.table = table;
        this.access = access;
        this.process = process;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    void on(TeamChanged change) {
        if (!change.joined()) {
            Initiative initiative = initiatives.get(change.initiative());
            release(
                    change.person(),
                    (person, session) -> (session.body().equals(initiative.body())
                                    || session.body().equals(initiative.advisoryBody()))
                            && !access.servedBy(person).contains(session.body()));
        }
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    void on(PeopleRegister.RolesChanged changed) {
        release(changed.person(), (person, session) -> !access.takesMinutes(person, session));
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    void on(PeopleRegister.AccessClosed closed) {
        release(closed.person(), (person, session) -> true);
    }

    private void release(UUID id, BiPredicate<PersonView, Session> lost) {
        for (Session session : table.lockConvenedWithSecretary(id)) {
            if (lost.test(people.find(id).orElseThrow(), session)) {
                table.markSecretaryLeft(session.id());
                process.secretaryLeft(session);
                inAppNotifications.put(
                        List.of(InAppNotifications.key("chair", session.body())),
                        "council.session-without-secretary",
                        Map.of("body", bodies.get(session.body()).name(), "path", "/sessions/" + session.id()),
                        null);
            }
        }
    }
}
