package org.hito.council.election;

import java.util.List;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.ItemKind;
import org.hito.council.item.Question;
import org.hito.council.round.OpenItem;
import org.hito.council.round.PutToVote;
import org.hito.council.rule.Choice;
import org.hito.council.session.SessionAccess;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Whoever convenes a body asks it to choose among candidates or ways to go: at its next session, where the choice waits for the
 * agenda, or at once in writing, if the rule of the body allows that.
 */
@Component
public class AskToChoose {

    private final Bodies bodies;
    private final SessionAccess access;
    private final OpenItem openItem;
    private final PutToVote putToVote;
    private final CurrentActor currentActor;

    AskToChoose(
            Bodies bodies, SessionAccess access, OpenItem openItem, PutToVote putToVote, CurrentActor currentActor) {
        this.bodies = bodies;
        this.access = access;
        this.openItem = openItem;
        this.putToVote = putToVote;
        this.currentActor = currentActor;
    }

    /**
     * @param inWriting voted on at once and not at a session
     * @param secret nobody learns who votes for whom
     */
    public record Asked(String title, String text, Choice choice, boolean inWriting, boolean secret) {}

    public Permission permission(Body body) {
        return Permission.granted().unless(!access.convenes(body), () -> new NotAllowed("problem.not-convening"));
    }

    /** @return the item */
    @Transactional
    public UUID execute(UUID id, Asked asked) {
        Body body = bodies.get(id);
        permission(body).require();
        if (asked.inWriting() && !body.rule().choicesInWriting()) {
            throw new StateMoved("problem.choice-not-in-writing");
        }
        if (asked.secret() && !body.rule().secretBallot()) {
            throw new StateMoved("problem.secret-not-allowed");
        }
        Question question = new Question(
                id,
                ItemKind.STRATEGIC,
                null,
                null,
                null,
                1,
                asked.title(),
                asked.text(),
                List.of(),
                List.of(),
                submitter(id),
                null,
                asked.choice(),
                asked.secret(),
                !asked.inWriting());
        return asked.inWriting() ? putToVote.execute(question) : openItem.execute(question);
    }

    /** A secretary, who does not vote: whoever submits an item loses the vote on it, and a chair who convenes keeps the own one. */
    private UUID submitter(UUID body) {
        UUID me = currentActor.person();
        List<UUID> free = access.secretaries(body).stream()
                .map(PersonView::id)
                .filter(it -> bodies.seats(body).stream().noneMatch(seat -> seat.heldBy(it) || seat.standsIn(it)))
                .toList();
        return free.contains(me)
                ? me
                : free.stream().findFirst().orElseThrow(() -> new StateMoved("problem.no-secretary"));
    }
}
