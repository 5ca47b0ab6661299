package org.hito.initiative;

import java.util.List;
import java.util.UUID;

/** What an initiative that operates does this year; told by the module that runs its years. */
public interface YearTold {

    /** @param owner whoever answers for it, as people call them */
    record OwnedAction(UUID id, String name, String owner) {}

    /**
     * A year, and what leads it.
     *
     * @param key of its process
     */
    record Led(int year, String process, UUID key) {}

    /** All years that it had, newest first. */
    List<Led> all(UUID initiative);

    /** Actions of the running year that are not done. */
    List<OwnedAction> toDo(UUID initiative);
}
