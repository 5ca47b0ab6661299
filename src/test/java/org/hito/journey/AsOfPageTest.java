package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.http.MediaType.APPLICATION_JSON;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;

/** Checks that a page shown as of a past date says so, keeps that date in its links and allows no commands. */
@HitoTest
class AsOfPageTest {

    private static final String HELD = ">En pausa<";
    private static final String OPEN = "\"enabled\":true";
    private static final String CLOSED = "\"enabled\":false";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    AsOfReader asOfReader;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    AuditLogVerifier verifier;

    private Stage stage;
    private LocalDate before;

    @BeforeEach
    void heldTwoDaysAfterItsRegistration() throws Exception {
        clock.moveTo(clock.instant());
        stage = fixture.registered();
        before = calendar.today();
        clock.advance(Duration.ofDays(2));
        mvc.perform(post("/api/initiatives/" + stage.initiative() + "/hold")
                        .contentType(APPLICATION_JSON)
                        .content("{\"grounds\":\"Cambio de gobierno local\"}")
                        .with(as.person(stage.director())))
                .andExpect(status().isOk());
    }

    /** A verification started from an as-of page must not report later entries as lost. */
    @Test
    void verificationAndCheckpointsUseCurrentDataDuringAnAsOfRead() throws Exception {
        AuditStream history = AuditStream.initiative(stage.initiative());

        assertThat(page(
                        fixture.person("auditor", "AUDITOR"),
                        "/initiatives/" + stage.initiative() + "/history/verification",
                        before.toString()))
                .contains("El historial está íntegro");
        asOfReader.read(calendar.endOf(before), () -> {
            assertThat(verifier.verify(history).whole()).isTrue();
            checkpoints.naming(history);
        });

        assertThat(checkpoints.alarms(history)).isEmpty();
    }

    @Test
    void pageShowsItsAsOfDateAndKeepsItInLinksAndForms() throws Exception {
        String path = "/initiatives/" + stage.initiative();

        assertThat(page(stage.director(), path, ""))
                .contains(HELD, ">hoy</text>")
                .doesNotContain("Así estaba");
        assertThat(page(stage.director(), path, before.toString()))
                .contains("Así estaba", path + "/history?at=" + before)
                .as("the page shows the end of that day, so what changed since begins with the next one")
                .contains(path + "/history?since=" + before.plusDays(1))
                .doesNotContain(HELD, "amp;amp;", "?amp;", ">hoy</text>")
                .doesNotContainPattern("<form (?![^>]*(hidden|sign-out))[^>]*method=\"post\"");
        assertThat(page(
                        stage.director(),
                        path,
                        calendar.endOf(before).minusSeconds(1).toString()))
                .as("a moment is told with its time")
                .containsPattern("Así estaba el [^<]*, 23:59");
        assertThat(page(stage.director(), path + "/history", before.toString()))
                .as("whoever searches stays on the day")
                .contains("<input type=\"hidden\" name=\"at\" value=\"" + before + "\"");
    }

    @Test
    void pastPagesLinkAuditorsToTheChangesSinceThatDate() throws Exception {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID person = fixture.person("promoted", "DIRECTOR");
        UUID other = fixture.person("other", "DIRECTOR");
        UUID body = fixture.initiative(stage).body();
        // a day on which no other test writes
        clock.advance(Duration.ofDays(57));
        LocalDate then = calendar.today();
        clock.advance(Duration.ofDays(1));
        for (UUID changed : List.of(person, other)) {
            mvc.perform(patch("/api/people/" + changed)
                            .contentType(APPLICATION_JSON)
                            .content("{\"roles\":[\"SECRETARY\"]}")
                            .with(as.person(admin)))
                    .andExpect(status().isOk());
        }
        mvc.perform(post("/sign-in")
                .with(csrf())
                .param("username", "promoted-" + person)
                .param("password", "no es la mía"));

        assertThat(since(auditor, "/people", then))
                .as("who may do what, of everybody, and no sign-ins")
                .contains("promoted", "other")
                .doesNotContain("intento de ingreso");
        assertThat(since(auditor, "/people/" + person, then))
                .contains("promoted")
                .doesNotContain("intento de ingreso", "a other");
        assertThat(since(auditor, "/people/" + admin, then))
                .as("what somebody did changed others")
                .doesNotContain("promoted");
        assertThat(page(auditor, "/bodies/" + body, then.toString())).contains("/audit/search?about=" + body + "&amp;");
        assertThat(page(auditor, "/bodies/" + body + "/members", then.toString()))
                .as("votes change the record of members, not seats alone")
                .contains("/audit/search?about=" + body + "&amp;");
        assertThat(page(fixture.person("admin", "ADMINISTRATOR"), "/people", then.toString()))
                .as("whoever reads no histories is not sent to one")
                .contains("Así estaba")
                .doesNotContain("/audit/search");
    }

    /**
     * Follows the as-of page's link to later changes, and returns those of the next day only, because other tests write
     * later ones.
     */
    private String since(UUID reader, String path, LocalDate day) throws Exception {
        Matcher link = Pattern.compile("href=\"(/audit/search[^\"]*from=" + day.plusDays(1) + ")\"")
                .matcher(page(reader, path, day.toString()));
        assertThat(link.find()).as(path).isTrue();
        String found = mvc.perform(get(URI.create(HtmlUtils.htmlUnescape(link.group(1)) + "&to=" + day.plusDays(1)))
                        .with(as.visitor(reader)))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
        int list = found.indexOf("<ol class=\"timeline");
        return list < 0 ? "" : found.substring(list);
    }

    @Test
    void recordCreatedAfterTheAsOfDateShowsANotFoundPageWithALinkToToday() throws Exception {
        clock.advance(Duration.ofDays(1));
        UUID later = fixture.registered().initiative();
        assertThat(mvc.perform(get("/initiatives/" + later)
                                .queryParam("at", before.toString())
                                .with(as.visitor(fixture.person("auditor", "AUDITOR"))))
                        .andExpect(status().isNotFound())
                        .andReturn()
                        .getResponse()
                        .getContentAsString(StandardCharsets.UTF_8))
                .contains("Volver a hoy");
    }

    @Test
    void processesAreShownAsSuspendedOnDatesWhenTheInitiativeWasOnHold() throws Exception {
        LocalDate during = calendar.today();
        clock.advance(Duration.ofDays(2));
        assertThat(processes("")).contains("SUSPENDED");
        assertThat(processes(before.toString())).contains("ACTIVE").doesNotContain("SUSPENDED");
        mvc.perform(post("/api/initiatives/" + stage.initiative() + "/resume")
                        .contentType(APPLICATION_JSON)
                        .content("{\"grounds\":\"Hay nuevo alcalde\"}")
                        .with(as.person(stage.director())))
                .andExpect(status().isOk());
        assertThat(processes("")).doesNotContain("SUSPENDED");
        assertThat(processes(during.toString())).contains("SUSPENDED");
    }

    private String processes(String at) throws Exception {
        return mvc.perform(get("/api/initiatives/" + stage.initiative() + "/processes")
                        .queryParam("at", at)
                        .with(as.person(stage.director())))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    @Test
    void asOfReadChecksCurrentAccessAndIsAudited() throws Exception {
        String path = "/api/initiatives/" + stage.initiative() + "?at=" + before;
        UUID auditor = fixture.person("auditor", "AUDITOR");

        mvc.perform(get(path).with(as.person(fixture.person("stranger", "DIRECTOR"))))
                .andExpect(status().isNotFound());
        assertThat(page(auditor, "/initiatives/" + stage.initiative(), before.toString()))
                .contains("Así estaba");
        assertThat(page(auditor, "/audit/system", "")).contains(", como estaba el ");
    }

    @Test
    void personIsShownWithTheRolesAndEnabledStateOfTheAsOfDate() throws Exception {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        UUID person = fixture.person("promoted", "DIRECTOR");
        LocalDate then = calendar.today();
        clock.advance(Duration.ofDays(1));
        mvc.perform(patch("/api/people/" + person)
                        .contentType(APPLICATION_JSON)
                        .content("{\"roles\":[\"SECRETARY\"],\"enabled\":false}")
                        .with(as.person(admin)))
                .andExpect(status().isOk());

        String path = "/api/people/" + person;
        assertThat(read(auditor, path, "")).contains("SECRETARY", CLOSED).doesNotContain("DIRECTOR");
        assertThat(read(auditor, path, then.toString()))
                .contains("DIRECTOR", OPEN)
                .doesNotContain("SECRETARY");

        clock.advance(Duration.ofDays(1));
        mvc.perform(post(path + "/erasure")
                        .contentType(APPLICATION_JSON)
                        .content("{}")
                        .with(as.person(admin)))
                .andExpect(status().isNoContent());
        assertThat(read(auditor, path, then.toString())).contains("DIRECTOR", OPEN);
    }

    @Test
    void peopleListSupportsAnAsOfDate() throws Exception {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        LocalDate then = calendar.today();
        clock.advance(Duration.ofDays(1));
        String late = "late" + UUID.randomUUID().toString().substring(0, 8);
        mvc.perform(post("/api/people")
                        .contentType(APPLICATION_JSON)
                        .content("{\"username\":\"%s\",\"displayName\":\"Llegó después\",\"roles\":[\"SECRETARY\"]}"
                                .formatted(late))
                        .with(as.person(fixture.person("admin", "ADMINISTRATOR"))))
                .andExpect(status().isCreated());

        assertThat(read(auditor, "/api/people?q=" + late, "")).contains(late);
        assertThat(read(auditor, "/api/people?q=" + late, then.toString())).doesNotContain(late);
        assertThat(page(auditor, "/people", then.toString())).contains("Así estaba", "value=\"" + then + "\"");
    }

    private String read(UUID reader, String path, String at) throws Exception {
        return mvc.perform(get(path).queryParam("at", at).with(as.person(reader)))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"31/03/2026, Escriba una fecha", "2999-01-01, no puede ser futura"})
    void invalidAsOfDateIsRejectedWithAHint(String day, String told) throws Exception {
        assertThat(mvc.perform(get("/api/initiatives/" + stage.initiative())
                                .queryParam("at", day)
                                .with(as.person(stage.director())))
                        .andExpect(status().isBadRequest())
                        .andReturn()
                        .getResponse()
                        .getContentAsString(StandardCharsets.UTF_8))
                .contains(told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"decisions", "initiatives", "projects", "actors", "bodies"})
    void listWithoutAsOfSupportWarnsOnThePageAndIsRejectedByTheApi(String list) throws Exception {
        assertThat(page(stage.director(), "/" + list, before.toString()))
                .contains("Esta página muestra la información actual", "No está disponible con corte al");
        assertThat(page(stage.director(), "/" + list, calendar.today().toString()))
                .doesNotContain("Esta página muestra la información actual");
        assertThat(mvc.perform(get("/api/" + list)
                                .queryParam("at", before.toString())
                                .with(as.person(stage.director())))
                        .andExpect(status().isBadRequest())
                        .andReturn()
                        .getResponse()
                        .getContentAsString(StandardCharsets.UTF_8))
                .contains("Esta consulta solo muestra información actual");
    }

    private String page(UUID person, String path, String at) throws Exception {
        return mvc.perform(get(path).queryParam("at", at).with(as.visitor(person)))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }
}
