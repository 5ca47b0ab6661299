package org.hito.annulment.web;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.annulment.Annullable;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.DependentRecords;
import org.hito.audit.record.PagePath;
import org.hito.platform.AsOfTime;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Supplies the page layout with the "correct" and "annul" links for the record that the current page shows. */
@Component
public class RecordActions {

    /**
     * @param path of the record below {@code /records}
     * @param obstacle why the record cannot be annulled now. Null for somebody who may never annul it
     */
    public record Links(
            String path,
            boolean correct,
            boolean annul,
            boolean changes,
            @Nullable ProblemException obstacle) {

        public boolean hasDependents() {
            return obstacle instanceof DependentRecords dependents && dependents.hasDetails();
        }
    }

    private static final Pattern GENERIC = Pattern.compile("/records/([a-z-]+)/([^/]+)");

    private static final Set<String> SHOWN_BY_PAGE = Set.of("problem.record-annulled", "problem.record-replaced");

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
        Permission permission = records.permission(record);
        boolean permitted = permission.isGranted();
        Optional<ProblemException> obstacle = permitted
                ? record.obstacle()
                : permission
                        .denial()
                        .filter(it -> it instanceof StateConflict && !SHOWN_BY_PAGE.contains(it.messageKey()));
        return permitted || changes || obstacle.isPresent()
                ? new Links(
                        record.path(),
                        permitted
                                && record.correctable()
                                && record.correctionPermission().isGranted(),
                        permitted && obstacle.isEmpty(),
                        changes,
                        obstacle.orElse(null))
                : null;
    }
}
