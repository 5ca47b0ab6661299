package org.hito.finance.receivable;

import java.util.UUID;

/** Nothing is expected of an amount due any more: it was paid, or written off. */
public record ChargeSettled(UUID charge) {}
