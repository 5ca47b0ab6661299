package org.hito.workflow.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hito.command.FormVersion;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import org.hito.form.TestForms;
import org.hito.workflow.draft.Conflict.Choice;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class DraftMergeTest {

    private static final FormSchema FORM = TestForms.form(
            "{'type':'textarea','key':'text','label':'Texto'}",
            "{'type':'textfield','key':'place','label':'Lugar','defaultValue':'Sede'}",
            "{'type':'checkbox','key':'study','label':'Hay estudio'}",
            "{'type':'textarea','key':'background','label':'Historia','conditional':{'hide':'=study'}}",
            "{'type':'checklist','key':'tags','label':'Temas','values':"
                    + "[{'value':'A','label':'A'},{'value':'B','label':'B'},{'value':'C','label':'C'}]}",
            "{'type':'group','path':'contact','label':'Contacto','components':["
                    + "{'type':'textfield','key':'name','label':'Nombre'},"
                    + "{'type':'textfield','key':'city','label':'Ciudad'}]}",
            "{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,'components':["
                    + "{'type':'textfield','key':'name','label':'Nombre'},"
                    + "{'type':'textfield','key':'note','label':'Nota'}]}",
            "{'type':'textfield','key':'best','label':'La mejor','properties':{'oneOf':'rows.name'}}");
    private static final UUID ANA = new UUID(0, 1);
    private static final UUID LUIS = new UUID(0, 2);

    private ObjectNode initial = json("{}");
    private @Nullable Draft stored;

    @Test
    void changesToDifferentFieldsAreAllKeptAndReportedOnce() {
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);

        assertThat(ana.save(it -> it.put("text", "Hipótesis")).needsReview()).isFalse();
        ana.save(it -> it.putObject("contact").put("name", "Marta"));
        Merged later = luis.save(it -> it.putObject("contact").put("city", "Cali"));

        assertThat(data()).isEqualTo(json("{'contact':{'city':'Cali','name':'Marta'},'text':'Hipótesis'}"));
        assertThat(later.unseen())
                .extracting(it -> it.field().key() + " " + it.author().person())
                .containsExactly("text " + ANA, "name " + ANA);
        assertThat(new Page(LUIS).save(it -> {}).needsReview()).isFalse();
    }

    @Test
    void aDefaultThatAPageOnlyShowedOverwritesNothing() {
        Page ana = new Page(ANA);
        new Page(LUIS).save(it -> it.put("place", "Auditorio"));

        Merged merged = ana.save(it -> it.put("place", "Sede").put("text", "x"));

        assertThat(data().path("place").asString()).isEqualTo("Auditorio");
        assertThat(merged.draft().hasConflicts()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"CURRENT,de Luis", "OTHER,de Ana", "BOTH,de Luis||de Ana"})
    void bothTextsOfAConflictStayUntilSomebodyChooses(Choice choice, String result) {
        Page luis = new Page(LUIS);
        new Page(ANA).save(it -> it.put("text", "de Ana"));
        luis.save(it -> it.put("text", "de Lu"));
        luis.save(it -> it.put("text", "de Luis"));

        assertThat(conflicts()).isEqualTo("de Ana");
        Merged chosen = new Page(ANA).choosing(choice).save(it -> {});

        assertThat(data().path("text").asString()).isEqualTo(result.replace('|', '\n'));
        assertThat(chosen.hasNews()).isFalse();
        assertThat(chosen.needsReview()).isEqualTo(choice != Choice.CURRENT);
    }

    @Test
    void twoPeopleWhoGoOnTypingKeepOneTextEach() {
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);
        for (String typed : new String[] {"1", "12", "123"}) {
            ana.save(it -> it.put("text", "Ana " + typed));
            luis.save(it -> it.put("text", "Luis " + typed));
        }

        assertThat(data().path("text").asString()).isEqualTo("Luis 123");
        assertThat(conflicts()).isEqualTo("Ana 123");
    }

    @Test
    void choosingTwoOfThreeVersionsKeepsBothChosen() {
        Page luis = new Page(LUIS);
        Page third = new Page(ANA);
        new Page(ANA).save(it -> it.put("text", "uno"));
        luis.save(it -> it.put("text", "dos"));
        third.save(it -> it.put("text", "tres"));

        new Page(LUIS).choosing(Choice.OTHER).save(it -> {});

        assertThat(data().path("text").asString()).isEqualTo("uno");
        assertThat(conflicts()).isEqualTo("dos");
    }

    @Test
    void aChoiceDoesNotApplyToATextThatItsPageHasNotShown() {
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);
        ana.save(it -> it.put("text", "de Ana"));
        luis.save(it -> it.put("text", "de Luis"));
        Page choosing = new Page(ANA).choosing(Choice.OTHER);
        luis.save(it -> it.put("text", "de Luis, con más"));

        choosing.save(it -> {});

        assertThat(data().path("text").asString()).isEqualTo("de Luis, con más");
        assertThat(conflicts()).isEqualTo("de Ana");
    }

    @Test
    void aPageHasNoConflictWithItselfAfterALostResponse() {
        Page ana = new Page(ANA);
        ana.send(it -> it.put("text", "uno").putArray("rows").add(row("a")));

        Merged merged = ana.save(it -> it.put("text", "uno dos").putArray("rows"));

        assertThat(merged.needsReview()).isFalse();
        assertThat(data()).isEqualTo(json("{'text':'uno dos','rows':[]}"));
    }

    @Test
    void aDelayedRequestDoesNotUndoALaterOne() {
        Page ana = new Page(ANA);
        ana.revision = 5;
        ana.send(it -> it.put("text", "uno dos"));
        ana.revision = 1;

        ana.send(it -> it.put("text", "uno"));

        assertThat(data().path("text").asString()).isEqualTo("uno dos");
    }

    /** Both start from the rows a and b. A capital letter is that row after an edit. */
    @ParameterizedTest
    @CsvSource({"abc,abd,abcd", "Ab,aB,AB", "b,abd,bd", "b,Ab,Ab", "Ab,b,Ab", "b,a,''", "ab,cab,cab", "a,abc,ac"})
    void rowsAreAddedChangedAndRemovedOneByOne(String first, String second, String merged) {
        new Page(ANA).save(it -> it.set("rows", rows("ab")));
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);

        ana.save(it -> it.set("rows", rows(first)));
        luis.save(it -> it.set("rows", rows(second)));

        assertThat(data().path("rows").valueStream().map(it -> it.path("name").asString()))
                .containsExactly(merged.chars().mapToObj(Character::toString).toArray(String[]::new));
        assertThat(conflicts()).isEmpty();
    }

    @Test
    void aRowIsCreditedToItsWriterWhoeverChangedTheListLast() {
        Page luis = new Page(LUIS);
        new Page(ANA).save(it -> it.set("rows", rows("a")));
        luis.save(it -> it.set("rows", rows("b")));

        assertThat(luis.save(it -> it.set("rows", rows("bc"))).unseen())
                .extracting(it -> it.kind() + " " + it.author().person())
                .containsExactly("ROWS_ADDED " + ANA);
    }

    @Test
    void aRowThatTwoPeopleWroteIsCreditedToBoth() {
        Page reader = new Page(new UUID(0, 3));
        new Page(ANA).save(it -> it.set("rows", rows("a")));
        new Page(LUIS).save(it -> ((ObjectNode) it.at("/rows/0")).put("note", "de Luis"));

        assertThat(reader.save(it -> {}).unseen())
                .extracting(it -> it.kind() + " " + it.author().person())
                .containsExactly("ROWS_ADDED " + ANA, "ROWS_ADDED " + LUIS);
    }

    @Test
    void twoFieldsOfOneRowAreBothKeptAfterTheRowHasMoved() {
        initial = json("{'rows':[{'name':'a'},{'name':'b'}]}");
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);

        ana.save(it -> ((ObjectNode) it.path("rows").get(1)).put("name", "Café"));
        ana.save(it -> ((ArrayNode) it.path("rows")).remove(0));
        luis.save(it -> ((ObjectNode) it.path("rows").get(1)).put("note", "Tostado"));

        assertThat(data()).isEqualTo(json("{'rows':[{'name':'Café','note':'Tostado'}]}"));
    }

    @Test
    void rowsOfADraftThatWasReplacedAsAWholeMatchByTheirText() {
        new Page(ANA).save(it -> it.set("rows", rows("ab")));
        Page ana = new Page(ANA);
        stored = Draft.read(FORM, initial, json("{'rows':[{'name':'b','note':'nueva'},{'name':' a '}]}"), null, LUIS);

        ana.save(it -> ((ObjectNode) it.path("rows").get(0)).put("note", "mía"));

        assertThat(data()).isEqualTo(json("{'rows':[{'name':'b','note':'nueva'},{'name':'a','note':'mía'}]}"));
    }

    @Test
    void choicesAreTickedAndUntickedOneByOne() {
        initial = json("{'tags':['A']}");
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);

        ana.save(it -> it.putArray("tags").add("B"));
        luis.save(it -> it.putArray("tags").add("A").add("C"));
        luis.save(it -> it.put("text", "x"));

        assertThat(data().path("tags").toString()).isEqualTo("[\"B\",\"C\"]");
    }

    @Test
    void anAnswerThatAColleagueHidesUnseenIsKept() {
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);
        ana.save(it -> it.put("background", "Una página entera"));

        assertThat(luis.save(it -> it.put("study", true)).needsReview()).isTrue();
        assertThat(data().has("background")).isFalse();
        assertThat(conflicts()).isEqualTo("Una página entera");

        new Page(LUIS).choosing(Choice.OTHER).save(it -> it.put("study", false));
        assertThat(data().path("background").asString()).isEqualTo("Una página entera");
    }

    @Test
    void rowIdsAreStoredBesideTheAnswers() {
        new Page(ANA).save(it -> it.set("rows", rows("a")));

        assertThat(data().toString()).doesNotContain(RowIds.KEY);
        assertThat(RowIds.of(draft().answers().path("rows").get(0))).isEqualTo(RowIds.of(row("a")));
    }

    @Test
    void movedRowsKeepAColleaguesChangesAndAreShownToHim() {
        new Page(ANA).save(it -> it.set("rows", rows("abc")));
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);

        luis.save(it -> it.set("rows", rows("abcd")));
        ana.save(it -> it.set("rows", rows("cab")));
        Merged later = luis.save(it -> it.set("rows", rows("aBcd")));

        assertThat(data().path("rows").findValuesAsString("name")).containsExactly("c", "a", "B", "d");
        assertThat(later.unseen())
                .extracting(it -> it.kind() + " " + it.author().person())
                .containsExactly("ROWS_MOVED " + ANA);
    }

    @Test
    void aMoveCanBeTakenBackAfterALostResponse() {
        new Page(ANA).save(it -> it.set("rows", rows("abc")));
        Page ana = new Page(ANA);

        ana.send(it -> it.set("rows", rows("bac")));

        assertThat(ana.save(it -> it.set("rows", rows("abc"))).needsReview()).isFalse();
        assertThat(data().path("rows").findValuesAsString("name")).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReferenceFollowsTheRowThatAColleagueRenames(boolean renamedFirst) {
        new Page(ANA).save(it -> it.set("rows", rows("ab")));
        Page ana = new Page(ANA);
        Page luis = new Page(LUIS);
        Runnable rename = () -> ana.save(it -> ((ObjectNode) it.at("/rows/1")).put("name", "Tostado"));
        Runnable refer = () -> luis.save(it -> it.put("best", "b"));

        (renamedFirst ? List.of(rename, refer, refer) : List.of(refer, rename, refer)).forEach(Runnable::run);

        assertThat(data().path("best").asString()).isEqualTo("Tostado");
    }

    private Draft draft() {
        return stored == null ? Draft.of(FORM, initial, initial) : stored;
    }

    private ObjectNode data() {
        return draft().data();
    }

    private String conflicts() {
        return draft().conflicts().stream().map(it -> it.value().asString()).collect(Collectors.joining("|"));
    }

    private static ArrayNode rows(String letters) {
        ArrayNode rows = json("{}").arrayNode();
        letters.chars().forEach(it -> rows.add(row(Character.toString(it))));
        return rows;
    }

    private static ObjectNode row(String letter) {
        return json("{}")
                .put("name", letter)
                .put(RowIds.KEY, "%012x".formatted(Character.toLowerCase(letter.codePointAt(0))));
    }

    /** An open page, which shows the draft as it was when the page was opened. */
    private final class Page {
        private final UUID person;
        private final ObjectNode answers = draft().answers();
        private final String id = UUID.randomUUID().toString();
        private final Map<String, Choice> choices = new HashMap<>();
        private FormVersion base = draft().version();
        private long revision;

        Page(UUID person) {
            this.person = person;
        }

        Page choosing(Choice choice) {
            draft().conflicts().forEach(it -> choices.put(it.id(), choice));
            return this;
        }

        Merged save(Consumer<ObjectNode> change) {
            Merged merged = send(change);
            base = merged.nextBase();
            return merged;
        }

        /** Saves without receiving the response. */
        Merged send(Consumer<ObjectNode> change) {
            change.accept(answers);
            PageState state = new PageState(id, ++revision, base, choices, Set.of());
            Merged merged = DraftMerge.of(Draft.of(FORM, initial, answers), stored, state, person);
            stored = Draft.read(
                    FORM, initial, merged.draft().data(), merged.draft().mergeState(), person);
            return merged;
        }
    }
}
