package org.hito.project.register;

import java.math.BigDecimal;
import org.hito.identity.community.NumberSetting;
import org.hito.platform.community.CommunityProfile;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** The setting for the budget, in Colombian pesos, up to which a project takes the short path. Zero switches that path off. */
@Component
@Order(59)
public class ShortPathLimit extends NumberSetting {

    private static final long STANDARD = 30_000_000;

    private final ProjectModelFeatures features;
    private final MacroProjects macro;

    ShortPathLimit(CommunityProfile profile, ProjectModelFeatures features, MacroProjects macro) {
        super(profile, "SHORT_PATH_AMOUNT", STANDARD, 0, 1_000_000_000_000L);
        this.features = features;
        this.macro = macro;
    }

    /** The short path would skip the reviews that a chamber has added. */
    @Override
    protected long standard() {
        return features.areCustomised() ? 0 : STANDARD;
    }

    /** The largest budget of a small project, which is below any that the council decides. */
    public BigDecimal amount() {
        return features.hasShortPath()
                ? BigDecimal.valueOf(number()).min(macro.amount().subtract(BigDecimal.ONE))
                : BigDecimal.ZERO;
    }

    public boolean allows(BigDecimal budget) {
        return budget.compareTo(amount()) <= 0;
    }
}
