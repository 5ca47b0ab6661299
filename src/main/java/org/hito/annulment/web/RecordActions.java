package org.hito.annulment.web;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.annulment.Annullable;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.audit.record.PagePath;
import org.hito.platform.AsOfTime;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Supplies the page layout with the "correct" and "annul" links for the record that the current page shows. */
@Component
public class RecordActions {

    /** @param path of the record below {@code /records} */
    public record Links(String path, boolean correct, boolean annul, boolean changes) {}

    private static final Pattern GENERIC = Pattern.compile("/records/([a-z-]+)/([^/]+)");

    private final AnnullableRecordLoader records;

    RecordActions(AnnullableRecordLoader records) {
        this.records = records;
    }

    /** Null if the page is not that of a record, or if it shows a past date. */
    public @Nullable Links on(String page) {
        if (AsOfTime.read() != null) {
            return null;
        }
        Matcher generic = GENERIC.matcher(page);
        if (generic.matches()) {
            return Ids.find(generic.group(2))
                    .flatMap(id -> records.find(generic.group(1), id))
                    .map(it -> links(it, false))
                    .orElse(null);
        }
        for (Annullable<?> type : records.types()) {
            String pattern = type.pagePattern();
            Optional<UUID> id = pattern == null ? Optional.empty() : new PagePath(pattern).thing(page);
            if (id.isPresent()) {
                return records.find(type.type(), id.get())
                        .map(it -> links(it, it.changes().isPresent()))
                        .orElse(null);
            }
        }
        return null;
    }

    private @Nullable Links links(AnnullableRecord record, boolean changes) {
        boolean permitted = records.permission(record).isGranted();
        return permitted || changes
                ? new Links(
                        record.path(),
                        permitted
                                && record.correctable()
                                && record.correctionPermission().isGranted(),
                        permitted,
                        changes)
                : null;
    }
}
