package org.hito.modelling.editor;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.validation.RequestModel;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes which roles and groups may start a request process that the chamber has defined. */
@Component
@Order(5)
class ChangeProcessStarters implements GuidedChange {

    private static final String STARTERS = "starters";

    private final DraftTexts texts;
    private final AssigneeOptions assigneeOptions;

    ChangeProcessStarters(DraftTexts texts, AssigneeOptions assigneeOptions) {
        this.texts = texts;
        this.assigneeOptions = assigneeOptions;
    }

    @Override
    public String key() {
        return "starters";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        return file.isRequest() ? List.of(new Item("", texts.title(file), "")) : List.of();
    }

    @Override
    public Prompt prompt(DraftFile file, String element) {
        ObjectNode initial = JsonNodeFactory.instance.objectNode();
        String groups = file.xml().first("process").getAttributeNS(ModelXml.CAMUNDA, "candidateStarterGroups");
        (groups.isBlank() ? RequestModel.STARTER_ROLES.stream() : Stream.of(groups.split(",")))
                .map(String::strip)
                .forEach(initial.putArray(STARTERS)::add);
        return new Prompt(
                texts.editorForm("request")
                        .only(List.of(STARTERS))
                        .titled(texts.message("action.starters"))
                        .withChoice(STARTERS, assigneeOptions.starters(LocaleContextHolder.getLocale())),
                initial);
    }

    @Override
    public DraftFile apply(DraftFile file, String element, ObjectNode answers) {
        ModelXml model = file.xml();
        set(model, answers);
        return file.withContent(model.bytes());
    }

    static void set(ModelXml model, JsonNode answers) {
        String groups =
                answers.path(STARTERS).valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
        model.first("process").setAttributeNS(ModelXml.CAMUNDA, "camunda:candidateStarterGroups", groups);
    }
}
