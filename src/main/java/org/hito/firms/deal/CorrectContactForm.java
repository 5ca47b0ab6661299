package org.hito.firms.deal;

import org.jspecify.annotations.Nullable;

/** A contact as it really was agreed; all but reason and act is null where there was none. */
public record CorrectContactForm(
        CorrectResult.Action action,
        @Nullable String firm,
        @Nullable String other,
        @Nullable String agreed,
        String grounds)
        implements CorrectResult.Correction {}
