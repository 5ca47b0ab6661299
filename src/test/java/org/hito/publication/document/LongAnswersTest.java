package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.form.HandleTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** A team fills every prose answer of the four phases to its limit. No later step refuses it, and readers get all of it. */
@HitoTest
@AtDepth(Depth.CI)
class LongAnswersTest {

    private static final int LIMIT = 10_000;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    CreationFixture creation;

    @Autowired
    HandleTask handle;

    @Test
    void theLongestAnswersReachTheDossiersAndTheDocumentWhole() throws IOException {
        CreationFixture.Stage stage = creation.registered(data -> data.put("opportunity", prose("opportunity")));
        for (Phase phase : Phase.values()) {
            List<String> written = new ArrayList<>();
            while (!creation.open(stage).isEmpty()) {
                TaskView task = creation.open(stage).get(0);
                creation.work(stage, task, data -> written.addAll(lengthen(task, data)));
            }
            String home = "/initiatives/" + stage.initiative();
            assertThat(written).hasSizeGreaterThan(3);
            assertThat(page(stage, home + "/dossier?phase=" + phase.name())).contains(written);
            creation.council(stage, Vote.APPROVE);
        }

        List<String> formats = new DocumentReader(mvc, as, stage.director(), stage.initiative()).formats("");
        assertThat(formats)
                .hasSize(3)
                .allSatisfy(text -> assertThat(List.of(
                                "opportunity",
                                "hypothesis",
                                "whyHere",
                                "asIs",
                                "shouldBe",
                                "vision",
                                "meaning",
                                "narrative"))
                        .allSatisfy(key -> assertThat(text.split("Frase" + key, -1))
                                .as(key)
                                .hasSizeGreaterThanOrEqualTo(prose(key).split("Frase" + key, -1).length))
                        .allSatisfy(key -> assertThat(text).contains(ending(key))));
    }

    @Test
    void thePublicPageStartsWithAsMuchOfTheOpportunityAsItTakes() {
        CreationFixture.Stage stage = creation.registered(data -> data.put("opportunity", prose("opportunity")));

        assertThat(page(stage, "/initiatives/" + stage.initiative() + "/publications/new"))
                .contains("Fraseopportunity", "[…]</textarea>")
                .doesNotContain(ending("opportunity"));
    }

    /** Returns the endings of the texts that it writes. */
    private List<String> lengthen(TaskView task, ObjectNode data) {
        List<String> keys = handle.form(task.id())
                .schema()
                .allFields()
                .filter(it -> it.type() == FieldType.TEXTAREA && data.has(it.path()))
                .map(FormField::path)
                .toList();
        keys.forEach(key -> data.put(key, prose(key)));
        return keys.stream().map(LongAnswersTest::ending).toList();
    }

    private static String prose(String key) {
        String paragraph =
                ("Frase" + key + " sobre el café de la región. ").repeat(12).strip() + "\n";
        return paragraph.repeat(LIMIT / 100).substring(0, LIMIT - ending(key).length() - 1) + " " + ending(key);
    }

    private static String ending(String key) {
        return "Fin" + key + ".";
    }

    private String page(CreationFixture.Stage stage, String path) {
        return Answer.of(mvc, 200, get(path).cookie(as.cookie(stage.director())));
    }
}
