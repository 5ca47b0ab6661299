package org.hito.finance.contribution;

import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.Rows;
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
