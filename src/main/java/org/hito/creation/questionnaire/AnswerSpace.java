package org.hito.creation.questionnaire;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.AnswerTables;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormValue;
import org.hito.platform.print.Block;
import org.jspecify.annotations.Nullable;

/** What stands below a question other than a list: boxes to tick, the answer, or lines to write on. */
final class AnswerSpace {

    /** A question with more choices, such as a country, is answered in writing. */
    static final int MOST_CHOICES = 15;

    private static final int LINE_LENGTH = 90;
    private static final int LINES_FOR_PROSE = 3;
    private static final String TICKED = "☒\u00A0";
    private static final String UNTICKED = "☐\u00A0";
    private static final String GAP = "\u2003\u2003";

    private AnswerSpace() {}

    /** Empty for files that nobody has attached. */
    static Optional<Block> of(FormField field, @Nullable FormValue answer, QuestionnaireTexts texts) {
        List<String> choices = texts.choices(field);
        if (!choices.isEmpty() && choices.size() <= MOST_CHOICES) {
            return Optional.of(boxes(choices, chosen(answer)));
        }
        if (answer != null) {
            return Optional.of(new Block.Paragraph(Block.Style.BODY, AnswerTables.text(answer)));
        }
        return field.type() == FieldType.FILES
                ? Optional.empty()
                : Optional.of(lines(field.type() == FieldType.TEXTAREA ? LINES_FOR_PROSE : 1));
    }

    private static List<String> chosen(@Nullable FormValue answer) {
        if (answer == null) {
            return List.of();
        }
        return answer.kind() == FormValue.Kind.ITEMS ? answer.items() : List.of(answer.text());
    }

    /** An answer that is no longer among the choices follows them. */
    private static Block boxes(List<String> choices, List<String> chosen) {
        List<String> boxes = Stream.concat(choices.stream(), chosen.stream().filter(it -> !choices.contains(it)))
                .map(it -> (chosen.contains(it) ? TICKED : UNTICKED) + it)
                .toList();
        return new Block.Paragraph(Block.Style.BODY, inLines(boxes));
    }

    /** Starts a line before a choice that would not fit, so that a box stays with its label. */
    private static String inLines(List<String> boxes) {
        StringBuilder text = new StringBuilder();
        for (String box : boxes) {
            int used = text.length() - text.lastIndexOf("\n");
            if (!text.isEmpty()) {
                text.append(used + box.length() <= LINE_LENGTH ? GAP : "\n");
            }
            text.append(box);
        }
        return text.toString();
    }

    private static Block lines(int count) {
        return new Block.Table(
                List.of(new Block.Column("", 100, false)),
                Collections.nCopies(count, new Block.Row(List.of(""), List.of())));
    }
}
