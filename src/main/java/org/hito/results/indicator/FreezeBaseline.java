package org.hito.results.indicator;

import java.util.UUID;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Gives an indicator without baseline the one from which it will be judged. */
@Component
public class FreezeBaseline extends IndicatorStart<Indicator> {

    private final IndicatorTable table;
    private final IndicatorTrail trail;
    private final CommunityCalendar calendar;

    FreezeBaseline(
            StartForms forms,
            Indicators indicators,
            TeamAccess access,
            IndicatorTable table,
            IndicatorTrail trail,
            CommunityCalendar calendar) {
        super(forms, indicators, access);
        this.table = table;
        this.trail = trail;
        this.calendar = calendar;
    }

    @Override
    public String formId() {
        return "freeze-baseline";
    }

    @Override
    public Permission permission(Indicator it) {
        return super.permission(it)
                .unless(it.baseline() != null, () -> new StateMoved("problem.baseline-frozen", it.name()));
    }

    @Override
    @Transactional
    public Indicator submitted(UUID id, ObjectNode sent) {
        Baseline baseline = forms.accept(
                        handed(id),
                        sent,
                        null,
                        FreezeBaselineForm.class,
                        answers -> answers.notAhead("baselineDate", calendar))
                .form()
                .read();
        Indicator indicator = indicators.locked(id);
        permission(indicator).require();
        table.freeze(id, indicator.running().number(), baseline);
        trail.frozen(indicator, baseline);
        return indicators.seen(id);
    }
}
