package org.hito.statement.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.testing.HitoTest;
import org.hito.testing.Statements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/** The list of funders and an organisation's page show the totals of the reader's statement. */
@HitoTest
class FunderTotalsTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture creation;

    private MoneyFixture money;
    private UUID director;
    private String funder;
    private String name;

    @BeforeEach
    void aFunder() {
        money = new MoneyFixture(context);
        director = money.stage.director();
        JsonNode organisation = money.organisation("PUBLIC_LOCAL");
        funder = organisation.path("id").asString();
        name = organisation.path("name").asString();
    }

    @Test
    void theTotalsAreThoseOfTheStatement() {
        String project = money.project();
        String pledge = money.pledge(500, "contributor", funder, "project", project);
        money.receive(pledge, 320);
        money.spend(pledge, 20);
        money.annul(200, "movement", money.receive(pledge, 7));
        money.writeOff(200, pledge, 50);
        money.receive(money.pledge(900, "project", project), 100);
        money.spendShared(project, 40);
        money.application(111, "contributor", funder);
        money.pledge(
                60,
                "contributor",
                funder,
                "form",
                "IN_KIND",
                "inKind",
                "STAFF",
                "quantity",
                8,
                "unit",
                "horas",
                "valuation",
                "COST");
        String merged = money.organisation("PUBLIC_LOCAL").path("id").asString();
        money.receive(money.pledge(80, "contributor", merged, "currency", "USD"), 5);
        money.post(200, "/api/actors/" + funder + "/merge", Map.of("other", merged, "grounds", "Es la misma entidad."));

        JsonNode statement = money.get("/api/actors/" + funder + "/statement");
        List<String> rows = List.of(
                "COP " + amounts(statement.at("/totals/0")),
                "USD " + amounts(statement.at("/totals/1")),
                "COP en especie " + amounts(statement.at("/inKindTotals/0")));

        assertThat(rows).containsExactly("COP 450 130 320 50 270", "USD 80 75 5 0 5", "COP en especie 60 60 0 0 0");
        assertThat(List.of("/statements", ofInitiative(money)))
                .allSatisfy(list -> assertThat(text(director, list))
                        .contains(rows.stream().map(it -> name + " " + it).collect(Collectors.joining(" "))));
        assertThat(text(director, "/actors/" + funder))
                .contains(
                        "Comprometido menos bajas: 450 COP Pendiente: 130 COP Recibido: 320 COP Gastos: 50 COP Saldo final: 270 COP",
                        "Recibido: 5 USD",
                        "Pendiente: 60 COP en especie");
    }

    @Test
    void aReaderGetsNoTotalOfAnInitiativeThatTheirStatementLeavesOut() {
        money.receive(money.pledge(50, "contributor", funder), 30);
        MoneyFixture other = new MoneyFixture(context);
        other.receive(other.pledge(400, "contributor", funder), 200);
        MoneyFixture trial = new MoneyFixture(context);
        trial.receive(trial.pledge(9, "contributor", funder), 9);
        trial.markAsTrial();
        UUID auditor = creation.person("auditor", "AUDITOR");
        String page = "/actors/" + funder;

        assertThat(text(director, page)).contains("Recibido: 30 COP");
        assertThat(text(director, "/statements")).contains(name + " COP 50 20 30 0 30");
        assertThat(text(auditor, page)).contains("Recibido: 230 COP");
        assertThat(text(auditor, ofInitiative(other))).contains(name + " COP 400 200 200 0 200");
        assertThat(text(trial.stage.director(), "/statements")).contains(name).doesNotContain("COP");

        UUID outsider = creation.person("outsider", "DIRECTOR");
        for (UUID reader : List.of(outsider, creation.chair(money.stage))) {
            money.api.call(404, reader, "GET /api" + page + "/statement", null);
            assertThat(text(reader, "/statements")).doesNotContain(name, "COP");
            assertThat(text(reader, page)).contains(name).doesNotContain("Recibido:", "Comprometido");
        }
    }

    @Test
    void theListSaysThatRefundsAreDeducted() {
        money.pledge(50, "contributor", funder);

        assertThat(text(director, "/statements")).contains("Lo recibido descuenta los reintegros");
    }

    @Test
    void moreFundersTakeNoMoreQueries() throws Exception {
        money.receive(money.pledge(50, "contributor", funder), 30);
        money.page("/statements");
        int withOne = Statements.of(() -> money.page("/statements")).size();

        for (int i = 0; i < 3; i++) {
            money.receive(
                    money.pledge(
                            50,
                            "contributor",
                            money.organisation("ACADEMIA").path("id").asString()),
                    30);
        }

        assertThat(Statements.of(() -> money.page("/statements"))).hasSizeLessThanOrEqualTo(withOne);
    }

    private static String amounts(JsonNode total) {
        long expenses =
                total.path("spent").asLong() + total.path("spentByProjects").asLong();
        return Stream.of(
                        total.path("pledged"),
                        total.path("outstanding"),
                        total.path("received"),
                        expenses,
                        total.path("balance"))
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    private static String ofInitiative(MoneyFixture it) {
        return "/initiatives/" + it.stage.initiative() + "/statements";
    }

    private String text(UUID reader, String path) {
        return HtmlUtils.htmlUnescape(money.api.page(reader, path).replaceAll("<[^>]*>", " "))
                .replaceAll("\\s+", " ");
    }
}
