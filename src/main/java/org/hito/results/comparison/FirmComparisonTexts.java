package org.hito.results.comparison;

import java.math.BigDecimal;
import java.text.NumberFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Describes a comparison of firms and its reliability in localised sentences. */
@Component
public class FirmComparisonTexts {

    private final MessageSource messages;

    FirmComparisonTexts(MessageSource messages) {
        this.messages = messages;
    }

    /** Returns the sentence that compares the two medians, without the indicator's name. */
    public String said(ComparedFirms it) {
        return it.reach() == ComparisonReliability.NONE
                ? text("results.comparison.none")
                : text(
                        "results.comparison.said",
                        number(it.tookPart().median()),
                        number(it.others().median()),
                        it.indicator().unit());
    }

    public String trust(ComparedFirms it) {
        String sentence = text(
                "results.comparison.reach." + it.reach(),
                it.tookPart().firms(),
                it.others().firms(),
                FirmGroup.FEWEST);
        return it.missing() > 0 ? sentence + " " + text("results.comparison.missing", it.missing()) : sentence;
    }

    private static String number(@Nullable BigDecimal value) {
        return value == null
                ? ""
                : NumberFormat.getNumberInstance(LocaleContextHolder.getLocale())
                        .format(value);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
