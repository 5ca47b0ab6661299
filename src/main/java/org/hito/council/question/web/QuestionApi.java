package org.hito.council.question.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.council.question.QuestionsOfItem;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists members' questions about a matter. */
@RestController
@RequestMapping("/api/rounds/{id}/questions")
class QuestionApi {

    private final QuestionsOfItem questions;

    QuestionApi(QuestionsOfItem questions) {
        this.questions = questions;
    }

    @GetMapping
    @Operation(
            summary = "List the members' questions about the item of a round",
            description = "Covers all rounds on the item, oldest first. The list is empty for a recused member.")
    List<QuestionsOfItem.AskedQuestion> questions(@PathVariable String id) {
        return questions.of(Ids.of(id));
    }
}
