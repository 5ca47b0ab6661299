package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** The headings and cell values of files of organisations. Both languages are recognised, whichever the user has chosen. */
@Component
class OrganisationSheetLabels {

    private final MessageSource texts;
    private final Vocabulary<Column> columns;
    private final Map<String, ChoiceWords> choices;
    private final Vocabulary<Hint> hints = new Vocabulary<>();

    /** What a heading says beyond its {@link Column}. */
    enum Hint {
        /** The error messages in a download of invalid rows. */
        ERRORS("actor.import.what"),
        SURNAME("actor.import.heading.surname"),
        /** The name of a person or of an organisation. */
        ANY_NAME("Column.NAME"),
        /** One of the organisation's chain links, not all of them. */
        ONE_LINK("actor.import.heading.one-link");

        private final String key;

        Hint(String key) {
            this.key = key;
        }
    }

    OrganisationSheetLabels(MessageSource texts) {
        this.texts = texts;
        columns = Vocabulary.of(texts, Column.class);
        choices = Map.of(
                Column.KIND.name(), ChoiceWords.of(texts, ActorKind.class),
                Column.SIZE.name(), ChoiceWords.of(texts, FirmSize.class),
                Column.CHAIN_LINKS.name(), ChoiceWords.of(texts, ChainLink.class));
        for (Hint hint : Hint.values()) {
            hints.add(hint, Vocabulary.words(texts, hint.key));
        }
    }

    Vocabulary<Column> columns() {
        return columns;
    }

    boolean isKind(String written) {
        return Objects.requireNonNull(choices(Column.KIND.name()))
                .findByLabel(written)
                .isPresent();
    }

    /** Null for a field that holds no choice. */
    @Nullable
    ChoiceWords choices(String field) {
        return choices.get(field);
    }

    boolean is(String heading, Hint hint) {
        return hints.find(heading) == hint;
    }

    /** The field key of each column. */
    List<@Nullable String> recognise(ImportTarget target, Sheet sheet) {
        List<@Nullable String> keys = new ArrayList<>(target.recognise(sheet));
        List<String> header = sheet.header();
        IntStream.range(0, header.size())
                .filter(it -> namesPerson(header.get(it), header))
                .forEach(it -> keys.set(it, null));
        return keys;
    }

    /** In a contact export, "Name" beside a surname is the person's, and the organisation has a column of its own. */
    boolean namesPerson(String heading, List<String> header) {
        return is(heading, Hint.ANY_NAME)
                && header.stream().anyMatch(it -> is(it, Hint.SURNAME))
                && header.stream().anyMatch(it -> columns.find(it) == Column.NAME && !is(it, Hint.ANY_NAME));
    }

    String word(@Nullable Enum<?> constant, Locale locale) {
        return constant == null ? "" : texts.getMessage(Message.of(constant).key(), null, locale);
    }

    String word(@Nullable Boolean answer, Locale locale) {
        return answer == null ? "" : texts.getMessage(answer ? "actor.yes" : "actor.no", null, locale);
    }
}
