package org.hito.operation.founding;

import java.util.Set;

/**
 * Constants of the BPMN process that sets up an initiative's advisory council, director or working groups. Its business key
 * is the id of the {@link Founding}.
 */
public final class FoundingModel {

    public static final String ID = "founding";

    static final String INITIATIVE = "initiativeId";

    /** The variable that selects the path: the name of a {@link Founded}. */
    static final String FOUNDS = "founds";

    /** Message that ends the wait for the end of a term. */
    static final String DIRECTION_CHANGED = "operation.direction-changed";

    static final Set<String> TASKS =
            Set.of("UserTask_NameAdvisers", "UserTask_AppointDirector", "UserTask_ProposeGroups");

    private FoundingModel() {}
}
