package org.hito.dashboard.story;

import java.time.Instant;
import java.util.List;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.DescribedEntry;

/**
 * One event of a story, in the user's language.
 *
 * @param at puts the events in order
 * @param seq the number of its audit entry, for events of the same moment, or a stand-in if it has none
 * @param details further sentences, such as the tally of a vote
 * @param look the status whose icon and colour the page uses
 */
public record StoryLine(Instant at, long seq, String text, List<String> details, String url, String look) {

    static StoryLine of(DescribedEntry entry, String look) {
        return of(entry.entry(), entry.sentence(), List.of(), entry.path(), look);
    }

    static StoryLine of(HistoryEntry entry, String text, List<String> details, String url, String look) {
        return new StoryLine(entry.at(), entry.seq(), text, details, url, look);
    }
}
