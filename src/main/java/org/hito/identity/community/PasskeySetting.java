package org.hito.identity.community;

import java.util.Arrays;
import java.util.List;
import org.hito.identity.IdentitySettings;
import org.hito.identity.PasskeyRule;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The setting for who must use a passkey to sign in. */
@Component
@Order(30)
class PasskeySetting implements CommunitySetting, PasskeyRule {

    private final IdentitySettings identitySettings;
    private final CommunitySettings settings;

    PasskeySetting(IdentitySettings identitySettings, CommunitySettings settings) {
        this.identitySettings = identitySettings;
        this.settings = settings;
    }

    @Override
    public Use current() {
        return Use.valueOf(settings.value(this));
    }

    @Override
    public String name() {
        return "PASSKEYS";
    }

    @Override
    public String configured() {
        return identitySettings.passkeys().name();
    }

    @Override
    public Part part() {
        return Part.ACCESS;
    }

    @Override
    public List<SettingChoice> choices() {
        return Arrays.stream(Use.values())
                .map(it -> new SettingChoice(it.name(), null))
                .toList();
    }
}
