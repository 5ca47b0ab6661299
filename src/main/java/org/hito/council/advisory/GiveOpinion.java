package org.hito.council.advisory;

import java.util.List;
import java.util.UUID;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records an adviser's personal opinion (Q31). Only the person who was consulted, and who still holds the seat, may answer,
 * no matter who has the task.
 */
@Component
public class GiveOpinion {

    private final OpinionTable table;
    private final Consultations consultations;
    private final OpinionTrail trail;
    private final CurrentActor currentActor;

    GiveOpinion(OpinionTable table, Consultations consultations, OpinionTrail trail, CurrentActor currentActor) {
        this.table = table;
        this.consultations = consultations;
        this.trail = trail;
        this.currentActor = currentActor;
    }

    public Permission permission(OpinionRequest request, OpinionStanding reader) {
        Adviser asked = request.adviser(reader.person()).orElse(null);
        return reader.whileOpen(
                        request,
                        Permission.granted()
                                .unless(asked == null, () -> new NotAllowed("problem.opinion-in-person"))
                                .unless(
                                        asked != null && !reader.seats().contains(asked.seat()),
                                        () -> new NotAllowed("problem.opinion-seat-left")))
                .unless(reader.now().isAfter(request.deadline()), () -> new StateMoved("problem.consultation-over"))
                .unless(asked != null && asked.given() != null, () -> StateMoved.slip("problem.opinion-given"));
    }

    /** Records the opinion from a seat's task. The caller completes the task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID id, UUID seat, Opinion opinion, String grounds) {
        OpinionRequest request = table.lock(id);
        Adviser adviser = request.adviser(currentActor.person())
                .filter(it -> it.seat().equals(seat) && currentActor.get().kind() == Actor.Kind.PERSON)
                .orElseThrow(() -> new NotAllowed("problem.opinion-in-person"));
        OpinionStanding reader = consultations.standing(List.of(request));
        permission(request, reader).require();
        Adviser.Given given = new Adviser.Given(opinion, grounds.strip(), reader.now());
        table.give(id, seat, given);
        trail.given(request, adviser, given);
    }
}
