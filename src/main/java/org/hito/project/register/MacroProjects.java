package org.hito.project.register;

import java.math.BigDecimal;
import org.springframework.stereotype.Component;

/**
 * Identifies macro projects: those so large that the promoter council decides on their funding. The default threshold is
 * Hito's own choice, and the community can change it.
 */
@Component
public class MacroProjects {

    private final MacroProjectThresholdSetting thresholdSetting;

    MacroProjects(MacroProjectThresholdSetting thresholdSetting) {
        this.thresholdSetting = thresholdSetting;
    }

    public boolean is(BigDecimal total) {
        return total.compareTo(amount()) >= 0;
    }

    /** The threshold in Colombian pesos, inclusive. */
    public BigDecimal amount() {
        return BigDecimal.valueOf(thresholdSetting.number());
    }
}
