package org.hito.firms.need;

import java.util.List;
import java.util.UUID;
import org.hito.form.FormOption;

/** Encounters by which a need can be answered; implemented where they are convened. */
public interface EncountersAhead {

    /** Those of an initiative that have not taken place yet. */
    List<FormOption> of(UUID initiative);
}
