package org.hito.publication.document;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.print.Block;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicPage;
import org.hito.results.indicator.IndicatorSubject;
import org.jspecify.annotations.Nullable;

/** The measured indicators. Only those of the approved public page appear, because somebody decided that they may be known. */
record ResultsSection(ClusterFacts facts, DocumentText text) {

    static final int HEADLINES = 3;
    private static final Excerpt NAME = new Excerpt(50);

    /** The latest values of three indicators, those of the whole cluster first, each with the value from which it started. */
    List<Block.Figure> headlines() {
        return Stream.ofNullable(facts.published())
                .flatMap(it -> it.figures().indicators().stream())
                .sorted(Comparator.comparing(it -> it.subject() != IndicatorSubject.CLUSTER))
                .limit(HEADLINES)
                .map(it -> text.measure(
                        it.last().value().stripTrailingZeros(),
                        it.unit(),
                        text.get(
                                "figure.result",
                                NAME.of(it.name()),
                                String.valueOf(it.last().on().getYear()),
                                text.measure(it.baseline().value().stripTrailingZeros(), it.unit()))))
                .toList();
    }

    Section section() {
        PublicPage page = facts.published();
        Section section = Section.of(text, "results", Approval.UNSTATED);
        if (page == null || page.figures().indicators().isEmpty()) {
            return section;
        }
        for (IndicatorSubject subject : IndicatorSubject.values()) {
            section.add(new TableBuilder<>(text, page.figures().about(subject))
                    .column("indicator." + subject, 26, PublicIndicator::name)
                    .numbers("baseline", 25, it -> value(it.baseline(), it.unit()))
                    .numbers("latest", 25, it -> value(it.last(), it.unit()))
                    .numbers("target", 24, it -> value(it.target(), it.unit()))
                    .build());
        }
        section.note(text.get("results.on", text.day(page.on())));
        page.figures().indicators().forEach(it -> section.label(it.name()).add(new ResultChart(it, text).blocks()));
        return section;
    }

    private Optional<String> value(PublicIndicator.@Nullable Value value, String unit) {
        return Optional.ofNullable(value)
                .map(it -> text.measure(it.value().stripTrailingZeros(), unit) + "\n" + text.month(it.on()));
    }
}
