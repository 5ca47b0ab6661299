package org.hito.creation.questionnaire;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.progress.StepsClient;
import org.hito.initiative.Phase;
import org.hito.platform.print.word.WordReader;
import org.hito.testing.Answer;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Downloads, uploads and confirms the questionnaire of one phase, as the initiative's director. */
record WordClient(StepsClient team, Phase phase, QuestionnaireExports exports) {

    String path() {
        return team.home() + "/phases/" + phase + "/word-imports";
    }

    byte[] download(String language) {
        return Answer.bytes(
                team.api().mvc(),
                200,
                get(team.home() + "/phases/" + phase + "/questions.docx")
                        .param("lang", language)
                        .with(team.api().as().visitor(team.stage().director())));
    }

    QuestionnaireExport exportOf(byte[] file) {
        String code = QuestionnaireExports.CODE
                .matcher(WordReader.read("", file).text())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        return exports.find(team.stage().initiative(), code).orElseThrow();
    }

    /** The code of a question or list. */
    String code(byte[] file, String form, String path) {
        return exportOf(file).steps().stream()
                .filter(it -> it.form().equals(form))
                .flatMap(step -> Stream.concat(
                        step.questions().stream()
                                .filter(it -> it.field().path().equals(path))
                                .map(it -> it.code()),
                        step.lists().stream()
                                .filter(it -> it.list().path().equals(path))
                                .map(it -> it.code())))
                .findFirst()
                .orElseThrow();
    }

    JsonNode upload(byte[] file) {
        return upload(201, team.stage().director(), file);
    }

    JsonNode upload(int status, UUID user, byte[] file) {
        return JsonMapper.shared()
                .readTree(Answer.bytes(
                        team.api().mvc(),
                        status,
                        multipart("/api" + path())
                                .file(new MockMultipartFile("file", "respuestas.docx", null, file))
                                .header("Accept-Language", "es")
                                .with(team.api().as().person(user))));
    }

    JsonNode confirm(JsonNode preview) {
        return team.api()
                .call(
                        200,
                        team.stage().director(),
                        "POST /api" + path() + "/" + preview.path("id").asString() + "/confirm",
                        null);
    }

    /** Such as {@code COMMENT Revisar}. */
    static List<String> unread(JsonNode preview) {
        return preview.path("unread")
                .valueStream()
                .map(it -> it.path("reason").asString() + " " + it.path("text").asString())
                .toList();
    }
}
