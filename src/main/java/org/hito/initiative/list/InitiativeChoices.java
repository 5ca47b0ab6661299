package org.hito.initiative.list;

import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.list.InitiativeChoice.Option;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Loads the options of an initiative filter. It reads only as many as a user can look through, even if there are thousands. */
@Component
public class InitiativeChoices {

    /** Hito's own choice. */
    static final int MOST = 100;

    private final JdbcClient jdbc;
    private final InitiativeAccess access;

    InitiativeChoices(JdbcClient jdbc, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.access = access;
    }

    /**
     * The initiatives of which the current user sees more than the name.
     *
     * @param rest an extra SQL condition on {@code initiative i} that begins with AND, or empty
     */
    public InitiativeChoice seen(String rest, @Nullable UUID chosen, @Nullable String called) {
        return of(InitiativeAccess.SEEN + rest, access::bind, chosen, called);
    }

    /** @param condition an SQL condition on {@code initiative i}; {@code bind} sets its parameters */
    public InitiativeChoice of(
            String condition, UnaryOperator<StatementSpec> bind, @Nullable UUID chosen, @Nullable String called) {
        List<Option> all = read(condition, bind, MOST + 1);
        if (all.size() <= MOST) {
            return new InitiativeChoice(all, false, "", chosen);
        }
        String searchText = called == null ? "" : called.strip();
        String wanted = searchText.isEmpty() ? "false" : "i.search_text LIKE ALL (:words)";
        return new InitiativeChoice(
                searchText.isEmpty() && chosen == null
                        ? List.of()
                        : read(
                                condition + " AND (i.id = :chosen OR " + wanted + ")",
                                query -> bind.apply(query)
                                        .param("chosen", chosen)
                                        .param("words", SearchPatterns.all(searchText)),
                                MOST),
                true,
                searchText,
                chosen);
    }

    private List<Option> read(String condition, UnaryOperator<StatementSpec> bind, int most) {
        return bind.apply(jdbc.sql("SELECT i.id, i.name FROM initiative i WHERE " + condition
                        + " ORDER BY lower(i.name), i.id LIMIT :most"))
                .param("most", most)
                .query(Option.class)
                .list();
    }
}
