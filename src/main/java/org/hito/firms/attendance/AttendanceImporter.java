package org.hito.firms.attendance;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.batch.ImportKind;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventStatus;
import org.hito.firms.event.FirmEvents;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Connects the attendance lists of firm events to the common spreadsheet import. Each import belongs to one event, and the
 * stored upload serves as its preview.
 */
@Component
public class AttendanceImporter implements Importer, SubjectLoader<Upload> {

    static final String NAME = "attendance";

    private final Imports imports;
    private final AttendanceSchema schema;
    private final FirmEvents firmEvents;
    private final TeamAccess team;
    private final MessageSource texts;

    AttendanceImporter(
            Imports imports, AttendanceSchema schema, FirmEvents firmEvents, TeamAccess team, MessageSource texts) {
        this.imports = imports;
        this.schema = schema;
        this.firmEvents = firmEvents;
        this.team = team;
        this.texts = texts;
    }

    @Bean
    static ImportKind attendanceImports(FirmEvents firmEvents, TeamAccess team) {
        return new ImportKind(
                NAME,
                batch -> firmEvents.sees(batch.owner()),
                batch -> team.permission(batch.owner()),
                batch -> "/initiatives/" + batch.owner() + "/encounters");
    }

    /** Anyone who may check firms in may import their attendance. */
    public Permission permission(FirmEvent event) {
        return team.permission(event.initiative())
                .unless(
                        event.status() == FirmEventStatus.CALLED_OFF,
                        () -> new StateConflict("problem.encounter-called-off"))
                .and(firmEvents.begun(event));
    }

    /** Stores a file for a caller who cannot be asked about its columns. */
    public Upload read(UUID event, UploadedFile file, Answers answers) {
        return imports.store(this, event, List.of(file), answers, (upload, progress) -> valid(upload));
    }

    public FirmEvent event(Upload upload) {
        return firmEvents.get(Objects.requireNonNull(upload.scope()));
    }

    @Override
    public Upload find(Target target) {
        return valid(imports.open(this, target.id("problem.import-not-found")));
    }

    private Upload valid(Upload upload) {
        upload.mapping().requireValid(texts);
        return upload;
    }

    @Override
    public String page(Upload upload) {
        return "/attendance-imports/" + upload.id();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        permission(firmEvents.get(Objects.requireNonNull(scope))).require();
        return schema;
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return "/encounters/" + scope + "/attendance-imports";
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        return page(upload);
    }
}
