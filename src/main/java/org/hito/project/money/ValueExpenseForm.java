package org.hito.project.money;

import java.math.BigDecimal;

/** The form data of an expense's value in pesos. */
record ValueExpenseForm(BigDecimal pesoValue) {}
