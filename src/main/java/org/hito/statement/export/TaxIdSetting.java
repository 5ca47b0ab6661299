package org.hito.statement.export;

import jakarta.mail.Part;
import java.util.List;
import org.hito.identity.community.CommunitySetting;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.BadInput;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The optional setting for the chamber's own NIT, which statements print beside its name. */
@Component
@Order(1)
class TaxIdSetting implements CommunitySetting {

    private final CommunityProfile profile;

    TaxIdSetting(CommunityProfile profile) {
        this.profile = profile;
    }

    /** Empty if it is not set. */
    String value() {
        return profile.decided(name()).orElse("");
    }

    @Override
    public String name() {
        return "TAX_ID";
    }

    @Override
    public String configured() {
        return "";
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of();
    }

    @Override
    public Kind kind() {
        return Kind.TEXT;
    }

    @Override
    public Part part() {
        return Part.WHO_WE_ARE;
    }

    @Override
    public String read(String typed) {
        return typed.isEmpty()
                ? typed
                : TaxId.read(typed)
                        .filter(TaxId.Typed::hasValidCheckDigit)
                        .map(it -> it.taxId().toString())
                        .orElseThrow(() -> new BadInput("problem.setting-tax-id"));
    }
}
