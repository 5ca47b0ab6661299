package org.hito.journey;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.gap.GapHistory;
import org.hito.creation.gap.PhaseClient;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/** Plays {@link GapHistory} on the running phases of Hito 0.5.0. Each submission is recalled, so that a later seed can go on. */
@DemoTest
@Import(FrozenClock.class)
@AtDepth(Depth.THOROUGH)
@OwnContext("upgrades released data at startup")
class FormatThirteenGapsIT {

    private static final List<String> INITIATIVES = List.of(
            "Cítricos del Cauca", "Lulo de Urrao", "Trucha de Jardín", "Café de Occidente", "Panela del Nordeste");

    @LocalServerPort
    int port;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    MessageSource messages;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    TransactionTemplate transaction;

    private final Map<UUID, Map<String, String>> measures = new HashMap<>();

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(FormatThirteenIT.COMMIT).open(settings, FormatThirteenIT.WRITTEN);
    }

    /** One method, because the clock is released after each. */
    @Test
    void theJustificationFollowsTheGaps() {
        GapHistory.seeds().forEach(this::play);
    }

    private void play(int seed) {
        Api api = new Api(mvc, as);
        UUID director = as.view("director").id();
        Map<String, Object> row = jdbc.queryForMap(
                "SELECT id, phase FROM initiative WHERE name = ?", INITIATIVES.get(seed % INITIATIVES.size()));
        UUID initiative = (UUID) row.get("id");
        // The only recorded firm has no municipality, so it does not take part.
        OrganisationFacts firm = new OrganisationFacts(
                "Taller " + initiative,
                ActorKind.FIRM,
                ChainLink.FINAL_GOODS,
                null,
                null,
                "Medellín",
                null,
                null,
                true);
        currentUser.as(
                ActingUser.person(director),
                () -> transaction.execute(status -> {
                    register.register(initiative, List.of(firm));
                    return firm;
                }));
        String file = new ApiClient(port, as)
                .upload("director", initiative.toString(), "soporte.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
        PhaseClient client =
                new PhaseClient(api, director, initiative, Phase.valueOf((String) row.get("phase")), file, clock);

        String vote = new GapHistory(
                        client, messages, seed, measures.computeIfAbsent(initiative, it -> new HashMap<>()))
                .play();

        api.call(200, director, "POST /api/rounds/" + vote + "/recall", Map.of("grounds", "Faltan datos recientes"));
    }
}
