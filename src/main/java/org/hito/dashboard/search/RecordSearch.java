package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.Searchable;
import org.hito.dashboard.search.SearchFields.Field;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.UserAccessScope;
import org.hito.platform.RequestCache;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Runs the global text search over all kinds of record in one SQL statement, built from their {@link Searchable}
 * declarations. Each subquery returns a limited number of the matches that the user may see.
 */
@Component
class RecordSearch {

    private static final Rows<SearchHit> ROW = Rows.of(SearchHit.class);

    /** Titles that equal the text come first, then those that begin with it, then the latest. */
    private static final String ORDER =
            "searchable_text(%1$s) <> :key, NOT starts_with(searchable_text(%1$s), :key), %2$s DESC, %1$s, %3$s";

    /** A page is usually full after so many files beyond its length. Only otherwise are the rest listed. */
    private static final int SPARE_FILES = 40;

    private final SearchFields fields;
    private final FileSearchFilter files;
    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    RecordSearch(
            SearchFields fields,
            FileSearchFilter files,
            JdbcClient jdbc,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar,
            MessageSource texts) {
        this.fields = fields;
        this.files = files;
        this.jdbc = jdbc;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
        this.texts = texts;
    }

    /**
     * Titles that equal the text come first, then those that begin with it, then the latest.
     *
     *  @param limit for each declared text, so a type may have more results
     */
    List<SearchHit> find(String typed, SearchFilter only, int limit) {
        SearchTerms terms = SearchTerms.of(typed);
        if (terms.words().isEmpty()) {
            return List.of();
        }

        Function<Field, SearchTerms> termsOf = it -> termsFor(it, typed, terms).withoutTypeName(label(it));
        Collection<Field> containing =
                terms.isSpecific() ? fields.containing(terms.indexPatterns().subList(0, 1)) : fields.all();
        List<Field> chosen = ofType(only)
                .filter(it -> containing.contains(it) || !termsOf.apply(it).equals(terms))
                .toList();
        return query(
                chosen,
                terms,
                limit,
                (field, scope) -> select(
                        field, only, field.search().title(), matches(field, termsOf.apply(field), scope), scope));
    }

    /** Tax ids and phone numbers are compared by their digits. */
    private static SearchTerms termsFor(Field field, String typed, SearchTerms words) {
        if (field.text().contains("'phone'")) {
            return PhoneNumbers.digits(typed).map(SearchTerms::of).orElse(words);
        }
        return field.text().contains(".tax_id") ? SearchTerms.ofTaxIdOrName(typed) : words;
    }

    /** The texts of readable records that match except for a typo. */
    Stream<String> similarTexts(SearchTypoCorrector searchTypoCorrector, SearchFilter only, int limit) {
        List<Field> chosen = ofType(only)
                .filter(fields.containing(searchTypoCorrector.indexPatterns())::contains)
                .toList();
        return query(
                        chosen,
                        searchTypoCorrector.terms(),
                        limit,
                        (field, scope) ->
                                select(field, only, field.text(), resembles(field, searchTypoCorrector, scope), scope))
                .stream()
                .map(SearchHit::title);
    }

    private Stream<Field> ofType(SearchFilter only) {
        return fields.all().stream().filter(it -> only.includes(it.search().type()));
    }

    private String label(Field field) {
        return texts.getMessage("search.type." + field.search().type(), null, LocaleContextHolder.getLocale());
    }

    private List<SearchHit> query(
            List<Field> chosen, SearchTerms terms, int limit, BiFunction<Field, UserAccessScope, String> select) {
        if (chosen.isEmpty()) {
            return List.of();
        }
        UserAccessScope scope = scope();
        String union = chosen.stream().map(it -> select.apply(it, scope)).collect(Collectors.joining(" UNION ALL "));
        List<SearchHit> first = run(union, scope, terms, limit, limit + SPARE_FILES);
        List<SearchHit> readable = files.filter(first, limit);
        return FileSearchFilter.count(readable) >= limit || FileSearchFilter.count(first) < limit + SPARE_FILES
                ? readable
                : files.filter(run(union, scope, terms, limit, Integer.MAX_VALUE), limit);
    }

    private List<SearchHit> run(String union, UserAccessScope scope, SearchTerms terms, int limit, int fileLimit) {
        return scope.applyTo(jdbc.sql("""
                        SELECT hit.*, NULL AS status, NULL AS snippet, (SELECT name FROM initiative_view WHERE id = hit.initiative) AS initiative_name
                        FROM (SELECT DISTINCT * FROM (%s) found (type, id, title, url, initiative, note, day)) hit
                        ORDER BY %s, url
                        """.formatted(union, ORDER.formatted("title", "day", "id"))))
                .param("key", " " + terms.text())
                .param("zone", calendar.zone().getId())
                .param("today", calendar.today())
                .param("auditor", people.current().has(Role.AUDITOR))
                .param("limit", limit)
                .param("fileLimit", fileLimit)
                .query(ROW)
                .list();
    }

    UserAccessScope scope() {
        return RequestCache.read(
                new ScopeOf(people.current().id()),
                () -> new UserAccessScope(jdbc, access, people.current().has(Role.AUDITOR)));
    }

    private record ScopeOf(UUID person) {}

    private static String matches(Field field, SearchTerms terms, UserAccessScope scope) {
        String like = "searchable_text(" + field.text() + ") LIKE ";
        List<String> conditions = new ArrayList<>();
        terms.indexPatterns().forEach(it -> conditions.add(like + scope.parameter(it)));
        // Normalising a text is the main cost, so skip this check if the conditions above cover every word.
        String stemsParameter = scope.parameter(SearchPatterns.all(terms.stems()));
        conditions.add(
                "(cardinality(%1$s) = %2$d OR %3$sALL (%1$s))".formatted(stemsParameter, conditions.size(), like));
        List<String> forms = terms.words().stream()
                .filter(SearchWord::hasOtherForms)
                .map(SearchWord::regex)
                .toList();
        if (!forms.isEmpty()) {
            conditions.add(matchesAll(field, forms, scope));
        }
        return String.join(" AND ", conditions);
    }

    private static String resembles(Field field, SearchTypoCorrector searchTypoCorrector, UserAccessScope scope) {
        String patterns = scope.parameter(searchTypoCorrector.indexPatterns().toArray(String[]::new));
        return "searchable_text(%s) LIKE ANY (%s) AND %s"
                .formatted(field.text(), patterns, matchesAll(field, searchTypoCorrector.regexes(), scope));
    }

    /** {@code coalesce} keeps the planner from testing the expressions on its statistics. */
    private static String matchesAll(Field field, List<String> regexes, UserAccessScope scope) {
        return "coalesce(searchable_text(%s) ~ ALL (%s), false)"
                .formatted(field.text(), scope.parameter(regexes.toArray(String[]::new)));
    }

    private String select(Field field, SearchFilter only, String title, String matches, UserAccessScope scope) {
        Searchable search = field.search();
        boolean file = search.type().equals(FileSearchFilter.TYPE);
        String visible = "(%s) AND (%s) AND %s AND %s"
                .formatted(
                        scope.condition(
                                file ? files::candidates : search.visibility(), field.rule(), search.initiative()),
                        search.filter(),
                        only.initiative() == null
                                ? "true"
                                : "CAST(%s AS uuid) = %s"
                                        .formatted(search.initiative(), scope.parameter(only.initiative())),
                        search.hasInitiative()
                                ? Exclusion.listed("CAST(" + search.initiative() + " AS uuid)")
                                : "true");
        // Files are sorted first, so that access is checked only until there are enough.
        String rows = file
                ? "(SELECT * FROM %s WHERE %s ORDER BY %s OFFSET 0) it WHERE (%s) IS TRUE LIMIT :fileLimit"
                        .formatted(
                                search.from(),
                                matches,
                                ORDER.formatted(title, "CAST(" + search.day() + " AS date)", "it.id"),
                                visible)
                : "%s WHERE %s AND (%s) %s LIMIT :limit"
                        .formatted(
                                search.from(),
                                matches,
                                visible,
                                search.newest() == null ? "" : "ORDER BY " + search.newest() + " DESC");
        return """
                (SELECT '%s', it.id, %s, %s, CAST(%s AS uuid), CAST(%s AS text), CAST(%s AS date)
                 FROM %s)
                """.formatted(
                        search.type(), title, search.url(), search.initiative(), search.note(), search.day(), rows);
    }
}
