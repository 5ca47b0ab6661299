package org.hito.identity.community;

import org.hito.platform.community.CommunityProfile;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** Declares the settings that tell a firm, on its own page, how to pay and whom to ask. */
@Configuration(proxyBeanMethods = false)
class FirmHelpSettings {

    private static final int MAX_TEXT = 300;

    @Bean
    @Order(18)
    CommunitySetting paymentInstructions() {
        return optionalLine(CommunityProfile.PAYMENT_INSTRUCTIONS);
    }

    @Bean
    @Order(19)
    CommunitySetting firmHelpdesk() {
        return optionalLine(CommunityProfile.FIRM_HELPDESK);
    }

    private static CommunitySetting optionalLine(String name) {
        return new TextSetting(
                name,
                CommunitySetting.Part.WHO_WE_ARE,
                CommunitySetting.Kind.TEXT,
                "",
                typed -> TextSetting.line(typed, 0, MAX_TEXT));
    }
}
