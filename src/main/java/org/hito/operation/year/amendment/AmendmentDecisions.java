package org.hito.operation.year.amendment;

import java.util.Objects;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.matter.FinalDecisions;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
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
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Applies the council's decision on an amendment. It changes neither the year's status nor its outcome. */
@Component
public class AmendmentDecisions implements FinalDecisions, Recallable {

    private final YearDocuments documents;
    private final OperatingYearRepository years;
    private final ApprovedPlans plans;
    private final PlanEdits edits;
    private final DirectorTodos todos;
    private final YearSubmissionTexts text;
    private final AuditLog auditLog;

    AmendmentDecisions(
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
    public boolean covers(Item item) {
        return item.kind() == ItemKind.STRATEGIC && documents.ofItem(item.id()).isPresent();
    }

    /** A second vote would have no document of its own. The director submits another amendment instead. */
    @Override
    public boolean isFinal(Item item) {
        return covers(item);
    }

    @Override
    public void recalled(Item item, String grounds) {
        edits.changed(years.lock(documents.ofItem(item.id()).orElseThrow().year()));
    }

    public void decided(YearDocument document, Outcome outcome, @Nullable String remarks) {
        OperatingYear year = years.lock(document.year());
        if (ApprovedPlans.isApproval(outcome)) {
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
                    Objects.requireNonNullElse(remarks, ""));
        }
    }
}
