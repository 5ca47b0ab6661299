package org.hito.onboarding.past;

import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.accounting.AccountingReport;
import org.hito.finance.accounting.LedgerSheetImporter;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.InKind;
import org.hito.finance.contribution.RecordContribution;
import org.hito.finance.contribution.RecordContributionForm;
import org.hito.finance.contribution.Valuation;
import org.hito.finance.ledger.Spendings;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.text.NameNormaliser;
import org.hito.project.register.Projects;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the sheets of pledges, receipts and expenses in an initiative's workbook, by running the commands that a user
 * would use.
 */
@Component
class FinanceRowsRecorder {

    private static final Pattern IN_KIND = Pattern.compile("(?i)(aporte )?(en )?especie|in.kind");

    private final FormCommands commands;
    private final Contributions contributions;
    private final ParticipantRegister participants;
    private final Projects projects;
    private final LedgerSheetImporter ledger;
    private final MessageSource texts;

    FinanceRowsRecorder(
            FormCommands commands,
            Contributions contributions,
            ParticipantRegister participants,
            Projects projects,
            LedgerSheetImporter ledger,
            MessageSource texts) {
        this.commands = commands;
        this.contributions = contributions;
        this.participants = participants;
        this.projects = projects;
        this.ledger = ledger;
        this.texts = texts;
    }

    void recordPledges(HistoricalDataImportRun workbook) {
        UUID initiative = workbook.initiative().id();
        List<Contribution> stored = new ArrayList<>(contributions.of(initiative));
        Vocabulary<UUID> known = new Vocabulary<>();
        projects.names(initiative).forEach((id, name) -> known.add(id, List.of(name)));
        ChoiceWords currencies = ChoiceWords.of(texts, NamedCurrency.class);

        for (HistoricalSheetRow row : workbook.rows(PastSheet.PLEDGES)) {
            ObjectNode form = read(row, known, currencies, workbook).put("initiative", initiative.toString());
            boolean mayBeStored = row.isValid() && !workbook.rowDecisions().isComparedWithForm(row.contributor());
            Optional<Contribution> same = stored.stream()
                    .filter(it -> mayBeStored && isSameInstalment(it, row, form) && isSame(it, form))
                    .findFirst();
            if (same.isPresent()) {
                stored.remove(same.get());
                row.note("ALREADY_STORED", "contributor");
            } else {
                workbook.record(row, () -> commands.submit(RecordContribution.class, initiative, form))
                        .ifPresent(it -> workbook.add(List.of(ImportItem.created(Contribution.TYPE, it.id()))));
            }
        }
    }

    /** The instalments of one agreement differ in their due date or, if the row has none, in their purpose. */
    private static boolean isSameInstalment(Contribution stored, HistoricalSheetRow row, ObjectNode form) {
        if (row.written("due").isEmpty()) {
            return row.written("purpose").isEmpty()
                    || NameNormaliser.of(row.written("purpose")).equals(NameNormaliser.of(stored.purpose()));
        }
        LocalDate due = LocalDate.parse(form.path("due").asString());
        LocalDate until = stored.until();
        return due.equals(stored.due()) || due.equals(stored.firstDue()) || (until != null && !due.isAfter(until));
    }

    private boolean isSame(Contribution stored, ObjectNode form) {
        return stored.amount().compareTo(form.path("amount").decimalValue()) == 0
                && stored.currency().equals(form.path("currency").asString())
                && stored.day().toString().equals(form.path("pledgedOn").asString())
                && Objects.toString(stored.project(), RecordContributionForm.NO_PROJECT)
                        .equals(form.path("project").asString())
                && participants
                        .resolve(stored.initiative(), form.path("contributor").asString())
                        .filter(stored.organisation()::equals)
                        .isPresent();
    }

    private static ObjectNode read(
            HistoricalSheetRow row,
            Vocabulary<UUID> projects,
            ChoiceWords currencies,
            HistoricalDataImportRun workbook) {
        String currency = named(row, "currency", currencies::find, "past.problem.currency")
                .or(() -> row.currencyOf("amount"))
                .orElse(Spendings.CURRENCY);
        ObjectNode form = JsonNodeFactory.instance
                .objectNode()
                .put("contributor", row.contributor())
                .put("currency", currency)
                .put(
                        "project",
                        named(
                                        row,
                                        "project",
                                        it -> Optional.ofNullable(projects.find(it)),
                                        "past.problem.unknown-project")
                                .map(UUID::toString)
                                .orElse(RecordContributionForm.NO_PROJECT))
                .put("signed", row.yes("signed"))
                .put("form", "CASH");
        row.choice("source", ContributionSource.class).ifPresent(it -> form.put("source", it.name()));
        row.amount("amount", currency).ifPresent(it -> form.put("amount", it));
        row.choice("inKind", InKind.class)
                .ifPresent(it -> form.put("form", "IN_KIND")
                        .put("inKind", it.name())
                        .put("quantity", 1)
                        .put("unit", workbook.format(Message.of("past.default-unit")))
                        .put("valuation", Valuation.AGREED.name()));
        if (!form.has("inKind") && row.says(IN_KIND)) {
            row.fault("inKind", Message.of("past.problem.in-kind"));
        }
        Optional<LocalDate> due = row.day("due");
        String purpose = row.text("purpose");
        row.firstDay("pledgedOn").ifPresent(day -> {
            if (due.isEmpty()) {
                row.note("DUE_AT_YEAR_END", "due");
            }
            form.put("pledgedOn", day.toString())
                    .put(
                            "due",
                            due.orElse(day.with(TemporalAdjusters.lastDayOfYear()))
                                    .toString())
                    .put(
                            "purpose",
                            purpose.isEmpty()
                                    ? workbook.format(Message.of("past.default-purpose", day.getYear()))
                                    : purpose);
        });
        return form;
    }

    /** Empty if the cell is. */
    private static <T> Optional<T> named(
            HistoricalSheetRow row, String key, Function<String, Optional<T>> known, String problem) {
        String written = row.text(key);
        Optional<T> found = known.apply(written);
        return found.isPresent() || written.isEmpty() ? found : row.fault(key, Message.of(problem, written));
    }

    /** A row that differs from a stored entry is left out, as in an accounting import. */
    void recordEntries(MappedSheet sheet, HistoricalDataImportRun workbook, ImportProgress.Task progress) {
        String name = sheet.sheet().name();
        LedgerSheetImporter.Result result = ledger.record(workbook.initiative().id(), sheet, progress);
        workbook.add(result.items());
        result.remarks().forEach(it -> workbook.findings().remark(it.inSheet(name)));
        for (AccountingReport.ReportedRow row : result.rows()) {
            switch (row.outcome()) {
                case NEW ->
                    row.doubts().forEach(it -> workbook.warn(it.code(), name, row.row(), Message.text(it.text())));
                case RECORDED -> workbook.findings().note("ALREADY_STORED", name, "", row.row());
                case DIFFERENT -> workbook.findings().note("DIFFERS_FROM_LEDGER", name, "", row.row());
                case REFUSED, INVALID ->
                    workbook.findings().fault(name, row.row(), "", Message.text(String.valueOf(row.problem())), "");
            }
        }
    }
}
