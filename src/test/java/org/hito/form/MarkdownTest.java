package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.form.Markdown.Block;
import org.hito.form.Markdown.Span;
import org.junit.jupiter.api.Test;

class MarkdownTest {
    @Test
    void paragraphsListsAndBoldAreUnderstood() {
        assertThat(Markdown.blocks("Cuente **qué** vio\ny dónde.\n\nAporte:\n- datos\n* fuentes\n\n1. uno\n2) dos"))
                .containsExactly(
                        new Block(
                                Block.Kind.PARAGRAPH,
                                List.of(List.of(
                                        new Span("Cuente ", false),
                                        new Span("qué", true),
                                        new Span(" vio y dónde.", false)))),
                        block(Block.Kind.PARAGRAPH, "Aporte:"),
                        block(Block.Kind.BULLETS, "datos", "fuentes"),
                        block(Block.Kind.NUMBERS, "uno", "dos"));
    }

    @Test
    void anUnclosedBoldMarkerIsPlainText() {
        assertThat(Markdown.blocks("a **b"))
                .containsExactly(new Block(
                        Block.Kind.PARAGRAPH, List.of(List.of(new Span("a ", false), new Span("**b", false)))));
    }

    private static Block block(Block.Kind kind, String... lines) {
        return new Block(
                kind,
                List.of(lines).stream()
                        .map(line -> List.of(new Span(line, false)))
                        .toList());
    }

    @Test
    void italicsCodeAndLinksAreUnderstood() {
        assertThat(Markdown.blocks(
                                "_Lea_ `a_b` **[la guía](https://example.org/a_b_c)** x_y_z 2 * 3 * 4 [no](javascript:x)")
                        .get(0)
                        .lines()
                        .get(0))
                .containsExactly(
                        new Span("Lea", false, Span.Style.ITALIC, ""),
                        new Span(" ", false),
                        new Span("a_b", false, Span.Style.CODE, ""),
                        new Span(" ", false),
                        new Span("la guía", true, Span.Style.LINK, "https://example.org/a_b_c"),
                        new Span(" x_y_z 2 * 3 * 4 [no](javascript:x)", false));
    }
}
