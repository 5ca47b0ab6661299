package org.hito.firms.deal;

import org.jspecify.annotations.Nullable;

/** The corrected values of an agreed contact. For a removal, everything except the action and the reason is null. */
record CorrectContactForm(
        CorrectFirmEventResult.Action action,
        @Nullable String firm,
        @Nullable String other,
        @Nullable String agreed,
        String grounds)
        implements CorrectFirmEventResult.Correction {}
