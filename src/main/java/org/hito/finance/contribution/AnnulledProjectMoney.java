package org.hito.finance.contribution;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes the annulled pledges and expenses of a project that is being removed. They remain in the audit log and in views of
 * past dates.
 */
@Component
public class AnnulledProjectMoney {

    private final JdbcClient jdbc;
    private final AnnulledPledges pledges;
    private final Annulments annulments;

    AnnulledProjectMoney(JdbcClient jdbc, AnnulledPledges pledges, Annulments annulments) {
        this.jdbc = jdbc;
        this.pledges = pledges;
        this.annulments = annulments;
    }

    /** Throws {@link DependentRecords} if the project has a pledge that is not annulled. */
    public void requireNoPledge(UUID project) {
        List<DependentRecords.Dependent> found = jdbc.sql("""
                        SELECT 'contribution' AS type, id, contributor AS title, '/contributions/' || id AS path
                        FROM contribution_entered WHERE project = ? AND NOT annulled ORDER BY contributor, id
                        """)
                .param(project)
                .query(DependentRecords.Dependent.class)
                .list();
        if (!found.isEmpty()) {
            throw new DependentRecords("problem.project-has-pledges", found);
        }
    }

    /** Money that still counts stays. The caller then rolls this back; otherwise it logs the removal of the project. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(UUID project, String grounds) {
        annulments.delete(jdbc.sql("DELETE FROM project_spending it WHERE project = ? AND NOT (%s) RETURNING id"
                        .formatted(Annulments.notAnnulled(LedgerEntry.TYPE, "it.id")))
                .param(project)
                .query((row, n) -> row.getObject(1, UUID.class))
                .list());
        jdbc.sql(
                        "SELECT id, initiative, contributor FROM contribution_entered WHERE project = ? AND annulled ORDER BY id")
                .param(project)
                .query(Rows.of(AnnulledPledges.Pledge.class))
                .list()
                .forEach(it -> pledges.remove(it, grounds));
    }
}
