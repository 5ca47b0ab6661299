package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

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
import org.hito.platform.TaxId;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.HitoTest;
import org.hito.testing.RegionArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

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
        assertThat(api.page(stage.director(), "/")).contains("La región de la comunidad cambió");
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
        assertThat(api.page(stage.director(), "/")).doesNotContain("La región de la comunidad cambió");

        api.setting(admin, "REGION", "");
        api.call(200, stage.director(), "POST " + path + "/region-changes", null);
        assertThat(standings(stage).values()).containsOnly("PARTICIPANT");
    }

    @Test
    void aProposalThatTheOldRegionRejectedIsAdmittedWithoutBeingMadeAgain() {
        api.setting(admin, "REGION", "Salamina");
        Stage stage = fixture.registered();
        String path = "/api/initiatives/" + stage.initiative();
        String taxId = new TaxId("890555124").toString();
        api.call(
                201,
                stage.director(),
                "POST /api/actors",
                Map.of(
                        "data",
                        Map.of(
                                "name",
                                "Sombreros del Norte",
                                "taxId",
                                taxId,
                                "kind",
                                "FIRM",
                                "chainLinks",
                                List.of("MACHINERY"),
                                "constituted",
                                true,
                                "municipality",
                                "Aguadas")));
        api.call(
                201,
                stage.director(),
                "POST " + path + "/enrolments",
                Map.of("data", Map.of("taxId", taxId, "chainLink", "MACHINERY", "why", "Fabrica telares")));

        api.setting(admin, "REGION", "Aguadas");
        api.call(200, stage.director(), "POST " + path + "/region-changes", null);

        assertThat(standings(stage)).containsOnly(entry("Aguadas", "PARTICIPANT"));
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

            assertThat(standings(stage))
                    .containsOnly(entry("Marmato", "NOT_ADMITTED"), entry("Envigado", "PARTICIPANT"));
            assertThat(api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/region-changes")
                            .path("items"))
                    .isEmpty();
            assertThat(api.page(admin, "/community")).contains("su propia tabla");
        } finally {
            repositoryService.deleteDeployment(deployment, true);
        }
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
