package org.hito.creation.questionnaire.wordimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.workflow.paste.PastedCells;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Converts the changed cells of a form's questions, or of a list's rows, to values. */
final class ReturnedValues {

    /**
     * One changed cell.
     *
     * @param printed its text in the export, if it had boxes
     * @param holder the answers or the row that receives its value
     */
    record Entry(
            FormField field,
            QuestionnaireExport.Field exported,
            String printed,
            String text,
            ObjectNode holder,
            String place) {}

    private final PastedCells pasted;
    private final Locale language;
    private final UnreadTexts unread;

    ReturnedValues(PastedCells pasted, Locale language, UnreadTexts unread) {
        this.pasted = pasted;
        this.language = language;
        this.unread = unread;
    }

    /**
     * A text that is not understood leaves the value as it was.
     *
     * @param parent the list or group whose fields the entries have
     * @param entries all with the same holder
     * @return the entries whose text was not understood
     */
    List<Entry> write(FormField parent, List<Entry> entries) {
        Map<FormField, String> words = new LinkedHashMap<>();
        Map<FormField, MarkedChoices> marks = new HashMap<>();
        for (Entry entry : entries) {
            MarkedChoices marked = marks(entry);
            marks.put(entry.field(), marked);
            words.put(entry.field(), String.join("\n", marked.words()));
        }
        PastedCells.Read read = pasted.read(parent, words, language);
        List<Entry> unreadable = new ArrayList<>();
        for (Entry entry : entries) {
            if (!write(
                    entry, Objects.requireNonNull(marks.get(entry.field())), read, parent.type() == FieldType.LIST)) {
                unreadable.add(entry);
            }
        }
        // An amount can name the currency of its row.
        entries.getFirst()
                .holder()
                .setAll(read.values()
                        .remove(words.keySet().stream().map(FormField::key).toList()));
        return unreadable;
    }

    private static MarkedChoices marks(Entry entry) {
        List<FormOption> choices = entry.exported().choices();
        if (choices.isEmpty()) {
            return new MarkedChoices(List.of(), List.of(entry.text()));
        }
        boolean several = entry.field().type().isMultipleChoice();
        boolean splits = several
                && !entry.printed().contains("☐")
                && choices.stream().noneMatch(it -> it.label().contains(";"));
        return MarkedChoices.read(
                splits ? entry.text().replace(';', '\n') : entry.text(), entry.printed(), choices, several);
    }

    /** Returns false if nothing of the text was understood. */
    private boolean write(Entry entry, MarkedChoices marks, PastedCells.Read read, boolean inList) {
        FormField field = entry.field();
        JsonNode typed = read.values().path(field.key());
        String notTaken = read.notTaken().contains(field) ? String.join("\n", marks.words()) : null;
        if (read.assumed().contains(field)) {
            unread.add(UnreadReason.ASSUMED, entry.place(), entry.text());
        }
        if (notTaken != null
                && inList
                && marks.chosen().isEmpty()
                && typed.isMissingNode()
                && field.isUnknownChoice(StringNode.valueOf(notTaken))
                && FormVersion.isEmpty(entry.holder().path(field.key()))) {
            // As after a paste, the list asks what the word means.
            entry.holder().put(field.key(), notTaken);
            unread.add(UnreadReason.CHOICE_IN_DOUBT, entry.place(), notTaken);
            return true;
        }
        if (notTaken != null) {
            unread.add(UnreadReason.NOT_UNDERSTOOD, entry.place(), notTaken);
        }
        List<JsonNode> values = new ArrayList<>();
        marks.chosen().forEach(it -> values.add(valueOf(field, it)));
        (typed.isArray() ? typed.valueStream() : Stream.of(typed))
                .filter(it -> !it.isMissingNode() && !values.contains(it))
                .forEach(values::add);
        if (values.size() > 1
                && !field.type().isMultipleChoice()
                && marks.chosen().size() == 1) {
            // Words replace a tick that was already there.
            values.removeIf(it -> it.equals(entry.holder().path(field.key())));
        }
        if (values.isEmpty()) {
            if (notTaken != null) {
                return false;
            }
            entry.holder().remove(field.key());
        } else if (field.type().isMultipleChoice()) {
            entry.holder().putArray(field.key()).addAll(values);
        } else if (values.size() == 1 && !field.isUnknownChoice(values.getFirst())) {
            entry.holder().set(field.key(), values.getFirst());
        } else {
            unread.add(
                    values.size() > 1 ? UnreadReason.SEVERAL_CHOICES : UnreadReason.NOT_UNDERSTOOD,
                    entry.place(),
                    entry.text());
            return false;
        }
        return true;
    }

    private static JsonNode valueOf(FormField field, String choice) {
        return field.type() == FieldType.CHECKBOX
                ? BooleanNode.valueOf(Boolean.parseBoolean(choice))
                : StringNode.valueOf(choice);
    }
}
