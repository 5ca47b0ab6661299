package org.hito.organisation.correction;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.enrolment.DropEnrolment;
import org.hito.organisation.merge.ParticipantRemoval;
import org.hito.organisation.register.ChangeOrganisation;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationLocks;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects or annuls an organisation that was entered by mistake. It can be annulled only if no other record depends on
 * it.
 */
@Component
class OrganisationCorrections implements Correctable<OrganisationCorrections.Entry> {

    /** @param stored null once the organisation is annulled */
    record Entry(UUID id, String name, @Nullable Organisation stored) {}

    private static final Amendable RECORDS = Organisations.AMENDABLE;
    private static final String ORGANISATION = "organisation";

    private final Organisations organisations;
    private final OrganisationRows rows;
    private final OrganisationDependents dependents;
    private final ChangeOrganisation change;
    private final DropEnrolment enrolments;
    private final ParticipantRemoval participantRemoval;
    private final Annulments annulments;
    private final TaskForms forms;
    private final AuditLog auditLog;
    private final ObjectProvider<AnnulledOrganisationReferences> annulledUses;
    private final OrganisationLocks organisationLocks;

    OrganisationCorrections(
            Organisations organisations,
            OrganisationRows rows,
            OrganisationDependents dependents,
            ChangeOrganisation change,
            DropEnrolment enrolments,
            ParticipantRemoval participantRemoval,
            Annulments annulments,
            TaskForms forms,
            AuditLog auditLog,
            ObjectProvider<AnnulledOrganisationReferences> annulledUses,
            OrganisationLocks organisationLocks) {
        this.organisations = organisations;
        this.rows = rows;
        this.dependents = dependents;
        this.change = change;
        this.enrolments = enrolments;
        this.participantRemoval = participantRemoval;
        this.annulments = annulments;
        this.forms = forms;
        this.auditLog = auditLog;
        this.annulledUses = annulledUses;
        this.organisationLocks = organisationLocks;
    }

    @Override
    public String type() {
        return RECORDS.name();
    }

    @Override
    public Entry find(UUID id) {
        organisations.requireReader();
        return organisations.known(List.of(id)).stream()
                .findFirst()
                .map(it -> new Entry(id, it.name(), it))
                .or(() -> annulments.find(type(), id).map(it -> new Entry(id, String.valueOf(it.title()), null)))
                .orElseThrow(() -> new NotFound("problem.actor-not-found"));
    }

    @Override
    public Entry lock(UUID id) {
        organisations.lock();
        rows.lock(id);
        organisationLocks.lockInitiatives(id);
        return find(id);
    }

    @Override
    public String title(Entry entry) {
        return entry.name();
    }

    @Override
    public String page(Entry entry) {
        return (entry.stored() == null ? "/records/organisation/" : "/actors/") + entry.id();
    }

    @Override
    public String pagePattern() {
        return "/actors/{id}";
    }

    @Override
    public String list(Entry entry) {
        return "/actors";
    }

    @Override
    public ChangeLog changes(Entry entry) {
        return ChangeLog.of(
                        AuditStream.SYSTEM,
                        OrganisationAuditEvents.ORGANISATION_CHANGED,
                        RECORDS.corrected(),
                        RECORDS.annulled())
                .about(entry.id());
    }

    @Override
    public Permission permission(Entry entry) {
        Permission keeper = organisations.permission();
        return keeper.unless(
                keeper.isGranted() && organisations.mergedInto(entry.id()).isPresent(),
                () -> StateConflict.harmless("problem.merged-already", entry.name()));
    }

    @Override
    public TaskForms.PreparedForm form(Entry entry) {
        ObjectNode stored = change.formData(Objects.requireNonNull(entry.stored()));
        return forms.blank("register-actor", FormPrefill.of(stored), entry.id());
    }

    @Override
    public @Nullable UUID initiative(Entry entry) {
        return null;
    }

    /** The command logs the changed values, and a second entry adds the reason. */
    @Override
    public UUID correct(Entry entry, FormInput input, String grounds) {
        Organisation before = Objects.requireNonNull(entry.stored());
        Organisation after = change.execute(before, input);
        if (after.equals(before)) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        auditLog.record(entry(RECORDS.corrected(), after).with("grounds", grounds));
        return entry.id();
    }

    @Override
    public void requireAnnullable(Entry entry) {
        UUID[] ids = rows.withDuplicates(entry.id()).toArray(UUID[]::new);
        List<Dependent> found = dependents.of(entry.id(), ids, rows.initiatives(entry.id()));
        if (!found.isEmpty()) {
            throw new DependentRecords("problem.organisation-in-use", found);
        }
    }

    @Override
    public void requireAnnullableBriefly(Entry entry) {
        UUID[] ids = rows.withDuplicates(entry.id()).toArray(UUID[]::new);
        if (dependents.exist(entry.id(), ids, rows.initiatives(entry.id()))) {
            throw DependentRecords.unnamed();
        }
    }

    @Override
    public void annul(Entry entry, String grounds) {
        requireAnnullable(entry);
        List<Organisation> all = organisations.known(rows.withDuplicates(entry.id()));
        UUID[] ids = all.stream().map(Organisation::id).toArray(UUID[]::new);
        List<UUID> initiatives = rows.initiatives(entry.id());
        annulledUses.forEach(it -> it.remove(ids, grounds));
        enrolments.endAll(entry.id(), grounds);
        for (UUID initiative : initiatives) {
            participantRemoval.remove(initiative, entry.id());
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OrganisationAuditEvents.LEFT_OUT)
                    .with(ORGANISATION, entry.id().toString())
                    .with("name", entry.name())
                    .with("grounds", grounds));
        }
        rows.delete(ids);
        all.forEach(it -> annulments.add(type(), it.id(), grounds, null, annulled(it)));
    }

    static AuditEntry annulled(Organisation organisation) {
        return entry(RECORDS.annulled(), organisation).with("facts", Organisations.facts(organisation));
    }

    private static AuditEntry entry(String event, Organisation organisation) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with(Amendable.RECORD, organisation.id().toString())
                .with(ORGANISATION, organisation.id().toString())
                .with(Annulments.TITLE, organisation.name());
    }
}
