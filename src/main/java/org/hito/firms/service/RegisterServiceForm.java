package org.hito.firms.service;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** The form data for registering a service. */
record RegisterServiceForm(
        String initiative,
        String name,
        ServiceLine line,
        Charging charging,
        @Nullable BigDecimal price,
        @Nullable String currency,
        String description) {}
