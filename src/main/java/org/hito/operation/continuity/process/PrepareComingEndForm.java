package org.hito.operation.continuity.process;

/** The form for how an initiative will continue after a policy, plan or government that backs it ends. */
record PrepareComingEndForm(String prepared) {}
