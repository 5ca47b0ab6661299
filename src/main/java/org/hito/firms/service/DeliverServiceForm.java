package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What delivering a service asks for.
 *
 * @param payBy last day to pay a service with a price, where one was agreed
 */
public record DeliverServiceForm(
        String service,
        String firm,
        LocalDate day,
        @Nullable LocalDate payBy,
        String notes,
        @Nullable List<String> evidence) {}
