package org.hito.workflow.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.json;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.CarriedList;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.RowIds;
import org.hito.form.SourceValues;
import org.hito.form.TestForms;
import org.hito.workflow.draft.SourceMerge.Decision;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A chamber's own form follows its source. A row is written as its id, name, axis and note, with slashes between them. */
class SourceMergeTest {

    private static final UUID ANA = UUID.randomUUID();

    private FormSchema schema;
    private ObjectNode answers;
    private SourceValues seen;
    private List<SourceChange> changes;

    @Test
    void aChangedCellFollowsAndTypedCellsStay() {
        start("", "1/Feria/A", "2/Mesa/A");
        write("1/Muestra/A/urgente", "2/Mesa/A");

        follow("1/Feria/B", "2/Taller/B");

        assertThat(rows()).containsExactly("1/Muestra/B/urgente", "2/Taller/B/");
        assertThat(questions()).isEmpty();
    }

    @Test
    void aCellThatBothChangedIsAskedAboutUntilItIsDecided() {
        start("", "1/Feria/A");
        write("1/Muestra/A");

        follow("1/Rueda/B");
        follow("1/Rueda/B");
        assertThat(rows()).containsExactly("1/Muestra/B/");
        assertThat(questions()).containsExactly("CONTESTED Muestra");

        decide(Decision.KEEP, "1/Rueda/B");
        follow("1/Rueda/B");
        assertThat(questions()).isEmpty();

        decide(Decision.FOLLOW, "1/Misión/B");
        assertThat(rows()).containsExactly("1/Misión/B/");
    }

    @Test
    void anUntouchedRowLeavesAndReturnsWithItsSource() {
        start("", "1/Feria/A", "2/Mesa/A");

        follow("2/Mesa/A");
        follow("2/Mesa/A");
        assertThat(rows()).containsExactly("2/Mesa/A/");
        assertThat(changes).extracting(it -> it.kind() + " " + it.name()).containsExactly("LEFT Feria");

        follow("1/Feria/B", "2/Mesa/A");
        assertThat(rows()).containsExactly("1/Feria/B/", "2/Mesa/A/");
    }

    @Test
    void anEditedRowThatItsSourceLostMustBeKeptOrRemoved() {
        start("", "1/Feria/A");
        write("1/Feria/A/urgente", "9/Propia/A");

        follow();
        follow();
        assertThat(rows()).containsExactly("1/Feria/A/urgente", "9/Propia/A/");
        assertThat(questions()).containsExactly("ORPHANED Feria");

        SourceValues undecided = seen;
        decide(Decision.KEEP);
        follow();
        assertThat(rows()).hasSize(2);
        assertThat(changes).isEmpty();

        seen = undecided;
        decide(Decision.FOLLOW);
        assertThat(rows()).containsExactly("9/Propia/A/");
    }

    @Test
    void aKeptRowDoesNotTakeTheWordingOfASecondSource() {
        start("", "1/Muestra/A");
        write("1/Muestra/A/urgente");
        CarriedList list = CarriedList.of(schema.lists().get(0)).orElseThrow();
        List<CarriedList.Row> found = list.rows(List.of(
                new CarriedList.SourceRows("first.rows", parse("2/Mesa/A"), false),
                new CarriedList.SourceRows("second.rows", parse("1/Feria/B"), false)));
        FormSources now = new FormSources(Map.of("rows", new FormSources.Rows(list, found)), Map.of(), seen, it -> it);

        SourceMerge kept = SourceMerge.of(schema, answers, now, it -> Decision.KEEP);
        answers = SourceMerge.of(schema, kept.answers(), kept.sources(), it -> Decision.FOLLOW)
                .answers();

        assertThat(rows()).containsExactly("2/Mesa/A/", "1/Muestra/A/urgente");
    }

    @Test
    void aKeptRowIsNotAskedAboutAgainWhenAnotherDraftDropsIt() {
        start("", "1/Feria/A");
        write("1/Feria/A/urgente");
        CarriedList list = CarriedList.of(schema.lists().get(0)).orElseThrow();
        List<CarriedList.Row> found =
                list.rows(List.of(new CarriedList.SourceRows("second.rows", parse("1/Feria/A"), true)));
        FormSources now = new FormSources(Map.of("rows", new FormSources.Rows(list, found)), Map.of(), seen, it -> it);
        SourceMerge kept = SourceMerge.of(schema, answers, now, it -> Decision.KEEP);
        answers = kept.answers();
        seen = kept.sources().seen();

        follow();

        assertThat(rows()).containsExactly("1/Feria/A/urgente");
        assertThat(questions()).isEmpty();
    }

    @Test
    void anEditedRowKeepsTheValuesOfASourceThatLostItWhileAnotherHasIt() {
        start("", "1/Feria/A", "2/Mesa/A", "3/Rueda/A");
        write("1/Feria/A/urgente", "2/Mesa/A", "3/Rueda/A");
        CarriedList list = new CarriedList(
                schema.lists().get(0), List.of("first.rows", "second.rows"), CarriedList.Mode.ALL, Optional.empty());
        ArrayNode names = parse("1/Feria/A", "2/Mesa/A", "3/Rueda/A");
        names.forEach(it -> ((ObjectNode) it).remove("axis"));
        List<CarriedList.Row> found = list.rows(List.of(
                new CarriedList.SourceRows("first.rows", names, false),
                new CarriedList.SourceRows("second.rows", parse("3/Rueda/B"), false)));
        FormSources now = new FormSources(Map.of("rows", new FormSources.Rows(list, found)), Map.of(), seen, it -> it);

        SourceMerge merged = SourceMerge.of(schema, answers, now, it -> Decision.OPEN);
        answers = merged.answers();

        assertThat(rows()).containsExactly("1/Feria/A/urgente", "2/Mesa//", "3/Rueda/B/");
        assertThat(merged.changes())
                .filteredOn(it -> it.name().equals("Rueda"))
                .map(SourceChange::source)
                .containsExactly("second.rows");
    }

    @Test
    void anOrderedDraftStaysAsItIsWhenTheRowThatWasMovedLeaves() {
        start("", "1/Feria/A", "2/Mesa/A", "3/Rueda/A");
        write("2/Mesa/A", "1/Feria/A", "3/Rueda/A");
        follow("3/Rueda/A", "1/Feria/A", "2/Mesa/A");

        write("1/Feria/A", "3/Rueda/A");
        follow("3/Rueda/A", "1/Feria/A", "2/Mesa/A");

        assertThat(rows()).containsExactly("1/Feria/A/", "3/Rueda/A/");
    }

    @Test
    void aNewRowTakesItsPlaceAndOneThatWasRemovedOnPurposeStaysAway() {
        start(",'fromRows':'all'", "1/Feria/A", "2/Mesa/A");
        write("2/Mesa/A", "9/Propia/A");

        follow("3/Antes/A", "1/Feria/B", "2/Mesa/A", "4/Después/A");

        assertThat(rows()).containsExactly("3/Antes/A/", "2/Mesa/A/", "4/Después/A/", "9/Propia/A/");
    }

    @Test
    void aTickedRowFollowsAndNewOnesAreOnlyOffered() {
        start(",'fromRows':'ticked'", "1/Feria/A", "2/Mesa/A");
        write("2/Mesa/A", "9/feria/");
        follow("1/Feria/A", "2/Mesa/A");

        follow("2/Taller/A", "3/Nueva/A");

        assertThat(rows()).containsExactly("2/Taller/A/", "9/feria//");
        assertThat(questions()).containsExactly("ORPHANED feria");
    }

    @Test
    void theOrderFollowsUntilSomebodyOrdersTheDraft() {
        start("", "1/Feria/A", "2/Mesa/A");
        follow("2/Mesa/A", "1/Feria/A");
        assertThat(rows()).containsExactly("2/Mesa/A/", "1/Feria/A/");

        write("1/Feria/A", "2/Mesa/A");
        follow("1/Feria/A", "2/Mesa/A");
        follow("3/Nueva/A", "2/Mesa/A", "1/Feria/A");

        assertThat(rows()).containsExactly("1/Feria/A/", "2/Mesa/A/", "3/Nueva/A/");
    }

    @Test
    void aSourceRowWithAnotherIdIsRecognisedByItsName() {
        start("", "1/Feria/A");
        write("1/Muestra/A");

        follow("7/Feria/B");

        assertThat(rows()).containsExactly("1/Muestra/B/");
    }

    @Test
    void withoutStoredValuesDifferingRowsAreMarkedAndNothingIsOverwritten() {
        start("", "1/Feria/A", "2/Mesa/A", "3/Igual/A");
        seen = SourceValues.UNKNOWN;

        follow("1/Feria/B", "3/Igual/A", "4/Nueva/A");
        follow("1/Feria/B", "3/Igual/B", "4/Nueva/A");

        assertThat(rows()).containsExactly("1/Feria/A/", "2/Mesa/A/", "3/Igual/B/");
        assertThat(questions()).containsExactlyInAnyOrder("CONTESTED Feria", "ORPHANED Mesa");
        assertThat(changes).extracting(it -> it.kind() + " " + it.name()).contains("OFFERED Nueva");
    }

    @Test
    void submittedAnswersDifferOnlyByLaterChanges() {
        start("", "1/Feria/A", "2/Mesa/A");
        String[] source = {"1/Feria/B", "3/Nueva/A"};

        seen = SourceMerge.settled(schema, answers, sources(source));
        follow(source);

        assertThat(changes).isEmpty();
        assertThat(rows()).containsExactly("1/Feria/A/", "2/Mesa/A/");
    }

    @Test
    void theAnswersInAListOfFixedLengthStayWithTheirRows() {
        schema = form("", "'allowAddRemove':false,'defaultRepetitions':2,");
        seen = sources("1/Feria/A", "2/Mesa/A").justTaken().seen();
        answers = json("{'rows':[{'name':'Feria','axis':'A','note':'una'},{'name':'Mesa','axis':'A','note':'otra'}]}");

        follow("2/Mesa/B", "3/Nueva/A");

        assertThat(rows()).containsExactly("/Mesa/B/otra", "/Nueva/A/");
        assertThat(changes.get(0).own().toString()).contains("una");
    }

    @Test
    void aSingleAnswerFollowsOnlyIfItIsUntouched() {
        schema = TestForms.form(
                "{'type':'number','key':'jobs','label':'Empleos','properties':{'from':'first.jobs'}}",
                "{'type':'number','key':'year','label':'Año','properties':{'from':'first.year'}}");
        ObjectNode before = json("{'jobs':10,'year':2020}");
        ObjectNode now = json("{'jobs':12,'year':2021}");
        FormSources sources = new FormSources(
                Map.of(),
                Map.of("jobs", now.get("jobs"), "year", now.get("year")),
                new SourceValues(Map.of(), Map.of("jobs", before.get("jobs"), "year", before.get("year")), Set.of()),
                it -> it);

        assertThat(SourceMerge.of(schema, json("{'jobs':10,'year':2019}"), sources, it -> Decision.OPEN)
                        .answers())
                .isEqualTo(json("{'jobs':12,'year':2019}"));
    }

    @Test
    void aRowThatAnOpenPageEditsIsAskedAboutAlthoughNoDraftKnewIt() {
        start("", "1/Feria/A", "2/Mesa/A");
        ObjectNode none = json("{}");
        PageState page = PageState.opening(Draft.of(schema, none, answers).following(sources("1/Feria/A", "2/Mesa/A")));
        Draft now = Draft.of(schema, none, none).following(sources().justTaken());
        write("1/Feria/A/urgente", "2/Mesa/A", "9/Propia/A");

        Merged merged = new DraftInput(Draft.of(schema, none, answers), page, false).mergeInto(now, ANA);

        assertThat(page.origins()).isEqualTo(Set.of("1", "2"));
        assertThat(merged.draft().answers().findValuesAsString("name")).containsExactly("Feria", "Propia");
        assertThat(merged.draft().sourceQuestions())
                .extracting(SourceChange::name)
                .containsExactly("Feria");
    }

    private void start(String mode, String... source) {
        schema = form(mode, "");
        seen = sources(source).justTaken().seen();
        write(source);
    }

    private static FormSchema form(String mode, String rule) {
        return TestForms.form("{'type':'dynamiclist','path':'rows','label':'Filas','isRepeating':true,"
                + (rule.isEmpty() ? "'allowAddRemove':true,'defaultRepetitions':1," : rule)
                + "'properties':{'from':'first.rows'" + mode + "},'components':["
                + "{'type':'textfield','key':'name','label':'Nombre','properties':{'from':'name'}},"
                + "{'type':'textfield','key':'axis','label':'Eje','properties':{'from':'axis'}},"
                + "{'type':'textfield','key':'note','label':'Nota'}]}");
    }

    private void write(String... rows) {
        answers = json("{}").set("rows", parse(rows));
    }

    private void follow(String... source) {
        decide(Decision.OPEN, source);
    }

    /** Also takes the source values through their stored form. */
    private void decide(Decision decision, String... source) {
        Draft draft = Draft.of(schema, json("{}"), answers).following(sources(source), Set.of(), it -> decision);
        answers = draft.answers();
        changes = draft.sourceChanges();
        seen = Draft.sourceValues(draft.mergeState());
    }

    private FormSources sources(String... rows) {
        CarriedList list = CarriedList.of(schema.lists().get(0)).orElseThrow();
        List<CarriedList.Row> found = list.rows(List.of(new CarriedList.SourceRows("first.rows", parse(rows), false)));
        return new FormSources(
                Map.of("rows", new FormSources.Rows(list, found)),
                Map.of(),
                seen == null ? SourceValues.UNKNOWN : seen,
                it -> it);
    }

    private static ArrayNode parse(String... rows) {
        ArrayNode parsed = json("{}").arrayNode();
        for (String row : rows) {
            String[] cells = (row + "/").split("/", -1);
            parsed.addObject()
                    .put(RowIds.KEY, cells[0])
                    .put("name", cells[1])
                    .put("axis", cells[2])
                    .put("note", cells[3]);
        }
        return parsed;
    }

    private List<String> rows() {
        return answers.path("rows")
                .valueStream()
                .map(row -> Stream.of(RowIds.KEY, "name", "axis", "note")
                        .map(it -> row.path(it).asString(""))
                        .collect(Collectors.joining("/")))
                .toList();
    }

    private List<String> questions() {
        return changes.stream()
                .filter(SourceChange::isQuestion)
                .map(it -> it.kind() + " " + it.name())
                .toList();
    }
}
