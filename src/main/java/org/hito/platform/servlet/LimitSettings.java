package org.hito.platform.servlet;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Rate limits, and how many rejections get an audit entry of their own. Zero switches a limit off.
 *
 * @param publicPerMinute requests per minute without sign-in from one network address; 0 for no limit
 * @param uploadsPerHour requests with files per hour from one person; 0 for no limit
 * @param exportsPerHour expensive exports per hour by one person; 0 for no limit
 * @param tablesPerHour downloads of live tables per hour by one person; 0 for no limit
 * @param identicalRefusals identical rejections logged per person in ten minutes before they are summarised; 0 for no limit
 * @param refusalsPerPerson rejections of any kind logged per person in ten minutes before they are summarised; 0 for no
 *     limit
 */
@ConfigurationProperties("hito.limits")
public record LimitSettings(
        @DefaultValue("600") int publicPerMinute,
        @DefaultValue("600") int uploadsPerHour,
        @DefaultValue("240") int exportsPerHour,
        @DefaultValue("1200") int tablesPerHour,
        @DefaultValue("10") int identicalRefusals,
        @DefaultValue("300") int refusalsPerPerson) {

    public LimitSettings {
        if (publicPerMinute < 0
                || uploadsPerHour < 0
                || exportsPerHour < 0
                || tablesPerHour < 0
                || identicalRefusals < 0
                || refusalsPerPerson < 0) {
            throw new IllegalArgumentException(
                    "A setting below hito.limits is negative. Use a positive number, or 0 for no limit");
        }
    }
}
