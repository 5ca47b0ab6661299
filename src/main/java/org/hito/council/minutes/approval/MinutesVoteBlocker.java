package org.hito.council.minutes.approval;

import java.util.UUID;
import org.hito.council.minutes.MinutesApprovalTable;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Explains in advance what must happen before a session can vote on approving draft minutes. Templates use it as
 * {@code @minutesVoteBlocker}.
 */
@Component("minutesVoteBlocker")
public class MinutesVoteBlocker {

    /** @param path the URL of the draft with its comments */
    public record Blocker(String sentence, String path) {}

    private final MinutesApprovalTable approvalTable;
    private final MinutesList minutes;
    private final MinutesDraftService drafts;
    private final MessageSource texts;

    MinutesVoteBlocker(
            MinutesApprovalTable approvalTable, MinutesList minutes, MinutesDraftService drafts, MessageSource texts) {
        this.approvalTable = approvalTable;
        this.minutes = minutes;
        this.drafts = drafts;
        this.texts = texts;
    }

    /** Returns null if the matter is not about minutes, or if they are ready for a vote. */
    public @Nullable Blocker of(UUID item) {
        return approvalTable
                .minutes(item)
                .flatMap(minutes::find)
                .flatMap(it -> drafts.commentsSettled(it, true)
                        .denial()
                        .map(why -> new Blocker(
                                texts.getMessage(why.messageKey(), why.args(), LocaleContextHolder.getLocale()),
                                "/minutes/" + it.id() + "/draft")))
                .orElse(null);
    }
}
