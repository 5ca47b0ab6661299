package org.hito.assurance.analysis;

import java.time.Duration;
import java.util.List;
import org.hito.audit.Difference;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.history.AuditDerivedLists;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Detects red flags (audit entries that auditors should examine) that are missing from the stored list. The list is an
 * ordinary table, so the database owner could delete rows from it.
 */
@Component
class RedFlagTamperCheck implements RecordDeclaration, AuditDerivedLists {

    /** The time limit for an immediate rescan. The daily scan covers the rest. */
    private static final Duration WHILE_WAITING = Duration.ofSeconds(5);

    private final RedFlagScanner scanner;

    RedFlagTamperCheck(RedFlagScanner scanner) {
        this.scanner = scanner;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("red-flags").checkedBy(this::others));
    }

    public List<Difference> others(@Nullable String page) {
        return page == null
                ? scanner.hidden().stream().map(SearchIndexCheck::hidden).toList()
                : List.of();
    }

    @Override
    public void rebuild() {
        scanner.scanAll(WHILE_WAITING);
    }
}
