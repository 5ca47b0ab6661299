package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.List;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.audit.record.Searchable;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.UserScope;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Rows;
import org.hito.platform.SearchWords;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Runs the {@link Searchable} declarations of all record types in one statement. Each part stops at its first visible matches. */
@Component
class RecordSearch {

    private static final Rows<SearchHit> ROW = Rows.of(SearchHit.class);

    private final RecordTypes types;
    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    RecordSearch(
            RecordTypes types,
            JdbcClient jdbc,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar,
            MessageSource texts) {
        this.types = types;
        this.jdbc = jdbc;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
        this.texts = texts;
    }

    /**
     * Titles that equal the text come first, then those that begin with it, then the latest.
     *
     * @param only the type of the results, or empty for all types
     * @param limit for each declared text, so a type may have more results
     */
    List<SearchHit> find(String typed, String only, int limit) {
        if (SearchTerms.of(typed).words().isEmpty()) {
            return List.of();
        }
        UserScope scope = new UserScope(jdbc, access, people.current().has(Role.AUDITOR));
        List<String> parts = new ArrayList<>();
        for (RecordType<?> type : types.all()) {
            for (Searchable search : type.all(Searchable.class)) {
                if (only.isEmpty() || only.equals(search.type())) {
                    String visible = scope.condition(search.visibility(), type.readRule(), search.initiative());
                    String listed = "(%s) AND %s"
                            .formatted(visible, Exclusion.listed("CAST(" + search.initiative() + " AS uuid)"));
                    search.texts()
                            .forEach(text -> parts.add(select(search, matches(search, text, typed, scope), listed)));
                }
            }
        }
        if (parts.isEmpty()) {
            return List.of();
        }
        return scope.applyTo(jdbc.sql(
                        """
                        SELECT hit.*, NULL AS status, (SELECT name FROM initiative_view WHERE id = hit.initiative) AS initiative_name
                        FROM (%s) hit (type, id, title, url, initiative, note, day)
                        ORDER BY searchable_text(title) <> :key, NOT starts_with(searchable_text(title), :key), day DESC, title, id
                        """
                                .formatted(String.join(" UNION ", parts))))
                .param("key", " " + SearchWords.plain(typed))
                .param("zone", calendar.zone().getId())
                .param("limit", limit)
                .query(ROW)
                .list();
    }

    private String matches(Searchable search, String text, String typed, UserScope scope) {
        String label = texts.getMessage("search.type." + search.type(), null, LocaleContextHolder.getLocale());
        SearchTerms terms = (text.contains(".tax_id") ? SearchTerms.ofTaxIdOrName(typed) : SearchTerms.of(typed))
                .withoutTypeName(label);
        String like = "searchable_text(" + text + ") LIKE ";
        List<String> conditions = new ArrayList<>();
        terms.indexPatterns().forEach(it -> conditions.add(like + scope.parameter(it)));
        // Normalising a text is the main cost, so skip this check if the conditions above cover every word.
        String words = scope.parameter(SearchWords.all(terms.text()));
        conditions.add("(cardinality(%1$s) = %2$d OR %3$sALL (%1$s))".formatted(words, conditions.size(), like));
        return String.join(" AND ", conditions);
    }

    private static String select(Searchable search, String matches, String visible) {
        return """
                (SELECT '%s', it.id, %s, %s, CAST(%s AS uuid), CAST(%s AS text), CAST(%s AS date)
                 FROM %s WHERE %s AND (%s) %s LIMIT :limit)
                """
                .formatted(
                        search.type(),
                        search.title(),
                        search.url(),
                        search.initiative(),
                        search.note(),
                        search.day(),
                        search.from(),
                        matches,
                        visible,
                        search.newest() == null ? "" : "ORDER BY " + search.newest() + " DESC");
    }
}
