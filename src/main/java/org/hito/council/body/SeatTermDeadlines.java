package org.hito.council.body;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** Supplies the end dates of council members' terms as deadlines, shown to the members of that body. */
@Component
class SeatTermDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "SEAT_TERM";
    }

    @Override
    public String rows() {
        return """
                SELECT md5(t.seat::text || t.since::text)::uuid AS id, coalesce(t.until, t.term_ends) AS day,
                  s.institution || ' · ' || b.name AS title,
                  NULL::uuid AS initiative, '/bodies/' || b.id AS path, s.body
                FROM council_tenure t JOIN council_seat s ON s.id = t.seat JOIN council_body b ON b.id = s.body
                """;
    }

    @Override
    public String readers() {
        return ":audit OR cardinality(:bodies) > 0 AND d.body = ANY (:bodies)";
    }

    @Override
    public String owners() {
        return NOBODY;
    }

    @Override
    public boolean expires() {
        return true;
    }
}
