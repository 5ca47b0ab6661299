package org.hito.annulment.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.annulment.AnyRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the types that the routes below {@code /api/records} accept. */
@RestController
class RecordTypeApi {

    /** @param reason why a type is neither correctable nor annullable */
    record RecordTypeJson(String name, boolean correctable, boolean annullable, @Nullable String reason) {}

    record RecordTypeList(List<RecordTypeJson> items) {}

    private final AnyRecords records;

    RecordTypeApi(AnyRecords records) {
        this.records = records;
    }

    @GetMapping("/api/record-types")
    @Operation(summary = "List the types of record that can be corrected or annulled")
    RecordTypeList list() {
        return new RecordTypeList(records.types().stream()
                .map(it -> new RecordTypeJson(it.type(), it.correctable(), true, null))
                .toList());
    }
}
