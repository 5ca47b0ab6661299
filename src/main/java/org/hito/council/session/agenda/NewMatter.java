package org.hito.council.session.agenda;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A new strategic matter that needs no initiative.
 *
 * @param onlyInSession never voted on in writing, such as an election
 * @param heard it is for information only, without a vote
 * @param before it comes before the pending matters
 * @param last it stays at the end when other items are added, and ends with its session
 * @param presenter who presents it, or null
 * @param minutes its planned duration, or null
 * @param secret the ballots are secret
 * @param ratifies the round of the disputed decision that it ratifies, or null
 */
public record NewMatter(
        String title,
        String text,
        boolean onlyInSession,
        boolean heard,
        boolean before,
        boolean last,
        @Nullable String presenter,
        @Nullable Integer minutes,
        boolean secret,
        @Nullable UUID ratifies) {

    /** With an open vote, or none. */
    public NewMatter(
            String title,
            String text,
            boolean onlyInSession,
            boolean heard,
            boolean before,
            boolean last,
            @Nullable String presenter,
            @Nullable Integer minutes) {
        this(title, text, onlyInSession, heard, before, last, presenter, minutes, false, null);
    }

    public NewMatter(String title, String text, boolean onlyInSession) {
        this(title, text, onlyInSession, false, false, false, null, null);
    }

    public NewMatter(String title, String text) {
        this(title, text, false);
    }

    public NewMatter withoutVote() {
        return new NewMatter(title, text, true, true, before, last, presenter, minutes, false, ratifies);
    }
}
