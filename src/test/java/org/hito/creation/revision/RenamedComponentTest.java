package org.hito.creation.revision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.council.comparison.ValueDifference;
import org.hito.council.rule.Vote;
import org.hito.creation.dossier.DossierComparison;
import org.hito.creation.dossier.DossierRemarks;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.ReplacedAnswer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that a renamed component of the map is one change wherever answers are compared, although connections name it. */
@HitoTest
@AtDepth(Depth.CI)
class RenamedComponentTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String MAP = "map-cluster";
    private static final String OLD = "Fincas";
    private static final String NEW = "Cultivadores";

    @Autowired
    CreationFixture fixture;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    FormEntries entries;

    @Autowired
    AnswerDifferences differences;

    @Autowired
    FrozenDossiers dossiers;

    @Autowired
    DossierRemarks remarks;

    @Test
    void inARevisionAndInItsNextSubmission() {
        RevisionClient client = mapped();
        fixture.completeAllSteps(client.stage());
        client.council(Vote.APPROVE);
        String revision = client.open(MAP);

        client.steps().draft(MAP, map(NEW, "Bancos"));
        client.submit(revision);

        assertThat(client.read(revision + "/submissions/1").at("/steps/0/changes"))
                .extracting(
                        it -> it.path("before").asString(),
                        it -> it.path("after").asString())
                .containsExactly(tuple("Componente: " + OLD, "Componente: " + NEW));

        client.council(Vote.RETURN);
        client.steps().draft(MAP, map("Productores", "Bancos"));
        client.submit(revision);

        assertThat(client.api().page(fixture.chair(client.stage()), client.round(revision)))
                .contains("Componentes › Productores")
                .doesNotContain("Conexiones ›", "Componentes › " + NEW);
    }

    @Test
    void inAResubmittedDossierWhereAChangedConnectionStillShows() {
        RevisionClient client = mapped();
        fixture.completeAllSteps(client.stage());
        FrozenDossier first =
                dossiers.find(client.stage().initiative(), Phase.STRATEGY, 1).orElseThrow();
        JsonNode second = JSON.readTree(first.content());
        ((ObjectNode) DossierComparison.steps(second).get(MAP).path("data")).setAll(json(map(NEW, "Viveros")));

        DossierComparison comparison = remarks.compare(first, second);

        assertThat(comparison.after(Set.of()).changesSince(comparison.before(Set.of())))
                .extracting(ValueDifference::before, ValueDifference::after)
                .containsExactly(tuple("Componente: " + OLD, "Componente: " + NEW), tuple("A: Bancos", "A: Viveros"));
        assertThat(comparison.after(Set.of()).figuresChangedSince(comparison.before(Set.of())))
                .isEmpty();
    }

    @Test
    void inACorrectionAndSinceAReview() {
        RevisionClient client = mapped();
        FormEntry entry =
                entries.newestAbout(client.stage().initiative().toString(), MAP).orElseThrow();
        ObjectNode renamed = entry.data().deepCopy().setAll(json(map(NEW, "Bancos")));

        client.post(200, client.home() + "/dossier/" + MAP + "/correction", Map.of("data", renamed));

        assertThat(correctedRows(client)).containsExactly(List.of("Componentes › " + NEW));
        List<ReplacedAnswer> replaced = Stream.of("components", "links")
                .map(it -> new ReplacedAnswer(
                        entry.deployment(),
                        MAP,
                        it,
                        entry.data().path(it),
                        renamed.path(it),
                        entry.author(),
                        entry.at()))
                .toList();
        assertThat(differences.of(client.stage().initiative(), replaced))
                .singleElement()
                .satisfies(it -> assertThat(it.line()).contains(OLD, NEW).doesNotContain("Viveros"));
    }

    @Test
    void eachCorrectionShowsARemovedAddedOrChangedRowAsOneChange() {
        RevisionClient client = mapped();

        correct(
                client,
                it -> it.withArray("components")
                        .insert(0, component(it, 0).deepCopy().put("name", "Ferias")));
        correct(client, it -> component(it, 2).put("quantity", 9));
        correct(client, it -> it.withArray("components").remove(0));
        correct(client, it -> it.withArray("links").remove(1));
        correct(client, it -> it.withArray("links").add(it.withArray("links").remove(0)));

        List<List<String>> rows = correctedRows(client);
        assertThat(rows.subList(0, 4))
                .containsExactly(
                        List.of("Componentes › Ferias"),
                        List.of("Componentes › Viveros"),
                        List.of("Componentes › Ferias"),
                        List.of("Conexiones › " + OLD + " (2)"));
        assertThat(rows.get(4)).isEmpty();
        assertThat(corrections(client).get(3)).contains("A: Tostadoras").doesNotContain("A: Bancos");
        assertThat(corrections(client).get(4)).contains("Solo cambió el orden");
    }

    private static ObjectNode component(ObjectNode map, int index) {
        return map.path("components").get(index).asObject();
    }

    private void correct(RevisionClient client, Consumer<ObjectNode> change) {
        ObjectNode data = entries.newestAbout(client.stage().initiative().toString(), MAP)
                .orElseThrow()
                .data();
        change.accept(data);
        client.post(200, client.home() + "/dossier/" + MAP + "/correction", Map.of("data", data));
    }

    /** The pages of the corrections, oldest first. */
    private static List<String> corrections(RevisionClient client) {
        return client.api()
                .get(client.stage().director(), "/api" + client.home() + "/history?kind=task&limit=200")
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().equals("task.corrected"))
                .map(it ->
                        client.page(client.home() + "/history/" + it.path("seq").asInt()))
                .toList();
    }

    private static List<List<String>> correctedRows(RevisionClient client) {
        Pattern row = Pattern.compile("<th scope=\"row\">((?:Componentes|Conexiones)[^<]*)<");
        return corrections(client).stream()
                .map(page -> row.matcher(page).results().map(it -> it.group(1)).toList())
                .toList();
    }

    /** An initiative in phase II, whose map was just completed. */
    private RevisionClient mapped() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, MAP);
        fixture.workOn(stage, MAP, it -> it.setAll(json(map(OLD, "Bancos"))));
        return new RevisionClient(new Api(mvc, as), fixture, stage);
    }

    /** @param target where the last connection ends */
    private static Map<String, Object> map(String name, String target) {
        return Map.of(
                "components",
                Stream.of(name, "Viveros", "Bancos", "Tostadoras")
                        .map(it ->
                                Map.of("name", it, "role", "INPUT", "state", "AS_IS", "presence", "LOW", "quantity", 7))
                        .toList(),
                "links",
                List.of(link("Viveros", name), link(name, "Tostadoras"), link("Bancos", name), link(name, target)));
    }

    private static Map<String, Object> link(String from, String to) {
        return Map.of("from", from, "to", to, "strength", "LOW", "critical", false);
    }

    private static ObjectNode json(Map<String, Object> answers) {
        return JSON.valueToTree(answers);
    }
}
