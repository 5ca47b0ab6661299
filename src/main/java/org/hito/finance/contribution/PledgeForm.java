package org.hito.finance.contribution;

import java.util.List;
import java.util.Map;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FormOption;
import org.hito.initiative.Initiatives;
import org.hito.platform.i18n.Amounts;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills the form {@code record-contribution} with a stored pledge, so that it can be corrected. Its initiative, its
 * project and its form cannot change.
 */
@Component
class PledgeForm {

    private final ObjectProvider<TaskForms> forms;
    private final Initiatives initiatives;
    private final FundedProjectLookup projects;
    private final Amounts amounts;
    private final MessageSource messages;
    private final JsonMapper json;

    PledgeForm(
            ObjectProvider<TaskForms> forms,
            Initiatives initiatives,
            FundedProjectLookup projects,
            Amounts amounts,
            MessageSource messages,
            JsonMapper json) {
        this.forms = forms;
        this.initiatives = initiatives;
        this.projects = projects;
        this.amounts = amounts;
        this.messages = messages;
        this.json = json;
    }

    String title(Contribution it) {
        return text("funding.title.brief", amounts.of(it.amount(), it.currency()), it.contributor(), it.purpose());
    }

    TaskForms.PreparedForm of(Contribution it) {
        FormOption initiative = new FormOption(
                it.initiative().toString(), initiatives.get(it.initiative()).name());
        FormOption project = it.project() == null
                ? new FormOption(RecordContributionForm.NO_PROJECT, text("funding.for-initiative"))
                : new FormOption(
                        it.project().toString(), projects.of(it.initiative()).getOrDefault(it.project(), ""));
        InKindMeasure inKindMeasure = it.measure();
        ObjectNode data = json.valueToTree(new RecordContributionForm(
                initiative.value(),
                project.value(),
                it.contributor(),
                it.source(),
                it.cash() ? "CASH" : "IN_KIND",
                it.inKind(),
                inKindMeasure == null ? null : inKindMeasure.quantity(),
                inKindMeasure == null ? null : inKindMeasure.unit(),
                inKindMeasure == null ? null : inKindMeasure.valuation(),
                it.amount(),
                it.currency(),
                it.signed(),
                it.due(),
                it.purpose(),
                it.evidence(),
                it.pledgedOn(),
                it.applied(),
                it.decisionDue(),
                null));
        FormPrefill prefill = new FormPrefill(
                data.removeNulls(), Map.of("initiatives", List.of(initiative), "projects", List.of(project)));
        TaskForms.PreparedForm form = forms.getObject().blank(RecordContribution.FORM, prefill, it.id());
        return form.withSchema(form.schema().without(ClosedYearGuard.GROUNDS))
                .withReadOnly(List.of("initiative", "project", "form"));
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
