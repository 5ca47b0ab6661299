package org.hito.creation.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/**
 * Plays {@link Routes} in a chamber's phase IV. An added step carries the actions into the chamber's own form, its copy of
 * the priorities carries them on from there, and another step runs beside the schedule.
 */
@AtDepth(Depth.CI)
class RegionalRoutesIT extends ReleaseTestBase {

    private static final String TEAM = "camunda:candidateGroups=\"director,professional\"";
    private static final String PRIORITIES = "forms/creation/prioritise-activities.form";
    private static final String PROJECTS = """
            {"id": "select-projects", "title": "Elegir los proyectos", "type": "default", "schemaVersion": 18,
             "executionPlatform": "Camunda Platform", "executionPlatformVersion": "7.24.0", "components": [
              {"id": "Field_1", "type": "dynamiclist", "path": "projects", "label": "Proyectos",
               "isRepeating": true, "allowAddRemove": true, "defaultRepetitions": 1,
               "properties": {"from": "plan-actions.actions", "fromRows": "all"}, "components": [
                {"id": "Field_2", "type": "textfield", "key": "project", "label": "Proyecto",
                 "validate": {"required": true}, "properties": {"from": "action"}},
                {"id": "Field_3", "type": "select", "key": "axis", "label": "Eje",
                 "validate": {"required": true}, "properties": {"from": "axis"}, "values": [
                  {"value": "LEADERSHIP_STRATEGY", "label": "Liderazgo"},
                  {"value": "NETWORKS_COOPERATION", "label": "Redes"},
                  {"value": "INNOVATION", "label": "Innovación"},
                  {"value": "BUSINESS_DEVELOPMENT", "label": "Empresas"},
                  {"value": "INTERNATIONALISATION", "label": "Exterior"}]},
                {"id": "Field_4", "type": "textfield", "key": "sponsor", "label": "Padrino"}]}]}
            """;

    @Autowired
    ApplicationContext context;

    @TestFactory
    Stream<DynamicTest> theResultDoesNotDependOnTheRoute() {
        Map<String, String> files = new ChangedProcess("creation/phase-implementation")
                .step("UserTask_PromoteInitiative", "select-projects", TEAM)
                .beside("UserTask_PrioritiseActivities", "UserTask_ScheduleActivities", "survey", TEAM)
                .files();
        files.put("forms/creation/select-projects.form", PROJECTS);
        files.put(
                PRIORITIES,
                shipped(PRIORITIES)
                        .replace("\"plan-actions.actions\"", "\"select-projects.projects, plan-actions.actions\"")
                        .replace("\"from\": \"action\"", "\"from\": \"project, action\""));
        assertThat(files.get(PRIORITIES)).contains("select-projects.projects", "project, action");
        activate(files);

        return new Routes(context, Storylines.regional())
                .tests(Depth.of(6, 50), EnumSet.complementOf(EnumSet.of(Event.PLEDGE_WITHDRAWN, Event.TICKED)));
    }
}
