package org.hito.identity.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.body.BodyKind;
import org.hito.council.rule.CouncilRule;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;

/** Checks that an administrator can hand over the invitation link if no mail is sent. */
@HitoTest
class InvitationTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Test
    void theLinkIsShownOnceAndKeptAsAHashOnly() throws Exception {
        String page = mvc.perform(post("/invitations")
                        .with(csrf())
                        .with(as.visitor("admin"))
                        .param("displayName", "Óscar Niño"))
                .andExpect(status().isOk())
                .andExpect(content().string(containsString("Entregue este enlace a Óscar Niño")))
                .andReturn()
                .getResponse()
                .getContentAsString();
        String path = page.substring(page.indexOf("/invitation?token="), page.indexOf("</code>"));
        mvc.perform(post("/invitations").with(csrf()).with(as.visitor("admin")).param("displayName", "Oscar Niño"))
                .andExpect(status().isUnprocessableContent())
                .andExpect(content()
                        .string(allOf(containsString("con el usuario oscar.nino"), containsString("Es otra persona"))));
        asked("{\"displayName\":\"Oscar Niño\"}")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.codes[0]").value("PERSON_WITH_SAME_NAME"));

        mvc.perform(get(path)).andExpect(status().isOk()).andExpect(content().string(containsString("oscar.nino")));
        assertThat(jdbc.sql("SELECT count(*) FROM audit_entry WHERE leaf LIKE ?")
                        .param("%" + path.substring(path.indexOf('=') + 1) + "%")
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void usedInvitationLinkLeadsToTheHomePageOrOffersSignIn() throws Exception {
        String sent = asked("{\"displayName\":\"Nora Díaz Luna\"}")
                .andReturn()
                .getResponse()
                .getContentAsString();
        String path = JsonPath.read(sent, "$.path");
        var in = mvc.perform(post("/invitation")
                        .with(csrf())
                        .param("token", path.replaceFirst(".*=", ""))
                        .param("password", "cuatro hitos en marcha"))
                .andExpect(redirectedUrl("/"))
                .andReturn();

        mvc.perform(get(path).cookie(in.getResponse().getCookie("SESSION"))).andExpect(redirectedUrl("/"));
        mvc.perform(get(path))
                .andExpect(status().isNotFound())
                .andExpect(content()
                        .string(allOf(
                                containsString("su cuenta está lista"),
                                containsString("href=\"/sign-in\""),
                                containsString("href=\"/forgotten-password\""))));
    }

    @Test
    void passkeyPageExplainsThatAnIpAddressCannotUsePasskeys() throws Exception {
        mvc.perform(get("/me/passkeys").with(as.visitor("admin")))
                .andExpect(content().string(containsString("id=\"confirm-identity\"")));
        mvc.perform(get("http://127.0.0.1/me/passkeys").with(as.visitor("admin")))
                .andExpect(content()
                        .string(allOf(
                                containsString("Use https con un nombre de dominio"),
                                not(containsString("id=\"confirm-identity\"")))));
    }

    @Test
    void invitationCanAssignAVacantTeamPositionWithItsRole() throws Exception {
        UUID initiative = fixture.registered().initiative();
        jdbc.sql("DELETE FROM initiative_member WHERE initiative = ? AND role = 'SECRETARY'")
                .param(initiative)
                .update();
        String page = Answer.of(mvc, 200, get("/invitations/new").with(as.visitor("admin")));
        String reference = jdbc.sql("SELECT reference FROM initiative WHERE id = ?")
                .param(initiative)
                .query(String.class)
                .single();
        Matcher place = Pattern.compile("value=\"([0-9a-f-]{36})\"[^>]*>[^<]*Secretaría · " + reference)
                .matcher(page);
        assertThat(place.find()).isTrue();

        String sent = asked("{\"displayName\":\"Ada Ruiz\",\"seat\":\"" + place.group(1) + "\"}")
                .andExpect(status().isCreated())
                .andReturn()
                .getResponse()
                .getContentAsString();

        UUID person = UUID.fromString(JsonPath.read(sent, "$.person"));
        assertThat(jdbc.sql("SELECT role FROM initiative_member WHERE initiative = ? AND person = ?")
                        .params(initiative, person)
                        .query(String.class)
                        .list())
                .containsExactly("SECRETARY");
        Answer.of(mvc, 200, get("/api/initiatives/" + initiative).with(as.person(person)));
        asked("{\"displayName\":\"Otra Ruiz\",\"seat\":\"" + place.group(1) + "\"}")
                .andExpect(status().isUnprocessableContent());
    }

    @Test
    void invitationAssignsASeatAndWithdrawingItVacatesTheSeat() throws Exception {
        UUID seat = vacantSeat();
        asked("{\"displayName\":\"Eva Mora\",\"roles\":[\"AUDITOR\"],\"seat\":\"" + seat + "\"}")
                .andExpect(status().isUnprocessableContent())
                .andExpect(jsonPath("$.errors[0].field").value("seat"));

        String sent = asked("{\"displayName\":\"Eva Mora\",\"seat\":\"" + seat + "\"}")
                .andExpect(status().isCreated())
                .andReturn()
                .getResponse()
                .getContentAsString();
        String person = JsonPath.read(sent, "$.person");
        String token = JsonPath.<String>read(sent, "$.path").replaceFirst(".*=", "");
        assertThat(holds(person, seat)).isTrue();

        mvc.perform(delete("/api/invitations/" + person).with(as.person("admin")))
                .andExpect(status().isNoContent());
        assertThat(holds(person, seat)).isFalse();
        mvc.perform(post("/api/invitations/taken-up")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"token\":\"" + token + "\",\"password\":\"cuatro hitos en marcha\"}"))
                .andExpect(status().isNotFound());
    }

    @Test
    void nobodyGetsASecondAccountForTheSameAddress() throws Exception {
        String mail = UUID.randomUUID() + "@ejemplo.org";
        asked("{\"displayName\":\"Ana Ruiz\",\"email\":\"" + mail + "\"}").andExpect(status().isCreated());
        asked("{\"displayName\":\"Ana R.\",\"email\":\"" + mail.toUpperCase() + "\"}")
                .andExpect(status().isUnprocessableContent())
                .andExpect(jsonPath("$.errors[0].message").value(containsString("Ana Ruiz ya tiene una cuenta")));
        mvc.perform(get("/invitations").with(as.visitor("director"))).andExpect(status().isForbidden());
    }

    private UUID vacantSeat() {
        Community.Council council =
                community.council(BodyKind.PROMOTER_COUNCIL, "Consejo " + UUID.randomUUID(), 3, CouncilRule.SIMPLE);
        UUID seat = council.seats().get(2);
        community.run(council.admin(), () -> councils.vacate(seat));
        return seat;
    }

    private ResultActions asked(String json) throws Exception {
        return mvc.perform(post("/api/invitations")
                .contentType(MediaType.APPLICATION_JSON)
                .content(json)
                .with(as.person("admin")));
    }

    private boolean holds(String person, UUID seat) throws Exception {
        String detail = mvc.perform(get("/api/people/" + person).with(as.person("admin")))
                .andReturn()
                .getResponse()
                .getContentAsString();
        return JsonPath.<java.util.List<?>>read(detail, "$.seats[?(@.seat == '" + seat + "')]")
                        .size()
                == 1;
    }
}
