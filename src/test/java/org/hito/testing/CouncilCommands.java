package org.hito.testing;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.ReasonRequest;
import org.hito.command.Target;
import org.hito.council.body.AddBody;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.ChangeRule;
import org.hito.council.body.EndSubstitute;
import org.hito.council.body.FirmPost;
import org.hito.council.body.GiveSeat;
import org.hito.council.body.GiveSubstitute;
import org.hito.council.body.Position;
import org.hito.council.body.RuleVersion;
import org.hito.council.body.Seat;
import org.hito.council.body.Sector;
import org.hito.council.body.VacateSeat;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.ExtendCondition;
import org.hito.council.condition.ProposeConditionMotion;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.AdjournRound;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.lifecycle.ResumeRound;
import org.hito.council.round.matter.ReopenDecision;
import org.hito.council.round.recusal.RecusalRequest;
import org.hito.council.round.recusal.RecusalRulingRequest;
import org.hito.council.round.recusal.Recuse;
import org.hito.council.round.recusal.RuleOnRecusal;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A test helper that runs the commands on councils, their votes and the conditions of their approvals. It acts as the
 * current user and takes typed arguments.
 */
@TestComponent
public class CouncilCommands {

    private final Commands commands;
    private final Bodies bodies;
    private final RoundList rounds;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;
    private final ConditionList conditions;

    CouncilCommands(
            Commands commands,
            Bodies bodies,
            RoundList rounds,
            CurrentUser currentUser,
            JdbcClient jdbc,
            ConditionList conditions) {
        this.commands = commands;
        this.bodies = bodies;
        this.rounds = rounds;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
        this.conditions = conditions;
    }

    public UUID addBody(BodyKind kind, String name, CouncilRule rule, @Nullable UUID initiative) {
        return commands.run(AddBody.class, Target.NONE, new AddBody.NewBody(kind, name, rule, initiative))
                .id();
    }

    public UUID addSeat(UUID body, Position position, String institution, Sector sector) {
        commands.run(AddSeat.class, Target.of(body), new AddSeat.NewSeat(position, institution, sector));
        List<Seat> seats = bodies.seats(body);
        return seats.get(seats.size() - 1).id();
    }

    public void giveSeat(UUID seat, UUID holder, LocalDate since) {
        giveSeat(seat, holder, since, null);
    }

    public void giveSeat(UUID seat, UUID holder, LocalDate since, @Nullable FirmPost post) {
        commands.run(GiveSeat.class, seat(seat), new GiveSeat.Holder(username(holder), since, post, null));
    }

    public void vacate(UUID seat) {
        commands.run(VacateSeat.class, seat(seat));
    }

    public void giveSubstitute(UUID seat, UUID person, LocalDate since, @Nullable LocalDate until) {
        commands.run(GiveSubstitute.class, seat(seat), new GiveSubstitute.Substitute(username(person), since, until));
    }

    public void endSubstitute(UUID seat) {
        commands.run(EndSubstitute.class, seat(seat));
    }

    public RuleVersion changeRule(UUID body, CouncilRule rule) {
        return changeRule(body, rule, null);
    }

    public RuleVersion changeRule(UUID body, CouncilRule rule, @Nullable LocalDate from) {
        return commands.run(ChangeRule.class, Target.of(body), new ChangeRule.NewRule(rule, from));
    }

    public void adjourn(UUID round, String grounds, @Nullable LocalDate until) {
        commands.run(
                AdjournRound.class, Target.of(round), ReasonAndDateRequest.of(grounds, Objects.toString(until, null)));
    }

    public void resume(UUID round) {
        commands.run(ResumeRound.class, Target.of(round));
    }

    public CloseRound.Ended close(UUID round, @Nullable String grounds) {
        commands.run(CloseRound.class, Target.of(round), ReasonRequest.of(grounds));
        return CloseRound.ended(rounds.get(round));
    }

    /** Returns the id of the new item. */
    public UUID reopen(UUID round, String grounds) {
        return commands.run(ReopenDecision.class, Target.of(round), ReasonRequest.of(grounds))
                .item()
                .id();
    }

    public void recuse(UUID round, String grounds) {
        commands.run(Recuse.class, Target.of(round), new RecusalRequest(grounds, null, null));
    }

    /** Returns the id of the claim. */
    public UUID claim(UUID round, UUID seat, String grounds) {
        commands.run(Recuse.class, Target.of(round), new RecusalRequest(grounds, seat.toString(), null));
        return rounds.get(round).roll().stream()
                .filter(it -> it.seat().equals(seat))
                .flatMap(it -> it.claims().stream())
                .filter(it -> it.open() && it.claimedBy().equals(currentUser.person()))
                .findFirst()
                .orElseThrow()
                .id();
    }

    public void rule(UUID round, UUID claim, boolean upheld, String reasons) {
        commands.run(
                RuleOnRecusal.class,
                Target.of(round).with("claim", claim),
                new RecusalRulingRequest(upheld ? "UPHELD" : "DISMISSED", reasons, null));
    }

    public void extend(UUID condition, LocalDate until, String grounds) {
        commands.run(ExtendCondition.class, Target.of(condition), ReasonAndDateRequest.of(grounds, until.toString()));
    }

    /** Returns the id of the new item. */
    public UUID askBody(UUID condition, @Nullable LocalDate until, String grounds) {
        commands.run(
                ProposeConditionMotion.class,
                Target.of(condition),
                ReasonAndDateRequest.of(grounds, Objects.toString(until, null)));
        return Objects.requireNonNull(conditions.ofTask(condition).motion());
    }

    private Target seat(UUID seat) {
        UUID body = jdbc.sql("SELECT body FROM council_seat WHERE id = ?")
                .param(seat)
                .query(UUID.class)
                .single();
        return Target.of(body).with("seat", seat);
    }

    private String username(UUID person) {
        return jdbc.sql("SELECT username FROM person WHERE id = ?")
                .param(person)
                .query(String.class)
                .single();
    }
}
