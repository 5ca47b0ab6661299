package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTypoCorrectorTest {

    @ParameterizedTest
    @CsvSource({
        "redes, Red de montadores, true",
        "red, Redes eléctricas, true",
        "compras conjuntas, Compra conjunta, true",
        "exportaciones, Exportación, true",
        "luces, Luz del Norte, true",
        "matriz, Matrices, true",
        "policies, Trade policy, true",
        "company, Companies, true",
        "taxes, Tax advice, true",
        "redes, Crédito, false",
        "andes, Demanda, false",
        "204s, Factura 204, false"
    })
    void singularAndPluralFindEachOther(String typed, String text, boolean found) {
        assertThat(SearchTerms.of(typed).matches(text)).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(strings = {"textil", "energia", "mercados", "laboratorio"})
    void everySingleTypoIsCorrectedAndFoundInTheIndex(String word) {
        List<String> typos = new ArrayList<>();
        for (int at = 0; at < word.length(); at++) {
            String before = word.substring(0, at);
            typos.add(before + "w" + word.substring(at + 1));
            typos.add(before + "w" + word.substring(at));
            if (at > 0 && at < word.length() - 1) {
                typos.add(before + word.substring(at + 1));
                typos.add(before + word.charAt(at + 1) + word.charAt(at) + word.substring(at + 2));
            }
        }

        assertThat(typos).isNotEmpty().allSatisfy(typo -> {
            SearchTypoCorrector searchTypoCorrector = new SearchTypoCorrector(SearchTerms.of(typo));
            assertThat(searchTypoCorrector.correct(Stream.of("Plan de " + word)))
                    .contains(word);
            assertThat(searchTypoCorrector.indexPatterns()).anyMatch(it -> (" " + word).matches(it.replace("%", ".*")));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "enerjya, Energía", "enerjia electrika, Energía Eléctrica", "enerjia solar, Energía Eléctrica",
                "900123457, 900123456",
        "PX-2026-001, PR-2026-001", "FACX 204, FACT 204", "facx, FACT204", "sol, Sal"
    })
    void twoTyposNumbersReferencesAndShortWordsAreNotCorrected(String typed, String text) {
        assertThat(new SearchTypoCorrector(SearchTerms.of(typed)).correct(Stream.of(text)))
                .isEmpty();
    }
}
