package org.hito.annulment.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists how each type of record can be corrected or annulled. */
@RestController
class RecordTypeApi {

    /** @param reason why a type is neither correctable nor annullable here, and what to do instead */
    record RecordTypeJson(
            String name,
            boolean correctable,
            boolean annullable,
            @Nullable String reason) {}

    record RecordTypeList(List<RecordTypeJson> items) {}

    private final AnnullableRecordLoader records;
    private final RecordTypes recordTypes;
    private final MessageSource messages;

    RecordTypeApi(AnnullableRecordLoader records, RecordTypes recordTypes, MessageSource messages) {
        this.records = records;
        this.recordTypes = recordTypes;
        this.messages = messages;
    }

    @GetMapping("/api/record-types")
    @Operation(summary = "List the types of record, and how each is corrected or annulled")
    RecordTypeList list() {
        Map<String, RecordTypeJson> types = new TreeMap<>();
        for (RecordType<?> type : recordTypes.all()) {
            String reason = messages.getMessage("remedy." + type.name(), null, null, LocaleContextHolder.getLocale());
            if (reason != null) {
                types.put(type.name(), new RecordTypeJson(type.name(), false, false, reason));
            }
        }
        records.types()
                .forEach(it -> types.put(it.type(), new RecordTypeJson(it.type(), it.correctable(), true, null)));
        return new RecordTypeList(List.copyOf(types.values()));
    }
}
