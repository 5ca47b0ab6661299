package org.hito.publication.document;

import java.util.Optional;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicPage;
import org.hito.results.indicator.IndicatorSubject;
import org.jspecify.annotations.Nullable;

/** The measured indicators. Only those of the approved public page appear, because somebody decided that they may be known. */
record ResultsSection(ClusterFacts facts, DocumentText text) {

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
        return section.note(text.get("results.on", text.day(page.on())));
    }

    private Optional<String> value(PublicIndicator.@Nullable Value value, String unit) {
        return Optional.ofNullable(value)
                .map(it -> text.measure(it.value().stripTrailingZeros(), unit) + "\n" + text.month(it.on()));
    }
}
