package org.hito.firms.abroad;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.ErasedWords;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.hito.organisation.register.Survivors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds how far firms came abroad. */
@Component
class MarketStepRecords implements TrailedRecords {

    private static final String FIRM = "organisation";
    private static final String WORDS = "shown";
    private static final List<String> TOLD = List.of("stage", "day", WORDS, "helped", AUTHOR, FIRM, "country");

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    MarketStepRecords(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(new Kind(
                        "market-step",
                        Set.of("business.market-step"),
                        List.of(),
                        TOLD,
                        Match.EACH,
                        rows.of(
                                "/initiatives/{id}/markets",
                                "initiative",
                                """
                                SELECT initiative, stage, reached_on AS day, evidence AS shown, help_name AS helped, person AS actor, organisation, market AS country
                                FROM business_market_step ORDER BY at
                                """),
                        new Steps(new Survivors(jdbc)))
                .since(TOLD.toArray(String[]::new))
                .alwaysEntered());
    }

    /** What shows a step is called like the files of other entries. */
    private record Steps(Survivors firms) implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return ErasedWords.areMarkedIn(value) ? UNTOLD : firms.of(event, value);
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals(WORDS) ? "evidence" : field;
        }
    }
}
