package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.identity.People;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Tests that the end of a member's term only reminds. */
@HitoTest
class SeatTermTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    People people;

    @Autowired
    Bodies bodies;

    @Autowired
    EndingTerms terms;

    @Autowired
    RecordCheck records;

    @Test
    void aHolderWhoseTermHasEndedStaysInTheSeat() {
        SubmittedMilestone council = fixture.council(3);
        Seat before = bodies.seats(council.body()).get(1);
        LocalDate ends = before.since().plusDays(1);
        String person = people.find(before.holder()).orElseThrow().username();
        String route = "PUT /api/bodies/%s/seats/%s/holder".formatted(council.body(), before.id());
        Api api = new Api(mvc, as);

        api.call(
                400,
                council.admin(),
                route,
                Map.of("person", person, "termEnds", before.since().minusDays(1)));
        JsonNode seat = api.call(200, council.admin(), route, Map.of("person", person, "termEnds", ends))
                .at("/seats/1");

        assertThat(Stream.of("person", "since", "termEnds")
                        .map(it -> seat.path(it).asString()))
                .containsExactly(person, before.since().toString(), ends.toString());
        assertThat(api.page(council.admin(), "/bodies/" + council.body())).contains("Sigue en el cargo");
        assertThat(terms.between(ends, ends)).extracting(EndingTerms.Term::seat).contains(before.id());
        assertThat(records.in(Set.of(AuditStream.body(council.body())), Set.of("seat")))
                .isEmpty();

        api.call(200, council.admin(), route, Map.of("person", person, "since", before.since()));
        assertThat(bodies.seats(council.body()).get(1)).isEqualTo(before);
        assertThat(records.in(Set.of(AuditStream.body(council.body())), Set.of("seat")))
                .isEmpty();
    }
}
