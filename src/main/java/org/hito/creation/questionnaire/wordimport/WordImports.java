package org.hito.creation.questionnaire.wordimport;

import java.io.IOException;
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
import org.hito.platform.Ids;
import org.hito.platform.file.FileNames;
import org.hito.platform.print.word.WordContent;
import org.hito.platform.print.word.WordReader;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.TooLarge;
import org.hito.workflow.draft.DraftLocks;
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
    private final WordImportMerge merge;
    private final DraftLocks locks;

    WordImports(
            TeamSteps steps,
            QuestionnaireExports exports,
            WordImportTable uploads,
            WordImportMerge merge,
            DraftLocks locks) {
        this.steps = steps;
        this.exports = exports;
        this.uploads = uploads;
        this.merge = merge;
        this.locks = locks;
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
        return Objects.requireNonNullElseGet(upload.result(), () -> merge.preview(initiative, upload))
                .shown();
    }

    /** A second confirmation changes nothing. */
    @Transactional
    public WordImport confirm(String id, Phase phase, String importId) {
        Initiative initiative = steps.initiativeOfTeam(id);
        initiative.status().workPermission().require();
        // A later version of a file can also take back what it no longer says, in any step.
        QuestionnaireExport export = exports.find(
                        initiative.id(), find(initiative, phase, importId).export())
                .orElseThrow();
        locks.lockSteps(
                initiative.id(),
                export.steps().stream().map(QuestionnaireExport.Step::form).toList());
        Upload upload = find(initiative, phase, importId);
        if (upload.result() != null) {
            return upload.result().shown();
        }
        WordImportTable.Result result = merge.write(steps.initiativeOfTeam(id), upload);
        uploads.confirm(upload.id(), result);
        return result.shown();
    }

    private Upload find(Initiative initiative, Phase phase, String id) {
        return Ids.find(id)
                .flatMap(it -> uploads.find(initiative.id(), phase, it))
                .orElseThrow(() -> new NotFound("problem.import-not-found"));
    }
}
