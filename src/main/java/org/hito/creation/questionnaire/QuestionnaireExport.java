package org.hito.creation.questionnaire;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import org.hito.form.FormOption;
import org.hito.initiative.Phase;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a downloaded questionnaire said. A returned file is compared with it.
 *
 * @param lines all its text outside the answers
 */
public record QuestionnaireExport(Phase phase, Locale language, List<Step> steps, SortedSet<String> lines) {

    /**
     * @param answers with the ids of their rows
     * @param carriedRows the ids of the rows that came from earlier steps
     */
    public record Step(
            String form,
            String title,
            ObjectNode answers,
            Set<String> carriedRows,
            List<Question> questions,
            List<Table> lists) {}

    /**
     * A question, or a column of a list.
     *
     * @param choices with the labels of the file's language
     */
    public record Field(String path, String label, List<FormOption> choices) {}

    /** @param text what its answer cell held */
    public record Question(String code, Field field, String text) {}

    /** @param name the path of the column that names a row, or empty */
    public record Table(String code, Field list, List<Field> columns, String name, List<Row> rows) {

        /** Empty if no column names a row. */
        public String nameOf(Row row) {
            int column = nameColumn();
            return column < 0 ? "" : row.texts().get(column);
        }

        /** The index of the column that names a row, or -1. */
        public int nameColumn() {
            return columns.stream().map(Field::path).toList().indexOf(name);
        }
    }

    /**
     * @param index its position in the step's answers
     * @param texts one for each column
     */
    public record Row(String code, int index, List<String> texts) {}
}
