package org.hito.finance.contribution;

import java.sql.Timestamp;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to receipts and expenses. A receipt that a form declared and later retracted stays stored but no longer counts. */
@Component
class MovementTable {

    private static final Rows<Movement> ROW = Rows.of(Movement.class);

    private static final String NOT_ANNULLED = Annulments.notAnnulled(LedgerEntry.TYPE, "it.id");

    private final JdbcClient jdbc;

    MovementTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the movements that count, in date order. */
    List<Movement> of(UUID contribution) {
        return jdbc.sql(
                        "SELECT * FROM contribution_movement it WHERE contribution = ? AND NOT undone AND %s ORDER BY day, recorded_at, id"
                                .formatted(NOT_ANNULLED))
                .param(contribution)
                .query(ROW)
                .list();
    }

    /** The receipts that came with the pledge's own form, annulled or not. They have no audit entry of their own. */
    List<Movement> byForm(UUID contribution) {
        return jdbc.sql("""
                        SELECT * FROM contribution_movement WHERE contribution = ? AND NOT undone AND told_by NOT IN (?, ?, ?)
                        ORDER BY day, recorded_at, id
                        """)
                .params(
                        contribution,
                        MovementRecorder.form(Movement.Kind.RECEIVED),
                        MovementRecorder.form(Movement.Kind.SPENT),
                        Refunds.FORM)
                .query(ROW)
                .list();
    }

    Set<UUID> transferHalves(UUID contribution) {
        return jdbc.sql("""
SELECT id FROM contribution_movement it WHERE contribution = ? AND kind = 'RECEIVED'
  AND (transfer_receipt IS NOT NULL OR (SELECT true FROM contribution_movement t WHERE t.transfer_receipt = it.id LIMIT 1))
""").param(contribution).query(UUID.class).set();
    }

    void add(Movement it) {
        add(it, null, false);
    }

    /**
     * @param transferReceipt the other half, if it is the refund of a transfer
     * @param additional whether it is the receipt of a transfer that comes on top of the pledge
     */
    void add(Movement it, @Nullable UUID transferReceipt, boolean additional) {
        jdbc.sql("""
                        INSERT INTO contribution_movement
                          (id, contribution, kind, day, amount, concept, payee, contract_number, invoice_number, budget_line,
                           evidence, told_by, recorded_by, recorded_at, action, transfer_receipt, additional)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?, false))
                        """)
                .param(it.id())
                .param(it.contribution())
                .param(it.kind().name())
                .param(it.day())
                .param(it.amount())
                .param(it.concept())
                .param(it.payee())
                .param(it.contractNumber())
                .param(it.invoiceNumber())
                .param(it.budgetLine())
                .param(it.evidence().toArray(String[]::new))
                .param(it.toldBy())
                .param(it.recordedBy())
                .param(Timestamp.from(it.recordedAt()))
                .param(it.action())
                .param(transferReceipt)
                .param(additional)
                .update();
    }

    /** Counts the receipts and expenses that were not entered in the given form. */
    int countOutsideForm(UUID contribution, String form) {
        return jdbc.sql(
                        "SELECT count(*) FROM contribution_movement it WHERE contribution = ? AND NOT undone AND told_by <> ? AND "
                                + NOT_ANNULLED)
                .params(contribution, form)
                .query(Integer.class)
                .single();
    }

    void undo(UUID contribution, String form) {
        jdbc.sql("UPDATE contribution_movement SET undone = true WHERE contribution = ? AND told_by = ?")
                .params(contribution, form)
                .update();
    }
}
