package org.hito.creation.milestone;

import java.util.List;
import java.util.UUID;
import org.hito.creation.dossier.Dossiers;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates a first draft of the summary for the council, which the director edits before submitting a milestone. */
@Component
public class SubmissionSummaryDraft {

    private static final String FORM = "submit-milestone";

    private final Initiatives initiatives;
    private final Dossiers dossiers;
    private final ReturnedMilestoneLoader returnedMilestoneLoader;
    private final MessageSource messages;
    private final JsonMapper json;

    SubmissionSummaryDraft(
            Initiatives initiatives,
            Dossiers dossiers,
            ReturnedMilestoneLoader returnedMilestoneLoader,
            MessageSource messages,
            JsonMapper json) {
        this.initiatives = initiatives;
        this.dossiers = dossiers;
        this.returnedMilestoneLoader = returnedMilestoneLoader;
        this.messages = messages;
        this.json = json;
    }

    /** Returns no data if the director has submitted the phase before, so that their text remains. */
    public ObjectNode of(UUID id, Phase phase) {
        ObjectNode data = json.createObjectNode();
        if (dossiers.newest(id, phase, FORM).isPresent()) {
            return data;
        }
        Initiative initiative = initiatives.get(id);
        List<String> steps = returnedMilestoneLoader.steps(id, phase).stream()
                .map(it -> it.label())
                .toList();
        String milestone = text("creation.milestone." + phase);
        data.put("summary", text("creation.summary", initiative.name(), milestone, steps.size()));
        data.put("request", text("creation.summary.request", phase.number(), milestone));
        ArrayNode points = data.putArray("keyPoints");
        steps.forEach(step -> points.addObject().put("point", text("creation.summary.point", step)));
        return data;
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
