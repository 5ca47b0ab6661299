package org.hito.publication.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.Registrations;
import org.hito.form.FormSchema;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the cluster's document has the allowed answers and no others, in each of its formats. */
@HitoTest
class DocumentSafetyTest {

    private static final List<FormSchema> SHIPPED = ShippedModels.files().entrySet().stream()
            .filter(it -> it.getKey().endsWith(".form"))
            .map(it -> FormSchema.read(it.getKey(), new String(it.getValue(), UTF_8)))
            .toList();

    /** Their answers take the place of earlier ones. */
    private static final Set<String> LATER = Set.of("characterise-cluster", "identify-markets", "schedule-activities");

    @Autowired
    CreationFixture fixture;

    @Autowired
    FormEntries entries;

    @Autowired
    Registrations registrations;

    @Autowired
    DeployedForms forms;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Test
    void ofAllMarkedAnswersOnlyTheAllowedOnesAppear() throws IOException {
        CreationFixture.Stage stage = fixture.registered();
        DocumentReader director = new DocumentReader(mvc, as, stage.director(), stage.initiative());
        MarkedAnswers marks = new MarkedAnswers();

        SHIPPED.stream().filter(it -> !LATER.contains(it.id())).forEach(it -> store(stage, it, marks.of(it)));
        List<String> early = director.formats("");
        SHIPPED.stream().filter(it -> LATER.contains(it.id())).forEach(it -> store(stage, it, marks.of(it)));
        List<String> late = director.formats("");

        Set<String> allowed = Stream.of(AllowedAnswers.values())
                .flatMap(form -> form.paths().stream().map(it -> form.form() + " " + it))
                .filter(marks.all()::contains)
                .collect(Collectors.toSet());
        assertThat(marks.all()).hasSizeGreaterThan(700).contains("define-vision challenges." + MarkedAnswers.ADDED);
        assertThat(marks.foundIn(director.page("")))
                .as("with attributes")
                .isNotEmpty()
                .isSubsetOf(allowed);
        for (int format = 0; format < early.size(); format++) {
            Set<String> found = marks.foundIn(early.get(format) + " " + late.get(format));
            // The Word file has this number only inside the picture of the map.
            found.add("map-cluster components.quantity");
            assertThat(found).containsExactlyInAnyOrderElementsOf(allowed);
        }
    }

    @Test
    void theListAllowsNothingThatMustStayInTheChamber() {
        List<String> allowed = new ArrayList<>();
        for (AllowedAnswers form : AllowedAnswers.values()) {
            for (String path : form.paths()) {
                assertThat(AnswerFilter.shipped(form).field(path))
                        .as(path)
                        .get()
                        .matches(it -> !AnswerFilter.identifies(it));
                allowed.add(form.form() + " " + path);
            }
        }

        assertThat(allowed)
                .isNotEmpty()
                .noneMatch(it -> it.matches("(validate-activity|assess-institutions|align-interests|record-commitments"
                        + "|justify-gaps|answer-remarks|submit-milestone|link-beneficiaries|identify-actors) .*"))
                .noneMatch(
                        it -> it.matches(".*[ .](cash|inKind|need|improvement|disputes|members|agreedBy|ledBy)\\b.*"));
    }

    private void store(CreationFixture.Stage stage, FormSchema form, ObjectNode answers) {
        fixture.inTransaction(() -> {
            if (form.id().equals(Registrations.FORM)) {
                registrations.correct(stage.initiative(), answers, stage.director(), TestClock.now());
            } else {
                entries.addImported(
                        stage.initiative(), forms.latest(form.id()), answers, stage.director(), TestClock.now());
            }
            return form;
        });
    }
}
