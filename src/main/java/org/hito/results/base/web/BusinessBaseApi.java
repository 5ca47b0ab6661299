package org.hito.results.base.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.time.LocalDate;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.hito.results.base.BusinessBase;
import org.hito.results.base.BusinessBases;
import org.hito.results.base.ExtractDetails;
import org.hito.results.base.LoadExtract;
import org.hito.spreadsheet.upload.ImportOptions;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/**
 * The REST endpoints for an initiative's business base: all firms of its cluster, counted from the mercantile register. The
 * initiative's readers may read it, and its director and professionals may upload extracts.
 */
@RestController
class BusinessBaseApi {

    private final BusinessBases bases;
    private final LoadExtract load;
    private final InitiativeAccess access;

    BusinessBaseApi(BusinessBases bases, LoadExtract load, InitiativeAccess access) {
        this.bases = bases;
        this.load = load;
        this.access = access;
    }

    @GetMapping("/api" + BusinessBases.PAGE)
    @Operation(summary = "Read the business base by the newest extract of the mercantile register")
    BusinessBase read(@PathVariable String id) {
        return bases.of(access.visible(Ids.ofInitiative(id)));
    }

    @PostMapping(path = "/api" + BusinessBases.PAGE, consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(summary = "Count the business base in an extract of the mercantile register")
    BusinessBase load(
            @PathVariable String id,
            @RequestParam MultipartFile file,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate asOf,
            @RequestParam(defaultValue = "") String source,
            @Parameter(
                            description =
                                    "The CIIU revision of the file: 3, 4 or 5. The default is that of the heading, or 4")
                    @RequestParam(required = false)
                    @Nullable
                    Integer ciiuRevision,
            @Parameter(description = "Answers as key:value, such as status.MA:ACTIVE. A 422 lists the open questions")
                    @RequestParam(required = false)
                    @Nullable
                    List<String> answer) {
        return load.execute(
                access.visible(Ids.ofInitiative(id)),
                file.getResource(),
                new ExtractDetails(asOf, source, ciiuRevision),
                new ImportOptions(null, null, null, null, null, answer).toAnswers());
    }

    /** Rejects a request without a file, after the access check. */
    @Hidden
    @PostMapping("/api" + BusinessBases.PAGE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    void withoutFile(@PathVariable String id) {
        access.visible(Ids.ofInitiative(id));
        throw new BadInput("problem.import-no-file");
    }
}
