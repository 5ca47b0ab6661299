package org.hito.project.register;

import java.math.BigDecimal;
import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting for the budget, in Colombian pesos, at or above which a project counts as a "macro" project and the promoter
 * council decides on it.
 */
@Component
@Order(60)
class MacroProjectThresholdSetting extends NumberSetting {

    MacroProjectThresholdSetting(
            CommunityProfile profile, @Value("${hito.projects.macro-amount:1000000000}") BigDecimal configured) {
        super(profile, "MACRO_AMOUNT", configured.longValue(), 1, 1_000_000_000_000_000L);
    }
}
