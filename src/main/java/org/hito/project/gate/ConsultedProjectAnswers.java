package org.hito.project.gate;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.council.advisory.ConsultedAnswers;
import org.hito.council.advisory.OpinionRequest;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;

/** The advisers read a project's sheet, which is made from all its forms. */
@Component
class ConsultedProjectAnswers implements ConsultedAnswers {

    @Override
    public Map<UUID, Predicate<FormEntry>> of(List<OpinionRequest> requests) {
        return requests.stream()
                .filter(it -> it.project() != null)
                .collect(Collectors.toMap(
                        OpinionRequest::id,
                        request -> it -> it.businessKey().equals(String.valueOf(request.project()))));
    }
}
