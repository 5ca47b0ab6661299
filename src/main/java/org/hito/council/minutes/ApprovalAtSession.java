package org.hito.council.minutes;

import org.hito.platform.Permission;

/** What the room says of minutes that has a body approve them at a session. */
public interface ApprovalAtSession {

    /** They stand on the agenda of a session that has not come to them. */
    boolean isAhead(Minutes minutes);

    /** Leave for whoever presided to approve them alone. */
    Permission alone(Minutes minutes);

    /** Leave to change their words: nobody does while the body votes on them. */
    Permission wording(Minutes minutes);
}
