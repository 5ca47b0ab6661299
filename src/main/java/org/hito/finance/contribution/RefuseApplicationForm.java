package org.hito.finance.contribution;

import java.time.LocalDate;

/** The day and the reasons of a funder's refusal. */
record RefuseApplicationForm(LocalDate day, String grounds) {}
