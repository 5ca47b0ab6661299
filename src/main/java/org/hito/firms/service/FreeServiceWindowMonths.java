package org.hito.firms.service;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting for the number of months in which a firm cannot receive another free service in the same category, such as
 * training.
 */
@Component
@Order(62)
class FreeServiceWindowMonths extends NumberSetting {

    FreeServiceWindowMonths(CommunityProfile profile, @Value("${hito.services.window-months:24}") long configured) {
        super(profile, "SERVICE_WINDOW", configured, 0, 240);
    }
}
