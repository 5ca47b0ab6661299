package org.hito.finance.receivable;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the corrections, write-offs and promised payment dates of what firms owe for services. */
@Component
class ChargeChangeTable {

    private static final Rows<ChargeChange> ROW = Rows.of(ChargeChange.class);

    private final JdbcClient jdbc;

    ChargeChangeTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Newest first. */
    List<ChargeChange> of(UUID delivery) {
        return jdbc.sql("SELECT * FROM service_charge_change WHERE delivery = ? ORDER BY number DESC")
                .param(delivery)
                .query(ROW)
                .list();
    }

    void add(ChargeChange it) {
        jdbc.sql("""
                        INSERT INTO service_charge_change (id, delivery, kind, amount_before, pay_by_before, promised_for, grounds, person,
                          at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.delivery())
                .param(it.kind().name())
                .param(it.amountBefore())
                .param(it.payByBefore())
                .param(it.promisedFor())
                .param(it.grounds())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }
}
