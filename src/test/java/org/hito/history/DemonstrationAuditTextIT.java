package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.assurance.search.AuditSearch;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.audit.record.EntryLinks;
import org.hito.council.item.ItemTitles;
import org.hito.form.FormValue;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.history.InitiativeHistory.Filter;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.ClassMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that no audit entry of the demonstration is shown with internal codes or ids. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class DemonstrationAuditTextIT {

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}");
    private static final Pattern PLACE = Pattern.compile("\\{\\w+}");
    private static final Pattern KEY = Pattern.compile("[A-Za-z][\\w-]*(\\.[\\w-]+)+");
    private static final Pattern CONSTANT = Pattern.compile("\\b[A-Z][A-Z_]{2,}\\b");

    private static final Pattern KIND_OF_REFUSAL = Pattern.compile("[a-z]+(-[a-z]+)+");

    /** Matches the technical name of a step, an event, a form or a field. */
    private static final Pattern OF_PROGRAMS =
            Pattern.compile("\\b[A-Z][a-z]\\w*_\\w+|^[a-z]+([.-][a-z]+)+(:\\d+)?$|^[a-z]+([A-Z][a-z]+)+$");

    /** People type these values, although they look like keys. */
    private static final Set<String> TYPED_IDENTIFIERS = Set.of("listingWebsite", "questionnaireId");

    private static final Pattern LONG_NUMBER = Pattern.compile("\\d{5,}|\\d+\\.\\d{1,2}");

    /** Matches the gap that a missing name leaves in a sentence. */
    private static final Pattern GAP = Pattern.compile("“”|\"\"|\\(\\)|\\[|  | [.,;:]|^[.,;:]|: ?$");

    @Autowired
    History history;

    @Autowired
    InitiativeHistory initiativeHistory;

    @Autowired
    AuditEntryFormatter entryFormatter;

    @Autowired
    AuditValueFormatter valueFormatter;

    @Autowired
    TaskOperations tasks;

    @Autowired
    TaskCaptions captions;

    @Autowired
    ItemTitles titles;

    @Autowired
    MessageSource messages;

    @Autowired
    EntryLinks entryLinks;

    @Autowired
    AuditSearch search;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    JsonMapper json;

    @AfterEach
    void forgetTheLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void noSentenceShowsRawTechnicalValues(String language) throws Exception {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Set<String> constants = constants();
        TreeMap<String, String> unsaid = new TreeMap<>();
        Set<String> events = new HashSet<>();
        entries()
                .forEach(stream -> initiativeHistory.describe(stream).forEach(it -> {
                    events.add(it.entry().event());
                    if (isUnsaid(it.sentence(), constants)) {
                        unsaid.putIfAbsent(it.entry().event(), it.sentence());
                    }
                }));

        assertThat(events)
                .hasSizeGreaterThan(60)
                .contains("identity.role-given", "council.seat-given", "access.refused", "project.gate-decided");
        assertThat(unsaid).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void everyValueOfAnEntryHasALabel(String language) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Set<String> unnamed = new TreeSet<>();
        entries()
                .forEach(stream -> stream.forEach(entry -> lines(entry).stream()
                        .filter(it -> isUnnamed(it)
                                || !it.technical() && ID.matcher(it.after()).matches())
                        .forEach(it -> unnamed.add(entry.event() + ": " + it.key()))));

        assertThat(unnamed).isEmpty();
    }

    /**
     * A person may request erasure from any entry. A new entry then repeats the remaining values, with the same labels as
     * the original.
     */
    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void valuesListedInAnErasureEntryHaveReadableLabels(String language) throws Exception {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Set<String> constants = constants();
        Set<String> raw = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        entries()
                .forEach(stream -> stream.stream()
                        .filter(it -> it.data() != null && seen.add(it.event() + " " + it.reference()))
                        .forEach(entry -> lines(erased(entry)).stream()
                                .filter(it -> isUnnamed(it) || isRaw(it.after(), constants))
                                .forEach(it -> raw.add(entry.event() + " " + entry.reference() + ": " + it.key() + " = "
                                        + it.label() + ": " + it.after()))));

        assertThat(seen).hasSizeGreaterThan(100).contains("task.submitted answer-invitation:1");
        assertThat(raw).isEmpty();
    }

    private static HistoryEntry erased(HistoryEntry entry) {
        return new HistoryEntry(
                entry.stream(),
                entry.seq() + 1,
                entry.at(),
                ActingUser.Kind.PROCESS,
                null,
                "audit.value-erased",
                null,
                Map.of(),
                Map.of("entry", entry.seq(), "values", Objects.requireNonNull(entry.data()), "ground", "REQUEST"),
                "");
    }

    /** Every value that has a label is shown with it, even in the technical data. */
    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void noPageOfAnEntryShowsARawKey(String language) throws Exception {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Set<String> constants = constants();
        Set<String> raw = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        entries()
                .forEach(stream -> stream.stream()
                        .peek(it -> seen.add(it.event()))
                        .forEach(entry -> lines(entry).stream()
                                .filter(it -> !TYPED_IDENTIFIERS.contains(it.key()))
                                .filter(it -> isRaw(it.after(), constants)
                                        || it.after().equals("null")
                                        || OF_PROGRAMS.matcher(it.after()).find()
                                                && !it.after().matches(".*\\.(pdf|csv)")
                                        || LONG_NUMBER.matcher(it.after()).matches()
                                                && !it.key().endsWith("taxId"))
                                .forEach(it -> raw.add(entry.event() + ": " + it.key() + " = " + it.after()))));

        assertThat(seen).hasSizeGreaterThan(100).contains("access.refused", "initiative.check-completed");
        assertThat(raw).isEmpty();
    }

    @Test
    void everyEntryReferenceHasAReadableName() {
        assertThat(entries().stream()
                        .flatMap(List::stream)
                        .map(HistoryEntry::reference)
                        .filter(Objects::nonNull)
                        .distinct())
                .contains("actor-kinds")
                .allSatisfy(it -> assertThat(valueFormatter.ofReference(it)).doesNotMatch(OF_PROGRAMS));
    }

    /** Checks one submission of each form, including answers chosen from options that the task supplied. */
    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void noFormShowsARawKey(String language) throws Exception {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Set<String> constants = constants();
        Set<String> raw = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        entries()
                .forEach(stream -> stream.stream()
                        .filter(it -> it.event().equals("task.submitted") && seen.add(String.valueOf(it.reference())))
                        .flatMap(it -> inside(form(
                                String.valueOf(Objects.requireNonNull(it.data()).get("task")))))
                        .filter(it -> isRaw(it.line(), constants))
                        .forEach(it -> raw.add(it.path() + " = " + it.line())));

        assertThat(raw).isEmpty();
        assertThat(seen).hasSizeGreaterThan(30).contains("conclude-encounter:1");
    }

    /** Checks one entry of each kind: it links to its subject, and never to a page that the reader may not open. */
    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "secretary", "chair", "council1"})
    void entriesLinkToTheRecordsTheyDescribe(String person) {
        UUID reader = as.view(person).id();
        Map<String, String> paths = new TreeMap<>();
        Set<String> kinds = new TreeSet<>();
        currentUser.as(ActingUser.person(reader), () -> {
            read(person).forEach(entry -> things(entry, kinds, paths));
            return paths;
        });

        assertThat(kinds).contains("rounds", "projects", "conditions");
        if (person.equals("auditor")) {
            assertThat(kinds)
                    .contains("minutes", "sessions", "contributions", "indicators", "people", "bodies", "years");
        }
        Depth.sample(List.copyOf(paths.keySet()), 30)
                .forEach(event -> assertThat(
                                Answer.of(mvc, 200, get(paths.get(event)).with(as.visitor(reader))))
                        .as(event)
                        .isNotEmpty());
        if (person.equals("auditor")) {
            HistoryEntry vote = entries().stream()
                    .flatMap(List::stream)
                    .filter(it -> it.event().equals("council.ballot-cast"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Answer.of(
                            mvc,
                            200,
                            get("/audit/streams/" + vote.stream() + "/" + vote.seq())
                                    .with(as.visitor(reader))))
                    .contains("Ver la votación");
        }
    }

    private void things(HistoryEntry entry, Set<String> kinds, Map<String, String> paths) {
        entryLinks.of(entry).forEach(it -> {
            kinds.add(it.kind());
            paths.putIfAbsent(entry.event() + " " + it.kind(), it.path());
        });
    }

    /** Returns the entries that the person can read on the first pages of all histories. */
    private Stream<HistoryEntry> read(String person) {
        return person.equals("auditor")
                ? entries().stream().flatMap(List::stream)
                : jdbc.sql("SELECT id FROM initiative").query(UUID.class).list().stream()
                        .flatMap(it -> {
                            try {
                                return PageOf.all(
                                        after -> initiativeHistory.page(it, Filter.OLDEST_FIRST, after, PageLimit.MAX));
                            } catch (ProblemException notTheirs) {
                                return Stream.empty();
                            }
                        })
                        .map(InitiativeHistory.DescribedEntry::entry);
    }

    private static Stream<FormValue> inside(List<FormValue> values) {
        return values.stream()
                .flatMap(it -> Stream.concat(
                        Stream.of(it),
                        Stream.concat(inside(it.inside()), it.rows().stream().flatMap(row -> inside(row)))));
    }

    private boolean isRaw(String value, Set<String> constants) {
        return Stream.of(value.split(", "))
                .anyMatch(it -> it.equals("true")
                        || it.equals("false")
                        || constants.contains(it) && CONSTANT.matcher(it).matches()
                        || KEY.matcher(it).matches()
                                && messages.getMessage(it, null, null, LocaleContextHolder.getLocale()) != null
                        || KIND_OF_REFUSAL.matcher(it).matches()
                                && messages.getMessage(
                                                "problem.title." + it, null, null, LocaleContextHolder.getLocale())
                                        != null);
    }

    /** For every kind of open task, the entry for its creation uses the same caption as the task lists do now. */
    @Test
    void theHistoryUsesTheSameTaskCaptionsAsTaskLists() {
        Map<String, String> opened = new HashMap<>();
        entries()
                .forEach(stream -> initiativeHistory.describe(stream).stream()
                        .filter(it -> it.entry().event().equals("task.created"))
                        .forEach(it -> opened.put(
                                String.valueOf(Objects.requireNonNull(it.entry().data())
                                        .get("task")),
                                it.sentence())));
        List<TaskRow> open = tasks
                .openIn(jdbc.sql("SELECT id FROM initiative").query(UUID.class).list())
                .stream()
                .filter(it -> opened.containsKey(it.id()))
                .toList();
        Map<String, TaskCaptions.TaskCaption> listed = captions.of(open);

        assertThat(open)
                .extracting(TaskRow::process)
                .contains("operating-year", "condition-follow-up", "firm-call", "project-gate", "phase-mobilisation");
        assertThat(open)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(opened.get(it.id()))
                        .contains(titles.say(listed.get(it.id()).textInInitiative())));
    }

    @Test
    void theHistorySaysInWhichFormAFileWasAttached() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));

        assertThat(entries().stream()
                        .flatMap(it -> initiativeHistory.describe(it).stream())
                        .filter(it -> it.entry().event().equals("document.uploaded"))
                        .map(DescribedEntry::sentence))
                .hasSizeGreaterThan(10)
                .allMatch(it -> it.matches(".* adjuntó «.+» en «.+»\\."));
    }

    /** An adviser's firm has no name of its own in the export; the adviser's institution provides it. */
    @Test
    void theFirmColumnOfTheCsvExportShowsNoIds() {
        List<String> lines = Answer.of(
                        mvc,
                        200,
                        get("/audit/search.csv?kind=council")
                                .with(as.visitor(as.view("auditor").id())))
                .lines()
                .toList();
        int firm = List.of(lines.get(0).split(",")).indexOf("\"Empresa\"");

        assertThat(firm).isPositive();
        assertThat(lines.stream().map(it -> it.split("\",\"")).filter(it -> it.length > firm))
                .hasSizeGreaterThan(100)
                .noneMatch(it -> it[firm].matches("[0-9a-f-]{36}"));
    }

    /** The entries of a vote name neither the body that voted nor the project concerned. */
    @ParameterizedTest
    @ValueSource(strings = {"body", "project"})
    void searchingByRecordFindsItsVotesAndTheirResults(String thing) {
        String rounds = " FROM council_round r JOIN council_item i ON i.id = r.item WHERE i." + thing;
        UUID id = jdbc.sql("SELECT i." + thing + rounds
                        + " IS NOT NULL AND r.status = 'CLOSED' ORDER BY r.closed_at DESC LIMIT 1")
                .query(UUID.class)
                .single();
        List<String> its = jdbc.sql("SELECT r.id::text" + rounds + " = ?")
                .param(id)
                .query(String.class)
                .list();

        String found = Answer.of(
                mvc,
                200,
                get("/api/audit/search?kind=council&limit=200&about=" + id)
                        .with(as.person(as.view("auditor").id())));
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].event"))
                .contains("council.item-submitted", "council.ballot-cast", "council.round-closed");
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].data.round"))
                .isNotEmpty()
                .isSubsetOf(its);
    }

    /** The director can see individual votes on the round's page, and therefore also in the project's history. */
    @Test
    void aProjectsHistoryShowsItsVotesToTheDirector() {
        Map<String, Object> decided = jdbc.sql("""
                        SELECT i.project, n.director, r.id::text AS round FROM council_round r JOIN council_item i ON i.id = r.item
                        JOIN initiative n ON n.id = i.initiative
                        WHERE i.project IS NOT NULL AND r.status = 'CLOSED' ORDER BY r.closed_at DESC LIMIT 1
                        """).query().singleRow();

        String found = Answer.of(
                mvc,
                200,
                get("/api/projects/" + decided.get("project") + "/history?limit=200")
                        .with(as.person((UUID) decided.get("director"))));
        String its = "$.items[?(@.data.round == '" + decided.get("round") + "')]";
        assertThat(JsonPath.<List<String>>read(found, its + ".event"))
                .contains("council.ballot-cast", "council.round-closed");
        assertThat(JsonPath.<List<String>>read(found, its + ".data.vote")).isNotEmpty();
    }

    /** Checks one entry of every fourth event, however its sentence is composed. */
    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void aCopiedSentenceFindsItsEntry(String language) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));
        Map<String, List<DescribedEntry>> events = entries().stream()
                .flatMap(it -> initiativeHistory.describe(it).stream())
                .filter(it -> !it.entry().event().startsWith("audit."))
                .collect(Collectors.groupingBy(it -> it.entry().event(), TreeMap::new, Collectors.toList()));
        List<List<DescribedEntry>> all = List.copyOf(events.values());
        int first = language.equals("es") ? 0 : 2;
        List<String> lost = currentUser.as(
                ActingUser.person(as.view("auditor").id()),
                () -> IntStream.range(0, all.size())
                        .filter(at -> at % Depth.of(24, 4) == first)
                        .mapToObj(all::get)
                        .map(it -> Collections.min(
                                        it, Comparator.comparing(one -> DigestUtils.sha256Hex(one.sentence())))
                                .sentence())
                        .filter(it -> !isFound(it))
                        .toList());

        assertThat(events).hasSizeGreaterThan(100);
        assertThat(lost).isEmpty();
    }

    private boolean isFound(String sentence) {
        return search
                .page(new AuditSearch.Criteria(sentence, null, null, null, null, false, null), null, PageLimit.MAX)
                .items()
                .stream()
                .anyMatch(it -> it.sentence().equals(sentence));
    }

    /** To an auditor, an entry that is older than the previous one looks as if it was inserted later. */
    @Test
    void timestampsNeverDecreaseWithinAStream() {
        List<String> back = jdbc.sql("""
                        SELECT concat_ws(' ', stream, seq, event, 'of', at, 'comes after', before, 'of', since) FROM (
                          SELECT stream, seq, event, at, lag(event) OVER history AS before, lag(at) OVER history AS since
                          FROM audit_entry WHERE xmin::text::bigint <= (SELECT max(xmin::text::bigint) FROM demo_part)
                          WINDOW history AS (PARTITION BY stream ORDER BY seq)) entry
                        WHERE at < since
                        """).query(String.class).list();

        assertThat(back).isEmpty();
    }

    /** A prefilled list is replaced, not padded with duplicate rows. */
    @Test
    void noFormAnswerHasDuplicateRows() {
        Set<String> twice = new TreeSet<>();
        jdbc.sql(
                        "SELECT form, data FROM inbox_entry WHERE xmin::text::bigint <= (SELECT max(xmin::text::bigint) FROM demo_part)")
                .query(row -> {
                    for (var field : json.readTree(row.getString("data")).properties()) {
                        // Vacant seats are empty rows.
                        List<JsonNode> rows = field.getValue()
                                .valueStream()
                                .filter(it -> !it.isObject() || !it.isEmpty())
                                .toList();
                        if (rows.size() > new HashSet<>(rows).size()) {
                            twice.add(row.getString("form") + ": " + field.getKey());
                        }
                    }
                });

        assertThat(twice).isEmpty();
    }

    /** Keys start with a lower-case letter, and labels do not. */
    private static boolean isUnnamed(AuditEntryFormatter.Line line) {
        return Stream.of(line.label().split(" · "))
                .map(it -> it.replaceAll(" \\d+$", ""))
                .anyMatch(it -> List.of(line.key().split("[.\\[]")).contains(it));
    }

    private boolean isUnsaid(String sentence, Set<String> constants) {
        return ID.matcher(sentence).find()
                || PLACE.matcher(sentence).find()
                || GAP.matcher(sentence).find()
                || found(CONSTANT, sentence).anyMatch(constants::contains)
                || found(KEY, sentence)
                        .anyMatch(it -> messages.getMessage(it, null, null, LocaleContextHolder.getLocale()) != null);
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    /** Returns the entries written while the demo data were created, by stream. Entries that tests add later are excluded. */
    private List<List<HistoryEntry>> entries() {
        return jdbc.sql("""
                        SELECT stream, max(seq) AS last FROM audit_entry
                        WHERE xmin::text::bigint <= (SELECT max(xmin::text::bigint) FROM demo_part) GROUP BY stream
                        """).query((row, n) -> Map.entry(row.getString("stream"), row.getLong("last"))).list().stream()
                .map(it -> entries(new AuditStream(it.getKey()), it.getValue()))
                .toList();
    }

    private List<HistoryEntry> entries(AuditStream stream, long last) {
        return PageOf.all(after -> history.page(HistoryQuery.all(stream), after, PageLimit.MAX))
                .takeWhile(it -> it.seq() <= last)
                .toList();
    }

    /** Returns the names of all constants in the application. */
    private static Set<String> constants() throws Exception {
        Set<String> constants = new HashSet<>();
        var classes = new SimpleMetadataReaderFactory();
        for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath:org/hito/**/*.class")) {
            ClassMetadata read = classes.getMetadataReader(file).getClassMetadata();
            if (Enum.class.getName().equals(read.getSuperClassName())) {
                for (Object constant : Class.forName(read.getClassName()).getEnumConstants()) {
                    constants.add(((Enum<?>) constant).name());
                }
            }
        }
        return constants;
    }

    private List<AuditEntryFormatter.Line> lines(HistoryEntry entry) {
        return currentUser.as(auditor(), () -> entryFormatter.lines(entry));
    }

    private List<FormValue> form(String task) {
        return currentUser.as(auditor(), () -> entryFormatter.form(task));
    }

    private ActingUser auditor() {
        return ActingUser.person(as.view("auditor").id());
    }
}
