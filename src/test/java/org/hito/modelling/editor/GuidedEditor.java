package org.hito.modelling.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.i18n.MessageBundles;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.engine.ModelChecks;
import org.springframework.context.MessageSource;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A test helper that applies the model editor's form-based changes to a draft in memory. No user groups or people exist
 * to assign tasks to.
 */
public final class GuidedEditor {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    private final GuidedChanges changes;
    private final RequestProcessGenerator requests;
    private SortedMap<String, byte[]> own = new TreeMap<>();

    public GuidedEditor() {
        MessageSource messages = MessageBundles.of("i18n/modelling");
        DraftTexts texts;
        try {
            texts = new DraftTexts(messages);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        AssigneeOptions assigneeOptions = new AssigneeOptions(mock(Assignees.class), messages);
        AnswerConditions conditions = new AnswerConditions(texts);
        EditableSteps editableSteps = new EditableSteps(texts, conditions);
        ReviewLoop reviews = new ReviewLoop(texts);
        requests = new RequestProcessGenerator(texts, assigneeOptions, reviews);
        changes = new GuidedChanges(List.of(
                new AddStep(texts, editableSteps, assigneeOptions, conditions, reviews),
                new ReassignStep(texts, editableSteps, assigneeOptions),
                new MoveStep(texts, editableSteps, conditions, reviews),
                new RemoveStep(texts, editableSteps),
                new ChangeLimit(texts, conditions),
                new ChangeProcessStarters(texts, assigneeOptions),
                new ChangeQuestion(texts),
                new AddQuestion(texts, new ModelChecks()),
                new ChangeThreshold(texts)));
    }

    public SortedMap<String, byte[]> files() {
        return own;
    }

    public GuidedEditor reset(SortedMap<String, byte[]> files) {
        own = files;
        return this;
    }

    /** @param answers JSON, with optional quotes around names */
    public GuidedEditor apply(String change, String name, String element, String answers) {
        assertThat(elements(change, name)).contains(element);
        own = changes.find(file(name), change)
                .apply(file(name), element, (ObjectNode) JSON.readTree(answers))
                .own();
        return this;
    }

    /** Returns the name of the process file. */
    public String createRequest(String answers) {
        DraftFile process = requests.create(own, (ObjectNode) JSON.readTree(answers));
        own = process.own();
        return process.name();
    }

    List<String> elements(String change, String name) {
        return changes.find(file(name), change).items(file(name)).stream()
                .map(GuidedChange.Item::element)
                .toList();
    }

    FormSchema form(String change, String name, String element) {
        return changes.find(file(name), change).prompt(file(name), element).schema();
    }

    List<String> options(String change, String name, String element, String field) {
        return form(change, name, element).field(field).orElseThrow().options().stream()
                .map(FormOption::value)
                .toList();
    }

    DraftFile file(String name) {
        return new DraftFile(name, own);
    }
}
