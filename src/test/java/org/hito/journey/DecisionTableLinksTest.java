package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.workflow.engine.Models;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A business rule task leads to the version of the decision table that was deployed with its model. */
@DemoTest
class DecisionTableLinksTest {

    private static final String TABLE_LINK = "href=\"(/versions\\?of=%s:\\d+)\"";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RepositoryService repository;

    @Autowired
    Models models;

    private ApiClient client;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
    }

    @Test
    void everyBusinessRuleTaskNamesItsTableInBothLanguagesAndItsModelLinksToIt() {
        assertThat(repository.createProcessDefinitionQuery().list())
                .filteredOn(it -> !ruleTasks(it).isEmpty())
                .hasSizeGreaterThanOrEqualTo(5)
                .allSatisfy(process -> ruleTasks(process).forEach(task -> assertLeadsToTable(process, task)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"director", "auditor", "council1", "advisor1"})
    void aPhasesDiagramLinksToTheTableInThePictureTheListAndThePanel(String reader) {
        String initiative = jdbc.sql("SELECT id::text FROM initiative WHERE name LIKE 'Energía%' AND demo")
                .query(String.class)
                .single();
        String phase = links(
                        page(reader, "/initiatives/" + initiative + "/diagram"),
                        "href=\"([^\"]+)\"\\s+data-opens=\"CallActivity_Structuring\"")
                .get(0);
        String link = TABLE_LINK.formatted("phase-readiness");

        List<String> links = links(page(reader, phase), link);

        assertThat(links).hasSize(2).containsOnly(links.get(0));
        assertThat(links(page(reader, phase + "/steps/ServiceTask_CheckReadiness"), link))
                .containsExactly(links.get(0));
        assertThat(page(reader, links.get(0)))
                .contains("Preparación para formalizar", "Empresas comprometidas: &gt;= 3", "/versions/source");
    }

    private void assertLeadsToTable(ProcessDefinition process, BusinessRuleTask task) {
        String documentation = models.documentation(process.getId(), task.getId(), Locale.forLanguageTag("es"));
        String key = documentation.replaceFirst(".*\\((.+)\\.dmn\\).*", "$1");
        var table = repository
                .createDecisionDefinitionQuery()
                .deploymentId(process.getDeploymentId())
                .decisionDefinitionKey(key)
                .singleResult();

        assertThat(table).as("the table of %s", task.getId()).isNotNull();
        assertThat(table.getResourceName()).endsWith("/" + key + ".dmn");
        assertThat(models.documentation(process.getId(), task.getId(), Locale.ENGLISH))
                .contains("decision table", "(" + key + ".dmn)");
        assertThat(models.ruleTasks(process.getId(), Locale.ENGLISH))
                .filteredOn(it -> it.id().equals(task.getId()))
                .extracting(Models.RuleTask::table)
                .containsExactly(key + ":" + table.getVersion());
        String modelPage = page("admin", "/versions?of=" + process.getKey() + ":" + process.getVersion());
        assertThat(links(modelPage, TABLE_LINK.formatted(key)))
                .singleElement()
                .satisfies(link -> assertThat(page("admin", link)).contains(table.getName()));
    }

    private List<BusinessRuleTask> ruleTasks(ProcessDefinition process) {
        return List.copyOf(
                repository.getBpmnModelInstance(process.getId()).getModelElementsByType(BusinessRuleTask.class));
    }

    private static List<String> links(String page, String pattern) {
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private String page(String reader, String path) {
        return client.page(as.session(reader), path);
    }
}
