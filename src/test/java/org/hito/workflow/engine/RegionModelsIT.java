package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.creation.phase.CreationFixture;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.platform.startup.StartupRefused;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests that a region's own models override the bundled ones, are validated against the method, and are never lost. */
@AtDepth(Depth.CI)
class RegionModelsIT extends ReleaseTestBase {

    private static final Path REGION = Path.of("src/test/resources/region");
    private static final String MOBILISATION = "bpmn/creation/phase-mobilisation.bpmn";

    @Autowired
    ModelDeployment deployment;

    @Autowired
    RepositoryService repository;

    @Autowired
    RuntimeService runtime;

    @Autowired
    Models models;

    @Autowired
    DeployedForms forms;

    @Autowired
    SearchableMessageSource texts;

    @Test
    void regionalModelsSurviveUpgradesAndRunningInstancesKeepTheirVersion() {
        SortedMap<String, byte[]> standard = ShippedModels.files();
        deployment.start(REGION.toString(), standard);
        CreationFixture.Stage stage = creation.registered();
        String running = definition(stage);

        for (int jar = 1; jar <= 3; jar++) {
            standard.put(MOBILISATION, newer(standard, jar));
            deployment.start("", standard);
        }

        assertThat(models.outline("phase-strategy", latest("phase-strategy")))
                .extracting(Models.Part::id)
                .contains("UserTask_MeasureWater");
        assertThat(forms.latest("measure-water").schema().field("water")).isPresent();
        assertThat(latest("phase-mobilisation"))
                .isEqualTo(repository.getProcessDefinition(running).getVersion() + 3);
        creation.work(stage);
        assertThat(definition(stage)).isEqualTo(running);

        deployment.start("none", standard);
        assertThat(models.outline("phase-strategy", latest("phase-strategy")))
                .extracting(Models.Part::id)
                .doesNotContain("UserTask_MeasureWater");
    }

    @Test
    void usesRegionalEnglishAndDropsTheStandardEnglishOfChangedTexts() {
        deployment.start(REGION.toString(), ShippedModels.files());

        assertThat(english("phase-strategy.UserTask_MeasureWater")).isEqualTo("Measure the water");
        assertThat(english("creation.write-narrative.narrative")).isNull();
        assertThat(english("creation.write-narrative")).isEqualTo("Write the narrative");
        deployment.start("none", ShippedModels.files());
    }

    private String definition(CreationFixture.Stage stage) {
        return runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(stage.initiative().toString(), "phase-mobilisation")
                .singleResult()
                .getProcessDefinitionId();
    }

    private String english(String key) {
        return texts.getMessage(key, null, null, Locale.ENGLISH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            creation/phase-strategy.bpmn | camunda:formRef="map-cluster" | camunda:formRef="no-form" | User Task “Trazar el mapa del cluster”: The form forms/creation/no-form.form does not exist
            creation/phase-strategy.bpmn | ${compileDossierDelegate} | ${runtime.exec()} | Service Task “Compilar el expediente”: Hito has no service
            creation/phase-strategy.bpmn | targetRef="ServiceTask_CompileDossier" | targetRef="EndEvent_PhaseSubmitted" | complete evidence
            creation/phase-strategy.bpmn | ${round &gt; 1} | ${round &gt; 9} | must be resubmitted
            creation/phase-structuring.bpmn | sourceRef="UserTask_AssessInstitutions" targetRef="UserTask_SecureResources" | sourceRef="UserTask_AssessInstitutions" targetRef="UserTask_DesignOrganisation" | Funding must be secured
            creation/initiative-lifecycle.bpmn | sourceRef="CallActivity_Strategy" targetRef="CallActivity_ApproveStrategy" | sourceRef="CallActivity_Strategy" targetRef="CallActivity_Structuring" | CallActivity_Strategy: Call Activity “II. Desarrollo estratégico”: Every phase needs the approval
            """)
    void invalidRegionalModelStopsStartupAndItsFaultNamesFileAndCause(
            String file, String was, String is, String told, @TempDir Path folder) throws IOException {
        SortedMap<String, byte[]> standard = ShippedModels.files();
        String name = "bpmn/" + file;
        String model = new String(standard.get(name), StandardCharsets.UTF_8);
        assertThat(model).contains(was);
        SortedMap<String, byte[]> region =
                new TreeMap<>(Map.of(name, model.replace(was, is).getBytes(StandardCharsets.UTF_8)));

        assertThat(new RegionModels(standard, region).faults())
                .extracting(ModelFault::toString)
                .anySatisfy(it -> assertThat(it).startsWith(name).contains(told));
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name), region.get(name));
        assertThatThrownBy(() -> deployment.start(folder.toString(), standard)).isInstanceOf(StartupRefused.class);
    }

    @Test
    void shippedModelsPassTheRegionalModelChecks() {
        SortedMap<String, byte[]> standard = ShippedModels.files();

        assertThat(new RegionModels(standard, standard).faults()).isEmpty();
    }

    @Test
    void checkCommandReportsTheFaultsOfAModelFolder(@TempDir Path folder) throws IOException {
        assertThat(said(REGION)).contains("all of them can be used", "--hito.models-dir=\"" + REGION + "\"");

        Path form = Files.createDirectories(folder.resolve("forms/creation")).resolve("write-narrative.form");
        Files.writeString(
                form,
                Files.readString(REGION.resolve("forms/creation/write-narrative.form"))
                        .replace("\"key\": \"narrative\"", "\"key\": \"story\""));
        Files.writeString(folder.resolve("Plan.docx"), "");
        assertThat(said(folder))
                .contains("Plan.docx: Hito does not read")
                .contains("forms/creation/write-narrative.form, narrative: A field that Hito reads was removed");
        assertThat(said(folder.resolve("nowhere"))).contains("is not a folder");
    }

    private static String said(Path folder) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        boolean usable = CheckModels.usable(folder, new PrintStream(out, true, StandardCharsets.UTF_8));
        String text = out.toString(StandardCharsets.UTF_8);
        assertThat(usable).isEqualTo(!text.contains("to mend"));
        return text;
    }

    private int latest(String process) {
        return repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(process)
                .latestVersion()
                .singleResult()
                .getVersion();
    }

    /** Returns the model as a later version of Hito would ship it. */
    private static byte[] newer(SortedMap<String, byte[]> standard, int jar) {
        return new String(standard.get(MOBILISATION), StandardCharsets.UTF_8)
                .replaceFirst("camunda:versionTag=\"[^\"]*\"", "camunda:versionTag=\"jar-" + jar + "\"")
                .getBytes(StandardCharsets.UTF_8);
    }
}
