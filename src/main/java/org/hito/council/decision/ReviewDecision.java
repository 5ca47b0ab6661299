package org.hito.council.decision;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Whoever chairs the body today, or the secretary of the initiative, says with grounds when a decision is to be looked at
 * again, or that it was. Where that is today, its readers are told at once. The decision itself stays as it is: only a new one
 * takes its place.
 */
@Component
public class ReviewDecision {

    private final DecisionRegister register;
    private final Bodies bodies;
    private final Team team;
    private final DueReviews reviews;
    private final CommunityCalendar calendar;
    private final DecisionTrail trail;
    private final CurrentActor currentActor;
    private final JdbcClient jdbc;
    private final Clock clock;

    ReviewDecision(
            DecisionRegister register,
            Bodies bodies,
            Team team,
            DueReviews reviews,
            CommunityCalendar calendar,
            DecisionTrail trail,
            CurrentActor currentActor,
            JdbcClient jdbc,
            Clock clock) {
        this.register = register;
        this.bodies = bodies;
        this.team = team;
        this.reviews = reviews;
        this.calendar = calendar;
        this.trail = trail;
        this.currentActor = currentActor;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** What the acting person is to these decisions now. */
    public Reviewer reviewer(Collection<Decision> decisions) {
        UUID person = currentActor.person();
        return new Reviewer(
                bodies.chairedBy(person),
                team
                        .membershipsOf(
                                person,
                                decisions.stream()
                                        .flatMap(it -> Stream.ofNullable(it.initiative()))
                                        .map(Decision.About::id)
                                        .collect(Collectors.toSet()))
                        .stream()
                        .filter(it -> it.role() == TeamRole.SECRETARY)
                        .map(Team.Member::initiative)
                        .collect(Collectors.toSet()));
    }

    public Permission permission(Decision decision, Reviewer reader) {
        return Permission.granted()
                .unless(decision.papersClosed(), () -> new NotAllowed("problem.recused"))
                .unless(!reader.answersFor(decision), () -> new NotAllowed("problem.neither-chair-nor-secretary"))
                .unless(decision.superseded(), () -> new StateMoved("problem.decision-superseded"));
    }

    /** @param due null where it was looked at and no further day is planned */
    @Transactional
    public void execute(UUID round, @Nullable LocalDate due, String grounds) {
        register.visible(round);
        jdbc.sql("SELECT id FROM council_round WHERE id = ? FOR UPDATE")
                .param(round)
                .query(UUID.class)
                .single();
        Decision decision = register.visible(round);
        permission(decision, reviewer(List.of(decision)))
                .unless(
                        due == null
                                && (decision.review() == null
                                        || decision.review().due() == null),
                        () -> new StateMoved("problem.no-review-planned"))
                .require();
        jdbc.sql(
                        """
                        INSERT INTO council_review (round, due, grounds, set_by, set_at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (round) DO UPDATE SET due = EXCLUDED.due, grounds = EXCLUDED.grounds,
                          set_by = EXCLUDED.set_by, set_at = EXCLUDED.set_at
                        """)
                .param(round)
                .param(due)
                .param(grounds)
                .param(currentActor.person())
                .param(Timestamp.from(clock.instant()))
                .update();
        trail.reviewed(decision, due, grounds);
        if (due == null) {
            reviews.over(round);
        } else if (!due.isAfter(calendar.today())) {
            reviews.tell();
        }
    }
}
