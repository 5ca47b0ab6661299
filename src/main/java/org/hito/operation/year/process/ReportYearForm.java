package org.hito.operation.year.process;

/** The summary of the annual report for the council. */
record ReportYearForm(String summary) {}
