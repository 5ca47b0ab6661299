package org.hito.creation.revision;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.text.CanonicalJson;
import org.hito.workflow.step.StepDraft;

/**
 * A chosen step of an open revision, with what the team has written so far.
 *
 * @param errors what must be corrected before it can be submitted; each field starts with the step's form
 * @param changed whether its answers differ from those in force
 */
public record DraftedStep(
        String title, StepDraft draft, RevisionContent.Step content, boolean changed, List<InvalidData.Error> errors) {

    private static final int SHOWN_ERRORS = 3;

    public enum State {
        INCOMPLETE("alert-circle"),
        CHANGED("pencil"),
        UNCHANGED("circle"),
        FIRST("circle-check");

        private final String icon;

        State(String icon) {
            this.icon = icon;
        }

        public String icon() {
            return icon;
        }
    }

    /** Identifies the answers of these steps, so that a submission can say which ones its sender has seen. */
    public static String version(List<DraftedStep> steps) {
        return DigestUtils.sha256Hex(steps.stream()
                .map(it -> it.form() + CanonicalJson.of(it.content.data()))
                .collect(Collectors.joining()));
    }

    public String form() {
        return content.form();
    }

    public String url() {
        return "/initiatives/" + draft.step().initiative() + "/steps/" + form() + "/draft";
    }

    public State state() {
        if (!errors.isEmpty() || !draft.draft().sourceQuestions().isEmpty()) {
            return State.INCOMPLETE;
        }
        if (content.first()) {
            return State.FIRST;
        }
        return changed ? State.CHANGED : State.UNCHANGED;
    }

    public List<InvalidData.Error> firstErrors() {
        return errors.stream().limit(SHOWN_ERRORS).toList();
    }

    /** A step that stays as a council has approved it keeps its earlier approval. */
    boolean takesEffect() {
        return changed || content.first();
    }
}
