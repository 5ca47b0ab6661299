package org.hito.organisation.sheet;

import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisations;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Plugs the import of organisations into the shared steps for spreadsheets: upload, column mapping and preview. The
 * optional {@code scope} is the id of an initiative that the organisations will join.
 */
@Component
public class OrganisationImporter implements Importer {

    private final Imports imports;
    private final OrganisationSchema schema;
    private final ReadOrganisationFile readOrganisationFile;
    private final Organisations organisations;
    private final MessageSource texts;
    private final ImportEnrolment enrolment;

    OrganisationImporter(
            Imports imports,
            OrganisationSchema schema,
            ReadOrganisationFile readOrganisationFile,
            Organisations organisations,
            MessageSource texts,
            ImportEnrolment enrolment) {
        this.imports = imports;
        this.schema = schema;
        this.readOrganisationFile = readOrganisationFile;
        this.organisations = organisations;
        this.texts = texts;
        this.enrolment = enrolment;
    }

    /**
     * Uploads and previews a file in one step, for callers who cannot be asked about its columns.
     *
     * @param kind of all rows, if no column has it
     * @param initiative the one that the organisations will join, or null
     */
    public OrganisationImport read(
            UploadedFile file, Answers answers, @Nullable ActorKind kind, @Nullable UUID initiative) {
        return imports.store(
                this, initiative, List.of(file), answers.with(OrganisationSchema.KIND, kind), (upload, progress) -> {
                    upload.mapping().requireValid(texts);
                    return readOrganisationFile.read(upload, progress);
                });
    }

    /** Parses a stored upload again. */
    Sheet sheet(UUID upload) {
        return imports.open(this, upload).mapping().sheet().sheet();
    }

    @Override
    public String name() {
        return "organisations";
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        organisations.requireEditor();
        if (scope != null) {
            enrolment.authorised(scope);
        }
        return schema;
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return "/actors/imports" + (scope == null ? "" : "?initiative=" + scope);
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        return uploadPath(null) + "/"
                + readOrganisationFile.read(upload, progress).id();
    }
}
