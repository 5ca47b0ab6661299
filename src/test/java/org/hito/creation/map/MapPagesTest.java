package org.hito.creation.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.token.Tokens;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Tests the map's page, its files and the preview in its form. */
@HitoTest
class MapPagesTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    Tokens tokens;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Test
    void theMapDownloadsForThoseWhoMayOpenItsPage() throws IOException {
        Stage stage = inPhaseTwo();
        String map = "/initiatives/" + stage.initiative() + "/map";
        assertThat(text(api(404, stage.director(), map + ".svg"))).contains("El mapa del cluster aún no está dibujado");
        String before = clock.instant().toString();
        clock.advance(Duration.ofMinutes(1));
        fixture.completeAllSteps(stage);

        assertThat(page(stage.director(), get(map + "?view=SHOULD_BE&component=1")))
                .contains("id=\"component-1\"", map + ".svg?view=SHOULD_BE", map + ".png?view=SHOULD_BE");
        UUID chair = fixture.chair(stage);
        assertThat(text(api(200, chair, map + ".svg"))).contains("<svg", ">Situación actual<");
        assertThat(page(chair, get(map + ".svg?view=SHOULD_BE"))).contains(">Situación deseada<");
        byte[] png = api(200, stage.director(), map + ".png");
        assertThat(ImageIO.read(new ByteArrayInputStream(png)).getWidth()).isGreaterThan(1900);
        assertThat(Answer.bytes(mvc, 200, get(map + ".png").cookie(as.cookie(chair))))
                .isEqualTo(png);
        api(404, stage.director(), map + ".png?at=" + before);
        api(400, stage.director(), map + ".png?view=SOMETHING");
        api(404, fixture.person("stranger", null), map + ".svg");
    }

    @Test
    void thePreviewFollowsWhatIsTypedAndSavesNothing() {
        Stage stage = inPhaseTwo();
        String draft = "/initiatives/" + stage.initiative() + "/steps/map-cluster/draft";
        assertThat(page(stage.director(), get(draft)))
                .contains("id=\"map-preview\"")
                .doesNotContain("class=\"drawing\"");

        assertThat(page(stage.director(), typed(draft + "/fields")))
                .contains(">Viveros &lt;b&gt;</text>", "«Sin papel» no se dibuja");
        assertThat(page(stage.director(), get(draft))).doesNotContain("Viveros");

        while (!fixture.openSteps(stage).contains("map-cluster")) {
            fixture.work(stage);
        }
        String task = fixture.open(stage)
                .get(fixture.openSteps(stage).indexOf("map-cluster"))
                .id();
        assertThat(page(stage.director(), typed("/tasks/" + task + "/fields"))).contains(">Viveros &lt;b&gt;</text>");

        fixture.workOn(stage, "map-cluster");
        String correction = "/initiatives/" + stage.initiative() + "/dossier/map-cluster/correction";
        assertThat(page(stage.director(), get(correction))).contains("id=\"map-preview\"", "class=\"drawing\"");
        assertThat(page(stage.director(), typed(correction + "/fields"))).contains(">Viveros &lt;b&gt;</text>");
    }

    private static MockHttpServletRequestBuilder typed(String path) {
        return post(path)
                .with(csrf())
                .param("components[0].name", "Viveros <b>")
                .param("components[0].role", "INPUT")
                .param("components[0].quantity", "muchos")
                .param("components[1].name", "Sin papel");
    }

    private Stage inPhaseTwo() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        return stage;
    }

    private String page(UUID reader, MockHttpServletRequestBuilder request) {
        return text(Answer.bytes(mvc, 200, request.cookie(as.cookie(reader))));
    }

    private byte[] api(int status, UUID reader, String path) {
        return Answer.bytes(
                mvc,
                status,
                get("/api" + path)
                        .header(
                                "Authorization",
                                "Bearer " + tokens.create(reader).token()));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
