package org.hito.history;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.EraseValues;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordTypes;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.document.DocumentAuditEvents;
import org.hito.document.Documents;
import org.hito.document.SubmittedFiles;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotAllowed;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Redacts from an initiative's history what the user may not see, by the {@link ReadRule rule} of each event. The entry
 * itself stays, so that the hash chain can be followed. Auditors see everything.
 */
@Component
class HistoryRedactor {

    /** The only key in the data of an entry whose content the reader may not see. */
    static final String WITHHELD = "withheld";

    private static final Set<String> DRAFT =
            Set.of("data", "facts", "before", "after", "findings", "inputs", "document", "mediaType", "size");
    private static final Set<String> FILE = Set.of("name", "document", "mediaType", "size");

    /** All that a council reads in an entry about a project that was submitted to it: the stage, the totals and its conditions. */
    private static final Set<String> STAGE_AND_TOTALS = Set.of(
            "project",
            "name",
            "reference",
            "kind",
            "stage",
            "gate",
            "decision",
            "decidedAt",
            "decidedBy",
            "gateRule",
            "beforeGate",
            "gateDecider",
            "score",
            "until",
            "heldUntil",
            "endedAt",
            "sentBack",
            "total",
            "released",
            "item",
            "sha256",
            "condition",
            "text",
            "keeper");

    /** The keys of the answers entered in a project's task. */
    private static final Set<String> ANSWERS = Set.of(
            "data", "before", "after", "inputs", "flags", "flagReasons", "answers", "unmet", "grounds", "evidence");

    /** These name no project, but may give away its payers, partners or indicators. A council reads those in what is submitted to it. */
    private static final Set<String> MAY_BE_OF_A_PROJECT = Set.of(
            SharedAuditEvents.ACTOR_IDENTIFIED,
            SharedAuditEvents.ACTOR_CHANGED,
            SharedAuditEvents.STARTING_POINT_FROZEN);

    private static final Set<String> OPINION = Set.of("text", "opinion", "grounds");
    private static final Set<String> BALLOT = Set.of(
            "vote",
            "grounds",
            "conditions",
            "steps",
            "before",
            "after",
            "withdrawn",
            "possible",
            "marked",
            "chosen",
            "objection");

    /** Correcting an import recalls its open confirmation, with the same reason. */
    private static final Set<String> RECALLS = Set.of(
            CouncilAuditEvents.QUESTION_TAKEN_BACK,
            SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED,
            SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED,
            SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_OPEN,
            SharedAuditEvents.INITIATIVE_STANDING_CORRECTED);

    private static final Set<String> CHECKS_AND_SUBMISSIONS = Set.of(
            SharedAuditEvents.INITIATIVE_CHECK_COMPLETED,
            SharedAuditEvents.INITIATIVE_CHECK_MET,
            SharedAuditEvents.INITIATIVE_CHECK_NOT_MET,
            SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED);

    private static final Set<String> COUNT = Set.of("tally", "counted", "chosen");
    private static final Set<String> GROUNDS = Set.of("grounds");
    private static final Set<String> REPEATED = Set.of("values");
    private static final Set<String> SECRET_VOTES = Set.of("secretVotes", "secretGrounds", "secretSteps");

    private final History history;
    private final InitiativeAccess access;
    private final RoundList rounds;
    private final RoundAccess roundAccess;
    private final ProjectAccess projects;
    private final People people;
    private final SubmittedFiles files;
    private final RecordTypes types;
    private final Documents documents;

    HistoryRedactor(
            History history,
            InitiativeAccess access,
            RoundList rounds,
            RoundAccess roundAccess,
            ProjectAccess projects,
            People people,
            SubmittedFiles files,
            RecordTypes types,
            Documents documents) {
        this.history = history;
        this.access = access;
        this.rounds = rounds;
        this.roundAccess = roundAccess;
        this.projects = projects;
        this.people = people;
        this.files = files;
        this.types = types;
        this.documents = documents;
    }

    /**
     * What one user may see of one initiative's history.
     *
     * @param submitted number of the entry up to which the work has been submitted
     * @param closed documents that are hidden from the user
     * @param undecided rounds whose ballots await a decision
     * @param projects that were submitted to one of the user's bodies
     * @param recusedFrom whether the user is recused from a matter
     * @param submittedFiles ids of the files in submitted dossiers
     * @param withdrawnFiles ids of the files whose names only auditors read
     * @param followsCheck whether the entry with this number came after a phase's check and before its submission
     * @param rules gives the read rule of an entry
     */
    record Visibility(
            Sight sight,
            UUID reader,
            long submitted,
            RestrictedDocuments closed,
            Set<String> undecided,
            Set<String> projects,
            Predicate<UUID> recusedFrom,
            Supplier<Set<String>> submittedFiles,
            Supplier<Set<String>> withdrawnFiles,
            LongPredicate followsCheck,
            Function<HistoryEntry, ReadRule> rules) {

        static Visibility ofAuditor(UUID reader) {
            return new Visibility(
                    Sight.AUDIT,
                    reader,
                    Long.MAX_VALUE,
                    RestrictedDocuments.NONE,
                    Set.of(),
                    Set.of(),
                    item -> false,
                    Set::of,
                    Set::of,
                    seq -> false,
                    entry -> ReadRule.AUDITORS);
        }

        HistoryEntry cut(HistoryEntry entry) {
            Map<String, @Nullable Object> data = entry.data();
            if (data == null || sight == Sight.AUDIT) {
                return entry;
            }
            if (EraseValues.erasedIn(entry).isPresent()) {
                // it repeats values of another entry, which this user may not see
                return without(entry, data, REPEATED);
            }
            if (revealsVerdict(entry, data)) {
                // The reference names the form.
                return withheld(entry, entry.event(), null);
            }
            if (entry.event().equals(DocumentAuditEvents.UPLOADED)
                    && withdrawnFiles.get().contains(String.valueOf(data.get("document")))) {
                return without(entry, data, FILE);
            }
            if (data.containsKey("tally") && undecided.contains(String.valueOf(data.get("round")))) {
                return cut(without(entry, data, COUNT));
            }
            return switch (rules.apply(entry)) {
                case AUDITORS, FORM -> withheld(entry);
                case TEAM -> sight == Sight.TEAM ? entry : withheld(entry);
                case DELIVERY -> sight == Sight.TEAM || data.get("price") == null ? entry : withheld(entry);
                case BALLOT -> ballotIsHidden(entry, data) ? without(entry, data, BALLOT) : entry;
                case UNLESS_RECUSED -> isRecused(data) ? withheld(entry) : withoutDrafts(entry, data);
                case READERS -> withoutDrafts(entry, data);
            };
        }

        /** Which step follows a phase's check depends on its verdict. */
        private boolean revealsVerdict(HistoryEntry entry, Map<String, @Nullable Object> data) {
            boolean namesStep = String.valueOf(data.get("process")).startsWith("phase-")
                    || (entry.event().equals(DocumentAuditEvents.UPLOADED) && data.get("form") != null);
            return namesStep && sight == Sight.BODY && isUnsubmitted(entry) && followsCheck.test(entry.seq());
        }

        private boolean isUnsubmitted(HistoryEntry entry) {
            return entry.seq() > submitted || closed.cover(entry.at());
        }

        private boolean ballotIsHidden(HistoryEntry entry, Map<String, @Nullable Object> data) {
            String round = String.valueOf(data.get("round"));
            return (undecided.contains(round) || closed.coverRound(round)) && !reader.equals(entry.actor());
        }

        private boolean isRecused(Map<String, @Nullable Object> data) {
            if (sight != Sight.BODY) {
                return false;
            }
            // In an entry about a milestone, the round is the number of its submission.
            return data.get("round") instanceof String round
                    ? closed.coverRound(round)
                    : Ids.find(String.valueOf(data.get("item")))
                            .filter(recusedFrom)
                            .isPresent();
        }

        private HistoryEntry withoutDrafts(HistoryEntry entry, Map<String, @Nullable Object> data) {
            if (data.containsKey("secretVotes") && closed.coverRound(String.valueOf(data.get("round")))) {
                return without(entry, data, SECRET_VOTES);
            }
            if (sight == Sight.BODY && MAY_BE_OF_A_PROJECT.contains(entry.event())) {
                return withheld(entry);
            }
            if (sight == Sight.BODY && ofUnknownProject(entry, data)) {
                // The reference names the form.
                return entry.event().startsWith("task.")
                        ? withheld(entry, entry.event(), null)
                        : emptied(entry, entry.event(), null, Map.of());
            }
            if (sight == Sight.BODY && isWorkOnProject(entry, data)) {
                // the council reads the submitted project on its frozen project sheet
                return without(
                        entry,
                        data,
                        entry.event().startsWith("task.") ? ANSWERS : allBut(STAGE_AND_TOTALS, data),
                        Map.of());
            }
            if (isRecall(entry) && mayBeRecused(data)) {
                return without(entry, data, GROUNDS);
            }
            // An entry about an opinion does not name its subject.
            boolean advice = entry.event().startsWith("council.opinion") && closed.coverAnySince(entry.at());
            boolean draft = sight == Sight.BODY && (advice || isUnsubmitted(entry) || isUnsubmittedFile(entry, data));
            if (draft && entry.event().startsWith("initiative.check-")) {
                // Releases up to 0.6.0 named the event after the verdict.
                return withheld(entry, SharedAuditEvents.INITIATIVE_CHECK_COMPLETED, entry.reference());
            }
            return draft ? without(entry, data, drafted(entry.event())) : entry;
        }

        /** The recall of a new baseline does not name its matter. The entry of its round has the same reasons. */
        private boolean mayBeRecused(Map<String, @Nullable Object> data) {
            return data.containsKey("item") || data.containsKey("round") ? isRecused(data) : sight == Sight.BODY;
        }

        /** Why a submission was taken back says something about its content. */
        private static boolean isRecall(HistoryEntry entry) {
            return entry.event().endsWith("-recalled") || RECALLS.contains(entry.event());
        }

        /** The name of a file often says who paid, or who was paid. */
        private boolean isUnsubmittedFile(HistoryEntry entry, Map<String, @Nullable Object> data) {
            return entry.event().startsWith("document.")
                    && !submittedFiles.get().contains(String.valueOf(data.get("document")));
        }

        private static Set<String> allBut(Set<String> shown, Map<String, @Nullable Object> data) {
            return data.keySet().stream().filter(it -> !shown.contains(it)).collect(Collectors.toSet());
        }

        private static Set<String> drafted(String event) {
            return event.startsWith("council.opinion") ? OPINION : event.startsWith("document.") ? FILE : DRAFT;
        }

        /**
         * Whether the entry, from any module, is about a project that was not submitted to the user.
         */
        private boolean ofUnknownProject(HistoryEntry entry, Map<String, @Nullable Object> data) {
            return (data.get("project") != null || isWorkOnProject(entry, data))
                    && !projects.contains(String.valueOf(data.get("project")));
        }

        private static boolean isWorkOnProject(HistoryEntry entry, Map<String, @Nullable Object> data) {
            return entry.event().startsWith("project.")
                    || String.valueOf(data.get("process")).startsWith("project-");
        }

        private static HistoryEntry without(
                HistoryEntry entry, Map<String, @Nullable Object> data, Set<String> hidden) {
            return without(entry, data, hidden, entry.evidence());
        }

        private static HistoryEntry without(
                HistoryEntry entry,
                Map<String, @Nullable Object> data,
                Set<String> hidden,
                Map<String, String> evidence) {
            Map<String, @Nullable Object> rest = new HashMap<>(data);
            if (!rest.keySet().removeAll(hidden)) {
                return entry;
            }
            return new HistoryEntry(
                    entry.stream(),
                    entry.seq(),
                    entry.at(),
                    entry.actorKind(),
                    entry.actor(),
                    entry.event(),
                    entry.reference(),
                    evidence,
                    rest,
                    entry.hash());
        }
    }

    Visibility on(Initiative initiative) {
        Sight sight = access.sight(initiative);
        UUID reader = people.current().id();
        if (sight == Sight.ADVISER) {
            throw new NotAllowed("problem.history-not-visible");
        }
        if (sight == Sight.AUDIT) {
            return Visibility.ofAuditor(reader);
        }
        Set<String> undecided = rounds.undecidedIn(List.of(initiative.id()));
        RestrictedDocuments closed = roundAccess.restrictedDocuments(initiative.id());
        long submitted =
                history.last(AuditStream.initiative(initiative.id()), SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED);
        Set<String> shown = sight == Sight.BODY
                ? projects.shown().stream().map(UUID::toString).collect(Collectors.toUnmodifiableSet())
                : Set.of();
        return new Visibility(
                sight,
                reader,
                submitted,
                closed,
                undecided,
                shown,
                recusalsOf(reader),
                submittedFiles(initiative.id()),
                withdrawnFiles(Set.of(initiative.id())),
                followsCheck(initiative.id()),
                types::readRule);
    }

    /** The same for several initiatives at once, by id. */
    Map<UUID, Visibility> on(Collection<Initiative> several) {
        UUID reader = people.current().id();
        Map<UUID, Sight> sights = access.sights(several);
        if (sights.containsValue(Sight.ADVISER)) {
            throw new NotAllowed("problem.history-not-visible");
        }
        if (sights.values().stream().allMatch(it -> it == Sight.AUDIT)) {
            return several.stream().collect(Collectors.toMap(Initiative::id, it -> Visibility.ofAuditor(reader)));
        }
        Set<String> undecided = rounds.undecidedIn(sights.keySet());
        Map<UUID, RestrictedDocuments> closed = roundAccess.restrictedDocuments(sights.keySet());
        Map<String, Long> submitted = history.last(
                sights.keySet().stream().map(AuditStream::initiative).toList(),
                SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED);
        Set<String> shown = sights.containsValue(Sight.BODY)
                ? projects.shown().stream().map(UUID::toString).collect(Collectors.toUnmodifiableSet())
                : Set.of();
        Supplier<Set<String>> withdrawn = withdrawnFiles(sights.keySet());
        return several.stream()
                .map(Initiative::id)
                .collect(Collectors.toMap(
                        id -> id,
                        id -> new Visibility(
                                Objects.requireNonNull(sights.get(id)),
                                reader,
                                submitted.getOrDefault(
                                        AuditStream.initiative(id).name(), 0L),
                                closed.getOrDefault(id, RestrictedDocuments.NONE),
                                undecided,
                                shown,
                                recusalsOf(reader),
                                submittedFiles(id),
                                withdrawn,
                                followsCheck(id),
                                types::readRule)));
    }

    /** Names the reader, because a proof is written on a thread on which nobody is signed in. */
    private Predicate<UUID> recusalsOf(UUID reader) {
        return item -> roundAccess.isRecused(reader, item);
    }

    /** Loaded only when a council member reads an entry about a file. */
    private Supplier<Set<String>> submittedFiles(UUID initiative) {
        return SingletonSupplier.of(() -> files.ids(initiative));
    }

    /** Loaded only when a council member reads an entry about a step that is not submitted. */
    private LongPredicate followsCheck(UUID initiative) {
        Supplier<List<HistoryEntry>> marks =
                SingletonSupplier.of(() -> history.of(AuditStream.initiative(initiative), CHECKS_AND_SUBMISSIONS));
        return seq -> marks.get().stream()
                .filter(it -> it.seq() < seq)
                .reduce((earlier, later) -> later)
                .filter(it -> !it.event().equals(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED))
                .isPresent();
    }

    /**
     * A council's history ends at a check until its phase is submitted, because the number of later entries reveals the verdict.
     * For a member who is recused from that milestone, it ends there for good: later numbers would give the count.
     */
    long lastListed(Initiative initiative) {
        long last = Long.MAX_VALUE;
        if (access.sight(initiative) == Sight.BODY) {
            RestrictedDocuments closed = roundAccess.restrictedDocuments(initiative.id());
            for (HistoryEntry it : history.of(AuditStream.initiative(initiative.id()), CHECKS_AND_SUBMISSIONS)) {
                boolean submitted = it.event().equals(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED);
                if (!submitted && closed.coverAsMilestone(it.at())) {
                    return it.seq();
                }
                last = submitted ? Long.MAX_VALUE : Math.min(last, it.seq());
            }
        }
        return last;
    }

    /** Loaded only when an entry about a file is read. */
    private Supplier<Set<String>> withdrawnFiles(Set<UUID> initiatives) {
        return SingletonSupplier.of(() -> documents.withdrawnIn(initiatives));
    }

    /**
     * Redacts for a person who works on a project but is not on the team: no confidential entries, and no opinions of
     * advisers.
     */
    HistoryEntry outsideTheTeam(HistoryEntry entry) {
        Map<String, @Nullable Object> data = entry.data();
        if (data == null) {
            return entry;
        }
        if (types.readRule(entry) != ReadRule.READERS) {
            return withheld(entry);
        }
        return entry.event().equals(CouncilAuditEvents.OPINION_GIVEN)
                ? Visibility.without(entry, data, OPINION)
                : entry;
    }

    /** Tests whether the user may see what was entered at a moment. Council members may once it has been submitted to them. */
    Predicate<Instant> mayRead(Initiative initiative) {
        if (!access.sight(initiative).submittedOnly()) {
            return enteredAt -> true;
        }
        AuditStream stream = AuditStream.initiative(initiative.id());
        Supplier<RestrictedDocuments> closed =
                SingletonSupplier.of(() -> roundAccess.restrictedDocuments(initiative.id()));
        Supplier<Instant> submitted = SingletonSupplier.of(
                () -> history.entry(stream, history.last(stream, SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED))
                        .map(HistoryEntry::at)
                        .orElse(Instant.MIN));
        return enteredAt -> !enteredAt.isAfter(submitted.get()) && !closed.get().cover(enteredAt);
    }

    /** Returns the entry without its content. Its position, time, author, event and hash remain. */
    private static HistoryEntry withheld(HistoryEntry entry) {
        return withheld(entry, entry.event(), entry.reference());
    }

    private static HistoryEntry withheld(HistoryEntry entry, String event, @Nullable String reference) {
        return emptied(entry, event, reference, Map.of(WITHHELD, true));
    }

    private static HistoryEntry emptied(
            HistoryEntry entry, String event, @Nullable String reference, Map<String, @Nullable Object> data) {
        return new HistoryEntry(
                entry.stream(),
                entry.seq(),
                entry.at(),
                entry.actorKind(),
                entry.actor(),
                event,
                reference,
                Map.of(),
                data,
                entry.hash());
    }

    static List<HistoryEntry> redact(List<HistoryEntry> entries, Visibility visibility) {
        return entries.stream().map(visibility::cut).toList();
    }
}
