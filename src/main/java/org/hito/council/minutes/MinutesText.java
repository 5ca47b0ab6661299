package org.hito.council.minutes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text of minutes in one language, for the page and the PDF.
 *
 * @param title with the number
 * @param body name of the body
 * @param annex the detailed voting log, which is printed as a separate file
 */
public record MinutesText(
        String title,
        String body,
        List<Part> parts,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Part> annex) {

    public MinutesText {
        parts = List.copyOf(parts);
        annex = annex == null ? List.of() : List.copyOf(annex);
    }

    public MinutesText(String title, String body, List<Part> parts) {
        this(title, body, parts, List.of());
    }

    /**
     * A part of the text: its facts, then its sentences, then its table.
     *
     * @param level 2, or 3 below a part of level 2
     * @param point the number of the agenda item that it is about, or null
     * @param section marks a part that drafts and extracts treat specially; otherwise null
     */
    public record Part(
            int level,
            String heading,
            List<Fact> facts,
            List<String> sentences,
            @Nullable Table table,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer point,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Section section) {

        public Part(
                int level,
                String heading,
                List<Fact> facts,
                List<String> sentences,
                @Nullable Table table,
                @Nullable Integer point) {
            this(level, heading, facts, sentences, table, point, null);
        }

        public Part(int level, String heading, List<Fact> facts, List<String> sentences, @Nullable Table table) {
            this(level, heading, facts, sentences, table, null);
        }

        public Part withSection(Section marked) {
            return new Part(level, heading, facts, sentences, table, point, marked);
        }

        public Part of(int number) {
            return new Part(level, heading, facts, sentences, table, number);
        }

        /** Returns a copy with another heading. */
        public Part withHeading(String other) {
            return new Part(level, other, facts, sentences, table, point, section);
        }

        public Part {
            facts = List.copyOf(facts);
            sentences = List.copyOf(sentences);
        }
    }

    @Schema(name = "MinutesSection")
    public enum Section {
        QUORUM,
        FOLLOW_UP
    }

    public record Fact(String label, String value) {}

    /** @param rows the first cell of each row is its header */
    public record Table(List<String> columns, List<List<String>> rows) {

        public Table {
            columns = List.copyOf(columns);
            rows = List.copyOf(rows);
        }
    }

    /** Returns all strings of the text in reading order. */
    public List<String> allStrings() {
        List<String> texts = new ArrayList<>(List.of(title, body));
        for (Part part : Stream.concat(parts.stream(), annex.stream()).toList()) {
            texts.add(part.heading);
            part.facts.forEach(fact -> texts.addAll(List.of(fact.label, fact.value)));
            texts.addAll(part.sentences);
            if (part.table != null) {
                texts.addAll(part.table.columns);
                part.table.rows.forEach(texts::addAll);
            }
        }
        return texts;
    }
}
