package org.hito.publication.version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.form.FormOption;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicMetrics;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Offers the available metrics as form options. Each label shows the value, so that the director sees what is published or
 * left out.
 */
@Component
class MetricChoices {

    private static final String PARTICIPANTS = "PARTICIPANTS";
    private static final String PROJECTS = "PROJECTS";
    private static final String MONEY = "MONEY";
    private static final String YEARS = "YEARS";

    private final MessageSource texts;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;

    MetricChoices(MessageSource texts, Amounts amounts, DateFormatter dateFormatter) {
        this.texts = texts;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
    }

    /** Returns an option for each metric that has data. An indicator's option value is its id. */
    List<FormOption> of(PublicMetrics known) {
        List<FormOption> options = new ArrayList<>();
        if (known.taking() > 0) {
            options.add(option(PARTICIPANTS, known.taking(), known.firms()));
        }
        if (known.undertaken() > 0) {
            options.add(option(PROJECTS, known.undertaken()));
        }
        if (!known.money().isEmpty()) {
            options.add(option(
                    MONEY, joined(known.money(), it -> amounts.of(it.amount()).concat(" " + it.currency()))));
        }
        if (!known.years().isEmpty()) {
            options.add(option(YEARS, joined(known.years(), it -> String.valueOf(it.year()))));
        }
        known.indicators().forEach(it -> options.add(new FormOption(it.id().toString(), label(it))));
        return options;
    }

    private String label(PublicIndicator it) {
        return text(
                "INDICATOR",
                it.name(),
                amounts.of(it.last().value()),
                it.unit(),
                dateFormatter.day(it.last().on()));
    }

    private FormOption option(String figure, Object... args) {
        return new FormOption(figure, text(figure, args));
    }

    private String text(String figure, Object... args) {
        return texts.getMessage("publication.choice." + figure, args, LocaleContextHolder.getLocale());
    }

    private static <T> String joined(List<T> all, Function<T, String> toText) {
        return all.stream().map(toText).collect(Collectors.joining(", "));
    }

    /** Returns only the chosen metrics. */
    static PublicMetrics chosen(PublicMetrics known, Collection<String> chosen) {
        return new PublicMetrics(
                kept(known.participants(), chosen.contains(PARTICIPANTS)),
                kept(known.projects(), chosen.contains(PROJECTS)),
                kept(known.money(), chosen.contains(MONEY)),
                kept(known.years(), chosen.contains(YEARS)),
                known.indicators().stream()
                        .filter(it -> chosen.contains(it.id().toString()))
                        .toList());
    }

    private static <T> List<T> kept(List<T> all, boolean shown) {
        return shown ? all : List.of();
    }
}
