package org.hito.council.session.proposal;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.RoundClosed;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.sql.Rows;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores the proposals to put a matter on its body's next agenda, until the matter is scheduled or decided. */
@Component
public class AgendaProposals {

    private record Row(UUID item, UUID person, Instant at) {}

    private static final Rows<Row> ROW = Rows.of(Row.class);

    private final JdbcClient jdbc;
    private final People people;

    AgendaProposals(JdbcClient jdbc, People people) {
        this.jdbc = jdbc;
        this.people = people;
    }

    /** By matter. */
    Map<UUID, AgendaProposal> of(Collection<UUID> items) {
        List<Row> rows = items.isEmpty()
                ? List.of()
                : jdbc.sql("SELECT * FROM council_agenda_proposal WHERE item = ANY (?)")
                        .param(items.toArray(UUID[]::new))
                        .query(ROW)
                        .list();
        Map<UUID, PersonView> known = people.all(rows.stream().map(Row::person).collect(Collectors.toSet()));
        return rows.stream()
                .collect(Collectors.toMap(
                        Row::item,
                        it -> new AgendaProposal(
                                it.item(),
                                it.person(),
                                Optional.ofNullable(known.get(it.person()))
                                        .map(PersonView::displayName)
                                        .orElse(""),
                                it.at())));
    }

    /** Bodies for whose next agenda something is proposed. */
    public List<UUID> bodies() {
        return jdbc.sql(
                        "SELECT DISTINCT i.body FROM council_agenda_proposal p JOIN council_item i ON i.id = p.item ORDER BY i.body")
                .query(UUID.class)
                .list();
    }

    /** Returns false if the matter has already been proposed. */
    boolean add(UUID item, UUID person, Instant at) {
        return jdbc.sql(
                                "INSERT INTO council_agenda_proposal (item, person, at) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                        .params(item, person, Timestamp.from(at))
                        .update()
                == 1;
    }

    /** Removes the proposals of matters that are now on an agenda. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(Collection<UUID> items) {
        jdbc.sql("DELETE FROM council_agenda_proposal WHERE item = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .update();
    }

    /** A written vote decided the matter before the next session. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        remove(List.of(event.item().id()));
    }
}
