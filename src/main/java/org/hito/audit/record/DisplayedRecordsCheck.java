package org.hito.audit.record;

import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.springframework.stereotype.Component;

/** Finds the differences from the audit log that affect a page with lists or totals. */
@Component
public class DisplayedRecordsCheck {

    private final RecordsOnPages pages;
    private final RecordCheck records;
    private final FilesOnPages files;

    DisplayedRecordsCheck(RecordsOnPages pages, RecordCheck records, FilesOnPages files) {
        this.pages = pages;
        this.records = records;
        this.files = files;
    }

    /** Selects the page's differences among those already known. */
    public Predicate<Difference> shownOn(String page) {
        List<DisplayedRecords> all = summaries(page);
        return it -> all.stream().anyMatch(displayedRecords -> displayedRecords.covers(it));
    }

    /** Compares the records that the page shows, in one pass for those that share the same streams. */
    public List<Difference> on(String page) {
        List<DisplayedRecords> all = summaries(page);
        List<DisplayedRecords> compared =
                all.stream().filter(DisplayedRecords::compared).toList();
        Stream<Difference> together = compared.stream()
                .collect(groupingBy(DisplayedRecords::histories, flatMapping(it -> it.kinds().stream(), toSet())))
                .entrySet()
                .stream()
                .flatMap(it -> records.in(it.getKey(), it.getValue()).stream())
                .filter(it -> compared.stream().anyMatch(displayedRecords -> displayedRecords.covers(it)));
        return Stream.concat(together, all.stream().flatMap(it -> listed(it).stream()))
                .toList();
    }

    private List<Difference> listed(DisplayedRecords displayedRecords) {
        Supplier<Set<String>> listed = displayedRecords.listed();
        return listed == null || listed.get().isEmpty()
                ? List.of()
                : records.named(displayedRecords.histories(), displayedRecords.kinds(), listed.get());
    }

    private List<DisplayedRecords> summaries(String page) {
        return Stream.concat(pages.on(page).stream(), files.on(page).stream()).toList();
    }
}
