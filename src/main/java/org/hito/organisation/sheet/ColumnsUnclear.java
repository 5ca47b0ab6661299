package org.hito.organisation.sheet;

import org.hito.platform.BadInput;

/** The headings of a file do not say enough to read it; somebody who knows it can. */
public class ColumnsUnclear extends BadInput {

    ColumnsUnclear(String messageKey, String heading) {
        super(messageKey, heading);
    }
}
