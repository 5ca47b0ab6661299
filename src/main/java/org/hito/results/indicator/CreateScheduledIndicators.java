package org.hito.results.indicator;

import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeOperating;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates an initiative's indicators when it starts operating, from the activities that it scheduled in the last phase
 * of its creation (phase IV). As an upgrade step it does the same for initiatives that began operating before Hito had
 * indicators.
 */
@Component
class CreateScheduledIndicators implements UpgradeStep {

    private static final String FORM = "schedule-activities";

    private final FormEntries entries;
    private final Initiatives initiatives;
    private final Responsible responsible;
    private final IndicatorTable table;
    private final IndicatorAuditWriter auditLog;
    private final Clock clock;
    private final Annulments annulments;

    CreateScheduledIndicators(
            FormEntries entries,
            Initiatives initiatives,
            Responsible responsible,
            IndicatorTable table,
            IndicatorAuditWriter auditLog,
            Clock clock,
            Annulments annulments) {
        this.entries = entries;
        this.initiatives = initiatives;
        this.responsible = responsible;
        this.table = table;
        this.auditLog = auditLog;
        this.clock = clock;
        this.annulments = annulments;
    }

    @Override
    public int number() {
        return 6;
    }

    @Override
    public List<Work> find() {
        return Work.perInitiative(initiatives.operating(), it -> {
            // An initiative whose indicators were all annulled does not get them again.
            if (table.of(List.of(it)).isEmpty()
                    && annulments.page(it, "indicator", null, 1).items().isEmpty()) {
                adopt(it);
            }
        });
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeOperating event) {
        adopt(event.initiative());
    }

    /** Skips indicators that already exist because the initiative operated before. */
    private void adopt(UUID initiative) {
        Set<String> measured =
                table.of(List.of(initiative)).stream().map(Indicator::name).collect(Collectors.toSet());
        entries.newest(initiative, FORM).map(FormEntry::data).map(ScheduledIndicators::in).orElse(List.of()).stream()
                .filter(it -> !measured.contains(it.name()))
                .forEach(it -> add(initiative, it));
    }

    private void add(UUID initiative, ScheduledIndicators.Scheduled it) {
        Indicator made = new Indicator(
                UUID.randomUUID(),
                initiative,
                IndicatorSubject.INITIATIVE,
                it.name(),
                it.area(),
                it.level(),
                it.unit(),
                it.direction(),
                it.baseline().source(),
                responsible
                        .first(initiative)
                        .orElseGet(() -> initiatives.get(initiative).directing()),
                it.frequency(),
                clock.instant(),
                List.of(new Series(1, it.baseline(), it.targets())));
        table.add(made);
        auditLog.defined(made);
    }
}
