package org.hito.workflow.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Tests which release (set of customised models) is active after a restart, after an upgrade and on another application
 * instance.
 */
@AtDepth(Depth.CI)
class ReleaseAtStartIT extends ReleaseTestBase {

    private static final String MODEL = "bpmn/creation/phase-mobilisation.bpmn";

    @Autowired
    ModelDeployment deployment;

    @Autowired
    Deployments deployments;

    @Test
    void laterOfFolderChangeAndBrowserReleaseIsActive(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve(MODEL).getParent());
        Files.writeString(folder.resolve(MODEL), renamed("En la carpeta"));
        deployment.start(folder.toString(), ShippedModels.files());
        assertThat(activeModel()).contains("En la carpeta");

        // The order of deployments does not depend on the clock.
        clock.moveTo(deployments.latest().orElseThrow().at().minusMillis(1));
        ModelRelease fromBrowser = activate(Map.of(MODEL, renamed("En el navegador")));
        deployment.start(folder.toString(), ShippedModels.files());
        assertThat(releases.ofDeployment(deployments.latest().orElseThrow().id()))
                .contains(fromBrowser);

        Files.writeString(folder.resolve(MODEL), renamed("Otra vez en la carpeta"));
        deployment.start(folder.toString(), ShippedModels.files());
        assertThat(activeModel()).contains("Otra vez en la carpeta");
    }

    @Test
    void settingNoneRestoresTheStandardModelsOnceEachTimeItIsSet() {
        deployment.start("none", ShippedModels.files());
        ModelRelease active = activate(Map.of(MODEL, renamed("Apostar")));

        deployment.start("none", ShippedModels.files());
        deployment.start("", ShippedModels.files());
        assertThat(releases.active()).isEqualTo(active);

        deployment.start("none", ShippedModels.files());
        assertThat(releases.active().isStandard()).isTrue();
    }

    @Test
    void anUpgradeKeepsTheActiveRelease() {
        ModelRelease active = activate(Map.of(MODEL, renamed("Apostar")));
        String form = "forms/creation/write-narrative.form";
        SortedMap<String, byte[]> upgraded = ShippedModels.files();
        upgraded.put(form, (shipped(form) + "\n").getBytes(UTF_8));

        deployment.start("", upgraded);

        assertThat(releases.active()).isEqualTo(active);
        assertThat(releases.deployments(active.id())).hasSize(2);
    }

    @Test
    void deploymentsOfAnEarlierVersionBecomeReleases() {
        String first = deployWithoutRelease("Primera");
        String second = deployWithoutRelease("Segunda");

        deployment.start();

        assertThat(releases.ofDeployment(first)).map(ModelRelease::status).contains(ReleaseStatus.SUPERSEDED);
        assertThat(releases.ofDeployment(second)).contains(releases.active());
        assertThat(activeModel()).contains("Segunda");
    }

    @Test
    void anotherInstancePicksUpTextsAndProblems(
            @Autowired RepositoryService repository, @Autowired Assignees assignees) {
        SearchableMessageSource texts = new SearchableMessageSource();
        ActiveReleaseCache other = new ActiveReleaseCache(
                deployments, new DeployedTexts(repository, texts), texts, new ModelChecks(), assignees);
        other.poll();
        assertThat(other.problems()).isEmpty();

        activateUnchecked(Map.of(
                MODEL,
                shipped(MODEL).replace("\"formulate-hypothesis\"", "\"missing\""),
                "i18n/models_en.properties",
                "phase-mobilisation=Getting started"));
        other.poll();

        assertThat(texts.getMessage("phase-mobilisation", null, Locale.ENGLISH)).isEqualTo("Getting started");
        assertThat(other.problems()).extracting(RegionProblems.Problem::file).containsExactly(MODEL);
    }

    @Test
    void aReleaseThatTheEngineRejectsChangesNothing() {
        ModelRelease before = releases.active();

        assertThatThrownBy(() -> activateUnchecked(Map.of(MODEL, "<broken")))
                .hasMessage("problem.model-release-engine");

        assertThat(releases.ofDeployment(deployments.latest().orElseThrow().id()))
                .contains(before);
    }

    private String deployWithoutRelease(String stepName) {
        SortedMap<String, byte[]> own =
                new TreeMap<>(Map.of(MODEL, renamed(stepName).getBytes(UTF_8)));
        deployment.deploy(new RegionModels(ShippedModels.files(), own).together());
        return deployments.latest().orElseThrow().id();
    }

    private String activeModel() {
        return new String(releases.ownFiles(releases.active().id()).get(MODEL), UTF_8);
    }

    private static String renamed(String name) {
        return shipped(MODEL).replace("Formular la hipótesis", name);
    }
}
