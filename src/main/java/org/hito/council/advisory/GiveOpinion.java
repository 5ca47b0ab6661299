package org.hito.council.advisory;

import java.util.List;
import java.util.UUID;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records an adviser's personal opinion on a question put to an advisory council. Only the person who was consulted,
 * and who still holds the seat, may answer, no matter who has the task.
 */
@Component
public class GiveOpinion {

    private final OpinionTable table;
    private final Consultations consultations;
    private final OpinionAuditWriter auditLog;
    private final CurrentUser currentUser;

    GiveOpinion(OpinionTable table, Consultations consultations, OpinionAuditWriter auditLog, CurrentUser currentUser) {
        this.table = table;
        this.consultations = consultations;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
    }

    public Permission permission(OpinionRequest request, ConsultationViewer reader) {
        Adviser askedAdviser = request.adviser(reader.person()).orElse(null);
        return reader.whileOpen(
                        request,
                        Permission.granted()
                                .unless(askedAdviser == null, () -> new NotAllowed("problem.opinion-in-person"))
                                .unless(
                                        askedAdviser != null && !reader.seats().contains(askedAdviser.seat()),
                                        () -> new NotAllowed("problem.opinion-seat-left")))
                .unless(reader.now().isAfter(request.deadline()), () -> new StateConflict("problem.consultation-over"))
                .unless(
                        askedAdviser != null && askedAdviser.given() != null,
                        () -> StateConflict.harmless("problem.opinion-given"));
    }

    /** Records the opinion from a seat's task. The caller completes the task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID id, UUID seat, Opinion opinion, String grounds) {
        OpinionRequest request = table.lock(id);
        Adviser adviser = request.adviser(currentUser.person())
                .filter(it -> it.seat().equals(seat) && currentUser.get().kind() == ActingUser.Kind.PERSON)
                .orElseThrow(() -> new NotAllowed("problem.opinion-in-person"));
        ConsultationViewer reader = consultations.viewer(List.of(request));
        permission(request, reader).require();
        Adviser.Answer answer = new Adviser.Answer(opinion, grounds.strip(), reader.now());
        table.give(id, seat, answer);
        auditLog.given(request, adviser, answer);
    }
}
