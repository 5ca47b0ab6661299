package org.hito.council.round.recordedvote;

import java.util.Optional;
import org.hito.council.round.Dispute;
import org.hito.council.round.Round;
import org.hito.council.rule.Dependence;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * The counted votes that their members dispute, as pages and the API show them.
 *
 * @param dependence what would be different without them
 */
public record DisputeView(int votes, Dependence dependence, String text) {

    public static @Nullable DisputeView of(Round round, MessageSource texts) {
        return of(round.dispute(), texts);
    }

    public static @Nullable DisputeView of(@Nullable Dispute dispute, MessageSource texts) {
        return Optional.ofNullable(dispute)
                .map(it -> new DisputeView(
                        it.votes(), it.dependence(), it.sentence().in(texts, LocaleContextHolder.getLocale())))
                .orElse(null);
    }

    public boolean decisive() {
        return dependence != Dependence.NONE;
    }
}
