package org.hito.operation.year.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.advisory.ConsultedAnswers;
import org.hito.council.advisory.OpinionRequest;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The advisers read a year's plan, which is made from all its forms. */
@Component
class ConsultedYearAnswers implements ConsultedAnswers {

    private final JdbcClient jdbc;

    ConsultedYearAnswers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<UUID, Predicate<FormEntry>> of(List<OpinionRequest> requests) {
        UUID[] ids = requests.stream()
                .filter(it -> it.phase() == null && it.project() == null)
                .map(OpinionRequest::id)
                .toArray(UUID[]::new);
        Map<UUID, Predicate<FormEntry>> covered = new HashMap<>();
        if (ids.length > 0) {
            jdbc.sql("SELECT request, year FROM operation_paper WHERE request = ANY (?)")
                    .param(ids)
                    .query(row -> {
                        String year = row.getString("year");
                        covered.put(
                                row.getObject("request", UUID.class),
                                it -> it.businessKey().equals(year));
                    });
        }
        return covered;
    }
}
