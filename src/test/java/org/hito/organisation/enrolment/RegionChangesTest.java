package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.HitoTest;
import org.hito.testing.RegionArchive;
import org.hito.testing.Upgrades;
import org.hito.workflow.task.pending.InAppNotifications;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

@HitoTest
class RegionChangesTest extends AuditedCommandsCheck {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    ApplicationContext context;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RepositoryService repositoryService;

    private Api api;
    private UUID admin;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
        admin = fixture.person("admin", "ADMINISTRATOR");
    }

    RegionChangesTest() {
        super("organisation", "enrolment");
    }

    @Test
    void theDirectorAppliesAllChangedVerdictsInOneStepAndNoFirmIsDropped() {
        api.setting(admin, "REGION", "");
        Stage stage = fixture.registered();
        String path = "/api/initiatives/" + stage.initiative();
        name(stage, "Pereira");
        api.setting(admin, "REGION", "Pereira");
        name(stage, "Manizales");
        name(stage, "Neira");
        name(stage, "Cali");
        assertThat(standings(stage))
                .containsOnly(
                        entry("Pereira", "PARTICIPANT"),
                        entry("Manizales", "NOT_ADMITTED"),
                        entry("Neira", "NOT_ADMITTED"),
                        entry("Cali", "NOT_ADMITTED"));

        api.setting(admin, "REGION", "MANIZALES\nneira");

        assertThat(standings(stage)).containsEntry("Pereira", "PARTICIPANT").containsEntry("Neira", "NOT_ADMITTED");
        assertThat(api.get(stage.director(), path + "/region-changes").path("items"))
                .extracting(it -> it.path("municipality").asString() + " "
                        + it.path("after").asString())
                .containsExactly("Manizales ENROLLED", "Neira ENROLLED", "Pereira TO_DECIDE");
        assertThat(api.page(stage.director(), "/")).contains("Cambió la evaluación del municipio");
        api.call(404, admin, "POST " + path + "/region-changes", null);

        assertThat(api.call(200, stage.director(), "POST " + path + "/region-changes", null)
                        .path("items"))
                .hasSize(3);

        assertThat(standings(stage))
                .containsOnly(
                        entry("Pereira", "TO_DECIDE"),
                        entry("Manizales", "PARTICIPANT"),
                        entry("Neira", "PARTICIPANT"),
                        entry("Cali", "NOT_ADMITTED"));
        assertThat(api.get(stage.director(), path + "/region-changes").path("items"))
                .isEmpty();
        assertThat(api.page(stage.director(), "/")).doesNotContain("Cambió la evaluación del municipio");

        api.setting(admin, "REGION", "");
        api.call(200, stage.director(), "POST " + path + "/region-changes", null);
        assertThat(standings(stage).values()).containsOnly("PARTICIPANT");
    }

    @Test
    void aProposalThatTheOldRegionRejectedIsAdmittedWithoutBeingMadeAgain() {
        api.setting(admin, "REGION", "Salamina");
        Stage stage = fixture.registered();
        String path = "/api/initiatives/" + stage.initiative();
        propose(stage, "890555124", "Aguadas");

        api.setting(admin, "REGION", "Aguadas");
        api.call(200, stage.director(), "POST " + path + "/region-changes", null);

        assertThat(standings(stage)).containsOnly(entry("Aguadas", "PARTICIPANT"));
    }

    @Test
    void aProposalForAnUnknownPlaceIsAskedAboutAndACodeIsShownAsItsName() {
        api.setting(admin, "REGION", "68");
        Stage stage = fixture.registered();

        propose(stage, "890555125", "F/blanca");
        String coded = propose(stage, "890555126", "68276");

        assertThat(api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/enrolments")
                        .path("items"))
                .extracting(it -> it.path("standing").asString())
                .containsExactlyInAnyOrder("INCOMPLETE", "REQUESTED");
        assertThat(coded).isEqualTo("Floridablanca");
        assertThat(api.call(400, admin, "PUT /api/community/REGION", Map.of("value", "Girón\nSantander\nLandazury"))
                        .toString())
                .contains("Santander; Landazury");
    }

    @Test
    void theUpgradeOffersFirmsThatWereRefusedForAnUnknownPlaceOnce() {
        api.setting(admin, "REGION", "Charta");
        Stage stage = fixture.registered();
        String path = "/api/initiatives/" + stage.initiative() + "/region-changes";
        List.of("Lebrija, vereda La Aguada", "Lebrja", "Zipaquirá").forEach(it -> name(stage, it));
        api.setting(admin, "REGION", "Lebrija");
        // Leaves the verdicts as the earlier release gave them, and without a notification.
        context.getBean(InAppNotifications.class).withdrawAll(RegionChanges.NOTICE);
        jdbc.sql("UPDATE enrolment SET status = 'NOT_ELIGIBLE', reasons = '{OUTSIDE_REGION}' WHERE initiative = ?")
                .param(stage.initiative())
                .update();

        Upgrades.repeat(context, UnknownPlaces.class);
        Upgrades.repeat(context, UnknownPlaces.class);

        assertThat(api.page(stage.director(), "/")).containsOnlyOnce("Cambió la evaluación del municipio");
        assertThat(api.call(200, stage.director(), "POST " + path, null).path("items"))
                .hasSize(2);
        assertThat(standings(stage))
                .containsOnly(
                        entry("Lebrija, vereda La Aguada", "PARTICIPANT"),
                        entry("Lebrja", "TO_COMPLETE"),
                        entry("Zipaquirá", "NOT_ADMITTED"));
        assertThat(api.get(stage.director(), path).path("items")).isEmpty();
        assertThat(api.page(stage.director(), "/")).doesNotContain("Cambió la evaluación del municipio");
    }

    @Test
    void theAdministratorIsToldWhichStoredLinesAreUnknownUntilSheCorrectsThem() {
        api.setting(admin, "REGION", "Zapatoca");
        jdbc.sql("UPDATE community_setting SET value = ? WHERE name = 'REGION'")
                .param("Zapatoca\nSantander\nLandazury")
                .update();

        Upgrades.repeat(context, UnknownPlaces.class);
        List<String> before = List.of(api.page(admin, "/"), api.page(admin, "/community"));
        api.setting(admin, "REGION", "Departamento de Santander");

        assertThat(before).isNotEmpty().allMatch(it -> it.contains("no reconoce estas líneas: Santander; Landazury."));
        assertThat(api.page(admin, "/") + api.page(admin, "/community")).doesNotContain("no reconoce estas líneas");
    }

    @Test
    void aRegionalTableWithItsOwnListDecidesAndTheSettingsPageSaysSo() {
        assertThat(api.page(admin, "/community")).doesNotContain("su propia tabla");
        String deployment = repositoryService
                .createDeployment()
                .addString("firm-eligibility.dmn", RegionArchive.text("279c79ee", "bpmn/actor/firm-eligibility.dmn"))
                .deploy()
                .getId();
        try {
            api.setting(admin, "REGION", "Marmato");
            Stage stage = fixture.registered();
            name(stage, "Marmato");
            name(stage, "Envigado");
            name(stage, "05615");
            name(stage, "Envigdo");

            assertThat(standings(stage))
                    .containsOnly(
                            entry("Marmato", "NOT_ADMITTED"),
                            entry("Envigado", "PARTICIPANT"),
                            entry("Rionegro (Antioquia)", "PARTICIPANT"),
                            entry("Envigdo", "TO_COMPLETE"));
            assertThat(api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/region-changes")
                            .path("items"))
                    .isEmpty();
            assertThat(api.page(admin, "/community")).contains("su propia tabla");
        } finally {
            repositoryService.deleteDeployment(deployment, true);
        }
    }

    /** Registers a firm and proposes it. Returns its stored municipality. */
    private String propose(Stage stage, String digits, String municipality) {
        String taxId = new TaxId(digits).toString();
        Map<String, Object> firm = new HashMap<>(Map.of("name", "Sombreros " + digits, "taxId", taxId, "kind", "FIRM"));
        firm.putAll(Map.of("chainLinks", List.of("MACHINERY"), "constituted", true, "municipality", municipality));
        JsonNode registered = api.call(201, stage.director(), "POST /api/actors", Map.of("data", firm));
        api.call(
                201,
                stage.director(),
                "POST /api/initiatives/" + stage.initiative() + "/enrolments",
                Map.of("data", Map.of("taxId", taxId, "chainLink", "MACHINERY", "why", "Fabrica telares")));
        return registered.path("municipality").asString();
    }

    private void name(Stage stage, String municipality) {
        OrganisationFacts firm = new OrganisationFacts(
                "Telares de " + municipality,
                ActorKind.FIRM,
                ChainLink.MACHINERY,
                FirmSize.SMALL,
                null,
                municipality,
                null,
                null,
                true);
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    register.register(stage.initiative(), List.of(firm));
                    return firm;
                }));
    }

    private Map<String, String> standings(Stage stage) {
        return api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/actors")
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.at("/actor/municipality").asString(),
                        it -> it.path("standing").asString()));
    }
}
