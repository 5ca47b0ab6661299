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
public interface AboutOrganisation {

    /** What the page answers at a glance, in this order. */
    enum Topic {
        NEEDS,
        GOT,
        GAVE,
        SOLD,
        /** With whom it works. */
        TOGETHER
    }

    /**
     * @param title in the reader's language, like all words here
     * @param told in one line, for who reads no further, or null
     * @param figures what stands of it at the top of the page, the most telling first
     * @param others with whom it has to do in this, each as often as it is so
     */
    @Schema(name = "SectionAboutOrganisation")
    record Section(
            Topic topic,
            String title,
            @Nullable String told,
            List<Line> lines,
            List<Figure> figures,
            List<Other> others) {

        public Section(Topic topic, String title, @Nullable String told, List<Line> lines, List<Figure> figures) {
            this(topic, title, told, lines, figures, List.of());
        }
    }

    /** @param number as people read it */
    record Figure(String number, String label) {}

    /**
     * @param status constant with a text {@code status.<CONSTANT>}, or null
     * @param path where it leads, or null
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

    /** @param organisation its id, or null where only its name is known */
    record Other(@Nullable UUID organisation, String name) {}

    /** For whoever reads the register, of what that reader may see; nothing where there is nothing to say. */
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

    /** What whoever works with it should know before anything else, each in a sentence. */
    default List<String> signs(Organisation organisation) {
        return List.of();
    }

    /**
     * For a person of that organisation, who signs in to see its own things and nothing else: paths lead to pages that are open to
     * them. Called for its own organisation only; nothing, unless a module says what it tells.
     */
    default Optional<Section> toItself(Organisation organisation) {
        return Optional.empty();
    }
}
