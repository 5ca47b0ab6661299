package org.hito.identity.community;

import org.jspecify.annotations.Nullable;

/**
 * Published in the transaction that changes a community setting. A listener can reject the change by throwing.
 *
 * @param setting the setting's name
 * @param grounds the reasons for the change, if any were given
 */
public record SettingChanged(
        String setting,
        String before,
        String after,
        @Nullable String grounds) {}
