package org.hito.initiative.lookup;

import java.util.List;
import java.util.UUID;

/**
 * Gives other modules basic facts about an initiative's projects, such as their names and partners. The project module
 * implements it.
 */
public interface InitiativeProjects {

    record ProjectName(UUID id, String name) {}

    /** All projects that the current user may see, newest first. */
    List<ProjectName> all(UUID initiative);

    /** The active projects that the current user may see, newest first. */
    List<ProjectName> active(UUID initiative);

    /** The names of the partners of all running projects. */
    List<String> partners(UUID initiative);

    /** SQL that selects {@code id} and {@code name} of every project, to embed in another statement. */
    String namesQuery();

    /** An SQL condition that the project with the id in this column is cancelled or completed. */
    String endedCondition(String column);
}
