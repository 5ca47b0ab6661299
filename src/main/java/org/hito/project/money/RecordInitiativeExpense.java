package org.hito.project.money;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.SpendContribution;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.PesoValues;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.LateEntries;
import org.hito.form.FormInvalid;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records an expense in one form, in which the contribution or project that pays is chosen. {@link SpendContribution} and
 * {@link RecordSpending} apply the rules.
 */
@CommandRoute(
        name = "record-initiative-expense",
        summary = "Record an expense from one of an initiative's contributions or projects",
        page = "/initiatives/{id}/expenses/new",
        api = "POST /api/initiatives/{id}/expenses",
        status = HttpStatus.CREATED,
        notice = "project.spent")
@CommandForm(title = "quick.expense", branching = true)
class RecordInitiativeExpense implements FormCommand<Initiative, RecordInitiativeExpense.RecordedExpense> {

    /** An expense with the contribution and the project that it was charged to. At least one of them is set. */
    public record RecordedExpense(
            BigDecimal amount,
            String currency,
            @Nullable UUID contribution,
            @Nullable UUID project,
            @Nullable String contractNumber,
            @Nullable String invoiceNumber,
            @Nullable String budgetLine) {

        static RecordedExpense of(
                RecordInitiativeExpenseForm form,
                String currency,
                @Nullable UUID contribution,
                @Nullable UUID project) {
            return new RecordedExpense(
                    form.amount(),
                    currency,
                    contribution,
                    project,
                    form.contractNumber(),
                    form.invoiceNumber(),
                    form.budgetLine());
        }
    }

    private static final String SOURCE = "source";

    private final TeamAccess team;
    private final ExpenseSources sources;
    private final FormCommands commands;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final ClosedYearGuard closedYearGuard;
    private final ExpenseActions actions;
    private final LateEntries lateEntries;
    private final PesoValues pesoValues;

    RecordInitiativeExpense(
            TeamAccess team,
            ExpenseSources sources,
            FormCommands commands,
            CommunityCalendar calendar,
            MessageSource messages,
            ClosedYearGuard closedYearGuard,
            ExpenseActions actions,
            LateEntries lateEntries,
            PesoValues pesoValues) {
        this.team = team;
        this.sources = sources;
        this.commands = commands;
        this.calendar = calendar;
        this.messages = messages;
        this.closedYearGuard = closedYearGuard;
        this.actions = actions;
        this.lateEntries = lateEntries;
        this.pesoValues = pesoValues;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.memberPermission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString()));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Initiative initiative) {
        List<FormOption> options = new ArrayList<>();
        Map<String, String> currencies = new LinkedHashMap<>();
        List<ExpenseSources.Source> all = sources.of(initiative.id());
        for (ExpenseSources.Source source : all) {
            options.add(new FormOption(source.key(), source.label()));
            currencies.put(source.key(), source.currency());
        }
        List<String> foreign = all.stream()
                .filter(it -> it.project() != null && !it.currency().equals(ProjectFunding.CURRENCY))
                .map(ExpenseSources.Source::key)
                .toList();
        TaskForms.PreparedForm valued = onlyFor(foreign, PesoValues.FIELD, pesoValues.ask(form, true));
        TaskForms.PreparedForm withReason = closedYearGuard.adjust(valued, initiative.id());
        List<String> late = sources.withReason(all);
        if (!late.isEmpty()) {
            boolean closedYears =
                    withReason.schema().field(ClosedYearGuard.GROUNDS).isPresent();
            withReason =
                    lateEntries.askForReason(closedYears ? valued : onlyFor(late, ClosedYearGuard.GROUNDS, valued));
        }
        FormSchema schema = actions.offer(withReason, initiative.id(), null)
                .schema()
                .withChoice(SOURCE, options)
                .withUnits("amount", SOURCE, currencies);
        return form.withSchema(
                options.isEmpty()
                        ? schema.withHelp(
                                SOURCE,
                                messages.getMessage("quick.expense.none", null, LocaleContextHolder.getLocale()))
                        : schema);
    }

    /** Shows a field only while one of these sources is chosen. */
    private static TaskForms.PreparedForm onlyFor(List<String> keys, String field, TaskForms.PreparedForm form) {
        String hide =
                keys.stream().map(it -> SOURCE + " != \"" + it + "\"").collect(Collectors.joining(" and ", "=", ""));
        FormSchema schema = form.schema();
        return form.withSchema(
                keys.isEmpty() || schema.field(field).isEmpty() ? schema.without(field) : schema.hiding(field, hide));
    }

    @Override
    public RecordedExpense execute(Initiative initiative, FormInput input) {
        RecordInitiativeExpenseForm form = input.validate(RecordInitiativeExpenseForm.class);
        UUID id = UUID.fromString(form.source().substring(form.source().indexOf(':') + 1));
        ObjectNode data = input.data().deepCopy().without(SOURCE);
        // A regional copy of the source's form may lack optional fields, so blank ones are not passed on.
        data.removeIf(it -> it.isNull() || (it.isString() && it.asString().isBlank()));
        if (form.source().startsWith(ExpenseSources.CONTRIBUTION)) {
            Contribution charged = commands.submit(SpendContribution.class, id, data);
            return RecordedExpense.of(form, charged.currency(), id, charged.project());
        }
        // The project's form has another name for the date.
        data.set("spentOn", data.remove("day"));
        try {
            commands.submit(RecordSpending.class, id, data);
        } catch (FormInvalid invalid) {
            throw invalid.renamed("spentOn", "day");
        }
        return RecordedExpense.of(form, ProjectFunding.CURRENCY, null, id);
    }

    @Override
    public String location(RecordedExpense expense) {
        return expense.contribution() == null
                ? "/api/projects/" + expense.project() + "/spendings"
                : "/api/contributions/" + expense.contribution();
    }
}
