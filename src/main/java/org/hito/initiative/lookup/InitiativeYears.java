package org.hito.initiative.lookup;

import java.util.List;
import java.util.UUID;

/** The operating years of an initiative and its open actions. Implemented by the module that runs those years. */
public interface InitiativeYears {

    /** @param owner the display name of the responsible person */
    record OwnedAction(UUID id, String name, String owner) {}

    /**
     * An operating year and the process that runs it.
     *
     * @param key the key of its process instance
     */
    record YearProcess(int year, String process, UUID key) {}

    /** All of the initiative's years, newest first. */
    List<YearProcess> all(UUID initiative);

    /** The current year's unfinished actions. */
    List<OwnedAction> toDo(UUID initiative);
}
