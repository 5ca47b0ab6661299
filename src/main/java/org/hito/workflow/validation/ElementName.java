package org.hito.workflow.validation;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.util.StringUtils;

/**
 * An element as Camunda Modeler shows it, such as: Timer Boundary Event “Deadline”. The Modeler is in English only.
 *
 * @param name its label; for a flow without one, the labels of its ends; or else its id
 */
public record ElementName(String type, String name) implements MessageSourceResolvable {

    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[a-z])(?=[A-Z])");
    private static final String DEFINITION = "EventDefinition";

    static ElementName of(ModelElementInstance element) {
        String trigger = element.getDomElement().getChildElements().stream()
                .map(DomElement::getLocalName)
                .filter(it -> it.endsWith(DEFINITION))
                .map(it -> words(it.replace(DEFINITION, "")) + " ")
                .collect(Collectors.joining());
        String name = element instanceof SequenceFlow flow && !StringUtils.hasText(flow.getName())
                ? label(flow.getSource()) + " → " + label(flow.getTarget())
                : label(element);
        return new ElementName(trigger + words(element.getDomElement().getLocalName()), name);
    }

    /** An XML name such as {@code followUpDate} as "Follow Up Date". */
    static String words(String xmlName) {
        return StringUtils.capitalize(BETWEEN_WORDS.matcher(xmlName).replaceAll(" "));
    }

    static String label(@Nullable ModelElementInstance element) {
        if (element == null) {
            return "";
        }
        String name = element.getAttributeValue("name");
        return StringUtils.hasText(name)
                ? name.strip().replaceAll("\\s+", " ")
                : Objects.toString(element.getAttributeValue("id"), "");
    }

    @Override
    public String[] getCodes() {
        return new String[] {"model-check.element"};
    }

    @Override
    public Object[] getArguments() {
        return new Object[] {type, name};
    }
}
