package org.hito.workflow.validation;

import java.util.List;
import java.util.Locale;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.hito.form.SchemaErrorMessage;
import org.hito.platform.i18n.MessageBundles;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * A problem that validation found in a BPMN model, form or decision table that a chamber has customised.
 *
 * @param element the id of the element or field; empty if the problem concerns the whole file
 * @param key the message, without its prefix {@code model-check.}
 * @param name how Camunda Modeler shows the element, if it is part of a process
 * @param path the ids of the nodes and flows of a path around an approval; empty for other problems
 */
public record ModelFault(
        String file,
        String element,
        Severity severity,
        String key,
        List<Object> arguments,
        @Nullable ElementName name,
        List<String> path) {

    public ModelFault(String file, String element, Severity severity, String key, List<Object> arguments) {
        this(file, element, severity, key, arguments, null, List.of());
    }

    public enum Severity {
        /** The file cannot be used. */
        ERROR,
        /** Tolerated in a folder, where an earlier release accepted it, but not in a draft or an upload. */
        WARNING,
        /** Blocks nothing. */
        NOTICE
    }

    /** The check also runs on the command line, without an application context. */
    private static final MessageSource MESSAGES = MessageBundles.of(SchemaErrorMessage.BUNDLE, "i18n/workflow");

    public static ModelFault error(String file, String element, String key, Object... arguments) {
        return new ModelFault(file, element, Severity.ERROR, key, List.of(arguments));
    }

    public static ModelFault warning(String file, String element, String key, Object... arguments) {
        return new ModelFault(file, element, Severity.WARNING, key, List.of(arguments));
    }

    public static ModelFault notice(String file, String element, String key, Object... arguments) {
        return new ModelFault(file, element, Severity.NOTICE, key, List.of(arguments));
    }

    /** Whether Hito starts with a folder that has this problem. */
    public boolean warning() {
        return severity != Severity.ERROR;
    }

    public boolean blocksUpload() {
        return severity != Severity.NOTICE;
    }

    ModelFault asWarning() {
        return new ModelFault(file, element, Severity.WARNING, key, arguments, name, path);
    }

    ModelFault along(List<String> elements) {
        return new ModelFault(file, element, severity, key, arguments, name, List.copyOf(elements));
    }

    public boolean isBypass() {
        return !path.isEmpty();
    }

    /** The same problem with the name that its element has in the model. */
    ModelFault namedIn(BpmnModelInstance model) {
        ModelElementInstance found = element.isEmpty() ? null : model.getModelElementById(element);
        return found == null
                ? this
                : new ModelFault(file, element, severity, key, arguments, ElementName.of(found), path);
    }

    /** What is wrong and how to fix it. */
    public String message(Locale locale) {
        String text = MESSAGES.getMessage("model-check." + key, arguments.toArray(), locale);
        if (name == null) {
            return text;
        }
        // Councils and users of the guided editor read notices, and do not know the Modeler's names for elements.
        String element = severity == Severity.NOTICE
                ? MESSAGES.getMessage("model-check.element.plain", new Object[] {name.name()}, locale)
                : MESSAGES.getMessage(name, locale);
        return element + ": " + text;
    }

    @Override
    public String toString() {
        return file
                + (element.isEmpty() ? "" : ", " + element)
                + (warning() ? ": warning: " : ": ")
                + message(Locale.ENGLISH);
    }
}
