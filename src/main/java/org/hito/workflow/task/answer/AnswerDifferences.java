package org.hito.workflow.task.answer;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.RenamedRows;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Formats replaced answers with their labels and authors, in the current language. Callers check who may read them. */
@Component
public class AnswerDifferences {

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final Documents documents;
    private final People people;
    private final MessageSource messages;
    private final JsonMapper json;

    AnswerDifferences(
            DeployedForms forms,
            FormTextSource texts,
            Documents documents,
            People people,
            MessageSource messages,
            JsonMapper json) {
        this.forms = forms;
        this.texts = texts;
        this.documents = documents;
        this.people = people;
        this.messages = messages;
        this.json = json;
    }

    public List<AnswerDifference> of(UUID initiative, List<ReplacedAnswer> answers) {
        if (answers.isEmpty()) {
            return List.of();
        }
        Map<UUID, PersonView> authors =
                people.all(answers.stream().map(ReplacedAnswer::author).collect(Collectors.toSet()));
        return answers.stream()
                .flatMap(it -> followingRenames(it, answers).stream())
                .map(it -> of(
                        initiative,
                        it,
                        Optional.ofNullable(authors.get(it.author()))
                                .map(PersonView::displayName)
                                .orElse("")))
                .toList();
    }

    /** @param review an entry of a frozen document, which may have {@code changedSince} */
    public List<AnswerDifference> changedSince(UUID initiative, JsonNode review) {
        return of(
                initiative,
                review.path("changedSince")
                        .valueStream()
                        .map(it -> json.treeToValue(it, ReplacedAnswer.class))
                        .toList());
    }

    /** Empty if the answer changed only because rows that it refers to were renamed. */
    private Optional<ReplacedAnswer> followingRenames(ReplacedAnswer answer, List<ReplacedAnswer> all) {
        ObjectNode before = json.createObjectNode();
        ObjectNode after = json.createObjectNode();
        Stream.concat(all.stream().filter(it -> it.form().equals(answer.form())), Stream.of(answer))
                .forEach(it -> {
                    before.set(it.key(), it.before());
                    after.set(it.key(), it.after());
                });
        FormSchema schema = forms.in(answer.deployment(), answer.form()).schema();
        JsonNode followed = RenamedRows.between(schema, before, after)
                .followedIn(schema, before)
                .path(answer.key());
        return FormVersion.isSame(followed, answer.after())
                ? Optional.empty()
                : Optional.of(new ReplacedAnswer(
                        answer.deployment(),
                        answer.form(),
                        answer.key(),
                        followed,
                        answer.after(),
                        answer.author(),
                        answer.at()));
    }

    private AnswerDifference of(UUID initiative, ReplacedAnswer answer, String author) {
        DeployedForms.DeployedForm form = forms.in(answer.deployment(), answer.form());
        FormSchema schema = form.schema().localised(texts.of(form, LocaleContextHolder.getLocale()));
        List<String> before = lines(initiative, schema, answer, answer.before());
        List<String> after = lines(initiative, schema, answer, answer.after());
        if (before.equals(after)) {
            // Such as another file with the same name.
            after = after.stream()
                    .map(it -> messages.getMessage(
                            "reviews.same-name", new Object[] {it}, LocaleContextHolder.getLocale()))
                    .toList();
        }
        return new AnswerDifference(
                schema.title(),
                schema.field(answer.key()).map(FormField::label).orElse(answer.key()),
                difference(before, after),
                difference(after, before),
                author,
                answer.at());
    }

    /** Of a table, only the rows that differ are shown, unless nothing but their order does. */
    private static String difference(List<String> lines, List<String> others) {
        boolean reordered = others.containsAll(lines) && lines.containsAll(others);
        return lines.stream().filter(it -> reordered || !others.contains(it)).collect(Collectors.joining("\n"));
    }

    private List<String> lines(UUID initiative, FormSchema schema, ReplacedAnswer answer, JsonNode value) {
        Locale locale = LocaleContextHolder.getLocale();
        return FormValues.of(
                        schema,
                        schema.json().objectNode().set(answer.key(), value),
                        id -> documents.views(initiative, List.of(id)).stream()
                                .findFirst()
                                .map(it -> new FormDocument(id, it.name(), "", "")),
                        messages,
                        locale)
                .stream()
                .flatMap(it -> lines(it, answer.key()))
                .toList();
    }

    private static Stream<String> lines(FormValue value, String key) {
        if (value.kind() == FormValue.Kind.SECTION) {
            return value.inside().stream().flatMap(it -> lines(it, key));
        }
        return value.kind() != FormValue.Kind.TABLE && value.path().equals(key)
                ? Stream.of(value.line())
                : DoneStep.pairs(value);
    }
}
