package org.hito.results.indicator;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.springframework.stereotype.Component;

/** Loads the indicator that a command acts on. */
@Component
@LocksInitiative(IndicatorTable.INITIATIVE)
class IndicatorLoader implements SubjectLoader<Indicator> {

    private final Indicators indicators;

    IndicatorLoader(Indicators indicators) {
        this.indicators = indicators;
    }

    @Override
    public Indicator find(Target target) {
        return indicators.visible(target.id(Indicators.NOT_FOUND));
    }

    @Override
    public String page(Indicator indicator) {
        return "/indicators/" + indicator.id();
    }

    @Override
    public String title(Indicator indicator) {
        return indicator.name();
    }

    @Override
    public UUID initiative(Indicator indicator) {
        return indicator.initiative();
    }
}
