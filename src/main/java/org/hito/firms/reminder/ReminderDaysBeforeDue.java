package org.hito.firms.reminder;

import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The setting for how many days before the due date a firm is reminded to pay; 0 for never. */
@Component
@Order(63)
class ReminderDaysBeforeDue extends NumberSetting {

    ReminderDaysBeforeDue(CommunityProfile profile, @Value("${hito.services.remind-before:5}") long configured) {
        super(profile, "REMIND_BEFORE", configured, 0, 60);
    }
}
