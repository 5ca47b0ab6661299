package org.hito.onboarding.workbook;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.importing.ImportInitiativeCommand;
import org.hito.creation.importing.ImportNameWarnings;
import org.hito.form.FormDocuments;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.initiative.Initiative;
import org.hito.onboarding.past.HistoricalDataRecorder;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.hito.spreadsheet.value.ValueText;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plugs the import of an existing initiative into the generic spreadsheet import. The upload is one workbook, or one
 * file per sheet. The methods' {@code scope} is the id of the initiative that receives more historical data, or null if
 * the upload creates the initiative.
 */
@Component
public class InitiativeImporter implements Importer {

    private final ImportInitiativeCommand importInitiativeCommand;
    private final ImportNameWarnings importNameWarnings;
    private final InitiativeImportExample example;
    private final FormCommands forms;
    private final FormTextSource formTexts;
    private final StartDrafts drafts;
    private final UploadStore uploads;
    private final MessageSource texts;
    private final HistoricalDataRecorder historicalDataRecorder;
    private final HistoricalDataAccess access;
    private final ParticipantRegister participants;
    private final HistoricalExamples historicalExamples;
    private final Indicators indicators;

    InitiativeImporter(
            ImportInitiativeCommand importInitiativeCommand,
            ImportNameWarnings importNameWarnings,
            InitiativeImportExample example,
            FormCommands forms,
            FormTextSource formTexts,
            StartDrafts drafts,
            UploadStore uploads,
            MessageSource texts,
            HistoricalDataRecorder historicalDataRecorder,
            HistoricalDataAccess access,
            ParticipantRegister participants,
            HistoricalExamples historicalExamples,
            Indicators indicators) {
        this.importInitiativeCommand = importInitiativeCommand;
        this.importNameWarnings = importNameWarnings;
        this.example = example;
        this.forms = forms;
        this.formTexts = formTexts;
        this.drafts = drafts;
        this.uploads = uploads;
        this.texts = texts;
        this.historicalDataRecorder = historicalDataRecorder;
        this.access = access;
        this.participants = participants;
        this.historicalExamples = historicalExamples;
        this.indicators = indicators;
    }

    @Override
    public String name() {
        return "initiative";
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        List<String> registered = List.of();
        List<Indicator> stored = List.of();
        if (scope != null) {
            access.importable(scope);
            registered =
                    participants.of(scope).stream().map(it -> it.actor().name()).toList();
            stored = indicators.all(scope);
        }
        TaskForms.PreparedForm form = forms.form(ImportInitiativeCommand.class, null);
        FormSchema spanish = form.form().schema();
        FormSchema english = spanish.localised(formTexts.of(form.form(), Locale.ENGLISH));
        return new WorkbookSchema(
                new InitiativeSchema(form, new FormVocabulary(List.of(spanish, english), texts), texts),
                historicalDataRecorder.schema(),
                scope != null,
                registered,
                stored,
                historicalExamples);
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return scope == null ? "/initiatives/brought-in/file" : HistoricalDataAccess.uploadPath(scope);
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        return previewPath(upload.id());
    }

    public static String previewPath(UUID upload) {
        return "/imports/initiative/" + upload;
    }

    WorkbookReport report(Mapping mapping) {
        if (mapping.sheets().isEmpty()) {
            throw new BadInput("problem.arrival-sheet-unknown");
        }
        WorkbookReport report = new WorkbookReport(mapping, texts);
        mapping.sheets().stream()
                .flatMap(it -> review(mapping).leftOut(it.sheet()))
                .forEach(report::remark);
        return report;
    }

    WorkbookReview review(Mapping mapping) {
        return ((WorkbookSchema) mapping.schema()).review(mapping.answers());
    }

    ObjectNode answers(Mapping mapping, WorkbookReport report) {
        InitiativeSchema schema = schema(mapping);
        WorkbookAnswers answers = new WorkbookAnswers(
                ((WorkbookSchema) mapping.schema()).formSheets(mapping), schema, example, report, review(mapping));
        ObjectNode data = answers.read();
        answers.locate(importInitiativeCommand.errors(schema.form(), data), texts);
        return data;
    }

    /** Imports the initiative with valid answers, after warning of doubtful names. The council is not asked yet. */
    Initiative bringIn(Mapping mapping, ObjectNode data, WorkbookReport report) {
        importNameWarnings.warnings(data).forEach(it -> report.warn("DOUBTFUL_NAME", it));
        Initiative initiative =
                importInitiativeCommand.create(forms.input(schema(mapping).form(), data, null));
        PlausibilityWarnings.take().forEach(it -> report.warn(it.code(), it.text()));
        return initiative;
    }

    /** Whether the form can take all that the upload holds. */
    public boolean fitsForm(Upload upload) {
        Mapping mapping = upload.mapping();
        return upload.scope() == null
                && ((WorkbookSchema) mapping.schema()).formSheets(mapping).equals(mapping.sheets());
    }

    /** Valid answers as the preview shows them. */
    public List<FormValue> values(Mapping mapping, ObjectNode data) {
        Locale locale = LocaleContextHolder.getLocale();
        ObjectNode shown = data.deepCopy();
        printNumbers(shown, locale);
        return FormValues.of(schema(mapping).form().schema(), shown, FormDocuments.NONE, texts, locale);
    }

    /** The usual format would print 6164 as "6.164", which looks like the cell that may have been misread. */
    private static void printNumbers(JsonNode node, Locale locale) {
        node.forEach(it -> printNumbers(it, locale));
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            if (field.getValue().isNumber()) {
                field.setValue(JsonNodeFactory.instance.stringNode(
                        ValueText.number(field.getValue().decimalValue(), locale)));
            }
        }
    }

    /** Replaces the upload with a draft of the form. Returns false, and changes nothing, if it has errors or open questions. */
    @Transactional
    public boolean saveAsDraft(Upload upload) {
        if (!fitsForm(upload)) {
            return false;
        }
        Mapping mapping = upload.mapping();
        WorkbookReport report = report(mapping);
        ObjectNode data = answers(mapping, report);
        if (report.hasFaults()) {
            return false;
        }
        drafts.replace(schema(mapping).form(), data);
        uploads.delete(upload.id());
        return true;
    }

    private static InitiativeSchema schema(Mapping mapping) {
        return ((WorkbookSchema) mapping.schema()).form();
    }
}
