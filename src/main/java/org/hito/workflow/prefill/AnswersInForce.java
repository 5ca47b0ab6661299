package org.hito.workflow.prefill;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Reads the answers to an initiative's form that count today, wherever they are stored. Callers check access. */
@Component
public class AnswersInForce {

    private final List<FormAnswerSource> sources;

    AnswersInForce(List<FormAnswerSource> sources) {
        this.sources = sources;
    }

    public Optional<ObjectNode> of(UUID initiative, String form) {
        return sources.stream()
                .flatMap(it -> it.given(initiative, form).stream())
                .findFirst();
    }

    /** The same, with an id in each row. */
    public Optional<ObjectNode> withRowIds(UUID initiative, String form) {
        return sources.stream()
                .flatMap(it -> it.givenWithRowIds(initiative, form).stream())
                .findFirst();
    }
}
