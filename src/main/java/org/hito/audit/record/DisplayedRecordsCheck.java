package org.hito.audit.record;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.PartialRecordCheck;
import org.hito.audit.PartialRecordCheck.Passed;
import org.hito.audit.RecordCheck;
import org.hito.platform.AsOfTime;
import org.hito.platform.Ids;
import org.hito.platform.list.VisibleRows;
import org.springframework.stereotype.Component;

/** Finds the differences from the audit log that affect a page with lists or totals. */
@Component
public class DisplayedRecordsCheck {

    /** Which of a page's records were compared. The others are left to the full check. */
    public enum Scope {
        ALL,
        VISIBLE_ROWS,
        NOT_ALL
    }

    public record Result(List<Difference> differences, Scope scope) {}

    private static final Pattern SECTION = Pattern.compile("/initiatives/([^/]+)/[a-z-]+");
    private static final Pattern TOP_LEVEL = Pattern.compile("/[a-z-]+");

    private final RecordsOnPages pages;
    private final RecordCheck records;
    private final FilesOnPages files;
    private final PartialRecordCheck partialCheck;

    DisplayedRecordsCheck(
            RecordsOnPages pages, RecordCheck records, FilesOnPages files, PartialRecordCheck partialCheck) {
        this.pages = pages;
        this.records = records;
        this.files = files;
        this.partialCheck = partialCheck;
    }

    /** Selects the page's differences among those already known. */
    public Predicate<Difference> shownOn(String page) {
        List<DisplayedRecords> all = summaries(page);
        return it -> all.stream().anyMatch(displayedRecords -> displayedRecords.covers(it));
    }

    /** Compares the records that the page shows, in one pass for those that share the same streams. */
    public Result on(String page) {
        List<DisplayedRecords> all = summaries(page);
        List<DisplayedRecords> compared =
                all.stream().filter(DisplayedRecords::compared).toList();
        Passed ofList = streamOfList(page)
                .map(it -> checkVisibleRows(page, it, compared))
                .orElse(Passed.NONE);
        List<Difference> found = new ArrayList<>(records.on(page, it -> !ofList.contains(it)));
        Map<Set<AuditStream>, Predicate<Comparison>> remaining = new HashMap<>();
        for (DisplayedRecords displayed : compared) {
            Passed passed = isList(page, displayed) ? ofList : checkSubset(displayed);
            remaining.merge(
                    displayed.histories(),
                    it -> displayed.kinds().contains(it.name()) && !passed.contains(it),
                    Predicate::or);
        }
        remaining.forEach((streams, wanted) -> records.in(streams, wanted).stream()
                .filter(it -> compared.stream().anyMatch(displayed -> displayed.covers(it)))
                .forEach(found::add));
        all.forEach(it -> found.addAll(listed(it)));
        if (!ofList.isEmpty()) {
            return new Result(found, Scope.VISIBLE_ROWS);
        }
        return new Result(found, AsOfTime.read() == null && pages.isUncomparedList(page) ? Scope.NOT_ALL : Scope.ALL);
    }

    /** Empty for a record's own page. */
    private static Optional<AuditStream> streamOfList(String page) {
        Matcher section = SECTION.matcher(page);
        if (section.matches()) {
            return Ids.find(section.group(1)).map(AuditStream::initiative);
        }
        return TOP_LEVEL.matcher(page).matches() ? Optional.of(AuditStream.SYSTEM) : Optional.empty();
    }

    private static boolean isList(String page, DisplayedRecords displayed) {
        return displayed.subset() == null
                && streamOfList(page)
                        .filter(it -> displayed.histories().equals(Set.of(it)))
                        .isPresent();
    }

    /** A page that does not say which rows it shows is taken to show all, except those of which it can show only totals. */
    private Passed checkVisibleRows(String page, AuditStream stream, List<DisplayedRecords> compared) {
        Set<String> kinds = compared.stream()
                .filter(it -> isList(page, it))
                .flatMap(it -> it.kinds().stream())
                .collect(toSet());
        VisibleRows visible = VisibleRows.ofRequest();
        return partialCheck.ofList(
                stream,
                it -> kinds.contains(it.name()) && (visible.complete() || it.listedBy() != null),
                visible.ids());
    }

    private Passed checkSubset(DisplayedRecords displayed) {
        DisplayedRecords.Subset subset = displayed.subset();
        return subset == null || displayed.histories().size() != 1
                ? Passed.NONE
                : partialCheck.ofRecords(
                        displayed.histories().iterator().next(),
                        subset.comparisons().and(it -> displayed.kinds().contains(it.name())),
                        subset.ids());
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
