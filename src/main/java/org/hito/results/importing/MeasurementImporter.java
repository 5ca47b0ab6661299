package org.hito.results.importing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.InputChecks;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.TooLarge;
import org.hito.results.indicator.Indicators;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Parses uploaded or pasted indicator measurements and previews their import. Only the director and the professionals
 * of the initiative may use it.
 */
@Component
public class MeasurementImporter implements Importer {
    static final String NAME = "measurements";

    private final Imports imports;
    private final Indicators indicators;
    private final MeasurementCheck check;
    private final TeamAccess access;
    private final InputChecks checks;
    private final MessageSource texts;

    MeasurementImporter(
            Imports imports,
            Indicators indicators,
            MeasurementCheck check,
            TeamAccess access,
            InputChecks checks,
            MessageSource texts) {
        this.imports = imports;
        this.indicators = indicators;
        this.check = check;
        this.access = access;
        this.checks = checks;
        this.texts = texts;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        UUID initiative = Objects.requireNonNull(scope);
        access.requireRecorder(initiative);
        return new MeasurementSchema(texts, indicators.of(initiative));
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return "/initiatives/" + scope + "/results/lines";
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        return previewPath(upload.scope(), upload.id());
    }

    public String previewPath(@Nullable UUID initiative, UUID upload) {
        return uploadPath(initiative) + "?upload=" + upload;
    }

    /** Previews one of the current user's uploads for this initiative. */
    public MeasurementPreview open(UUID initiative, UUID id) {
        Upload upload = imports.open(this, id);
        if (!initiative.equals(upload.scope())) {
            throw new NotFound("problem.import-not-found");
        }
        return withinLimit(initiative, upload.mapping());
    }

    /** Previews a file without storing it. */
    public MeasurementPreview readFile(UUID initiative, UploadedFile file, Answers answers) {
        Mapping mapping = imports.read(this, initiative, List.of(file), answers);
        mapping.sheet().sheet().mustHaveLines();
        return withValues(initiative, mapping);
    }

    public MeasurementPreview readText(UUID initiative, @Nullable String text, Answers answers) {
        return withValues(
                initiative,
                imports.read(
                        this, initiative, List.of(UploadedFile.pasted(Objects.requireNonNullElse(text, ""))), answers));
    }

    private MeasurementPreview withValues(UUID initiative, Mapping mapping) {
        MeasurementPreview preview = withinLimit(initiative, mapping);
        if (preview.values().isEmpty()) {
            checks.reject(
                    RecordMeasurementLines.NAME,
                    List.of(new FieldError("lines", "required", Map.of("kind", "measurements"))));
        }
        return preview;
    }

    /** If all blocks together have too many values, the error names the blocks to choose from. */
    private MeasurementPreview withinLimit(UUID initiative, Mapping mapping) {
        try {
            return check.preview(initiative, mapping);
        } catch (TooLarge limit) {
            Question blocks = mapping.blockQuestion();
            if (blocks == null || !blocks.open()) {
                throw limit;
            }
            throw new TooLarge(
                    "problem.measurement-count-blocks",
                    ValueCells.MAX_VALUES,
                    blocks.options().stream().map(Question.Option::value).collect(Collectors.joining("; ")));
        }
    }
}
