package org.hito.firms.need;

import java.util.List;
import java.util.UUID;
import org.hito.form.FormOption;

/** Lists the firm events with which a need can be answered. Implemented by the package that convenes them. */
public interface UpcomingFirmEvents {

    /** Returns the initiative's events that have not taken place yet. */
    List<FormOption> of(UUID initiative);
}
