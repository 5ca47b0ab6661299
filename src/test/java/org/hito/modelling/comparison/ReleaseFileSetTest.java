package org.hito.modelling.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.workflow.engine.ShippedModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.ResourceBundleMessageSource;

class ReleaseFileSetTest {

    private static final String PROCESS = "bpmn/creation/permit.bpmn";
    private static final String FORM = "forms/creation/apply.form";
    private static final String TABLE = "bpmn/creation/size.dmn";
    private static final String TEXTS = "i18n/models_en.properties";

    private static final Map<String, String> FILES =
            Map.of(PROCESS, """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:c="http://camunda.org/schema/1.0/bpmn"
                xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" exporterVersion="5.1">
              <process id="permit" name="Permit">
                <laneSet id="lanes"><lane id="lane" name="Team"/></laneSet>
                <userTask id="apply" name="Apply" c:formRef="apply" c:candidateGroups="director" c:dueDate="P1D">
                  <documentation>Be brief.</documentation>
                </userTask>
                <boundaryEvent id="late" name="Late" attachedToRef="apply" cancelActivity="false">
                  <timerEventDefinition id="timer"><timeCycle>R3/P1W</timeCycle></timerEventDefinition>
                </boundaryEvent>
                <exclusiveGateway id="choice" default="no"/>
                <userTask id="review" name="Review"/>
                <endEvent id="end" name="Done"></endEvent>
                <sequenceFlow id="first" sourceRef="apply" targetRef="choice"/>
                <sequenceFlow id="yes" sourceRef="choice" targetRef="review"><conditionExpression>${urgent}</conditionExpression></sequenceFlow>
                <sequenceFlow id="no" sourceRef="choice" targetRef="end"/>
              </process>
              <di:BPMNDiagram id="picture"/>
            </definitions>
            """, FORM, """
            {"id": "apply", "title": "Application", "components": [
              {"id": "Field_1", "key": "urgent", "type": "checkbox", "label": "Urgent?", "layout": {"row": "Row_1"}},
              {"key": "risk", "type": "radio", "label": "Risk", "values": [{"value": "HIGH", "label": "High"}]},
              {"key": "cost", "type": "number", "label": "Cost", "validate": {"required": true, "max": 10}}
            ]}
            """, TABLE, """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:b="http://bpmn.io/schema/dmn/biodi/2.0">
              <decision id="size" name="Size"><decisionTable hitPolicy="FIRST">
                <input id="in" label="Firms" b:width="100"><inputExpression><text>firms</text></inputExpression></input>
                <output id="out" label="Large" name="large"/>
                <rule id="many"><inputEntry><text>>= 3</text></inputEntry><outputEntry><text>true</text></outputEntry></rule>
                <rule id="few"><inputEntry><text/></inputEntry><outputEntry><text>false</text></outputEntry></rule>
              </decisionTable></decision>
            </definitions>
            """, TEXTS, "permit.apply=Ask");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            director        | secretary,legal | Step “Apply”; Who does it: director → secretary, group legal
            P1D             | P5D             | Step “Apply”; Time allowed: 1 working day → 5 working days
            Be brief.       | Explain.        | Step “Apply”; Help or message: Be brief. → Explain.
            "Review"        | "Check"         | Step “Check”; Name: Review → Check
            "Review"        | "Review" c:assignee="ana" | Step “Review”; Named person: Not set → ana
            "Review"        | "Review" c:priority="9"   | Step “Review”; Technical setting (camunda.priority): Not set → 9
            R3/P1W          | R/P2D           | Repeats: At intervals of 1 week, 3 times → At intervals of 2 days, with no limit
            cancelActivity="false" | ``       | Event during a step “Late”; Interrupts the step: No → Yes
            </endEvent>     | <terminateEventDefinition/></endEvent> | Technical setting (terminateEventDefinition): Not set → Yes
            exclusiveGateway | inclusiveGateway | Type: Decision → Decision that can take several paths
            ${urgent}       | ${risk == 'HIGH' or cost >= 5} | → “Review”, if “Risk” is “High” or “Cost” is at least 5
            default="no"    | ``              | “Done”, in all other cases → “Review”, if “Urgent?” is Yes
            targetRef="choice" | targetRef="end" | Continues with: if “Urgent?” is Yes → “Done”
            "required": true, | ``            | Question “Cost”; Required: Yes → No
            "max": 10       | "max": 20       | Question “Cost”; Maximum value: 10 → 20
            "Cost"          | "Price"         | Question “Price”; Wording: Cost → Price
            "HIGH"          | "TOP"           | Question “Risk”; Options: High (HIGH) → High (TOP)
            "Cost"          | "Cost", "conditional": {"hide": "=urgent = false"} | Hidden if: Not set → “Urgent?” is No
            >= 3            | >= 5            | Rule 1; If “Firms”: is at least 3 → is at least 5
            <text>false     | <text>true      | Rule 2; Result “Large”: No → Yes
            FIRST           | COLLECT         | Rules that apply: The first one that matches → All that match
            <text>firms     | <text>actors    | Condition column “Firms”; Value that it reads: firms → actors
            =Ask            | =Request        | Translation “Request”; Text: Ask → Request
            """)
    void describesOneEditAsOneChange(String from, String to, String expected) {
        assertThat(lines(edit(from, to))).singleElement().asString().contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "picture" | "drawing"
            "Team"    | "Office"
            "first"   | "redrawn"
            5.1       | 5.2
            Row_1     | Row_2
            "Field_1" | "Field_2", "readonly": false, "validate": {"required": false}
            "100"     | "200"
            <text/>   | <text>-</text>
            """)
    void recognisesLayoutChanges(String from, String to) {
        assertThat(edit(from, to).status()).isEqualTo(Status.LAYOUT_ONLY);
    }

    @Test
    void describesANewStepAndNamesTheElementsToMark() {
        FileChanges changes = edit("targetRef=\"choice\"/>", """
                targetRef="sign"/><userTask id="sign" name="Sign" c:formRef="apply"/>
                <sequenceFlow id="next" sourceRef="sign" targetRef="end"/>
                """);

        assertThat(lines(changes)).first().isEqualTo("ADDED Step “Sign”; Form: “Application”; Continues with: “Done”");
        assertThat(changes.changes()).extracting(FileChanges.Change::element).containsExactly("sign", "apply");
    }

    @Test
    void aNewKeyIsAnotherQuestion() {
        assertThat(lines(edit("\"key\": \"urgent\"", "\"key\": \"pressing\"")))
                .containsExactly(
                        "ADDED Question “Urgent?”; Type: Yes or no; Required: No; Position: First",
                        "REMOVED Question “Urgent?”");
    }

    @Test
    void reportsOnlyTheQuestionThatMoved() {
        List<String> rows = FILES.get(FORM).lines().toList();
        String moved =
                rows.get(0) + rows.get(2) + rows.get(3) + "," + rows.get(1).replaceFirst(",$", "") + rows.get(4);

        assertThat(lines(edit(FILES.get(FORM), moved)))
                .containsExactly("CHANGED Question “Urgent?”; Position: First → After “Cost”");
    }

    @ParameterizedTest
    @ValueSource(strings = {PROCESS, FORM, TABLE, TEXTS})
    void reportsABrokenFile(String file) {
        assertThat(edit(FILES.get(file), "<\\uXY").status()).isEqualTo(Status.UNREADABLE);
    }

    @Test
    void describesEveryShippedFileInSpanish() {
        ComparisonTexts spanish = wording(Locale.forLanguageTag("es"));
        ReleaseFileSet shipped = new ReleaseFileSet(ShippedModels.files(), spanish);
        ReleaseFileSet nothing = new ReleaseFileSet(Map.of(), spanish);

        assertThat(shipped.changesSince(nothing))
                .extracting(FileChanges::status)
                .containsOnly(Status.ADDED);
        assertThat(nothing.changesSince(shipped))
                .filteredOn(it -> it.status() == Status.REMOVED)
                .hasSize(ShippedModels.files().size())
                .extracting(FileChanges::title)
                .contains("Tabla de decisión «Viabilidad del entorno»");
    }

    private static FileChanges edit(String from, String to) {
        List<FileChanges> changes = files(it -> it.replace(from, to)).changesSince(files(it -> it));
        assertThat(changes).hasSize(1);
        return changes.get(0);
    }

    private static ReleaseFileSet files(UnaryOperator<String> edit) {
        Map<String, byte[]> files = new HashMap<>();
        FILES.forEach((name, text) -> files.put(name, edit.apply(text).getBytes(UTF_8)));
        return new ReleaseFileSet(files, wording(Locale.ENGLISH));
    }

    static ComparisonTexts wording(Locale language) {
        ResourceBundleMessageSource messages = new ResourceBundleMessageSource();
        messages.setBasenames("i18n/modelling", "i18n/assurance");
        messages.setDefaultEncoding(UTF_8.name());
        messages.setFallbackToSystemLocale(false);
        return new ComparisonTexts(messages, language, key -> null, key -> key);
    }

    static List<String> lines(FileChanges file) {
        return file.changes().stream()
                .map(change -> change.status() + " " + change.title()
                        + change.details().stream()
                                .map(it -> "; " + it.label() + ": " + (it.before() == null ? "" : it.before() + " → ")
                                        + it.after())
                                .collect(Collectors.joining()))
                .toList();
    }
}
