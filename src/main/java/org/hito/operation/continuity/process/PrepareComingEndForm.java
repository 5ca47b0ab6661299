package org.hito.operation.continuity.process;

/** How an initiative will continue after a backing ends. */
record PrepareComingEndForm(String prepared) {}
