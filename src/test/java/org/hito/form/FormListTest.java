package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.GeneratedDocs;
import org.hito.form.FormContentTest.Form;
import org.junit.jupiter.api.Test;

/** Generates {@code src/docs/reference/form-list.md} from the form files, their English titles and the process models. */
class FormListTest {

    private static final Pattern FORM_REFERENCE = Pattern.compile("camunda:formRef=\"([^\"]+)\"");

    @Test
    void theListOfFormsIsUpToDate() throws IOException {
        Properties english = englishTexts();
        Map<String, Set<String>> models = modelsByForm();
        List<Form> forms = FormContentTest.forms();
        assertThat(forms).isNotEmpty();

        StringBuilder table = new StringBuilder(GeneratedDocs.row("folder", "id", "title", "Spanish title", "models"));
        table.append("|---|---|---|---|---|\n");
        for (Form form : forms) {
            table.append(GeneratedDocs.row(
                    form.module(),
                    "`" + form.name() + "`",
                    english.getProperty(form.module() + "." + form.name(), ""),
                    form.json().path("title").asString(),
                    String.join(", ", models.getOrDefault(form.name(), Set.of()))));
        }

        GeneratedDocs.assertUpToDate("reference/form-list.md", table.toString());
    }

    private static Properties englishTexts() throws IOException {
        Properties texts = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of("src/main/resources/i18n/forms_en.properties"))) {
            texts.load(reader);
        }
        return texts;
    }

    private static Map<String, Set<String>> modelsByForm() throws IOException {
        Map<String, Set<String>> models = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("bpmn"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".bpmn")).toList()) {
                String model = "`" + file.getFileName().toString().replace(".bpmn", "") + "`";
                Matcher reference = FORM_REFERENCE.matcher(Files.readString(file));
                while (reference.find()) {
                    models.computeIfAbsent(reference.group(1), form -> new TreeSet<>())
                            .add(model);
                }
            }
        }
        return models;
    }
}
