package org.hito.organisation.register;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds a module's records to the page of a firm. The page shows a section's figures in its summary, and its lines in the timeline.
 * {@link org.springframework.core.annotation.Order} sorts the sections of one topic.
 */
public interface OrganisationProfileSource {

    /** The topics of the page's summary, in display order. */
    enum Topic {
        NEEDS,
        GOT,
        GAVE,
        SOLD,
        /** Its partners. */
        TOGETHER
    }

    /**
     * @param title in the reader's language, like all texts here
     * @param told a one-line summary, or null
     * @param figures the numbers for the top of the page, most important first
     * @param others the related organisations, once for each relation
     */
    @Schema(name = "SectionAboutOrganisation")
    record Section(
            Topic topic,
            String title,
            @Nullable String told,
            List<Line> lines,
            List<Figure> figures,
            List<RelatedOrganisation> others) {

        public Section(Topic topic, String title, @Nullable String told, List<Line> lines, List<Figure> figures) {
            this(topic, title, told, lines, figures, List.of());
        }
    }

    /** @param number formatted for display */
    record Figure(String number, String label) {}

    /**
     * @param status a constant with the text {@code status.<CONSTANT>}, or null
     * @param path the linked page, or null
     * @param day when it happened, or null
     */
    @Schema(name = "LineAboutOrganisation")
    record Line(
            String text,
            @Nullable String note,
            @Nullable String status,
            @Nullable String path,
            @Nullable LocalDate day) {

        public Line(String text, @Nullable String note, @Nullable String status, @Nullable String path) {
            this(text, note, status, path, null);
        }
    }

    /** @param organisation its id, or null if only its name is known */
    @Schema(name = "Other")
    record RelatedOrganisation(@Nullable UUID organisation, String name) {}

    /** The section for a reader of the directory, limited to what that reader may see. Empty if there is nothing to show. */
    default Optional<Section> about(Organisation organisation) {
        return Optional.empty();
    }

    /** Entries that belong to no section. Return only those that the current user may read; the firm itself never gets them. */
    default List<TimelineEntry> timeline(Organisation organisation) {
        return List.of();
    }

    /** Where the page puts a section of this component. */
    default TimelineKind kind(Section section) {
        return switch (section.topic()) {
            case NEEDS -> TimelineKind.NEEDS;
            case GOT -> TimelineKind.SERVICES;
            case GAVE -> TimelineKind.MONEY;
            case SOLD -> TimelineKind.SALES;
            case TOGETHER -> TimelineKind.PARTNERSHIPS;
        };
    }

    /** The phrases that summarise a section of this component. */
    default List<String> summary(Section section) {
        return section.figures().stream()
                .map(it -> it.number() + " " + it.label())
                .toList();
    }

    /** Warnings to read before working with the organisation, one sentence each. */
    default List<String> signs(Organisation organisation) {
        return List.of();
    }

    /**
     * The section for the organisation's own users, who see only its data. Its paths must lead to pages that are open to
     * them. It is called only for their own organisation, and is empty by default.
     */
    default Optional<Section> selfServiceSection(Organisation organisation) {
        return Optional.empty();
    }
}
