package org.hito.organisation.enrolment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.ChainLink;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Undoes {@link BulkEnrolment#add}. A new participant leaves the initiative, and an earlier one returns to its former status. */
@Component
class BulkEnrolmentReversal implements ImportReversal {

    private final JdbcClient jdbc;
    private final EnrolmentTable enrolments;
    private final DropEnrolment drop;
    private final Admission admission;
    private final ParticipantUses uses;
    private final TeamAccess team;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final InitiativeLocks locks;

    BulkEnrolmentReversal(
            JdbcClient jdbc,
            EnrolmentTable enrolments,
            DropEnrolment drop,
            Admission admission,
            ParticipantUses uses,
            TeamAccess team,
            CurrentUser currentUser,
            AuditLog auditLog,
            InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.enrolments = enrolments;
        this.drop = drop;
        this.admission = admission;
        this.uses = uses;
        this.team = team;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.locks = locks;
    }

    @Override
    public String type() {
        return BulkEnrolment.ITEM_TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, ImportItem> byActor = items.stream().collect(Collectors.toMap(ImportItem::record, it -> it));
        List<ImportedParticipant> participants = actors(byActor.keySet());
        if (participants.isEmpty()) {
            return Map.of();
        }
        UUID initiative = participants.get(0).initiative();
        if (!team.permission(initiative).isGranted()) {
            return participants.stream().collect(Collectors.toMap(ImportedParticipant::id, it -> KeptReason.REFUSED));
        }
        Set<UUID> added = items.stream()
                .filter(it -> it.replaced() == null)
                .map(ImportItem::record)
                .collect(Collectors.toSet());
        Set<UUID> used = uses.used(participants, added);
        Map<UUID, Enrolment> known = enrolments.last(initiative);
        Map<UUID, KeptReason> kept = new HashMap<>();
        Map<UUID, @Nullable ChainLink> waiting = new HashMap<>();
        for (ImportedParticipant participant : participants) {
            Enrolment last = known.get(participant.organisation());
            if (last != null && (last.decidedBy() != null || last.open())) {
                kept.put(participant.id(), KeptReason.CHANGED);
            } else if (used.contains(participant.id())) {
                kept.put(participant.id(), KeptReason.USED);
            } else {
                withdraw(participant, last, grounds);
                if (added.contains(participant.id())) {
                    jdbc.sql("DELETE FROM actor WHERE id = ?")
                            .param(participant.id())
                            .update();
                } else if (Boolean.parseBoolean(
                        Objects.requireNonNull(byActor.get(participant.id())).replaced())) {
                    waiting.put(participant.organisation(), participant.chainLink());
                } else {
                    jdbc.sql("UPDATE actor SET joined = false WHERE id = ?")
                            .param(participant.id())
                            .update();
                }
            }
        }
        admission.evaluate(initiative, waiting);
        return kept;
    }

    private void withdraw(ImportedParticipant participant, @Nullable Enrolment last, String grounds) {
        if (last != null && last.living()) {
            drop.end(last, currentUser.person(), grounds);
        }
        // A departure that was recorded before the import is preserved.
        jdbc.sql("""
                        DELETE FROM enrolment
                        WHERE initiative = ? AND organisation = ? AND NOT proposed AND (decided_by IS NULL OR id = ?)
                        """)
                .params(participant.initiative(), participant.organisation())
                .param(last == null ? null : last.id())
                .update();
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(participant.initiative()), OrganisationAuditEvents.LEFT_OUT)
                        .with("organisation", participant.organisation().toString())
                        .with("name", participant.name())
                        .with("grounds", grounds));
    }

    @Override
    public Optional<Link> link(UUID record) {
        return jdbc.sql("SELECT name, organisation, initiative FROM actor WHERE id = ?")
                .param(record)
                .query((row, n) -> team.readsConfidential(row.getObject("initiative", UUID.class))
                        ? Optional.of(new Link(row.getString("name"), "/actors/" + row.getString("organisation")))
                        : Optional.<Link>empty())
                .optional()
                .flatMap(it -> it);
    }

    private List<ImportedParticipant> actors(Set<UUID> ids) {
        locks.lockAll(() -> jdbc.sql("SELECT DISTINCT initiative FROM actor WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> row.getObject(1, UUID.class))
                .list());
        return jdbc.sql("""
                        SELECT id, initiative, organisation, name, chain_link,
                          greatest(row_since, 'epoch') AS since
                        FROM actor WHERE id = ANY (?) ORDER BY id
                        """)
                .param(ids.toArray(UUID[]::new))
                .query(Rows.of(ImportedParticipant.class))
                .list();
    }
}
