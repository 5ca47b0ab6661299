package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnippetsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Primero esto. Faltan baterías en la red. Luego aquello. | bateria         | Faltan baterías en la red.
            El crédito es caro. La red es pequeña.                  | red             | La red es pequeña.
            Vende cacao. No dice nada. Compra café.                 | cafe cacao      | Vende cacao. […] Compra café.
            Firmó Andina S.A.S. Luego salió.                        | andina          | Firmó Andina S.A.S. Luego salió.
            """)
    void showsTheSentencesWithTheWords(String passage, String search, String snippet) {
        assertThat(Snippets.cut(passage, SearchTerms.of(search))).isEqualTo(snippet);
    }

    @Test
    void cutsALongSentenceAroundTheWord() {
        String snippet = Snippets.cut("antes ".repeat(100) + "cacao" + " después".repeat(100), SearchTerms.of("cacao"));

        assertThat(snippet)
                .startsWith("[…] antes")
                .contains(" cacao ")
                .endsWith("después […]")
                .hasSizeLessThan(300);
    }

    @Test
    void showsTheBeginningOfAPassageThatLacksTheWords() {
        assertThat(Snippets.cut("Primero esto. Luego aquello.", SearchTerms.of("visión energía")))
                .isEqualTo("Primero esto.");
    }

    @Test
    void marksWholeWordsAndIgnoresShortOnes() {
        assertThat(new Snippets("red de ACCION").marked("«Acciones» de la red."))
                .filteredOn(Snippets.Piece::marked)
                .extracting(Snippets.Piece::text)
                .containsExactly("Acciones", "red");
    }

    @Test
    void linksToTheWordsWithinOneCell() {
        assertThat(new Snippets("cafe").link("/a", "Huila · Café eco-amigable · Ana"))
                .isEqualTo("/a#:~:text=Caf%C3%A9%20eco%2Damigable");
    }
}
