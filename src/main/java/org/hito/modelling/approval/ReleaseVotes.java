package org.hito.modelling.approval;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.round.AnonymousRemark;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.DecidedConditions;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.InitiativeAccess;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the council's vote on a model release, and decides who may read the release's changes. */
@Component("releaseVotes")
public class ReleaseVotes {

    /**
     * The latest round, as far as every administrator may know it. Remarks and conditions are empty until the council has decided.
     *
     * @param remarks without their authors, because only those who may open the round see who voted how
     * @param round null if the user may not open the round's page
     * @param deadline null unless a written vote is open
     */
    public record VoteSummary(
            @Nullable UUID round,
            int number,
            @Nullable Instant deadline,
            List<AnonymousRemark> remarks,
            List<DecidedCondition> conditions) {}

    private final ModelReleases releases;
    private final RoundList rounds;
    private final RoundAccess roundAccess;
    private final InitiativeAccess access;
    private final Bodies bodies;
    private final People people;
    private final DecidedConditions conditions;

    ReleaseVotes(
            ModelReleases releases,
            RoundList rounds,
            RoundAccess roundAccess,
            InitiativeAccess access,
            Bodies bodies,
            People people,
            DecidedConditions conditions) {
        this.releases = releases;
        this.rounds = rounds;
        this.roundAccess = roundAccess;
        this.access = access;
        this.bodies = bodies;
        this.people = people;
        this.conditions = conditions;
    }

    /** Null if the release was never submitted. */
    public @Nullable VoteSummary of(ModelRelease release) {
        return lastRound(release).map(this::summary).orElse(null);
    }

    /**
     * Administrators and auditors read the changes of every release. Those who see its vote read them unless they are recused.
     * The promoter council also reads those of a release that was activated without a vote.
     */
    public ModelRelease readable(String id) {
        ModelRelease release = releases.get(Ids.of(id));
        if (readsAllReleases()) {
            return release;
        }
        Optional<Round> round = lastRound(release);
        if (!round.map(roundAccess::sees).orElseGet(() -> release.activatedAt() != null && isCouncilMember())) {
            throw new NotFound("problem.not-found");
        }
        round.ifPresent(it -> roundAccess.requireDocumentAccess(it.item().id()));
        return release;
    }

    public boolean readsAllReleases() {
        PersonView person = people.current();
        return person.oversees();
    }

    private boolean isCouncilMember() {
        return bodies.communityCouncil()
                .filter(access.bodiesOf(people.current().id())::contains)
                .isPresent();
    }

    private Optional<Round> lastRound(ModelRelease release) {
        return Optional.ofNullable(release.item()).flatMap(rounds::last);
    }

    private VoteSummary summary(Round round) {
        return new VoteSummary(
                roundAccess.sees(round) ? round.id() : null,
                round.number(),
                round.open() && !round.call().inSession() ? round.deadline() : null,
                AnonymousRemark.of(round),
                conditions.of(round));
    }
}
