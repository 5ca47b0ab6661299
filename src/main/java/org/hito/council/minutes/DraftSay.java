package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.Permission;
import org.springframework.stereotype.Component;

/** What those who read minutes may do with their draft, as the class of each act says. */
@Component
class DraftSay implements DraftActs {

    private final DraftDesk desk;
    private final WordPoint word;
    private final ShareDraft share;
    private final CommentOnDraft comment;

    DraftSay(DraftDesk desk, WordPoint word, ShareDraft share, CommentOnDraft comment) {
        this.desk = desk;
        this.word = word;
        this.share = share;
        this.comment = comment;
    }

    @Override
    public List<String> may(Minutes minutes, MinutesStanding standing) {
        if (minutes.status() != MinutesStatus.DRAFT) {
            return List.of();
        }
        return Stream.of(
                        word.permission(minutes, standing).isGranted() ? "word" : null,
                        share.permission(minutes, standing).isGranted() ? "share" : null,
                        comment.permission(minutes, standing).isGranted() ? "comment" : null)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public Permission approval(Minutes minutes) {
        return desk.heard(minutes, false);
    }

    @Override
    public Optional<LocalDate> commentsUntil(Minutes minutes) {
        return desk.open(minutes) ? desk.sharing(minutes).map(Sharing::until) : Optional.empty();
    }
}
