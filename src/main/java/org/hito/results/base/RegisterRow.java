package org.hito.results.base;

import org.jspecify.annotations.Nullable;

/**
 * One firm's registration in a mercantile register extract. Values that are missing or invalid are null.
 *
 * @param nit the tax id, without its check digit
 * @param code the four digits of the main activity
 * @param renewed the last year of renewal
 */
record RegisterRow(
        @Nullable Long nit,
        RegistrationStatus status,
        @Nullable String code,
        String chamber,
        @Nullable Integer renewed) {}
