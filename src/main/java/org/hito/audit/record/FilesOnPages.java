package org.hito.audit.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.record.Aspect.Owner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Finds the files that a page lists, and the page that lists a file, from the {@link PageFiles} of all record types. */
@Component
public class FilesOnPages {

    private static final String ID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final Pattern FILE = Pattern.compile(ID);
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern PARAMETER = Pattern.compile("(?<![:\\w]):(\\w+)");

    /** What these variables of a path must look like; any other is one segment. */
    private static final Map<String, String> FORMATS = Map.of("id", ID, "number", "\\d{1,9}");

    private record Page(Pattern path, List<String> variables, String initiative, String files) {}

    private final SingletonSupplier<List<Page>> pages;
    private final SingletonSupplier<String> places;
    private final JdbcClient jdbc;

    FilesOnPages(RecordTypes types, JdbcClient jdbc) {
        this.pages = SingletonSupplier.of(() -> pages(types));
        this.places = SingletonSupplier.of(() -> types.all(PageFiles.class).stream()
                .map(PageFiles::places)
                .filter(Objects::nonNull)
                .map("SELECT rank, page, files::text FROM (%s) it (rank, page, files)"::formatted)
                .collect(Collectors.joining("\nUNION ALL ")));
        this.jdbc = jdbc;
    }

    private static List<Page> pages(RecordTypes types) {
        Map<String, List<PageFiles>> byPath = new TreeMap<>();
        for (PageFiles files : types.all(PageFiles.class)) {
            String path = files.path();
            if (path != null) {
                byPath.computeIfAbsent(path, it -> new ArrayList<>()).add(files);
            }
        }
        return byPath.entrySet().stream()
                .map(it -> page(it.getKey(), it.getValue(), types))
                .toList();
    }

    private static Page page(String path, List<PageFiles> declared, RecordTypes types) {
        String pattern = VARIABLE.matcher(path)
                .replaceAll(it -> Matcher.quoteReplacement(
                        "(?<" + it.group(1) + ">" + FORMATS.getOrDefault(it.group(1), "[^/]+") + ")"));
        String initiative = declared.stream()
                .map(PageFiles::initiative)
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> types.inCollection(path.split("/", -1)[1])
                        .flatMap(it -> it.first(Owner.class))
                        .map(Owner::query))
                .orElseThrow(() -> new IllegalStateException("No record type gives the initiative of " + path));
        return new Page(
                Pattern.compile(pattern),
                VARIABLE.matcher(path).results().map(it -> it.group(1)).toList(),
                initiative,
                declared.stream()
                        .map(it -> "SELECT files::text FROM (%s) it (files)".formatted(it.onPage()))
                        .collect(Collectors.joining("\nUNION ALL ")));
    }

    /** The address of the page that is most closely about a file of this initiative. */
    public Optional<String> pageOf(UUID initiative, String file) {
        return jdbc.sql("SELECT page FROM (%s) place WHERE strpos(files, :file) > 0 ORDER BY rank, page LIMIT 1"
                        .formatted(places.obtain()))
                .param("id", initiative)
                .param("file", file)
                .query(String.class)
                .optional();
    }

    /** The ids of the files are loaded only for an auditor, or once a file is known to differ. */
    Optional<DisplayedRecords> on(String address) {
        for (Page page : pages.obtain()) {
            Matcher path = page.path.matcher(address);
            if (path.matches()) {
                return Optional.of(summary(page, parameters(page, path)));
            }
        }
        return Optional.empty();
    }

    private DisplayedRecords summary(Page page, Map<String, String> parameters) {
        // a deleted file is found in the audit stream of the initiative
        Set<AuditStream> streams = texts(page.initiative, parameters)
                .map(it -> AuditStream.initiative(UUID.fromString(it)))
                .collect(Collectors.toSet());
        return DisplayedRecords.listing(
                streams,
                PageFiles.KIND,
                () -> texts(page.files, parameters)
                        .flatMap(it -> FILE.matcher(it).results().map(MatchResult::group))
                        .collect(Collectors.toSet()));
    }

    private Stream<String> texts(String query, Map<String, String> parameters) {
        return jdbc.sql(query).params(parameters).query(String.class).list().stream()
                .filter(Objects::nonNull);
    }

    private static Map<String, String> parameters(Page page, Matcher path) {
        Map<String, String> values = new HashMap<>();
        page.variables.forEach(it -> values.put(it, path.group(it)));
        PARAMETER
                .matcher(page.files)
                .results()
                .forEach(it -> values.computeIfAbsent(it.group(1), FilesOnPages::requestParameter));
        return values;
    }

    private static String requestParameter(String name) {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes request
                ? Objects.requireNonNullElse(request.getRequest().getParameter(name), "")
                : "";
    }
}
