package org.hito.finance.receivable;

import java.util.UUID;

/** Published when what a firm owes for a service is paid in full or written off. */
public record ChargeSettled(UUID charge) {}
