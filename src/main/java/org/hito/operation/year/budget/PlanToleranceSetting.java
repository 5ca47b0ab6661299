package org.hito.operation.year.budget;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The setting for how much an approved plan may change without an amendment, in per cent of its approved budget. */
@Component
@Order(62)
public class PlanToleranceSetting extends NumberSetting {

    PlanToleranceSetting(CommunityProfile profile, @Value("${hito.plans.tolerance:10}") long configured) {
        super(profile, "PLAN_TOLERANCE", configured, 0, 100);
    }
}
