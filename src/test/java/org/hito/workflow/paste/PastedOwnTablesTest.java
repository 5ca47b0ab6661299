package org.hito.workflow.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.assertj.core.api.SoftAssertions;
import org.hito.form.AnswerTables;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import org.hito.organisation.sheet.TestVocabularies;
import org.hito.platform.i18n.MessageBundles;
import org.hito.platform.print.Block;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.workflow.paste.PastedRows.Reading;
import org.hito.workflow.paste.PastedRows.Result;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The table in which Hito prints a list can be pasted back into it. */
class PastedOwnTablesTest {

    private static final Locale SPANISH = Locale.forLanguageTag("es");
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final MessageSource TEXTS =
            MessageBundles.of("i18n/paste", "i18n/spreadsheet", "i18n/organisation", "i18n/choices", "i18n/form");

    private final PastedRows pasted = new PastedRows(new SheetReader(), TestVocabularies.organisations(TEXTS), TEXTS);

    @BeforeEach
    void useSpanish() {
        LocaleContextHolder.setLocale(SPANISH);
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void noListOfTheCreationPhasesGainsARowFromItsOwnTable() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        int lists = 0;
        try (Stream<Path> forms = Files.list(Path.of("forms/creation"))) {
            for (Path form : forms.filter(it -> it.toString().endsWith(".form")).toList()) {
                FormSchema schema = schema(form);
                for (FormField list : schema.lists()) {
                    ArrayNode rows = twoRows(list);
                    for (String copy : copies(schema, list, rows)) {
                        softly.assertThat(paste(list, rows, copy).rows())
                                .as("%s %s%n%s", form, list.path(), copy)
                                .isEqualTo(rows);
                        softly.assertThat(paste(list, JSON.arrayNode(), copy).rows())
                                .as("%s %s, when empty%n%s", form, list.path(), copy)
                                .hasSize(list.hasOwnRows() ? 2 : 0);
                    }
                    lists++;
                }
            }
        }
        softly.assertAll();
        assertThat(lists).isGreaterThan(40);
    }

    @Test
    void theAnswersBelowARowReturnToTheirFields() {
        FormSchema schema = schema(Path.of("forms/creation/validate-activity.form"));
        FormField experts = schema.field("experts").orElseThrow();
        ArrayNode rows = twoRows(experts);

        assertThat(copies(schema, experts, rows)).hasSize(2).allSatisfy(copy -> {
            assertThat(copy).contains("Argumentos: ");
            assertThat(paste(experts, JSON.arrayNode(), copy).rows()).isEqualTo(rows);
        });
    }

    private Result paste(FormField list, ArrayNode rows, String text) {
        return pasted.paste(list, rows, text, null, Set.of(), Reading.AUTOMATIC);
    }

    private static ArrayNode twoRows(FormField list) {
        ArrayNode rows = JSON.arrayNode();
        for (String word : List.of("Norte", "Sur")) {
            ObjectNode row = rows.addObject();
            for (FormField field : FormField.flatten(list.children())) {
                if (field.isHiddenBy(row)) {
                    continue;
                }
                switch (field.type()) {
                    case TEXTFIELD -> row.put(field.key(), "Valle del " + word);
                    case TEXTAREA ->
                        row.put(
                                field.key(),
                                ("Así lo ven en el " + word + ". ").repeat(7).strip());
                    case NUMBER -> row.put(field.key(), field.isPosition() ? rows.size() : 150 + rows.size());
                    case DATE -> row.put(field.key(), "2027-03-0" + rows.size());
                    case CHECKBOX -> row.put(field.key(), rows.size() == 1);
                    case SELECT, RADIO ->
                        field.options().stream()
                                .skip(rows.size() - 1L)
                                .findFirst()
                                .ifPresent(it -> row.put(field.key(), it.value()));
                    case CHECKLIST, TAGLIST ->
                        field.options().stream().limit(2).map(it -> it.value()).forEach(row.putArray(field.key())::add);
                    default -> {}
                }
            }
        }
        return rows;
    }

    /** The plain text and the HTML that the clipboard gets. */
    private static List<String> copies(FormSchema schema, FormField list, ArrayNode rows) {
        Block.Table table =
                AnswerTables.of(FormValues.one(schema, list.path(), rows, FormDocuments.NONE, TEXTS, SPANISH)
                        .orElseThrow());
        List<List<String>> lines = new ArrayList<>();
        lines.add(table.columns().stream().map(Block.Column::heading).toList());
        for (Block.Row row : table.rows()) {
            lines.add(row.cells());
            row.details().forEach(it -> lines.add(List.of((it.label() + " " + it.text()).strip())));
        }
        String wide = "<td colspan=" + table.columns().size() + ">";
        return List.of(
                lines.stream().map(it -> String.join("\t", it)).collect(Collectors.joining("\n")),
                lines.stream()
                        .map(it -> "<tr>" + (it.size() == 1 ? wide : "<td>") + String.join("<td>", it))
                        .collect(Collectors.joining("", "<table>", "</table>")));
    }

    private static FormSchema schema(Path form) {
        return FormSchema.read(form.toString(), Uncheck.get(() -> Files.readString(form)));
    }
}
