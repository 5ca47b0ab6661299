package org.hito.finance.contribution.web;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.ContributionList;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FundedProjectLookup;
import org.hito.finance.contribution.PledgeChanges;
import org.hito.finance.contribution.web.ContributionJson.MovementJson;
import org.hito.finance.contribution.web.ContributionJson.PledgeChangeJson;
import org.hito.finance.ledger.Movement;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds the views of contributions, with names resolved, for pages and the REST API. */
@Component
public class ContributionViews implements ApiView<Contribution, ContributionJson> {

    private static final String NOT_FOUND = "problem.contribution-not-found";

    private final ContributionList list;
    private final Contributions contributions;
    private final Initiatives initiatives;
    private final FundedProjectLookup projects;
    private final ClosureOutcomes outcomes;
    private final People people;
    private final CommunityCalendar calendar;
    private final Commands commands;
    private final ContributionBalances contributionBalances;
    private final PledgeChanges changes;

    ContributionViews(
            ContributionList list,
            Contributions contributions,
            Initiatives initiatives,
            FundedProjectLookup projects,
            ClosureOutcomes outcomes,
            People people,
            CommunityCalendar calendar,
            Commands commands,
            ContributionBalances contributionBalances,
            PledgeChanges changes) {
        this.list = list;
        this.contributions = contributions;
        this.initiatives = initiatives;
        this.projects = projects;
        this.outcomes = outcomes;
        this.people = people;
        this.calendar = calendar;
        this.commands = commands;
        this.contributionBalances = contributionBalances;
        this.changes = changes;
    }

    static UUID id(String id) {
        return Ids.of(id, NOT_FOUND);
    }

    /** Returns the contribution if the current user may read it. */
    Contribution readable(String id) {
        return list.readable(id(id));
    }

    @Override
    public ContributionJson view(Contribution it) {
        List<Movement> movements = contributions.movements(it.id());
        Map<UUID, PersonView> recorders = people.all(movements.stream()
                .map(Movement::recordedBy)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        Set<UUID> transfers = contributions.transferHalves(it.id());
        return ContributionJson.of(
                it,
                initiatives.get(it.initiative()).name(),
                it.project() == null ? null : projectNames(List.of(it)).get(it.project()),
                contributionBalances.of(it),
                calendar.today(),
                settled(it),
                leftOver(it),
                movements.stream()
                        .map(moved -> json(moved, transfers.contains(moved.id()), recorders))
                        .toList(),
                changes.of(it.id()).stream().map(PledgeChangeJson::of).toList(),
                commands.may(it));
    }

    public List<ContributionJson> all(List<Contribution> all) {
        Map<UUID, String> names =
                initiatives.names(all.stream().map(Contribution::initiative).collect(Collectors.toSet()));
        Map<UUID, String> projectNames = projectNames(all);
        ContributionBalances.Sheet sheet = contributionBalances.of(all);
        return all.stream()
                .map(it -> ContributionJson.of(
                        it,
                        names.getOrDefault(it.initiative(), ""),
                        it.project() == null ? null : projectNames.get(it.project()),
                        sheet.of(it),
                        calendar.today(),
                        settled(it),
                        leftOver(it),
                        null,
                        null,
                        null))
                .toList();
    }

    private @Nullable ClosureOutcome settled(Contribution it) {
        return outcomes.recordedOutcome(it.initiative(), it.id());
    }

    private @Nullable ClosureOutcome leftOver(Contribution it) {
        return outcomes.money(it.initiative(), it.id());
    }

    private Map<UUID, String> projectNames(Collection<Contribution> all) {
        Map<UUID, String> names = new HashMap<>();
        all.stream()
                .filter(it -> it.project() != null)
                .map(Contribution::initiative)
                .distinct()
                .forEach(it -> names.putAll(projects.of(it)));
        return names;
    }

    private static MovementJson json(Movement it, boolean transfer, Map<UUID, PersonView> recorders) {
        PersonView recorder = it.recordedBy() == null ? null : recorders.get(it.recordedBy());
        return new MovementJson(
                it.id(),
                it.kind(),
                it.day(),
                it.amount(),
                it.concept(),
                it.payee(),
                it.contractNumber(),
                it.invoiceNumber(),
                it.budgetLine(),
                it.action(),
                it.refund(),
                transfer,
                it.evidence(),
                recorder == null ? null : recorder.username());
    }
}
