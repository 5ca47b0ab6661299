package org.hito.organisation.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.Organisations;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.util.HtmlUtils;

@HitoTest
class OrganisationWebTest {

    private static final AtomicInteger NEXT = new AtomicInteger(800_100_000);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Organisations organisations;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void anOrganisationIsRegisteredFoundAndCorrected() {
        TaxId taxId = taxId();
        String made = send(201, "professional", post("/api/actors"), firm("Telares del Río", taxId.toString()));
        String id = JsonPath.read(made, "$.id");
        assertThat(JsonPath.<String>read(made, "$.taxId")).isEqualTo(taxId.toString());
        assertThat(JsonPath.<List<String>>read(made, "$.chainLinks")).containsExactly("FINAL_GOODS", "DISTRIBUTION");

        assertThat(found("director", "telares rio")).contains(id);
        assertThat(found("director", taxId.digits())).containsExactly(id);
        assertThat(found("director", taxId.toString())).containsExactly(id);
        assertThat(JsonPath.<List<String>>read(
                        send(200, "auditor", get("/api/actors?kind=MEDIA&q=Telares"), null), "$.items[*].id"))
                .doesNotContain(id);

        String changed = send(
                200,
                "professional",
                put("/api/actors/" + id),
                "{\"data\":{\"name\":\"Telares del Río S. A.\",\"kind\":\"FIRM\",\"constituted\":true}}");
        assertThat(JsonPath.<String>read(changed, "$.name")).isEqualTo("Telares del Río S. A.");
        assertThat(JsonPath.<Object>read(changed, "$.taxId")).isNull();
    }

    @Test
    void theTaxIdFilterFindsOneOrganisationOrNone() {
        TaxId taxId = taxId();
        String id = JsonPath.read(send(201, "director", post("/api/actors"), firm("Uno", taxId.toString())), "$.id");
        send(201, "director", post("/api/actors"), firm("Otro", taxId().toString()));

        assertThat(withTaxId(taxId.toString())).containsExactly(id);
        assertThat(withTaxId(taxId.digits())).containsExactly(id);
        String wrongDigit = taxId.digits() + "-" + (taxId.checkDigit() + 1) % 10;
        for (String other : List.of(taxId().digits(), taxId.digits().substring(0, 6), wrongDigit, "none", "")) {
            assertThat(withTaxId(other)).as(other).isEmpty();
        }
        assertThat(send(200, "director", get("/api/actors.csv?taxId=" + taxId.digits()), null))
                .contains("Uno")
                .doesNotContain("Otro");
    }

    private List<String> withTaxId(String taxId) {
        return JsonPath.read(send(200, "director", get("/api/actors?taxId=" + taxId), null), "$.items[*].id");
    }

    @Test
    void aPatchChangesOnlyTheFieldsThatItSends() {
        TaxId taxId = taxId();
        String created = send(201, "director", post("/api/actors"), firm("Hilos Andinos", taxId.toString()));
        String path = "/api/actors/" + JsonPath.read(created, "$.id");

        assertThat(patched(200, "director", path, "{'municipality':'Pereira'}"))
                .containsEntry("municipality", "Pereira")
                .containsEntry("name", "Hilos Andinos")
                .containsEntry("taxId", taxId.toString())
                .containsEntry("chainLinks", List.of("FINAL_GOODS", "DISTRIBUTION"));
        assertThat(patched(200, "director", path, "{'municipality':null}").get("municipality"))
                .isNull();
        for (String invalid : List.of("{'name':null}", "{'nmae':null}", "{'kind':'MEDIA','size':'MICRO'}")) {
            patched(422, "director", path, invalid);
        }
        patched(403, "auditor", path, "{'name':'Otro nombre'}");
        patched(404, "director", "/api/actors/" + UUID.randomUUID(), "{}");
        assertThat(patched(200, "director", path, "{'kind':'MEDIA','size':null}"))
                .containsEntry("kind", "MEDIA")
                .containsEntry("taxId", taxId.toString())
                .containsEntry("chainLinks", List.of());
    }

    private Map<String, Object> patched(int status, String person, String path, String data) {
        return JsonPath.read(send(status, person, patch(path), "{\"data\":" + data.replace('\'', '"') + "}"), "$");
    }

    @Test
    void aWrongCheckDigitIsRefusedWithTheRightOne() {
        TaxId taxId = taxId();
        String wrong = taxId.digits() + "-" + (taxId.checkDigit() + 1) % 10;

        String refused = send(422, "director", post("/api/actors"), firm("Sin Dígito", wrong));

        assertThat(JsonPath.<String>read(refused, "$.errors[0].field")).isEqualTo("taxId");
        assertThat(JsonPath.<String>read(refused, "$.errors[0].message")).contains(taxId.toString());
    }

    @Test
    void aTaxIdBelongsToOneOrganisation() {
        TaxId taxId = taxId();
        String first = send(201, "director", post("/api/actors"), firm("La Primera", taxId.toString()));

        String refused = send(
                422, "director", post("/api/actors"), firm("La Segunda", taxId.digits() + "-" + taxId.checkDigit()));

        assertThat(JsonPath.<String>read(refused, "$.errors[0].message")).contains("La Primera");
        String id = JsonPath.read(first, "$.id");
        send(200, "director", put("/api/actors/" + id), firm("La Primera", taxId.toString()));
    }

    @Test
    void organisationsWithSimilarNamesAreListed() {
        send(201, "director", post("/api/actors"), firm("Confecciones Aurora Ltda", taxId().toString()));
        String second = send(201, "director", post("/api/actors"), firm("Confeciones Aurora", taxId().toString()));

        assertThat(JsonPath.<List<String>>read(second, "$.similar[*].name")).contains("Confecciones Aurora Ltda");
        String page = page(200, get("/actors/" + JsonPath.read(second, "$.id")).with(as.visitor("director")));
        assertThat(page).contains("Nombres parecidos", "Confecciones Aurora Ltda");
    }

    @Test
    void pageAsksForConfirmationBeforeRegisteringASimilarName() {
        String first = JsonPath.read(
                send(201, "director", post("/api/actors"), firm("Cordelerías del Aburrá Ltda", taxId().toString())),
                "$.id");
        String asked = page(200, cordeleria("complete"));

        assertThat(asked)
                .contains(
                        "Ya está registrada «Cordelerías del Aburrá Ltda»",
                        "/actors/" + first,
                        "Guardar como otra organización")
                .contains("value=\"Cordelería del Aburrá\"");
        assertThat(found("director", "cordeleria")).containsExactly(first);
        String[] read = Pattern.compile("name=\"_warned\" value=\"([^\"]+)\"")
                .matcher(asked)
                .results()
                .map(it -> HtmlUtils.htmlUnescape(it.group(1)))
                .toArray(String[]::new);
        page(200, cordeleria("complete").param("_warned", read));
        assertThat(found("director", "cordeleria"))
                .as("the same button once more says nothing of whether it is another one")
                .containsExactly(first);
        page(302, cordeleria("anyway").param("_warned", read));
        assertThat(found("director", "cordeleria")).hasSize(2);
    }

    private MockHttpServletRequestBuilder cordeleria(String button) {
        return post("/actors/new")
                .with(as.visitor("director"))
                .param("name", "Cordelería del Aburrá")
                .param("kind", "FIRM")
                .param("_action", button);
    }

    @Test
    void validationErrorsAndTheSimilarNameWarningAreShownTogether() {
        TaxId taken = taxId();
        send(201, "director", post("/api/actors"), firm("Rehabilitación del Sur", taken.toString()));
        TaxId taxId = taxId();
        String wrong = taxId.digits() + "-" + (taxId.checkDigit() + 1) % 10;

        String asked = page(422, unsaid("Rehabilitacion del Sur S.A.S.", wrong));
        String again = page(422, unsaid("Otra del todo", taken.toString()));

        assertThat(asked)
                .contains(
                        "Elija una opción",
                        taxId.toString(),
                        "Ya está registrada «Rehabilitación del Sur»",
                        "Guardar como otra organización");
        assertThat(again).contains("Elija una opción", "Ese NIT ya es de «Rehabilitación del Sur»");
    }

    /** Builds a request without the organisation's kind, which the form requires. */
    private MockHttpServletRequestBuilder unsaid(String name, String taxId) {
        return post("/actors/new")
                .with(as.visitor("director"))
                .param("name", name)
                .param("taxId", taxId)
                .param("_action", "complete");
    }

    @Test
    void organisationApiEnforcesRolesAndRejectsInvalidRequests() {
        String made = send(201, "director", post("/api/actors"), firm("Para Leer", taxId().toString()));
        String path = "/api/actors/" + JsonPath.read(made, "$.id");

        send(200, "auditor", get(path), null);
        send(403, "auditor", post("/api/actors"), firm("No", taxId().toString()));
        send(403, "auditor", put(path), firm("No", taxId().toString()));
        send(403, "admin", get("/api/actors"), null);
        send(403, "admin", get(path), null);
        send(404, "director", get("/api/actors/" + UUID.randomUUID()), null);
        send(404, "director", get("/api/actors/nothing"), null);
        send(400, "director", get("/api/actors?kind=GUILD"), null);
        send(
                422,
                "director",
                post("/api/actors"),
                "{\"data\":{\"name\":\"Con más\",\"kind\":\"FIRM\",\"verified\":true}}");
        send(422, "director", post("/api/actors"), "{\"data\":{\"name\":\"Al lado\",\"kind\":\"FIRM\"},\"id\":1}");
    }

    @Test
    void registrationPageKeepsRejectedInputAndTheEditPageIsPrefilled() {
        TaxId taxId = taxId();
        String refused = page(
                422,
                post("/actors/new")
                        .with(as.visitor("director"))
                        .param("name", "Hilos de Prueba")
                        .param("kind", "FIRM")
                        .param("taxId", taxId.digits() + "-" + (taxId.checkDigit() + 1) % 10)
                        .param("_action", "complete"));
        assertThat(refused).contains("Hilos de Prueba", taxId.toString());

        page(
                302,
                post("/actors/new")
                        .with(as.visitor("director"))
                        .param("name", "Hilos de Prueba")
                        .param("kind", "FIRM")
                        .param("taxId", taxId.toString())
                        .param("_action", "complete"));
        String id = found("director", taxId.digits()).get(0);
        assertThat(page(200, get("/actors?q=hilos").with(as.visitor("director"))))
                .contains("Hilos de Prueba", taxId.toString());
        assertThat(page(200, get("/actors/" + id + "/change").with(as.visitor("director"))))
                .contains("Hilos de Prueba", taxId.toString());
    }

    @Test
    void organisationNamedInFormsIsRegisteredOnceAndGainsMissingData() {
        String name = "Cámara " + UUID.randomUUID();
        UUID first = transaction.execute(
                status -> organisations.named(OrganisationFacts.named(name, null), UUID.randomUUID()));
        UUID again = transaction.execute(status -> organisations.named(
                OrganisationFacts.named(name.toUpperCase(), ActorKind.SUPPORT_PRIVATE), UUID.randomUUID()));

        assertThat(again).isEqualTo(first);
        String told = send(200, "director", get("/api/actors/" + first), null);
        assertThat(JsonPath.<String>read(told, "$.name")).isEqualTo(name);
        assertThat(JsonPath.<String>read(told, "$.kind")).isEqualTo("SUPPORT_PRIVATE");
    }

    @Test
    void nameThatDiffersOnlyInLegalFormMatchesTheRegisteredOrganisation() {
        String name = "Telares del Aburrá " + UUID.randomUUID();
        UUID registered = named(name + " S.A.S.");

        assertThat(named(name.replace("á", "a").toUpperCase())).isEqualTo(registered);
        assertThat(named(name + " Ltda.")).isEqualTo(registered);
        assertThat(named(name + " Norte")).isNotEqualTo(registered);
    }

    private @Nullable UUID named(String name) {
        return transaction.execute(
                status -> organisations.named(OrganisationFacts.named(name, null), UUID.randomUUID()));
    }

    private List<String> found(String person, String words) {
        return JsonPath.read(send(200, person, get("/api/actors").param("q", words), null), "$.items[*].id");
    }

    private String send(int status, String person, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(person)), body);
    }

    private String page(int status, MockHttpServletRequestBuilder request) {
        return Answer.of(mvc, status, request.accept("text/html"));
    }

    private static TaxId taxId() {
        return new TaxId(String.valueOf(NEXT.incrementAndGet()));
    }

    private static String firm(String name, String taxId) {
        return """
               {"data":{"name":"%s","taxId":"%s","kind":"FIRM","size":"MEDIUM","chainLinks":["FINAL_GOODS","DISTRIBUTION"],
                "constituted":true,"municipality":"Medellín"}}
               """.formatted(name, taxId);
    }
}
