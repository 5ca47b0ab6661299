package org.hito.creation.questionnaire.wordimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExports;
import org.hito.creation.questionnaire.wordimport.WordImportTable.Result;
import org.hito.creation.questionnaire.wordimport.WordImportTable.Sent;
import org.hito.creation.questionnaire.wordimport.WordImportTable.Upload;
import org.hito.initiative.Initiative;
import org.hito.platform.CurrentUser;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftDifference;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.PageState;
import org.hito.workflow.paste.PastedCells;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Merges an upload into the drafts of its steps. A preview is the same merge, without storing it. */
@Component
class WordImportMerge {

    /** @param sent null if the step cannot be written */
    private record Outcome(
            List<WordImport.Step> step,
            List<WordImport.Change> changes,
            List<WordImport.Unread> unread,
            @Nullable Sent sent) {}

    private final QuestionnaireExports exports;
    private final WordImportTable uploads;
    private final ImportTargets targets;
    private final PastedCells pasted;
    private final WordImportTexts texts;
    private final CurrentUser currentUser;

    WordImportMerge(
            QuestionnaireExports exports,
            WordImportTable uploads,
            ImportTargets targets,
            PastedCells pasted,
            WordImportTexts texts,
            CurrentUser currentUser) {
        this.exports = exports;
        this.uploads = uploads;
        this.targets = targets;
        this.pasted = pasted;
        this.texts = texts;
        this.currentUser = currentUser;
    }

    Result preview(Initiative initiative, Upload upload) {
        return merge(initiative, upload, false);
    }

    /** The caller holds the locks of the export's steps. */
    Result write(Initiative initiative, Upload upload) {
        return merge(initiative, upload, true);
    }

    /** Later steps go first. Otherwise they would gain the rows that they carry from the file's earlier steps twice. */
    private Result merge(Initiative initiative, Upload upload, boolean write) {
        QuestionnaireExport export =
                exports.find(initiative.id(), upload.export()).orElseThrow();
        ReturnedFile file = upload.file();
        Optional<Upload> earlier = EarlierVersion.of(file, uploads.confirmed(initiative.id(), upload.export()), export);
        Map<String, Sent> sent =
                new HashMap<>(earlier.map(Upload::result).map(Result::sent).orElse(Map.of()));
        List<Outcome> outcomes = new ArrayList<>();
        for (QuestionnaireExport.Step step : export.steps().reversed()) {
            boolean changed = file.steps().contains(file.step(step.form()));
            if (changed || sent.containsKey(step.form())) {
                Outcome outcome = switch (targets.of(initiative, export.phase(), step.form(), write)) {
                    case ImportTargets.Writable target ->
                        merge(target, export, step, upload, sent.get(step.form()), write);
                    case ImportTargets.Closed(var reason) ->
                        new Outcome(
                                List.of(),
                                List.of(),
                                changed ? List.of(texts.closed(step, file.step(step.form()), reason)) : List.of(),
                                null);
                };
                outcomes.addFirst(outcome);
                Optional.ofNullable(outcome.sent()).ifPresent(it -> sent.put(step.form(), it));
            }
        }
        Map<Boolean, List<WordImport.Change>> conflicting = outcomes.stream()
                .flatMap(it -> it.changes().stream())
                .collect(Collectors.groupingBy(it -> it.kind().isConflict()));
        WordImport shown = new WordImport(
                upload.id(),
                upload.fileName(),
                write,
                earlier.map(Upload::fileName).orElse(null),
                outcomes.stream().flatMap(it -> it.step().stream()).toList(),
                conflicting.getOrDefault(false, List.of()),
                conflicting.getOrDefault(true, List.of()),
                Stream.concat(
                                outcomes.stream().flatMap(it -> it.unread().stream()),
                                file.unread().stream().map(texts::unread))
                        .toList());
        return new Result(shown, sent);
    }

    private Outcome merge(
            ImportTargets.Writable target,
            QuestionnaireExport export,
            QuestionnaireExport.Step step,
            Upload upload,
            @Nullable Sent earlier,
            boolean write) {
        UnreadTexts unread = new UnreadTexts();
        ReturnedAnswers answers = new ReturnedAnswers(
                target.form(),
                target.draft(),
                step,
                earlier != null && target.has(earlier) ? earlier.answers() : null,
                new ReturnedValues(pasted, export.language(), unread),
                unread);
        Draft base = answers.base();
        Draft sent = answers.with(upload.file());
        DraftInput input = new DraftInput(
                sent, PageState.ofFile(upload.id(), upload.fileName(), base.version(), step.carriedRows()), false);
        List<DraftDifference> differences = DraftDifference.of(
                base,
                sent,
                target.draft(),
                input.mergeInto(target.draft(), currentUser.person()).draft());
        boolean changes = !differences.isEmpty();
        if (write && changes) {
            target.save().accept(input);
        }
        return new Outcome(
                changes
                        ? List.of(new WordImport.Step(step.form(), target.title(), target.correction(), target.url()))
                        : List.of(),
                texts.changes(step.form(), target.form().schema(), differences),
                unread.list().stream()
                        .filter(it -> changes || !it.reason().isKept())
                        .map(texts::unread)
                        .toList(),
                new Sent(target.name(), sent.answers()));
    }
}
