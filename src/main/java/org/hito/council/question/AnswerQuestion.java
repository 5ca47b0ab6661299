package org.hito.council.question;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.council.item.Item;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The director of the initiative answers, once, so that nobody has voted after another answer. */
@Component
public class AnswerQuestion {

    private final QuestionTable table;
    private final RoundAccess access;
    private final Initiatives initiatives;
    private final CurrentActor currentActor;
    private final Trail trail;
    private final Clock clock;

    AnswerQuestion(
            QuestionTable table,
            RoundAccess access,
            Initiatives initiatives,
            CurrentActor currentActor,
            Trail trail,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.initiatives = initiatives;
        this.currentActor = currentActor;
        this.trail = trail;
        this.clock = clock;
    }

    Permission permission(Item item, MemberQuestion question) {
        UUID initiative = item.initiative();
        boolean directs = initiative != null
                && currentActor.person().equals(initiatives.get(initiative).director());
        return Permission.granted()
                .unless(!directs, () -> new NotAllowed("problem.director-answers"))
                .unless(question.answer() != null, () -> StateMoved.slip("problem.question-answered"));
    }

    @Transactional
    public void execute(UUID id, String answer) {
        MemberQuestion question = table.lock(id).orElseThrow(() -> new NotFound("problem.question-not-found"));
        Item item = access.item(question.item());
        permission(item, question).require();
        Instant now = clock.instant();
        table.answer(id, currentActor.person(), now, answer);
        trail.record(AskDirector.entry(item, "council.question-answered", question)
                .with("text", answer)
                .with(AskDirector.AT, now.toString()));
    }
}
