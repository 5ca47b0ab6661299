package org.hito.organisation.enrolment.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class ParticipantPagesTest {

    private static final Pattern ROW_TITLE = Pattern.compile("class=\"row-title\"[^>]*>(\\S+) ");
    private static final AtomicInteger TAX_IDS = new AtomicInteger(890_600_000);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    private final String suffix = " " + UUID.randomUUID();
    private final String taxId = new TaxId(String.valueOf(TAX_IDS.incrementAndGet())).toString();
    private Api api;
    private Stage stage;
    private String path;
    private String application;

    @BeforeEach
    void registerOrganisations() {
        api = new Api(mvc, as);
        stage = fixture.registered();
        path = "/initiatives/" + stage.initiative();
        List<OrganisationFacts> facts = List.of(
                organisation("Alcaldía", ActorKind.PUBLIC_LOCAL, false, null),
                organisation("Botones", ActorKind.FIRM, false, null),
                organisation("Hilos", ActorKind.FIRM, false, true),
                organisation("Telares", ActorKind.FIRM, true, true));
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    register.register(stage.initiative(), facts);
                    return facts;
                }));
        submit(
                "/actors",
                Map.of(
                        "name",
                        "Zurcidos" + suffix,
                        "taxId",
                        taxId,
                        "kind",
                        "FIRM",
                        "municipality",
                        "Bello",
                        "constituted",
                        true,
                        "chainLinks",
                        List.of("MACHINERY")));
        application = propose();
    }

    @Test
    void listsApplicationsFirstAndCountsOnlyParticipants() {
        assertThat(names("/actors")).containsExactly("Zurcidos", "Hilos", "Telares", "Alcaldía", "Botones");
        assertThat(api.page(stage.director(), path + "/actors"))
                .contains("2 empresas y 1 institución vinculadas; 1 sin vincular.", "1 solicitud en trámite");
    }

    @Test
    void showsTheMunicipalityThatTheDirectoryHasNow() {
        UUID firm = register.resolve(stage.initiative(), "Hilos" + suffix).orElseThrow();

        api.call(
                200,
                stage.director(),
                "POST /api/records/organisation/" + firm + "/correct",
                Map.of("data", Map.of("municipality", "Sabaneta"), "grounds", "La empresa se trasladó"));

        assertThat(names("/actors?q=sabaneta")).containsExactly("Hilos");
    }

    @Test
    void filtersByKindStatusAndAnchor() {
        assertThat(names("/actors?kind=PUBLIC_LOCAL")).containsExactly("Alcaldía");
        assertThat(names("/actors?status=REQUESTED")).containsExactly("Zurcidos");
        assertThat(names("/actors?anchor=true")).containsExactly("Telares");
        assertThat(names("/enrolments?status=ENROLLED&sort=-firm&chain-link=MACHINERY"))
                .containsExactly("Telares", "Hilos");
    }

    @Test
    void aFirmThatAppliedTwiceHasOneRowAndTwoExportedApplications() throws Exception {
        api.call(
                200,
                stage.director(),
                "POST /api/enrolments/" + application + "/drop",
                Map.of("grounds", "Cambió de gerencia"));
        propose();

        assertThat(names("/actors?q=zurcidos")).containsExactly("Zurcidos");
        assertThat(api.page(stage.director(), path + "/actors?status=REQUESTED"))
                .contains("Solicitud anterior", "Cambió de gerencia");
        assertThat(exportedNames("/actors")).hasSize(5).containsOnlyOnce("Zurcidos");
        assertThat(exportedNames("/enrolments"))
                .containsExactlyInAnyOrder("Zurcidos", "Zurcidos", "Hilos", "Telares", "Botones");
    }

    @Test
    void theCouncilGetsNoCommandsAndNoConfidentialParts() {
        String[] forTheTeam = {"/drop", "/enrolments/new", "newsletter-contacts", path + "/anchors", path + "/deals"};

        assertThat(api.page(stage.director(), path + "/actors")).contains(forTheTeam);
        assertThat(api.page(fixture.chair(stage), path + "/actors"))
                .contains("Zurcidos", path + "/services", path + "/networks")
                .doesNotContain(forTheTeam);
    }

    @Test
    void noFirmCanBeProposedWhileTheInitiativeIsOnHold() {
        api.call(200, stage.director(), "POST /api" + path + "/hold", Map.of("grounds", "Cambio de gobierno"));

        assertThat(api.page(stage.director(), path + "/actors"))
                .contains("Zurcidos")
                .doesNotContain("/enrolments/new");
    }

    private OrganisationFacts organisation(String name, ActorKind kind, boolean anchor, @Nullable Boolean constituted) {
        return new OrganisationFacts(
                name + suffix, kind, ChainLink.MACHINERY, null, anchor, "Bello", null, null, constituted);
    }

    private String propose() {
        return submit(path + "/enrolments", Map.of("taxId", taxId, "chainLink", "MACHINERY", "why", "Repara telares"));
    }

    private String submit(String route, Map<String, Object> data) {
        return api.call(201, stage.director(), "POST /api" + route, Map.of("data", data))
                .path("id")
                .asString();
    }

    private List<String> names(String page) {
        return ROW_TITLE
                .matcher(api.page(stage.director(), path + page))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private List<String> exportedNames(String page) throws Exception {
        byte[] file = mvc.perform(get(path + page + "?export=xlsx").with(as.visitor(stage.director())))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            return workbook.getFirstSheet().read().stream()
                    .skip(1)
                    .map(it -> it.getCellText(0).replace(suffix, ""))
                    .toList();
        }
    }
}
