package org.hito.workflow.validation;

import java.util.Set;

/** The active request types of earlier editors in which a corrected request can be approved without a reviewer or a limit. */
public interface BlockedRequestTypes {

    /** The ids of their processes. They start no new request. */
    Set<String> blockedTypes();
}
