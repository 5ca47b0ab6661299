package org.hito.council.question;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.council.item.Item;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundAct;
import org.hito.council.round.RoundStanding;
import org.hito.council.round.RoundStandings;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Whoever may vote on an item of an initiative asks its director about it: while the vote is open, or while the item waits for one. */
@Component
public class AskDirector implements RoundAct {

    private final RoundAccess access;
    private final RoundStandings standings;
    private final QuestionTable table;
    private final Trail trail;

    AskDirector(RoundAccess access, RoundStandings standings, QuestionTable table, Trail trail) {
        this.access = access;
        this.standings = standings;
        this.table = table;
        this.trail = trail;
    }

    @Override
    public String name() {
        return "ask";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return reader.beforeVoting(round)
                .unless(round.item().initiative() == null, () -> new StateMoved("problem.nobody-answers"));
    }

    @Transactional
    public UUID execute(UUID id, String text) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        Item item = round.item();
        MemberQuestion question =
                new MemberQuestion(UUID.randomUUID(), item.id(), reader.person(), reader.now(), text, null, null, null);
        table.add(question);
        trail.record(entry(item, "council.question-asked", question)
                .with("text", text)
                .with(AT, question.askedAt().toString()));
        return question.id();
    }

    /** When it was asked or answered. */
    static final String AT = "saidAt";

    static TrailEntry entry(Item item, String event, MemberQuestion question) {
        UUID initiative = item.initiative();
        return TrailEntry.of(initiative == null ? AuditStream.body(item.body()) : AuditStream.initiative(initiative), event)
                .with("item", item.id().toString())
                .with("title", item.title())
                .with("question", question.id().toString());
    }
}
