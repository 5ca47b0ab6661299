package org.hito.assurance.proof;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.council.item.Item;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.history.InitiativeHistory;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Selects the contents of a proof (a ZIP file that auditors verify offline) of one decision with all its voting rounds. The
 * user must be able to see the rounds and have no conflict of interest.
 */
@Component
class DecisionProofScope {

    private static final Set<Sight> HISTORY = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);

    private final RoundAccess access;
    private final RoundList rounds;
    private final Initiatives initiatives;
    private final InitiativeAccess initiativeAccess;
    private final InitiativeHistory history;
    private final FrozenDossiers dossiers;
    private final MinutesList minutes;
    private final MatterEvidenceFinder matterEvidenceFinder;
    private final ScoreEntryFinder scores;

    DecisionProofScope(
            RoundAccess access,
            RoundList rounds,
            Initiatives initiatives,
            InitiativeAccess initiativeAccess,
            InitiativeHistory history,
            FrozenDossiers dossiers,
            MinutesList minutes,
            MatterEvidenceFinder matterEvidenceFinder,
            ScoreEntryFinder scores) {
        this.matterEvidenceFinder = matterEvidenceFinder;
        this.scores = scores;
        this.access = access;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.initiativeAccess = initiativeAccess;
        this.history = history;
        this.dossiers = dossiers;
        this.minutes = minutes;
    }

    @Transactional(readOnly = true)
    ProofScope of(UUID id) {
        Item item = access.visible(id).item();
        permission(item).require();
        List<Round> itemRounds = rounds.ofItem(item.id());
        Set<String> ids = itemRounds.stream().map(it -> it.id().toString()).collect(Collectors.toSet());
        List<Minutes> relatedMinutes =
                minutes.ofRounds(itemRounds.stream().map(Round::id).toList());
        Set<String> minutesIds =
                relatedMinutes.stream().map(it -> it.id().toString()).collect(Collectors.toSet());
        Set<String> its = matterEvidenceFinder.of(item, itemRounds);
        Optional<FrozenDossier> submitted = dossiers.ofItem(item.id());

        SortedMap<AuditStream, Predicate<HistoryEntry>> streams =
                new TreeMap<>(Comparator.comparing(AuditStream::name));
        Predicate<HistoryEntry> about =
                it -> has(it, "round", ids) || has(it, "item", Set.of(item.id().toString()));
        UUID initiative = item.initiative();
        if (initiative == null) {
            streams.put(AuditStream.body(item.body()), about);
        } else {
            // this entry reveals nothing beyond the project sheet, which the user may read
            long score = scores.of(item).map(HistoryEntry::seq).orElse(0L);
            streams.put(
                    AuditStream.initiative(initiative),
                    about.and(history.fullyReadableTest(initiative)).or(it -> it.seq() == score));
        }
        relatedMinutes.forEach(it ->
                streams.merge(AuditStream.body(it.body()), entry -> has(entry, "minutes", minutesIds), Predicate::or));
        return new ProofScope(
                item.title(),
                "hito-" + id,
                streams,
                it -> it.ids().contains("round") || it.ids().contains("minutes"),
                it -> ids.contains(it.ids().getOrDefault("round", ""))
                        || minutesIds.contains(it.ids().getOrDefault("minutes", "")),
                its::contains,
                itemRounds,
                round -> true,
                List.of(),
                submitted.map(FrozenDossier::submission).stream().toList(),
                relatedMinutes.stream().map(ProofMinutes::of).toList());
    }

    /**
     * For a user who can see the rounds. One who is only the secretary of their session may not see the history that
     * contains them.
     */
    Permission permission(Item item) {
        UUID initiative = item.initiative();
        return Permission.granted()
                .unless(
                        !access.mayReadDocuments(item.id()) || initiative != null && access.areRestricted(initiative),
                        () -> new NotAllowed("problem.recused"))
                .unless(
                        initiative == null
                                ? access.seesOnlyAsSubmitter(item)
                                : !HISTORY.contains(initiativeAccess.sight(initiatives.get(initiative))),
                        () -> new NotAllowed("problem.history-not-visible"))
                .unless(
                        rounds.ofItem(item.id()).stream()
                                .anyMatch(it -> it.open() || !it.secrecy().ballotsAreShown() && !access.audits(it)),
                        () -> new StateConflict("problem.proof-too-early"))
                .unless(
                        initiative != null && wouldRevealVerdict(initiatives.get(initiative)),
                        () -> StateConflict.harmless("problem.proof-after-check"));
    }

    /** A proof lists every entry up to its checkpoints, also those after a check, which reveal its verdict to a council. */
    private boolean wouldRevealVerdict(Initiative initiative) {
        return initiativeAccess.sight(initiative) == Sight.BODY && history.lastListed(initiative.id()) < Long.MAX_VALUE;
    }

    private static boolean has(HistoryEntry entry, String key, Set<String> ids) {
        return entry.data() != null && ids.contains(String.valueOf(entry.data().get(key)));
    }
}
