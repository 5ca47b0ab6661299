package org.hito.results.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests counting a cluster's firms from mercantile register extracts, for an initiative with two participating firms.
 * It also covers industry codes and the contact list for newsletters.
 */
@HitoTest
class BusinessBaseTest {

    private static final AtomicInteger NITS = new AtomicInteger(977_310_000);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    private final int nit = NITS.incrementAndGet();
    private final int closingNit = NITS.incrementAndGet();
    private Stage stage;
    private String base;
    private String firm;
    private String closingFirm;

    @BeforeEach
    void twoFirmsParticipate() {
        stage = fixture.registered();
        base = "/initiatives/" + stage.initiative() + "/business-base";
        firm = participant(nit);
        closingFirm = participant(closingNit);
    }

    @Test
    void extractsAreComparedByDateWhateverTheOrderOfLoading() {
        assertThat(read(base).path("firms").isNull()).isTrue();
        load(201, "2026-03-01", active(nit) + active(800_000_001) + active(800_000_002) + active(800_000_003));
        load(201, "2025-03-01", active(nit) + active(nit) + active(closingNit));
        assertThat(numbers()).containsExactly(4.0, 1.0, 0.25, 3.0, 1.0);

        load(201, "2025-09-01", active(800_000_001) + active(800_000_002));
        assertThat(numbers()).containsExactly(4.0, 1.0, 0.25, 2.0, 0.0);

        send(200, post("/api" + extract(1) + "/withdraw"));
        assertThat(numbers()).containsExactly(4.0, 1.0, 0.25, 3.0, 1.0);
        send(200, post("/api" + extract(1) + "/withdraw"));
        assertThat(read(base).path("newFirms").isNull()).isTrue();
        assertThat(read("/tables/business-base.json?initiative=" + stage.initiative())
                        .findValuesAsString("asOf"))
                .containsExactly("2026-03-01");
    }

    @Test
    void onlyTheTeamLearnsWhichParticipantIsCancelled() {
        load(201, "2026-03-01", active(nit) + nit + ";CANCELADA;9999;CALI\n" + closingNit + ";CANCELADA;9999;CALI\n");
        UUID adviser = fixture.adviser(stage);

        assertThat(page(base, stage.director()))
                .contains("Matrícula cancelada", closingFirm)
                .doesNotContain(firm);
        assertThat(page("/actors/" + closingFirm, stage.director())).contains("figura cancelada");
        assertThat(page("/actors/" + firm, stage.director())).doesNotContain("figura cancelada");
        assertThat(page(base, adviser)).contains("Empresas activas").doesNotContain(closingFirm);
        Answer.of(mvc, 403, post("/api" + extract(0) + "/withdraw").with(as.person(adviser)));
        Answer.of(
                mvc, 404, get("/api" + base).with(as.person(fixture.registered().director())));
    }

    @Test
    void otherCodesStartANewSeries() {
        String rows = active(nit) + "800000001;ACTIVA;111;CALI\n800000002;ACTIVA;0112;BOGOTA\n;ACTIVA;111;CALI\n";
        load(201, "2026-03-01", rows);
        assertThat(submit(422, base + "/codes", "'codes':'01, 0000'").toString())
                .contains("0000");
        submit(200, base + "/codes", "'codes':'A01','chambers':'Cali'");
        assertThat(read(base).path("outdated").asBoolean()).isTrue();

        assertThat(load(400, "2026-03-01", active(nit))).contains("Cali");
        assertThat(load(400, "2026-03-01", "ACTIVA;800000001;111;CALI")).contains("NIT");
        assertThat(load(201, "2026-03-01", rows)).contains("\"firms\":1,\"participating\":0", "\"rowsWithoutNit\":1");
        assertThat(read(base).path("newFirms").isNull()).isTrue();
    }

    @Test
    void aMeasurementHasTheSourceAndDateOfItsExtract() {
        load(201, "2026-03-01", active(nit) + active(800_000_001) + active(800_000_002));
        String indicator = indicator();

        submit(201, extract(0) + "/measurements", "'metric':'PERCENT','indicator':'" + indicator + "'");

        assertThat(read("/indicators/" + indicator + "/measurements").toString())
                .contains("33.33", "2026-03-01", "registro.csv");
    }

    @Test
    void theOpenDataHasFiveFirmsOfWhichOneHasNotRenewed() {
        submit(200, base + "/codes", "'codes':'3511'");
        JsonNode loaded = upload(201, sample("register-open-data.csv"), "asOf", "2026-06-01");

        assertThat(loaded.path("firms").asInt()).isEqualTo(5);
        assertThat(loaded.path("notRenewed").asInt()).isEqualTo(1);
        assertThat(loaded.path("ciiuRevision").asInt()).isEqualTo(4);
        assertThat(loaded.path("warnings")).isEmpty();

        submit(200, base + "/codes", "'codes':'3511','chambers':'Medellín, Aburá Sur'");
        assertThat(upload(400, sample("register-open-data.csv")).path("detail").asString())
                .contains("Aburá Sur", "ABURRA SUR; MEDELLIN PARA ANTIOQUIA");
    }

    @Test
    void theApiNamesUnknownStatusesAndTakesAnswers() {
        submit(200, base + "/codes", "'codes':'351, 4321'");
        MockMultipartFile file = sample("chamber-extract.csv");

        assertThat(upload(422, file).path("questions").findValuesAsString("question"))
                .containsExactly("status.MA", "status.IA");
        assertThat(upload(422, file, "answer", "status.MA:ACTIVE")
                        .path("questions")
                        .findValuesAsString("question"))
                .containsExactly("status.IA");
        assertThat(read(base).path("extracts")).isEmpty();
        JsonNode whole = upload(201, file, "answer", "status.MA:ACTIVE", "answer", "status.IA:ACTIVE");
        assertThat(whole.path("firms").asInt()).isEqualTo(4);
        assertThat(whole.path("warnings")).isEmpty();
        assertThat(whole.at("/extracts/0/activeStatuses").asString()).isEqualTo("MA, IA");
    }

    @Test
    void importQuestionsAreAnsweredOnThePageWithoutASecondUpload() {
        submit(200, base + "/codes", "'codes':'351, 4321','chambers':'Ibagué'");
        String upload = uploadOnPage(sample("chamber-extract.csv"));
        assertThat(page(base, stage.director())).contains("«MA»", "«IA»");
        assertThat(page(base, fixture.adviser(stage))).doesNotContain(upload);

        assertThat(answer(400, upload, "status.MA", "ACTIVE")).contains("Responda las preguntas", "checked");
        assertThat(answer(400, upload, "status.MA", "ACTIVE", "status.IA", "OTHER"))
                .contains("camara_comercio");
        submit(200, base + "/codes", "'codes':'351, 4321'");
        answer(302, upload, "status.MA", "ACTIVE", "status.IA", "OTHER");

        assertThat(answer(400, upload, "status.MA", "ACTIVE", "status.IA", "OTHER"))
                .contains("ya no está en espera");
        assertThat(read(base).path("extracts").findValuesAsString("firms")).containsExactly("3");
        answer(302, uploadOnPage(sample("chamber-extract.csv")), "discard", "true");
        assertThat(page(base, stage.director())).contains("activos: MA.").doesNotContain("«IA»");
    }

    @Test
    void onlyTheTeamLearnsWhichParticipantHasNotRenewed() {
        String code = fixture.initiative(stage).economicActivity();
        String rows = nit + ";ACTIVA;" + code + ";2026\n" + closingNit + ";ACTIVA;" + code + ";2019\n";
        upload(201, csv("NIT;Estado;CIIU;Último año renovado\n" + rows), "asOf", "2026-06-01");

        assertThat(read(base).path("participantsNotRenewed").findValuesAsString("organisation"))
                .containsExactly(closingFirm);
        assertThat(page(base, stage.director())).contains("no han renovado", closingFirm);
        assertThat(page(base, fixture.adviser(stage))).contains("sin renovar").doesNotContain(closingFirm);
    }

    @Test
    void aComparisonAcrossRevisionsSaysSo() {
        MockMultipartFile file = csv("NIT;Estado;CIIU;Cámara\n" + active(nit));
        upload(400, file, "ciiuRevision", "6");
        upload(201, file, "asOf", "2025-03-01");

        assertThat(upload(201, file, "ciiuRevision", "5").path("warnings").findValuesAsString("code"))
                .containsExactly("CIIU_REVISION_DIFFERS", "CIIU_REVISION_CHANGED");
        assertThat(page(base, stage.director())).contains("solo se reclasificaron", "otra revisión: CIIU Rev. 4");
    }

    @Test
    void annullingAnImportRestoresTheEarlierBaseAndAnnulsItsMeasurements() {
        load(201, "2025-03-01", active(nit));
        JsonNode before = read(base);
        String batch = JsonMapper.shared()
                .readTree(load(201, "2026-03-01", active(nit) + active(800_000_001) + active(800_000_002)))
                .path("import")
                .asString();
        String indicator = indicator();
        submit(201, extract(0) + "/measurements", "'metric':'PERCENT','indicator':'" + indicator + "'");
        assertThat(page(base, stage.director())).contains("/confirmed-imports/" + batch);
        assertThat(page("/confirmed-imports/" + batch, stage.director())).contains("Extracto del registro", "Medición");
        String annul = "/api/records/import/" + batch + "/annul";
        String grounds = "{\"grounds\":\"Era el archivo de otra cámara\"}";

        Answer.of(mvc, 404, post(annul).with(as.person(fixture.adviser(stage))), grounds);
        Answer.of(mvc, 200, post(annul).with(as.person(stage.director())), grounds);

        assertThat(read(base)).isEqualTo(before);
        assertThat(read("/indicators/" + indicator + "/measurements").toString())
                .doesNotContain("33.33");
    }

    @Test
    void activityCodesAreCheckedByRevisionAndSurviveAMerge() {
        String codes = "/actors/" + closingFirm + "/activity-codes";
        submit(422, codes, "'revision':'FOURTH','mainCode':'4010'");
        submit(200, codes, "'revision':'THIRD','mainCode':'4010'");
        submit(200, codes, "'revision':'FOURTH','mainCode':'D3511','otherCodes':'4321;3514'");
        assertThat(read("/search?q=3514").findValuesAsString("url")).contains("/actors/" + closingFirm);

        Answer.of(
                mvc,
                200,
                post("/api/actors/" + firm + "/merge").with(as.person(stage.director())),
                "{\"other\":\"" + closingFirm + "\",\"grounds\":\"Es la misma empresa con otro NIT\"}");

        assertThat(page("/actors/" + firm, stage.director())).contains("3511 Generación");
        assertThat(read("/tables/activity-codes.json?initiative=" + stage.initiative())
                        .findValuesAsString("otherCodes"))
                .containsExactly("4321, 3514");
    }

    @Test
    void theNewsletterHasEachConsentingAddressOnce() {
        String csv = "/api/initiatives/" + stage.initiative() + "/newsletter-contacts.csv";
        contact(firm, "ana", "NEWS");
        contact(closingFirm, "ANA", "NEWS");
        contact(firm, "luis", "SERVICES");
        contact(firm, "eva", "NEWS");
        send(200, post("/api/contacts/" + contact(closingFirm, "eva", "NEWS") + "/withdraw"));

        assertThat(send(200, get(csv)).lines().skip(1))
                .singleElement()
                .asString()
                .startsWith("\"ana@" + nit + ".example\",\"'=Nombre\"");
        assertThat(fixture.auditEvents(stage)).anyMatch(it -> it.contains("actor.subscribers-exported"));
        Answer.of(mvc, 403, get(csv).with(as.person(fixture.adviser(stage))));
    }

    private String indicator() {
        return submit(201, "/initiatives/" + stage.initiative() + "/indicators", """
                'subject':'CLUSTER','name':'Cobertura','unit':'%%','direction':'UP','area':'SALES','level':'FINAL','source':'RUES',
                'responsible':'%s','frequency':'YEARLY','known':'NO','targets':[{'value':50,'by':'2199-01-01'}]
                """.formatted(
                                read("/forms/define-indicator?about=" + stage.initiative())
                                        .at("/data/responsible")
                                        .asString()))
                .path("id")
                .asString();
    }

    private String contact(String organisation, String user, String purpose) {
        String fields =
                "'name':'=Nombre','mail':'%s@%d.example','purpose':'%s','obtained':'IN_WRITING','consentedOn':'2026-01-05','consented':true";
        return submit(201, "/actors/" + organisation + "/contacts", fields.formatted(user, nit, purpose))
                .path("id")
                .asString();
    }

    private String participant(int taxId) {
        String name = "Taller " + UUID.randomUUID();
        JsonNode created = submit(
                201,
                "/actors",
                "'name':'%s','taxId':'%s',%s".formatted(name, new TaxId(String.valueOf(taxId)), KnownFirm.JSON));
        return fixture.inTransaction(() -> {
            register.register(stage.initiative(), List.of(KnownFirm.named(name)));
            return created.path("id").asString();
        });
    }

    private String active(int taxId) {
        return taxId + ";ACTIVA;" + fixture.initiative(stage).economicActivity() + ";MEDELLIN\n";
    }

    private List<Double> numbers() {
        JsonNode read = read(base);
        return Stream.of("firms", "participating", "share", "newFirms", "closedFirms")
                .map(it -> read.path(it).asDouble())
                .toList();
    }

    private String extract(int index) {
        return "/extracts/" + read(base).path("extracts").path(index).path("id").asString();
    }

    private String load(int status, String day, String rows) {
        byte[] csv = ("NIT;Estado;CIIU;Cámara\n" + rows).getBytes(StandardCharsets.UTF_8);
        return Answer.of(
                mvc,
                status,
                multipart("/api" + base)
                        .file(new MockMultipartFile("file", "registro.csv", "text/csv", csv))
                        .param("asOf", day)
                        .with(as.person(stage.director())));
    }

    private static MockMultipartFile csv(String text) {
        return new MockMultipartFile("file", "registro.csv", "text/csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private static MockMultipartFile sample(String name) {
        try {
            return csv(new ClassPathResource("spreadsheets/" + name).getContentAsString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonNode upload(int status, MockMultipartFile file, String... fields) {
        return JsonMapper.shared()
                .readTree(Answer.of(
                        mvc,
                        status,
                        multipart("/api" + base)
                                .file(file)
                                .params(pairs(fields))
                                .with(as.person(stage.director()))));
    }

    /** Returns the id of the waiting extract. */
    private String uploadOnPage(MockMultipartFile file) {
        Answer.of(mvc, 302, multipart(base).file(file).with(csrf()).with(as.visitor(stage.director())));
        return page(base, stage.director()).replaceFirst("(?s).*name=\"upload\" value=\"([^\"]+)\".*", "$1");
    }

    private String answer(int status, String upload, String... fields) {
        return Answer.of(
                mvc,
                status,
                post(base + "/answers")
                        .param("upload", upload)
                        .params(pairs(fields))
                        .with(csrf())
                        .with(as.visitor(stage.director())));
    }

    private static MultiValueMap<String, String> pairs(String... fields) {
        MultiValueMap<String, String> pairs = new LinkedMultiValueMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            pairs.add(fields[i], fields[i + 1]);
        }
        return pairs;
    }

    private JsonNode submit(int status, String path, String fields) {
        String body = ("{'data':{" + fields + "}}").replace('\'', '"');
        return JsonMapper.shared()
                .readTree(Answer.of(mvc, status, post("/api" + path).with(as.person(stage.director())), body));
    }

    private JsonNode read(String path) {
        return JsonMapper.shared().readTree(send(200, get("/api" + path)));
    }

    private String send(int status, MockHttpServletRequestBuilder request) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())));
    }

    private String page(String path, UUID person) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }
}
