package org.hito.creation.questionnaire.wordimport;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.form.AnswerTables;
import org.hito.form.FieldType;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import org.hito.form.RowNames;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.problem.ProblemException;
import org.hito.workflow.draft.DraftDifference;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Puts the differences of a merge, and what was not read, into the user's words. */
@Component
class WordImportTexts {

    private final MessageSource messages;
    private final People people;

    WordImportTexts(MessageSource messages, People people) {
        this.messages = messages;
        this.people = people;
    }

    List<WordImport.Change> changes(String step, FormSchema schema, List<DraftDifference> differences) {
        Map<UUID, PersonView> authors = people.all(differences.stream()
                .flatMap(it -> Stream.ofNullable(it.author()))
                .collect(Collectors.toSet()));
        FormDocuments files = id -> Optional.of(new FormDocument(id, text("word-import.attachment"), "", ""));
        return differences.stream()
                .map(it -> new WordImport.Change(
                        step,
                        it.kind(),
                        it.field().path(),
                        label(schema, it),
                        words(schema, it, it.before(), files),
                        words(schema, it, it.after(), files),
                        it.file() != null
                                ? it.file()
                                : Optional.ofNullable(it.author())
                                        .map(authors::get)
                                        .map(PersonView::displayName)
                                        .orElse(null)))
                .toList();
    }

    private String label(FormSchema schema, DraftDifference difference) {
        FormField field = difference.field();
        if (field.type() == FieldType.LIST) {
            return text("word-import.change." + difference.kind(), field.label(), difference.row());
        }
        return DraftDifference.listOf(schema, field)
                .map(list -> String.join(" › ", list.label(), difference.row(), field.label()))
                .orElse(field.label());
    }

    private String words(FormSchema schema, DraftDifference difference, JsonNode value, FormDocuments files) {
        FormField field = difference.field();
        if (difference.kind() == DraftDifference.Kind.ROWS_MOVED
                && RowNames.caption(field).orElse(null) instanceof FormField name) {
            return value.valueStream()
                    .map(it -> it.path(name.key()).asString(""))
                    .collect(Collectors.joining("\n"));
        }
        return FormValues.one(schema, field.path(), value, files, messages, LocaleContextHolder.getLocale())
                .map(AnswerTables::text)
                .orElse("");
    }

    WordImport.Unread unread(ReturnedFile.Unread unread) {
        return new WordImport.Unread(
                unread.reason(), text("UnreadReason." + unread.reason()), unread.place(), unread.text());
    }

    /** Everything that the file has for a step that cannot be written. */
    WordImport.Unread closed(QuestionnaireExport.Step exported, ReturnedFile.Step changes, ProblemException reason) {
        Stream<String> answers = exported.questions().stream()
                .flatMap(
                        it -> Stream.ofNullable(changes.answers().get(it.field().path()))
                                .map(text -> it.code() + " " + it.field().label() + "\n" + text));
        Stream<String> lists = exported.lists().stream()
                .flatMap(it -> Stream.ofNullable(changes.lists().get(it.list().path()))
                        .map(rows -> rows.stream()
                                .filter(row -> !row.cells().isEmpty())
                                .map(ReturnedAnswers::text)
                                .collect(Collectors.joining(
                                        "\n", it.code() + " " + it.list().label() + "\n", ""))));
        return new WordImport.Unread(
                UnreadReason.STEP_CLOSED,
                text("UnreadReason.STEP_CLOSED") + " " + text(reason.messageKey(), reason.args()),
                exported.title(),
                Stream.concat(answers, lists).collect(Collectors.joining("\n\n")));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
