package org.hito.finance.receivable;

record WriteOffChargeForm(String grounds) {}
