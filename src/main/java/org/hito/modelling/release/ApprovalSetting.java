package org.hito.modelling.release;

import java.util.List;
import org.hito.identity.community.CommunitySetting;
import org.hito.identity.community.CommunitySettings;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting for whether a model release (a version of the chamber's processes and forms) needs the promoter council's
 * approval before it is activated.
 */
@Component
@Order(32)
public class ApprovalSetting implements CommunitySetting {

    private final CommunitySettings settings;

    ApprovalSetting(CommunitySettings settings) {
        this.settings = settings;
    }

    public boolean isVoteRequired() {
        return !settings.value(this).equals("ON");
    }

    @Override
    public String name() {
        return "ACTIVATE_WITHOUT_VOTE";
    }

    @Override
    public String configured() {
        return "OFF";
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of(new SettingChoice("ON", null), new SettingChoice("OFF", null));
    }
}
