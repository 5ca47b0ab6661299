package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hito.testing.As.withToken;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.httpBasic;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.identity.PersonView;
import org.hito.identity.TestPeople;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenScope;
import org.hito.identity.token.TokenTerms;
import org.hito.identity.token.Tokens;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

@HitoTest
class TokensTest {

    private static final String PASSWORD = "una frase bastante larga";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    TestPeople people;

    @Autowired
    Tokens tokens;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    RecordCheck check;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    private PersonView owner;

    @BeforeEach
    void createOwner() {
        owner = people.withPassword("token-" + UUID.randomUUID(), PASSWORD);
    }

    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void aTokenHasTheChosenNameScopeAndExpiry() throws Exception {
        Instant expiry = clock.instant().plus(Duration.ofDays(200)).truncatedTo(ChronoUnit.SECONDS);
        String token = field(
                create("{'name':' Power BI ','scope':'READ','expiresAt':'" + expiry + "'}")
                        .andExpect(status().isCreated()),
                "token");

        clock.moveTo(expiry.minusSeconds(1));
        mvc.perform(get("/api/tokens").with(withToken(token)))
                .andExpect(jsonPath("$.items[0].name").value("Power BI"))
                .andExpect(jsonPath("$.items[0].scope").value("READ"))
                .andExpect(jsonPath("$.items[0].lastUsedAt").isString());
        clock.moveTo(expiry);
        mvc.perform(get("/api/me").with(withToken(token))).andExpect(status().isUnauthorized());
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/x-www-form-urlencoded", "text/plain", "odd/type"})
    void anEmptyBodyGivesAWriteTokenForThirtyDays(String type) throws Exception {
        clock.moveTo(clock.instant());
        mvc.perform(signedIn().contentType(type)).andExpect(status().isCreated());

        assertThat(tokens.of(owner.id()))
                .singleElement()
                .returns(TokenScope.WRITE, Tokens.TokenSummary::scope)
                .returns(clock.instant().plus(Duration.ofDays(30)), Tokens.TokenSummary::expiresAt);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'scope':'ADMIN'} | scope | option",
                "{'scopes':'READ'} | scopes | unknown",
                "{'name':' '} | name | required",
                "{'expiresAt':'2001-01-01T00:00:00Z'} | expiresAt | min",
                "{'expiresAt':'2999-01-01'} | expiresAt | max",
                "{'expiresAt':'soon'} | expiresAt | type",
                "{'scope':'READ','topics':['a']} | topics | hidden",
                "{'scope':'WORKER','topics':[]} | topics | pattern",
                "{'areas':[]} | areas | required",
                "{'areas':['TABLES','MONEY']} | areas | option",
                "{'areas':[null]} | areas | option",
                "{'scope':'WORKER','areas':['TABLES']} | areas | hidden",
                "{'scope':'WORKER','topics':[null]} | topics | pattern"
            })
    void invalidFieldsAreNamed(String body, String field, String code) throws Exception {
        create(body)
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value(field))
                .andExpect(jsonPath("$.errors[0].code").value(code));
    }

    @Test
    void aScopeOutsideValidJsonIsNotIgnored() throws Exception {
        create("{'scope':").andExpect(status().isBadRequest());
        mvc.perform(signedIn().formField("scope", "READ")).andExpect(status().isBadRequest());
        mvc.perform(signedIn().queryParam("scope", "READ")).andExpect(status().isBadRequest());

        assertThat(tokens.of(owner.id())).isEmpty();
    }

    @Test
    void aTokenCreatesNoToken() throws Exception {
        String token = as.token(owner.id(), TokenScope.WRITE);

        mvc.perform(post("/api/tokens").with(withToken(token))).andExpect(status().isUnauthorized());
        mvc.perform(post("/api/tokens").with(httpBasic(owner.username(), token)))
                .andExpect(status().isUnauthorized());
    }

    @Test
    void everyOperationThatChangesDataRefusesAReadTokenBeforeReadingTheBody() {
        String token = as.token(owner.id(), TokenScope.READ);
        List<Map.Entry<RequestMethod, String>> routes = mappings.getHandlerMethods().keySet().stream()
                .flatMap(info -> info.getMethodsCondition().getMethods().stream()
                        .flatMap(method -> info.getPatternValues().stream().map(path -> Map.entry(method, path))))
                .filter(it -> it.getKey() != RequestMethod.GET && it.getValue().startsWith("/api/"))
                .toList();

        assertThat(routes)
                .hasSizeGreaterThan(200)
                .allSatisfy(route -> mvc.perform(request(
                                        route.getKey().asHttpMethod(),
                                        route.getValue().replaceAll("\\{[^}]+}", "1"))
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{")
                                .with(withToken(token)))
                        .andExpect(status().isForbidden())
                        .andExpect(jsonPath("$.detail", containsString("solo lectura"))));
    }

    @Test
    void aTableTokenIsRejectedOnEveryOtherRoute() throws Exception {
        String token = field(
                create("{'areas':['TABLES']}").andExpect(jsonPath("$.areas[0]").value("TABLES")), "token");

        mvc.perform(get("/api/tables").with(withToken(token))).andExpect(status().isOk());
        assertThat(reachedBy(token))
                .containsExactlyInAnyOrder(
                        "GET /api/me",
                        "GET /api/tables",
                        "GET /api/tables/{name}.csv",
                        "GET /api/tables/{name}.json",
                        "GET /api/tables/{name}.xlsx");
    }

    @Test
    void aFinanceTokenRecordsMoneyAndChangesNoOrganisation() throws Exception {
        String token = field(create("{'areas':['FINANCE']}"), "token");

        assertThat(reachedBy(token))
                .contains(
                        "POST /api/contributions",
                        "POST /api/projects/{id}/spendings",
                        "GET /api/actors",
                        "GET /api/actors/{id}/statement.pdf")
                .filteredOn(it -> !it.startsWith("GET"))
                .isNotEmpty()
                .allMatch(
                        it -> it.matches(
                                "POST /api/(contributions.*|charges.*|documents|.*/(spendings|expenses|statements|peso-value|movements/(assign|imports.*)))"));
        assertThat(isInArea(token, HttpMethod.GET, "/api/forms/record-receipt")).isTrue();
        assertThat(isInArea(token, HttpMethod.GET, "/api/forms/record-need")).isFalse();
    }

    @Test
    void areaScopedTokenCannotMergeEraseOrExportTheCommunity() throws Exception {
        String areas = Stream.of(TokenArea.values()).map(it -> "'" + it + "'").collect(Collectors.joining(","));

        assertThat(reachedBy(field(create("{'areas':[" + areas + "]}"), "token")))
                .contains(
                        "PUT /api/actors/{id}",
                        "POST /api/indicators/{id}/measurements",
                        "GET /api/events",
                        "POST /api/webhooks")
                .noneMatch(it -> it.matches(".*(merge|eras|proof|takeout|backup|people|audit|tokens).*"));
    }

    @Test
    void tokenPageDefaultsToTheNarrowestAreaAndRejectsAnEmptySelection() throws Exception {
        RequestPostProcessor visitor = as.visitor(owner.id());

        assertThat(mvc.perform(get("/me/tokens").with(visitor))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains("value=\"TABLES\" checked")
                .doesNotContain("value=\"ALL\" checked");
        mvc.perform(post("/me/tokens").param("areas", "").with(visitor)).andExpect(status().is(422));
        mvc.perform(post("/me/tokens").param("areas", "", "TABLES").with(visitor))
                .andExpect(status().isOk());

        assertThat(tokens.of(owner.id()))
                .singleElement()
                .returns(List.of(TokenArea.TABLES), Tokens.TokenSummary::areas);
    }

    /** The API routes that the token's areas do not reject. */
    private List<String> reachedBy(String token) throws Exception {
        List<String> reached = new ArrayList<>();
        for (var info : mappings.getHandlerMethods().keySet()) {
            for (RequestMethod method : info.getMethodsCondition().getMethods()) {
                for (String pattern : info.getPatternValues()) {
                    String path = pattern.replaceAll("\\{(\\w+):(?:[^{}]|\\{[^}]*})*}", "{$1}");
                    if (path.startsWith("/api/")
                            && isInArea(token, method.asHttpMethod(), path.replaceAll("\\{\\w+}", "1"))) {
                        reached.add(method + " " + path);
                    }
                }
            }
        }
        return reached;
    }

    private boolean isInArea(String token, HttpMethod method, String path) throws Exception {
        var response = mvc.perform(request(method, path).with(withToken(token)))
                .andReturn()
                .getResponse();
        return response.getStatus() != 403 || !response.getContentAsString().contains("solo sirve para las");
    }

    @Test
    void onlyAReadTokenIsABasicPasswordAndOnlyForTables() throws Exception {
        String read = as.token(owner.id(), TokenScope.READ);

        mvc.perform(get("/api/tables").with(httpBasic("anybody", read))).andExpect(status().isOk());
        mvc.perform(get("/api/me").with(httpBasic("anybody", read))).andExpect(status().isUnauthorized());
        for (String password : List.of("", PASSWORD, as.token(owner.id(), TokenScope.WRITE))) {
            mvc.perform(get("/api/tables/initiatives.csv").with(httpBasic(owner.username(), password)))
                    .andExpect(status().isUnauthorized())
                    .andExpect(header().string("WWW-Authenticate", startsWith("Basic realm=")));
        }
    }

    @Test
    void aWorkerTokenNeedsAnAdministratorAndReachesOnlyTheEngine() throws Exception {
        String body = "{'scope':'WORKER','topics':['book-expense']}";
        create(body).andExpect(status().isForbidden());

        setRoles("[\"ADMINISTRATOR\"]");
        String token = field(create(body).andExpect(jsonPath("$.topics[0]").value("book-expense")), "token");
        mvc.perform(get("/api/me").with(withToken(token))).andExpect(status().isForbidden());
        mvc.perform(get("/api/engine/unknown").with(withToken(token))).andExpect(status().isNotFound());

        setRoles("[]");
        mvc.perform(get("/api/engine/unknown").with(withToken(token))).andExpect(status().isForbidden());
    }

    @Test
    void thePageShowsTheSecretOnceToSomebodyWithoutAPassword() throws Exception {
        RequestPostProcessor visitor = as.visitor("token-" + UUID.randomUUID());
        mvc.perform(post("/me/tokens")
                        .param("name", "<Excel>")
                        .param("expiresAt", "2001-01-01")
                        .with(visitor))
                .andExpect(status().is(422))
                .andExpect(content().string(containsString("value=\"&lt;Excel&gt;\"")));

        String page = mvc.perform(post("/me/tokens")
                        .param("name", "<Excel>")
                        .param("scope", "READ")
                        .with(visitor))
                .andReturn()
                .getResponse()
                .getContentAsString();
        String token = Pattern.compile("class=\"secret\">([^<]+)")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        mvc.perform(get("/api/me").with(withToken(token))).andExpect(status().isOk());
        mvc.perform(get("/me/tokens").with(visitor))
                .andExpect(content().string(containsString("&lt;Excel&gt;")))
                .andExpect(content().string(not(containsString(token))));
    }

    @Test
    void administratorsListAndRevokeAnyToken() throws Exception {
        clock.moveTo(clock.instant());
        String id = field(create("{'expiresAt':'" + clock.instant().plusMillis(1) + "'}"), "id");

        mvc.perform(get("/api/tokens/all").with(as.person(owner.id()))).andExpect(status().isForbidden());
        String next = field(
                mvc.perform(get("/api/tokens/all?limit=1").with(as.person("admin")))
                        .andExpect(jsonPath("$.items[0].owner.name").value(owner.displayName())),
                "next");
        mvc.perform(get("/api/tokens/all?after=" + next).with(as.person("admin")))
                .andExpect(jsonPath("$.items[0].id", not(id)));
        String revoke = "/people/" + owner.id() + "/tokens/" + id + "/revoke";
        mvc.perform(get("/tokens").with(as.visitor("admin")))
                .andExpect(content().string(containsString(revoke)));
        String named = field(create("{'name':'Tablero de ventas'}"), "id");
        mvc.perform(post(revoke.replace(id, named)).param("_confirmed", "").with(as.visitor("admin")))
                .andExpect(content().string(containsString("Tablero de ventas")));
        mvc.perform(post("/me/tokens/" + named + "/revoke")
                        .param("_confirmed", "")
                        .with(as.visitor("director")))
                .andExpect(content().string(not(containsString("Tablero de ventas"))));
        mvc.perform(post(revoke).param("from", "list").with(as.visitor("admin")))
                .andExpect(redirectedUrl("/tokens"));

        assertThat(tokens.find(UUID.fromString(id))).isEmpty();
    }

    @Test
    void aScopeThatWasChangedInTheDatabaseDiffersFromTheAuditLog() throws Exception {
        String changed = field(create("{'name':'Excel','scope':'READ'}"), "id");
        Instant expiry = clock.instant().plusNanos(60_000_000_789L);
        UUID intact = tokens.create(
                        owner.id(), new TokenTerms(owner.id(), null, TokenScope.WORKER, expiry, List.of("b", "a")))
                .id();
        jdbc.update("UPDATE access_token SET scope = 'WRITE' WHERE id = ?::uuid", changed);
        List<Difference> differences = check.differences(it -> it.name().equals("token"));
        jdbc.update("UPDATE access_token SET scope = 'READ' WHERE id = ?::uuid", changed);

        assertThat(differences)
                .filteredOn(it -> it.ids().containsValue(changed) || it.ids().containsValue(intact.toString()))
                .extracting(Difference::field)
                .containsExactly("tokenScope");
    }

    private void setRoles(String roles) throws Exception {
        mvc.perform(patch("/api/people/" + owner.id())
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"roles\":" + roles + "}")
                        .with(as.person("admin")))
                .andExpect(status().isOk());
    }

    private MockHttpServletRequestBuilder signedIn() {
        return post("/api/tokens").with(httpBasic(owner.username(), PASSWORD));
    }

    private ResultActions create(String body) throws Exception {
        return mvc.perform(signedIn().contentType(MediaType.APPLICATION_JSON).content(body.replace('\'', '"')));
    }

    private static String field(ResultActions response, String name) throws Exception {
        return JsonPath.read(response.andReturn().getResponse().getContentAsString(), "$." + name);
    }
}
