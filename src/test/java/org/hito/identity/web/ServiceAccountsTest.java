package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hito.testing.As.withToken;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.httpBasic;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

@HitoTest
class ServiceAccountsTest {

    private static final String ACCOUNTS = "/api/service-accounts";
    private static final String PASSWORD = "una frase bastante larga";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    TestPeople testPeople;

    @Autowired
    People people;

    @Autowired
    Team team;

    @Autowired
    CreationFixture fixture;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    RecordCheck check;

    @Autowired
    JdbcTemplate jdbc;

    private RequestPostProcessor admin;

    @BeforeEach
    void signIn() {
        admin = as.person("admin");
    }

    @Test
    void anAccountingSystemRecordsExpensesAfterItsAdministratorHasLeft() throws Exception {
        CreationFixture.Stage stage = fixture.registered();
        String initiative = "/api/initiatives/" + stage.initiative();
        UUID id = professional(stage);
        PersonView issuer = testPeople.withPassword("leaving-" + id, PASSWORD, Role.ADMINISTRATOR);
        var system = withToken(field(
                send(
                        post("/api/tokens"),
                        httpBasic(issuer.username(), PASSWORD),
                        "{'serviceAccount':'" + id + "'}",
                        201),
                "token"));
        send(patch("/api/people/" + issuer.id()), admin, "{'enabled':false,'roles':[]}", 200);

        String pledge = """
                {'data':{'initiative':'%s','contributor':'Fundación %s','project':'INITIATIVE','source':'COOPERATION',
                  'form':'CASH','amount':1000,'currency':'COP','due':'%s','purpose':'Estudios'}}
                """.formatted(stage.initiative(), id, calendar.today());
        String contribution =
                "/api/contributions/" + field(send(post("/api/contributions"), system, pledge, 201), "id");
        String movement = "{'data':{'day':'" + calendar.today() + "','amount':500,'concept':'Estudio'%s}}";
        send(post(contribution + "/receipts"), system, movement.formatted(""), 200);
        send(post(contribution + "/spendings"), system, movement.formatted(",'payee':'Consultores'"), 200);

        mvc.perform(get(initiative + "/history").with(as.person(stage.director())))
                .andExpect(content().string(containsString("Sistema contable registr")));
        assertThat(check.differences(
                        it -> Set.of("person", "account", "role", "initiative").contains(it.name())))
                .filteredOn(it -> it.toString().contains(id.toString()))
                .isEmpty();

        send(patch(ACCOUNTS + "/" + id), admin, "{'initiatives':[]}", 200)
                .andExpect(jsonPath("$.initiatives").isEmpty());
        mvc.perform(get(initiative).with(system)).andExpect(status().isNotFound());
        send(patch(ACCOUNTS + "/" + id), admin, "{'enabled':false}", 200)
                .andExpect(jsonPath("$.enabled").value(false));
        send(patch(ACCOUNTS + "/" + id), admin, "{'enabled':true}", 200);
        mvc.perform(get("/api/me").with(system)).andExpect(status().isUnauthorized());
    }

    @Test
    void aServiceAccountNeverTakesThePlaceOfAPerson() throws Exception {
        CreationFixture.Stage stage = fixture.registered();
        UUID id = professional(stage);
        PersonView account = people.find(id).orElseThrow();

        assertThat(people.enabled()).isNotEmpty().doesNotContain(account);
        assertThat(people.withRole(Role.PROFESSIONAL)).doesNotContain(account);
        assertThat(team.of(stage.initiative()))
                .extracting(Team.Member::person)
                .isNotEmpty()
                .doesNotContain(id);
        mvc.perform(get("/api/people?q=" + account.username()).with(admin))
                .andExpect(jsonPath("$.items").isEmpty());
        mvc.perform(get("/api/tasks").with(as.person(id)))
                .andExpect(jsonPath("$.items").isEmpty());

        String seat = jdbc.queryForObject(
                "SELECT '/api/bodies/' || body || '/seats/' || id FROM council_seat LIMIT 1", String.class);
        for (String name : List.of(account.username(), account.displayName(), id.toString())) {
            send(put(seat + "/holder"), admin, "{'person':'" + name + "'}", 400);
            send(put(seat + "/substitute"), admin, "{'person':'" + name + "'}", 400);
        }
        send(
                post("/api/initiatives/" + stage.initiative() + "/agreement/signatures"),
                as.person(id),
                "{'data':{}}",
                403);
        send(put("/api/people/" + id + "/password"), admin, "{'password':'" + PASSWORD + "'}", 403);
        send(post("/api/people/" + id + "/password-link"), admin, "{}", 403);
        send(patch("/api/people/" + id), admin, "{'email':'system@example.org'}", 403);
        send(post("/api/people/" + id + "/erasure"), admin, "{}", 403);
    }

    @Test
    void removingTheServiceFlagInTheDatabaseDiffersFromTheAuditLog() throws Exception {
        String id = field(send(post(ACCOUNTS), admin, "{'name':'ERP'}", 201), "id");
        jdbc.update("UPDATE person SET service = false WHERE id = ?::uuid", id);
        List<Difference> differences = check.differences(it -> it.name().equals("account"));
        jdbc.update("UPDATE person SET service = true WHERE id = ?::uuid", id);

        assertThat(differences)
                .filteredOn(it -> it.ids().containsValue(id))
                .extracting(Difference::field)
                .containsExactly("serviceAccount");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'name':'ERP','roles':['ADMINISTRATOR']}",
                "{'name':'ERP','roles':['DIRECTOR']}",
                "{'name':'ERP','roles':['SECRETARY']}",
                "{'name':'ERP','roles':['PROFESSIONAL'],'initiatives':['00000000-0000-0000-0000-000000000000']}"
            })
    void invalidAccountsAreRejected(String body) throws Exception {
        send(post(ACCOUNTS), admin, body, 422);
    }

    @Test
    void onlyAdministratorsManageAccountsAndAnAuditingAccountOnlyReads() throws Exception {
        RequestPostProcessor visitor = as.visitor("admin");
        send(post(ACCOUNTS), as.person("auditor"), "{'name':'Power BI'}", 403);
        mvc.perform(get(ACCOUNTS).with(as.person("director"))).andExpect(status().isForbidden());
        mvc.perform(get("/service-accounts/new").with(visitor)).andExpect(status().isOk());
        String page = mvc.perform(post("/service-accounts/new")
                        .param("name", "Power BI")
                        .param("role", "AUDITOR")
                        .param("enabled", "true")
                        .with(visitor))
                .andExpect(status().isFound())
                .andReturn()
                .getResponse()
                .getRedirectedUrl();

        mvc.perform(post(page).param("scope", "READ").with(as.visitor("auditor")))
                .andExpect(status().isForbidden());
        mvc.perform(post(page).param("scope", "WRITE").with(visitor)).andExpect(status().isForbidden());
        mvc.perform(post(page).param("scope", "WORKER").param("topics", "").with(visitor))
                .andExpect(content().string(containsString("Todos los temas")));
        mvc.perform(get("/tokens").with(visitor)).andExpect(content().string(containsString(page)));
        mvc.perform(post(page + "/edit").param("name", "").with(visitor)).andExpect(status().is(422));
        mvc.perform(post(page + "/edit")
                        .param("name", "Power BI")
                        .param("role", "")
                        .with(visitor))
                .andExpect(redirectedUrl(page));
        mvc.perform(post(page).param("scope", "READ").with(visitor)).andExpect(status().isConflict());
    }

    private UUID professional(CreationFixture.Stage stage) throws Exception {
        String body =
                "{'name':'Sistema contable','roles':['PROFESSIONAL'],'initiatives':['" + stage.initiative() + "']}";
        return UUID.fromString(field(send(post(ACCOUNTS), admin, body, 201), "id"));
    }

    private ResultActions send(
            MockHttpServletRequestBuilder call, RequestPostProcessor caller, String body, int expected)
            throws Exception {
        return mvc.perform(call.with(caller)
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(body.replace('\'', '"')))
                .andExpect(status().is(expected));
    }

    private static String field(ResultActions response, String name) throws Exception {
        return JsonPath.read(response.andReturn().getResponse().getContentAsString(), "$." + name);
    }
}
