package org.hito.identity.community;

import java.util.List;
import org.hito.identity.community.CommunitySetting.SettingChoice;
import org.hito.identity.password.SignInLinkRule;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Switches sign-in by a mailed link on or off. */
@Component
@Order(31)
class SignInLinkSetting implements CommunitySetting, SignInLinkRule {

    private final CommunitySettings settings;

    SignInLinkSetting(CommunitySettings settings) {
        this.settings = settings;
    }

    @Override
    public boolean allowed() {
        return settings.value(this).equals("ON");
    }

    @Override
    public String name() {
        return "SIGN_IN_LINKS";
    }

    @Override
    public String configured() {
        return "OFF";
    }

    @Override
    public Part part() {
        return Part.ACCESS;
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of(new SettingChoice("ON", null), new SettingChoice("OFF", null));
    }
}
