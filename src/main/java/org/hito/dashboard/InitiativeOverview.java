package org.hito.dashboard;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.dashboard.next.NextSteps;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.ParticipantCount;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads an initiative's overview: the next steps and who has them, and the decisions with their conditions. */
@Component
public class InitiativeOverview {

    private static final int DECISIONS = 5;

    /**
     * @param documents null for councils and advisers, because the files of drafts count too
     * @param days since the running phase began, or null where none runs
     */
    public record Metrics(
            long actors,
            @Nullable Integer documents,
            @Nullable Integer days) {}

    /**
     * @param steps null for users who may not see work in progress
     * @param roundOf path of the last round about the milestone of a phase, by the phase's name
     */
    public record Summary(
            @Nullable List<NextSteps.NextStep> steps,
            List<Round> open,
            List<Round> decisions,
            List<OpinionRequest> opinions,
            List<TrackedCondition> conditions,
            Map<String, String> roundOf,
            Metrics figures,
            boolean directs) {}

    private final InitiativeAccess access;
    private final NextSteps nextSteps;
    private final RoundList rounds;
    private final Consultations consultations;
    private final ConditionList conditions;
    private final Team team;
    private final People people;
    private final ParticipantRegister participantRegister;
    private final Documents documents;
    private final DateFormatter dateFormatter;
    private final WorkingDays days;

    InitiativeOverview(
            InitiativeAccess access,
            NextSteps nextSteps,
            RoundList rounds,
            Consultations consultations,
            ConditionList conditions,
            Team team,
            People people,
            ParticipantRegister participantRegister,
            Documents documents,
            DateFormatter dateFormatter,
            WorkingDays days) {
        this.access = access;
        this.nextSteps = nextSteps;
        this.rounds = rounds;
        this.consultations = consultations;
        this.conditions = conditions;
        this.team = team;
        this.people = people;
        this.participantRegister = participantRegister;
        this.documents = documents;
        this.dateFormatter = dateFormatter;
        this.days = days;
    }

    /** @param listed selects the open tasks that count as next steps */
    public Summary of(Initiative initiative, Predicate<TaskRow> listed) {
        Sight sight = access.sight(initiative);
        List<Round> all = rounds(initiative.id());
        List<Team.Member> members = team.of(initiative.id());
        UUID reader = people.current().id();
        return new Summary(
                sight.submittedOnly() ? null : nextSteps.of(initiative.id(), all, listed),
                all.stream().filter(it -> it.open() || it.held()).toList(),
                all.stream()
                        .filter(it -> it.end().status() == RoundStatus.CLOSED)
                        .limit(DECISIONS)
                        .toList(),
                consultations.in(initiative.id()),
                conditions
                        .page(new ConditionList.Filter(initiative.id(), null, true), null, PageLimit.MAX)
                        .items(),
                roundOf(all),
                figures(initiative, sight),
                members.stream().anyMatch(it -> it.person().equals(reader) && it.role() == TeamRole.DIRECTOR));
    }

    /** Returns all conditions of an initiative, settled ones included, earliest due date first. */
    public List<TrackedCondition> conditions(UUID initiative) {
        return conditions
                .page(new ConditionList.Filter(initiative, null, false), null, PageLimit.MAX)
                .items();
    }

    /** All rounds of an initiative, newest first. */
    public List<Round> rounds(UUID initiative) {
        return rounds.page(new RoundList.Filter(initiative, null, null), null, PageLimit.MAX)
                .items();
    }

    private static Map<String, String> roundOf(List<Round> newestFirst) {
        Map<String, String> paths = new HashMap<>();
        for (Round round : newestFirst) {
            if (round.item().phase() != null) {
                paths.putIfAbsent(round.item().phase().name(), "/rounds/" + round.id());
            }
        }
        return paths;
    }

    private Metrics figures(Initiative initiative, Sight sight) {
        long participants =
                ParticipantCount.of(participantRegister.of(initiative.id())).total();
        return new Metrics(
                participants, sight.submittedOnly() ? null : documents.count(initiative.id()), days(initiative));
    }

    private @Nullable Integer days(Initiative initiative) {
        if (initiative.phase() == null) {
            return null;
        }
        Instant began = initiative
                .phase()
                .previous()
                .map(it -> initiative.milestone(it).decided())
                .orElse(initiative.registeredAt());
        return days.workingDays(dateFormatter.date(began), dateFormatter.today());
    }
}
