package org.hito.finance.contribution;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.finance.FinanceAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.correction.AnnulledOrganisationReferences;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Deletes an organisation's annulled pledges when the organisation itself is annulled as a mistaken entry. They remain in
 * the audit log and in views of past dates.
 */
@Component
class AnnulledPledges implements AnnulledOrganisationReferences {

    /** Makes the comparisons of contributions expect no rows of a deleted pledge. */
    static final Comparison.Amended REMOVALS = new Comparison.Amended(
            List.of(Amendable.annulledOnly(Contribution.TYPE, "contribution", FinanceAuditEvents.CONTRIBUTION_REMOVED)),
            (event, value) -> value);

    record Pledge(UUID id, UUID initiative, String contributor) {}

    private final JdbcClient jdbc;
    private final TeamAccess team;
    private final Annulments annulments;
    private final AuditLog auditLog;
    private final InitiativeLocks locks;

    AnnulledPledges(JdbcClient jdbc, TeamAccess team, Annulments annulments, AuditLog auditLog, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.team = team;
        this.annulments = annulments;
        this.auditLog = auditLog;
        this.locks = locks;
    }

    @Override
    public List<UUID> of(UUID[] organisations) {
        return pledges(organisations).stream().map(Pledge::id).toList();
    }

    @Override
    public void remove(UUID[] organisations, String grounds) {
        pledges(organisations).forEach(it -> remove(it, grounds));
    }

    void remove(Pledge pledge, String grounds) {
        locks.lock(pledge.initiative());
        for (String sql : List.of(
                "DELETE FROM contribution_change WHERE contribution = ? RETURNING id",
                "DELETE FROM contribution_movement WHERE contribution = ? RETURNING id",
                "DELETE FROM contribution WHERE id = ? RETURNING id")) {
            annulments.delete(jdbc.sql(sql)
                    .param(pledge.id())
                    .query((row, n) -> row.getObject(1, UUID.class))
                    .list());
        }
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(pledge.initiative()), FinanceAuditEvents.CONTRIBUTION_REMOVED)
                        .with(Amendable.RECORD, pledge.id().toString())
                        .with("name", pledge.contributor())
                        .with("grounds", grounds));
    }

    /** A pledge from which a project has spent stays, because the project's own records refer to it. */
    private List<Pledge> pledges(UUID[] organisations) {
        return jdbc.sql("""
                        SELECT c.id, c.initiative, c.contributor FROM contribution_entered c
                        WHERE c.organisation = ANY (?) AND c.annulled
                          AND NOT EXISTS (SELECT 1 FROM project_spending s WHERE s.contribution = c.id)
                        ORDER BY c.id
                        """).param(organisations).query(Rows.of(Pledge.class)).list().stream()
                .filter(it -> team.readsConfidential(it.initiative()))
                .toList();
    }
}
