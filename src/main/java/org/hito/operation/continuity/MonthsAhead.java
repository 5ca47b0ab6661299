package org.hito.operation.continuity;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** How many months before what backs an initiative ends its director is asked to prepare for it. */
@Component
@Order(61)
class MonthsAhead extends NumberSetting {

    MonthsAhead(CommunityProfile profile, @Value("${hito.continuity.months:9}") long configured) {
        super(profile, "CONTINUITY_MONTHS", configured, 1, 60);
    }
}
