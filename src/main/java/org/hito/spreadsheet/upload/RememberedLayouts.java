package org.hito.spreadsheet.upload;

import java.util.List;
import java.util.Optional;
import org.hito.platform.CurrentUser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers how a user assigned the columns, for their next file with the same headings. The decimal sign and the date order are never
 * remembered, because equal headings say nothing about the program that saved a file.
 */
@Component
class RememberedLayouts {

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentUser currentUser;

    RememberedLayouts(JdbcClient jdbc, JsonMapper json, CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.json = json;
        this.currentUser = currentUser;
    }

    AnswerMemory of(Importer importer) {
        return new AnswerMemory() {
            @Override
            public Optional<Answers> recall(Mapping proposed) {
                return find(importer, proposed);
            }

            @Override
            public boolean needsReview(Mapping proposed, Mapping recalled) {
                return !sameNumberColumns(proposed.sheet(), recalled.sheet());
            }

            @Override
            public void previewed(Mapping mapping) {
                remember(importer, mapping);
            }
        };
    }

    /** Files with the headings "Date" and "Value" may hold different series, so a remembered number column is shown again. */
    private static boolean sameNumberColumns(MappedSheet proposed, MappedSheet remembered) {
        return proposed.target().fields().stream()
                .filter(it -> it.type() == ImportField.Type.NUMBER)
                .allMatch(it -> proposed.columns(it.key()).equals(remembered.columns(it.key())));
    }

    /** Ignores a layout with a field that the importer no longer offers. */
    private Optional<Answers> find(Importer importer, Mapping mapping) {
        return key(mapping)
                .flatMap(key -> jdbc.sql(
                                "SELECT answers FROM spreadsheet_layout WHERE person = ? AND importer = ? AND headings = ?")
                        .params(currentUser.person(), importer.name(), key)
                        .query((row, n) -> json.readValue(row.getString("answers"), Answers.class))
                        .optional())
                .filter(answers -> answers.columns().orElse(List.of()).stream()
                        .allMatch(it -> it.isEmpty()
                                || mapping.sheet().target().field(it).isPresent()));
    }

    private void remember(Importer importer, Mapping mapping) {
        key(mapping)
                .ifPresent(key -> jdbc.sql("""
                        INSERT INTO spreadsheet_layout (person, importer, headings, answers) VALUES (?, ?, ?, ?)
                        ON CONFLICT (person, importer, headings) DO UPDATE SET answers = excluded.answers
                        """)
                        .params(currentUser.person(), importer.name(), key, json.writeValueAsString(layout(mapping)))
                        .update());
    }

    private static Answers layout(Mapping mapping) {
        return mapping.answers()
                .only(mapping.schema().rememberedQuestions()::contains)
                .withColumns(mapping.sheet().fieldKeys());
    }

    private static Optional<String> key(Mapping mapping) {
        if (!mapping.singleSheet() || mapping.sheet().sheet().headingRow() == 0) {
            return Optional.empty();
        }
        return Optional.of(mapping.sheet().layout());
    }
}
