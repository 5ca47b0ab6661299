package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.dossier.SampleDossiers.step;
import static org.hito.form.TestForms.json;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;
import org.hito.creation.dossier.layout.AnswerBlock;
import org.hito.creation.dossier.layout.DossierLayout;
import org.hito.form.FormSchema;
import org.hito.form.TestForms;
import org.junit.jupiter.api.Test;

/** Checks the order and the headings with which a dossier is read. */
class DossierLayoutsTest {

    private static final String KEY = "creation.dossier.heading.";

    private static DossierLayout layout(Locale locale, DossierView.Section... steps) {
        return SampleDossiers.LAYOUTS.of(SampleDossiers.submitted(List.of(steps)), locale);
    }

    private static List<String> outline(DossierView.Section step) {
        return layout(SampleDossiers.SPANISH, step).chapters().get(0).blocks().stream()
                .map(it -> it instanceof AnswerBlock.Heading heading ? heading.text() : it.kind())
                .toList();
    }

    @Test
    void theSummaryComesFirstThenTheVisionAndTheHashLast() {
        DossierView.Section[] steps = {
            step("describe-background", json("{}")),
            step(TestForms.form("{'type':'textfield','key':'note','label':'Nota'}"), json("{}")),
            step("define-vision", json("{}")),
            step("submit-milestone", json("{}"))
        };

        assertThat(layout(SampleDossiers.SPANISH, steps).contents())
                .extracting(DossierLayout.Entry::title)
                .containsExactly(
                        "Resumen de la dirección",
                        "Visión y retos",
                        "Antecedentes",
                        "Muestra",
                        "Huella del expediente");
        assertThat(layout(Locale.ENGLISH, steps).chapters())
                .extracting(DossierLayout.Chapter::title)
                .containsExactly("Vision and challenges", "Background", "Muestra");
    }

    @Test
    void aListHasOneHeadingAndFilesComeLast() {
        assertThat(
                        outline(
                                step(
                                        "identify-markets",
                                        json(
                                                "{'evidence':['d1'],'markets':[{'market':'Corea del Sur'}],'trends':[{'trend':'Origen'}]}"))))
                .containsExactly("Mercados estratégicos", "Table", "Tendencias del comercio", "Table", "Facts");
    }

    @Test
    void anInstructionIsNoHeading() {
        assertThat(outline(step("identify-markets", json("{'evidence':['d1'],'studySummary':'Crece'}"))))
                .containsExactly("Resumen del estudio", "Text", "Facts");
    }

    @Test
    void reopenedStepsHaveTheTitlesOfTheirChapters() {
        DossierView.Section step = step("answer-remarks", json("{'reopen':['describe-background']}"));

        assertThat(layout(SampleDossiers.SPANISH, step).chapters().get(0).blocks())
                .last()
                .isInstanceOfSatisfying(
                        AnswerBlock.Facts.class,
                        it -> assertThat(it.answers().get(0).items()).containsExactly("Antecedentes"));
    }

    @Test
    void aQuestionInAChambersFormIsALabel() {
        FormSchema form = TestForms.form("{'type':'dynamiclist','path':'who','label':'¿Quiénes vinieron?','components':"
                + "[{'type':'textfield','key':'name','label':'Nombre'}]}");

        assertThat(outline(step(form, json("{'who':[{'name':'Ana'}]}")))).containsExactly("Label", "Table");
    }

    @Test
    void everyStepOfAPhaseHasANounAndEveryHeadingBelongsToAForm() throws IOException {
        Properties texts = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of("src/main/resources/i18n/creation.properties"))) {
            texts.load(file);
        }
        List<String> ids = texts.stringPropertyNames().stream()
                .filter(it -> it.startsWith(KEY))
                .map(it -> it.substring(KEY.length()))
                .toList();

        for (String phase : List.of("mobilisation", "strategy", "structuring", "implementation")) {
            String model = Files.readString(Path.of("bpmn/creation/phase-" + phase + ".bpmn"));
            assertThat(Pattern.compile("formRef=\"([a-z-]+)\"")
                            .matcher(model)
                            .results()
                            .map(it -> it.group(1)))
                    .isNotEmpty()
                    .isSubsetOf(ids);
        }
        for (String id : ids) {
            String[] parts = id.split("\\.");
            assertThat(Path.of("forms/creation", parts[0] + ".form"))
                    .content()
                    .contains('"' + parts[parts.length - 1] + '"');
        }
    }
}
