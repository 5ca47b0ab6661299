package org.hito.results.change;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Target;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Composes the question that the council reads before it votes on a baseline change. */
@Component
class BaselineQuestion implements TitleTemplates {

    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    BaselineQuestion(
            Initiatives initiatives,
            CurrentUser currentUser,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    Question about(Indicator indicator, ChangeBaselineForm form) {
        Initiative initiative = initiatives.get(indicator.initiative());
        return new Question(
                Objects.requireNonNull(initiative.body()),
                MatterType.BASELINE_CHANGE,
                initiative.id(),
                null,
                1,
                beginning(LocaleContextHolder.getLocale()) + indicator.name(),
                text(indicator, form),
                List.of(),
                List.of(),
                currentUser.person());
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                texts,
                language,
                "results.item.now",
                "results.item.then",
                "results.item.targets",
                "results.item.grounds",
                "results.item.follows");
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(beginning(language));
    }

    private String beginning(Locale language) {
        return texts.getMessage("results.item.title", null, language) + " ";
    }

    private String text(Indicator indicator, ChangeBaselineForm form) {
        return String.join(
                "\n",
                say("results.item.now", describe(Objects.requireNonNull(indicator.baseline())), indicator.unit()),
                say("results.item.then", describe(form.read()), indicator.unit()),
                say("results.item.targets", targets(form.targets())),
                say("results.item.grounds", form.grounds().strip()),
                say("results.item.follows"));
    }

    String describe(Baseline it) {
        return say("results.item.baseline", amounts.unambiguous(it.value()), dateFormatter.day(it.on()), it.source());
    }

    String targets(List<Target> targets) {
        return targets.stream()
                .map(it -> amounts.unambiguous(it.value()) + " (" + dateFormatter.day(it.by()) + ")")
                .collect(Collectors.joining(", "));
    }

    private String say(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
