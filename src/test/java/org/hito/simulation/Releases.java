package org.hito.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.testing.Archives;
import org.hito.testing.RequestModelBuilder;
import org.hito.workflow.validation.RandomChange;
import org.springframework.mock.web.MockMultipartFile;

/** Generates releases of a chamber's own models. Each has the travel request of the demonstration, and two requests with reviews. */
final class Releases {

    static final String PHASE_REVIEW = "fiscal";

    /** A type as the editor draws it today. */
    static final String NEW_TYPE = "request-equipos";

    private static final Path TRAVEL_REQUEST = Path.of("src/main/resources/demo/release");
    private static final List<String> OF_OPERATION = List.of(
            "operation/operating-year", "project/project-gating", "project/project-stage", "project/project-gate");

    private Releases() {}

    /** Also adds a review of the hypothesis to the first phase. */
    static MockMultipartFile withReviews() {
        return zip(new TreeMap<>(new GuidedEditor()
                .apply(
                        "step",
                        "bpmn/creation/phase-mobilisation.bpmn",
                        "UserTask_FormulateHypothesis",
                        "{name:'%s',instructions:'Revise',who:'director',review:true}".formatted(PHASE_REVIEW))
                .files()));
    }

    /** Changes the models on which initiatives are running. The check may reject the result. */
    static MockMultipartFile changed(Chamber chamber) {
        int number = chamber.all("/model-releases").size();
        Map<String, byte[]> files = new TreeMap<>();
        chamber.all("/initiatives").stream()
                .map(it -> Chamber.is("/status", "IN_CREATION").test(it)
                        ? "creation/phase-" + Chamber.text(it, "/phase").toLowerCase(Locale.ROOT)
                        : chamber.pick(OF_OPERATION))
                .distinct()
                .forEach(model -> files.putAll(RandomChange.addedSteps(model, number, chamber.random)));
        return zip(files);
    }

    /** Its correction leads straight back to the director, who may also change the amount, so earlier reviews become outdated. */
    private static RequestModelBuilder purchase() {
        return new RequestModelBuilder("own-purchase")
                .review("Legal", "secretary,professional")
                .review("Boss", "director,professional", RequestModelBuilder.AMOUNT)
                .property("Boss", "differentFrom", "Legal")
                .correction("Correct")
                .gateway("Limit")
                .vote("Vote")
                .end("Yes")
                .end("No")
                .flows("Start > Legal", "Legal? > Boss", "Legal? > No : legal == 'DENY'")
                .flows("Boss? > Correct", "Boss? > Limit : boss == 'APPROVE'", "Correct > Boss")
                .flows("Limit > Yes", "Limit > Vote : amount > 5")
                .flows("Vote? > Correct", "Vote? > Yes : councilApproved");
    }

    /** As earlier releases of the editor drew it: a correction skips the limit. */
    private static Map<String, byte[]> guidedTypes() {
        GuidedEditor editor = new GuidedEditor();
        String model = editor.createRequest(
                "{name:'Convenio',starters:['professional','director'],review:'ABOVE',reviewLimit:5000000,who:'director',"
                        + "vote:'ABOVE',voteLimit:10000000}");
        editor.createRequest(
                "{name:'Equipos',starters:['professional','director'],review:'FROM',reviewLimit:6000000,who:'director',"
                        + "vote:'FROM',voteLimit:9000000}");
        Map<String, byte[]> files = new TreeMap<>(editor.files());
        files.put(
                model,
                new String(files.get(model), UTF_8)
                        .replace(
                                "sourceRef=\"UserTask_CorrectReview\" targetRef=\"Gateway_NeedsReview\"",
                                "sourceRef=\"UserTask_CorrectReview\" targetRef=\"UserTask_Review\"")
                        .getBytes(UTF_8));
        return files;
    }

    private static MockMultipartFile zip(Map<String, byte[]> files) {
        files.putAll(purchase().files());
        files.putAll(guidedTypes());
        try (Stream<Path> paths = Files.walk(TRAVEL_REQUEST)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(TRAVEL_REQUEST.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MockMultipartFile("file", "modelos.zip", null, Archives.of(files));
    }
}
