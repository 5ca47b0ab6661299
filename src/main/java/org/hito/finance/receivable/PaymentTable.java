package org.hito.finance.receivable;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the payments of firms. */
@Component
class PaymentTable {

    private static final Rows<Payment> ROW = Rows.of(Payment.class);

    private final JdbcClient jdbc;

    PaymentTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Payment> of(UUID delivery) {
        return jdbc.sql("SELECT * FROM finance_payment WHERE delivery = ? ORDER BY day, recorded_at, id")
                .param(delivery)
                .query(ROW)
                .list();
    }

    /** Also finds an annulled payment. */
    Optional<Payment> find(UUID id) {
        return jdbc.sql("SELECT * FROM service_payment WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** The annulled payments of a charge, oldest first. */
    List<AnnulledPayment> annulled(UUID delivery) {
        return jdbc.sql("""
                        SELECT p.id, p.day, p.amount, a.grounds, a.replaced_by FROM service_payment p
                        JOIN annulment a ON a.record = p.id AND a.type = ? WHERE p.delivery = ? ORDER BY a.at, p.id
                        """)
                .params(Payment.TYPE, delivery)
                .query(Rows.of(AnnulledPayment.class))
                .list();
    }

    void add(Payment it) {
        jdbc.sql("""
                        INSERT INTO service_payment (id, delivery, day, amount, evidence, recorded_by, recorded_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.delivery())
                .param(it.day())
                .param(it.amount())
                .param(it.evidence().toArray(String[]::new))
                .param(it.recordedBy())
                .param(Timestamp.from(it.recordedAt()))
                .update();
    }
}
