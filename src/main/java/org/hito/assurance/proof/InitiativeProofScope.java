package org.hito.assurance.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundPermissions;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.history.InitiativeHistory;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Selects the contents of a proof (a ZIP file that auditors verify offline) of an initiative's whole history, for its team
 * and auditors. Council members get the proof of each decision instead.
 */
@Component
class InitiativeProofScope {

    private final InitiativeAccess access;
    private final RoundAccess roundAccess;
    private final RoundList rounds;
    private final RoundContextLoader contextLoader;
    private final InitiativeHistory history;
    private final FrozenDossiers dossiers;
    private final MinutesList minutes;

    InitiativeProofScope(
            InitiativeAccess access,
            RoundAccess roundAccess,
            RoundList rounds,
            RoundContextLoader contextLoader,
            InitiativeHistory history,
            FrozenDossiers dossiers,
            MinutesList minutes) {
        this.access = access;
        this.roundAccess = roundAccess;
        this.rounds = rounds;
        this.contextLoader = contextLoader;
        this.history = history;
        this.dossiers = dossiers;
        this.minutes = minutes;
    }

    @Transactional(readOnly = true)
    ProofScope of(UUID id) {
        Initiative initiative = access.requireWorkAccess(id);
        roundAccess.requireDossierAccess(id);
        List<Round> initiativeRounds = PageOf.all(
                        after -> rounds.page(new RoundList.Filter(id, null, null), after, PageLimit.MAX))
                .sorted(Comparator.comparing(Round::openedAt).thenComparing(Round::id))
                .toList();
        RoundPermissions reader = contextLoader.of(initiativeRounds);
        Set<UUID> read = initiativeRounds.stream()
                .filter(reader::readsBallots)
                .map(Round::id)
                .collect(Collectors.toSet());
        List<Minutes> relatedMinutes =
                minutes.ofRounds(initiativeRounds.stream().map(Round::id).toList());
        Set<String> minutesIds =
                relatedMinutes.stream().map(it -> it.id().toString()).collect(Collectors.toSet());

        AuditStream stream = AuditStream.initiative(id);
        SortedMap<AuditStream, Predicate<HistoryEntry>> streams =
                new TreeMap<>(Comparator.comparing(AuditStream::name));
        streams.put(stream, history.fullyReadableTest(id));
        relatedMinutes.forEach(it -> streams.put(
                AuditStream.body(it.body()),
                entry -> entry.data() != null
                        && minutesIds.contains(String.valueOf(entry.data().get("minutes")))));
        return new ProofScope(
                initiative.name(),
                initiative.reference(),
                streams,
                kind -> true,
                it -> it.stream().equals(stream.name())
                        || minutesIds.contains(it.ids().getOrDefault("minutes", "")),
                file -> true,
                initiativeRounds,
                it -> read.contains(it.id()),
                List.of(),
                dossiers.submissions(List.of(id)),
                relatedMinutes.stream().map(ProofMinutes::of).toList());
    }
}
