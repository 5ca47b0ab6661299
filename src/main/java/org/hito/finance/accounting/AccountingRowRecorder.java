package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FundedProjectLookup;
import org.hito.finance.contribution.RecordReceipt;
import org.hito.finance.contribution.SpendContribution;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.PesoValues;
import org.hito.platform.problem.ConfirmationRequired;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.sql.Savepoints;
import org.hito.spreadsheet.mapping.Message;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records a row of an imported accounting file as a receipt or expense, with the same command as manual entry, so that all
 * its rules apply.
 */
@Component
class AccountingRowRecorder {

    private static final Map<String, AccountingField> FIELDS = Map.of(
            "day", AccountingField.DAY,
            "spentOn", AccountingField.DAY,
            "amount", AccountingField.AMOUNT,
            "pesoValue", AccountingField.PESO_VALUE,
            "concept", AccountingField.CONCEPT,
            "payee", AccountingField.PAYEE,
            "invoiceNumber", AccountingField.INVOICE,
            "contractNumber", AccountingField.CONTRACT,
            "budgetLine", AccountingField.BUDGET_LINE,
            "purpose", AccountingField.CATEGORY);

    private final FormCommands commands;
    private final FundedProjectLookup projects;
    private final MessageSource texts;
    private final Savepoints savepoints;
    private final Contributions contributions;
    private final ExpenseActions actions;

    AccountingRowRecorder(
            FormCommands commands,
            FundedProjectLookup projects,
            MessageSource texts,
            Savepoints savepoints,
            Contributions contributions,
            ExpenseActions actions) {
        this.commands = commands;
        this.projects = projects;
        this.texts = texts;
        this.savepoints = savepoints;
        this.contributions = contributions;
        this.actions = actions;
    }

    /**
     * A refused row leaves the surrounding transaction usable. A row that may count twice is invalid, with that doubt, until the
     * user includes it.
     *
     * @param onEntry receives the id of the new entry
     */
    ReportedRow record(UUID initiative, AccountingRow row, Consumer<UUID> onEntry) {
        try {
            onEntry.accept(savepoints.run(() -> {
                UUID entry = submit(initiative, row);
                if (!row.decision().includes()) {
                    ConfirmationRequired.unlessConfirmed(PlausibilityWarnings.raised(), List.of());
                }
                return entry;
            }));
            return ReportedRow.unmatched(row, null, PlausibilityWarnings.take());
        } catch (ConfirmationRequired unconfirmed) {
            PlausibilityWarnings.take();
            return ReportedRow.unconfirmed(row.number(), unconfirmed.questions().get(0));
        } catch (ProblemException rejection) {
            PlausibilityWarnings.take();
            return ReportedRow.unmatched(row, reason(rejection), List.of());
        }
    }

    private UUID submit(UUID initiative, AccountingRow row) {
        EntryValues values = row.values();
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("amount", values.amount())
                .put("concept", values.concept())
                .put("payee", values.payee())
                .put("invoiceNumber", values.invoiceNumber())
                .put("contractNumber", values.contractNumber())
                .put("budgetLine", values.budgetLine());
        data.removeIf(it -> it.isString() && it.asString().isEmpty());
        if (!row.action().isEmpty()) {
            data.put(
                    ExpenseActions.FIELD,
                    actions.named(initiative, row.action(), values.day()).toString());
        }
        String day = values.day().toString();
        ExpenseCategory category = row.category();
        if (category != null) {
            data.put("spentOn", day).put("purpose", category.name());
            return projects.owner().recordExpense(Objects.requireNonNull(values.project()), data);
        }
        UUID contribution = Objects.requireNonNull(values.contribution());
        BigDecimal pesos = row.pesoValue();
        if (pesos != null && contributions.get(contribution).takesPesoValue()) {
            data.put(PesoValues.FIELD, pesos.abs());
        }
        // The commands return the contribution, and not its new entry.
        projects.lock(values.project());
        Set<UUID> before = contributions.lockMovements(contribution);
        commands.submit(
                values.kind() == Movement.Kind.RECEIVED ? RecordReceipt.class : SpendContribution.class,
                contribution,
                data.put("day", day));
        return contributions.lockMovements(contribution).stream()
                .filter(it -> !before.contains(it))
                .findFirst()
                .orElseThrow();
    }

    private String reason(ProblemException rejection) {
        if (rejection instanceof InvalidData invalid) {
            return invalid.errors().stream().map(this::labelled).collect(Collectors.joining(" "));
        }
        // An import has no field for the director's reasons.
        String key = switch (rejection.messageKey()) {
            case "problem.year-closed-grounds" -> "accounting.problem.year-closed";
            case "problem.funds-frozen.reason" -> "accounting.problem.project-ended";
            case "problem.before-release.reason" -> "accounting.problem.before-release";
            default -> rejection.messageKey();
        };
        return texts.getMessage(key, rejection.args(), LocaleContextHolder.getLocale());
    }

    private String labelled(InvalidData.Error error) {
        AccountingField field = FIELDS.get(error.field());
        return field == null ? error.message() : Message.of(field).in(texts) + ": " + error.message();
    }
}
