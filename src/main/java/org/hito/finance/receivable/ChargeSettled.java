package org.hito.finance.receivable;

import java.util.UUID;

/** Published when a charge is paid in full or written off. */
public record ChargeSettled(UUID charge) {}
