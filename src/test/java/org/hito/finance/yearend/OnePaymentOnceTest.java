package org.hito.finance.yearend;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.hito.finance.MoneyFixture;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** A payment counts once and on its own contribution, in whichever order it is imported and typed. */
@HitoTest
class OnePaymentOnceTest {

    private static final String HEADINGS = "Fecha;Comprobante;Pagado a;Concepto;Ingresos;Egresos\n";

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String old;
    private String funder;

    @BeforeEach
    void importAReceiptOfSixtyOnAPledgeOfAHundred() {
        money = new MoneyFixture(context);
        old = money.pledge(100);
        funder = money.contribution(old).at("/organisation/name").asString();
        money.confirm(money.upload(HEADINGS + row(60, "RC-1;;Giro;60;"), "contribution:" + old));
    }

    @AfterEach
    void recordsMatchTheAuditLog() {
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aRememberedContributionIsAskedAboutIfAReceiptExceedsWhatIsOutstanding() {
        assertThat(questions(money.upload(HEADINGS + row(60, "RC-1;;Giro;60;") + row(5, "RC-2;;Giro;40;"))))
                .isEmpty();
        assertThat(questions(money.upload(HEADINGS + row(5, "RC-2;;Giro;41;")))).containsExactly("contribution");
    }

    @Test
    void aRememberedContributionIsAskedAboutOnceItsFunderHasANewerOne() {
        String next = newAgreement();
        String file = HEADINGS + row(9, "RC-2;;Giro;10;");
        JsonNode asked = money.upload(file);
        assertThat(questions(asked)).containsExactly("contribution");
        assertThat(outcomes(asked)).containsExactly("INVALID");

        money.confirm(money.upload(file, "contribution:" + next));
        assertThat(questions(money.upload(HEADINGS + row(5, "RC-3;;Giro;5;"))))
                .as("while the older one is outstanding")
                .containsExactly("contribution");
        money.writeOff(200, old, 40);
        assertThat(questions(money.upload(HEADINGS + row(5, "CE-2;;Taxi;;5"))))
                .as("while the older one has cash")
                .containsExactly("contribution");
        assertThat(money.upload(HEADINGS + row(5, "RC-3;;Giro;5;"))
                        .at("/rows/0/values/contribution")
                        .asString())
                .isEqualTo(next);
        assertThat(questions(money.upload(HEADINGS + row(20, "CE-1;;Taxi;;5"))))
                .as("an earlier month")
                .containsExactly("contribution");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Giro", "El mismo giro, con otras palabras"})
    void aRowThatIsRecordedOnAnotherContributionIsDifferent(String concept) {
        String answer = "contribution:" + newAgreement();
        String file = HEADINGS + row(60, "RC-1;;" + concept + ";60;");

        JsonNode preview = money.upload(file, answer);
        assertThat(outcomes(preview)).containsExactly("DIFFERENT");
        assertThat(preview.at("/rows/0/differences").toString()).isEqualTo("[\"CONTRIBUTOR\"]");
        assertThat(outcomes(money.upload(file, answer, "row.2:OTHER_PAYMENT"))).containsExactly("NEW");
    }

    @Test
    void aBankStatementDoesNotRecordAgainWhatIsOnTheFundersOtherContribution() {
        JsonNode preview = money.upload(
                "Fecha;Descripción;Valor\n" + row(60, "ABONO ACH;60"),
                "amounts:RECEIVED",
                "contribution:" + newAgreement());

        assertThat(outcomes(preview)).containsExactly("DIFFERENT");
    }

    @Test
    void onlyTheNewRowsOfAnOverlappingFileAreAskedAbout() {
        newAgreement();
        String file = HEADINGS + row(60, "RC-1;;Giro;60;") + row(5, "RC-2;;Giro;5;");

        assertThat(outcomes(money.upload(file))).containsExactly("RECORDED", "INVALID");
        assertThat(questions(money.upload(file, "contribution:EACH")))
                .singleElement()
                .asString()
                .startsWith("source.row");
    }

    @Test
    void twoMembersWhoPayTheSameDuesWithOneVoucherAreTwoPayments() {
        String member = money.organisation("ACADEMIA").path("name").asString();
        money.pledge(10, "contributor", member);
        String headings = "Fecha;Comprobante;Aportante;Concepto;Ingresos;Egresos\n";
        money.confirm(money.upload(headings + row(3, "RC-7;" + funder + ";Cuota;10;")));

        assertThat(outcomes(money.upload(headings + row(3, "RC-7;" + member + ";Cuota;10;"))))
                .containsExactly("NEW");
    }

    @Test
    void aPaymentThatMatchesARefundIsThatRefund() {
        giveBack(200, "refunds", 20, Map.of());

        assertThat(outcomes(money.upload(HEADINGS + row(3, "CE-9;Imprenta Sol;Afiches;;20"))))
                .containsExactly("NEW");
        assertThat(outcomes(money.upload(HEADINGS + row(3, "CE-9;;PAGO PSE;;20"))))
                .containsExactly("RECORDED");
        assertThat(outcomes(money.upload(HEADINGS + row(2, "CE-9;" + funder + ";Devolución;;20"))))
                .containsExactly("DIFFERENT");
    }

    @Test
    void aRefundReplacesTheExpenseAsWhichItWasImported() {
        String file = HEADINGS + row(3, "CE-9;" + funder + ";Devolución;;60");
        money.confirm(money.upload(file));
        String expense = money.contribution(old).at("/movements/1/id").asString();

        assertThat(money.page("/contributions/" + old + "/refunds"))
                .contains("¿Este pago ya está en los movimientos?", expense);
        assertThat(giveBack(409, "refunds", 60, Map.of()).path("detail").asString())
                .contains("parece estar ya en los movimientos");
        giveBack(422, "refunds", 59, Map.of("replaces", expense));
        giveBack(200, "refunds", 60, Map.of("replaces", expense));

        assertThat(figures(old)).isEqualTo("received 0, spent 0, outstanding 40");
        assertThat(outcomes(money.upload(file))).containsExactly("RECORDED");
        assertThat(money.page("/movements/" + expense)).contains("Sobró");
    }

    @Test
    void aRefundBesideAnEqualExpenseNeedsConfirmation() {
        money.confirm(money.upload(HEADINGS + row(10, "CE-9;" + funder + ";Devolución;;20")));

        String before = figures(old);

        assertThat(giveBack(409, "refunds", 20, Map.of()).at("/codes/0").asString())
                .isEqualTo("PAYMENT_ALREADY_RECORDED");
        assertThat(figures(old)).isEqualTo(before);
        assertThat(giveBack(200, "refunds?confirm=PAYMENT_ALREADY_RECORDED", 20, Map.of())
                        .path("warnings")
                        .findValuesAsString("code"))
                .containsExactly("PAYMENT_ALREADY_RECORDED");
    }

    @Test
    void aRowIsTheTransferOfItsDayRatherThanAnEqualExpenseOfAnother() {
        money.spend(old, 4, "day", money.today.minusDays(5));
        giveBack(200, "transfers", 4, Map.of("to", newAgreement()));

        JsonNode preview = money.upload(HEADINGS + row(3, "NC-1;;Traslado;;4"), "contribution:" + old);

        assertThat(outcomes(preview)).containsExactly("RECORDED");
    }

    @Test
    void aTransferReplacesBothOfItsImportedRows() {
        String next = newAgreement();
        money.confirm(money.upload(HEADINGS + row(3, "NC-1;;Traslado;;4"), "contribution:" + old));
        money.confirm(money.upload(HEADINGS + row(3, "NC-1;;Traslado;4;"), "contribution:" + next));
        money.spend(next, 3);

        giveBack(
                200,
                "transfers",
                4,
                Map.of(
                        "to",
                        next,
                        "additional",
                        true,
                        "replaces",
                        money.contribution(old).at("/movements/1/id").asString()));

        assertThat(figures(old)).isEqualTo("received 56, spent 0, outstanding 40");
        assertThat(figures(next)).isEqualTo("received 4, spent 3, outstanding 20");
    }

    @Test
    void aTransferCanBeCorrectedToComeOnTopAndTheNextStatementSaysSo() {
        String next = newAgreement();
        giveBack(200, "transfers", 4, Map.of("to", next));
        assertThat(figures(next)).isEqualTo("received 4, spent 0, outstanding 16");
        issue();

        putOnTop(next);

        assertThat(figures(next)).isEqualTo("received 4, spent 0, outstanding 20");
        assertThat(differences())
                .singleElement()
                .asString()
                .contains("\"kind\":\"OUTSTANDING\"", "\"before\":16", "\"now\":20");
        assertThat(money.page(statement()))
                .contains("Traslado: Sobró", "Traslado adicional a lo comprometido: Sobró")
                .doesNotContain("Reintegro:");
        assertThat(money.page("/")).contains("/statement?initiative=" + money.stage.initiative());
        assertThat(money.get(money.path() + "/funding")
                        .at("/sources/0/sum/promised")
                        .asInt())
                .isEqualTo(120);
        issue();
        assertThat(differences()).isEmpty();
    }

    @Test
    void aStatementOfAnEarlierReleaseIsComparedWithItsFile() throws SQLException {
        String next = newAgreement();
        giveBack(200, "transfers", 4, Map.of("to", next));
        String issued = issue();
        try (Connection owner = asOwner()) {
            JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(owner, true));
            String stored = jdbc.sql("SELECT figures FROM finance_statement WHERE id = ?::uuid")
                    .param(issued)
                    .query(String.class)
                    .single();
            ArrayNode earlier = ((ArrayNode) JsonMapper.shared().readTree(stored))
                    .removeIf(it -> it.at("/key/kind").asString().equals("OUTSTANDING"));
            Consumer<String> store = it -> jdbc.sql("UPDATE finance_statement SET figures = ? WHERE id = ?::uuid")
                    .params(it, issued)
                    .update();
            store.accept(earlier.toString());
            try {
                assertThat(differences()).isEmpty();
                putOnTop(next);
                assertThat(differences()).singleElement().asString().contains("\"before\":16", "\"now\":20");
            } finally {
                store.accept(stored);
            }
        }
    }

    @Test
    void aReceiptThatWasPutOnTopOutsideHitoIsFound() throws SQLException {
        String update = "UPDATE contribution_movement SET additional = %s WHERE contribution = '" + old + "'";
        try (Connection owner = asOwner();
                Statement sql = owner.createStatement()) {
            sql.executeUpdate(update.formatted("true"));
            try {
                assertThat(money.differences()).isNotEmpty();
            } finally {
                sql.executeUpdate(update.formatted("NULL"));
            }
        }
    }

    private Connection asOwner() throws SQLException {
        try (Connection application = money.bean(DataSource.class).getConnection()) {
            return TestPostgres.asSuperuser(application.getMetaData().getURL().replaceFirst("\\?.*", ""));
        }
    }

    private void putOnTop(String contribution) {
        money.correct(
                200,
                "movement",
                money.contribution(contribution).at("/movements/0/id").asString(),
                "additional",
                true);
    }

    private String statement() {
        return "/actors/" + money.contribution(old).at("/organisation/id").asString() + "/statement";
    }

    private String issue() {
        return money.post(201, "/api" + statement() + "s", Map.of("to", money.today.minusDays(1)))
                .path("id")
                .asString();
    }

    private JsonNode differences() {
        return money.get("/api" + statement()).path("differences");
    }

    private String newAgreement() {
        return money.pledge(20, "purpose", "Convenio nuevo", "pledgedOn", money.today.minusDays(90));
    }

    private JsonNode giveBack(int status, String how, int amount, Map<String, Object> more) {
        Map<String, Object> body =
                new HashMap<>(Map.of("amount", amount, "day", money.today.minusDays(3), "grounds", "Sobró"));
        body.putAll(more);
        return money.post(status, "/api/contributions/" + old + "/" + how, body);
    }

    private String row(int daysAgo, String cells) {
        return money.today.minusDays(daysAgo) + ";" + cells + "\n";
    }

    private String figures(String contribution) {
        JsonNode it = money.contribution(contribution);
        return "received %s, spent %s, outstanding %s"
                .formatted(it.path("received"), it.path("spent"), it.path("outstanding"));
    }

    private static List<String> outcomes(JsonNode report) {
        return report.path("rows").findValuesAsString("outcome");
    }

    private static List<String> questions(JsonNode report) {
        return report.path("warnings")
                .valueStream()
                .filter(it -> it.hasNonNull("question"))
                .map(it -> it.path("question").asString())
                .toList();
    }
}
