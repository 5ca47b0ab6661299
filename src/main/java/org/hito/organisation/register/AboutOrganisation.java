package org.hito.organisation.register;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The way onto the page of a firm: whatever knows something of organisations implements this as a component and says it there, as a
 * section. The page puts its figures on top and its lines below, beside those of the same topic, and draws whatever has a day along
 * the years. {@link org.springframework.core.annotation.Order} puts sections of one topic in order.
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
