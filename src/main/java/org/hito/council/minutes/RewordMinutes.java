package org.hito.council.minutes;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Gives a draft another text. The trail keeps the digest of each one, so that whoever checks the last finds it there. */
@Component
public class RewordMinutes {

    private final MinutesTable table;
    private final CanonicalText canonical;
    private final MinutesTrail trail;

    RewordMinutes(MinutesTable table, CanonicalText canonical, MinutesTrail trail) {
        this.table = table;
        this.canonical = canonical;
        this.trail = trail;
    }

    /**
     * @param minutes locked
     * @param change what was done to them: one of those whose entries hold a digest
     * @param told what the entry says of it
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Minutes minutes, CanonicalText.Both text, Change change, Map<String, @Nullable Object> told) {
        String digest = canonical.digest(text.es());
        table.reword(minutes.id(), text, digest);
        trail.reworded(minutes, change, told, digest, canonical.digest(text.en()));
    }

    /** What is done to the text of a draft. */
    public enum Change {
        WORDED("council.minutes-worded"),
        REDRAFTED("council.minutes-redrafted"),
        REARRANGED("council.minutes-rearranged");

        private final String event;

        Change(String event) {
            this.event = event;
        }

        String event() {
            return event;
        }
    }
}
