package org.hito.council.decision;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The body's chair or the initiative's secretary plans the review of a decision, or records that it has been reviewed. If the
 * review is due today, the notifications go out at once. The decision itself does not change.
 */
@CommandRoute(
        name = "review-decision",
        summary = "Plan the review of a decision or, without a date, record that it has been reviewed",
        page = "/decisions/{id}/review",
        operation = "decision_review",
        optionalBody = true,
        may = "review",
        notice = "council.review.planned")
@LocksInitiative(RoundAccess.INITIATIVE)
public class ReviewDecision
        implements InputCommand<DecisionContext, DecisionReviewRequest, ReviewDecision.Reviewed>,
                SubjectLoader<DecisionContext> {

    private final DecisionRegister register;
    private final Bodies bodies;
    private final Team team;
    private final DecisionReviewReminders reviews;
    private final CommunityCalendar calendar;
    private final DecisionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;
    private final Clock clock;

    ReviewDecision(
            DecisionRegister register,
            Bodies bodies,
            Team team,
            DecisionReviewReminders reviews,
            CommunityCalendar calendar,
            DecisionAuditWriter auditLog,
            CurrentUser currentUser,
            JdbcClient jdbc,
            Clock clock) {
        this.register = register;
        this.bodies = bodies;
        this.team = team;
        this.reviews = reviews;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Loads the current user's roles for these decisions. */
    public DecisionReviewerRoles reviewer(Collection<Decision> decisions) {
        UUID person = currentUser.person();
        return new DecisionReviewerRoles(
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

    /** @param planned false if the review is over and no other is planned */
    public record Reviewed(UUID decision, boolean planned) {}

    @Override
    public DecisionContext find(Target target) {
        Decision decision = visible(target);
        return new DecisionContext(decision, reviewer(List.of(decision)));
    }

    private Decision visible(Target target) {
        return register.visible(target.id("problem.decision-not-found"));
    }

    @Override
    public String page(DecisionContext context) {
        return "/decisions/" + context.decision().id();
    }

    @Override
    public Permission permission(DecisionContext context) {
        Decision decision = context.decision();
        return Permission.granted()
                .unless(decision.papersClosed(), () -> new NotAllowed("problem.recused"))
                .unless(
                        !context.reviewer().mayReview(decision),
                        () -> new NotAllowed("problem.neither-chair-nor-secretary"));
    }

    @Override
    public Permission precondition(DecisionContext context) {
        return Permission.granted()
                .unless(context.decision().superseded(), () -> new StateConflict("problem.decision-superseded"));
    }

    @Override
    public Reviewed execute(DecisionContext context, DecisionReviewRequest input, InputCheck check) {
        LocalDate due = check.optionalDay("date", input.date());
        String grounds = check.grounds(input.grounds());
        check.validate();
        Decision decision = context.decision();
        UUID round = decision.id();
        if (due == null && (decision.review() == null || decision.review().due() == null)) {
            throw new StateConflict("problem.no-review-planned");
        }
        jdbc.sql("""
                        INSERT INTO council_review (round, due, grounds, set_by, set_at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (round) DO UPDATE SET due = EXCLUDED.due, grounds = EXCLUDED.grounds,
                          set_by = EXCLUDED.set_by, set_at = EXCLUDED.set_at
                        """)
                .param(round)
                .param(due)
                .param(grounds)
                .param(currentUser.person())
                .param(Timestamp.from(clock.instant()))
                .update();
        auditLog.reviewed(decision, due, grounds);
        if (due == null) {
            reviews.withdrawReminder(round);
        } else if (!due.isAfter(calendar.today())) {
            reviews.sendReminders();
        }
        return new Reviewed(round, due != null);
    }

    @Override
    public Redirect redirect(DecisionContext context, Reviewed result, Redirect standard) {
        return result.planned() ? standard : standard.notice("council.review.done");
    }
}
