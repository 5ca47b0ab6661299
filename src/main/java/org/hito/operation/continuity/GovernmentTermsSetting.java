package org.hito.operation.continuity;

import java.util.List;
import org.hito.identity.community.CommunitySetting;
import org.hito.identity.community.CommunitySettings;
import org.hito.platform.problem.BadInput;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting for governments' terms of office, so that initiatives can prepare for a change of government. The default
 * is Colombia's, where all governors and mayors leave office on the same day.
 */
@Component
@Order(9)
class GovernmentTermsSetting implements CommunitySetting {

    private static final int MAX_LENGTH = 4_000;

    private final CommunitySettings settings;
    private final String configured;

    GovernmentTermsSetting(
            CommunitySettings settings,
            @Value(
                            "${hito.continuity.governments:*|Gobierno nacional|2026-08-06|4;*|Gobernación y alcaldías|2027-12-31|4}")
                    String configured) {
        this.settings = settings;
        try {
            this.configured = new GovernmentTerms(configured).text();
        } catch (BadInput malformed) {
            throw new IllegalArgumentException(
                    "hito.continuity.governments: write territory|government|last day|years, with a semicolon between two terms, not "
                            + configured,
                    malformed);
        }
    }

    GovernmentTerms current() {
        return new GovernmentTerms(settings.cachedValue(this));
    }

    @Override
    public String name() {
        return "GOVERNMENT_TERMS";
    }

    @Override
    public String configured() {
        return configured;
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of();
    }

    @Override
    public Kind kind() {
        return Kind.LINES;
    }

    @Override
    public Part part() {
        return Part.TIME;
    }

    @Override
    public String read(String typed) {
        if (typed.length() > MAX_LENGTH) {
            throw new BadInput("problem.government-terms-too-long", MAX_LENGTH);
        }
        return GovernmentTerms.typed(typed).text();
    }
}
