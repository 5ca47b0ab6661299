package org.hito.council.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.StaticMessageSource;

class ItemTitlesTest {

    private static final Locale SPANISH = Locale.forLanguageTag("es");

    private final ItemTitles titles = new ItemTitles(List.of(
            beginnings(List.of("G2, proyecto: "), List.of("G2, project: ")),
            beginnings(
                    List.of("M1, actores movilizados: ", "M2, estrategia validada: "),
                    List.of("M1, actors mobilised: ", "M2, strategy validated: "))));

    @AfterEach
    void backToSpanish() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void generatedTitleIsTranslatedExceptForTheName() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);
        assertThat(titles.say("M2, estrategia validada: Café y cacao"))
                .isEqualTo("M2, strategy validated: Café y cacao");
        assertThat(titles.say("G2, proyecto: M2, estrategia validada: Red"))
                .isEqualTo("G2, project: M2, estrategia validada: Red");

        LocaleContextHolder.setLocale(SPANISH);
        assertThat(titles.say("M1, actors mobilised: Tourism")).isEqualTo("M1, actores movilizados: Tourism");
    }

    @Test
    void aTitleOfAnEarlierReleaseIsShownAndFoundInTodaysWording() {
        ItemTitles reworded = new ItemTitles(List.of(new TitleTemplates() {
            @Override
            public List<String> prefixes(Locale language) {
                return List.of("Hito 2: ");
            }

            @Override
            public List<String> earlierPrefixes(Locale language) {
                return List.of("M2: ");
            }
        }));

        assertThat(reworded.say("M2: Café", SPANISH)).isEqualTo("Hito 2: Café");
        assertThat(reworded.storedVariants("hito", SPANISH)).containsExactly("Hito 2", "M2");
    }

    @Test
    void searchTermExpandsToTheStoredTitlesOfBothLanguages() {
        assertThat(titles.storedVariants("mobilised", Locale.ENGLISH))
                .containsExactly("M1, actores movilizados", "M1, actors mobilised");
        assertThat(titles.storedVariants("proyecto", SPANISH)).containsExactly("G2, proyecto", "G2, project");
        assertThat(titles.storedVariants("mobilised", SPANISH)).isEmpty();
    }

    @Test
    void userWrittenTitleIsNotTranslated() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(titles.say("Plan de formación de la región")).isEqualTo("Plan de formación de la región");
    }

    @Test
    void translatedDocumentNamesKeepTheirNumbersInTheTargetWordOrder() {
        ItemTitles papers = new ItemTitles(List.of(new TitleTemplates() {
            @Override
            public List<String> prefixes(Locale language) {
                return List.of();
            }

            @Override
            public List<String> nameTemplates(Locale language) {
                return language.equals(SPANISH)
                        ? List.of("Ficha {1} del proyecto {0}", "Plan del año {0}")
                        : List.of("Project {0}, sheet {1}", "Plan of the year {0}");
            }
        }));

        assertThat(papers.say("Ficha 2 del proyecto P-0007", Locale.ENGLISH)).isEqualTo("Project P-0007, sheet 2");
        assertThat(papers.say("Plan of the year 2027", SPANISH)).isEqualTo("Plan del año 2027");
        assertThat(papers.say("Plan del año de la moda", Locale.ENGLISH)).isEqualTo("Plan del año de la moda");
    }

    @Test
    void generatedLinesAreTranslatedAndUserWrittenLinesAreNot() {
        StaticMessageSource messages = new StaticMessageSource();
        messages.addMessage("done", SPANISH, "Acciones terminadas: {0} de {1}.");
        messages.addMessage("done", Locale.ENGLISH, "Of {1} actions {0} are finished.");
        messages.addMessage("risks", SPANISH, "{0,choice,1#Hay un riesgo|1<Hay {0} riesgos}.");
        messages.addMessage("risks", Locale.ENGLISH, "{0,choice,1#There is one risk|1<There are {0} risks}.");
        messages.addMessage("done.earlier", SPANISH, "Hechas: {0} de {1}.");
        messages.addMessage("done.earlier", Locale.ENGLISH, "Done: {0} of {1}.");
        ItemTitles texts = new ItemTitles(List.of(new TitleTemplates() {
            @Override
            public List<String> prefixes(Locale language) {
                return List.of();
            }

            @Override
            public List<String> lines(Locale language) {
                return MessageLineTemplates.of(messages, language, "done", "risks");
            }
        }));
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(texts.sayText("Un buen año\nAcciones terminadas: 3 de 4.\n• Hay 2 riesgos.\nHay un riesgo."))
                .isEqualTo("Un buen año\nOf 4 actions 3 are finished.\n• There are 2 risks.\nThere is one risk.");
        assertThat(texts.sayText("Hechas: 3 de 4."))
                .as("a line stored before the message was reworded")
                .isEqualTo("Done: 3 of 4.");
    }

    private static TitleTemplates beginnings(List<String> spanish, List<String> english) {
        return language -> language.equals(SPANISH) ? spanish : english;
    }
}
