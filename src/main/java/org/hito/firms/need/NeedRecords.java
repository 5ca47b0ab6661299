package org.hito.firms.need;

import java.util.List;
import java.util.Set;
import org.hito.audit.ErasedWords;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.hito.organisation.register.Survivors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds what firms said they need, and what the answers brought them. */
@Component
class NeedRecords implements TrailedRecords {

    private static final String NEED = "need";
    private static final String FIRM = "organisation";
    private static final String TOLD = "business.need-told";
    private static final String RECORDED = "business.need-recorded";
    private static final String DROPPED = "business.need-dropped";

    private static final List<String> SAID = List.of("area", "source", "day");
    private static final List<String> ANSWERED = List.of("kind", "about", "words", AUTHOR);

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    NeedRecords(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                        NEED,
                        Set.of(TOLD, RECORDED, DROPPED),
                        List.of(NEED),
                        List.of("what"),
                        Match.LAST,
                        of("SELECT id AS need, initiative, what FROM business_need"),
                        (event, what) -> event.equals(DROPPED) ? null : ErasedWords.areMarkedIn(what) ? UNTOLD : what),
                new Kind(
                                NEED,
                                Set.of(TOLD, RECORDED),
                                List.of(NEED),
                                List.of(FIRM),
                                Match.COPY,
                                of("SELECT id AS need, initiative, organisation FROM business_need"),
                                new Survivors(jdbc))
                        .since(FIRM),
                new Kind(
                                NEED,
                                Set.of(TOLD, RECORDED),
                                List.of(NEED),
                                SAID,
                                Match.COPY,
                                of("SELECT id AS need, initiative, area, source, said_on AS day FROM business_need"))
                        .since(SAID.toArray(String[]::new)),
                new Kind(
                                NEED,
                                Set.of("business.need-answered", "business.need-not-answered"),
                                List.of(NEED, "answer"),
                                ANSWERED,
                                Match.EACH,
                                of(
                                        """
                                        SELECT a.need, a.id AS answer, n.initiative, a.kind, coalesce(a.service, a.project, a.encounter) AS about, a.words,
                                          a.person AS actor
                                        FROM business_answer a JOIN business_need n ON n.id = a.need
                                        """),
                                Reading::unlessErased)
                        .since(ANSWERED.toArray(String[]::new))
                        .alwaysEntered(),
                new Kind(
                        NEED,
                        Set.of("business.outcome-told"),
                        List.of(NEED),
                        List.of("gained", "content"),
                        Match.EACH,
                        of(
                                """
                                SELECT a.need, n.initiative, o.gained, o.content FROM business_outcome o JOIN business_answer a ON a.id = o.answer
                                  JOIN business_need n ON n.id = a.need ORDER BY o.at
                                """)));
    }

    private Rows of(String query) {
        return rows.of("/needs/{id}", NEED, query);
    }
}
