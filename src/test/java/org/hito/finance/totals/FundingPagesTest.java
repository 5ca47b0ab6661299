package org.hito.finance.totals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;

/** Tests the funding pages without JavaScript: recording, receipts with a file, validation errors and withdrawal. */
@HitoTest
class FundingPagesTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Contributions contributions;

    @Autowired
    JdbcClient jdbc;

    private Stage stage;

    @BeforeEach
    void register() {
        stage = fixture.registered();
    }

    @Test
    void aProjectLinksToItsPledges(@Autowired ApplicationContext context) {
        MoneyFixture money = new MoneyFixture(context);
        String project = money.project();
        String pledge = money.pledge(100, "project", project);

        assertThat(money.page("/projects/" + project)).contains("href=\"/contributions/" + pledge + "\"");
    }

    @Test
    void aContributionIsRecordedAndReceivedWithItsReceipt() {
        assertThat(page(200, get(path("")))).contains("Todavía no hay recursos", "Registrar un aporte");
        assertThat(page(422, record("Alcaldía", ""))).contains("Alcaldía");
        page(302, record("Alcaldía", "1500000"));
        Contribution made = contributions.of(stage.initiative()).get(0);
        assertThat(page(200, get(path("")))).contains("Alcaldía", "1.500.000 COP", "Comprometido");

        MockMultipartFile receipt = new MockMultipartFile("evidence", "recibo.pdf", "application/pdf", Pdfs.blank());
        page(
                302,
                multipart("/contributions/" + made.id() + "/receipts")
                        .file(receipt)
                        .param("day", TestClock.today().toString())
                        .param("amount", "500000")
                        .param("concept", "Primer desembolso")
                        .param("_action", "complete"));
        assertThat(page(200, get("/contributions/" + made.id())))
                .contains("Primer desembolso", "recibo.pdf", "500.000 COP", "Registrar un gasto")
                .doesNotContain("Retirar este aporte");

        String refused = page(
                409,
                post("/contributions/" + made.id() + "/spendings")
                        .param("day", TestClock.today().toString())
                        .param("amount", "500001")
                        .param("concept", "Estudio")
                        .param("_action", "complete"));
        assertThat(refused).contains("quedan 500.000 COP por gastar", "Estudio");
    }

    @Test
    void theTeamCanWithdrawAContributionAndReadersGetNoActions() {
        page(302, record("Alcaldía", "10"));
        UUID made = contributions.of(stage.initiative()).get(0).id();
        UUID chair = fixture.chair(stage);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        assertThat(page(200, get(path("")), chair))
                .contains("data-money=\"pledged\"")
                .doesNotContain("Alcaldía");
        for (String path : List.of(path(""), "/contributions/" + made)) {
            assertThat(page(200, get(path), auditor))
                    .contains("Alcaldía")
                    .doesNotContain("Registrar un aporte", "Registrar un ingreso", "Retirar este aporte");
        }
        page(403, get(path("/new")), chair);
        page(403, post("/contributions/" + made + "/withdraw").param("grounds", "No me toca"), auditor);

        page(302, post("/contributions/" + made + "/withdraw").param("grounds", "Cambió de planes"));

        assertThat(page(200, get(path("")))).doesNotContain("Alcaldía");
        assertThat(page(200, get("/contributions/" + made))).contains("Retirado");
    }

    @Test
    void overduePledgesComeFirstAndAreListedOnce() {
        page(302, record("Alcaldía", "1200"));
        page(302, record("Gobernación", "300"));
        jdbc.sql("UPDATE contribution SET due = '2001-01-01' WHERE initiative = ? AND amount = 300")
                .param(stage.initiative())
                .update();

        assertThat(page(200, get(path("?year=all"))))
                .containsSubsequence("Gobernación", "Debe 300 COP", "Alcaldía")
                .containsOnlyOnce("Gobernación")
                .containsOnlyOnce("data-money=\"pledged\"");
        assertThat(page(200, get(path("?overdue=true"))))
                .contains("Gobernación")
                .doesNotContain("Alcaldía");
    }

    @Test
    void theCouncilGetsOverduePledgesAsATotal() {
        page(302, record("Alcaldía", "1200"));
        page(302, record("Gobernación", "300"));
        jdbc.sql("UPDATE contribution SET due = '2001-01-01' WHERE initiative = ?")
                .param(stage.initiative())
                .update();
        Api api = new Api(mvc, as);
        UUID chair = fixture.chair(stage);

        JsonNode funding = api.get(chair, "/api" + path(""));
        JsonNode status = api.get(chair, "/api/initiatives/" + stage.initiative() + "/status");

        assertThat(funding.at("/overdue/COP").asInt()).isEqualTo(1500);
        assertThat(status.at("/dimensions/3/reasons")).singleElement().satisfies(reason -> {
            assertThat(reason.path("level").asString()).isEqualTo("OFF_TRACK");
            assertThat(reason.path("text").asString()).contains("1.500 COP");
        });
        assertThat(status.toString()).doesNotContain("Alcaldía", "Gobernación");
    }

    private MockHttpServletRequestBuilder record(String contributor, String amount) {
        return post(path("/new"))
                .param("initiative", stage.initiative().toString())
                .param("project", "INITIATIVE")
                .param("contributor", contributor)
                .param("source", "LOCAL")
                .param("form", "CASH")
                .param("amount", amount)
                .param("currency", "COP")
                .param("due", "2031-01-15")
                .param("purpose", "Salarios")
                .param("_action", "complete");
    }

    private String path(String more) {
        return "/initiatives/" + stage.initiative() + "/funding" + more;
    }

    private String page(int status, AbstractMockHttpServletRequestBuilder<?> request) {
        return page(status, request, stage.director());
    }

    private String page(int status, AbstractMockHttpServletRequestBuilder<?> request, UUID person) {
        return Answer.of(mvc, status, request.with(as.visitor(person)).accept("text/html"));
    }
}
