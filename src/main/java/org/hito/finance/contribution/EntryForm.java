package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.PesoValues;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the form of a receipt or an expense with its stored values, so that it can be corrected. */
@Component
class EntryForm {

    private final ObjectProvider<TaskForms> forms;
    private final JsonMapper json;
    private final ExpenseActions actions;
    private final PesoValues pesoValues;

    EntryForm(ObjectProvider<TaskForms> forms, JsonMapper json, ExpenseActions actions, PesoValues pesoValues) {
        this.forms = forms;
        this.json = json;
        this.actions = actions;
        this.pesoValues = pesoValues;
    }

    TaskForms.PreparedForm of(LedgerEntry it) {
        boolean shared = it.contribution() == null;
        BigDecimal pesos = it.pesoValue();
        ObjectNode data = json.createObjectNode()
                .put(PesoValues.FIELD, pesos)
                .put(dayKey(it), it.day().toString())
                .put("amount", it.amount())
                .put("concept", it.concept())
                .put("payee", it.payee())
                .put("purpose", it.category())
                .put("contractNumber", it.contractNumber())
                .put("invoiceNumber", it.invoiceNumber())
                .put("budgetLine", it.budgetLine())
                .put(ExpenseActions.FIELD, Objects.toString(it.action(), null));
        it.evidence().forEach(data.putArray("evidence")::add);
        String id = shared ? "record-spending" : MovementRecorder.form(it.kind());
        TaskForms.PreparedForm form =
                forms.getObject().blank(id, new FormPrefill(data.removeNulls(), Map.of(), it.currency()), it.id());
        form = it.takesPesoValue()
                ? pesoValues.ask(form, pesos != null)
                : form.withSchema(form.schema().without(PesoValues.FIELD));
        return actions.offer(
                form.withSchema(form.schema().without(ClosedYearGuard.GROUNDS)), it.initiative(), it.action());
    }

    /** The reason of a refund stays as it is, because the correction has its own. */
    TaskForms.PreparedForm ofRefund(RefundCorrections.Halves halves, UUID subject) {
        LedgerEntry refund = halves.refund();
        LedgerEntry receipt = halves.receipt();
        ObjectNode data = json.createObjectNode()
                .put("day", refund.day().toString())
                .put("amount", refund.amount().negate());
        refund.evidence().forEach(data.putArray("evidence")::add);
        if (receipt != null) {
            data.put(ContributionAuditWriter.ADDITIONAL, receipt.additional());
        }
        TaskForms.PreparedForm form = forms.getObject()
                .blank(
                        receipt == null ? Refunds.FORM : Refunds.TRANSFER_FORM,
                        new FormPrefill(data, Map.of(), refund.currency()),
                        subject);
        return form.withSchema(form.schema().without(ClosedYearGuard.GROUNDS, ReplacedEntries.FIELD, "to"));
    }

    /** The form of a shared expense has another key for the date. */
    static String dayKey(LedgerEntry it) {
        return it.contribution() == null ? "spentOn" : "day";
    }

    /** The keys whose validated answers differ from the stored values. */
    static Set<String> changed(FormInput input, ObjectNode answers) {
        ObjectNode stored = input.form().initial();
        return Stream.concat(stored.propertyNames().stream(), answers.propertyNames().stream())
                .filter(key -> !plain(stored.path(key)).equals(plain(answers.path(key))))
                .collect(Collectors.toSet());
    }

    private static String plain(JsonNode value) {
        if (value.isNumber()) {
            return NormalisedNumbers.number(value.decimalValue()).toPlainString();
        }
        return value.isArray() && !value.isEmpty()
                ? value.toString()
                : value.asString("").strip();
    }
}
