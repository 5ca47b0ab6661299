package org.hito.firms.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Checks that a charged service leaves an amount due, which is paid in part or in full with a receipt, never overpaid, and
 * kept apart from contributions.
 */
@HitoTest
@ExtendWith(SendsTwice.class)
class ChargeTest {

    private static final LocalDate LONG_AGO = LocalDate.of(2025, 3, 3);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    RecordCheck records;

    private Stage stage;
    private String firm;

    @BeforeEach
    void anInitiativeAndAFirm() {
        stage = fixture.registered();
        firm = id(send(
                201,
                post("/api/actors"),
                "{\"data\":{\"name\":\"Deudora %s\",%s}}".formatted(UUID.randomUUID(), KnownFirm.JSON)));
    }

    @Test
    void isPaidInPartsWithReceiptsAndNeverBeyondWhatIsDue() {
        String charge = delivered("CHARGED", "");
        String receipt = fixture.upload(stage);
        String due = send(200, get("/api/charges/" + charge), null);
        assertThat(text(due, "$.payBy")).isEqualTo("2025-04-02");
        assertThat(text(due, "$.status")).isEqualTo("OVERDUE");
        assertThat(JsonPath.<List<String>>read(due, "$.may")).containsExactly("pay", "correct", "write-off");

        String bare = send(422, payments(charge), payment("400", null));
        assertThat(text(bare, "$.errors[0].field")).isEqualTo("evidence");
        send(422, payments(charge), payment("400", receipt).replace("2025-04-10", "2190-01-01"));
        send(422, payments(charge), payment("400", receipt).replace("2025-04-10", "2015-04-10"));
        String part = send(200, payments(charge), payment("400.25", receipt));
        assertThat(number(part, "$.left")).isEqualByComparingTo("599.75");
        String beyond = send(409, payments(charge), payment("599.76", receipt));
        assertThat(text(beyond, "$.type")).isEqualTo("urn:hito:problem:beyond-due");
        assertThat(number(beyond, "$.left")).isEqualByComparingTo("599.75");

        assertThat(listed("&status=OVERDUE")).containsExactly(charge);
        String funding = send(200, get("/api/initiatives/" + stage.initiative() + "/funding"), null);
        assertThat(number(funding, "$.services[0].paid")).isEqualByComparingTo("400.25");
        assertThat(number(funding, "$.services[0].overdue")).isEqualByComparingTo("599.75");
        assertThat(JsonPath.<List<Object>>read(funding, "$.sources")).isEmpty();
        for (String page : List.of(
                "/actors/" + firm,
                "/charges?status=&initiative=" + stage.initiative(),
                "/charges",
                "/charges/" + charge)) {
            assertThat(page(page)).as(page).contains("599,75 COP");
        }

        assertThat(text(send(200, payments(charge), payment("599.75", receipt)), "$.status"))
                .isEqualTo("PAID");
        send(409, payments(charge), payment("1", receipt));
        assertThat(listed("&status=OVERDUE")).isEmpty();
        assertThat(listed("&status=PAID")).containsExactly(charge);
        assertThat(page("/charges"))
                .as("the preset filter is shown, and can be cleared")
                .contains("value=\"OVERDUE\" selected", "href=\"/charges?status=\"")
                .doesNotContain(charge);
        assertThat(page("/charges?status=PAID&sort=-balance&initiative=" + stage.initiative()))
                .contains(charge);
        assertThat(page("/charges?status=")).contains(charge);
        assertThat(fixture.auditEvents(stage)).contains("actor.service-paid");
    }

    @Test
    void theSecretaryRecordsAPaymentButCannotChangeTheCharge(@Autowired JdbcClient jdbc) {
        UUID secretary = fixture.person("secretary", "SECRETARY");
        jdbc.sql(
                        "INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, 'SECRETARY', past_change())")
                .params(stage.initiative(), secretary)
                .update();
        String charge = delivered("CHARGED", "");
        String receipt = id(Answer.of(
                mvc,
                201,
                multipart("/api/documents")
                        .param("initiative", stage.initiative().toString())
                        .file(new MockMultipartFile("file", "recibo.txt", "text/plain", new byte[] {'4', '0', '0'}))
                        .with(as.person(secretary))));

        String paid = by(200, secretary, payments(charge), payment("400", receipt));

        assertThat(JsonPath.<List<String>>read(paid, "$.may")).containsExactly("pay");
        by(403, secretary, post("/api/charges/" + charge + "/correction"), corrected("500"));
        by(403, secretary, post("/api/charges/" + charge + "/write-off"), "{\"data\":{\"grounds\":\"Cerró\"}}");
    }

    @Test
    void aChargeCanBeCorrectedOrWrittenOffWithAReason() {
        String charge = delivered("CHARGED", "");
        String path = "/api/charges/" + charge;
        String receipt = fixture.upload(stage);
        send(200, payments(charge), payment("400", receipt));

        assertThat(text(send(422, post(path + "/correction"), corrected("399")), "$.errors[0].field"))
                .isEqualTo("amount");
        send(422, post(path + "/correction"), corrected("500").replace("Se cobró de más", ""));
        String right = send(200, post(path + "/correction"), corrected("500"));
        assertThat(number(right, "$.left")).isEqualByComparingTo("100");
        assertThat(number(right, "$.changes[0].amountBefore")).isEqualByComparingTo("1000");
        send(409, post(path + "/correction"), corrected("500"));

        String reason = "{\"data\":{\"grounds\":\"La empresa cerró\"}}";
        assertThat(text(send(200, post(path + "/write-off"), reason), "$.status"))
                .isEqualTo("WRITTEN_OFF");
        send(409, post(path + "/write-off"), reason);
        assertThat(listed("&status=OVERDUE")).isEmpty();
        String funding = send(200, get("/api/initiatives/" + stage.initiative() + "/funding"), null);
        assertThat(number(funding, "$.services[0].charged")).isEqualByComparingTo("400");
        assertThat(page("/charges/" + charge)).contains("La empresa cerró", "1.000 COP");
        assertThat(fixture.auditEvents(stage)).contains("actor.charge-corrected", "actor.charge-written-off");
        assertThat(records.on("/charges/" + charge)).isEmpty();

        assertThat(text(send(200, payments(charge), payment("100", receipt)), "$.status"))
                .isEqualTo("PAID");
    }

    @Test
    void anErrorMessageFormatsTheAmountWithSeparatorsAndCurrency() {
        String charge = delivered("CHARGED", "");
        String path = "/api/charges/" + charge;
        send(200, post(path + "/correction"), corrected("2000000"));
        send(200, payments(charge), payment("1500000", fixture.upload(stage)));

        assertThat(send(422, post(path + "/correction"), corrected("1000"))).contains("ya pagó 1.500.000 COP");
    }

    /** Otherwise the director would appear to have attempted something forbidden. */
    @Test
    void inputMistakesAreNotLoggedAsAccessDenials() {
        String charge = delivered("CHARGED", "");
        String receipt = fixture.upload(stage);
        send(409, post("/api/charges/" + charge + "/correction"), corrected("1000"));
        send(409, payments(charge), payment("1000.01", receipt));
        send(200, payments(charge), payment("1000", receipt));
        send(409, payments(charge), payment("1", receipt));

        String kept = by(
                200,
                community.person("auditor", "AUDITOR"),
                get("/api/audit/search?kind=access&about=" + charge),
                null);
        assertThat(JsonPath.<List<String>>read(kept, "$.items[*].summary")).isEmpty();
    }

    /** A receipt uploaded with a rejected amount stays stored, and would otherwise appear to belong to nothing. */
    @Test
    void theHistoryNamesTheFormInWhichAFileWasAttached() throws Exception {
        String charge = delivered("CHARGED", "");
        mvc.perform(multipart("/charges/" + charge + "/payments")
                        .file(new MockMultipartFile("evidence", "consignación.pdf", "application/pdf", Pdfs.blank()))
                        .param("amount", "5000")
                        .param("day", "2025-04-10")
                        .with(as.visitor(stage.director())))
                .andExpect(status().isConflict());

        String history =
                send(200, get("/api/initiatives/" + stage.initiative() + "/history?kind=document&limit=200"), null);
        assertThat(JsonPath.<List<String>>read(history, "$.items[*].summary"))
                .anyMatch(it -> it.endsWith("adjuntó «consignación.pdf» en «Registrar un pago de la empresa»."));
    }

    private static String corrected(String amount) {
        return "{\"data\":{\"amount\":%s,\"payBy\":\"2025-04-02\",\"grounds\":\"Se cobró de más\"}}".formatted(amount);
    }

    @Test
    void aFreeServiceHasNoChargeAndAnAgreedDueDateApplies() {
        String free = delivered("FREE", "");
        send(404, get("/api/charges/" + free), null);
        String agreed = delivered("CHARGED", "\"payBy\":\"2190-01-31\",");
        assertThat(text(send(200, get("/api/charges/" + agreed), null), "$.status"))
                .isEqualTo("DUE");

        String early =
                send(422, post("/api/service-deliveries"), delivery(service("CHARGED"), "\"payBy\":\"2025-03-02\","));
        assertThat(text(early, "$.errors[0].field")).isEqualTo("payBy");
        String hidden =
                send(422, post("/api/service-deliveries"), delivery(service("FREE"), "\"payBy\":\"2190-01-31\","));
        assertThat(text(hidden, "$.errors[0].code")).isEqualTo("hidden");
    }

    @Test
    void theTeamWritesAuditorsReadAndOthersCannotSeeACharge() {
        String charge = delivered("CHARGED", "");
        String receipt = fixture.upload(stage);
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID stranger = community.person("director", "DIRECTOR");

        by(200, auditor, get("/api/charges/" + charge), null);
        by(403, auditor, payments(charge), payment("1", receipt));
        by(403, auditor, get("/api/forms/record-payment?about=" + charge), null);
        by(404, stranger, get("/api/charges/" + charge), null);
        by(404, stranger, payments(charge), payment("1", receipt));
        String refused = by(200, auditor, get("/api/audit/search?kind=access&person=director-" + stranger), null);
        assertThat(JsonPath.<List<String>>read(refused, "$.items[*].summary"))
                .as("whose charge it was")
                .hasSize(2)
                .allMatch(it -> it.contains("«Cartera: ") && it.contains(" · Deudora "));
        assertThat(JsonPath.<List<String>>read(by(200, stranger, get("/api/charges"), null), "$.items[*].id"))
                .doesNotContain(charge);
        send(404, get("/api/forms/record-payment"), null);

        UUID chair = fixture.chair(stage);
        by(404, chair, get("/api/charges/" + charge), null);
        send(200, payments(charge), payment("1", receipt));
        by(200, auditor, get("/api/documents/" + receipt), null);
        by(404, stranger, get("/api/documents/" + receipt), null);
    }

    @Test
    void councilsAndAdvisersSeeTotalsButNotWhoOwesWhat() {
        String free = delivered("FREE", "");
        String charge = delivered("CHARGED", "");
        String receipt = fixture.upload(stage);
        send(200, payments(charge), payment("400", receipt));
        fixture.completeAllSteps(stage);
        String initiative = "/api/initiatives/" + stage.initiative();

        assertThat(send(200, get("/api/service-deliveries"), null)).contains(charge, free);
        for (UUID outsider : List.of(fixture.chair(stage), fixture.adviser(stage))) {
            assertThat(by(200, outsider, get("/api/charges"), null)).doesNotContain(charge);
            by(404, outsider, get("/api/charges/" + charge), null);
            by(404, outsider, get("/api/documents/" + receipt), null);
            by(404, outsider, get("/api/service-deliveries/" + charge), null);
            assertThat(by(200, outsider, get("/api/service-deliveries"), null))
                    .contains(free)
                    .doesNotContain(charge);
            assertThat(number(by(200, outsider, get(initiative + "/funding"), null), "$.services[0].overdue"))
                    .isEqualByComparingTo("600");
        }
        assertThat(by(200, fixture.chair(stage), get(initiative + "/history?limit=200"), null))
                .contains("actor.service-paid", "initiative.milestone-submitted")
                .contains(free)
                .doesNotContain(charge, "\"payment\"", "\"document\":\"" + receipt);
    }

    @Test
    void onlyOneOfTwoConcurrentFullPaymentsSucceeds() throws Exception {
        String charge = delivered("CHARGED", "");
        String receipt = fixture.upload(stage);
        CyclicBarrier barrier = new CyclicBarrier(2);
        ExecutorService both = Executors.newFixedThreadPool(2);
        try {
            List<Future<Integer>> answers = List.of(
                    both.submit(() -> pay(charge, receipt, barrier)), both.submit(() -> pay(charge, receipt, barrier)));
            assertThat(List.of(answers.get(0).get(), answers.get(1).get())).containsExactlyInAnyOrder(200, 409);
        } finally {
            both.shutdownNow();
        }
        assertThat(number(send(200, get("/api/charges/" + charge), null), "$.paid"))
                .isEqualByComparingTo("1000");
    }

    private int pay(String charge, String receipt, CyclicBarrier barrier) throws Exception {
        var request = payments(charge).with(as.person(stage.director())).contentType("application/json");
        barrier.await();
        return mvc.perform(request.content(payment("1000", receipt)))
                .andReturn()
                .getResponse()
                .getStatus();
    }

    private List<String> listed(String more) {
        return JsonPath.read(
                send(200, get("/api/charges?initiative=" + stage.initiative() + more), null), "$.items[*].id");
    }

    private String delivered(String charging, String more) {
        return id(send(201, post("/api/service-deliveries"), delivery(service(charging), more)));
    }

    private String service(String charging) {
        return id(send(201, post("/api/services"), """
                {"data":{"initiative":"%s","name":"Auditoría","line":"QUALITY","charging":"%s",%s"description":"En planta"}}
                """.formatted(
                stage.initiative(), charging, charging.equals("FREE") ? "" : "\"price\":1000,\"currency\":\"COP\",")));
    }

    private String delivery(String service, String more) {
        return "{\"data\":{\"service\":\"%s\",\"firm\":\"%s\",\"day\":\"%s\",%s\"notes\":\"Informe\"}}"
                .formatted(service, firm, LONG_AGO, more);
    }

    private static MockHttpServletRequestBuilder payments(String charge) {
        return post("/api/charges/" + charge + "/payments");
    }

    private static String payment(String amount, String receipt) {
        return "{\"data\":{%s\"day\":\"2025-04-10\",\"amount\":%s}}"
                .formatted(receipt == null ? "" : "\"evidence\":[\"" + receipt + "\"],", amount);
    }

    private String page(String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(stage.director())).accept("text/html"));
    }

    private String send(int status, MockHttpServletRequestBuilder request, String body) {
        return by(status, stage.director(), request, body);
    }

    private String by(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(person)), body);
    }

    private static String id(String json) {
        return text(json, "$.id");
    }

    private static String text(String json, String path) {
        return JsonPath.read(json, path);
    }

    private static BigDecimal number(String json, String path) {
        return new BigDecimal(JsonPath.read(json, path).toString());
    }
}
