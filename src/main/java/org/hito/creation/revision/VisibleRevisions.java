package org.hito.creation.revision;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Loads the revisions that the current user may see. The team and auditors see all. The council sees those that were
 * submitted, and advisers those that were approved.
 */
@Component
@LocksInitiative
public class VisibleRevisions implements SubjectLoader<StrategyRevision> {

    private static final String NOT_FOUND = "problem.strategy-revision-not-found";

    private final RevisionTable table;
    private final RevisionSubmissions submissions;
    private final InitiativeAccess access;
    private final RoundAccess rounds;

    VisibleRevisions(
            RevisionTable table, RevisionSubmissions submissions, InitiativeAccess access, RoundAccess rounds) {
        this.table = table;
        this.submissions = submissions;
        this.access = access;
        this.rounds = rounds;
    }

    /** Newest first. */
    public List<StrategyRevision> of(Initiative initiative) {
        InitiativeAccess.Sight sight = access.sight(initiative);
        return table.of(initiative.id()).stream()
                .filter(it -> sight == InitiativeAccess.Sight.ADVISER
                        ? it.status().approved()
                        : sight != InitiativeAccess.Sight.BODY || it.item() != null)
                .sorted(Comparator.comparing(StrategyRevision::number).reversed())
                .toList();
    }

    public StrategyRevision get(String initiative, String id) {
        UUID wanted = Ids.of(id, NOT_FOUND);
        return of(access.visible(Ids.ofInitiative(initiative))).stream()
                .filter(it -> it.id().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** The submissions whose content the user may read, oldest first. */
    public List<RevisionSubmission> submissions(Initiative initiative, StrategyRevision revision) {
        List<RevisionSubmission> all = submissions.of(revision);
        return switch (access.sight(initiative)) {
            case TEAM, AUDIT -> all;
            case BODY -> {
                Set<UUID> recused = rounds.recusedFrom(submissions.itemsIn(initiative.id()));
                // An earlier submission has much the same content as the last one.
                yield recused.contains(revision.item())
                        ? List.of()
                        : all.stream()
                                .filter(it -> !recused.contains(it.item()))
                                .toList();
            }
            case ADVISER ->
                all.stream()
                        .filter(it -> revision.status().approved() && it.item().equals(revision.item()))
                        .toList();
            case NAME, NONE -> List.of();
        };
    }

    /** A recused member is told why they cannot read it. */
    public RevisionSubmission submission(StrategyRevision revision, String number) {
        Predicate<RevisionSubmission> numbered =
                it -> String.valueOf(it.number()).equals(number);
        Initiative initiative = access.visible(revision.initiative());
        boolean recused = access.sight(initiative) == InitiativeAccess.Sight.BODY
                && submissions.of(revision).stream().anyMatch(numbered);
        return submissions(initiative, revision).stream()
                .filter(numbered)
                .findFirst()
                .orElseThrow(() -> recused ? new NotAllowed("problem.recused") : new NotFound(NOT_FOUND));
    }

    /** Throws if the user may not read it. */
    public void requireReadable(RevisionSubmission submission) {
        submission(
                get(submission.initiative().toString(), submission.revision().toString()),
                String.valueOf(submission.number()));
    }

    @Override
    public StrategyRevision find(Target target) {
        return get(target.text("id"), target.text("revision"));
    }

    @Override
    public String page(StrategyRevision revision) {
        return revision.path();
    }
}
