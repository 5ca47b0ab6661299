package org.hito.history.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.Annulment;
import org.hito.command.Target;
import org.hito.history.RecordDetails;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that reads a record of any type that can be annulled (marked as entered by mistake). The published
 * events about corrections and annulments link to it.
 */
@RestController
@ApiTag(ApiSubject.CORRECTIONS)
class RecordApi {

    /**
     * @param page the page that shows the record
     * @param annulment null while the record counts
     */
    record AnyRecordJson(
            String type,
            UUID id,
            String title,
            String page,
            @Nullable Annulment annulment) {}

    private final AnnullableRecordLoader records;
    private final RecordDetails details;

    RecordApi(AnnullableRecordLoader records, RecordDetails details) {
        this.records = records;
        this.details = details;
    }

    @GetMapping("/api/records/{type}/{id}")
    @Operation(operationId = "readRecord", summary = "Read the title of a record, and its annulment if it has one")
    AnyRecordJson one(@PathVariable String type, @PathVariable String id) {
        AnnullableRecord record = records.find(Target.NONE.with("type", type).with("id", id));
        return new AnyRecordJson(
                type,
                record.id(),
                record.title(),
                record.page(),
                details.annulment(record).orElse(null));
    }
}
