package org.hito.results.measurement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.hito.form.FormOption;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.results.indicator.Indicator;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Lets a new measurement name the one that it corrects. This is needed if the date was wrong; for the same date, the later
 * one replaces the earlier automatically.
 */
@Component
class MeasurementCorrections {

    static final String FIELD = "corrects";

    private static final String NONE = "NONE";

    private final Measurements measurements;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;
    private final MessageSource texts;

    MeasurementCorrections(
            Measurements measurements, DateFormatter dateFormatter, Amounts amounts, MessageSource texts) {
        this.measurements = measurements;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
        this.texts = texts;
    }

    /**
     * Returns the option "none" and the valid measurements of the current series, newest first; empty if there are no
     * measurements.
     */
    List<FormOption> offered(Indicator indicator) {
        List<FormOption> offered = new ArrayList<>(running(indicator).stream()
                .sorted(Comparator.comparing(Measurement::on).reversed())
                .map(it ->
                        new FormOption(it.id().toString(), dateFormatter.day(it.on()) + ": " + amounts.of(it.value())))
                .toList());
        if (!offered.isEmpty()) {
            Locale language = LocaleContextHolder.getLocale();
            String none = texts.getMessage("results.corrects.none", null, language);
            offered.add(0, new FormOption(NONE, Objects.requireNonNull(none)));
        }
        return offered;
    }

    boolean isStale(Indicator indicator, @Nullable String named) {
        return named != null
                && !named.equals(NONE)
                && findCorrected(indicator, named).isEmpty();
    }

    Optional<Measurement> findCorrected(Indicator indicator, @Nullable String named) {
        return named == null
                ? Optional.empty()
                : running(indicator).stream()
                        .filter(it -> it.id().toString().equals(named))
                        .findFirst();
    }

    private List<Measurement> running(Indicator indicator) {
        return measurements.of(indicator.id()).stream()
                .filter(it -> it.series() == indicator.running().number())
                .toList();
    }
}
