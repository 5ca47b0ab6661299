package org.hito.workflow.task;

import java.util.UUID;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/** A form that begins something: who may ask for it, and what it begins with. */
public interface StartForm {

    String formId();

    /**
     * Refuses those who may not; initial data and options for the others. Also asked for what was sent, which is held against the
     * form before anybody looks whether it can begin now.
     *
     * @param about the initiative or the body that it is asked for, or null
     */
    FormPrefill prefill(@Nullable UUID about);

    /** Leave to begin now, for those who may: without it the form is not handed out. */
    default Permission permission(@Nullable UUID about) {
        return Permission.granted();
    }
}
