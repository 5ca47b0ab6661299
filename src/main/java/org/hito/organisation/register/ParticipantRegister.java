package org.hito.organisation.register;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.RequestCache;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.SingletonSupplier;

/**
 * Registers the organisations that forms name as participants of an initiative. Entries with the same organisation name
 * are merged, and changes to their data are written to the audit log.
 */
@Component
public class ParticipantRegister {

    /** It is not known whether the organisation is a firm, so no rule was evaluated. */
    public static final String KIND_UNKNOWN = "KIND_UNKNOWN";

    private final ParticipantTable participantTable;
    private final Organisations organisations;
    private final FormerNames formerNames;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final OrganisationBatchTable directory;

    ParticipantRegister(
            ParticipantTable participantTable,
            Organisations organisations,
            FormerNames formerNames,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            OrganisationBatchTable directory) {
        this.participantTable = participantTable;
        this.organisations = organisations;
        this.formerNames = formerNames;
        this.auditLog = auditLog;
        this.events = events;
        this.directory = directory;
    }

    /** Registers organisations as participants, or updates the data of existing ones. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void register(UUID initiative, Collection<OrganisationFacts> facts) {
        ParticipantLookup participantLookup = locked(initiative);
        join(
                initiative,
                participantLookup,
                facts.stream()
                        .map(reported -> merge(initiative, participantLookup, reported))
                        .toList());
    }

    /** The same for contributors, which do not become participants by contributing. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void contributors(UUID initiative, Collection<OrganisationFacts> facts) {
        ParticipantLookup participantLookup = locked(initiative);
        facts.forEach(reported -> merge(initiative, participantLookup, reported));
    }

    private void join(
            UUID initiative, ParticipantLookup participantLookup, Collection<ClusterParticipant> participants) {
        if (participants.isEmpty()) {
            return;
        }
        participantTable.joined(
                participants.stream().map(ClusterParticipant::id).toList());
        events.publishEvent(new ParticipantsNamed(
                initiative,
                participants.stream()
                        .map(it -> new ParticipantsNamed.Named(
                                Objects.requireNonNull(participantLookup.organisations.get(it.id())), it.chainLink()))
                        .distinct()
                        .toList()));
    }

    /** Replaces the initiative's commitments. Those that are no longer listed are dropped. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void commitments(UUID initiative, Collection<Commitment> commitments) {
        ParticipantLookup participantLookup = locked(initiative);
        Map<Commitment, UUID> before = participantTable.commitments(initiative);
        Map<Commitment, UUID> added = new LinkedHashMap<>();
        List<ClusterParticipant> joining = new ArrayList<>();
        for (Commitment reported : commitments) {
            ClusterParticipant participant =
                    merge(initiative, participantLookup, OrganisationFacts.named(reported.actor(), null));
            Commitment commitment = reported.by(participant.name());
            if (reported.kind() != CommitmentKind.MONEY) {
                joining.add(participant);
            }
            if (before.remove(commitment) == null) {
                UUID id = participantTable.add(initiative, participant.id(), commitment);
                added.put(commitment, id);
                auditLog.record(entry(initiative, OrganisationAuditEvents.COMMITMENT_RECORDED, commitment.actor())
                        .with("commitment", id.toString())
                        .with(
                                "organisation",
                                Objects.toString(participantLookup.organisations.get(participant.id()), null))
                        .with("kind", commitment.kind().name())
                        .with("description", commitment.description())
                        .with("hours", commitment.hoursPerMonth())
                        .with("amount", commitment.amount())
                        .with("currency", commitment.currency())
                        .with("signatory", commitment.signatory())
                        .with("until", Objects.toString(commitment.until(), null)));
            }
        }
        before.forEach((gone, id) -> {
            participantTable.dropCommitment(id);
            auditLog.record(entry(initiative, OrganisationAuditEvents.COMMITMENT_DROPPED, gone.actor())
                    .with("kind", gone.kind().name())
                    .with("description", gone.description()));
            List<Commitment> successors = withTermsOf(gone, added.keySet());
            if (successors.size() == 1 && withTermsOf(gone, before.keySet()).size() == 1) {
                Commitment next = successors.getFirst();
                events.publishEvent(
                        new CommitmentReworded(initiative, id, Objects.requireNonNull(added.get(next)), next));
            }
        });
        join(initiative, participantLookup, joining);
    }

    private static List<Commitment> withTermsOf(Commitment model, Set<Commitment> commitments) {
        return commitments.stream()
                .filter(it -> it.terms().equals(model.terms()))
                .toList();
    }

    /**
     * An organisation's participation in an initiative.
     *
     * @param organisation its id in the community's directory
     */
    public record Part(UUID organisation, @Nullable ActorKind kind) {}

    /** The participants that a form names, by name. New ones are registered. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Part> parts(UUID initiative, Collection<String> names) {
        if (names.isEmpty()) {
            return Map.of();
        }
        ParticipantLookup participantLookup = locked(initiative);
        Map<String, ClusterParticipant> named = new HashMap<>();
        names.forEach(name -> named.computeIfAbsent(
                name, it -> merge(initiative, participantLookup, OrganisationFacts.named(it, null))));
        Map<UUID, UUID> ids = participantTable.organisations(initiative);
        Map<String, Part> parts = new HashMap<>();
        named.forEach((name, participant) ->
                parts.put(name, new Part(Objects.requireNonNull(ids.get(participant.id())), participant.kind())));
        return parts;
    }

    /** Resolves a current or former name to an organisation within an initiative. Registers nothing. */
    public Optional<UUID> resolve(UUID initiative, String name) {
        return Optional.ofNullable(resolveAll(initiative, List.of(name)).get(name));
    }

    /** Like {@link #resolve}, for many names. Unknown ones are left out. */
    public Map<String, UUID> resolveAll(UUID initiative, Collection<String> names) {
        ParticipantLookup participantLookup = known(initiative);
        Supplier<Map<String, Organisation>> registered = SingletonSupplier.of(() -> directory.matching(
                names.stream().map(ClusterParticipant::normalised).distinct().toList()));
        Map<String, UUID> found = new HashMap<>();
        for (String name : names) {
            String called = organisations.withTaxId(name).orElse(name);
            Supplier<Optional<UUID>> inDirectory = () -> called.equals(name)
                    ? Optional.ofNullable(registered.get().get(ClusterParticipant.normalised(name)))
                            .map(Organisation::id)
                    : organisations.resolve(called);
            participantLookup
                    .named(called, inDirectory)
                    .map(it -> participantLookup.organisations.get(it.id()))
                    .or(inDirectory)
                    .ifPresent(it -> found.put(name, it));
        }
        return found;
    }

    /** Replaces the participants' data that came from earlier answers. */
    void correct(UUID initiative, List<FactsChange> changes) {
        ParticipantLookup participantLookup = locked(initiative);
        changes.stream()
                .collect(Collectors.groupingBy(FactsChange::organisation))
                .forEach((organisation, own) -> participantLookup
                        .of(organisation)
                        .ifPresent(before -> {
                            ClusterParticipant after = before;
                            for (FactsChange change : own) {
                                after = change.applyTo(after);
                            }
                            changed(initiative, before, after);
                        }));
    }

    /** Those of the organisations that no list has described stay only as contributors. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void keepAsContributors(UUID initiative, List<UUID> organisations) {
        if (!organisations.isEmpty()) {
            participantTable.keepAsContributors(initiative, organisations);
        }
    }

    /** Adds a firm of the directory as a participant with this chain link. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void enrol(UUID initiative, Organisation firm, ChainLink link) {
        ParticipantLookup participantLookup = locked(initiative);
        ClusterParticipant before = participantLookup.of(firm.id()).orElse(null);
        if (before != null) {
            changed(initiative, before, before.with(facts(firm, link)));
        }
        participantTable.joined(List.of((before == null ? insert(participantLookup, firm, link) : before).id()));
    }

    /**
     * Adds registered organisations as participants. The eligibility rules decide about the firms. The data of existing
     * participants do not change.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(UUID initiative, List<Organisation> joining, Function<Organisation, @Nullable ChainLink> link) {
        ParticipantLookup participantLookup = locked(initiative);
        participantTable.joined(joining.stream()
                .map(it -> participantLookup
                        .of(it.id())
                        .orElseGet(() -> insert(participantLookup, it, link.apply(it)))
                        .id())
                .toList());
        events.publishEvent(new ParticipantsNamed(
                initiative,
                joining.stream()
                        .map(it -> new ParticipantsNamed.Named(it.id(), link.apply(it)))
                        .toList()));
    }

    private ClusterParticipant insert(
            ParticipantLookup participantLookup, Organisation organisation, @Nullable ChainLink link) {
        String name = ClusterParticipant.normalised(organisation.name());
        String key = participantLookup.participants.containsKey(name)
                ? name + " "
                        + Objects.toString(
                                organisation.taxId(), organisation.id().toString())
                : name;
        ClusterParticipant added = ClusterParticipant.first(UUID.randomUUID(), facts(organisation, link));
        participantTable.insert(participantLookup.initiative, organisation.id(), key, added);
        participantLookup.participants.put(key, added);
        participantLookup.organisations.put(added.id(), organisation.id());
        identified(participantLookup.initiative, organisation.id(), added);
        return added;
    }

    private static OrganisationFacts facts(Organisation it, @Nullable ChainLink link) {
        return new OrganisationFacts(
                it.name(), it.kind(), link, it.size(), it.anchor(), it.municipality(), null, null, null);
    }

    /** All organisations in an initiative's register, by name. */
    public List<RegisteredParticipant> of(UUID initiative) {
        return RequestCache.read(new ParticipantsOf(initiative), () -> read(initiative));
    }

    /** A council does not read who only contributes, because that may be a project that it has not been shown. */
    public List<RegisteredParticipant> seenWith(Sight sight, UUID initiative) {
        return of(initiative).stream()
                .filter(it -> !sight.submittedOnly() || it.standing() != Standing.CONTRIBUTOR)
                .toList();
    }

    private record ParticipantsOf(UUID initiative) {}

    private List<RegisteredParticipant> read(UUID initiative) {
        var commitments = participantTable.commitments(initiative).keySet();
        return participantTable.parts(initiative).entrySet().stream()
                .map(row -> {
                    ClusterParticipant participant = row.getKey();
                    ParticipantTable.Part part = row.getValue();
                    return new RegisteredParticipant(
                            participant,
                            part.organisation(),
                            part.knownKind(),
                            commitments.stream()
                                    .filter(it -> it.actor().equals(participant.name()))
                                    .toList(),
                            part.standing(),
                            participant.kind() == null && part.standing() == Standing.TO_COMPLETE
                                    ? List.of(KIND_UNKNOWN)
                                    : part.reasons());
                })
                .toList();
    }

    /** The current municipality of each organisation; empty if it is unknown. */
    public Map<UUID, String> municipalities(Collection<UUID> ids) {
        Map<UUID, String> found = new HashMap<>();
        organisations.known(ids).forEach(it -> found.put(it.id(), Objects.toString(it.municipality(), "")));
        return found;
    }

    private ParticipantLookup locked(UUID initiative) {
        participantTable.lock(initiative);
        return known(initiative);
    }

    private ParticipantLookup known(UUID initiative) {
        ParticipantLookup participantLookup = new ParticipantLookup(initiative);
        for (ClusterParticipant it : participantTable.actors(initiative)) {
            ClusterParticipant namesake =
                    participantLookup.participants.put(ClusterParticipant.normalised(it.name()), it);
            if (namesake != null) {
                // It must still be found by its organisation, or it would be added a second time.
                participantLookup.participants.put(namesake.id().toString(), namesake);
            }
        }
        participantLookup.organisations.putAll(participantTable.organisations(initiative));
        participantLookup.former.putAll(formerNames.participants(initiative));
        return participantLookup;
    }

    /** The participants loaded for one form. It locks the directory at most once, and only before changing it. */
    private final class ParticipantLookup {

        private final Map<String, ClusterParticipant> participants = new HashMap<>();
        private final Map<UUID, UUID> organisations = new HashMap<>();
        private final Map<String, UUID> former = new HashMap<>();
        private final UUID initiative;
        private boolean locked;

        ParticipantLookup(UUID initiative) {
            this.initiative = initiative;
        }

        /** Matches a former name only if no participant has that name today. */
        Optional<ClusterParticipant> named(String name) {
            return named(name, () -> ParticipantRegister.this.organisations.resolve(name));
        }

        Optional<ClusterParticipant> named(String name, Supplier<Optional<UUID>> inDirectory) {
            String key = ClusterParticipant.normalised(name);
            ClusterParticipant existing = participants.get(key);
            if (existing != null || !former.containsKey(key)) {
                return Optional.ofNullable(existing);
            }
            UUID participant = former.get(key);
            return inDirectory.get().isPresent()
                    ? Optional.empty()
                    : participants.values().stream()
                            .filter(it -> it.id().equals(participant))
                            .findFirst();
        }

        UUID organisation(OrganisationFacts facts) {
            if (!locked) {
                ParticipantRegister.this.organisations.lock();
                locked = true;
            }
            return ParticipantRegister.this.organisations.named(facts, initiative);
        }

        /** The organisation's participant, which may have another name after a merge. */
        Optional<ClusterParticipant> of(UUID organisation) {
            return participants.values().stream()
                    .filter(it -> organisation.equals(organisations.get(it.id())))
                    .findFirst();
        }
    }

    private ClusterParticipant merge(UUID initiative, ParticipantLookup participantLookup, OrganisationFacts reported) {
        OrganisationFacts typed =
                organisations.withTaxId(reported.name()).map(reported::withName).orElse(reported);
        ClusterParticipant existing = participantLookup.named(typed.name()).orElse(null);
        UUID organisation = existing == null ? participantLookup.organisation(typed) : null;
        // Use the directory's name, however it was typed.
        OrganisationFacts facts = organisation == null ? typed : typed.withName(organisations.name(organisation));
        String key = ClusterParticipant.normalised(facts.name());
        ClusterParticipant before = organisation == null
                ? existing
                : participantLookup.of(organisation).orElse(null);
        ClusterParticipant after =
                before == null ? ClusterParticipant.first(UUID.randomUUID(), facts) : before.with(facts);
        participantLookup.participants.put(key, after);
        if (before == null) {
            UUID registered = Objects.requireNonNull(organisation);
            participantTable.insert(initiative, registered, key, after);
            participantLookup.organisations.put(after.id(), registered);
            identified(initiative, registered, after);
        } else if ((changed(initiative, before, after) || facts.constituted() != null) && organisation == null) {
            // Legal constitution is stored on the organisation only, so it can be new while the participant is
            // unchanged.
            participantLookup.organisation(facts.withName(after.name()));
        }
        return after;
    }

    private boolean changed(UUID initiative, ClusterParticipant before, ClusterParticipant after) {
        if (before.equals(after)) {
            return false;
        }
        participantTable.update(after);
        auditLog.record(entry(initiative, SharedAuditEvents.ACTOR_CHANGED, after.name())
                .changed("facts", ParticipantTable.auditValues(before), ParticipantTable.auditValues(after)));
        return true;
    }

    private void identified(UUID initiative, UUID organisation, ClusterParticipant added) {
        auditLog.record(entry(initiative, SharedAuditEvents.ACTOR_IDENTIFIED, added.name())
                .with("organisation", organisation.toString())
                .with("facts", ParticipantTable.auditValues(added)));
    }

    private static AuditEntry entry(UUID initiative, String event, String name) {
        return AuditEntry.of(AuditStream.initiative(initiative), event).with("name", name);
    }

    /** The names of the initiative's firms. They benefit from its matters, so their seats are proposed for recusal. */
    public List<String> firmNames(UUID initiative) {
        return of(initiative).stream()
                .map(RegisteredParticipant::actor)
                .filter(it -> it.kind() == ActorKind.FIRM)
                .map(ClusterParticipant::name)
                .toList();
    }
}
