package org.hito.workflow.task.step;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;

/** Knows to whom the steps of an initiative's creation phases were given. */
public interface StepOwners {

    record Owner(UUID person, String name, LocalDate target) {}

    /** Somebody who has finished their part is left out. */
    Map<String, Owner> byForm(UUID initiative);
}
