package org.hito.operation.continuity;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting for how many months before a backing (a supporting policy, plan or government) ends the director is asked to
 * prepare for it.
 */
@Component
@Order(61)
class BackingLeadTimeSetting extends NumberSetting {

    BackingLeadTimeSetting(CommunityProfile profile, @Value("${hito.continuity.months:9}") long configured) {
        super(profile, "CONTINUITY_MONTHS", configured, 1, 60);
    }
}
