package org.hito.results.indicator;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Says where an indicator is to arrive after the targets that it has; what was set before stays. */
@Component
public class AddTargets extends IndicatorStart<Indicator> {

    private final IndicatorTable table;
    private final IndicatorTrail trail;
    private final CommunityCalendar calendar;

    AddTargets(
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
        return "add-targets";
    }

    @Override
    @Transactional
    public Indicator submitted(UUID id, ObjectNode sent) {
        TaskForms.Handed handed = handed(id);
        Indicator indicator = indicators.locked(id);
        List<Target> targets = forms.accept(
                        handed, sent, null, AddTargetsForm.class, answers -> TargetDays.after(last(indicator), answers))
                .form()
                .targets();
        Series running = indicator.running();
        table.aim(id, running.number(), running.targets().size(), targets);
        trail.aimed(indicator, targets);
        return indicators.seen(id);
    }

    /** Nobody sets afterwards what should have been reached: targets are for days still to come. */
    private LocalDate last(Indicator indicator) {
        LocalDate today = calendar.today();
        return indicator.running().targets().stream()
                .map(Target::by)
                .max(Comparator.naturalOrder())
                .filter(it -> it.isAfter(today))
                .orElse(today);
    }
}
