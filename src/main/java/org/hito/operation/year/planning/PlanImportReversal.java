package org.hito.operation.year.planning;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.SharedAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearModel;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.RowRemoval;
import org.hito.workflow.engine.Processes;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Removes the annual plans that an import created when that import is undone, unless they have been changed or used
 * since. If an imported plan replaced that of an open year, the planning of that year starts again.
 */
@Component
class PlanImportReversal implements ImportReversal {

    private static final Set<String> PARTS = Set.of("operation_action");

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final BeginYear beginYear;
    private final RowRemoval removal;
    private final History history;
    private final Processes processes;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final AuditLog auditLog;

    PlanImportReversal(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            BeginYear beginYear,
            RowRemoval removal,
            History history,
            Processes processes,
            JdbcClient jdbc,
            CommunityCalendar calendar,
            MessageSource texts,
            AuditLog auditLog) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.beginYear = beginYear;
        this.removal = removal;
        this.history = history;
        this.processes = processes;
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.texts = texts;
        this.auditLog = auditLog;
    }

    @Override
    public String type() {
        return ImportedPlans.TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (ImportItem item : items) {
            OperatingYear operatingYear = operatingYearRepository.lock(item.record());
            List<YearAction> plan = actions.of(operatingYear.id());
            String replaced = item.replaced();
            if (operatingYear.reported() > 0
                    || (replaced != null && !operatingYear.open())
                    || !actions.dropped(operatingYear.id()).isEmpty()
                    || isChanged(operatingYear, plan)) {
                kept.put(operatingYear.id(), KeptReason.CHANGED);
            } else if (removal.isUsed("operation_year", PARTS, operatingYear.id())
                    || plan.stream().anyMatch(it -> removal.isUsed("operation_action", Set.of(), it.id()))) {
                kept.put(operatingYear.id(), KeptReason.USED);
            } else {
                plan.forEach(it ->
                        auditLog.record(PlanActionAudit.entry(operatingYear, SharedAuditEvents.ACTION_REMOVED, it)));
                auditLog.record(ImportedPlans.removed(operatingYear).with("grounds", grounds));
                if (replaced == null) {
                    removal.removeIfUnused("operation_year", PARTS, operatingYear.id());
                } else {
                    restore(operatingYear, Integer.parseInt(replaced));
                }
            }
        }
        return kept;
    }

    /** The import logged one entry for each action. */
    private boolean isChanged(OperatingYear operatingYear, List<YearAction> plan) {
        Map<String, String> ids =
                plan.stream().collect(Collectors.toMap(it -> it.id().toString(), it -> PlanActionAudit.ID));
        return history
                .about(AuditStream.initiative(operatingYear.initiative()), ids, Set.of(), true, null, 1)
                .items()
                .stream()
                .anyMatch(it -> !it.event().equals(SharedAuditEvents.ACTION_PLANNED));
    }

    private void restore(OperatingYear operatingYear, int number) {
        processes.end(YearModel.ID, List.of(operatingYear.id().toString()));
        actions.plan(operatingYear.id(), List.of());
        jdbc.sql("""
                        UPDATE operation_year SET year = ?, status = 'PLANNING', first_quarter = ?, goal = NULL, approved_at = NULL,
                          approved_by = NULL WHERE id = ?
                        """)
                .params(
                        number,
                        OperatingYear.begun(
                                        operatingYear.initiative(), number, calendar.today(), operatingYear.begunAt())
                                .firstQuarter(),
                        operatingYear.id())
                .update();
        beginYear.begun(operatingYearRepository.get(operatingYear.id()));
    }

    @Override
    public Optional<Link> link(UUID id) {
        return operatingYearRepository.all(List.of(id)).stream()
                .findFirst()
                .map(it -> new Link(
                        texts.getMessage(
                                "operation.year",
                                new Object[] {String.valueOf(it.number())},
                                LocaleContextHolder.getLocale()),
                        "/initiatives/" + it.initiative() + "/years/" + it.number()));
    }
}
