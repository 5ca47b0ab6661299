package org.hito.admin.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.ResourceBundleMessageSource;
import org.springframework.core.io.ClassPathResource;

class ContactFileReadingTest {

    private static final String INES = "Inés María Quiroga Peña <ines@example.org>";
    private static final String TOMAS = "Tomás Ibáñez Roa <tomas@example.org>";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outlook-contacts-spanish.csv",
                "google-contacts.csv",
                "four-name-columns.csv",
                "contacts/outlook-english.csv",
                "contacts/outlook-spanish.csv",
                "contacts/google-old.csv",
                "contacts/google-new.csv",
                "contacts/google-spanish.csv"
            })
    void readsEveryPartOfTheNameAndTheFirstAddress(String file) throws IOException {
        assertThat(sample(file)).containsExactly(INES, TOMAS);
    }

    @Test
    void aFullNameBesideItsPartsIsReadOnce() throws IOException {
        assertThat(sample("full-name-and-surname.csv")).containsExactly("Inés Quiroga Peña <ines@example.org>");
    }

    @Test
    void addressesAreCleaned() throws IOException {
        assertThat(sample("address-with-extras.csv"))
                .containsExactly("Inés Quiroga Peña <ines@example.org>", TOMAS, "Olga Zuleta Mar <olga@example.org>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Segundo apellido;Primer apellido;Segundo nombre;Primer nombre | Peña;Quiroga;María;Inés | Inés María Quiroga Peña
            Nombres;Primer apellido;Segundo apellido | Ana;García;García | Ana García García
            Nombre;Apellidos | Inés Quiroga Peña;QUIROGA PENA | Inés Quiroga Peña
            Nombre completo;Primer apellido | Inés Quiroga Peña;Quiroga | Inés Quiroga Peña
            Nombre completo;Apellidos | Inés María;Quiroga Peña | Inés María Quiroga Peña
            Nombre completo;Primer nombre;Primer apellido | Inés María Quiroga Peña;Inés;Quiroga | Inés María Quiroga Peña
            Nombre completo;Nombres;Apellidos | ;Inés;Quiroga | Inés Quiroga
            Display name;First name;Last name | Quiroga, Inés;Inés;Quiroga | Inés Quiroga
            Nombres;Apellidos;Primer apellido;Segundo apellido | Inés;Quiroga Peña;Quiroga;Peña | Inés Quiroga Peña
            Nombres;Primer nombre;Segundo nombre;Apellidos | Inés María;Inés;María;Quiroga | Inés María Quiroga
            Primer nombre;Segundo nombre;Apellido | Li;N/A;Na | Li Na
            display_name;username | Inés Quiroga;ines | Inés Quiroga
            """)
    void joinsEachPartOnce(String headings, String row, String name) {
        assertThat(read(headings + "\n" + row)).containsExactly(name + " <>");
    }

    @Test
    void aGivenNameMayEqualTheSurname() {
        assertThat(read("Nombres;Apellidos\nJuan Martín;Martín\nAna;Ruiz"))
                .containsExactly("Juan Martín Martín <>", "Ana Ruiz <>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Total: 2 personas", "Total de personas: 2", "Fuente: Cámara de comercio"})
    void footerLineIsNotReadAsAPerson(String line) {
        assertThat(read("Nombre;Correo\nAna Ruiz;ana@example.org\nEva Mora;\n" + line))
                .containsExactly("Ana Ruiz <ana@example.org>", "Eva Mora <>");
    }

    @Test
    void aListHasAtMostTwoThousandPeople() {
        String full = "Nombre;Correo\n" + "Ana Ruiz;ana@example.org\n".repeat(2_000);
        assertThat(read(full)).hasSize(2_000);
        assertThatThrownBy(() -> read(full + "Eva Mora;eva@example.org")).isInstanceOf(TooLarge.class);
    }

    private static List<String> sample(String file) throws IOException {
        return read(new ClassPathResource("spreadsheets/" + file).getContentAsByteArray());
    }

    private static List<String> read(String csv) {
        return read(csv.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> read(byte[] csv) {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasenames("i18n/identity", "i18n/choices");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        Mapping mapping =
                Mapping.of(new PeopleSchema(texts), List.of(new SheetReader().open("people.csv", csv)), Answers.NONE);
        assertThat(mapping.problems()).isEmpty();
        return mapping.sheet().sheet().lines().stream()
                .map(it -> new PersonRow(mapping.sheet(), it))
                .map(it ->
                        it.name() + " <" + it.addresses().stream().findFirst().orElse("") + ">")
                .toList();
    }
}
