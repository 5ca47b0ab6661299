package org.hito.firms.service;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.finance.receivable.ChargedServices;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets the finance module correct or write off the price of a service that was delivered to a firm. */
@Component
class DeliveryPrices implements ChargedServices {

    private final JdbcClient jdbc;

    DeliveryPrices(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String table() {
        return "service_delivery";
    }

    @Override
    public void lock(UUID delivery) {
        jdbc.sql("SELECT id FROM service_delivery WHERE id = ? FOR NO KEY UPDATE")
                .param(delivery)
                .query(UUID.class)
                .optional();
    }

    @Override
    public void correct(UUID delivery, BigDecimal amount, LocalDate payBy) {
        jdbc.sql("UPDATE service_delivery SET price_amount = ?, price_pay_by = ?, written_off = false WHERE id = ?")
                .params(amount, payBy, delivery)
                .update();
    }

    @Override
    public void writeOff(UUID delivery) {
        jdbc.sql("UPDATE service_delivery SET written_off = true WHERE id = ?")
                .param(delivery)
                .update();
    }
}
