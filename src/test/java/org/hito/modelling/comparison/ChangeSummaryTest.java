package org.hito.modelling.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.workflow.engine.ShippedModels;
import org.junit.jupiter.api.Test;

/**
 * Tests the summary of edits to processes and forms that the council reads before approving them, and the warnings that
 * their author gets.
 */
class ChangeSummaryTest {

    private static final String PHASE = "bpmn/creation/phase-strategy.bpmn";
    private static final String TABLE = "bpmn/creation/phase-readiness.dmn";
    private static final String FORM = "forms/council/verify-condition.form";
    private static final String REVIEW = """
            {name: 'Visar', nameEnglish: 'Endorse', instructions: 'Vise.', review: true, who: 'legal', limit: 7,
             condition: 'costo >='}""";
    private static final String COSTS = """
            {name: 'Costos', nameEnglish: 'Costs', instructions: 'Estime.', who: 'director',
             questions: [{label: 'Costo', labelEnglish: 'Cost', type: 'NUMBER', required: true}]}""";

    private final GuidedEditor editor = new GuidedEditor();
    private Map<String, byte[]> base = Map.of();

    @Test
    void eachGuidedChangeIsOneEntry() {
        editor.apply("step", PHASE, "UserTask_MapCluster", COSTS)
                .apply("step", PHASE, "UserTask_DefineVision", REVIEW)
                .apply("reassign", PHASE, "UserTask_WriteNarrative", "{who: 'secretary'}")
                .apply("remove", PHASE, "UserTask_IdentifyMarkets", "{}")
                .apply("question", FORM, "grounds", "{label: '¿Qué falta?', labelEnglish: 'What is left?'}")
                .apply("threshold", TABLE, "1-1", "{value: 5}")
                .createRequest(
                        "{name: 'Viaje', starters: ['professional'], who: 'director', review: 'ALWAYS', vote: 'ABOVE', voteLimit: 9}");

        assertThat(summary())
                .hasSize(7)
                .anySatisfy(it ->
                        assertThat(it).contains("ADDED Step “Costos”", "After “Trazar el mapa", "Question “Costo”"))
                .anySatisfy(it -> assertThat(it)
                        .contains("ADDED Step “Visar”", "if “Costo” is at least 7", "Devolver: “Definir la visión”"))
                .anySatisfy(it -> assertThat(it).contains("REMOVED Step “Identificar los mercados”"))
                .anySatisfy(
                        it -> assertThat(it).contains("CHANGED Question “¿Qué falta?”", "In English: What is left?"))
                .anySatisfy(it -> assertThat(it).contains("Threshold of 3 rules", "is at least 3 → is at least 5"))
                .anySatisfy(it -> assertThat(it)
                        .contains("ADDED Process “Viaje”", "Who may start it", "if “Valor” is more than 9")
                        .doesNotContain("Technical"));
    }

    @Test
    void aMovedOrRemovedStepIsOneEntry() {
        editor.apply("step", PHASE, "UserTask_MapCluster", COSTS).apply("step", PHASE, "UserTask_DefineVision", REVIEW);
        SortedMap<String, byte[]> start = editor.files();
        base = start;

        editor.apply("move", PHASE, "UserTask_Visar", "{after: 'UserTask_WriteNarrative'}");
        assertThat(summary())
                .singleElement()
                .asString()
                .contains("Step “Visar”", "After “Definir la visión” → After “Escribir la narrativa”");

        editor.reset(start).apply("move", PHASE, "UserTask_IdentifyMarkets", "{after: 'UserTask_WriteNarrative'}");
        assertThat(summary()).singleElement().asString().contains("Step “Identificar los mercados”", "Position");

        editor.reset(start).apply("remove", PHASE, "UserTask_Visar", "{}");
        assertThat(summary()).containsExactly("REMOVED Step “Visar”");
    }

    @Test
    void theEnglishLabelOfAnArrowIsNoEntryOfItsOwn() {
        String request = editor.createRequest(
                "{name: 'Viaje', starters: ['professional'], review: 'NEVER', vote: 'ABOVE', voteLimit: 9000}");
        base = editor.files();

        editor.apply("limit", request, "Flow_ToVote", "{value: 8000000}");

        assertThat(summary()).singleElement().asString().contains("is more than 8,000,000");
    }

    @Test
    void aStepAfterAReviewOrAJoinOfARequestIsOneEntry() {
        String request = editor.createRequest(
                "{name: 'Viaje', starters: ['professional'], who: 'director', review: 'ALWAYS', vote: 'ABOVE', voteLimit: 9}");
        SortedMap<String, byte[]> start = editor.files();
        base = start;

        editor.apply("step", request, "UserTask_Review", REVIEW);
        assertThat(summary()).singleElement().asString().contains("ADDED Step “Visar”");

        base = editor.files();
        editor.apply("remove", request, "UserTask_Visar", "{}");
        assertThat(summary()).containsExactly("REMOVED Step “Visar”");

        base = start;
        editor.reset(start).apply("step", request, "Gateway_AfterVote", COSTS);
        assertThat(summary()).singleElement().asString().contains("joins the others");
    }

    @Test
    void anArrowThatSkipsAStepIsNotHiddenBehindANewStep() {
        editor.apply("step", PHASE, "UserTask_MapCluster", COSTS);
        String model = new String(editor.files().get(PHASE), UTF_8);
        editor.files()
                .put(
                        PHASE,
                        model.replace("targetRef=\"UserTask_DefineVision\"", "targetRef=\"UserTask_WriteNarrative\"")
                                .getBytes(UTF_8));

        assertThat(summary()).hasSize(2).first().asString().contains("Continues with: “Escribir la narrativa”");
    }

    @Test
    void aRuleThatStillNamesItsOldNumberIsPointedOut() {
        editor.apply(
                "threshold",
                TABLE,
                "1-1",
                "{value: 5, rules: [{description: 'Al menos tres'}, {description: 'Menos de 5'}, {description: '3 o más'}]}");

        assertThat(warnings(Map.of(), Map.of()))
                .satisfiesExactly(
                        it -> assertThat(it).contains("Al menos tres"),
                        it -> assertThat(it).contains("3 o más"));
    }

    @Test
    void englishThatDidNotFollowItsSpanishIsPointedOut() {
        editor.apply("question", FORM, "grounds", "{label: '¿Quién responde?'}");
        String key = "council.verify-condition.grounds";

        assertThat(warnings(Map.of(key, "Old"), Map.of(key, "Old")))
                .singleElement()
                .asString()
                .contains("¿Quién responde?", "still");
        assertThat(warnings(Map.of(key, "Old"), Map.of()))
                .singleElement()
                .asString()
                .contains("no English");
        assertThat(warnings(Map.of(key, "Old"), Map.of(key, "New"))).isEmpty();
    }

    private List<String> warnings(Map<String, String> before, Map<String, String> after) {
        return new OutdatedTexts(files(base), files(editor.files()), before::get, after::get)
                .warnings(files(editor.files()).changesSince(files(base))).stream()
                        .map(ReleaseWarning::message)
                        .toList();
    }

    private List<String> summary() {
        ReleaseFileSet before = files(base);
        ReleaseFileSet after = files(editor.files());
        return new ChangeSummary(before, after, after.changesSince(before))
                .files().stream()
                        .flatMap(it -> ReleaseFileSetTest.lines(it).stream())
                        .toList();
    }

    private static ReleaseFileSet files(Map<String, byte[]> own) {
        Map<String, byte[]> all = ShippedModels.files();
        all.putAll(own);
        return new ReleaseFileSet(all, ReleaseFileSetTest.wording(Locale.ENGLISH));
    }
}
