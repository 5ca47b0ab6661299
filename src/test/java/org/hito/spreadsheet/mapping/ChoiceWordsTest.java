package org.hito.spreadsheet.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.platform.i18n.MessageBundles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.MessageSource;

class ChoiceWordsTest {

    private static final MessageSource TEXTS = MessageBundles.of("i18n/choices", "i18n/organisation");

    private final ChoiceWords kinds = ChoiceWords.of(TEXTS, ActorKind.class);

    @ParameterizedTest
    @CsvSource({
        "Universidad, ACADEMIA", "universities, ACADEMIA", "ALCALDIA, PUBLIC_LOCAL", "Gobernaciones, PUBLIC_REGIONAL",
        "Gremios, SUPPORT_PRIVATE", "Banco, FINANCE", "Empresas, FIRM", "support_mixed, SUPPORT_MIXED"
    })
    void everydayWordsNameAnOption(String word, ActorKind kind) {
        assertThat(kinds.find(word, ActorKind.class)).isEqualTo(kind);
        assertThat(kinds.doubts(word)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Cooperativa, FIRM FINANCE",
        "Entidad pública, PUBLIC_NATIONAL PUBLIC_REGIONAL PUBLIC_LOCAL",
        "Zapato, ''",
        "de, ''",
        "'', ''"
    })
    void aWordOfSeveralOptionsOrOfNoneIsNotTaken(String word, String options) {
        assertThat(kinds.find(word)).isEmpty();
        assertThat(String.join(
                        " ",
                        kinds.doubts(word).stream().map(Question.Option::value).toList()))
                .isEqualTo(options);
    }

    @Test
    void anAnswerCountsOnlyIfItWasOffered() {
        assertThat(kinds.answeredBy(_ -> "FINANCE").find("Cooperativa")).contains("FINANCE");
        assertThat(kinds.answeredBy(_ -> "MEDIA").find("Cooperativa")).isEmpty();
        assertThat(kinds.answeredBy(_ -> "MEDIA").find("Zapato")).isEmpty();
    }

    @Test
    void aPartOfOneLabelIsAskedAboutButItsRemarkMayBeLeftOut() {
        ChoiceWords own = ChoiceWords.of(TEXTS, Map.of("A", List.of("No aplica"), "B", List.of("Vigente (este año)")));

        assertThat(own.find("aplica")).isEmpty();
        assertThat(own.doubts("aplica")).hasSize(2);
        assertThat(own.find("vigente")).contains("B");
    }

    @Test
    void aChambersFieldHasTheWordsOfTheTypeWithMostOfItsValuesButItsOwnLabelsComeFirst() {
        ChoiceWords copy = ChoiceWords.of(
                TEXTS, Map.of("FIRM", List.of("Empresa"), "FINANCE", List.of("Financiador"), "OWN", List.of("Banco")));
        ChoiceWords unrelated =
                ChoiceWords.of(TEXTS, Map.of("FINANCE", List.of("Crédito"), "SALES", List.of("Ventas")));

        assertThat(copy.find("Aseguradora")).contains("FINANCE");
        assertThat(copy.find("Banco")).contains("OWN");
        assertThat(unrelated.find("Banco")).isEmpty();
    }

    @Test
    void aListIsNotSplitInsideALabel() {
        assertThat(ChoiceWords.of(TEXTS, ChainLink.class)
                        .several("Materia prima e insumos; Maquinaria y Clientes\nCueros y telas, Insumos"))
                .containsExactly("RAW_MATERIAL", "MACHINERY", "DISTRIBUTION", "Cueros y telas");
    }

    @Test
    void aSynonymIsNoLabel() {
        assertThat(kinds.find("Municipio")).isPresent();
        assertThat(kinds.findByLabel("Municipio")).isEmpty();
        assertThat(kinds.findByLabel("empresa")).contains("FIRM");
    }
}
