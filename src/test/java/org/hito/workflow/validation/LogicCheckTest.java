package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.workflow.logic.ChangedPhase.AMOUNT;
import static org.hito.workflow.logic.ChangedPhase.CHECKBOX;
import static org.hito.workflow.logic.ChangedPhase.asking;
import static org.hito.workflow.logic.ChangedPhase.table;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.dmn.engine.DmnDecision;
import org.camunda.bpm.dmn.engine.DmnEngine;
import org.camunda.bpm.dmn.engine.DmnEngineConfiguration;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.logic.ChangedPhase;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogicCheckTest {

    private static final String READING = "bpmn/results/indicator-reading.dmn";
    private static final DmnEngine ENGINE =
            DmnEngineConfiguration.createDefaultDmnEngineConfiguration().buildEngine();

    @Test
    void everyShippedTableIsAValidReplacement() {
        List<String> tables = ShippedModels.files().keySet().stream()
                .filter(it -> it.endsWith(".dmn"))
                .toList();
        assertThat(tables)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(problems(Map.of(it, shipped(it)))).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            &lt;= 30                  | &lt;= 20                  | WARNING dmn-gap
            &lt;= 30                  | &lt;= abs(30)             | WARNING dmn-cell.NUMBER
            hitPolicy="FIRST"         | hitPolicy="COLLECT"       | WARNING dmn-hit-policy
            typeRef="integer"         | typeRef="string"          | WARNING dmn-columns
            "OUTDATED"                | "OLD"                     | WARNING dmn-value
            >lag<                     | >lag + 1<                 | ERROR dmn-columns
            expressionLanguage="feel" | expressionLanguage="juel" | ERROR dmn-language
            """)
    void aReplacementChangesOnlyTheRules(String text, String replacement, String problem) {
        assertThat(problems(Map.of(READING, shipped(READING).replace(text, replacement))))
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            > 5          | >= 5                                 | ERROR dmn-overlap
            > 5          | > 6                                  | NOTICE dmn-unmatched
            > 5          | [6..50]                              | NOTICE dmn-unmatched
            > 5          | > amount                             | ERROR dmn-cell.NUMBER
            > 5          | "5"                                  | ERROR dmn-cell.NUMBER
            > 5          | ${amount}                            | ERROR dmn-cell.NUMBER
            > 5          | [6..                                 | ERROR dmn-cell.NUMBER
            "R1"         | string(now())                        | ERROR dmn-result-cell
            >amount<     | >amount * 2<                         | ERROR dmn-input
            >amount<     | >budget<                             | ERROR rule-input
            >amount<     | >needsPermit<                        | ERROR rule-input-type
            'double'     | 'Any'                                | ERROR dmn-type
            id='Table'   | id='Table' hitPolicy='COLLECT'       | ERROR dmn-hit-policy
            id='Rule1'   | ``                                   | ERROR dmn-unreadable
            id='Input'   | id='Input' camunda:inputVariable='x' | WARNING dmn-unsupported
            id='Risks'   | id='Risks' expressionLanguage='juel' | ERROR dmn-language
            """)
    void anOwnTableIsChecked(String text, String replacement, String problem) {
        String table = table("amount", "double", "<= 5", "> 5").replace(text, replacement);
        assertThat(problems(asking(AMOUNT, CHECKBOX).decide(table).files())).contains(problem);
    }

    @Test
    void aRuleThatAnEarlierOneAlwaysOverridesGetsANotice() {
        String table = table("amount", "double", "> 1", "> 5").replace("id='Table'", "id='Table' hitPolicy='FIRST'");
        assertThat(problems(asking(AMOUNT, CHECKBOX).decide(table).files())).contains("NOTICE dmn-shadowed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'risk'        | 'checksMet'                                    | rule-result
            'risk'        | 'plannedDate'                                  | rule-result
            'risk'        | 'amount'                                       | rule-result
            'singleEntry' | 'resultList'                                   | rule-mapping
            'risk-class'  | 'phase-readiness'                              | rule-table
            'risk-class'  | 'other'                                        | dmn-unused
            id='Risk'     | id='Risk' camunda:decisionRefBinding='version' | rule-binding
            'erp-centre'  | '${round}'                                     | external-task
            'external'    | 'mail'                                         | external-task
            """)
    void automaticTasksAreChecked(String text, String replacement, String problem) {
        ChangedPhase phase =
                asking(AMOUNT).decide(table("amount", "double", "-")).external();
        assertThat(problems(phase.replace(text, replacement).files())).contains("ERROR " + problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            flagged     | 'checkbox'                                        | ERROR answer-reserved
            plannedDate | 'checkbox'                                        | ERROR answer-reserved
            round       | 'number'                                          | WARNING answer-reserved
            story       | 'textarea'                                        | ERROR answer-unreadable
            mail        | 'textfield','validate':{'validationType':'email'} | ERROR answer-unreadable
            """)
    void someAnswersCannotBeRead(String key, String type, String problem) {
        ChangedPhase phase = asking("{'key':'%s','label':'Dato','type':%s}".formatted(key, type));
        assertThat(problems(phase.branch("exclusiveGateway", key + " != null").files()))
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ${amount}           | ${execution.getVariables()}                 | ERROR external-input
            ${amount}           | ${compileDossierDelegate}                   | ERROR external-input
            ${amount}           | <camunda:list/>                             | ERROR external-input
            ${amount}           | ${checksMet}                                | ERROR variable-unset
            'costCentre'        | 'resolution'                                | ERROR external-output-name
            'costCentre'        | 'amount'                                    | ERROR external-output-name
            ${costCentre}       | ${costCentre.trim()}                        | ERROR external-output
            not funded          | reference == 'IC'                           | ERROR expression
            errorRef='NoAmount' | camunda:errorCodeVariable='resolution'      | WARNING unsupported, ERROR error-variable
            attachedToRef='Erp' | attachedToRef='UserTask_Ask'                | WARNING error-event
            not funded          | funded > 5 and 'CC' != costCentre           |
            not funded          | funded < amount or costCentre == null       |
            """)
    void theMappingAndErrorsOfAnExternalTaskAreChecked(String text, String replacement, String problem) {
        assertThat(problems(
                        asking(AMOUNT).accounting().replace(text, replacement).files()))
                .filteredOn(it -> !it.equals("NOTICE external-waits"))
                .isEqualTo(problem == null ? List.of() : List.of(problem.split(", ")));
    }

    @Test
    void aBallotCannotBeRead() {
        String file = "bpmn/council/council-approval.bpmn";
        assertThat(problems(Map.of(file, shipped(file).replace("${choosing}", "${vote == 'APPROVE'}"))))
                .contains("ERROR answer-unreadable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "2",
                "-1, 2.5",
                "< 2",
                ">= 2",
                "[1..3]",
                "]1..3[",
                "(1..3]",
                "[1..3)",
                "not(2, 3)",
                "not(< 2)",
                "null",
                "not(null)",
                "< 1, null"
            })
    void theCheckReadsACellAsTheEngineDoes(String text) {
        FeelCell cell = FeelCell.parse(text, CustomVariables.Kind.NUMBER).orElseThrow();
        DmnDecision decision = ENGINE.parseDecision(
                "risk-class",
                new ByteArrayInputStream(table("amount", "double", text).getBytes(UTF_8)));
        for (Double amount : Arrays.asList(-1.0, 1.0, 2.0, 2.5, 3.0, null)) {
            assertThat(cell.matches(amount == null ? null : BigDecimal.valueOf(amount)))
                    .as("%s with %s", text, amount)
                    .isEqualTo(!ENGINE.evaluateDecisionTable(
                                    decision, Collections.<String, Object>singletonMap("amount", amount))
                            .isEmpty());
        }
    }

    private static String shipped(String file) {
        return new String(ShippedModels.files().get(file), UTF_8);
    }

    private static List<String> problems(Map<String, String> files) {
        SortedMap<String, byte[]> own = new TreeMap<>();
        files.forEach((name, text) -> own.put(name, text.getBytes(UTF_8)));
        List<ModelFault> faults = new RegionModels(ShippedModels.files(), own).faults();
        faults.forEach(it -> assertThat(it.message(Locale.ENGLISH)).doesNotContain("{0}"));
        return faults.stream().map(it -> it.severity() + " " + it.key()).toList();
    }
}
