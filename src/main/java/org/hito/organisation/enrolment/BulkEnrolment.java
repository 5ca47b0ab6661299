package org.hito.organisation.enrolment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Adds the organisations of an imported list to an initiative. {@link Admission} applies the usual rules to its firms. */
@Component
public class BulkEnrolment {

    /** The most organisations that one list can add. */
    public static final int MAX_ORGANISATIONS = 1_000;

    /** The type of the import's items. An item's record is the participant's row. */
    public static final String ITEM_TYPE = "participation";

    /**
     * @param reasons codes for {@link Eligibility#messageKey}
     * @param settled whether it already takes part or its enrolment has been decided, so that a list changes nothing
     */
    public record Verdict(EnrolmentStatus standing, List<String> reasons, boolean settled) {}

    /** @param joined false for an organisation that only contributes */
    record ParticipantEntry(UUID id, UUID organisation, boolean joined) {}

    private final AdmissionPreview preview;
    private final EnrolmentTable enrolments;
    private final ParticipantRegister register;
    private final Initiatives initiatives;
    private final Team team;
    private final People people;
    private final JdbcClient jdbc;

    BulkEnrolment(
            AdmissionPreview preview,
            EnrolmentTable enrolments,
            ParticipantRegister register,
            Initiatives initiatives,
            Team team,
            People people,
            JdbcClient jdbc) {
        this.preview = preview;
        this.enrolments = enrolments;
        this.register = register;
        this.initiatives = initiatives;
        this.team = team;
        this.people = people;
        this.jdbc = jdbc;
    }

    /** Only the director decides on enrolments. The caller has checked that the user sees the initiative. */
    public Permission permission(Initiative initiative) {
        return Permission.granted()
                .unless(
                        !people.current().id().equals(initiative.directing()),
                        () -> new NotAllowed("problem.list-enrolment-director"))
                .and(initiative.status().workPermission());
    }

    /** The initiatives in which the current user may enrol a list, by name. */
    public List<Initiative> initiatives() {
        List<UUID> own = team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .distinct()
                .toList();
        return initiatives.all(own).stream()
                .filter(it -> permission(it).isGranted())
                .sorted(Comparator.comparing(Initiative::name))
                .toList();
    }

    /** What {@link #add} would make of each organisation, by its id. They need not be registered yet. */
    public Map<UUID, Verdict> verdicts(UUID initiative, List<Organisation> organisations) {
        List<Optional<AdmissionPreview.Outcome>> outcomes = preview.of(initiative, organisations, index -> null);
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        Map<UUID, ParticipantEntry> participants = actors(initiative);
        Map<UUID, Verdict> verdicts = new HashMap<>();
        for (int i = 0; i < organisations.size(); i++) {
            Organisation it = organisations.get(i);
            ParticipantEntry participant = participants.get(it.id());
            boolean joined = participant != null && participant.joined();
            verdicts.put(
                    it.id(),
                    outcomes.get(i)
                            .map(found -> new Verdict(
                                    found.status(), found.reasons(), !Admission.needsEvaluation(known.get(it.id()))))
                            .orElseGet(() -> it.kind() == null
                                    ? new Verdict(
                                            EnrolmentStatus.INCOMPLETE,
                                            List.of(ParticipantRegister.KIND_UNKNOWN),
                                            joined)
                                    : new Verdict(EnrolmentStatus.ENROLLED, List.of(), joined)));
        }
        return verdicts;
    }

    /**
     * The caller has checked the permission. No mail is sent.
     *
     * @param organisations registered ones, each once
     * @return the items by which {@link BulkEnrolmentReversal} undoes it
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> add(UUID initiative, List<Organisation> organisations) {
        if (organisations.isEmpty()) {
            return List.of();
        }
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        Map<UUID, ParticipantEntry> before = actors(initiative);
        register.add(initiative, organisations, it -> Participation.link(it, known.get(it.id())));
        Map<UUID, ParticipantEntry> after = actors(initiative);
        return organisations.stream()
                .map(it -> {
                    ParticipantEntry earlier = before.get(it.id());
                    UUID participant =
                            Objects.requireNonNull(after.get(it.id())).id();
                    return new ImportItem(
                            ITEM_TYPE, participant, earlier == null ? null : String.valueOf(earlier.joined()));
                })
                .toList();
    }

    /** The organisations in the initiative's participant register, with any status. */
    public Set<UUID> listed(UUID initiative) {
        return actors(initiative).keySet();
    }

    private Map<UUID, ParticipantEntry> actors(UUID initiative) {
        return jdbc
                .sql("SELECT id, organisation, joined FROM actor WHERE initiative = ?")
                .param(initiative)
                .query(ParticipantEntry.class)
                .list()
                .stream()
                .collect(Collectors.toMap(ParticipantEntry::organisation, it -> it, (first, other) -> first));
    }
}
