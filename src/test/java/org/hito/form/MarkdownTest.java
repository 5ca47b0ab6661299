package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownTest {

    @Test
    void aHeadingIsABoldParagraph() {
        assertThat(Markdown.html("# Aporte\n- **datos**\n- [la guía](https://example.org/a_b_c)"))
                .contains(
                        "<p><strong>Aporte</strong></p>",
                        "<li><strong>datos</strong></li>",
                        "href=\"https://example.org/a_b_c\"");
    }

    @Test
    void markupAndScriptsStayText() {
        assertThat(Markdown.html("<script>alert(1)</script> [no](javascript:x) <b onclick=x>"))
                .contains("&lt;script&gt;")
                .doesNotContain("<script", "<b", "javascript:");
    }

    @Test
    void plainTextKeepsTheItemsOfAList() {
        assertThat(Markdown.plain("Cuente **qué** vio:\n- datos\n- fuentes").lines())
                .containsExactly("Cuente qué vio:", "- datos", "- fuentes");
    }
}
