package org.hito.results.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.initiative.Initiatives;
import org.hito.platform.problem.StateConflict;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurements;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Composes the question that the council reads before it votes on correcting or annulling an indicator. */
@Component
class IndicatorQuestion implements TitleTemplates {

    private final Initiatives initiatives;
    private final Measurements measurements;
    private final BaselineQuestion baselines;
    private final MessageSource texts;

    IndicatorQuestion(
            Initiatives initiatives, Measurements measurements, BaselineQuestion baselines, MessageSource texts) {
        this.initiatives = initiatives;
        this.measurements = measurements;
        this.baselines = baselines;
        this.texts = texts;
    }

    Question about(Indicator indicator, IndicatorChange change) {
        UUID body = initiatives.get(indicator.initiative()).body();
        if (body == null) {
            throw new StateConflict("problem.no-deciding-body");
        }
        return new Question(
                body,
                MatterType.INDICATOR_CHANGE,
                indicator.initiative(),
                null,
                1,
                beginning(change.annuls(), LocaleContextHolder.getLocale()) + indicator.name(),
                text(indicator, change),
                List.of(),
                List.of(),
                change.askedBy());
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                texts,
                language,
                "results.item.measurements",
                "results.item.subject",
                "results.item.unit",
                "results.item.direction",
                "results.item.targets-now",
                "results.item.corrects",
                "results.item.annuls");
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(beginning(false, language), beginning(true, language));
    }

    private String beginning(boolean annuls, Locale language) {
        return texts.getMessage(annuls ? "results.item.annulment" : "results.item.correction", null, language) + " ";
    }

    private String text(Indicator it, IndicatorChange change) {
        List<String> lines = new ArrayList<>();
        lines.add(say("results.item.now", baselines.describe(Objects.requireNonNull(it.baseline())), it.unit()));
        lines.add(say(
                "results.item.measurements",
                String.valueOf(measurements.of(it.id()).size())));
        Map<String, String> columns = change.columns();
        if (columns.containsKey("subject")) {
            lines.add(say(
                    "results.item.subject",
                    say("IndicatorSubject." + it.subject()),
                    say("IndicatorSubject." + columns.get("subject"))));
        }
        if (columns.containsKey("unit")) {
            lines.add(say("results.item.unit", it.unit(), String.valueOf(columns.get("unit"))));
        }
        if (columns.containsKey("direction")) {
            lines.add(say(
                    "results.item.direction",
                    say("Direction." + it.direction()),
                    say("Direction." + columns.get("direction"))));
        }
        List<Target> targets = it.running().targets();
        lines.add(say("results.item.targets-now", baselines.targets(targets)));
        if (change.changesTargets()) {
            lines.add(say("results.item.targets", baselines.targets(change.applyTo(targets))));
        }
        lines.add(say("results.item.grounds", change.grounds()));
        lines.add(say(change.annuls() ? "results.item.annuls" : "results.item.corrects"));
        return String.join("\n", lines);
    }

    private String say(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
