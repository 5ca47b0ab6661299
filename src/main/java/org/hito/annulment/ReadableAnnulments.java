package org.hito.annulment;

import java.util.UUID;
import org.hito.platform.past.AnnulledRecords;
import org.springframework.stereotype.Component;

/** Lets users view an annulled record as of a past date if they may read its annulment. */
@Component
class ReadableAnnulments implements AnnulledRecords {

    private final Annulments annulments;
    private final AnnullableRecordLoader records;

    ReadableAnnulments(Annulments annulments, AnnullableRecordLoader records) {
        this.annulments = annulments;
        this.records = records;
    }

    @Override
    public boolean isReadable(UUID id) {
        return annulments.types(id).stream()
                .anyMatch(type -> records.find(type, id).isPresent());
    }
}
