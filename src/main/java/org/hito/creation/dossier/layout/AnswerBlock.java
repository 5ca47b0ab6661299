package org.hito.creation.dossier.layout;

import java.util.List;
import org.hito.form.AnswerTables;
import org.hito.form.FormValue;
import org.hito.platform.print.Block;

/** One part of a dossier's chapter. Unlike a {@link Block}, it keeps the answers, so that a page can link their files. */
public sealed interface AnswerBlock {

    /** Selects its markup in the templates. */
    default String kind() {
        return getClass().getSimpleName();
    }

    /** @param minor whether it stands under another heading of the chapter */
    record Heading(String text, boolean minor) implements AnswerBlock {}

    /** Names what follows, and may be a question. */
    record Label(String text) implements AnswerBlock {}

    /** @param statement whether it stands out, as a vision does */
    record Text(String text, boolean statement) implements AnswerBlock {

        public List<String> paragraphs() {
            return text.lines().filter(it -> !it.isBlank()).toList();
        }
    }

    /** Short answers, each beside its label. */
    record Facts(List<FormValue> answers) implements AnswerBlock {}

    record Table(FormValue list) implements AnswerBlock {

        public AnswerTables.Arranged arranged() {
            return AnswerTables.arrange(list);
        }

        public Block.Table printed() {
            return AnswerTables.of(list);
        }
    }
}
