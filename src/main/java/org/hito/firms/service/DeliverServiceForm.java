package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data for delivering a service.
 *
 * @param payBy the due date of a paid service, if one was agreed
 */
record DeliverServiceForm(
        String service,
        String firm,
        LocalDate day,
        @Nullable LocalDate payBy,
        String notes,
        @Nullable List<String> evidence) {}
