package org.hito.creation.milestone;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.dossier.Dossiers;
import org.hito.initiative.Phase;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Supplies the first draft of the summary for the council, which the director edits before submitting a milestone. */
@Component
public class SubmissionSummaryDraft {

    private static final String FORM = "submit-milestone";

    /** The answer in which the team has summed up a phase. Later phases have none. */
    private static final Map<Phase, Source> OWN_WORDS = Map.of(
            Phase.MOBILISATION, new Source("formulate-hypothesis", "hypothesis"),
            Phase.STRATEGY, new Source("define-vision", "vision"));

    private record Source(String form, String key) {}

    private final Dossiers dossiers;
    private final MessageSource messages;
    private final JsonMapper json;

    SubmissionSummaryDraft(Dossiers dossiers, MessageSource messages, JsonMapper json) {
        this.dossiers = dossiers;
        this.messages = messages;
        this.json = json;
    }

    /** The request, and the team's own words if there are any. Empty after a first submission. */
    public ObjectNode of(UUID id, Phase phase) {
        ObjectNode data = json.createObjectNode();
        if (dossiers.newest(id, phase, FORM).isPresent()) {
            return data;
        }
        Optional.ofNullable(OWN_WORDS.get(phase))
                .flatMap(source -> dossiers.newest(id, phase, source.form())
                        .map(it -> it.data().path(source.key()).asString("")))
                .filter(it -> !it.isBlank())
                .ifPresent(it -> data.put("summary", it));
        return data.put("request", request(phase));
    }

    private String request(Phase phase) {
        return text("creation.summary.request", phase.number(), text("creation.milestone." + phase));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
