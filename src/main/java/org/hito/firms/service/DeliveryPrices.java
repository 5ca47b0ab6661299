package org.hito.firms.service;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.finance.receivable.ChargedServices;
import org.hito.platform.lock.InitiativeLocks;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets the finance module correct or write off the price of a service that was delivered to a firm. */
@Component
class DeliveryPrices implements ChargedServices {

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    DeliveryPrices(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    @Override
    public String table() {
        return "service_delivery";
    }

    @Override
    public void lock(UUID delivery) {
        locks.lockOwner(Services.INITIATIVE_OF_DELIVERY, delivery);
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
