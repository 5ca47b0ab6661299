package org.hito.finance.receivable;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Rows of what firms paid. */
@Component
class PaymentTable {

    private static final Rows<Payment> ROW = Rows.of(Payment.class);

    private final JdbcClient jdbc;

    PaymentTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Payment> of(UUID delivery) {
        return jdbc.sql("SELECT * FROM service_payment WHERE delivery = ? ORDER BY day, recorded_at, id")
                .param(delivery)
                .query(ROW)
                .list();
    }

    void add(Payment it) {
        jdbc.sql(
                        """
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
