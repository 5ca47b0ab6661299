package org.hito.creation.check;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;
import org.hito.organisation.register.KindGroup;
import org.hito.organisation.register.ParticipantCount;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** Words what a point of a check has counted, such as "0 of 9 advisers named". */
public final class Figures {

    private Figures() {}

    /** Dossiers store the name, so it is permanent. */
    static RuleMessage of(String name, Object... values) {
        return RuleMessage.of("creation.count." + name, values);
    }

    static List<RuleMessage> of(ParticipantCount count) {
        long others =
                count.total() - KindGroup.REQUIRED.stream().mapToLong(count::in).sum();
        return Stream.of(
                        Stream.of(of("participants", count.total())),
                        KindGroup.REQUIRED.stream().map(it -> of(it.name(), count.in(it))),
                        Stream.of(of("others", others)).filter(it -> others > 0))
                .flatMap(it -> it)
                .toList();
    }

    /** In the user's language. */
    public static List<String> texts(List<RuleMessage> figures, MessageSource messages) {
        return figures.stream()
                .map(it -> it.in(messages, LocaleContextHolder.getLocale()))
                .toList();
    }

    public static String line(List<String> figures) {
        return String.join(" · ", figures);
    }

    /** A reason with its figures, for a place that takes one text. */
    public static String after(String reason, List<String> figures) {
        return figures.isEmpty() ? reason : reason + " (" + line(figures) + ")";
    }

    /** The same for a reason of these checks, by its key. */
    public static String sentence(String reason, List<PhaseCheck> checks, MessageSource messages) {
        List<RuleMessage> figures = checks.stream()
                .flatMap(it -> it.figures().getOrDefault(reason, List.of()).stream())
                .toList();
        return after(RuleMessage.of(reason).in(messages, LocaleContextHolder.getLocale()), texts(figures, messages));
    }
}
