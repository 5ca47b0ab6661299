package org.hito.creation.questionnaire.wordimport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import org.hito.creation.progress.TeamSteps;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExports;
import org.hito.creation.questionnaire.wordimport.WordImportTable.Upload;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.file.FileNames;
import org.hito.platform.print.word.WordContent;
import org.hito.platform.print.word.WordReader;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.TooLarge;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftDifference;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.DraftLocks;
import org.hito.workflow.draft.PageState;
import org.hito.workflow.paste.PastedCells;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.multipart.MultipartFile;

/** Previews a returned questionnaire, and merges it into the drafts. Any member of the team may upload one. */
@Component
public class WordImports {

    private static final int MAX_TABLE_ROWS = 3_000;
    private static final int MAX_CHARACTERS = 1_000_000;

    private final TeamSteps steps;
    private final QuestionnaireExports exports;
    private final WordImportTable uploads;
    private final ImportTargets targets;
    private final PastedCells pasted;
    private final WordImportTexts texts;
    private final DraftLocks locks;
    private final CurrentUser currentUser;

    WordImports(
            TeamSteps steps,
            QuestionnaireExports exports,
            WordImportTable uploads,
            ImportTargets targets,
            PastedCells pasted,
            WordImportTexts texts,
            DraftLocks locks,
            CurrentUser currentUser) {
        this.steps = steps;
        this.exports = exports;
        this.uploads = uploads;
        this.targets = targets;
        this.pasted = pasted;
        this.texts = texts;
        this.locks = locks;
        this.currentUser = currentUser;
    }

    /** Reads the file, and changes no draft. Returns the id of its preview. */
    public UUID upload(String id, Phase phase, MultipartFile file) throws IOException {
        Initiative initiative = steps.initiativeOfTeam(id);
        initiative.status().workPermission().require();
        String name = FileNames.safe(Objects.toString(file.getOriginalFilename(), ""));
        WordContent content = WordReader.read(name, file.getBytes());
        String text = content.text();
        if (text.length() > MAX_CHARACTERS
                || content.parts().stream()
                                .filter(WordContent.Row.class::isInstance)
                                .count()
                        > MAX_TABLE_ROWS) {
            throw new TooLarge("problem.word-too-long", name);
        }
        List<String> codes = QuestionnaireExports.CODE
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        if (codes.size() != 1) {
            throw new BadInput(codes.isEmpty() ? "problem.word-no-code" : "problem.word-several-codes", name);
        }
        String code = codes.getFirst();
        QuestionnaireExport export = exports.find(initiative.id(), code)
                .orElseThrow(() -> new BadInput("problem.word-other-initiative", name));
        if (export.phase() != phase) {
            throw new BadInput("problem.word-other-phase", name, export.phase().numeral());
        }
        Upload upload = new Upload(UUID.randomUUID(), code, name, ReturnedFileReader.read(content, export, code), null);
        uploads.add(initiative.id(), phase, upload);
        return upload.id();
    }

    /** Until it is confirmed, it is compared with the drafts of this moment. */
    @Transactional(readOnly = true)
    public WordImport get(String id, Phase phase, String importId) {
        Initiative initiative = steps.initiativeOfTeam(id);
        Upload upload = find(initiative, phase, importId);
        return Objects.requireNonNullElseGet(upload.result(), () -> merge(initiative, upload, false));
    }

    /** A second confirmation changes nothing. */
    @Transactional
    public WordImport confirm(String id, Phase phase, String importId) {
        Initiative initiative = steps.initiativeOfTeam(id);
        initiative.status().workPermission().require();
        locks.lockSteps(
                initiative.id(),
                find(initiative, phase, importId).file().steps().stream()
                        .map(ReturnedFile.Step::form)
                        .toList());
        Upload upload = find(initiative, phase, importId);
        return Objects.requireNonNullElseGet(upload.result(), () -> {
            WordImport result = merge(steps.initiativeOfTeam(id), upload, true);
            uploads.confirm(result);
            return result;
        });
    }

    private Upload find(Initiative initiative, Phase phase, String id) {
        return Ids.find(id)
                .flatMap(it -> uploads.find(initiative.id(), phase, it))
                .orElseThrow(() -> new NotFound("problem.import-not-found"));
    }

    /** Later steps go first. Otherwise they would gain the rows that they carry from the file's earlier steps twice. */
    private WordImport merge(Initiative initiative, Upload upload, boolean write) {
        QuestionnaireExport export =
                exports.find(initiative.id(), upload.export()).orElseThrow();
        List<WordImport.Step> written = new ArrayList<>();
        List<WordImport.Change> changes = new ArrayList<>();
        List<WordImport.Unread> unread = new ArrayList<>();
        for (ReturnedFile.Step step : upload.file().steps().reversed()) {
            QuestionnaireExport.Step exported = export.steps().stream()
                    .filter(it -> it.form().equals(step.form()))
                    .findFirst()
                    .orElseThrow();
            switch (targets.of(initiative, export.phase(), step.form(), write)) {
                case ImportTargets.Closed(var reason) -> unread.addFirst(texts.closed(exported, step, reason));
                case ImportTargets.Writable target -> {
                    UnreadTexts notTaken = new UnreadTexts();
                    List<DraftDifference> differences = merge(target, exported, step, notTaken, write);
                    unread.addAll(0, notTaken.list().stream().map(texts::unread).toList());
                    changes.addAll(0, texts.changes(step.form(), target.form().schema(), differences));
                    if (!differences.isEmpty()) {
                        written.addFirst(
                                new WordImport.Step(step.form(), target.title(), target.correction(), target.url()));
                    }
                }
            }
        }
        upload.file().unread().stream().map(texts::unread).forEach(unread::add);
        return new WordImport(
                upload.id(),
                upload.fileName(),
                write,
                written,
                changes.stream().filter(it -> !it.kind().isConflict()).toList(),
                changes.stream().filter(it -> it.kind().isConflict()).toList(),
                unread);
    }

    private List<DraftDifference> merge(
            ImportTargets.Writable target,
            QuestionnaireExport.Step exported,
            ReturnedFile.Step step,
            UnreadTexts unread,
            boolean write) {
        ReturnedAnswers answers = new ReturnedAnswers(target.form(), target.draft(), exported, pasted, unread);
        Draft base = answers.base();
        DraftInput input =
                new DraftInput(answers.with(step), PageState.once(base.version(), exported.carriedRows()), false);
        Draft merged = input.mergeInto(target.draft(), currentUser.person()).draft();
        List<DraftDifference> differences = DraftDifference.of(base, input.sent(), target.draft(), merged);
        if (write && !differences.isEmpty()) {
            target.save().accept(input);
        }
        return differences;
    }
}
