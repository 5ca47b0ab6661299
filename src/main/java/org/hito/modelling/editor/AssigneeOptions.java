package org.hito.modelling.editor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.validation.RequestModel;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;

/** Builds the process editor's options for who does a task: roles, the chamber's own groups, or one person. */
@Component
class AssigneeOptions {

    /** Marks a username. Any other value is a list of candidate groups. */
    static final String PERSON = "@";

    static final String TEAM = "director,professional";

    private final Assignees assignees;
    private final MessageSource messages;

    AssigneeOptions(Assignees assignees, MessageSource messages) {
        this.assignees = assignees;
        this.messages = messages;
    }

    List<FormOption> options(DraftFile process, Locale locale) {
        if (!process.acceptsSteps()) {
            return List.of();
        }
        List<FormOption> options = new ArrayList<>(List.of(new FormOption(TEAM, text(TEAM, locale))));
        TaskAssignment.rolesIn(process.id()).stream()
                .filter(it -> !it.equals(RequestModel.REQUESTER))
                .forEach(it -> options.add(new FormOption(it, text(it, locale))));
        options.addAll(groups(locale));
        assignees
                .people()
                .forEach(it -> options.add(new FormOption(PERSON + it.value(), text("person", locale, it.label()))));
        return options;
    }

    /** The roles and groups that may be allowed to make a request. */
    List<FormOption> starters(Locale locale) {
        return Stream.concat(
                        RequestModel.STARTER_ROLES.stream().map(it -> new FormOption(it, text(it, locale))),
                        groups(locale).stream())
                .toList();
    }

    private List<FormOption> groups(Locale locale) {
        return assignees.groups().stream()
                .map(it -> new FormOption(it.value(), text("own-group", locale, it.label())))
                .toList();
    }

    String label(DraftFile process, String who, Locale locale) {
        return options(process, locale).stream()
                .filter(it -> it.value().equals(who))
                .findFirst()
                .map(FormOption::label)
                .orElseGet(() -> Arrays.stream(who.split(","))
                        .map(it -> text(it.strip(), locale))
                        .collect(Collectors.joining(", ")));
    }

    /** Model files are never erased, so a lane does not carry a person's name. */
    BilingualText laneName(String who) {
        String key = who.startsWith(PERSON) ? "named-person" : who;
        return assignees.groups().stream()
                .filter(it -> it.value().equals(who))
                .findFirst()
                .map(it -> BilingualText.same(it.label()))
                .orElseGet(() -> new BilingualText(text(key, Locale.forLanguageTag("es")), text(key, Locale.ENGLISH)));
    }

    static String of(Element task) {
        String assignee = task.getAttributeNS(ModelXml.CAMUNDA, "assignee");
        return assignee.isEmpty() || assignee.startsWith("${")
                ? task.getAttributeNS(ModelXml.CAMUNDA, "candidateGroups")
                : PERSON + assignee;
    }

    static void assign(Element task, String who) {
        task.removeAttributeNS(ModelXml.CAMUNDA, "assignee");
        task.removeAttributeNS(ModelXml.CAMUNDA, "candidateGroups");
        if (who.startsWith(PERSON)) {
            task.setAttributeNS(ModelXml.CAMUNDA, "camunda:assignee", who.substring(PERSON.length()));
        } else {
            task.setAttributeNS(ModelXml.CAMUNDA, "camunda:candidateGroups", who);
        }
    }

    private String text(String key, Locale locale, Object... arguments) {
        return Objects.requireNonNullElse(
                messages.getMessage("model-editor.who." + key.replace(',', '-'), arguments, null, locale), key);
    }
}
