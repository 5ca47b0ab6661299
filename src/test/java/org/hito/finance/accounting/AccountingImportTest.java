package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests importing receipts and expenses from an accounting spreadsheet, through the REST API and the pages. */
@HitoTest
class AccountingImportTest {

    private static final String HEADINGS = "Fecha;Tipo;Valor;Concepto;Pagado a;Factura;Aportante;Proyecto\n";

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String pledge;
    private String imports;

    @BeforeEach
    void anInitiativeWithAPledge() {
        money = new MoneyFixture(context);
        pledge = money.pledge(1000);
        imports = "/initiatives/" + money.stage.initiative() + "/movements/imports";
    }

    @Test
    void confirmingAddsTheNewRowsOnceWhateverTheirOrder() {
        money.project();
        String file = row(9, "Gasto;300;Taller;Imprenta;")
                + row(9, "Gasto;300;Taller;Imprenta;")
                + row(5, "Ingreso;700;Giro;;")
                + money.today + ";Gasto;40;Feria;Hotel;;;Marca\n";

        JsonNode preview = upload(file);
        assertThat(outcomes(preview)).containsExactly("NEW", "NEW", "NEW", "NEW");
        assertThat(entries()).isZero();

        assertThat(confirm(200, preview).path("added").asInt()).isEqualTo(4);
        assertThat(money.contribution(pledge).path("spent").asInt()).isEqualTo(600);
        assertThat(money.differences()).isEmpty();

        JsonNode again = upload(file + row(9, "Gasto;300;Taller;Imprenta;"));
        assertThat(outcomes(again)).containsExactly("RECORDED", "RECORDED", "RECORDED", "RECORDED", "REFUSED");
        assertThat(confirm(200, again).path("added").asInt()).isZero();
        assertThat(entries()).isEqualTo(4);
    }

    @Test
    void aRefundToAFirmIsToldWhereToBeRecorded() {
        String advice = "abra su aporte y elija «Registrar un reintegro»";

        JsonNode negative = upload(row(5, "Ingreso;700;Giro;;") + row(2, "Ingreso;-200;Devolución de la cuota;;"));
        assertThat(money.page(imports + "/" + negative.path("id").asString()))
                .contains("Si devuelve dinero a una empresa u otro aportante, " + advice);

        JsonNode expense = upload(money.today + ";Gasto;200;Devolución de la cuota;Taller Uno;;;\n");
        assertThat(money.page(imports + "/" + expense.path("id").asString()))
                .contains("Una devolución a un aportante no es un gasto: " + advice);
    }

    @Test
    void thePreviewReconcilesAndThePageLinksToTheCorrection() {
        money.receive(pledge, 1000, "day", money.today.minusDays(50));
        String corrected = money.spend(pledge, 10, "day", money.today.minusDays(40));
        money.correct(200, "movement", corrected, "amount", 11, "day", money.today);
        money.annul(200, "movement", money.spend(pledge, 20, "day", money.today.minusDays(30)));
        String mistyped = money.spend(pledge, 31, "day", money.today.minusDays(20), "invoiceNumber", "FE-1");
        money.spend(pledge, 40, "day", money.today.minusDays(10), "concept", "Otras palabras");
        String missing = money.spend(pledge, 50, "day", money.today.minusDays(15));
        money.spend(pledge, 60, "day", money.today.minusDays(41));
        money.receive(pledge, 1, "day", money.today.minusDays(15));

        JsonNode preview = upload(row(40, "Gasto;10;Giro;;")
                + row(30, "Gasto;20;Giro;;")
                + row(20, "Gasto;13;Taller;Imprenta;fe 1")
                + row(10, "Gasto;40;Taller;Imprenta;")
                + row(10, "Gasto;mucho;Taller;;"));

        assertThat(outcomes(preview)).containsExactly("DIFFERENT", "DIFFERENT", "RECORDED", "INVALID");
        assertThat(preview.at("/leftOut/0/code").asString()).isEqualTo("ANNULLED");
        assertThat(preview.path("totals").findValuesAsString("spent")).containsExactly("0", "40", "23", "0", "0", "20");
        assertThat(preview.at("/rows/0/differences").toString()).isEqualTo("[\"DAY\",\"AMOUNT\"]");
        assertThat(preview.path("missing").findValuesAsString("id")).containsExactly(missing);
        assertThat(money.page(imports + "/" + preview.path("id").asString()))
                .contains("/records/movement/" + mistyped + "/correct", "/movements/" + missing, "mucho")
                .doesNotContain("??");
    }

    @Test
    void thePreviewShowsErrorsAndWarningsAndLogsNothing() {
        int closed = money.today.getYear() - 2;
        money.post(201, money.path() + "/closed-years", Map.of("year", closed));
        long logged = moneyLogged();

        JsonNode preview = upload(row(3, "Ingreso;1200;Giro;;")
                + row(2, "Gasto;600;Taller;Imprenta;A1")
                + row(1, "Gasto;500;Taller;Imprenta;A2")
                + row(0, "Gasto;101;Taller;;")
                + row(-2, "Gasto;1;Taller;;")
                + closed + "-06-15;Ingreso;1;Giro;;;" + contributor() + ";\n");
        String page = money.page(imports + "/" + preview.path("id").asString());

        assertThat(outcomes(preview)).containsExactly("NEW", "NEW", "NEW", "REFUSED", "REFUSED", "REFUSED");
        assertThat(preview.path("warnings").findValuesAsString("code")).containsExactly("ABOVE_PLEDGE");
        assertThat(preview.at("/rows/5/problem").asString()).contains(String.valueOf(closed));
        assertThat(page)
                .contains(
                        preview.at("/rows/0/doubts/0/text").asString(),
                        preview.at("/rows/3/problem").asString(),
                        preview.path("digest").asString());
        assertThat(moneyLogged()).isEqualTo(logged);
        assertThat(confirm(200, preview).path("rows")).isEqualTo(preview.path("rows"));
        assertThat(entries()).isEqualTo(3);
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aRecordedInvoiceIsAskedAboutAndNotRecordedAgain() throws Exception {
        money.receive(pledge, 1000, "day", money.today.minusDays(50));
        money.spend(pledge, 100, "day", money.today.minusDays(40), "payee", "Imprenta Sur", "invoiceNumber", "FE-12");
        long logged = moneyLogged();

        JsonNode preview = upload(row(2, "Gasto;100;Otra;Imprenta Sur;FE-012"));

        assertThat(outcomes(preview)).containsExactly("INVALID");
        assertThat(preview.path("warnings").findValuesAsString("code")).containsExactly("DUPLICATE_INVOICE");
        assertThat(preview.at("/warnings/0/question").asString()).isEqualTo("row.2");
        assertThat(confirm(200, preview).path("added").asInt()).isZero();
        assertThat(entries()).isEqualTo(2);
        assertThat(moneyLogged()).isEqualTo(logged);

        String id = preview.path("id").asString();
        assertThat(money.page(imports + "/" + id)).contains("Preguntas pendientes (1)", "name=\"row.2\"");
        String page = redirect(MockMvcRequestBuilders.post("/imports/columns/" + id)
                .param("_add", "")
                .param("row.2", "ENTRY"));
        assertThat(money.page(page)).contains("Registrar las filas nuevas (1)");
    }

    @Test
    void anInvoiceThatIsSplitOverRowsIsRecordedOnceAfterAnAnswer() {
        String rows = row(9, "Ingreso;900;Giro;;")
                + row(5, "Gasto;60;Afiches;Imprenta;FE-7")
                + row(4, "Gasto;45;Folletos;Imprenta;FE-7");
        assertThat(outcomes(upload(rows))).containsExactly("NEW", "NEW", "INVALID");
        assertThat(outcomes(answered(HEADINGS + rows, "answer=row.4:LEAVE_OUT")))
                .containsExactly("NEW", "NEW");

        confirm(200, answered(HEADINGS + rows, "answer=row.4:ENTRY"));

        assertThat(money.contribution(pledge).path("spent").asInt()).isEqualTo(105);
        assertThat(outcomes(upload(rows))).containsExactly("RECORDED", "RECORDED", "RECORDED");
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aStalePreviewRecordsNothing() {
        JsonNode preview = upload(row(0, "Ingreso;5;Giro;;") + row(0, "Ingreso;6;Otro;;"));
        money.receive(pledge, 5);

        confirm(409, preview);

        assertThat(entries()).isEqualTo(1);
    }

    @Test
    void twoConcurrentConfirmationsAddEachRowOnce() {
        String file = IntStream.rangeClosed(1, 20)
                .mapToObj(it -> row(it, "Ingreso;5;Giro;;"))
                .collect(Collectors.joining());
        Map<UUID, String> uploads = Stream.of(money.stage.director(), money.member("PROFESSIONAL"))
                .collect(Collectors.toMap(
                        it -> it, it -> upload(201, it, file).path("id").asString()));

        ExecutorService threads = Executors.newFixedThreadPool(2);
        List<CompletableFuture<JsonNode>> confirmations = uploads.entrySet().stream()
                .map(it -> CompletableFuture.supplyAsync(
                        () -> money.api.call(
                                200, it.getKey(), "POST /api" + imports + "/" + it.getValue() + "/confirm", Map.of()),
                        threads))
                .toList();
        threads.shutdown();

        assertThat(confirmations)
                .extracting(it -> it.join().path("added").asInt())
                .containsExactlyInAnyOrder(20, 0);
        assertThat(entries()).isEqualTo(20);
    }

    @Test
    void thePagesAskForADefaultContributionAndConfirm() throws Exception {
        assertThat(money.page(imports.replace("/imports", ""))).contains(imports);
        assertThat(money.page(imports)).contains("template.xlsx");
        String columns = redirect(multipart(imports).file(file("Fecha;Ingresos\n" + money.today + ";70\n")));
        assertThat(money.page(columns)).contains(pledge);

        String preview = redirect(multipart(imports).file(file(HEADINGS + row(0, "Ingreso;70;Giro;;"))));
        assertThat(money.page(preview)).contains(preview + "/confirm");
        assertThat(redirect(MockMvcRequestBuilders.post(preview + "/confirm"))).endsWith("/movements");
        assertThat(money.contribution(pledge).path("received").asInt()).isEqualTo(70);
    }

    @Test
    void theSecondMonthTakesOneUploadUntilItsImportIsAnnulled() throws Exception {
        String first = "Fecha;Descripción;Valor\n" + money.today.minusDays(2) + ";Intereses;4\n";
        String second = "Fecha;Descripción;Valor\n" + money.today.minusDays(1) + ";Intereses;4\n";
        String batch = confirm(200, answered(first, "answer=amounts:SIGNED&answer=contribution:" + pledge))
                .path("import")
                .asString();

        assertThat(outcomes(answered(second, ""))).containsExactly("INVALID");
        assertThat(outcomes(answered(second, "remember=true"))).containsExactly("NEW");
        assertThat(money.page(redirect(multipart(imports).file(file(second)))))
                .contains("Hito recordó", "Registrar las filas nuevas (1)");

        money.annul(200, "import", batch);

        assertThat(redirect(multipart(imports).file(file(second)))).startsWith("/imports/columns/");
        assertThat(outcomes(answered(first, "answer=amounts:SIGNED&answer=contribution:" + pledge)))
                .containsExactly("NEW");
    }

    @Test
    void anotherPaymentIsRecordedOnceHoweverOftenItIsConfirmed() throws Exception {
        money.receive(pledge, 70, "day", money.today.minusDays(2));
        JsonNode preview = upload(row(0, "Ingreso;70;Giro;;") + row(0, "Ingreso;mucho;Otro;;"));
        assertThat(outcomes(preview)).containsExactly("DIFFERENT", "INVALID");

        String page = redirect(MockMvcRequestBuilders.post(
                        "/imports/columns/" + preview.path("id").asString())
                .param("_add", "")
                .param("row.2", "OTHER_PAYMENT")
                .param("total.received", "75"));
        assertThat(money.page(page)).contains("La diferencia es de 5");
        redirect(MockMvcRequestBuilders.post(page + "/confirm"));
        redirect(MockMvcRequestBuilders.post(page + "/confirm"));

        assertThat(entries()).isEqualTo(2);
    }

    @Test
    void aFileProvesOnlyItsOwnPeriod() {
        LocalDate earlier = money.today.minusDays(60);
        money.receive(pledge, 30, "day", earlier);
        String file = "Fecha;Aportante;Ingreso\n%s;" + contributor() + ";%d\n";
        List<String> pages = List.of(
                imports.replace("/imports", ""),
                "/actors/" + money.contribution(pledge).at("/organisation/id").asString() + "/statement");

        confirm(200, answered(file.formatted(money.today, 70), ""));
        pages.forEach(it -> assertThat(money.page(it)).contains("No consta que se hayan comparado todos"));

        confirm(200, answered(file.formatted(earlier, 30), ""));
        pages.forEach(it -> assertThat(money.page(it))
                .contains("Se comparó con la contabilidad")
                .doesNotContain("No consta que"));
    }

    @Test
    void aVoucherTellsPaymentsApartAndTheLedgerSaysWhatWasCompared() {
        String file = "Fecha;Comprobante;Aportante;Ingreso\n" + money.today + ";RC-7;" + contributor() + ";70\n";
        String ledger = imports.replace("/imports", "");
        confirm(200, answered(file, ""));
        assertThat(money.page(ledger)).contains("Se comparó con la contabilidad hasta", "no ha cambiado");
        assertThat(outcomes(answered(file.replace("RC-7", "RC-8"), ""))).containsExactly("NEW");

        String entry = money.get("/api" + ledger).at("/items/0/id").asString();
        String corrected =
                money.correct(200, "movement", entry, "amount", 71).path("id").asString();

        assertThat(money.page("/movements/" + corrected)).contains("RC-7");
        assertThat(money.page("/actors/"
                        + money.contribution(pledge).at("/organisation/id").asString() + "/statement"))
                .contains("Después cambiaron movimientos");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hitosOwnExportAddsNothingAndProvesNothing(boolean asOf) {
        money.receive(pledge, 700);
        List.of(10, 20, 30).forEach(it -> money.spend(pledge, it));
        money.post(
                200,
                "/api/contributions/" + pledge + "/refunds",
                Map.of("amount", 5, "day", money.today, "grounds", "Sobró"));
        String ledger = imports.replace("/imports", "");

        UUID director = money.stage.director();
        byte[] export = Answer.bytes(
                money.api.mvc(),
                200,
                MockMvcRequestBuilders.get(ledger + "?export=xlsx"
                                + (asOf ? "&at=" + context.getBean(Clock.class).instant() : ""))
                        .with(money.api.as().visitor(director)));
        JsonNode preview = send(201, director, new MockMultipartFile("file", "movimientos.xlsx", null, export), "");
        confirm(200, preview);

        assertThat(outcomes(preview)).hasSize(5).containsOnly("RECORDED");
        assertThat(money.page(ledger)).doesNotContain("Se comparó");
    }

    @Test
    void theTemplateCanBeFilledIn() {
        String headings = money.page(imports + "/template.csv");
        String text = headings + money.today + ",Ingreso,5," + contributor() + ",,,Giro,,,,,\n";

        JsonNode preview = send(201, money.stage.director(), text);

        assertThat(outcomes(preview)).containsExactly("NEW");
        assertThat(money.page(imports + "/template.xlsx")).startsWith("PK");
    }

    @Test
    void anUploadBelongsToItsUserAndItsInitiative() {
        String id = upload(row(0, "Ingreso;5;Giro;;")).path("id").asString();
        MoneyFixture other = new MoneyFixture(context);

        money.api.call(404, money.member("PROFESSIONAL"), "GET /api" + imports + "/" + id, null);
        other.post(404, other.path() + "/movements/imports/" + id + "/confirm", Map.of());
        other.post(404, "/api" + imports, Map.of());
        money.post(400, "/api" + imports, Map.of());
        upload(404, other.stage.director(), row(0, "Ingreso;5;Giro;;"));
        send(400, money.stage.director(), "Fecha;Concepto\n2026-01-15;Giro\n");
    }

    private String contributor() {
        return "Alcaldía " + money.stage.initiative();
    }

    /** @param cells type, amount, concept, payee and invoice */
    private String row(int daysAgo, String cells) {
        return money.today.minusDays(daysAgo) + ";" + cells + ";" + contributor() + ";\n";
    }

    private JsonNode upload(String rows) {
        return upload(201, money.stage.director(), rows);
    }

    private JsonNode upload(int status, UUID user, String rows) {
        return send(status, user, HEADINGS + rows);
    }

    private JsonNode answered(String text, String query) {
        return send(201, money.stage.director(), file(text), query);
    }

    private JsonNode send(int status, UUID user, String text) {
        return send(status, user, file(text), "");
    }

    private JsonNode send(int status, UUID user, MockMultipartFile file, String query) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        money.api.mvc(),
                        status,
                        multipart("/api" + imports + "?" + query)
                                .file(file)
                                .with(money.api.as().person(user))));
    }

    private String redirect(AbstractMockHttpServletRequestBuilder<?> request) throws Exception {
        request.with(money.api.as().visitor(money.stage.director()));
        return Objects.requireNonNull(
                money.api.mvc().perform(request).andReturn().getResponse().getRedirectedUrl());
    }

    private static MockMultipartFile file(String text) {
        return new MockMultipartFile("file", "auxiliar.csv", "text/csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode confirm(int status, JsonNode preview) {
        return money.post(
                status,
                "/api" + imports + "/" + preview.path("id").asString() + "/confirm",
                Map.of("digest", preview.path("digest").asString()));
    }

    private static List<String> outcomes(JsonNode report) {
        return report.path("rows").findValuesAsString("outcome");
    }

    private int entries() {
        return money.get(money.path() + "/movements").path("items").size();
    }

    private long moneyLogged() {
        return context.getBean(JdbcClient.class)
                .sql("SELECT count(*) FROM audit_entry WHERE stream = ?")
                .param("initiative:" + money.stage.initiative())
                .query(Long.class)
                .single();
    }

    @Test
    void anAuditorFindsTheFileWithItsHashAndTotalsAndACorrectionWithBothValues(@Autowired As as) {
        String rows = row(5, "Ingreso;700;Giro;;") + row(4, "Gasto;300;Taller;Imprenta;");
        confirm(200, upload(rows));
        money.correct(200, "movement", money.spend(pledge, 31), "amount", 13);
        UUID auditor = money.bean(CreationFixture.class).person("auditor", "AUDITOR");
        UnaryOperator<String> page =
                path -> Answer.of(money.api.mvc(), 200, get(path).with(as.visitor(auditor)));

        assertThat(page.apply("/audit/imports?q=" + DigestUtils.sha256Hex(HEADINGS + rows)))
                .contains("Ingresos: 700 COP; Gastos: 300 COP");
        assertThat(List.of("/audit/corrections?kind=CORRECTION&q=" + pledge, "/audit/clues?clue=REOPENED"))
                .hasSize(2)
                .map(page)
                .allSatisfy(it -> assertThat(it).contains("corrigió el movimiento", "31 → 13"));
    }
}
