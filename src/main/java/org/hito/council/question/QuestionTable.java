package org.hito.council.question;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes members' questions and their answers. */
@Component
class QuestionTable {

    private static final Rows<MemberQuestion> QUESTION = Rows.of(MemberQuestion.class);

    private final JdbcClient jdbc;

    QuestionTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<MemberQuestion> of(UUID item) {
        return jdbc.sql("SELECT * FROM council_question WHERE item = ? ORDER BY asked_at, id")
                .param(item)
                .query(QUESTION)
                .list();
    }

    Optional<MemberQuestion> lock(UUID id) {
        return jdbc.sql("SELECT * FROM council_question WHERE id = ? FOR UPDATE")
                .param(id)
                .query(QUESTION)
                .optional();
    }

    void add(MemberQuestion question) {
        jdbc.sql("INSERT INTO council_question (id, item, asked_by, asked_at, text) VALUES (?, ?, ?, ?, ?)")
                .params(
                        question.id(),
                        question.item(),
                        question.askedBy(),
                        Timestamp.from(question.askedAt()),
                        question.text())
                .update();
    }

    void answer(UUID question, UUID by, Instant at, String answer) {
        jdbc.sql("UPDATE council_question SET answered_by = ?, answered_at = ?, answer = ? WHERE id = ?")
                .params(by, Timestamp.from(at), answer, question)
                .update();
    }
}
