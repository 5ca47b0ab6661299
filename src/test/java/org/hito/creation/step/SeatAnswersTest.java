package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.form.SeatPlaceholders;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.ResourceBundleMessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Checks how open seats are converted between a page and storage. */
class SeatAnswersTest {

    private static final ArrayNode STORED = seats("""
            [{"firm":"Hilos","holder":"Ana Mesa","position":"MANAGER"},
             {"firm":"Telas","holder":"Persona por designar 2","position":"PRESIDENT"},
             {"firm":"Firm to invite 1","holder":"PERSON TO NAME 3","position":"DIRECTOR"},
             {"firm":"Empresa por invitar 2","holder":"Luis Gil","position":"PRESIDENT"}]""");

    private final SeatAnswers answers = new SeatAnswers(placeholders());

    @Test
    void theFormGetsNineSeatsWithoutThePlaceholdersOfEitherLanguage() {
        assertThat((Object) answers.forForm(STORED)).isEqualTo(seats("""
                                [{"firm":"Hilos","holder":"Ana Mesa","position":"MANAGER"},{"firm":"Telas","holder":""},
                                 %1$s,{"firm":"","holder":"Luis Gil","position":"PRESIDENT"},%1$s,%1$s,%1$s,%1$s,%1$s]""".formatted("{\"firm\":\"\",\"holder\":\"\"}")));
    }

    @Test
    void seatsThatStayOpenAreStoredAsTheyWere() {
        ArrayNode stored = answers.forStorage(answers.forForm(STORED), STORED);

        assertThat(stored.valueStream().limit(4)).containsExactlyElementsOf(STORED);
        assertThat((Object) answers.forStorage(answers.forForm(stored), stored)).isEqualTo(stored);
    }

    @Test
    void anOpenSeatIsStoredAsEmpty() {
        ArrayNode sent = seats("""
                [{},{"firm":"empresa por invitar 1","holder":" ","position":"PRESIDENT"},{"firm":"Telas","holder":null}]""");

        assertThat((Object) answers.forStorage(sent, seats("[]"))).isEqualTo(seats("[{},{},{\"firm\":\"Telas\"}]"));
    }

    @Test
    void aNamedPersonGetsNoPositionAndWrongTypesAreLeftToValidation() {
        ArrayNode sent = seats("[{\"firm\":\"Hilos\",\"holder\":\"Ana Mesa\"},7,{\"firm\":[],\"holder\":{}}]");

        assertThat((Object) answers.forStorage(sent, STORED)).isEqualTo(sent);
    }

    private static ArrayNode seats(String json) {
        JsonNode seats = JsonMapper.shared().readTree(json);
        return (ArrayNode) seats;
    }

    private static SeatPlaceholders placeholders() {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasename("i18n/creation");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        return new SeatPlaceholders(texts);
    }
}
