package org.hito.creation.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One point of the check before a milestone. A missing point with neither a step nor a URL can only be justified.
 *
 * @param text in the user's language
 * @param figures what was counted; empty while it is unanswered
 * @param step the form of the step that answers it, which may belong to an earlier phase that is still open
 * @param url another page on which it can be met
 */
public record Requirement(
        String text,
        List<String> figures,
        State state,
        @Nullable String step,
        @Nullable String url) {

    public enum State {
        MET,
        MISSING,
        UNANSWERED
    }
}
