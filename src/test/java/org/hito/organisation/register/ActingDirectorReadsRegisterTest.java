package org.hito.organisation.register;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.team.DirectorHandover;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class ActingDirectorReadsRegisterTest {

    @Autowired
    CreationFixture creation;

    @Autowired
    DirectorHandover handover;

    @Autowired
    Community community;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aPersonWithoutARoleReadsTheRegisterOnlyWhileDirecting() {
        Api api = new Api(mvc, as);
        Stage stage = creation.registered();
        UUID person = community.person("reemplazo", null);
        api.call(403, person, "GET /api/actors", null);

        name(stage, person);
        api.call(200, person, "GET /api/actors", null);

        name(stage, community.person("siguiente", null));
        api.call(403, person, "GET /api/actors", null);
    }

    private void name(Stage stage, UUID person) {
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    handover.nameActingDirector(stage.initiative(), person, LocalDate.of(2190, 3, 12), "Una licencia");
                    return true;
                }));
    }
}
