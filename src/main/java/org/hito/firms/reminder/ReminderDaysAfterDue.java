package org.hito.firms.reminder;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The setting for how many days after the due date a firm is reminded to pay; 0 for never. */
@Component
@Order(64)
class ReminderDaysAfterDue extends NumberSetting {

    ReminderDaysAfterDue(CommunityProfile profile, @Value("${hito.services.remind-after:5}") long configured) {
        super(profile, "REMIND_AFTER", configured, 0, 60);
    }
}
