package org.hito.assurance.proof;

import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Selects the contents of a proof (a ZIP file that auditors verify offline) of all the community's records. Each council
 * matter gets its own page, because one page could not hold all the votes.
 */
@Component
class CommunityProofScope {

    static final String FILE = "hito";

    private final History history;
    private final FrozenDossiers dossiers;
    private final MinutesList minutes;
    private final RoundList rounds;
    private final ProofDecisions decisions;
    private final People people;
    private final CommunityProfile community;

    CommunityProofScope(
            History history,
            FrozenDossiers dossiers,
            MinutesList minutes,
            RoundList rounds,
            ProofDecisions decisions,
            People people,
            CommunityProfile community) {
        this.history = history;
        this.dossiers = dossiers;
        this.minutes = minutes;
        this.rounds = rounds;
        this.decisions = decisions;
        this.people = people;
        this.community = community;
    }

    /** Checks that the user is an auditor and returns the community's name, without collecting anything. */
    String name() {
        if (!people.current().has(Role.AUDITOR)) {
            throw new NotAllowed("problem.auditor-only");
        }
        return community.name();
    }

    @Transactional(readOnly = true)
    ProofScope all() {
        String name = name();
        SortedMap<AuditStream, Predicate<HistoryEntry>> streams =
                new TreeMap<>(Comparator.comparing(AuditStream::name));
        PageOf.all(after -> history.streams(after, PageLimit.MAX))
                .forEach(it -> streams.put(new AuditStream(it.stream()), entry -> entry.data() != null));
        return new ProofScope(
                name,
                FILE,
                streams,
                kind -> true,
                it -> true,
                file -> true,
                // few are open at a time
                PageOf.all(after ->
                                rounds.page(new RoundList.Filter(null, null, RoundStatus.OPEN), after, PageLimit.MAX))
                        .sorted(Comparator.comparing(Round::openedAt).thenComparing(Round::id))
                        .toList(),
                round -> !round.secret(),
                decisions.all(),
                dossiers.submissions(streams.keySet().stream()
                        .flatMap(it -> it.initiative().stream())
                        .toList()),
                PageOf.all(after -> minutes.page(new MinutesList.Filter(null, null, null), after, PageLimit.MAX))
                        .map(ProofMinutes::of)
                        .toList());
    }
}
