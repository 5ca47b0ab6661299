package org.hito.operation.year.amendment;

import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.stereotype.Component;

/** Applies the council's decision on an amendment. It changes neither the year's status nor its outcome. */
@Component
class AmendmentMatter implements Recallable {

    private final YearDocuments documents;
    private final OperatingYearRepository years;
    private final ApprovedPlans plans;
    private final PlanEdits edits;
    private final DirectorTodos todos;
    private final YearSubmissionTexts text;
    private final AuditLog auditLog;

    AmendmentMatter(
            YearDocuments documents,
            OperatingYearRepository years,
            ApprovedPlans plans,
            PlanEdits edits,
            DirectorTodos todos,
            YearSubmissionTexts text,
            AuditLog auditLog) {
        this.documents = documents;
        this.years = years;
        this.plans = plans;
        this.edits = edits;
        this.todos = todos;
        this.text = text;
        this.auditLog = auditLog;
    }

    @Override
    public MatterType type() {
        return MatterType.PLAN_AMENDMENT;
    }

    @Override
    public void decided(RoundClosed event) {
        YearDocument document = documents.ofItem(event.item().id()).orElseThrow();
        OperatingYear year = years.lock(document.year());
        if (event.outcome().approves()) {
            plans.content(document)
                    .map(YearView::goal)
                    .filter(it -> !it.equals(year.goal()))
                    .ifPresent(goal -> auditLog.record(YearAuditWriter.withState(
                            years.change(year.id(), it -> it.amended(goal)), OperationAuditEvents.YEAR_AMENDED)));
            edits.changed(year);
        } else {
            todos.raise(
                    "revise " + document.id(),
                    year.initiative(),
                    text.message("operation.todo.revise", String.valueOf(year.number())),
                    event.reasons());
        }
    }

    @Override
    public void recalled(Item item, String grounds) {
        edits.changed(years.lock(item.subject()));
    }
}
