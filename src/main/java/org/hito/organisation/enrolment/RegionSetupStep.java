package org.hito.organisation.enrolment;

import org.hito.identity.community.SetupStep;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The setup step that asks a new installation for its region: the municipalities whose firms may participate. */
@Configuration(proxyBeanMethods = false)
class RegionSetupStep {

    @Bean
    @Order(3)
    SetupStep setRegion(RegionSetting region) {
        return new SetupStep.Simple(
                "REGION",
                "/community#REGION-field",
                true,
                () -> !region.current().isUnrestricted() || !region.isApplied());
    }
}
