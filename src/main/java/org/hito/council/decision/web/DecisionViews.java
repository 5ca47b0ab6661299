package org.hito.council.decision.web;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionContext;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.DecisionReviewerRoles;
import org.hito.council.decision.DecisionWarnings;
import org.hito.council.decision.ElectionWinners;
import org.hito.council.decision.ReviewDecision;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.round.web.RoundView;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds {@link DecisionView}s, with people's names and times in the community's time zone. */
@Component
class DecisionViews implements ApiView<ReviewDecision.Reviewed, DecisionView> {

    private final ReviewDecision review;
    private final ElectionWinners electionWinners;
    private final People people;
    private final CommunityCalendar calendar;
    private final DecisionWarnings warnings;
    private final DecisionRegister register;
    private final Commands commands;
    private final DisputedDecisions disputes;

    DecisionViews(
            ReviewDecision review,
            ElectionWinners electionWinners,
            People people,
            CommunityCalendar calendar,
            DecisionWarnings warnings,
            DecisionRegister register,
            Commands commands,
            DisputedDecisions disputes) {
        this.warnings = warnings;
        this.review = review;
        this.electionWinners = electionWinners;
        this.people = people;
        this.calendar = calendar;
        this.register = register;
        this.commands = commands;
        this.disputes = disputes;
    }

    DecisionView of(Decision decision) {
        return of(List.of(decision)).get(0);
    }

    List<DecisionView> of(Collection<Decision> decisions) {
        Map<UUID, PersonView> names = names(decisions);
        Map<UUID, List<String>> chosen = electionWinners.all(decisions);
        Map<UUID, String> warned = warnings.of(decisions);
        Map<UUID, DisputeView> disputed = disputes.of(decisions);
        DecisionReviewerRoles reader = review.reviewer(decisions);
        return decisions.stream()
                .map(it -> view(
                        it,
                        names,
                        chosen.get(it.id()),
                        commands.may(new DecisionContext(it, reader)),
                        warned.get(it.id()),
                        disputed.get(it.id())))
                .toList();
    }

    @Override
    public DecisionView view(ReviewDecision.Reviewed result) {
        return of(register.visible(result.decision()));
    }

    private Map<UUID, PersonView> names(Collection<Decision> decisions) {
        return people.all(decisions.stream()
                .flatMap(it -> Stream.ofNullable(it.review()))
                .map(Decision.Review::by)
                .collect(Collectors.toSet()));
    }

    private DecisionView view(
            Decision it,
            Map<UUID, PersonView> names,
            @Nullable List<String> chosen,
            List<String> may,
            @Nullable String warning,
            @Nullable DisputeView dispute) {
        return new DecisionView(
                it.id(),
                it.item(),
                it.kind(),
                it.title(),
                new RoundView.Named(it.body(), it.bodyName()),
                it.initiative(),
                it.phase(),
                it.submission(),
                it.number(),
                it.outcome(),
                calendar.at(it.decidedAt()),
                it.endedBy(),
                it.inSession(),
                it.secondCall(),
                it.seats(),
                it.recused(),
                it.votes(),
                it.conditions(),
                it.pending(),
                it.supersedes(),
                it.supersededBy(),
                it.superseded(),
                review(it, names),
                chosen,
                it.papersClosed(),
                it.recordedByOthers(),
                dispute,
                may,
                warning);
    }

    private DecisionView.@Nullable ReviewView review(Decision decision, Map<UUID, PersonView> names) {
        Decision.Review planned = decision.review();
        if (planned == null) {
            return null;
        }
        PersonView by = names.get(planned.by());
        return new DecisionView.ReviewView(
                planned.due(),
                decision.dueForReview(calendar.today()),
                planned.grounds(),
                by == null ? "" : by.username(),
                by == null ? "" : by.displayName(),
                calendar.at(planned.at()));
    }
}
